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
  <artifactId>results-pages</artifactId>
  <name>Longhaul: pages</name>
  <description>Draws the charts, and writes the pages and exports. Decides nothing.</description>

  <dependencies>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>results-verdict</artifactId>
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
  </dependencies>
</project>
