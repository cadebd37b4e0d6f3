package dev.attune.spring.signal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.signal.Measurement;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

/** The totals of requests survive the limits of the application and of the registry. */
final class RequestOverflowTest {
    private static final String NAME = "http.server.requests";
    private static final String BOOT_4 = "org.springframework.boot.micrometer.metrics.";
    private static final boolean IS_BOOT_4 = ClassUtils.isPresent(BOOT_4 + "MaximumAllowableTagsMeterFilter", null);
    private static final String METRICS =
            IS_BOOT_4 ? BOOT_4 + "autoconfigure." : "org.springframework.boot.actuate.autoconfigure.metrics.";

    private final SignalMeterRegistry registry = new SignalMeterRegistry();

    /** Returns {@code max-uri-tags} as this version of Boot builds it, and as those before 3.5 do. */
    static Stream<MeterFilter> limits() throws ReflectiveOperationException {
        Class<?> own = Class.forName(
                IS_BOOT_4 ? BOOT_4 + "MaximumAllowableTagsMeterFilter" : METRICS + "OnlyOnceLoggingDenyMeterFilter");
        return Stream.of(
                (MeterFilter) own.getConstructor(String.class, String.class, int.class)
                        .newInstance(NAME, "uri", 2),
                MeterFilter.maximumAllowableTags(NAME, "uri", 2, MeterFilter.deny()));
    }

    @ParameterizedTest
    @MethodSource("limits")
    void requestsBeyondMaxUriTags_areReportedTogether_andTheApplicationsRegistryStaysAsItIs(MeterFilter limit)
            throws ClassNotFoundException {
        SimpleMeterRegistry own = new SimpleMeterRegistry();
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        Class.forName(METRICS + "MetricsAutoConfiguration"),
                        Class.forName(METRICS + "CompositeMeterRegistryAutoConfiguration")))
                .withPropertyValues("management.metrics.use-global-registry=false")
                .withBean(CompositeOverflowPostProcessor.class)
                .withBean("limit", MeterFilter.class, () -> limit)
                .withBean("own", SimpleMeterRegistry.class, () -> own)
                .withBean(SignalMeterRegistry.class, () -> registry)
                .run(context -> {
                    MeterRegistry composite = context.getBean(MeterRegistry.class);
                    for (String uri : List.of("/a", "/b", "/c", "/d", "/d", "/management/health", "/a"))
                        serve(composite, uri, "200");
                    for (String status : List.of("302", "403", "500")) serve(composite, "/e", status);

                    assertThat(listTotals("_count"))
                            .containsExactlyInAnyOrder(
                                    "/a 200 2.0",
                                    "/b 200 1.0",
                                    "OTHER 200 3.0",
                                    "OTHER 302 1.0",
                                    "OTHER 403 1.0",
                                    "OTHER 500 1.0");
                    assertThat(listTotals("_sum")).contains("OTHER 200 6.0");
                    assertThat(own.find(NAME).timers())
                            .map(each -> each.getId().getTag("uri") + " " + each.count())
                            .containsExactlyInAnyOrder("/a 2", "/b 1");
                });
    }

    @Test
    void requestsThatTheApplicationExcludes_stayExcluded() {
        registry.config()
                .meterFilter(MeterFilter.maximumAllowableTags(NAME, "uri", 1, MeterFilter.deny()))
                .meterFilter(MeterFilter.deny(id -> "/docs".equals(id.getTag("uri"))));
        for (String uri : List.of("/a", "/docs", "/b")) serve(registry, uri, "200");

        assertThat(listTotals("_count")).containsExactlyInAnyOrder("/a 200 1.0", "OTHER 200 1.0");
    }

    @Test
    void manySeries_displaceNeitherTheTotalsNorSmallMetrics() {
        for (int i = 0; i < 3_000; i++) registry.counter("a.messages", "topic", "t" + i);
        for (int i = 0; i < 700; i++) serve(registry, "/r" + i, "200");
        serve(registry, "/r0", "500");
        registry.timer("hikaricp.connections.acquire").record(Duration.ofMillis(1));

        List<Measurement> report = collect();

        assertThat(report)
                .filteredOn(each -> each.name().equals("a_messages_total"))
                .hasSizeBetween(1_900, 2_000);
        assertThat(report).anyMatch(each -> each.name().equals("hikaricp_connections_acquire_seconds"));
        assertThat(report.stream()
                        .filter(each -> each.name().equals("http_server_requests_seconds"))
                        .flatMapToDouble(each -> Arrays.stream(((Measurement.Histogram) each.value()).counts()))
                        .sum())
                .isEqualTo(701);
        assertThat(listTotals("_count")).hasSize(502).contains("OTHER 200 200.0", "OTHER 500 1.0");
        assertThat(registry.get(NAME).tag("uri", "/r699").timer().count()).isOne();
    }

    private static void serve(MeterRegistry registry, String uri, String status) {
        registry.timer(NAME, "method", "GET", "uri", uri, "status", status).record(Duration.ofSeconds(2));
    }

    private List<Measurement> collect() {
        List<Measurement> report = new ArrayList<>();
        registry.collect(report::add);
        return report;
    }

    private List<String> listTotals(String suffix) {
        return collect().stream()
                .filter(each -> each.name().equals("http_server_requests_seconds" + suffix))
                .map(each -> each.labels().get("uri") + " " + each.labels().get("status") + " "
                        + ((Measurement.Counter) each.value()).value())
                .toList();
    }
}
