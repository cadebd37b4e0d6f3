package dev.attune.spring;

import static dev.attune.model.config.KeyStatus.Effect.FAILED;
import static dev.attune.model.config.KeyStatus.Effect.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.config.Config;
import dev.attune.spring.source.AttuneConnection;
import dev.attune.spring.source.KeyReadLog.KeyReader;
import dev.attune.testkit.TestServer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** A write that has failed, and is still published, has no influence on the result of later writes. */
@Timeout(120)
@Tag("full")
final class SeparateWritesTest {
    private static TestServer server;
    private static ConfigurableApplicationContext context;
    private static Worker worker;

    static class Worker {
        final AtomicInteger failures = new AtomicInteger();
        volatile int threads;

        @Value("${size:1}")
        volatile int size;

        @Value("${threads:13}")
        void setThreads(int threads) {
            if (threads == 13) throw new IllegalStateException("failure " + failures.incrementAndGet());
            this.threads = threads;
        }

        @Value("${depth:1}")
        void setDepth(int depth) {
            if (depth == 13) throw new IllegalStateException("too deep");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Worker.class)
    static class Application {}

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put(Started.ENVIRONMENT, "shop", "application.yaml", "{threads: 1}");
        context = Started.app(server, "shop", Application.class, "spring.profiles.active=blue");
        worker = context.getBean(Worker.class);
    }

    @AfterAll
    static void stop() throws Exception {
        context.close();
        server.close();
    }

    @AfterEach
    void rollBack() throws Exception {
        release("threads: 1");
        Started.until(
                () -> context.getBean(Config.class).keyStatuses().stream().noneMatch(each -> each.effect() == FAILED));
        assertThat(List.of(worker.threads, worker.size)).containsOnly(1);
        worker.failures.set(0);
    }

    private static void release(String text) throws InterruptedException {
        Started.release(server, context, text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "threads: 13",
                "removed: threads",
                "threads: 1\n---\nspring.config.activate.on-profile: blue\nthreads: 13"
            })
    void laterWrites_areAppliedWithoutTheFailedValue(String failing) throws Exception {
        release(failing);
        release("size: 2\n" + failing);
        assertThat(worker.size).isEqualTo(2);
        server.put(Started.ENVIRONMENT, "shop", "other.yaml", "other: " + failing.length());
        release("size: 3\n" + failing);

        Started.awaitStatus(context, "size", LIVE);
        assertThat(worker.size).isEqualTo(3);
        assertThat(worker.failures).hasValue(1);
        // A recorded lookup would make the key unknown in the other tests.
        context.getBean(AttuneConnection.class)
                .reads()
                .runAs(
                        KeyReader.IGNORED,
                        () -> assertThat(context.getEnvironment().getProperty("threads"))
                                .isEqualTo("1"));
        assertThat(Started.awaitStatus(context, "threads", FAILED)).contains("failure 1");
    }

    @Test
    void laterBadWrites_haveTheirOwnResult() throws Exception {
        release("{threads: 13}");
        release("{threads: 13, depth: 13}");
        assertThat(Started.awaitStatus(context, "depth", FAILED)).contains("too deep");
        release("{threads: 13, depth: 13, size: many}");
        assertThat(context.getBean(Config.class).rejectedUpdate().orElseThrow().reason())
                .contains("many");

        release("{threads: 13, depth: 2, size: many}");
        Started.awaitStatus(context, "depth", LIVE);
        assertThat(worker.failures).hasValue(1);
    }

    @Test
    void repair_bringsTheRestOfItsWrite() throws Exception {
        release("{threads: 13, size: 2}");
        release("{threads: 2, size: 2}");

        Started.awaitStatus(context, "threads", LIVE);
        assertThat(context.getBean(Config.class).keyStatuses()).noneMatch(each -> each.effect() == FAILED);
        assertThat(List.of(worker.threads, worker.size)).containsOnly(2);
    }

    @Test
    void goodValueForAnotherKeyOfTheFailedWrite_isApplied() throws Exception {
        release("{threads: 13, size: 2}");
        release("{threads: 13, size: 3}");

        assertThat(List.of(worker.threads, worker.size)).containsExactly(1, 3);
        Started.awaitStatus(context, "size", LIVE);
        Started.awaitStatus(context, "threads", FAILED);
    }

    @Test
    void fileWhoseDeletionFailed_staysInUse() throws Exception {
        Started.rest(server)
                .call("DELETE", "/api/v1/envs/test/apps/shop/files/application.yaml?strategy=immediate", "");
        Started.awaitStatus(context, "threads", FAILED);

        server.put(Started.ENVIRONMENT, "shop", "more.yaml", "more: 1");

        assertThat(context.getEnvironment().getProperty("more")).isEqualTo("1");
        assertThat(worker.failures).hasValue(1);
    }
}
