<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.panopticon</groupId>
    <artifactId>panopticon-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>panopticon-bom</artifactId>
  <packaging>pom</packaging>
  <name>Panopticon BOM</name>
  <description>One version for all artifacts of Panopticon. It sets the version of no other library.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.panopticon</groupId>
        <artifactId>panopticon-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.panopticon</groupId>
        <artifactId>panopticon-rules</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.panopticon</groupId>
        <artifactId>panopticon-prometheus</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.panopticon</groupId>
        <artifactId>panopticon-packs</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.panopticon</groupId>
        <artifactId>panopticon-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.panopticon</groupId>
        <artifactId>panopticon-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.panopticon</groupId>
        <artifactId>panopticon-status-page</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <updatePomFile>true</updatePomFile>
          <pomElements>
            <dependencyManagement>keep</dependencyManagement>
            <dependencies>remove</dependencies>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
