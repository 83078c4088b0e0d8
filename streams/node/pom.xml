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
  <artifactId>streams-node</artifactId>
  <name>Ottla :: streams-node</name>
  <description>Runs Streams applications beside a node, and serves their state over HTTP.</description>
  <dependencies>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>parts</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>streams</artifactId>
    </dependency>
  </dependencies>
</project>
