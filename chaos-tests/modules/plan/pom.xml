<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longhaul</groupId>
    <artifactId>chaos-modules</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>chaos-plan</artifactId>
  <name>Longhaul: plan</name>
  <description>Lists the trials of a run, without I/O.</description>

  <dependencies>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>chaos-trials</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>chaos-products</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>chaos-inputs</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>chaos-trials</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
