<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.longhaul</groupId>
  <artifactId>longhaul</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Longhaul</name>
  <description>Chaos and latency testbed for consensus clusters stretched over regions</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <comments>See LICENSE.</comments>
    </license>
  </licenses>

  <modules>
    <module>node</module>
    <module>regions</module>
    <module>results</module>
    <module>chaos-tests</module>
    <module>chaos-tests/bom</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Unit tests run in `mvn verify`; the main job (-Pcross-region) and the benchmarks (-Pbench) leave them out. -->
    <skipTests>false</skipTests>
    <skipUnitTests>${skipTests}</skipUnitTests>
    <!-- Tags of tests that are left out; see the profile "short". Only .ci/full runs the tag "acceptance". -->
    <leftOut>acceptance</leftOut>
    <!-- The profiles that measure skip the style checks, which take minutes in a new clone. -->
    <skipStyleChecks>false</skipStyleChecks>
    <checkstyle.skip>${skipStyleChecks}</checkstyle.skip>
    <formatter.skip>${skipStyleChecks}</formatter.skip>
    <!-- How many JVMs run unit tests at once: one where they measure time. -->
    <unitTestForks>1</unitTestForks>
    <!-- And integration tests: two where they only wait for processes of their own. -->
    <integrationTestForks>1</integrationTestForks>
    <!-- Java 24 and later warn about the native code and Unsafe calls of libraries; .mvn/jvm.config covers Maven's own. -->
    <testJvmOptions>-Djava.awt.headless=true -XX:+UseSerialGC -XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</testJvmOptions>

    <!-- Versions, in one place. -->
    <netty.version>4.2.20.Final</netty.version>
    <jackson.version>2.22.4</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <toxiproxy-java.version>2.1.11</toxiproxy-java.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <xchart.version>4.0.3</xchart.version>
    <jfreesvg.version>5.0.7</jfreesvg.version>
    <commons-statistics.version>1.3</commons-statistics.version>
    <jna.version>5.18.1</jna.version>
    <apiguardian.version>1.1.2</apiguardian.version>
    <junit.version>5.14.4</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <jqwik.version>1.9.3</jqwik.version>
    <awaitility.version>4.3.0</awaitility.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <postgresql.version>42.7.13</postgresql.version>
    <slf4j.version>2.0.20</slf4j.version>
    <json-schema-validator.version>1.5.9</json-schema-validator.version>
    <archunit.version>1.5.0</archunit.version>
    <!-- Checkstyle 13 needs Java 21. -->
    <checkstyle.version>12.3.1</checkstyle.version>
    <jmh.version>1.37</jmh.version>
    <spark.version>4.3.0</spark.version>
    <!-- that Spark's classes were compiled for and with -->
    <spark.scala>2.13</spark.scala>
    <scala.version>2.13.18</scala.version>
    <!-- Of Spring Boot 3.2: the JUnit extension has to work in the projects of others, too. -->
    <others.netty.version>4.1.115.Final</others.netty.version>
    <others.jackson.version>2.15.4</others.jackson.version>
  </properties>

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
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>eu.rekawek.toxiproxy</groupId>
        <artifactId>toxiproxy-java</artifactId>
        <version>${toxiproxy-java.version}</version>
      </dependency>
      <dependency>
        <groupId>org.knowm.xchart</groupId>
        <artifactId>xchart</artifactId>
        <version>${xchart.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jfree</groupId>
        <artifactId>org.jfree.svg</artifactId>
        <version>${jfreesvg.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-distribution</artifactId>
        <version>${commons-statistics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>org.testcontainers</groupId>
        <artifactId>testcontainers</artifactId>
        <version>${testcontainers.version}</version>
      </dependency>
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- @API(status = INTERNAL) marks public types that carry no compatibility promise. Nothing needs it at run time. -->
    <dependency>
      <groupId>org.apiguardian</groupId>
      <artifactId>apiguardian-api</artifactId>
      <version>${apiguardian.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Every module is tested with JUnit 5; properties with jqwik. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <forkCount>${integrationTestForks}</forkCount>
            <excludedGroups>${leftOut}</excludedGroups>
            <systemPropertyVariables>
              <!-- The default of -Dwatch. The tests of the watch itself run in virtual time, or set it. -->
              <longhaul.watchSeconds>1</longhaul.watchSeconds>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.6.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
        </plugin>
        <plugin>
          <!-- One runnable jar beside the thin one; modules that have a command bind it. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <configuration>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <shadedArtifactAttached>true</shadedArtifactAttached>
            <shadedClassifierName>all</shadedClassifierName>
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <excludes>
                  <exclude>module-info.class</exclude>
                  <exclude>META-INF/versions/*/module-info.class</exclude>
                  <exclude>META-INF/*.SF</exclude>
                  <exclude>META-INF/*.DSA</exclude>
                  <exclude>META-INF/*.RSA</exclude>
                  <exclude>META-INF/MANIFEST.MF</exclude>
                  <exclude>META-INF/versions/*/OSGI-INF/MANIFEST.MF</exclude>
                </excludes>
              </filter>
            </filters>
            <transformers combine.children="append">
              <!-- Several libraries have files of these names; the runnable jar keeps the text of each. -->
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/LICENSE</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/LICENSE.txt</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/NOTICE</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/NOTICE.txt</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/FastDoubleParser-LICENSE</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/io.netty.versions.properties</resource>
              </transformer>
            </transformers>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>prerequisites</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.8,)</version></requireMavenVersion>
                <requireJavaVersion><version>[17,)</version></requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.15.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <!-- "processing": annotations of libraries that no processor claims are not our warnings. -->
            <arg>-Xlint:all,-processing,-classfile</arg>
            <arg>-Werror</arg>
            <arg>-parameters</arg>
            <!-- texts are joined by plain code: each place that asks the JVM to make such code at run time takes it a millisecond -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
          <proc>none</proc>
        </configuration>
      </plugin>
      <plugin>
        <!-- The formatter check; `mvn formatter:format` mends what it refuses. -->
        <groupId>net.revelc.code.formatter</groupId>
        <artifactId>formatter-maven-plugin</artifactId>
        <version>2.29.0</version>
        <configuration>
          <configFile>${maven.multiModuleProjectDirectory}/.mvn/format.xml</configFile>
          <lineEnding>LF</lineEnding>
          <encoding>UTF-8</encoding>
          <compilerSource>17</compilerSource>
          <compilerCompliance>17</compilerCompliance>
          <compilerTargetPlatform>17</compilerTargetPlatform>
          <skipHtmlFormatting>true</skipHtmlFormatting>
          <skipXmlFormatting>true</skipXmlFormatting>
          <skipJsonFormatting>true</skipJsonFormatting>
          <skipJsFormatting>true</skipJsFormatting>
          <skipCssFormatting>true</skipCssFormatting>
        </configuration>
        <executions>
          <execution>
            <goals><goal>validate</goal></goals>
            <phase>process-sources</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- One pass over the whole tree, before the modules are built. To run it alone: mvn -N checkstyle:check -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <version>3.6.0</version>
        <inherited>false</inherited>
        <dependencies>
          <dependency>
            <groupId>com.puppycrawl.tools</groupId>
            <artifactId>checkstyle</artifactId>
            <version>${checkstyle.version}</version>
          </dependency>
        </dependencies>
        <configuration>
          <configLocation>${project.basedir}/.mvn/checkstyle.xml</configLocation>
          <propertiesLocation>${project.basedir}/.mvn/checkstyle-exempt.properties</propertiesLocation>
          <sourceDirectories>
            <sourceDirectory>${project.basedir}</sourceDirectory>
          </sourceDirectories>
          <excludes>**/target/**,results/runs/**</excludes>
          <includeResources>false</includeResources>
          <includeTestResources>false</includeTestResources>
        </configuration>
        <executions>
          <execution>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <skipTests>${skipUnitTests}</skipTests>
          <forkCount>${unitTestForks}</forkCount>
          <systemPropertyVariables>
            <!-- what jqwik remembers of failures: a file that only one JVM writes -->
            <jqwik.database>${project.build.directory}/jqwik-database-${surefire.forkNumber}</jqwik.database>
          </systemPropertyVariables>
          <excludedGroups>${leftOut}</excludedGroups>
          <!-- Unit tests are over before the optimising compiler has paid off: without it they take half of the processor time. -->
          <argLine>${testJvmOptions} -XX:TieredStopAtLevel=1</argLine>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- `mvn verify` runs each kind of test within five minutes on two cores. -Dlong=true adds the tests tagged
           "long" or "extended". CONTRIBUTING.md explains the tags. -->
      <id>short</id>
      <activation>
        <property>
          <name>long</name>
          <value>!true</value>
        </property>
      </activation>
      <properties>
        <leftOut>long,extended,acceptance</leftOut>
      </properties>
    </profile>
    <profile>
      <!-- The tests on Apache Spark, which bring 230 MB of libraries. -->
      <id>long</id>
      <activation>
        <property>
          <name>long</name>
          <value>true</value>
        </property>
      </activation>
      <modules>
        <module>chaos-tests/spark</module>
      </modules>
    </profile>
    <profile>
      <!-- The main job: real clusters over emulated regions; its report is in results/runs. -->
      <id>cross-region</id>
      <properties>
        <skipStyleChecks>true</skipStyleChecks>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- Several systems over emulated regions; the page that helps to choose one is in results/runs. -->
      <id>decision</id>
      <properties>
        <skipStyleChecks>true</skipStyleChecks>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- Schedules of faults, one after the other, for as long as -Dfor says; its report is in results/runs. -->
      <id>chaos</id>
      <properties>
        <skipStyleChecks>true</skipStyleChecks>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- A grid of cells in virtual time: -Dsweep=FILE.yaml; its page is in results/sweeps. -->
      <id>sweep</id>
      <properties>
        <skipStyleChecks>true</skipStyleChecks>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- Round trips between regions, a picture for each system; its page is in results/distance. -->
      <id>distance</id>
      <properties>
        <skipStyleChecks>true</skipStyleChecks>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- What a repository of artifacts wants beside each jar. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.4.0</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals><goal>jar-no-fork</goal></goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <!-- comments of what is public are looked at by the compiler -->
              <doclint>none</doclint>
              <quiet>true</quiet>
            </configuration>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals><goal>jar</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- JMH benchmarks of the modules that have them. -->
      <id>bench</id>
      <properties>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
  </profiles>
</project>
