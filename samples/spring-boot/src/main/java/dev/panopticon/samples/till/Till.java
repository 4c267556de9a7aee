package dev.panopticon.samples.till;

import dev.panopticon.core.sample.SampleSource;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
class Till {
  static final String RULES = "classpath:own-service.yaml";

  @Bean
  SampleSource ownMetrics(PrometheusMeterRegistry registry) {
    return SampleSource.ofExposition("till", "till1", registry::scrape);
  }

  /** Stands for real work. {@code /pay?fail=true} answers with the status 500. */
  @GetMapping("/pay")
  ResponseEntity<String> pay(@RequestParam(name = "fail", defaultValue = "false") boolean fails) {
    return fails ? ResponseEntity.internalServerError().build() : ResponseEntity.ok("paid");
  }

  public static void main(String... args) {
    new SpringApplicationBuilder(Till.class).properties("panopticon.rules=" + RULES).run(args);
  }
}
