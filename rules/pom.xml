<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.panopticon</groupId>
    <artifactId>panopticon-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>panopticon-packs</artifactId>
  <name>Panopticon packs</name>
  <description>The shipped rule files, where classpath:NAME.yaml finds them.</description>

  <properties>
    <!-- There is no Java here but the module's descriptor: see the jar below. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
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
      <artifactId>panopticon-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}</directory>
        <includes>
          <include>*.yaml</include>
          <include>packs.txt</include>
          <include>service.shapes</include>
        </includes>
        <targetPath>META-INF/panopticon</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- In this order, the classes that run all rule tests start early, and the other JVM takes the rest meanwhile. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- Maven Central asks for a jar with documentation, whatever is documented. -->
          <execution>
            <id>javadoc</id>
            <phase>package</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>javadoc</classifier>
              <classesDirectory>${project.basedir}</classesDirectory>
              <includes>
                <include>README.md</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
