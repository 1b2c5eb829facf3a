<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longhaul</groupId>
    <artifactId>longhaul</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>regions</artifactId>
  <name>Longhaul: regions</name>
  <description>The world between nodes: geography, delay models, links</description>

  <dependencies>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>text</artifactId>
    </dependency>
    <dependency>
      <!-- the embedded Toxiproxy-compatible server -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <!-- JSON of the Toxiproxy API -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <!-- region profiles -->
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <!-- the one control client of both link servers -->
      <groupId>eu.rekawek.toxiproxy</groupId>
      <artifactId>toxiproxy-java</artifactId>
    </dependency>
    <dependency>
      <!-- flags of the longhaul-links command -->
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <!-- property tests -->
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- tests over real sockets -->
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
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
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- the built-in worlds and their matrices, so that a runnable jar has them -->
        <directory>profiles</directory>
        <targetPath>dev/longhaul/regions/profiles</targetPath>
      </resource>
      <resource>
        <directory>data</directory>
        <targetPath>dev/longhaul/regions/data</targetPath>
        <includes>
          <include>*.csv</include>
          <include>*_LICENSE.txt</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>shade</goal></goals>
            <phase>package</phase>
            <configuration>
              <outputFile>${project.build.directory}/longhaul-links.jar</outputFile>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.longhaul.links.embedded.Main</mainClass>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- A run against another server includes DeviationsTest, which is tagged "extended". -->
      <id>link-server</id>
      <activation>
        <property><name>links.server</name></property>
      </activation>
      <properties>
        <leftOut/>
      </properties>
    </profile>
    <profile>
      <!-- Benchmarks of the links (src/jmh), in place of the tests: figures to target/jmh-links.json. -->
      <id>bench</id>
      <properties>
        <!-- host:port of another server, such as the real Toxiproxy, to put beside the embedded one -->
        <links.server/>
        <!-- the program of a Toxiproxy, to be started anew for each turn of FirstSeconds -->
        <links.toxiproxy/>
        <links.benchmarks>dev.longhaul.links.bench</links.benchmarks>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-core</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>net.revelc.code.formatter</groupId>
            <artifactId>formatter-maven-plugin</artifactId>
            <configuration>
              <directories>
                <directory>${project.basedir}/src/jmh/java</directory>
              </directories>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compileSourceRoots>
                    <compileSourceRoot>${project.basedir}/src/jmh/java</compileSourceRoot>
                  </compileSourceRoots>
                  <proc>full</proc>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>org.openjdk.jmh</groupId>
                      <artifactId>jmh-generator-annprocess</artifactId>
                      <version>${jmh.version}</version>
                    </path>
                  </annotationProcessorPaths>
                  <!-- what the processor writes is not ours to mend -->
                  <compilerArgs combine.self="override"/>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>benchmarks</id>
                <phase>verify</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>-Dlinks.server=${links.server}</argument>
                    <argument>-Dlinks.toxiproxy=${links.toxiproxy}</argument>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>dev.longhaul.links.bench.LinkBenchmarks</argument>
                    <argument>${project.build.directory}</argument>
                    <argument>${links.benchmarks}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
