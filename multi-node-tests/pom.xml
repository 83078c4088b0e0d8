<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>multi-node-tests</artifactId>
  <name>Ottla :: multi-node-tests</name>
  <description>Processes of the real jar under real clients and real faults.</description>
  <properties>
    <skipITs>${skipTests}</skipITs>
    <skipTests>false</skipTests>
    <skipPeers>${skipITs}</skipPeers>
    <its.groups/>
    <its.forks>1</its.forks>
    <its.phase>integration-test</its.phase>
    <!-- Where the launcher is that the tests start. -->
    <ottla.home>${project.basedir}/..</ottla.home>
    <!-- Tests only: there is nothing to pack or to install. -->
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <dependencies>
    <!-- Only its runnable jar is used, as a process. As a pom it puts this module behind server in the reactor, and nothing on the class path. -->
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>server</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Likewise: its jar replaces kafka-streams in a peer process. -->
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>streams</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The contract of stores, and the store that it tries against real S3 servers. -->
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>tier</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>s3</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The applications of StreamsOracleIT are compiled against it, and run on it and on our jar. -->
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
      <!-- Older than the API of the streams module, whose earlier applications must keep running. -->
      <version>4.3.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>testkit</artifactId>
      <!-- Only for the order of the reactor: tests give its jar to other projects. -->
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The peers' jars: each on a class path of its own, since one dependencyManagement would change their versions. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>resolve-peers</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${skipPeers}</skip>
              <executable>${project.basedir}/peers/resolve.sh</executable>
              <arguments>
                <argument>${project.build.directory}/peers</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <phase>${its.phase}</phase>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <forkCount>${its.forks}</forkCount>
          <groups>${its.groups}</groups>
          <reportsDirectory>${test.reports}</reportsDirectory>
          <summaryFile>${test.reports}/failsafe-summary.xml</summaryFile>
          <tempDir>surefire-${test.layer}</tempDir>
          <forkedProcessTimeoutInSeconds>${test.jvm.timeout.s}</forkedProcessTimeoutInSeconds>
          <properties>
            <configurationParameters>${test.junit}</configurationParameters>
          </properties>
          <argLine>${test.jit} -Xmx2g -XX:+UseSerialGC</argLine>
          <trimStackTrace>false</trimStackTrace>
          <!-- The tests' processes end before the optimising compiler pays off. -->
          <environmentVariables>
            <OTTLA_OPTS>-XX:TieredStopAtLevel=1</OTTLA_OPTS>
          </environmentVariables>
          <systemPropertyVariables>
            <ottla.home>${ottla.home}</ottla.home>
            <ottla.build.version>${project.version}</ottla.build.version>
            <ottla.streams.jar>${ottla.home}/streams/target/streams-${project.version}.jar</ottla.streams.jar>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>src/**/*.java</include>
              <include>peers/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <!-- The root pom has the other half of each profile. -->
  <profiles>
    <profile>
      <id>fast</id>
      <properties>
        <its.groups>smoke</its.groups>
        <skipPeers>true</skipPeers>
      </properties>
    </profile>
    <profile>
      <id>system</id>
      <properties>
        <!-- The jars are built, so the run ends before the phase "package". -->
        <its.phase>test</its.phase>
        <its.forks>${forkCount}</its.forks>
      </properties>
    </profile>
  </profiles>
</project>
