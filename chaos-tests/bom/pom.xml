<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- No parent: whoever imports this gets the versions of Longhaul's own modules, and of nothing else. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.longhaul</groupId>
  <artifactId>longhaul-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Longhaul: bom</name>
  <description>Versions of Longhaul's modules, to be imported</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.longhaul</groupId>
        <artifactId>node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.longhaul</groupId>
        <artifactId>regions</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.longhaul</groupId>
        <artifactId>results</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.longhaul</groupId>
        <artifactId>chaos-tests</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
  <build>
    <plugins>
      <!-- Without it "mvn formatter:format" in the root finds no such plugin for this module, and fails. -->
      <plugin>
        <groupId>net.revelc.code.formatter</groupId>
        <artifactId>formatter-maven-plugin</artifactId>
        <version>2.29.0</version>
        <configuration>
          <encoding>UTF-8</encoding>
          <skipFormatting>true</skipFormatting>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
