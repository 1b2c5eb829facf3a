<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longhaul</groupId>
    <artifactId>longhaul</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>chaos-modules</artifactId>
  <packaging>pom</packaging>
  <name>Longhaul: modules</name>
  <description>The parts of chaos-tests. Users depend on chaos-tests, which brings all of them.</description>

  <!-- Each module depends only on earlier ones. -->
  <modules>
    <module>clients</module>
    <module>containers</module>
    <module>simulator</module>
    <module>clusters</module>
    <module>products</module>
    <module>inputs</module>
    <module>trials</module>
    <module>plan</module>
    <module>runner</module>
    <module>tools</module>
  </modules>

  <properties>
    <unitTestForks>2</unitTestForks>
    <chaosTests>${project.basedir}/../..</chaosTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- All modules' tests share the data folders and the test resources of chaos-tests. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <configuration>
            <workingDirectory>${chaosTests}</workingDirectory>
            <additionalClasspathElements>
              <additionalClasspathElement>${chaosTests}/src/test/resources</additionalClasspathElement>
            </additionalClasspathElements>
          </configuration>
        </plugin>
        <plugin>
          <!-- The tests of later modules use this module's fixtures. They need the jar even with -Dmaven.test.skip. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <executions>
            <execution>
              <id>fixtures</id>
              <goals><goal>test-jar</goal></goals>
              <configuration>
                <skip>false</skip>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
