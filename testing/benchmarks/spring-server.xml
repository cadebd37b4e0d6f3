<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds Spring's own config server in target/spring-server, for SideBySide. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>dev.attune</groupId>
  <artifactId>spring-server</artifactId>
  <properties><outputDirectory>${project.basedir}/target/spring-server</outputDirectory></properties>
  <dependencies>
    <dependency>
      <groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-config-server</artifactId><version>5.1.1</version>
    </dependency>
  </dependencies>
  <build>
    <defaultGoal>compiler:compile dependency:copy-dependencies</defaultGoal>
    <sourceDirectory>src/spring</sourceDirectory>
    <directory>target/spring-build</directory>
    <outputDirectory>${outputDirectory}</outputDirectory>
  </build>
</project>
