<?xml version="1.0" encoding="UTF-8"?>
<!-- Fetches Spring's own config server into target/spring-server, for FacadeLoad. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>dev.attune</groupId>
  <artifactId>spring-server</artifactId>
  <properties><outputDirectory>${project.build.directory}/spring-server</outputDirectory></properties>
  <dependencies>
    <dependency>
      <groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-config-server</artifactId><version>5.1.1</version>
    </dependency>
  </dependencies>
  <build><defaultGoal>dependency:copy-dependencies</defaultGoal></build>
</project>
