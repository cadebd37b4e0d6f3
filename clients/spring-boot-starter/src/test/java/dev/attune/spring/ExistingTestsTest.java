package dev.attune.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.spring.source.AttuneConnection;
import dev.attune.testkit.TestServer;
import dev.attune.testkit.spring.AttuneTest;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.env.ConfigurableEnvironment;

/** The tests that an application had before it got the import. */
@Tag("full")
final class ExistingTestsTest {
    @Nested
    @SpringBootTest(classes = AttuneTestTest.Application.class, properties = "spring.config.import=attune:")
    final class Unchanged {
        @Test
        void importIsSkipped(@Autowired ConfigurableEnvironment environment) {
            assertThat(AttuneConnection.of(environment)).isNull();
            assertThat(environment.getProperty("bundled.only")).isEqualTo("yes");
        }
    }

    @Nested
    @SpringBootTest(
            classes = AttuneTestTest.Application.class,
            properties = {"spring.config.import=attune:", "spring.application.name=bare"})
    @AttuneTest
    final class WithAnEmptyServer {
        @Test
        void firstFileMayComeLater(TestServer server, @Autowired ConfigurableEnvironment environment) {
            server.put("test", "bare", "application.yaml", "later: here");

            await().atMost(Duration.ofMinutes(1)).until(() -> "here".equals(environment.getProperty("later")));
        }
    }
}
