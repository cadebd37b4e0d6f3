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

  <artifactId>attune-testkit</artifactId>
  <description>Test support for applications: an in-process server and a JUnit 5 extension.</description>

  <properties>
    <attune.internal>false</attune.internal>
    <!-- Older versions of Spring cannot read newer class files. The server in it still needs Java 25. -->
    <maven.compiler.release>17</maven.compiler.release>
  </properties>

  <!-- Do not import Spring Boot's BOM: it would change the versions of the server's libraries. -->
  <dependencies>
    <dependency>
      <!-- Packed into this jar with its libraries, for ServerClassLoader. -->
      <groupId>dev.attune</groupId><artifactId>attune-server</artifactId><scope>provided</scope>
      <!-- Where logs go is the tests' own choice. -->
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-client</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>compile</scope></dependency>
    <!-- For tests of Spring applications, which have it. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId><version>${spring-boot.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId><version>${spring-boot.version}</version><optional>true</optional></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>embed-server</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>provided</includeScope>
              <outputDirectory>${project.build.outputDirectory}/META-INF/attune-testkit</outputDirectory>
              <outputFile>${project.build.outputDirectory}/META-INF/attune-testkit/classpath</outputFile>
              <prefix>META-INF/attune-testkit</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>:</pathSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
