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
  <description>A recorded run, what it shows, and how it is shown</description>

  <properties>
    <unitTestForks>2</unitTestForks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>text</artifactId>
    </dependency>
    <dependency>
      <!-- the run directory is JSON lines -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <!-- Optional in those lines -->
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jdk8</artifactId>
    </dependency>
    <dependency>
      <!-- CDFs, bars, heat maps -->
      <groupId>org.knowm.xchart</groupId>
      <artifactId>xchart</artifactId>
    </dependency>
    <dependency>
      <!-- AbstractGraphics2D reduces what XChart paints to shapes. It needs none of the library's dependencies. -->
      <groupId>org.apache.xmlgraphics</groupId>
      <artifactId>xmlgraphics-commons</artifactId>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- exact Poisson and binomial intervals -->
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-statistics-distribution</artifactId>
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

</project>
