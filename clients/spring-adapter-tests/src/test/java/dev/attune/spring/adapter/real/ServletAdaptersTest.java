package dev.attune.spring.adapter.real;

import static dev.attune.model.config.KeyStatus.Effect.RESTART_REQUIRED;
import static dev.attune.spring.adapter.real.RunningApplication.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Cache;
import com.zaxxer.hikari.HikariDataSource;
import dev.attune.harness.rest.RestClient;
import feign.Request;
import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadRegistry;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.cache.CacheManager;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;

/** Releases change the real components of one application on Tomcat. */
@Timeout(180)
@Tag("full")
class ServletAdaptersTest {
    private static final String HIKARI = "spring.datasource.hikari.";
    private static final String EXECUTOR = "spring.task.execution.pool.";
    private static final String SPEC = "spring.cache.caffeine.spec=";
    private static final String FEIGN = "spring.cloud.openfeign.client.config.";
    private static RunningApplication app;
    private static Map<String, String> metricsAtStartup;

    @BeforeAll
    static void start() throws Exception {
        app = new RunningApplication(
                AdapterApplication.class, RunningApplication.Web.TOMCAT, AdapterApplication.PROPERTIES);
        assertThat(cache("prices").getIfPresent("absent")).isNull();
        metricsAtStartup = app.readReports();
        pool().getConnection().close();
    }

    @AfterAll
    static void stop() throws Exception {
        app.close();
    }

    @BeforeEach
    void reset() {
        assertThat(app.tryRelease()).isEmpty();
    }

    private static HikariDataSource pool() {
        return app.bean(HikariDataSource.class);
    }

    private static ThreadPoolExecutor executor() {
        return app.bean(ThreadPoolTaskExecutor.class).getThreadPoolExecutor();
    }

    @SuppressWarnings("unchecked")
    private static Cache<Object, Object> cache(String name) {
        return (Cache<Object, Object>)
                Objects.requireNonNull(app.bean(CacheManager.class).getCache(name))
                        .getNativeCache();
    }

