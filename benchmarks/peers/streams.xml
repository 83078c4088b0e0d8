<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- The peer of the Streams engine. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>bench</groupId><artifactId>kafka-streams-libs</artifactId><version>1</version><packaging>pom</packaging>
  <properties><peer.version>4.4.0</peer.version></properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${peer.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
