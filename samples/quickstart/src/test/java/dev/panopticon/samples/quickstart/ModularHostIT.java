package dev.panopticon.samples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.testing.Jvm;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host application that is a module needs no more than our modules and what they bring along. */
class ModularHostIT {
  @TempDir Path folder;

  @Test
  void host_asAModule_compilesWithoutOurBuildTimeDependencies() throws IOException {
    Files.writeString(
        folder.resolve("module-info.java"),
        "module host { requires dev.panopticon.rules; requires dev.panopticon.prometheus; requires java.logging; }");
    Files.createDirectories(folder.resolve("host"));
    Files.writeString(
        folder.resolve("host/Host.java"),
        """
        package host;

        import dev.panopticon.core.cluster.Cluster;
        import dev.panopticon.core.cluster.ClusterStatus;
        import dev.panopticon.core.sample.SampleSource;
        import dev.panopticon.prometheus.PrometheusSource;
        import dev.panopticon.rules.RuleFiles;
        import java.net.URI;
        import java.nio.file.Path;

        class Host {
          ClusterStatus ask() {
            Cluster cluster = RuleFiles.load(Path.of("rules.yaml"));
            SampleSource source = PrometheusSource.at(URI.create("http://localhost:9090"));
            return cluster.evaluate(source.fetch(cluster.queries()));
          }
        }
        """);
    StringWriter out = new StringWriter();
    int exit =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(
                new PrintWriter(out),
                new PrintWriter(out),
                "-Xlint:all,-requires-automatic",
                "-Werror",
                "--module-path",
                ourModules(),
                "-d",
                folder.resolve("classes").toString(),
                folder.resolve("module-info.java").toString(),
                "src/main/java/dev/panopticon/samples/quickstart/Causes.java",
                folder.resolve("host/Host.java").toString());
    assertThat(exit).as(out.toString()).isZero();
  }

  @Test
  void rulesModule_atRunTime_needsNoJqwik() throws Exception {
    Path[] modules =
        Arrays.stream(ourModules().split(File.pathSeparator)).map(Path::of).toArray(Path[]::new);
    Configuration resolved =
        ModuleLayer.boot()
            .configuration()
            .resolve(ModuleFinder.of(modules), ModuleFinder.of(), Set.of("dev.panopticon.rules"));
    ClassLoader loader =
        ModuleLayer.defineModulesWithOneLoader(
                resolved, List.of(ModuleLayer.boot()), ClassLoader.getPlatformClassLoader())
            .layer()
            .findLoader("dev.panopticon.rules");
    Class<?> files = loader.loadClass("dev.panopticon.rules.RuleFiles");
    Object cluster =
        files.getMethod("load", Path.class).invoke(null, Path.of("../../rules/swarm-cluster.yaml"));

    assertThat(cluster).hasToString("cluster docker-swarm");
    loader
        .loadClass("dev.panopticon.rules.property.RuleProperties")
        .getMethod("check", cluster.getClass())
        .invoke(null, cluster);
    Class<?> snapshots = loader.loadClass("dev.panopticon.rules.property.Snapshots");
    assertThatThrownBy(snapshots::getMethods)
        .isInstanceOf(NoClassDefFoundError.class)
        .hasMessageContaining("net/jqwik/api/");
  }

  /** The shipped rules are a module that nobody needs to compile, so it is easily forgotten. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          requires dev.panopticon.packs; opens rules; | cluster shop
          requires dev.panopticon.packs;              | there is no rules/cluster.yaml on the class path; does the module-info.java of its module have 'opens rules;'?
          opens rules;                                | there is no META-INF/panopticon/host.yaml on the class path; does your module-info.java have 'requires dev.panopticon.packs;'?
          """)
  void host_withRulesInItsModule_isToldWhatItsDescriptorLacks(String directives, String told)
      throws Exception {
    String packs = packs();
    Path host = folder.resolve("host");
    write(
        host.resolve("module-info.java"),
        "module host { requires dev.panopticon.rules; " + directives + " }");
    write(
        host.resolve("host/Host.java"),
        """
        package host;

        public class Host {
          public static void main(String[] args) {
            System.out.println(dev.panopticon.rules.RuleFiles.load("classpath:rules/cluster.yaml"));
          }
        }
        """);
    write(
        host.resolve("classes/rules/cluster.yaml"),
        "panopticon: 1\ncluster: shop\nparameters: { nodes: 3 }\ninclude: classpath:host.yaml\n");
    String modules = ourModules() + File.pathSeparator + packs;
    compile(modules, host, "module-info.java", "host/Host.java");
    Process started =
        Jvm.process(
                "--module-path",
                host.resolve("classes") + File.pathSeparator + modules,
                "--module",
                "host/host.Host")
            .start();

    assertThat(new String(started.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(told);
    assertThat(started.waitFor()).isEqualTo(told.startsWith("cluster") ? 0 : 1);
  }

  /** Returns a module of a shipped rule file: its own folder has none before it is packed. */
  private String packs() throws IOException {
    Path packs = folder.resolve("packs");
    Path rules = Path.of("../../rules");
    write(
        packs.resolve("module-info.java"),
        Files.readString(rules.resolve("src/main/java/module-info.java")));
    write(
        packs.resolve("classes/META-INF/panopticon/host.yaml"),
        Files.readString(rules.resolve("host.yaml")));
    compile("", packs, "module-info.java");
    return packs.resolve("classes").toString();
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private static void compile(String modules, Path sources, String... files) {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--module-path", modules));
    arguments.addAll(List.of("-d", sources.resolve("classes").toString()));
    Arrays.stream(files).forEach(file -> arguments.add(sources.resolve(file).toString()));
    StringWriter out = new StringWriter();
    int exit =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(new PrintWriter(out), new PrintWriter(out), arguments.toArray(String[]::new));
    assertThat(exit).as(out.toString()).isZero();
  }

  /** Returns the module path of a host: our modules and their run-time dependencies only. */
  private static String ourModules() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> entry.matches(".*(panopticon|snakeyaml|jexl3|commons-logging|jackson).*"))
        .filter(entry -> !entry.matches(".*(test-classes|quickstart|panopticon-packs).*"))
        .collect(Collectors.joining(File.pathSeparator));
  }
}
