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

  <artifactId>attune-health</artifactId>
  <description>The model of work, the guards, the judge of a canary and the rule of the bake time. Pure.</description>

  <dependencies>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-model</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-signals</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-harness</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
