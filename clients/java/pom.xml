<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.attune</groupId>
    <artifactId>attune</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>attune-client</artifactId>
  <description>The Java SDK. No third-party dependencies.</description>

  <properties>
    <attune.internal>false</attune.internal>
    <maven.compiler.release>17</maven.compiler.release>
    <attune.doclint>all,-missing</attune.doclint>
  </properties>

  <dependencies>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-model</artifactId></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- A build of the SDK without tests does not need the harness. -->
      <id>test-jars</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>dev.attune</groupId><artifactId>attune-harness</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
