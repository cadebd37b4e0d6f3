<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.attune</groupId>
  <artifactId>attune</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Attune</name>
  <description>A distributed, dynamic configuration server.</description>

  <modules>
    <module>model</module>
    <module>core/store</module>
    <module>core/consensus</module>
    <module>core/storage</module>
    <module>core/transport</module>
    <module>core/raft</module>
    <module>core/paxos</module>
    <module>domain/access</module>
    <module>domain/api</module>
    <module>domain/config</module>
    <module>domain/rollout</module>
    <module>domain/signals</module>
    <module>domain/health</module>
    <module>domain/tuning</module>
    <module>server/http</module>
    <module>server/services</module>
    <module>server/workflows</module>
    <module>server/facades</module>
    <module>server/autopilot</module>
    <module>server/node</module>
    <module>clients/java</module>
    <module>clients/openfeature</module>
    <module>clients/cli</module>
    <module>clients/spring-boot-starter</module>
    <module>clients/spring-boot4-tests</module>
    <module>clients/spring-adapter-tests</module>
    <module>clients/spring-adapter-boot4-tests</module>
    <module>clients/spring-work-tests</module>
    <module>clients/spring-work-boot4-tests</module>
    <module>console</module>
    <module>examples/orders</module>
    <module>examples/demo</module>
    <module>dist</module>
    <module>testing/harness</module>
    <module>testing/testkit</module>
    <module>testing/simulator</module>
    <module>testing/e2e</module>
    <module>testing/benchmarks</module>
  </modules>

  <properties>
    <!-- The version of Attune. It stands nowhere else. -->
    <revision>0.1.0-SNAPSHOT</revision>
    <!-- The model, the SDK and the starter run inside applications, so they are compiled for Java 17. -->
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir.version>2.103.0</palantir.version>
    <checkstyle.version>14.6.0</checkstyle.version>

    <jspecify.version>1.0.1</jspecify.version>
    <slf4j.version>2.0.20</slf4j.version>
    <netty.version>4.2.22.Final</netty.version>
    <vertx.version>5.2.5</vertx.version>
    <protobuf.version>4.37.1</protobuf.version>
    <jraft.version>1.4.1</jraft.version>
    <h2.version>2.6.260</h2.version>
    <jgit.version>8.0.0.202612020050-r</jgit.version>
    <picocli.version>4.7.7</picocli.version>
    <jackson.version>3.3.1</jackson.version>
    <caffeine.version>3.3.1</caffeine.version>
    <guava.version>33.8.0-jre</guava.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <json-schema.version>3.0.9</json-schema.version>
    <victools.version>5.0.0</victools.version>
    <re2j.version>1.9</re2j.version>
    <diff-utils.version>4.18</diff-utils.version>
    <jmustache.version>1.17</jmustache.version>
    <ddsketch.version>0.8.3</ddsketch.version>
    <!-- The build cannot resolve the modules of 0.16.0. -->
    <cel.version>0.15.0</cel.version>
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <hipparchus.version>5.0</hipparchus.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <nimbus.version>11.39.1</nimbus.version>
    <unboundid.version>7.0.7</unboundid.version>
    <commonmark.version>0.33.0</commonmark.version>

    <!-- The starter is compiled against the first and tested with both. -->
    <spring-boot.version>3.5.16</spring-boot.version>
    <spring-boot4.version>4.2.1</spring-boot4.version>
    <openfeature.version>1.23.0</openfeature.version>
    <druid.version>1.2.28</druid.version>
    <dynamic-datasource.version>4.6.0</dynamic-datasource.version>
    <!-- The adapter tests also run on the Feign of each Spring Cloud. -->
    <feign.version>13.20</feign.version>
    <!-- The build cannot resolve the current version of this module. -->
    <feign-micrometer.version>13.6</feign-micrometer.version>
    <resilience4j.version>2.4.0</resilience4j.version>
    <spring-cloud-context.version>4.3.3</spring-cloud-context.version>
    <spring-cloud-context5.version>5.1.1</spring-cloud-context5.version>
    <junit6.version>6.1.3</junit6.version>

    <!-- The testkit must work with the JUnit of Spring Boot 3. -->
    <junit.version>5.14.5</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- Later versions print instructions for coding agents into the output of tests. -->
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <awaitility.version>4.4.1</awaitility.version>
    <grpc.version>1.86.0</grpc.version>
    <!-- The build cannot resolve vertx-grpc 4.5.32, which 0.8.8 needs. -->
    <jetcd.version>0.8.7</jetcd.version>
    <zookeeper.version>3.10.0</zookeeper.version>
    <dropwizard-metrics.version>4.2.40</dropwizard-metrics.version>
    <snappy.version>1.1.10.13</snappy.version>

    <!-- Extra JVM flags for forked tests; modules append what their dependencies need. Test JVMs are short-lived, so the
         optimizing compiler would cost more CPU time than it saves. Without that compiler, the default code cache is too small.
         Tests block in the common pool, which would have a single thread on two processors. -->
    <attune.test.jvmFlags>-Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m -XX:MetaspaceSize=256m -Djava.util.concurrent.ForkJoinPool.common.parallelism=16 -Djdk.serialFilter=!*</attune.test.jvmFlags>
    <!-- Set by the profile `coverage`. -->
    <attune.test.agent/>

    <!-- What `mvn verify` runs. The profiles `full`, `static` and `rest` override these. -->
    <attune.full>false</attune.full>
    <!-- The Javadoc checks of the profile `repository`. The SDK and the model turn them on. -->
    <attune.doclint>none</attune.doclint>
    <!-- False in the modules that applications depend on. The profile `repository` leaves out the others. -->
    <attune.internal>true</attune.internal>
    <attune.quick>true</attune.quick>
    <attune.console.checks.skip>${attune.quick}</attune.console.checks.skip>
    <attune.test.groups/>
    <attune.test.excludedGroups>full,static</attune.test.excludedGroups>
    <attune.it.includes>**/SmokeIT.java</attune.it.includes>
    <attune.it.excludes>**/*$*</attune.it.excludes>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-store</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-consensus</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-consensus</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-transport</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-consensus-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-consensus-paxos</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-config</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-rollout</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-signals</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-health</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-tuning</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-openfeature</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-access</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-services</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-workflows</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-autopilot</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-facades</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-harness</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-example-demo</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.attune</groupId><artifactId>attune-example-orders</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency>
        <groupId>io.vertx</groupId><artifactId>vertx-core</artifactId><version>${vertx.version}</version>
        <!-- Vert.x also works with Jackson 3, which Attune uses. -->
        <exclusions><exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>${opentelemetry-proto.version}</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk</artifactId><version>${opentelemetry.version}</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp</artifactId><version>${opentelemetry.version}</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-jdk</artifactId><version>${opentelemetry.version}</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version></dependency>
      <dependency><groupId>com.h2database</groupId><artifactId>h2-mvstore</artifactId><version>${h2.version}</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema.version}</version></dependency>
      <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-generator</artifactId><version>${victools.version}</version></dependency>
      <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-module-jackson</artifactId><version>${victools.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>${diff-utils.version}</version></dependency>
      <dependency><groupId>com.samskivert</groupId><artifactId>jmustache</artifactId><version>${jmustache.version}</version></dependency>
      <dependency><groupId>com.datadoghq</groupId><artifactId>sketches-java</artifactId><version>${ddsketch.version}</version></dependency>
      <dependency><groupId>dev.cel</groupId><artifactId>cel</artifactId><version>${cel.version}</version></dependency>
      <dependency><groupId>org.hipparchus</groupId><artifactId>hipparchus-core</artifactId><version>${hipparchus.version}</version></dependency>
      <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId><version>${cron-utils.version}</version></dependency>
      <!-- SOFAJRaft names older versions of these two. -->
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.22.0</version></dependency>
      <dependency><groupId>org.eclipse.jgit</groupId><artifactId>org.eclipse.jgit</artifactId><version>${jgit.version}</version></dependency>
      <dependency>
        <groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>${nimbus.version}</version>
      </dependency>
      <dependency><groupId>com.unboundid</groupId><artifactId>unboundid-ldapsdk</artifactId><version>${unboundid.version}</version></dependency>
      <!-- Newer than the libraries that bring them ask for. -->
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>9.11.1</version></dependency>
      <dependency><groupId>org.jctools</groupId><artifactId>jctools-core</artifactId><version>4.0.7</version></dependency>
      <!-- The last version of the major line that SOFAJRaft is built against. -->
      <dependency><groupId>com.lmax</groupId><artifactId>disruptor</artifactId><version>3.4.4</version></dependency>
      <dependency><groupId>dev.openfeature</groupId><artifactId>sdk</artifactId><version>${openfeature.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>${jetcd.version}</version></dependency>
      <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version></dependency>
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>${dropwizard-metrics.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${h2.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <compilerArgs>
              <!-- Otherwise each place that joins texts has code generated when it first runs: in a start, or an election. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin>
          <!-- Sets attune.build to the version and the commit, or to the version alone without Git or a .git of this project.
               It warns about every property that Maven already has, so .mvn/jvm.config turns its warnings off. -->
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
          <executions>
            <execution>
              <id>find-commit</id><phase>prepare-package</phase><goals><goal>run</goal></goals>
              <configuration>
                <exportAntProperties>true</exportAntProperties>
                <target xmlns:if="ant:if">
                  <available property="git.found" file="${project.basedir}/../../.git"/>
                  <exec if:set="git.found" executable="git" failifexecutionfails="false" resultproperty="git.result" outputproperty="git.commit" errorproperty="git.error">
                    <arg value="--git-dir=${project.basedir}/../../.git"/><arg line="rev-parse --short=8 HEAD"/>
                  </exec>
                  <condition property="attune.build" value="${project.version}+${git.commit}" else="${project.version}">
                    <equals arg1="${git.result}" arg2="0"/>
                  </condition>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>5.1.14</version>
          <configuration><protoc>${protobuf.version}</protoc></configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>@{attune.test.agent} ${attune.test.jvmFlags}</argLine>
            <!-- Without a UTF-8 locale, a JVM can use only ASCII in file names. -->
            <environmentVariables><LANG>C.UTF-8</LANG></environmentVariables>
            <trimStackTrace>false</trimStackTrace>
            <groups>${attune.test.groups}</groups>
            <excludedGroups>${attune.test.excludedGroups}</excludedGroups>
            <systemPropertyVariables>
              <attune.full>${attune.full}</attune.full>
              <!-- For compiling the manual's examples. The starter's tests run without it. -->
              <attune.openfeature.jar>${settings.localRepository}/dev/openfeature/sdk/${openfeature.version}/sdk-${openfeature.version}.jar</attune.openfeature.jar>
              <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
              <junit.jupiter.extensions.autodetection.include>dev.attune.*</junit.jupiter.extensions.autodetection.include>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>@{attune.test.agent} ${attune.test.jvmFlags}</argLine>
            <environmentVariables><LANG>C.UTF-8</LANG></environmentVariables>
            <trimStackTrace>false</trimStackTrace>
            <includes><include>${attune.it.includes}</include></includes>
            <excludes><exclude>${attune.it.excludes}</exclude></excludes>
            <systemPropertyVariables>
              <attune.full>${attune.full}</attune.full>
            </systemPropertyVariables>
          </configuration>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-checkstyle-plugin</artifactId><version>3.6.0</version>
          <dependencies>
            <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>${checkstyle.version}</version></dependency>
          </dependencies>
          <configuration>
            <configLocation>${maven.multiModuleProjectDirectory}/checkstyle.xml</configLocation>
            <consoleOutput>true</consoleOutput>
            <excludeGeneratedSources>true</excludeGeneratedSources>
            <includeTestSourceDirectory>true</includeTestSourceDirectory>
            <excludes>**/module-info.java</excludes>
            <failsOnError>true</failsOnError>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
          <configuration>
            <java>
              <palantirJavaFormat><version>${palantir.version}</version><formatJavadoc>false</formatJavadoc></palantirJavaFormat>
              <removeUnusedImports/>
              <importOrder/>
              <formatAnnotations/>
            </java>
            <upToDateChecking><enabled>true</enabled></upToDateChecking>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- Writes the version into the POMs that are installed. -->
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
        </configuration>
        <executions><execution><phase>verify</phase><goals><goal>flatten</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <banDuplicatePomDependencyVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- mvn verify -Pfull: the linters and every test. A missing tool fails the test that needs it. -->
      <id>full</id>
      <properties>
        <attune.full>true</attune.full>
        <attune.quick>false</attune.quick>
        <attune.test.excludedGroups/>
        <attune.it.includes>**/*IT.java</attune.it.includes>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <showWarnings>true</showWarnings>
                <compilerArgs combine.children="append">
                  <!-- Generated code falls through. Error Prone checks that in the other code. -->
                  <arg>-Xlint:all,-fallthrough,-processing,-serial,-classfile,-missing-explicit-ctor</arg>
                  <arg>-Werror</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.*/.* -Xep:NullAway:ERROR -Xep:DefaultLocale:WARN -Xep:EnumOrdinal:OFF -Xep:ArrayRecordComponent:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:MissingSummary:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:StringSplitter:OFF -Xep:OperatorPrecedence:OFF -Xep:UnnamedVariable:OFF -Xep:IfChainToSwitch:OFF -Xep:ExposedPrivateType:OFF -Xep:InlineFormatString:OFF -Xep:BoxingComparator:OFF -Xep:ListRemoveAmbiguous:OFF -Xep:MixedMutabilityReturnType:OFF -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                  <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
            <executions><execution><phase>process-sources</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-checkstyle-plugin</artifactId>
            <executions><execution><phase>process-sources</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn package -Pstatic: only the tests that read the code and the manual. They are all in attune-e2e, which turns them on. -->
      <id>static</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Prest: the tests that neither `mvn verify` nor the profile `static` runs. -->
      <id>rest</id>
      <properties>
        <attune.full>true</attune.full>
        <attune.quick>false</attune.quick>
        <attune.test.groups>full</attune.test.groups>
        <attune.test.excludedGroups/>
        <attune.it.includes>**/*IT.java</attune.it.includes>
        <attune.it.excludes>**/SmokeIT.java</attune.it.excludes>
      </properties>
    </profile>
    <profile>
      <!-- All modules record into one file, so that `jacoco:report` also shows what the tests of other modules cover. -->
      <id>coverage</id>
      <properties>
        <jacoco.destFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</jacoco.destFile>
        <jacoco.dataFile>${jacoco.destFile}</jacoco.dataFile>
        <jacoco.propertyName>attune.test.agent</jacoco.propertyName>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>0.8.16</version>
            <executions>
              <execution>
                <goals><goal>prepare-agent</goal></goals>
                <configuration><includes><include>dev.attune.*</include></includes></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The class path of the compiler checks, which .ci/phase loads once for all modules. -->
      <id>compiler-checks</id>
      <dependencies>
        <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></dependency>
        <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- The archive contains the starter's POMs, so they must exist before `verify`. -->
      <id>packages</id>
      <activation><property><name>!attune.packages.skip</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId>
            <executions><execution><phase>package</phase></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn deploy -Prepository: a Maven repository in target/repository, with sources and Javadoc. -->
      <id>repository</id>
      <properties>
        <altDeploymentRepository>folder::file://${maven.multiModuleProjectDirectory}/target/repository</altDeploymentRepository>
        <maven.deploy.skip>${attune.internal}</maven.deploy.skip>
        <maven.source.skip>${attune.internal}</maven.source.skip>
        <maven.javadoc.skip>${attune.internal}</maven.javadoc.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- The libraries need this POM as their parent. -->
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId>
            <inherited>false</inherited>
            <configuration><skip>false</skip></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
            <configuration>
              <doclint>${attune.doclint}</doclint>
              <quiet>true</quiet>
              <notimestamp>true</notimestamp>
              <detectOfflineLinks>false</detectOfflineLinks>
              <detectJavaApiLink>false</detectJavaApiLink>
            </configuration>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
