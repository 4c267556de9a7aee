package dev.panopticon.spring;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.rules.json.StatusJson;
import java.io.IOException;
import java.util.function.Function;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * Makes Jackson 2, the default of Spring Boot 3, write a status or a cause as {@link StatusJson}
 * does.
 */
@AutoConfiguration
@ConditionalOnClass(SimpleModule.class)
final class Jackson2AutoConfiguration {
  @Bean
  SimpleModule clusterStatusJackson2Module() {
    return new SimpleModule("panopticon")
        .addSerializer(ClusterStatus.class, new Serializer<>(StatusJson::print))
        .addSerializer(Cause.class, new Serializer<>(StatusJson::printCause));
  }

  /** Copies the document token by token, so that the application's formatting applies. */
  private static final class Serializer<T> extends JsonSerializer<T> {
    private final JsonFactory factory = new JsonFactory();
    private final Function<T, String> printer;

    Serializer(Function<T, String> printer) {
      this.printer = printer;
    }

    @Override
    public void serialize(T value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      try (JsonParser document = factory.createParser(printer.apply(value))) {
        while (document.nextToken() != null) {
          out.copyCurrentEvent(document);
        }
      }
    }
  }
}
