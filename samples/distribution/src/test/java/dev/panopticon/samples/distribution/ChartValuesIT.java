package dev.panopticon.samples.distribution;

import static dev.panopticon.samples.distribution.Helm.arguments;
import static dev.panopticon.samples.distribution.Helm.helm;
import static dev.panopticon.samples.distribution.Helm.pod;
import static dev.panopticon.samples.distribution.Helm.render;
import static dev.panopticon.samples.distribution.Helm.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values that teams know from {@code helm create}, or bring along from other charts. */
class ChartValuesIT {
  private static final String NAME_LABEL = "app.kubernetes.io/name";

  @TempDir private Path folder;

  /** A selector cannot change, and the name of a volume has those of its template and its pod. */
  @Test
  void defaults_keepTheReleasedNames_andAddNoObject() throws Exception {
    YamlTree chart = render();

    assertThat(chart.at("StatefulSet", "metadata", "name")).isEqualTo("status-page");
    YamlTree spec = chart.below("StatefulSet", "spec");
    assertThat(spec.at("serviceName")).isEqualTo("status-page");
    assertThat(spec.at("selector", "matchLabels"))
        .isEqualTo(Map.of(NAME_LABEL, "panopticon", "app.kubernetes.io/instance", "status-page"));
    assertThat(spec.at("volumeClaimTemplates", 0, "metadata")).isEqualTo(Map.of("name", "data"));
    assertThat(pod(chart).at("serviceAccountName")).isNull();
    assertThat(chart.at("ServiceAccount")).isNull();
    assertThat(chart.at("Ingress")).isNull();
    assertThat(notes()).doesNotContain("WARNING");
  }

  @ParameterizedTest
  @CsvSource({
    "nameOverride=health, status-page-health, health",
    "nameOverride=status, status-page, status",
    "fullnameOverride=health, health, panopticon",
    "'nameOverride=a,fullnameOverride=b', b, a"
  })
  void overrides_renameEachObjectAndReference(String values, String name, String label)
      throws Exception {
    YamlTree chart =
        render(
            "--set=" + values,
            "--set=rules=a,serviceAccount.create=true",
            "--set=ingress.enabled=true,ingress.hosts[0].host=a.example.org");

    for (Object kind : ((Map<?, ?>) chart.at()).keySet()) {
      assertThat(chart.at(kind, "metadata", "name")).as("%s", kind).isEqualTo(name);
    }
    assertThat(chart.at("Service", "spec", "selector", NAME_LABEL)).isEqualTo(label);
    assertThat(chart.at("StatefulSet", "spec", "template", "metadata", "labels"))
        .isEqualTo(chart.at("Service", "spec", "selector"))
        .isEqualTo(chart.at("StatefulSet", "spec", "selector", "matchLabels"));
    assertThat(pod(chart).at("serviceAccountName")).isEqualTo(name);
    assertThat(pod(chart).at("volumes").toString())
        .contains("secretName=" + name + "}", "configMap={name=" + name + "}");
    assertThat(arguments(chart))
        .contains("--own-workload=monitoring/" + name + ",", "--name=" + name + ".monitoring,");
    assertThat(chart.at("PrometheusRule").toString())
        .contains("job=\"" + name + "\"", "statefulset=\"" + name + "\"");
    assertThat(chart.at("Ingress", "spec", "rules", 0, "http", "paths", 0, "backend", "service"))
        .isEqualTo(Map.of("name", name, "port", Map.of("name", "http")));
  }

  @ParameterizedTest
  @CsvSource({
    "panopticon, status-page, status-page, panopticon",
    "panopticon, another-release, status-page-health, health",
    "health, status-page, status-page-health, health"
  })
  void overrides_ofAReleaseThatRunsUnderTheDefaultNames_areNotApplied(
      String runningLabel, String runningRelease, String name, String label) throws Exception {
    Map<String, String> answers =
        Map.of(
            "/version",
            "{'major':'1','minor':'34','gitVersion':'v1.34.0'}",
            "/api",
            "{'versions':['v1']}",
            "/apis",
            "{'groups':[{'name':'apps','versions':[{'groupVersion':'apps/v1','version':'v1'}]}]}",
            "/api/v1",
            "{'groupVersion':'v1','resources':[%s,%s]}"
                .formatted(resource("services", "Service"), resource("secrets", "Secret")),
            "/apis/apps/v1",
            "{'groupVersion':'apps/v1','resources':[%s]}"
                .formatted(resource("statefulsets", "StatefulSet")),
            "/apis/apps/v1/namespaces/monitoring/statefulsets/status-page",
            """
            {'apiVersion':'apps/v1','kind':'StatefulSet','spec':{'selector':{'matchLabels':
              {'app.kubernetes.io/name':'%s','app.kubernetes.io/instance':'%s'}}}}
            """
                .formatted(runningLabel, runningRelease));
    HttpServer api =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    api.createContext("/", exchange -> answer(exchange, answers));
    api.start();
    try {
      YamlTree chart =
          render(
              "--dry-run=server",
              "--disable-openapi-validation",
              "--is-upgrade",
              "--kubeconfig=" + kubeconfig(api.getAddress().getPort()),
              "--set=nameOverride=health,existingSecret=login,monitoring.enabled=false");

      assertThat(chart.at("StatefulSet", "metadata", "name")).isEqualTo(name);
      assertThat(chart.at("StatefulSet", "spec", "selector", "matchLabels", NAME_LABEL))
          .isEqualTo(label);
    } finally {
      api.stop(0);
    }
  }

