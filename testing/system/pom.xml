<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.panopticon</groupId>
    <artifactId>panopticon-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>panopticon-system-tests</artifactId>
  <name>Panopticon system tests</name>
  <description>Tests of the libraries and the lab against a real Prometheus, Alertmanager and VictoriaMetrics.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.panopticon</groupId>
      <artifactId>panopticon-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.panopticon</groupId>
      <artifactId>panopticon-rules</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.panopticon</groupId>
      <artifactId>panopticon-prometheus</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.panopticon</groupId>
      <artifactId>panopticon-packs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.panopticon</groupId>
      <artifactId>panopticon-lab</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.panopticon</groupId>
      <artifactId>panopticon-lab</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.panopticon</groupId>
      <artifactId>panopticon-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- These tests mostly wait for scrapes. -->
          <forkCount>4</forkCount>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      On a very busy machine, scrapes time out and these tests take much longer. These dependencies only make a parallel
      build finish the other slow modules first.
    -->
    <profile>
      <id>release</id>
      <dependencies>
        <dependency>
          <groupId>dev.panopticon</groupId>
          <artifactId>panopticon-distribution</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>dev.panopticon</groupId>
          <artifactId>panopticon-status-page</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>dev.panopticon</groupId>
          <artifactId>panopticon-benchmarks</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
