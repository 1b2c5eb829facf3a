<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longhaul</groupId>
    <artifactId>longhaul</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>chaos-tests</artifactId>
  <name>Longhaul: chaos-tests</name>
  <description>Clusters, faults, workloads, trials, suites and the command line</description>

  <dependencies>
    <dependency>
      <!-- the node module -->
      <groupId>dev.longhaul</groupId>
      <artifactId>node</artifactId>
    </dependency>
    <dependency>
      <!-- the regions module -->
      <groupId>dev.longhaul</groupId>
      <artifactId>regions</artifactId>
    </dependency>
    <dependency>
      <!-- the results module -->
      <groupId>dev.longhaul</groupId>
      <artifactId>results</artifactId>
    </dependency>
    <dependency>
      <!-- the command line -->
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <!-- the event feed and REST answers of nodes -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <!-- the files of planted bugs; the node has it too, so a narrower scope would take it out of the whole jar -->
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <!-- the clients of a workload -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <!-- latency percentiles in constant memory -->
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
      <version>${hdrhistogram.version}</version>
    </dependency>
    <dependency>
      <!-- the container engine: nodes in containers behind the real Toxiproxy -->
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
    </dependency>
    <dependency>
      <!-- the JDBC driver by which clients ask systems on PostgreSQL; descriptors name it -->
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- until containers are ready; tests that wait for real processes and sockets -->
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
    <dependency>
      <!-- Testcontainers logs what it also throws; it is told once, and with its cure, where it arrives; others' tests log as they like -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- chaos tests of one's own: whoever depends on this module writes JUnit tests; longhaul.jar leaves it out -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
    </dependency>
    <dependency>
      <!-- tells who forgot the annotation; whoever runs tests has it -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- their assertions on a run; longhaul.jar leaves it out -->
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
    </dependency>
    <dependency>
      <!-- sweeps and the fuzzer on a Spark cluster, which has all of it; only to compile against -->
      <groupId>org.apache.spark</groupId>
      <artifactId>spark-core_${spark.scala}</artifactId>
      <version>${spark.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- types that Spark's own extend -->
      <groupId>org.apache.spark</groupId>
      <artifactId>spark-common-utils_${spark.scala}</artifactId>
      <version>${spark.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- functions that Spark takes -->
      <groupId>org.scala-lang</groupId>
      <artifactId>scala-library</artifactId>
      <version>${scala.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- tests of the JUnit extension: tests that are to fail, run as tests -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- direction of the modules; trials see only the seam -->
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- the schema of descriptors, held against those of the project -->
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- property tests -->
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <properties>
    <!-- What failsafe runs after packaging: tests over real processes, or the suites of the main job. -->
    <integrationTests>**/*IT.java</integrationTests>
    <skipIntegrationTests>${skipTests}</skipIntegrationTests>
    <unitTestForks>2</unitTestForks>
  </properties>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- the descriptors of other systems, so that a runnable jar has them -->
        <directory>systems</directory>
        <targetPath>dev/longhaul/chaos/system/systems</targetPath>
        <includes>
          <include>*.yaml</include>
          <include>*/*.yaml</include>
        </includes>
      </resource>
      <resource>
        <!-- the products that have a client program, with its source -->
        <directory>clients</directory>
        <targetPath>dev/longhaul/chaos/system/clients</targetPath>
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
        <directory>options</directory>
        <targetPath>dev/longhaul/chaos/system/options</targetPath>
        <includes>
          <include>*.yaml</include>
        </includes>
      </resource>
      <resource>
        <!-- the scenarios that run by name -->
        <directory>scenarios</directory>
        <targetPath>dev/longhaul/chaos/system/scenarios</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- The example in docs/guides/junit.md is run by tests that choose its backend. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>**/*$*</exclude>
            <exclude>**/example/**</exclude>
          </excludes>
        </configuration>
      </plugin>
      <plugin>
        <!-- for OthersLibrariesIT -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>others-libraries</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${skipUnitTests}</skip>
              <outputDirectory>${project.build.directory}/others-libraries</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId><version>${others.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec</artifactId><version>${others.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>${others.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-common</artifactId><version>${others.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>${others.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-resolver</artifactId><version>${others.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${others.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-transport-native-unix-common</artifactId><version>${others.netty.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>${others.jackson.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${others.jackson.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${others.jackson.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><version>${others.jackson.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <includes>
            <include>${integrationTests}</include>
          </includes>
          <skipITs>${skipIntegrationTests}</skipITs>
          <argLine>${testJvmOptions}</argLine>
          <trimStackTrace>false</trimStackTrace>
          <systemPropertyVariables>
            <!-- where paths of a command line are sought -->
            <longhaul.called>${session.executionRootDirectory}</longhaul.called>
            <longhaul.version>${project.version}</longhaul.version>
            <others.jackson>${others.jackson.version}</others.jackson>
          </systemPropertyVariables>
          <environmentVariables>
            <!-- whatever is left of a run its janitor removes -->
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
            <!-- A run fetches client libraries with the Maven that started it, which may not be in PATH. -->
            <MAVEN_HOME>${maven.home}</MAVEN_HOME>
          </environmentVariables>
          <failIfNoSpecifiedTests>true</failIfNoSpecifiedTests>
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
              <outputFile>${project.build.directory}/longhaul.jar</outputFile>
              <artifactSet>
                <excludes>
                  <!-- what only chaos tests of one's own need -->
                  <exclude>org.junit.*:*</exclude>
                  <exclude>org.opentest4j:*</exclude>
                  <exclude>org.apiguardian:*</exclude>
                  <exclude>org.assertj:*</exclude>
                  <exclude>net.bytebuddy:*</exclude>
                </excludes>
              </artifactSet>
              <filters combine.children="append">
                <filter>
                  <artifact>dev.longhaul:chaos-tests</artifact>
                  <excludes>
                    <exclude>dev/longhaul/chaos/junit/**</exclude>
                    <exclude>META-INF/services/org.junit.*</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.longhaul.chaos.cli.Main</mainClass>
                  <manifestEntries>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <!-- Java 24 and later warn when the Docker client loads its native library. -->
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                  </manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>dev/longhaul/chaos/sweep/fingerprint</resource>
                  <file>${project.build.directory}/fingerprint</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- behind the shade plugin, whose jar it runs: which classes commands load, for the archive that bin/longhaul makes -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- what the classes of longhaul.jar measure, before they are packed -->
            <id>fingerprint</id>
            <phase>prepare-package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-classpath</argument>
                <classpath/>
                <argument>dev.longhaul.chaos.sweep.Fingerprint</argument>
                <argument>${project.build.directory}/fingerprint</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>classes</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <!-- not every JVM has such lists -->
                <argument>-XX:+IgnoreUnrecognizedVMOptions</argument>
                <argument>-XX:DumpLoadedClassList=${project.build.directory}/longhaul.classes</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-Xlog:disable</argument>
                <argument>-cp</argument>
                <argument>${project.build.directory}/longhaul.jar</argument>
                <argument>dev.longhaul.chaos.cli.Rehearsal</argument>
                <argument>--help</argument>
                <argument>;</argument>
                <argument>check</argument>
                <argument>${project.basedir}/../results/src/test/resources/golden-run</argument>
                <argument>;</argument>
                <argument>check</argument>
                <argument>${project.basedir}/../results/src/test/resources/histories/jepsen-etcd/etcd_000.log</argument>
                <argument>;</argument>
                <argument>sweep</argument>
                <argument>${project.basedir}/src/assembly/rehearsed-sweep.yaml</argument>
                <argument>--out</argument>
                <!-- in that of an earlier build it would find all done -->
                <argument>${project.build.directory}/rehearsal/sweep-${maven.build.timestamp}</argument>
                <argument>;</argument>
                <argument>run</argument>
                <argument>-Dcluster=simulated</argument>
                <argument>-Dregions=single-zone</argument>
                <argument>-Dtimeouts=150-300</argument>
                <argument>-Dtrials=1</argument>
                <argument>-Dseed=1</argument>
                <argument>--runs</argument>
                <argument>${project.build.directory}/rehearsal</argument>
              </arguments>
              <outputFile>${project.build.directory}/rehearsal.log</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- behind both: longhaul-VERSION.tar.gz, which runs without a checkout -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>release</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <finalName>longhaul-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <descriptors>
                <descriptor>src/assembly/release.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>cross-region</id>
      <properties>
        <integrationTests>**/*Suite.java</integrationTests>
      </properties>
    </profile>
    <profile>
      <id>decision</id>
      <properties>
        <integrationTests>**/DecisionJob.java</integrationTests>
      </properties>
    </profile>
    <profile>
      <id>chaos</id>
      <properties>
        <integrationTests>**/ChaosJob.java</integrationTests>
      </properties>
    </profile>
    <profile>
      <id>sweep</id>
      <properties>
        <integrationTests>**/SweepJob.java</integrationTests>
      </properties>
    </profile>
    <profile>
      <id>distance</id>
      <properties>
        <integrationTests>**/DistanceJob.java</integrationTests>
      </properties>
    </profile>
    <profile>
      <!-- Whole-run benchmarks of the simulator (src/jmh), in place of the tests. -->
      <id>bench</id>
      <properties>
        <skipIntegrationTests>true</skipIntegrationTests>
        <!-- how many threads; empty: as many as the machine has cores -->
        <bench.threads/>
        <!-- the version with whose processor time this one's is compared, a commit or a longhaul.jar, and how often -->
        <bench.against>d61066d1</bench.against>
        <bench.pairs>3</bench.pairs>
      </properties>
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
                    <argument>-Xmx512m</argument>
                    <!-- as the jobs -->
                    <argument>-XX:+UseSerialGC</argument>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>dev.longhaul.chaos.bench.SimulationBenchmarks</argument>
                    <argument>${bench.threads}</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>ratios</id>
                <phase>verify</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${project.basedir}/src/jmh/bash/ratios</executable>
                  <arguments>
                    <argument>${bench.against}</argument>
                    <argument>${bench.pairs}</argument>
                    <argument>${maven.home}/bin/mvn</argument>
                    <argument>${settings.localRepository}</argument>
                    <!-- alone it would be a Boolean, which the plugin does not take -->
                    <argument>offline=${settings.offline}</argument>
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
