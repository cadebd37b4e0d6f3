<?xml version="1.0" encoding="UTF-8"?>
<!-- Fetches Central Dogma's server and client into target/dogma, for SideBySide. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.attune</groupId>
  <artifactId>dogma-server</artifactId>
  <version>0.61.0</version>
  <properties><outputDirectory>${project.build.directory}/dogma</outputDirectory></properties>
  <dependencyManagement>
    <dependencies>
      <!-- Armeria's version. Maven would otherwise mix it with ZooKeeper's. -->
      <dependency>
        <groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>4.1.91.Final</version><type>pom</type><scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency>
      <groupId>com.linecorp.centraldogma</groupId><artifactId>centraldogma-server</artifactId><version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.linecorp.centraldogma</groupId><artifactId>centraldogma-client-armeria</artifactId><version>${project.version}</version>
    </dependency>
  </dependencies>
  <build><defaultGoal>dependency:copy-dependencies</defaultGoal></build>
</project>
