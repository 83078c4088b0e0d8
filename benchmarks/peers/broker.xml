<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- The peer: Apache Kafka broker, as its own artifacts resolve. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>bench</groupId><artifactId>kafka-broker-libs</artifactId><version>1</version><packaging>pom</packaging>
  <properties><peer.version>4.4.0</peer.version><log4j.version>2.25.1</log4j.version></properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${peer.version}</version></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j-impl</artifactId><version>${log4j.version}</version></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version></dependency>
  </dependencies>
</project>
