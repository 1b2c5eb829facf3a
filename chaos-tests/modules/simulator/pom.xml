<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longhaul</groupId>
    <artifactId>chaos-modules</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>chaos-simulator</artifactId>
  <name>Longhaul: simulator</name>
  <description>Runs the built-in node's state machine in virtual time, and checks its invariants.</description>

  <dependencies>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>chaos-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>node</artifactId>
    </dependency>
  </dependencies>
</project>
