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

  <artifactId>attune-spring-boot-starter</artifactId>
  <description>Spring Boot 2.7, 3.x and 4.x: configuration imported from Attune, live values, actuator, metrics.</description>

  <properties>
    <attune.internal>false</attune.internal>
    <maven.compiler.release>17</maven.compiler.release>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Before Spring Boot's BOM, so that the tests use the same Netty and JUnit as the other modules. -->
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- The Jackson 3 that Attune's own test code needs. It must come before Spring Boot's versions. -->
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>${spring-boot.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-client</artifactId></dependency>
    <dependency>
      <!-- An application turns feature flags on by adding OpenFeature's SDK. -->
      <groupId>dev.attune</groupId><artifactId>attune-openfeature</artifactId>
      <exclusions><exclusion><groupId>dev.openfeature</groupId><artifactId>sdk</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId></dependency>

    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator-autoconfigure</artifactId><optional>true</optional></dependency>
    <dependency>
      <!-- Boot 4 moved the health types; here for the compiler only, and kept off the tests' class path. -->
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId><version>${spring-boot4.version}</version><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Named by annotations of the actuator's, which the compiler reads. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><optional>true</optional></dependency>
    <dependency><groupId>dev.openfeature</groupId><artifactId>sdk</artifactId><optional>true</optional></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-jms</artifactId><optional>true</optional></dependency>
    <dependency><groupId>jakarta.jms</groupId><artifactId>jakarta.jms-api</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-context</artifactId><version>${spring-cloud-context.version}</version><optional>true</optional></dependency>

    <!-- The libraries of the adapters. Their tests are in spring-adapter-tests. -->
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.alibaba</groupId><artifactId>druid</artifactId><version>${druid.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.apache.tomcat.embed</groupId><artifactId>tomcat-embed-core</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context-support</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-framework-common</artifactId><version>${resilience4j.version}</version><optional>true</optional></dependency>
    <dependency><groupId>io.github.openfeign</groupId><artifactId>feign-core</artifactId><version>${feign.version}</version><optional>true</optional></dependency>

    <dependency><groupId>dev.attune</groupId><artifactId>attune-testkit</artifactId><scope>test</scope></dependency>
    <dependency>
      <!-- The testkit contains the server only once it is packaged, which `mvn test` does not do. -->
      <groupId>dev.attune</groupId><artifactId>attune-server</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-validation</artifactId><scope>test</scope></dependency>
    <!-- Wraps property sources, as libraries that decrypt values do. A 7.3.0 is listed, but its origin is unverified. -->
    <dependency><groupId>com.github.ulisesbocchio</groupId><artifactId>jasypt-spring-boot</artifactId><version>4.0.4</version><scope>test</scope></dependency>
    <!-- An example of the manual implements its ConfigSource. -->
    <dependency><groupId>org.eclipse.microprofile.config</groupId><artifactId>microprofile-config-api</artifactId><version>3.1.3</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.springframework.boot</groupId><artifactId>spring-boot-configuration-processor</artifactId><version>${spring-boot.version}</version></path>
            <!-- Lets Spring Boot leave out the auto-configurations of absent libraries without reading their classes. -->
            <path><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure-processor</artifactId><version>${spring-boot.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Little else can be built while these tests run. -->
          <forkCount>2</forkCount>
          <classpathDependencyExcludes>
            <classpathDependencyExclude>org.springframework.boot:spring-boot-health</classpathDependencyExclude>
            <!-- It would make every application a reader of flags. FlagProviderIT tests them. -->
            <classpathDependencyExclude>dev.openfeature:sdk</classpathDependencyExclude>
          </classpathDependencyExcludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
