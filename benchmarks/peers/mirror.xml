<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- The peer of links and flows: MirrorMaker 2. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>bench</groupId><artifactId>connect-mirror-libs</artifactId><version>1</version><packaging>pom</packaging>
  <properties><peer.version>4.3.1</peer.version><log4j.version>2.25.1</log4j.version></properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-mirror</artifactId><version>${peer.version}</version></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j-impl</artifactId><version>${log4j.version}</version></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version></dependency>
  </dependencies>
</project>
