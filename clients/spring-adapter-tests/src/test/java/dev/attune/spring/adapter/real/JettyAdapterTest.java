package dev.attune.spring.adapter.real;

import static dev.attune.spring.adapter.real.RunningApplication.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.KeyStatus;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** Releases change the real Jetty. The same application has an adapter that is switched off. */
@Tag("full")
@Timeout(180)
class JettyAdapterTest {
    private static RunningApplication app;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        BlockingServlet servlet() {
            return new BlockingServlet();
        }

        @Bean
        @ConfigurationProperties("reports")
        HikariDataSource reports() {
            HikariDataSource pool = new HikariDataSource();
            pool.setMaximumPoolSize(4);
            return pool;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        app = new RunningApplication(Application.class, RunningApplication.Web.JETTY, """
                server.jetty.threads.max=8
                server.jetty.threads.acceptors=1
                server.jetty.threads.selectors=1
                server.jetty.threads.max-queue-capacity=5000
                server.jetty.max-connections=5
                reports.jdbc-url=jdbc:h2:mem:reports
                attune.adapters.task-pools.enabled=false
                """);
    }

    @AfterAll
    static void stop() throws Exception {
        app.close();
    }

    @Test
    void jetty_servesMoreRequestsAtOnce() {
        BlockingServlet servlet = app.bean(BlockingServlet.class);
        app.releaseLive(
                "server.jetty.threads.max=40",
                "server.jetty.threads.min=20",
                "server.jetty.max-connections=100",
                "server.jetty.connection-idle-timeout=90s");
        servlet.send(app.rest(), 20);
        awaitTrue(() -> servlet.countRunning() == 20);
        assertThat(app.readReports())
                .containsEntry("adapter_jetty_max", "40")
                .containsEntry("adapter_jetty_queue_capacity", "5000")
                .containsEntry("server.jetty.connection-idle-timeout", "90000");
        servlet.finishAll();

        app.releaseLive("server.jetty.threads.max=");
        assertThat(app.readReports())
                .containsEntry("adapter_jetty_max", "200")
                .containsEntry("server.jetty.threads.min", "8");
    }

    @Test
    void busyPool_followsALowerSize_andGrowsAgain() {
        BlockingServlet servlet = app.bean(BlockingServlet.class);
        RestClient client = app.rest();
        String connections = "server.jetty.max-connections=";
        for (int size : List.of(24, 30)) {
            app.releaseLive("server.jetty.threads.max=" + size, connections + 400);
            // The acceptor and the selector take two threads, and Jetty reserves some.
            Backlog.assertShrinks(
                    task -> servlet.execute(client, task),
                    size - 6,
                    6,
                    () -> app.releaseLive("server.jetty.threads.max=8", connections + 500));
            assertThat(Integer.parseInt(app.readReports().get("adapter_jetty_active")))
                    .isLessThanOrEqualTo(8);
        }
    }

    @Test
    void fewerThreadsThanJettyLeases_areRejected() {
        assertThat(app.tryRelease("server.jetty.threads.max=2", "server.jetty.threads.min=1")
                        .orElseThrow())
                .contains("server.jetty.threads.max: 2");
    }

    @Test
    void applicationsOwnPool_returnsToTheDefaultFromItsCode() {
        HikariDataSource pool = app.bean(HikariDataSource.class);
        app.releaseLive("reports.maximum-pool-size=9");
        assertThat(pool.getMaximumPoolSize()).isEqualTo(9);
        app.releaseLive("reports.maximum-pool-size=");
        assertThat(pool.getMaximumPoolSize()).isEqualTo(4);
    }

    @Test
    void rateLimiter_isLive_alsoIfSpringCloudRecreatesTheRegistry() {
        String key = "resilience4j.ratelimiter.instances.pay.";
        app.releaseLive(key + "limit-for-period=2", key + "limit-refresh-period=1h", key + "timeout-duration=0");
        RateLimiter limiter = app.bean(RateLimiterRegistry.class).rateLimiter("pay");
        assertThat(Stream.generate(limiter::acquirePermission).limit(3)).containsExactly(true, true, false);
        assertThat(app.tryRelease(key + "base-config=missing").orElseThrow()).contains("missing");
    }

    @Test
    void adapterThatIsSwitchedOff_changesNothing() {
        app.tryRelease("spring.task.execution.pool.core-size=3");
        app.awaitStatus("spring.task.execution.pool.core-size", KeyStatus.Effect.RESTART_REQUIRED);
        assertThat(app.bean(ThreadPoolTaskExecutor.class).getCorePoolSize()).isEqualTo(8);
    }
}
