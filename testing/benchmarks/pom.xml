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

  <artifactId>attune-benchmarks</artifactId>
  <description>Benchmarks that compare Attune with other systems.</description>

  <dependencies>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-model</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-client</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-openfeature</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-harness</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-signals</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-health</artifactId></dependency>
    <dependency><groupId>dev.attune</groupId><artifactId>attune-tuning</artifactId></dependency>
    <!-- Started as processes of its own from this class path unless a distribution is named. -->
    <dependency><groupId>dev.attune</groupId><artifactId>attune-server</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>7.1.0</version></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.15</version><scope>runtime</scope></dependency>
    <dependency>
      <groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId>
      <exclusions>
        <!-- Native parts that nothing here needs. -->
        <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId>
      <exclusions>
        <!-- Native parts that nothing here needs, and a logger that this class path has another of. -->
        <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
        <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- The build cannot resolve 3.3.2. -->
      <groupId>com.alibaba.nacos</groupId><artifactId>nacos-client</artifactId><version>3.2.1</version>
      <exclusions>
        <!-- They configure loggers that this class path does not have. -->
        <exclusion><groupId>com.alibaba.nacos</groupId><artifactId>logback-adapter</artifactId></exclusion>
        <exclusion><groupId>com.alibaba.nacos</groupId><artifactId>nacos-logback-adapter-12</artifactId></exclusion>
        <exclusion><groupId>com.alibaba.nacos</groupId><artifactId>nacos-log4j2-adapter</artifactId></exclusion>
        <!-- flagd needs a newer version. -->
        <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- The build cannot resolve 0.15.1. -->
      <groupId>dev.openfeature.contrib.providers</groupId><artifactId>flagd</artifactId><version>0.15.0</version>
      <!-- It reads its flags from a file here, and must not change the transport of the other clients. -->
      <exclusions>
        <exclusion><groupId>io.grpc</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- What its server asks for and its description leaves to the user. -->
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
