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

  <artifactId>attune-tuning</artifactId>
  <description>Controllers, their decisions, and the policy files that describe them. Pure.</description>

  <dependencies>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-model</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-signals</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-health</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-harness</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
