<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>console</artifactId>
  <name>Ottla :: console</name>
  <description>The browser console and its HTTP endpoints.</description>
  <dependencies>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>parts</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>records</artifactId>
    </dependency>
    <!-- index.html names these versions. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>preact</artifactId>
      <version>10.28.0</version>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <version>1.6.30</version>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>diff</artifactId>
      <version>5.1.0</version>
    </dependency>
  </dependencies>
</project>
