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
  <artifactId>tier-node</artifactId>
  <name>Ottla :: tier-node</name>
  <description>Serves the status, the check and the restore of tiered storage, and saves the state of the cluster.</description>
  <dependencies>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>admin</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>parts</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>registry</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>tier</artifactId>
    </dependency>
  </dependencies>
</project>
