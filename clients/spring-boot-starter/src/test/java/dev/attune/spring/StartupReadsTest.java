package dev.attune.spring;

import static dev.attune.spring.Started.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.testkit.TestServer;
import jakarta.annotation.PostConstruct;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

/** A field that startup code has read is not reported as live, because what that code built keeps the old value. */
@Timeout(120)
@Tag("full")
final class StartupReadsTest {
    @ConfigurationProperties("quota")
    static class Quota {
        private int maxCopied;
        private int current;
        private static int folder;

        public void setFolder(int value) {
            folder = value;
        }

        public int getMaxCopied() {
            return maxCopied;
        }

        public void setMaxCopied(int maxCopied) {
            this.maxCopied = maxCopied;
        }

        public int getCurrent() {
            return current;
        }

        public void setCurrent(int current) {
            this.current = current;
        }
    }

    static class Limits {
        final Semaphore permits = new Semaphore(0);

        @Value("${init:1}")
        int init;

        @Value("${ready:1}")
        int ready;

        @Value("${shared:1}")
        int shared;

        @Value("${request:1}")
        int request;

        @PostConstruct
        void fill() {
            permits.release(init);
        }

        @EventListener(ApplicationReadyEvent.class)
        void open() {
            permits.release(ready);
        }

        int getShared() {
            return shared;
        }

        int serve() {
            return request;
        }
    }

    static class Copier {
        final Quota quota;
        final int copy;

        Copier(Limits limits, Quota quota) {
            this.quota = quota;
            this.copy = limits.getShared() + quota.getMaxCopied();
        }
    }

    @Configuration
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Quota.class)
    @Import({Limits.class, Copier.class})
    static class Application {
        @Value("${factory:1}")
        int factory;

        @Bean
        Semaphore semaphore() {
            return new Semaphore(factory);
        }
    }

    @Test
    void valuesThatWereCopiedAtStartup_areNotLive() throws Exception {
        try (TestServer server = TestServer.start();
                ConfigurableApplicationContext context =
                        Started.app(server, "reads", Application.class, "spring.config.import=optional:attune:")) {
            Started.release(
                    server,
                    context,
                    "{factory: 7, init: 7, ready: 7, shared: 7, request: 7, quota: {max-copied: 7, current: 7, folder: 7}}");

            assertThat(context.getBean(Semaphore.class).availablePermits()).isEqualTo(1);
            assertThat(awaitStatus(context, "factory", Effect.RESTART_REQUIRED)).contains("semaphore()");
            assertThat(awaitStatus(context, "init", Effect.RESTART_REQUIRED)).contains("fill()");
            assertThat(awaitStatus(context, "ready", Effect.RESTART_REQUIRED)).contains("open()");
            assertThat(awaitStatus(context, "shared", Effect.UNKNOWN)).contains("constructor of Copier");
            assertThat(awaitStatus(context, "quota.max-copied", Effect.UNKNOWN)).contains("constructor of Copier");
            assertThat(awaitStatus(context, "quota.folder", Effect.UNKNOWN)).contains("static field folder");
            assertThat(Quota.folder).isEqualTo(7);
            awaitStatus(context, "request", Effect.LIVE);
            awaitStatus(context, "quota.current", Effect.LIVE);
            assertThat(context.getBean(Limits.class).serve()).isEqualTo(7);

            Started.release(server, context, "{shared: 7, request: 8}");
            awaitStatus(context, "quota.max-copied", Effect.LIVE);
            awaitStatus(context, "shared", Effect.UNKNOWN);
        }
    }
}