    @Test
    void metricsForTuning_reachTheServer_withoutAnyMetricsSetting() {
        assertThat(metricsAtStartup)
                .as("before the pool's first query, and without recordStats")
                .containsEntry("adapter_hikari_max", "2")
                .containsEntry("adapter_hikari_waiting", "0")
                .containsEntry("adapter_caffeine_max", "100")
                .containsEntry("adapter_caffeine_misses_total", "1");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(app.listReceivedMetrics())
                        .contains("adapter_hikari_active", "adapter_hikari_waiting", "adapter_hikari_max")
                        .contains("adapter_tomcat_active", "adapter_tomcat_max", "adapter_tomcat_request_seconds_total")
                        .contains("adapter_executor_waiting", "adapter_executor_max")
                        .contains("adapter_caffeine_hits_total", "adapter_caffeine_evictions_total"));
    }

    @Test
    void hikari_growsAndShrinks_withoutClosingBorrowedConnections() throws Exception {
        app.releaseLive(HIKARI + "maximum-pool-size=5");
        List<Connection> borrowed = new ArrayList<>();
        for (int i = 0; i < 5; i++) borrowed.add(pool().getConnection());
        assertThat(app.readReports())
                .containsEntry("adapter_hikari_active", "5")
                .containsEntry(HIKARI + "maximum-pool-size", "5");

        app.releaseLive(HIKARI + "maximum-pool-size=1", HIKARI + "connection-timeout=250");
        assertThatThrownBy(() -> pool().getConnection()).isInstanceOf(SQLTransientConnectionException.class);
        Object running = pool().getHikariPoolMXBean();
        assertThat(new DirectFieldAccessor(running).getPropertyValue("connectionTimeout"))
                .as("the running pool's copy")
                .isEqualTo(250L);
        for (Connection connection : borrowed) {
            assertThat(connection.isValid(0)).isTrue();
            connection.close();
        }
        awaitTrue(() -> pool().getHikariPoolMXBean().getTotalConnections() <= 1);

        app.releaseLive(HIKARI + "maximum-pool-size=");
        assertThat(List.of(pool().getMaximumPoolSize(), pool().getMinimumIdle()))
                .containsOnly(10);
        assertThat(pool().getConnectionTimeout()).isEqualTo(30_000);
    }

    @Test
    void hikari_shrinks_withoutClosingItsLastConnection() throws Exception {
        List<Connection> physical = new ArrayList<>();
        try (Connection one = pool().getConnection();
                Connection other = pool().getConnection()) {
            physical.add(one.unwrap(Connection.class));
            physical.add(other.unwrap(Connection.class));
        }
        app.releaseLive(HIKARI + "maximum-pool-size=1");
        try (Connection kept = pool().getConnection()) {
            assertThat(kept.unwrap(Connection.class)).isIn(physical);
        }
    }

    @Test
    void hikari_acceptsValidInitSql_withoutExecutingIt() throws Exception {
        assertThat(app.tryRelease(HIKARI + "connection-init-sql=create schema extra", HIKARI + "schema=PUBLIC"))
                .isEmpty();
        try (Connection connection = pool().getConnection()) {
            assertThatThrownBy(() -> connection.setSchema("EXTRA")).isInstanceOf(SQLException.class);
        }
    }

    @Test
    void hikari_logsInAsTheNewUser_unlessTheUrlChangesToo() throws Exception {
        try (Connection old = pool().getConnection();
                Statement statement = old.createStatement()) {
            statement.execute("create user if not exists green password 'second' admin");
            app.releaseLive("spring.datasource.username=green", "spring.datasource.password=second");
            assertThat(old.isValid(0)).isTrue();
        }
        assertThat(queryUser()).isEqualToIgnoringCase("green");

        app.tryRelease("spring.datasource.url=jdbc:h2:mem:other", "spring.datasource.username=blue");
        assertThat(app.awaitStatus("spring.datasource.username", RESTART_REQUIRED))
                .contains("URL");
        assertThat(queryUser()).isEqualToIgnoringCase("green");
    }

    private static String queryUser() throws SQLException {
        try (Connection connection = pool().getConnection()) {
            return connection.getMetaData().getUserName();
        }
    }

    @Test
    void tomcat_servesAsManyRequestsAsItHasThreads() {
        BlockingServlet servlet = app.bean(BlockingServlet.class);
        app.releaseLive(
                "server.tomcat.threads.max=12",
                "server.tomcat.threads.min-spare=11",
                "server.tomcat.max-connections=50",
                "server.tomcat.connection-timeout=70s");
        servlet.send(app.rest(), 14);
        awaitTrue(() ->
                servlet.countRunning() == 12 && "2".equals(app.readReports().get("adapter_tomcat_waiting")));
        assertThat(app.readReports())
                .containsEntry("server.tomcat.max-connections", "50")
                .containsEntry("server.tomcat.connection-timeout", "70000");
        servlet.finishAll();
        awaitTrue(() -> Long.parseLong(app.readReports().getOrDefault("adapter_tomcat_requests_total", "0")) >= 14);

        app.releaseLive("server.tomcat.threads.max=");
        assertThat(app.readReports())
                .containsEntry("adapter_tomcat_max", "200")
                .containsEntry("server.tomcat.threads.min-spare", "10");
    }

    @Test
    void tomcatLimitsThatSpringBootIgnores_giveItsDefaults() {
        app.releaseLive("server.tomcat.max-connections=50", "server.tomcat.threads.min-spare=2");

        app.releaseLive(
                "server.tomcat.max-connections=-1",
                "server.tomcat.threads.min-spare=0",
                "server.tomcat.threads.max=12");

        assertThat(app.readReports())
                .containsEntry("server.tomcat.max-connections", "8192")
                .containsEntry("server.tomcat.threads.min-spare", "10");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                EXECUTOR + "core-size",
                "spring.task.scheduling.pool.size",
                "server.tomcat.threads.max",
                HIKARI + "maximum-pool-size"
            })
    void busyPool_followsALowerSize_andGrowsAgain(String key) {
        RestClient client = app.rest();
        Consumer<Runnable> pool = switch (key) {
            case EXECUTOR + "core-size" -> executor()::execute;
            case "spring.task.scheduling.pool.size" -> app.bean(ThreadPoolTaskScheduler.class)::execute;
            case "server.tomcat.threads.max" ->
                task -> app.bean(BlockingServlet.class).execute(client, task);
            default -> Backlog.borrowFrom(pool());
        };
        for (int size : List.of(12, 16)) {
            app.releaseLive(key + "=" + size);
            Backlog.assertShrinks(pool, size, 3, () -> app.releaseLive(key + "=3"));
        }
    }

    @Test
    void busyBulkhead_admitsOnlyItsLowerLimit() {
        String key = "resilience4j.bulkhead.instances.pay.max-concurrent-calls=";
        BulkheadRegistry registry = app.bean(BulkheadRegistry.class);
        app.releaseLive(key + 6);
        for (int i = 0; i < 6; i++) registry.bulkhead("pay").acquirePermission();

        app.tryRelease(key + 1);

        assertThat(Stream.generate(registry.bulkhead("pay")::tryAcquirePermission)
                        .limit(2))
                .containsExactly(true, false);
        registry.bulkhead("pay").releasePermission();
    }

    @Test
    void taskPools_startMoreThreads() {
        Semaphore gate = new Semaphore(0);
        for (int i = 0; i < 6; i++) executor().execute(gate::acquireUninterruptibly);
        app.releaseLive(
                EXECUTOR + "core-size=5",
                EXECUTOR + "max-size=5",
                EXECUTOR + "keep-alive=5s",
                "spring.task.scheduling.pool.size=3");
        awaitTrue(() -> gate.getQueueLength() == 5);
        gate.release(6);
        assertThat(executor().getKeepAliveTime(TimeUnit.SECONDS)).isEqualTo(5);
        assertThat(app.bean(ThreadPoolTaskScheduler.class)
                        .getScheduledThreadPoolExecutor()
                        .getCorePoolSize())
                .isEqualTo(3);

        app.releaseLive(EXECUTOR + "core-size=");
        assertThat(List.of(executor().getCorePoolSize(), executor().getMaximumPoolSize()))
                .containsExactly(8, Integer.MAX_VALUE);
    }

    @Test
    void scheduledMethods_getTheNewSchedule_andOthersAreLeftAlone() {
        AdapterApplication.Jobs jobs = app.bean(AdapterApplication.Jobs.class);
        ScheduledAnnotationBeanPostProcessor processor = app.bean(ScheduledAnnotationBeanPostProcessor.class);
        Set<ScheduledTask> before = processor.getScheduledTasks();
        int cronRuns = jobs.count("cron");
        app.releaseLive("jobs.cron=* * * * * *");
        awaitTrue(() -> jobs.count("cron") > cronRuns);
        assertThat(processor.getScheduledTasks()).hasSize(before.size() + 1).containsAll(before);

        app.releaseLive("jobs.rate=5", "jobs.delay=5");
        awaitTrue(() -> jobs.count("rate") > 20 && jobs.count("delay") > 20);
        assertThat(app.readReports()).containsEntry("jobs.rate", "PT0.005S");

        reset();
        awaitTrue(() -> listPendingSeconds().size() == before.size()
                && listPendingSeconds().stream().allMatch(seconds -> seconds > 600));
    }

    @Test
    void newPeriod_andItsUndo_causeNoExtraRun() {
        AdapterApplication.Jobs jobs = app.bean(AdapterApplication.Jobs.class);
        int tasks = app.bean(ScheduledAnnotationBeanPostProcessor.class)
                .getScheduledTasks()
                .size();
        awaitTrue(() ->
                listPendingSeconds().stream().filter(seconds -> seconds > 600).count() >= tasks);
        int runs = jobs.count("rate");

        app.releaseAndFail("jobs.rate=7200000");
        app.releaseLive("jobs.rate=86400000");

        awaitTrue(() -> listPendingSeconds().stream().anyMatch(seconds -> seconds > 80_000));
        assertThat(jobs.count("rate")).isEqualTo(runs);
    }

    @Test
    void scheduledMethod_doesNotOverlapItsRunInProgress() {
        AdapterApplication.Jobs jobs = app.bean(AdapterApplication.Jobs.class);
        jobs.cleaning().acquireUninterruptibly();
        try {
            app.releaseLive("jobs.delay=6", "spring.task.scheduling.pool.size=3");
            awaitTrue(() -> jobs.cleaning().hasQueuedThreads());
            int polls = jobs.count("rate");
            app.tryRelease("jobs.delay=5", "jobs.rate=5", "spring.task.scheduling.pool.size=3");
            awaitTrue(() -> jobs.count("rate") > polls + 20);
            assertThat(jobs.cleaning().getQueueLength()).isEqualTo(1);
        } finally {
            jobs.cleaning().release();
        }
        int runs = jobs.count("delay");
        awaitTrue(() -> jobs.count("delay") > runs + 5);
    }

    private static List<Long> listPendingSeconds() {
        return app.bean(ThreadPoolTaskScheduler.class).getScheduledThreadPoolExecutor().getQueue().stream()
                .map(task -> (ScheduledFuture<?>) task)
                .filter(task -> !task.isCancelled())
                .map(task -> task.getDelay(TimeUnit.SECONDS))
                .toList();
    }

    @Test
    void caffeine_keepsItsEntriesWhenOnlyValuesChange() {
        Cache<Object, Object> prices = cache("prices");
        for (int i = 0; i < 50; i++) prices.put(i, i);
        app.releaseLive(SPEC + "expireAfterWrite=2h, maximumSize=10");
        assertThat(cache("prices")).isSameAs(prices);
        prices.cleanUp();
        assertThat(prices.estimatedSize()).isEqualTo(10);
        assertThat(prices.policy().expireAfterWrite().orElseThrow().getExpiresAfter())
                .hasHours(2);
        assertThat(cache("later").policy().eviction().orElseThrow().getMaximum())
                .isEqualTo(10);

        app.releaseLive(SPEC + "maximumSize=5,recordStats");
        assertThat(cache("prices").policy().expireAfterWrite()).isEmpty();
        app.releaseLive(SPEC);
        assertThat(cache("prices").policy().eviction()).isEmpty();
    }

    @Test
    void rateLimiter_changesInPlace_andIsReplacedForAnotherPeriod() {
        String key = "resilience4j.ratelimiter.instances.payGate.";
        RateLimiterRegistry registry = app.bean(RateLimiterRegistry.class);
        RateLimiter limiter = registry.rateLimiter("payGate");
        app.releaseLive(key + "limit-for-period=3");
        assertThat(limiter.getRateLimiterConfig().getLimitForPeriod()).isEqualTo(3);

        app.releaseLive(key + "limit-for-period=2", key + "limit-refresh-period=2h");
        assertThat(Stream.generate(registry.rateLimiter("payGate")::acquirePermission)
                        .limit(3))
                .containsExactly(true, true, false);
    }

    @Test
    void circuitBreaker_inheritsSharedConfigurations_andStaysOpen() {
        CircuitBreakerRegistry registry = app.bean(CircuitBreakerRegistry.class);
        registry.circuitBreaker("pay").transitionToOpenState();
        CircuitBreaker other = registry.circuitBreaker("other");
        app.releaseLive("resilience4j.circuitbreaker.configs.strict.failure-rate-threshold=35");
        assertThat(registry.circuitBreaker("pay").getCircuitBreakerConfig().getFailureRateThreshold())
                .isEqualTo(35);
        assertThat(registry.circuitBreaker("pay").tryAcquirePermission()).isFalse();
        assertThat(registry.circuitBreaker("other")).isSameAs(other);

        registry.circuitBreaker("unlisted");
        app.releaseLive(
                "resilience4j.circuitbreaker.configs.default.minimum-number-of-calls=4",
                "resilience4j.circuitbreaker.instances.added.sliding-window-size=9");
        for (String name : List.of("unlisted", "other", "added", "later"))
            assertThat(registry.circuitBreaker(name).getCircuitBreakerConfig().getMinimumNumberOfCalls())
                    .as(name)
                    .isEqualTo(4);

        reset();
        assertThat(registry.circuitBreaker("unlisted").getCircuitBreakerConfig().getMinimumNumberOfCalls())
                .isEqualTo(100);
        assertThat(registry.circuitBreaker("added").getCircuitBreakerConfig().getSlidingWindowSize())
                .isEqualTo(100);
    }

    @Test
    void bulkheadAndRetry_useTheNewLimits() {
        app.releaseLive(
                "resilience4j.bulkhead.instances.pay.max-concurrent-calls=3",
                "resilience4j.retry.instances.pay.max-attempts=4");
        Bulkhead bulkhead = app.bean(BulkheadRegistry.class).bulkhead("pay");
        assertThat(Stream.generate(bulkhead::tryAcquirePermission).limit(4)).containsExactly(true, true, true, false);
        AdapterApplication.Jobs jobs = app.bean(AdapterApplication.Jobs.class);
        assertThatThrownBy(jobs::pay).hasMessage("declined");
        assertThat(jobs.count("pay")).isEqualTo(4);

        // All permits are taken, so the bulkhead cannot shrink in place.
        app.tryRelease("resilience4j.bulkhead.instances.pay.max-concurrent-calls=1");
        assertThat(app.awaitStatus("resilience4j.bulkhead.instances.pay.max-concurrent-calls", RESTART_REQUIRED))
                .contains("bulkheadHolder");
    }

    @Test
    void timeLimiter_usesTheNewTimeout() {
        TimeLimiterRegistry registry = app.bean(TimeLimiterRegistry.class);
        registry.timeLimiter("shared");

        app.releaseLive(
                "resilience4j.timelimiter.configs.default.timeout-duration=7s",
                "resilience4j.timelimiter.instances.pay.timeout-duration=9s");

        assertThat(registry.timeLimiter("shared").getTimeLimiterConfig().getTimeoutDuration())
                .hasSeconds(7);
        assertThat(registry.timeLimiter("pay").getTimeLimiterConfig().getTimeoutDuration())
                .hasSeconds(9);
    }

    @Test
    void databaseThatNeverResponds_rejectsTheRelease() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(app.tryRelease(
                                    "spring.datasource.url=jdbc:h2:tcp://127.0.0.1:" + silent.getLocalPort() + "/shop")
                            .orElseThrow())
                    .contains("cannot log in as shop", "did not respond within 5 s");
        }
    }

    @Test
    void feign_reportsItsCalls() {
        app.bean(AdapterApplication.Stock.class).query().close();

        awaitTrue(() -> app.listReceivedMetrics().contains("attune_feign_client_seconds"));
    }

    @Test
    void feign_sendsRequestsWithTheNewTimeouts() {
        AdapterApplication.Stock stock = app.bean(AdapterApplication.Stock.class);
        app.releaseLive(FEIGN + "default.connect-timeout=700", FEIGN + "stock.read-timeout=900");
        assertThat(stock.query().reason()).isEqualTo("700/900");
        assertThat(stock.queryWith(new Request.Options(1, TimeUnit.SECONDS, 2, TimeUnit.SECONDS, true))
                        .reason())
                .isEqualTo("1000/2000");

        app.releaseLive(FEIGN + "default.read-timeout=");
        assertThat(stock.query().reason()).isEqualTo("10000/60000");
    }

    @ParameterizedTest
    @CsvSource({
        "spring.datasource.hikari.pool-name, other",
        "spring.datasource.url, jdbc:h2:mem:other",
        "server.tomcat.accept-count, 7",
        "logging.pattern.console, %clr(%d{HH:mm}){faint} ${PID:- } [%15.15t] %m%n%wEx",
        "server.servlet.context-path, /shop",
        "spring.datasource.driver-class-name, org.h2.Driver",
        "spring.task.execution.pool.queue-capacity, 7",
        "jobs.reactive-rate, 7200000",
        "resilience4j.circuitbreaker.instances.pay.register-health-indicator, true",
        "spring.cloud.openfeign.client.config.stock.logger-level, full"
    })
    void keyThatCannotChange_needsARestart(String key, String value) {
        assertThat(app.tryRelease(key + "=" + value)).isEmpty();
        assertThat(app.awaitStatus(key, RESTART_REQUIRED)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "spring.datasource.hikari.maximum-pool-size=2O, maximum-pool-size",
        "spring.datasource.hikari.maximum-pool-size=0, >= 1",
        "spring.datasource.hikari.minimum-idle=3, which is 2",
        "spring.datasource.hikari.max-lifetime=1000, 30000",
        "spring.datasource.password=wrong, cannot log in",
        "spring.datasource.hikari.schema=MISSING, database refuses",
        "spring.datasource.hikari.connection-init-sql=SELEC 1, syntax error",
        "spring.datasource.hikari.connection-test-query=SELEC 1, syntax error",
        "server.tomcat.threads.max=many, threads.max",
        "logging.structured.format.console=json, logstash",
        "logging.pattern.console=%d%nope(, Logback pattern",
        "spring.profiles.active=a/b, profile names",
        "spring.datasource.hikari.transaction-isolation=READ_COMMITTED, TRANSACTION_",
        "spring.datasource.type=java.lang.String, DataSource class",
        "spring.cache.type=redis, class path",
        "spring.config.import=classpath:missing.yaml, files that exist",
        "spring.profiles=blue, on-profile",
        "spring.datasource.driver-class-name=h2, class path",
        "spring.sql.init.schema-locations=classpath:missing.sql, files that exist",
        "server.ssl.enabled=true, a key store",
        "server.ssl.bundle=missing, spring.ssl.bundle",
        "server.port=99999, at most 65535",
        "spring.cloud.openfeign.client.config.Stock.read-timeout=5, config.stock.read-timeout",
        "spring.datasource.url=jdbc:postgres://127.0.0.1/shop, No suitable driver",
        "server.servlet.contextPath=shop, starts with /",
        "server.ssl.key-store=classpath:missing.p12, a file that exists",
        "spring.datasource.url=postgresql://db/shop, starts with jdbc:",
        "spring.datasource.driver-class-name=org.h2.Diver, class path",
        "spring.threads.virtual.enabled=ture, spring.threads.virtual.enabled",
        "management.endpoint.env.access=all, read-only",
        "logging.config=/missing/logback.xml, a file that exists",
        "server.tomcat.threads.min-spare=4, which is 3",
        "spring.task.execution.pool.max-size=1, core-size",
        "spring.task.scheduling.pool.size=0, >= 1",
        "jobs.cron=every day, jobs.cron",
        "jobs.rate=0, jobs.rate",
        "jobs.delay=, jobs.delay",
        "spring.cache.caffeine.spec=maximumSise=5, maximumSise",
        "spring.cache.caffeine.spec=refreshAfterWrite=1m, refreshAfterWrite",
        "resilience4j.ratelimiter.instances.payGate.limit-for-period=0, limit",
        "resilience4j.circuitbreaker.instances.pay.base-config=missing, missing",
        "resilience4j.circuitbreaker.instances.pay.failure-rate-threshold=101, failure",
        "spring.cloud.openfeign.client.config.stock.read-timeout=-1, >= 0"
    })
    void invalidValue_isRejectedBeforeAnythingChanges(String line, String reason) {
        assertThat(app.tryRelease(line, "server.tomcat.max-connections=7").orElseThrow())
                .containsIgnoringCase(reason);
        assertThat(app.readReports()).containsEntry("server.tomcat.max-connections", "8192");
    }

    @Test
    void portInUse_andDatabaseThatRefusesConnections_areRejected() throws IOException {
        try (Socket holder = new Socket()) {
            holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            int port = holder.getLocalPort();
            assertThat(app.tryRelease("server.port=" + port).orElseThrow()).contains("a free port");
            assertThat(app.tryRelease("spring.datasource.url=jdbc:postgresql://127.0.0.1:" + port + "/shop")
                            .orElseThrow())
                    .contains("cannot log in");
        }
        assertThat(app.tryRelease("server.port=" + app.bean(Environment.class).getProperty("local.server.port")))
                .isEmpty();
    }

    @Test
    void failedRelease_isUndoneInEveryComponent() {
        cache("prices").put(1, 1);
        Map<String, String> before = app.readReports();
        before.keySet().removeIf(key -> key.startsWith("adapter_"));
        Retry retry = app.bean(RetryRegistry.class).retry("pay");

        app.releaseAndFail(
                HIKARI + "maximum-pool-size=7",
                HIKARI + "connection-timeout=0",
                "server.tomcat.threads.max=40",
                EXECUTOR + "core-size=1",
                EXECUTOR + "max-size=1",
                "jobs.delay=7200000",
                SPEC + "maximumSize=7,expireAfterWrite=2h",
                "resilience4j.retry.instances.pay.max-attempts=9",
                "resilience4j.ratelimiter.instances.payGate.limit-for-period=9",
                FEIGN + "stock.read-timeout=9");

        assertThat(app.readReports()).containsAllEntriesOf(before);
        assertThat(app.bean(RetryRegistry.class).retry("pay")).isSameAs(retry);
        assertThat(app.bean(AdapterApplication.Stock.class).query().reason()).isEqualTo("10000/5000");
    }

    @ParameterizedTest
    @CsvSource({
        "jobs.cron=*/5 * * * *, rejected",
        "jobs.cron=0 */5 * * * *, jobs.cron live",
        "jobs.cron=#{1 / 0}, jobs.cron unchecked",
        "spring.datasource.password=other, password unchecked",
        "resilience4j.circuitbreaker.instances.pay.base-config=missing, rejected",
        "resilience4j.retry.instances.pay.max-attempts=3, max-attempts live",
        "resilience4j.retry.instances.pay.result-predicate=java.lang.Object, result-predicate unchecked"
    })
    void dryRun_makesEachCheckWithoutSideEffects(String line, String result) {
        assertThat(app.dryRun(line)).contains(result);
    }

    @Test
    void resilience4jBackends_areInstances() {
        for (int attempts : List.of(6, 7)) {
            app.releaseLive("resilience4j.retry.backends.ship.max-attempts=" + attempts);
            assertThat(app.bean(RetryRegistry.class)
                            .retry("ship")
                            .getRetryConfig()
                            .getMaxAttempts())
                    .isEqualTo(attempts);
        }
    }

    static class StubCircuitBreakerFactory {}

    @Test
    void defaultThatACircuitBreakerFactoryMayReplace_isNotLive() {
        String line = "resilience4j.timelimiter.configs.default.timeout-duration=500ms";
        var beans = app.beanFactory();
        beans.registerSingleton("breakers", new StubCircuitBreakerFactory());
        beans.registerDependentBean("timeLimiterRegistry", "breakers");
        try {
            assertThat(app.dryRun(line)).contains("timeout-duration unknown");
        } finally {
            beans.destroySingleton("breakers");
        }
        assertThat(app.dryRun(line)).contains("timeout-duration live");
    }
}
