package dev.panopticon.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * A user's folder, with a local Maven repository of its own. Panopticon comes from the staged
 * release; other artifacts come from the build's local repository if it has them.
 */
record OutsideProject(Path folder) {
  private static final String CACHE =
      """
      <id>cache</id>
      <url>%s</url>
      <releases><checksumPolicy>ignore</checksumPolicy></releases>
      <snapshots><enabled>false</enabled></snapshots>
      """;
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>org.example</groupId>
        <artifactId>shop</artifactId>
        <version>1</version>
        <properties><maven.compiler.release>25</maven.compiler.release></properties>
        %1$s
        <repositories>
          <repository><id>staging</id><url>%2$s</url></repository>
          <repository>%3$s</repository>
        </repositories>
        <pluginRepositories><pluginRepository>%3$s</pluginRepository></pluginRepositories>
        <build>
          <plugins>
            <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.15.0</version></plugin>
            <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
          </plugins>
        </build>
      </project>
      """;

  /** Compiles the sources, and copies the dependencies that these elements of a pom name. */
  void build(String elements, Path localRepository) throws Exception {
    String cache = CACHE.formatted(Path.of(System.getProperty("localRepository")).toUri());
    write(".mvn/maven.config", "-B\n-Dmaven.repo.local=" + localRepository);
    write(".mvn/jvm.config", "-XX:TieredStopAtLevel=1");
    write("pom.xml", POM.formatted(elements, Checkout.STAGING.toUri(), cache));
    run("mvn -q compiler:compile dependency:copy-dependencies");
  }

  void write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** Runs shell commands that must succeed, with the JDK and the Maven of this build. */
  String run(String commands) throws Exception {
    Path out = folder.resolve("out.txt");
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", commands);
    builder.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(out.toFile());
    String tools =
        "%s/bin:%s/bin:"
            .formatted(System.getProperty("java.home"), System.getProperty("maven.home"));
    builder.environment().put("PATH", tools + System.getenv("PATH"));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).as(commands).isTrue();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    String printed = Files.readString(out);
    assertThat(process.exitValue()).as("%s%n%s", commands, printed).isZero();
    return printed;
  }
}
