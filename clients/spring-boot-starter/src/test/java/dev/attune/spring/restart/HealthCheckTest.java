package dev.attune.spring.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

/** Runs on the real health endpoint. Its types differ between Spring Boot 3 and 4, so the indicators are proxies. */
@Tag("full")
class HealthCheckTest {
    private static final String BOOT_3 = "org.springframework.boot.actuate.health.";
    private static final String HEALTH = ClassUtils.isPresent(BOOT_3 + "HealthEndpoint", null)
            ? BOOT_3
            : "org.springframework.boot.health.contributor.";

    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private final AtomicLong nanos = new AtomicLong();
    private final ProbeLog probes = new ProbeLog(nanos::get);
    private final ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .bannerMode(Banner.Mode.OFF)
            .initializers((ConfigurableApplicationContext starting) -> {
                starting.getBeanFactory().addBeanPostProcessor(probes);
                for (String name : new String[] {"redis", "mail"})
                    starting.getBeanFactory().registerSingleton(name + "HealthIndicator", createIndicator(name));
            })
            .run(
                    "--attune.restart.health-timeout=0s",
                    "--attune.restart.ready-timeout=0s",
                    "--management.endpoint.health.probes.enabled=true");
    private final HealthCheck check = new HealthCheck(context, probes);

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    private Object createIndicator(String name) {
        Class<?> type = ClassUtils.resolveClassName(HEALTH + "HealthIndicator", null);
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) return method.invoke(name, arguments);
            Object builder = BeanUtils.instantiateClass(ClassUtils.resolveClassName(HEALTH + "Health$Builder", null));
            String failure = failures.get(name);
            if ("hangs".equals(failure)) end.await();
            if (failure == null) LibraryCalls.call(builder, "up");
            else LibraryCalls.call(builder, "down", new IllegalStateException(failure));
            return LibraryCalls.get(builder, "build");
        });
    }

    @AfterEach
    void close() {
        end.countDown();
        context.close();
    }

    @Test
    void restart_failsOnlyIfAnIndicatorGotWorse_orTheApplicationIsNotReady() throws Exception {
        failures.put("mail", "no server");
        String before = check.describeHealth();
        assertThat(before).isEqualTo("down: mail");
        assertThat(check.awaitRecovery(before)).isEmpty();

        failures.put("redis", "connection refused");
        assertThat(check.awaitRecovery(before))
                .contains("it is less healthy than before its restart: the health indicator redis is DOWN"
                        + " (java.lang.IllegalStateException: connection refused)");
        assertThat(check.awaitRecovery("")).as("without a baseline").isEmpty();
        assertThat(check.describeUnchecked(""))
                .contains("health was not compared for mail, redis: not up now, and unknown before");

        failures.clear();
        assertThat(check.awaitRecovery(before)).as("a repair").isEmpty();
        assertThat(check.describeUnchecked("")).isEmpty();
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        assertThat(check.awaitRecovery(before))
                .contains("it is not ready after its restart: its readiness state is REFUSING_TRAFFIC");
    }

    @Test
    void probesThatArrivedRegularly_mustArriveAgain() throws Exception {
        assertThat(check.awaitRecovery("healthy; probed").orElseThrow()).contains("check their path and port");

        for (int i = 0; i < 4; i++) {
            assertThat(check.describeHealth()).isEqualTo("healthy");
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
            LibraryCalls.call(context.getBean("healthEndpoint"), "healthForPath", (Object) new String[] {"readiness"});
        }

        assertThat(check.describeHealth()).isEqualTo("healthy; probed");
        assertThat(check.awaitRecovery("healthy; probed")).isEmpty();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(30));
        assertThat(check.describeHealth()).as("the requests have stopped").isEqualTo("healthy");
    }

    @Test
    void indicatorThatHangs_hidesNoOther_andNeverPassesSilently() throws Exception {
        HealthCheck impatient = new HealthCheck(context, probes, Duration.ofMillis(200));
        failures.put("redis", "hangs");
        String before = await().atMost(Duration.ofMinutes(1))
                .until(impatient::describeHealth, "down: redis; unresponsive: redis"::equals);
        assertThat(impatient.awaitRecovery("healthy").orElseThrow()).contains("redis does not respond");

        failures.put("redis", "connection refused");
        assertThat(check.awaitRecovery(before)).isEmpty();
        assertThat(check.describeUnchecked(before).orElseThrow()).startsWith("health was not compared for redis");

        failures.put("mail", "wrong port");
        assertThat(check.awaitRecovery(before).orElseThrow()).contains("mail is DOWN");
    }

    @Test
    void eachPathThatAPlatformProbed_mustPassAgain() throws Exception {
        probes.recordRequest("/started").accept(200);
        for (int i = 0; i < 2; i++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
            probes.recordRequest("/").accept(200);
            probes.recordRequest("/live").accept(200);
        }
        String before = check.describeHealth();
        ProbeLog later = new ProbeLog(nanos::get);
        HealthCheck next = new HealthCheck(context, later);

        later.recordRequest("/live").accept(200);
        later.recordRequest("/").accept(404);
        assertThat(next.awaitRecovery(before).orElseThrow()).contains("the probes of / passed before");

        later.recordRequest("/").accept(200);
        assertThat(next.awaitRecovery(before)).isEmpty();
    }

    @Test
    void missingProbe_isNoted_onlyForAWebServerOnKubernetes() {
        TestPropertyValues.of("local.server.port=8080", "spring.main.cloud-platform=none")
                .applyTo(context);
        assertThat(check.describeUnchecked("healthy")).isEmpty();
        TestPropertyValues.of("spring.main.cloud-platform=kubernetes").applyTo(context);
        assertThat(check.describeUnchecked("healthy")).contains("no probe was seen");
        probes.recordRequest("/").accept(503);
        assertThat(check.describeUnchecked("healthy")).contains("no probe of / has passed");
        probes.recordRequest("/").accept(200);
        assertThat(check.describeUnchecked("healthy")).isEmpty();
    }
}
