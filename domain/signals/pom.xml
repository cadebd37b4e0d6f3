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

  <artifactId>attune-signals</artifactId>
  <description>Time series, log templates, expressions and statistics. Pure.</description>

  <dependencies>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-model</artifactId></dependency>
    <dependency><groupId>com.datadoghq</groupId><artifactId>sketches-java</artifactId></dependency>
    <dependency><groupId>dev.cel</groupId><artifactId>cel</artifactId></dependency>
    <dependency><groupId>org.hipparchus</groupId><artifactId>hipparchus-core</artifactId></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-harness</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
