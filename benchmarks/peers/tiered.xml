<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- The peer's plugin for tiered storage in a directory: LocalTieredStorage. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>bench</groupId><artifactId>kafka-tiered-libs</artifactId><version>1</version><packaging>pom</packaging>
  <properties><peer.version>4.4.0</peer.version></properties>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-storage</artifactId><version>${peer.version}</version>
      <classifier>test-fixtures</classifier>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
