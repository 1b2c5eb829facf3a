<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longhaul</groupId>
    <artifactId>longhaul</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>results</artifactId>
  <name>Longhaul: results</name>
  <description>Brings the five modules from the record to the pages, and tests them on stored runs</description>

  <properties>
    <unitTestForks>2</unitTestForks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>results-pages</artifactId>
    </dependency>
    <dependency>
      <!-- property tests -->
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <!-- This module has no code of its own, and Maven warns about an empty jar. -->
        <directory>.</directory>
        <targetPath>META-INF/longhaul-results</targetPath>
        <includes>
          <include>README.md</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
