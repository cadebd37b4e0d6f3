package dev.attune.spring.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

/** Runs on the real health endpoint. Its types differ between Spring Boot 3 and 4, so the indicators are proxies. */
@Tag("full")
@SuppressWarnings("NullAway.Init")
class ReadinessGaugeTest {
    private static final String BOOT_3 = "org.springframework.boot.actuate.health.";
    private static final String HEALTH = ClassUtils.isPresent(BOOT_3 + "HealthEndpoint", null)
            ? BOOT_3
            : "org.springframework.boot.health.contributor.";
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final String GROUP = "--management.endpoint.health.group.readiness.";

    private final CountDownLatch release = new CountDownLatch(1);
    private final AtomicInteger checks = new AtomicInteger();
    private final AtomicInteger hanging = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();
    private final ProbeLog probes = new ProbeLog(nanos::get);
    private volatile String status = "UP";
    private ConfigurableApplicationContext context;
    private ReadinessGauge gauge;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    private void start(String... arguments) {
        context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .initializers((ConfigurableApplicationContext starting) -> {
                    gauge = new ReadinessGauge(starting, INTERVAL, nanos::get);
                    starting.addApplicationListener(gauge);
                    starting.getBeanFactory().addBeanPostProcessor(probes);
                    starting.getBeanFactory().registerSingleton("redisHealthIndicator", createIndicator());
                    assertThat(report()).isEmpty();
                })
                .run(arguments);
    }

    private void startWithGroup() {
        start(
                "--management.endpoint.health.probes.enabled=true",
                GROUP + "include=readinessState,redis",
                GROUP + "status.order=FULL,DOWN,OUT_OF_SERVICE,UP",
                GROUP + "status.http-mapping.FULL=429",
                GROUP + "status.http-mapping.OUT_OF_SERVICE=503");
    }

    private Object createIndicator() {
        Class<?> type = ClassUtils.resolveClassName(HEALTH + "HealthIndicator", null);
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) return method.invoke("redis", arguments);
            String current = status;
            checks.incrementAndGet();
            if (current.equals("hangs")) {
                hanging.incrementAndGet();
                release.await();
            }
            Object builder = BeanUtils.instantiateClass(ClassUtils.resolveClassName(HEALTH + "Health$Builder", null));
            return LibraryCalls.get(LibraryCalls.get(builder, "status", current), "build");
        });
    }

    @AfterEach
    void close() {
        release.countDown();
        context.close();
    }

    private List<Integer> report() {
        List<Integer> values = new ArrayList<>();
        gauge.collect(each -> values.add((int) ((Measurement.Gauge) each.value()).value()));
        return values;
    }

    /** Returns the first report whose check began after this call. The clock stands still, so no check times out. */
    private List<Integer> reportAfterCheck() {
        int later = checks.get() + 3;
        return await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .until(this::report, values -> checks.get() >= later);
    }

    @Test
    void group_isJudgedByItsMembersOrderAndHttpStatus_afterItHasPassedOnce() {
        status = "FULL";
        startWithGroup();
        assertThat(reportAfterCheck()).isEmpty();
        status = "UP";
        assertThat(reportAfterCheck()).containsExactly(1);
        status = "FULL";
        assertThat(reportAfterCheck()).containsExactly(0);
        status = "DOWN";
        assertThat(reportAfterCheck())
                .as("the mapping gives DOWN the status 200")
                .containsExactly(1);
        status = "UP";
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        assertThat(reportAfterCheck()).containsExactly(0);

        assertThat(probes.listSeen()).as("these checks are not probes").isEmpty();
    }

    @Test
    void indicatorThatHangs_isUnreadyAfterAnInterval_andIsNotCalledAgain() {
        startWithGroup();
        assertThat(reportAfterCheck()).containsExactly(1);
        status = "hangs";
        await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(1)).until(() -> {
            assertThat(report()).containsExactly(1);
            return hanging.get() > 0;
        });

        for (int i = 0; i < 3; i++) {
            nanos.addAndGet(INTERVAL.toNanos());
            assertThat(report()).containsExactly(0);
        }
        assertThat(hanging).hasValue(1);

        status = "UP";
        release.countDown();
        assertThat(reportAfterCheck()).containsExactly(1);
    }

    @Test
    void withoutProbes_readinessStateCounts_untilAttuneRestartsTheApplication() {
        status = "DOWN";
        start("--management.endpoint.health.probes.enabled=false");
        assertThat(report()).containsExactly(1);
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        assertThat(report()).containsExactly(0);
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(report()).containsExactly(1);

        new RestartShutdown(context, Duration.ZERO, () -> {}).refuseTraffic();
        assertThat(report()).isEmpty();
        assertThat(checks).hasValue(0);
    }
}