  private static String resource(String name, String kind) {
    return "{'name':'%s','kind':'%s','namespaced':true,'verbs':['get']}".formatted(name, kind);
  }

  private static void answer(HttpExchange exchange, Map<String, String> answers)
      throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      byte[] body = answers.getOrDefault(path, "{}").replace('\'', '"').getBytes(UTF_8);
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(answers.containsKey(path) ? 200 : 404, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Path kubeconfig(int port) throws IOException {
    return Files.writeString(
        Files.createTempFile(folder, "kubeconfig", ""),
        """
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{ name: test, context: { cluster: test } }]
        clusters: [{ name: test, cluster: { server: "http://127.0.0.1:%d" } }]
        """
            .formatted(port));
  }

  @Test
  void serviceAccount_withValuesOfOtherTypes_readsThemAsText() throws Exception {
    YamlTree numbered = render(values("serviceAccount: { create: true, name: 12345678 }"));
    YamlTree none = render(values("serviceAccount: { create: 'false' }"));

    assertThat(numbered.at("ServiceAccount", "metadata", "name")).isEqualTo("12345678");
    assertThat(none.at("ServiceAccount")).isNull();
  }

  @Test
  void serviceAccount_isCreatedOrOnlyNamed() throws Exception {
    YamlTree created =
        render(
            values(
                "serviceAccount: { create: true, name: a, automount: true, annotations: { b: c } }"));
    YamlTree named = render(values("serviceAccount: { name: a }"));

    assertThat(created.at("ServiceAccount", "metadata", "name")).isEqualTo("a");
    assertThat(created.at("ServiceAccount", "metadata", "annotations")).isEqualTo(Map.of("b", "c"));
    assertThat(pod(created).at("automountServiceAccountToken")).isEqualTo(true);
    assertThat(named.at("ServiceAccount")).isNull();
    assertThat(pod(named).at("serviceAccountName")).isEqualTo("a");
    assertThat(pod(named).at("automountServiceAccountToken")).isEqualTo(false);
  }

  @Test
  void ingress_keepsTheLogin_namesItsHostsToThePage_andKeepsABrowserWithOneReplica()
      throws Exception {
    YamlTree chart =
        render(
            values(
                """
                ingress:
                  enabled: true
                  className: inner
                  annotations: { nginx.ingress.kubernetes.io/affinity-mode: balanced, a: true }
                  hosts:
                    - { host: a.example.org, paths: [{ path: /, pathType: ImplementationSpecific }] }
                    - { host: b.example.org }
                  tls: [{ secretName: s, hosts: [a.example.org] }]
                """));

    assertThat(arguments(chart))
        .contains("--password-file=", "--name=a.example.org", "--name=b.example.org");
    YamlTree spec = chart.below("Ingress", "spec");
    assertThat(spec.at("ingressClassName")).isEqualTo("inner");
    assertThat(spec.at("tls", 0))
        .isEqualTo(Map.of("secretName", "s", "hosts", List.of("a.example.org")));
    assertThat(spec.at("rules", 0, "http", "paths", 0, "pathType"))
        .isEqualTo("ImplementationSpecific");
    assertThat(spec.at("rules", 1, "http", "paths", 0, "path")).isEqualTo("/");
    assertThat(chart.at("Ingress", "metadata", "annotations"))
        .isEqualTo(
            Map.of(
                "nginx.ingress.kubernetes.io/affinity", "cookie",
                "nginx.ingress.kubernetes.io/affinity-mode", "balanced",
                "a", "true"));
    assertThat(chart.at("Service", "metadata", "annotations"))
        .isEqualTo(Map.of("traefik.ingress.kubernetes.io/service.sticky.cookie", "true"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hosts: [host: a.org]                                  |                    | http://a.org          | true
          hosts: [host: a.org], tls: [hosts: [a.org]]           |                    | https://a.org         | false
          hosts: [host: a.org], tls: [hosts: [b.org]]           |                    | http://a.org          | true
          hosts: [host: a.b.org], tls: [hosts: ["*.b.org"]]     |                    | https://a.b.org       | false
          hosts: [host: "*.b.org", host: a.org]                 |                    | http://a.org          | true
          hosts: [{ host: a.org, paths: [path: /status] }]      |                    | http://localhost:8080 | true
          hosts: [host: a.org], tls: [secretName: s]            | https://public.org | https://public.org    | false
          """)
  void ingress_givesTheAddressOfLinks_andWarnsWithoutTls(
      String ingress, String given, String address, boolean warns) throws Exception {
    String values =
        values(
            "ingress: { enabled: true, %s }\n%s"
                .formatted(ingress, given == null ? "" : "externalUrl: " + given));

    assertThat(arguments(render(values))).contains("--external-url=" + address + ",");
    assertThat(notes(values).contains("the password travels as plain text")).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hosts: [host: a.org], ingressClassName: inner | does not know ingress.ingressClassName
          hostname: a.org, tls: true                    | does not know ingress.hostname
          className: inner                              | ingress.hosts must be a list
          hosts: [a.org]                                | ingress.hosts must be a list
          hosts: [{ host: a.org, paths: [/] }]          | ingress.hosts must be a list
          hosts: [host: a.org], tls: true               | ingress.tls must be a list
          """)
  void ingress_inTheShapeOfAnotherChart_installs_butExposesNothing(String ingress, String why)
      throws Exception {
    String output = install(values("ingress: { enabled: true, %s }".formatted(ingress)));

    assertThat(output).contains("No Ingress was created", why).doesNotContain("kind: Ingress");
  }

  @Test
  void valuesOfHelmCreate_install_andThoseWithoutEffectAreNamed() throws Exception {
    run(helm(), "create", folder.resolve("new").toString());
    String values = "--values=" + folder.resolve("new/values.yaml");

    assertThat(notes(values))
        .containsPattern("no effect: autoscaling, .*readinessProbe, replicaCount, service\\.");
    YamlTree chart = render(values);
    assertThat(chart.at("StatefulSet", "spec", "replicas")).isEqualTo(2);
    assertThat(pod(chart).at("containers", 0, "livenessProbe", "httpGet", "path"))
        .isEqualTo("/-/healthy");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replica: 3                                | replica
          storage: { class: fast }                  | storage.class
          resources: { limit: { memory: 2Gi } }     | resources.limit
          { commonLabels: { a: b }, extraEnv: [] }  | commonLabels, extraEnv
          serviceAccount: { rbac: true }            | serviceAccount.rbac
          { serviceAccount: a, ingress: false }     | ingress, serviceAccount
          { tolerations: {}, nodeSelector: [] }     |
          { ingress: null, serviceAccount: null }   |
          { nameOverride: null, podLabels: null }   |
          { global: { a: b }, enabled: true }       |
          """)
  void otherValues_install_andThoseWithoutEffectAreNamed(String yaml, String names)
      throws Exception {
    assertThat(notes(values(yaml)).lines().filter(line -> line.startsWith("WARNING")))
        .map(line -> line.replaceFirst(".*no effect: (.*)\\. Compare.*", "$1"))
        .isEqualTo(Stream.ofNullable(names).toList());
  }

  @Test
  void numbersAndBooleans_inLabelsAndAnnotations_becomeStrings() throws Exception {
    YamlTree chart =
        render(
            values(
                "{ podAnnotations: { a: 8080000 }, podLabels: { b: true }, nodeSelector: { c: 1 } }"));

    YamlTree metadata = chart.below("StatefulSet", "spec", "template", "metadata");
    assertThat(metadata.at("annotations", "a")).isEqualTo("8080000");
    assertThat(metadata.at("labels", "b")).isEqualTo("true");
    assertThat(pod(chart).at("nodeSelector", "c")).isEqualTo("1");
  }

  @Test
  void asASubchart_itAcceptsGlobalValues_andKeepsItsNames() throws Exception {
    Path parent = Files.createDirectories(folder.resolve("parent/charts")).getParent();
    run(helm(), "package", "chart", "--destination=" + parent.resolve("charts"));
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        apiVersion: v2
        name: parent
        version: 1.0.0
        dependencies: [{ name: panopticon, version: "*", alias: status, condition: status.enabled }]
        """);
    String values = values("{ global: { a: b }, status: { enabled: true, image: x, c: d } }");

    YamlTree chart = YamlTree.byKind(run(helm(), "template", "all", parent.toString(), values));

    assertThat(chart.at("StatefulSet", "metadata", "name")).isEqualTo("all");
    assertThat(chart.at("Service", "spec", "selector", NAME_LABEL)).isEqualTo("panopticon");
  }

  /** Returns the option for a file with these values. */
  private String values(String yaml) throws IOException {
    return "--values=" + Files.writeString(Files.createTempFile(folder, "values", ".yaml"), yaml);
  }

  private static String notes(String... options) throws Exception {
    return install(options).split("NOTES:", 2)[1];
  }

  private static String install(String... options) throws Exception {
    Stream<String> fixed =
        Stream.of("install", "page", "chart", "--dry-run=client", "--set=image=x");
    return run(helm(), Stream.concat(fixed, Stream.of(options)).toArray(String[]::new));
  }
}
