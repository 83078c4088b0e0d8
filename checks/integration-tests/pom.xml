<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>integration-tests</artifactId>
  <name>Ottla :: integration-tests</name>
  <description>Tests of the broker, the REST proxy, the schema registry and Streams against clusters inside the JVM.</description>
  <properties>
    <!-- Tests only: there is nothing to pack or to install. -->
    <maven.install.skip>true</maven.install.skip>
    <test.forks>4</test.forks>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>serdes</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>server</artifactId>
      <!-- With the node on the class path, the testkit runs these classes instead of its packed copy. -->
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>streams</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- FrameworksTest reads the metrics of Streams through it. -->
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <version>1.18.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.kafka</groupId>
      <artifactId>spring-kafka</artifactId>
      <version>4.2.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams-scala_2.13</artifactId>
      <!-- Older than the API of the streams module, whose earlier applications must keep running. -->
      <version>4.3.1</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-streams</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>test-budget</artifactId>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Kstreamplify's parent pom is not on Maven Central. This version copies a jar without reading its pom. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <version>2.8</version>
        <executions>
          <execution>
            <id>kstreamplify</id>
            <phase>${test.inputs.phase}</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/frameworks</outputDirectory>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem>
                  <groupId>com.michelin</groupId>
                  <artifactId>kstreamplify-core</artifactId>
                  <version>1.3.1</version>
                </artifactItem>
              </artifactItems>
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
    </plugins>
  </build>
</project>
