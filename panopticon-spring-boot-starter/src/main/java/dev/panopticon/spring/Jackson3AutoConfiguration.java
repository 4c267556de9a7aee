package dev.panopticon.spring;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.rules.json.StatusJson;
import java.util.function.Function;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Makes Jackson 3, the default of Spring Boot 4, write a status or a cause as {@link StatusJson}
 * does.
 */
@AutoConfiguration
@ConditionalOnClass(SimpleModule.class)
final class Jackson3AutoConfiguration {
  @Bean
  SimpleModule clusterStatusJackson3Module() {
    return new SimpleModule("panopticon")
        .addSerializer(ClusterStatus.class, new Serializer<>(StatusJson::print))
        .addSerializer(Cause.class, new Serializer<>(StatusJson::printCause));
  }

  /** Copies the document token by token, so that the application's formatting applies. */
  private static final class Serializer<T> extends ValueSerializer<T> {
    private final JsonFactory factory = new JsonFactory();
    private final Function<T, String> printer;

    Serializer(Function<T, String> printer) {
      this.printer = printer;
    }

    @Override
    public void serialize(T value, JsonGenerator out, SerializationContext context) {
      try (JsonParser document =
          factory.createParser(ObjectReadContext.empty(), printer.apply(value))) {
        while (document.nextToken() != null) {
          out.copyCurrentEvent(document);
        }
      }
    }
  }
}
