package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.client.config.Config;
import dev.attune.spring.actuate.AttuneEndpoint;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** An application gets the files and the environment that it asks for, or a message. */
@Timeout(120)
@ExtendWith(AttuneExtension.class)
@Tag("full")
class StartupChecksTest {
    @Configuration
    @EnableAutoConfiguration
    static class Application {}

    @Test
    void environmentOfAProfileThatTheImportActivates_failsTheStart(TestServer server, @TempDir Path directory)
            throws Exception {
        server.put("test", "profiled", "application.yaml", "spring.profiles.active: prod");
        Files.writeString(
                directory.resolve("application.properties"), "spring.config.import=attune:\nattune.environment=test");
        Files.writeString(directory.resolve("application-prod.properties"), "attune.environment=prod");

        assertThatThrownBy(() -> new SpringApplicationBuilder(Application.class)
                        .web(WebApplicationType.NONE)
                        .run(
                                "--spring.config.location=" + directory.toUri(),
                                "--spring.application.name=profiled",
                                "--attune.start.local-copies=false",
                                "--attune.endpoints=" + server.endpoint(),
                                "--attune.token=" + server.token()))
                .hasMessageContaining("attune.environment is prod")
                .hasMessageContaining("used the environment test");
    }

    @Test
    void unresolvedPlaceholderInTheEnvironment_isNamed(TestServer server) {
        assertThatThrownBy(() -> app(server, "any", Application.class, "attune.environment=${conn.env}"))
                .hasMessageContaining("the placeholder in ${conn.env} has no value");
    }

    @Test
    void importOfOneFile_receivesOnlyThatFileAndItsProfiles(TestServer server) throws Exception {
        server.put("test", "group", "one.yaml", "service-url.defaultZone: a");
        server.put("test", "group", "other.yaml", "password: secret");
        try (ConfigurableApplicationContext context = app(
                server,
                "group",
                Application.class,
                "spring.config.import=attune:one.yaml",
                "spring.profiles.active=blue",
                "management.endpoints.web.exposure.include=attune")) {
            assertThat(context.getBean(AttuneEndpoint.class).status().toString())
                    .contains("service-url.defaultZone=attune test/group/default/one.yaml");

            server.put("test", "group", "one-blue.yaml", "color: blue");

            until(() -> "blue".equals(context.getEnvironment().getProperty("color")));
            assertThat(context.getBean(Config.class).snapshot().files()).containsOnlyKeys("one.yaml", "one-blue.yaml");
        }
    }

    /** The command line advises such imports for Apollo's namespaces and Nacos's dataIds. */
    @Test
    void laterLocationWins_unlessAnEarlierOneHasAVariantForTheProfile(TestServer server) {
        server.put("test", "moved", "application.properties", "timeout=1\nsize=1");
        server.put("test", "moved", "TEAM.rpc.properties", "timeout=2\nbatch=3");
        server.put("test", "moved", "TEAM.rpc-dev.properties", "size=2");
        server.put("test", "moved", "application-dev.properties", "url=u");
        String imports =
                "spring.config.import=attune:application-dev.properties,attune:TEAM.rpc.properties,attune:application.properties";
        Map.of("other", "1 3 1 u", "dev", "1 3 2 u").forEach((profile, values) -> {
            try (var context = app(server, "moved", Application.class, imports, "spring.profiles.active=" + profile)) {
                assertThat(context.getEnvironment().resolvePlaceholders("${timeout} ${batch} ${size} ${url}"))
                        .as(profile)
                        .isEqualTo(values);
            }
        });
    }
}
