package dev.panopticon.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows {@code docs/operate/installing.md} outside the checkout, with the README's program. */
@EnabledIfSystemProperty(
    named = "staged.version",
    matches = ".+",
    disabledReason = "needs -Prelease")
class InstallingIT {
  private static final String QUEUE =
      """
      {"metric":{"__name__":"shop_queue_length","instance":"shop1"},"value":[%s,"4711"]}
      """;

  /** Shows that the shipped rules were found, the reply was read, and a condition was evaluated. */
  private static final String[] VERDICT = {"critical: my-shop", "etcd is critical", "shop1: 4711"};

  private static final String BOOT_PARENT =
      """
      <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>%s</version>
      </parent>
      """;

  /** Runs the README's program, then prints the health of the shop as soon as it is rated. */
  private static final String BOOT_SERVICE =
      """
      package shop;

      @org.springframework.boot.autoconfigure.SpringBootApplication
      public class Service {
        public static void main(String[] args) throws Exception {
          try (var context = org.springframework.boot.SpringApplication.run(Service.class, args)) {
            Health.main(args);
            var endpoint = context.getBean(org.springframework.boot.%s.HealthEndpoint.class);
            while (endpoint.health().getStatus().getCode().equals("OUT_OF_SERVICE")) {
              Thread.sleep(50);
            }
            System.out.println("shop is " + endpoint.healthForPath("panopticon", "shop").getStatus());
          }
        }
      }
      """;

  @TempDir private static Path folder;
  private static HttpServer prometheus;
  private static OutsideProject shop;

  @BeforeAll
  static void buildTheShop() throws Exception {
    prometheus = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    prometheus.createContext("/", InstallingIT::answer);
    prometheus.start();
    shop = withReadmeProgram("shop");
    shop.write("src/main/java/module-info.java", manual("module shop"));
    shop.build(withBom(manual("<artifactId>panopticon-rules")), folder.resolve("repository"));
  }

  @AfterAll
  static void stopTheServer() {
    prometheus.stop(0);
  }

  @Test
  void program_onTheClassPath_rates() throws Exception {
    assertThat(shop.run("java -cp 'target/classes:target/dependency/*' shop.Health"))
        .contains(VERDICT);
  }

  @Test
  void program_onTheModulePath_rates() throws Exception {
    assertThat(shop.run("java -p target/classes:target/dependency -m shop/shop.Health"))
        .contains(VERDICT);
  }

  @Test
  void program_inAJlinkImage_rates() throws Exception {
    assertThat(shop.run(manual("jlink "))).contains(VERDICT);
  }

  @ParameterizedTest
  @CsvSource({"3, actuate.health", "4, health.actuate.endpoint"})
  void program_withTheStarter_ratesAndReportsHealth(int boot, String healthPackage)
      throws Exception {
    Path starter = Checkout.ROOT.resolve("panopticon-spring-boot-starter/pom.xml");
    String version = Checkout.elements(starter, "spring-boot-" + boot + ".version").get(0);
    String dependency =
        Checkout.block("docs/java/spring-boot.md", "<dependency>")
            .replaceAll("<version>.*</version>", "");
    OutsideProject service = withReadmeProgram("boot" + boot);
    service.write("src/main/java/shop/Service.java", BOOT_SERVICE.formatted(healthPackage));
    service.write(
        "application.properties", "panopticon.rules=my-shop.yaml\npanopticon.prometheus=" + url());
    service.build(
        BOOT_PARENT.formatted(version) + withBom(dependency), folder.resolve("repository"));

    assertThat(service.run("java -cp 'target/classes:target/dependency/*' shop.Service"))
        .contains(VERDICT)
        .contains("(v" + version + ")", "shop is DOWN");
  }

  @Test
  void command_fromTheRepository_runsByItself_andFindsThePage() throws Exception {
    assertThat(shop.run(manual("dependency:copy "))).contains("etcd.yaml");
    // Only the help of the page itself has this option.
    assertThat(shop.run(manual("serve --help"))).contains("--heartbeat");
  }

  private static OutsideProject withReadmeProgram(String name) throws IOException {
    OutsideProject project = new OutsideProject(folder.resolve(name));
    String program =
        Checkout.block("README.md", "public class Health")
            .replace("println(status)", "println(status.explain())");
    project.write(
        "src/main/java/shop/Health.java",
        "package shop;\n" + program.replace("http://localhost:9090", url()));
    project.write("my-shop.yaml", Checkout.block("README.md", "# my-shop.yaml"));
    return project;
  }

  private static String withBom(String dependencies) throws IOException {
    return manual("<dependencyManagement>") + "<dependencies>" + dependencies + "</dependencies>";
  }

  private static String manual(String text) throws IOException {
    return Checkout.block("docs/operate/installing.md", text);
  }

  private static String url() {
    return "http://127.0.0.1:" + prometheus.getAddress().getPort();
  }

  /** Answers as a Prometheus whose only series is one long queue. */
  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request =
          exchange.getRequestURI()
              + "&"
              + new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String time = request.replaceFirst(".*\\btime=([\\d.]+).*", "$1");
      String reply =
          """
          {"status":"success","data":{"resultType":"vector","result":[%s]}}
          """
              .formatted(request.contains("shop_queue_length") ? QUEUE.formatted(time) : "");
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(reply.getBytes(UTF_8));
    }
  }
}
