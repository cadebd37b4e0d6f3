package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.until;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.attune.client.config.Config;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Loggers follow {@code logging.level} in releases. */
@Timeout(120)
@ExtendWith(AttuneExtension.class)
@Tag("full")
class LogLevelsTest {
    @Configuration
    @EnableAutoConfiguration
    static class Application {}

    private static @Nullable Level level(String name) {
        return ((Logger) LoggerFactory.getLogger(name)).getLevel();
    }

    @Test
    void release_setsChangedLevels_andTheDefaultWhereOneGoes(TestServer server) throws Exception {
        server.put("test", "levels", "application.yaml", "logging.level: {levels.start: WARN, levels.kept: WARN}\n");
        try (ConfigurableApplicationContext context =
                app(server, "levels", Application.class, "logging.level.levels.bundled=INFO")) {
            assertThat(level("levels.start")).isEqualTo(Level.WARN);
            ((Logger) LoggerFactory.getLogger("levels.own")).setLevel(Level.ERROR);
            ((Logger) LoggerFactory.getLogger("levels.kept")).setLevel(Level.TRACE);

            server.put(
                    "test",
                    "levels",
                    "application.yaml",
                    "logging.level: {levels.start: DEBUG, levels.kept: WARN, levels.own: DEBUG, web: DEBUG, root: ERROR}\n");
            until(() -> level("levels.own") == Level.DEBUG);
            until(() -> level(org.slf4j.Logger.ROOT_LOGGER_NAME) == Level.ERROR);
            until(() -> level("levels.start") == Level.DEBUG);
            assertThat(level("levels.kept")).as("set by hand since").isEqualTo(Level.TRACE);
            until(() -> level("org.springframework.web") == Level.DEBUG);

            Config config = context.getBean(Config.class);
            Started.force(server, "levels", "application.yaml", "logging.level.levels.start: LOUD\n");
            until(() -> config.vetoedCount() == 1);
            assertThat(config.rejectedUpdate().orElseThrow().reason()).contains("logging.level.levels.start", "LOUD");

            server.put("test", "levels", "application.yaml", "a: 1\n");
            until(() -> level("levels.own") == Level.ERROR);
            until(() -> level("org.springframework.web") == null);
            until(() -> level("levels.start") == null);
            until(() -> level(org.slf4j.Logger.ROOT_LOGGER_NAME) != Level.ERROR);
            assertThat(level("levels.bundled")).isEqualTo(Level.INFO);
        }
    }
}
