<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longhaul</groupId>
    <artifactId>longhaul</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>results-verdict</artifactId>
  <name>Longhaul: verdict</name>
  <description>Decides the status, the recommendation and the exit code from the objectives.</description>

  <dependencies>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>results-figures</artifactId>
    </dependency>
  </dependencies>
</project>
