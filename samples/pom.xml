<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.panopticon</groupId>
    <artifactId>panopticon-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>panopticon-samples</artifactId>
  <packaging>pom</packaging>
  <name>Panopticon samples</name>
  <description>Host applications: examples of how to embed the library.</description>

  <modules>
    <module>quickstart</module>
    <module>lab</module>
    <module>options</module>
    <module>cli</module>
    <module>spring-boot</module>
    <module>status-page</module>
    <module>distribution</module>
    <module>gluster-exporter</module>
  </modules>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
</project>
