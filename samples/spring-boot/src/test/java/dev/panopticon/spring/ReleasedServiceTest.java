package dev.panopticon.spring;

import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.service.Application;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Released;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Configurations and dashboards that were written for a released service keep working. */
class ReleasedServiceTest {
  private static final String PROPERTIES = "/META-INF/spring-configuration-metadata.json";

  @Test
  void service_keepsPropertiesAndMeters() throws Exception {
    List<String> items = new ArrayList<>();
    try (InputStream metadata = Application.class.getResourceAsStream(PROPERTIES)) {
      for (JsonNode property : JsonMapper.shared().readTree(metadata).path("properties")) {
        items.add(
            "property "
                + property.path("name").asString()
                + " "
                + property.path("type").asString());
      }
    }
    String refusing = "--panopticon.prometheus=http://127.0.0.1:" + ServerProcess.freePort();
    try (Service service = Service.start(Service.RULES, refusing)) {
      Polling.await(
          () -> service.get("/actuator/metrics/panopticon.transitions").code() == 200,
          () -> "there was no round");
      for (JsonNode name : service.get("/actuator/metrics").json().path("names")) {
        if (name.asString().startsWith("panopticon")) {
          JsonNode meter = service.get("/actuator/metrics/" + name.asString()).json();
          items.add("meter " + name.asString());
          meter
              .path("availableTags")
              .forEach(tag ->
                  items.add("meter " + name.asString() + " tag " + tag.path("tag").asString()));
        }
      }
    }
    Released.assertNothingMissing("service.txt", items);
  }
}
