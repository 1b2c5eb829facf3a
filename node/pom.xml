<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longhaul</groupId>
    <artifactId>longhaul</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>node</artifactId>
  <name>Longhaul: node</name>
  <description>A Raft node: pure core, storage, server</description>

  <properties>
    <unitTestForks>2</unitTestForks>
    <integrationTestForks>2</integrationTestForks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.longhaul</groupId>
      <artifactId>text</artifactId>
    </dependency>
    <dependency>
      <!-- HTTP for people and clients; sockets between nodes -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <!-- JSON of the REST API and the event feed -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <!-- the configuration file -->
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <!-- flags -->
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
      <!-- the core stays pure: a test reads its bytecode -->
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- ArchUnit logs through SLF4J, which prints a warning if it has no provider -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- tests that start real processes -->
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <!-- what the harness builds a node's image of -->
        <directory>${project.basedir}</directory>
        <targetPath>dev/longhaul/node/image</targetPath>
        <includes>
          <include>Dockerfile</include>
          <include>jvm.options</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- Without invokedynamic for + of strings, whose bootstrap would slow each start of a node. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <!-- Tests against the runnable jar, as processes: after it is packaged. -Dlonghaul.kills=200 for the long run. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <skipITs>${skipUnitTests}</skipITs>
          <argLine>${testJvmOptions} -XX:TieredStopAtLevel=1</argLine>
          <systemPropertyVariables>
            <longhaul.jar>${project.build.directory}/longhaul-node.jar</longhaul.jar>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>shade</goal></goals>
            <phase>package</phase>
            <configuration>
              <outputFile>${project.build.directory}/longhaul-node.jar</outputFile>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.longhaul.node.Main</mainClass>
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
      <!-- The property configures KillIT, which is tagged "long". -->
      <id>kills</id>
      <activation>
        <property><name>longhaul.kills</name></property>
      </activation>
      <properties>
        <leftOut/>
      </properties>
    </profile>
    <profile>
      <!-- The property configures ChurnIT, which is tagged "extended". -->
      <id>churn</id>
      <activation>
        <property><name>longhaul.churn</name></property>
      </activation>
      <properties>
        <leftOut/>
      </properties>
    </profile>
  </profiles>
</project>
