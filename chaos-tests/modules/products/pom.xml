<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longhaul</groupId>
    <artifactId>chaos-modules</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>chaos-products</artifactId>
  <name>Longhaul: products</name>
  <description>Reads products' descriptors and settings, and speaks their protocols.</description>

  <dependencies>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>chaos-clusters</artifactId>
    </dependency>
    <dependency>
      <!-- wraps the comments of a drafted descriptor -->
      <groupId>dev.longhaul</groupId>
      <artifactId>results-pages</artifactId>
    </dependency>
    <dependency>
      <!-- the JDBC driver by which clients ask systems on PostgreSQL; descriptors name it -->
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- the descriptors of other systems, so that a runnable jar has them -->
        <directory>../../systems</directory>
        <targetPath>dev/longhaul/chaos/product/descriptor/systems</targetPath>
        <includes>
          <include>*.yaml</include>
          <include>*/*.yaml</include>
        </includes>
      </resource>
      <resource>
        <!-- the products that have a client program, with its source -->
        <directory>../../clients</directory>
        <targetPath>dev/longhaul/chaos/product/descriptor/clients</targetPath>
        <includes>
          <include>*.yaml</include>
          <include>*Client.java</include>
        </includes>
        <excludes>
          <!-- examples to copy -->
          <exclude>node-*</exclude>
          <exclude>NodeClient.java</exclude>
        </excludes>
      </resource>
      <resource>
        <!-- the options, for the same reason -->
        <directory>../../options</directory>
        <targetPath>dev/longhaul/chaos/product/descriptor/options</targetPath>
        <includes>
          <include>*.yaml</include>
        </includes>
      </resource>
      <resource>
        <!-- the scenarios that run by name -->
        <directory>../../scenarios</directory>
        <targetPath>dev/longhaul/chaos/product/descriptor/scenarios</targetPath>
      </resource>
    </resources>
  </build>
</project>
