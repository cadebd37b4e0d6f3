package dev.attune.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.config.KeyStatus;
import dev.attune.spring.live.ReleaseAttempt;
import dev.attune.spring.live.ReleaseStep;
import dev.attune.spring.source.PropertyDiff;
import dev.attune.testkit.TestServer;
import java.time.ZoneId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What validation does where it cannot check a value. */
@Timeout(120)
@Tag("full")
final class ValidationLimitsTest {
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Value("${size:1}")
        int size;

        @Bean
        ZoneId zone(@Value("${zone:UTC}") String zone) {
            return ZoneId.of(zone);
        }

        @Bean
        ReleaseStep checkWithMissingLibrary() {
            return new ReleaseStep() {
                @Override
                public void validate(PropertyDiff diff) {
                    if (diff.changedKeys().contains("broken")) throw new NoClassDefFoundError("missing/Library");
                }

                @Override
                public void apply(ReleaseAttempt attempt) {}
            };
        }
    }

    @Test
    void internalError_rejectsNothing() throws Exception {
        try (TestServer server = TestServer.start();
                ConfigurableApplicationContext context =
                        Started.app(server, "limits", Application.class, "spring.config.import=optional:attune:")) {
            assertThat(Started.vote(server, context, "first", "broken: 1, size: 2"))
                    .isEqualTo("accepted");
            assertThat(Started.awaitStatus(context, "size", KeyStatus.Effect.LIVE))
                    .startsWith("not checked");
            Started.vote(server, context, "checked", "broken: 1, size: 3");
            assertThat(Started.awaitStatus(context, "size", KeyStatus.Effect.LIVE))
                    .doesNotContain("not checked");
            assertThat(Started.vote(server, context, "second", "broken: 2, size: many"))
                    .startsWith("rejected");
        }
    }

    @Test
    void rejectUnverified_rejectsOnlyChangesThatNeedARestart() throws Exception {
        try (TestServer server = TestServer.start();
                ConfigurableApplicationContext context = Started.app(
                        server,
                        "strict",
                        Application.class,
                        "spring.config.import=optional:attune:",
                        "attune.validation.reject-unverified=true")) {
            assertThat(Started.vote(server, context, "first", "size: 2")).isEqualTo("accepted");
            assertThat(Started.vote(server, context, "second", "size: 2, zone: CET"))
                    .matches("rejected.*needs a restart.*: zone");
        }
    }
}
