package dev.attune.autopilot.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.TrafficRecorder;
import dev.attune.health.work.WorkKind;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.signal.Measurement;
import dev.attune.signals.series.Steps;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OtlpMetricsTest {
    private static final Principal ORDERS = new Principal(
            "orders",
            Optional.of(Role.SCOPED),
            "",
            0,
            new FilePermissions(List.of(new Grant("prod", "orders", "*", EnumSet.of(Verb.REPORT)))),
            List.of(),
            0);
    private static final OtlpResourceMapper SENDERS = new OtlpResourceMapper(ORDERS, "prod");

    private static ParsedExport read(String metrics) {
        return read("orders", metrics);
    }

    private static ParsedExport read(String application, String metrics) {
        String json = "{\"resourceMetrics\":[{\"resource\":{\"attributes\":["
                + "{\"key\":\"service.name\",\"value\":{\"stringValue\":\"" + application + "\"}},"
                + "{\"key\":\"service.instance.id\",\"value\":{\"stringValue\":\"i1\"}}]},"
                + "\"scopeMetrics\":[{\"metrics\":[" + metrics + "]}]}]}";
        ExportMetricsServiceRequest.Builder request = ExportMetricsServiceRequest.newBuilder();
        OtlpJson.read(json.getBytes(StandardCharsets.UTF_8), request);
        return OtlpMetrics.read(request.build(), SENDERS, createMemory(1 << 20));
    }

    private static Measurement one(String metrics) {
        ParsedExport received = read(metrics);
        assertThat(received.reasons()).isEmpty();
        assertThat(received.batches).hasSize(1);
        assertThat(received.batches.get(0).source().instance()).isEqualTo("i1");
        return received.batches.get(0).measurements().get(0);
    }

    @Test
    void metersOfOutgoingCalls_haveTheNamesOfTheConventions() {
        ParsedExport received = read("""
                {"name": "resilience4j.circuitbreaker.not.permitted.calls", "sum": {"aggregationTemporality": 1, "isMonotonic": true,
                 "dataPoints": [{"asDouble": 4, "attributes": [{"key": "name", "value": {"stringValue": "cards"}}]}]}},
                {"name": "http.client.request.duration", "unit": "s", "histogram": {"aggregationTemporality": 1,
                 "dataPoints": [{"count": "3", "sum": 9, "attributes": [{"key": "server.address", "value": {"stringValue": "cards"}}]}]}}
                """);
        TrafficLog log = new TrafficLog(Steps.DEFAULT, 0);

        new TrafficRecorder(log).readOtherWork("i1", received.batches.getFirst().measurements(), true);
        log.advanceTo(1);

        Period calls = Period.sum(log.readRecent()).select(WorkKind.OUTGOING);
        assertThat(calls.get("the circuit breaker cards").errors()).isEqualTo(4);
        assertThat(calls.get("cards").errors()).isEqualTo(3);
    }

    @Test
    void gauge_isALevel() {
        Measurement gauge = one(
                "{\"name\":\"queue.size\",\"unit\":\"{item}\",\"gauge\":{\"dataPoints\":[{\"asInt\":\"7\","
                        + "\"timeUnixNano\":\"1700000000123456789\",\"attributes\":[{\"key\":\"pool.name\",\"value\":"
                        + "{\"stringValue\":\"p\"}},{\"key\":\"instance\",\"value\":{\"stringValue\":\"forged\"}}]}]}}");
        assertThat(gauge.name()).isEqualTo("queue_size");
        assertThat(gauge.value()).isEqualTo(Measurement.Gauge.of(7));
        assertThat(gauge.atMillis()).isEqualTo(1_700_000_000_123L);
        assertThat(gauge.labels()).containsEntry("pool_name", "p").containsEntry("exported_instance", "forged");
    }

    @Test
    void sums_areTotalsIncreasesOrLevels() {
        String points = "\"dataPoints\":[{\"asDouble\":2.5,\"timeUnixNano\":\"5000000\"}]";
        assertThat(one("{\"name\":\"a\",\"sum\":{\"aggregationTemporality\":2,\"isMonotonic\":true," + points + "}}")
                        .value())
                .isEqualTo(Measurement.Counter.of(2.5));
        Measurement delta =
                one("{\"name\":\"a\",\"sum\":{\"aggregationTemporality\":1,\"isMonotonic\":true," + points + "}}");
        assertThat(delta.value()).isEqualTo(new Measurement.Increase(2.5));
        assertThat(delta.name()).isEqualTo("a_total");
        assertThat(one("{\"name\":\"a\",\"sum\":{\"aggregationTemporality\":2," + points + "}}")
                        .value())
                .isEqualTo(Measurement.Gauge.of(2.5));
        ParsedExport unusable = read("{\"name\":\"a\",\"sum\":{\"aggregationTemporality\":1," + points + "}},"
                + "{\"name\":\"b\",\"sum\":{\"isMonotonic\":true," + points + "}}");
        assertThat(unusable.refused()).isEqualTo(2);
        assertThat(unusable.reasons()).contains("a: changes of a level").contains("b: no temporality");
    }

    @Test
    void histogram_isASpreadByTheMiddlesOfItsBuckets() {
        Measurement histogram = one("{\"name\":\"http.server.request.duration\",\"unit\":\"s\",\"histogram\":"
                + "{\"aggregationTemporality\":1,\"dataPoints\":[{\"count\":\"6\",\"sum\":9,"
                + "\"bucketCounts\":[\"1\",\"2\",3],\"explicitBounds\":[1,4]}]}}");
        assertThat(histogram.name()).isEqualTo("http_server_request_duration_seconds");
        Measurement.Histogram spread = (Measurement.Histogram) histogram.value();
        assertThat(spread.values()).containsExactly(0.5, 2, 4);
        assertThat(spread.counts()).containsExactly(1, 2, 3);
        assertThat(spread.cumulative()).isFalse();
        assertThat(read("{\"name\":\"h\",\"histogram\":{\"aggregationTemporality\":1,\"dataPoints\":["
                                + "{\"bucketCounts\":[1],\"explicitBounds\":[1,4]}]}}")
                        .refused())
                .isEqualTo(1);
    }

    @Test
    void histogramWithOneBucket_tellsItsMeanAndNoMadeUpQuantile() {
        String point = "\"dataPoints\":[{\"count\":\"4\",\"sum\":10,\"bucketCounts\":[\"4\"]}]";
        Measurement delta = one("{\"name\":\"h\",\"histogram\":{\"aggregationTemporality\":1," + point + "}}");
        Measurement.Histogram spread = (Measurement.Histogram) delta.value();
        assertThat(spread.values()).containsExactly(2.5);
        assertThat(spread.counts()).containsExactly(4);
        List<Measurement> cumulative = read("{\"name\":\"h\",\"histogram\":{\"aggregationTemporality\":2," + point
                        + "}}")
                .batches
                .get(0)
                .measurements();
        assertThat(cumulative).extracting(Measurement::name).containsExactly("h_count", "h_sum");
        assertThat(cumulative)
                .extracting(Measurement::value)
                .containsExactly(Measurement.Counter.of(4), Measurement.Counter.of(10));
    }

    @Test
    void nameThatPrometheusMakesOtherwise_isKnownBesideThePlainOne() {
        assertThat(read("{\"name\":\"cpu.use\",\"unit\":\"1\",\"gauge\":{\"dataPoints\":[{\"asDouble\":0.5}]}}")
                        .batches
                        .get(0)
                        .measurements())
                .extracting(Measurement::name)
                .containsExactly("cpu_use_ratio", "cpu_use");
    }

    @Test
    void exponentialHistogram_isASpreadInAscendingOrder() {
        Measurement.Histogram spread = (Measurement.Histogram) one("{\"name\":\"e\",\"exponentialHistogram\":"
                        + "{\"aggregationTemporality\":2,\"dataPoints\":[{\"scale\":0,\"zeroCount\":\"5\","
                        + "\"positive\":{\"offset\":-1,\"bucketCounts\":[\"1\",\"2\"]},"
                        + "\"negative\":{\"offset\":0,\"bucketCounts\":[\"3\",\"4\"]}}]}}")
                .value();
        assertThat(spread.counts()).containsExactly(4, 3, 5, 1, 2);
        double root = Math.sqrt(2);
        double[] expected = {-2 * root, -root, 0, 1 / root, root};
        for (int i = 0; i < expected.length; i++) assertThat(spread.values()[i]).isCloseTo(expected[i], within(1e-12));
        assertThat(spread.cumulative()).isTrue();
    }

    @Test
    void resourceOfAnotherApplication_isRefusedBeforeItIsTaken() {
        ParsedExport foreign = read("billing", "{\"name\":\"q\",\"gauge\":{\"dataPoints\":[{\"asInt\":1}]}}");
        assertThat(foreign.batches).isEmpty();
        assertThat(foreign.isForeign()).isTrue();
        assertThat(foreign.reasons()).contains("prod/billing");
    }

    @Test
    void unknownFieldsAndEnumsAsNumbers_areUnderstood() {
        assertThat(one("{\"name\":\"q\",\"invented\":{\"deep\":[1,{\"x\":2}]},\"gauge\":{\"dataPoints\":[{\"asDouble\":"
                                + "\"NaN\",\"flags\":1,\"exemplars\":[{\"traceId\":\"00ff\",\"asDouble\":1}]}]}}")
                        .value())
                .isInstanceOf(Measurement.Gauge.class);
    }

    @Test
    void nameRepeatedForEachPoint_countsTowardsTheLimit() {
        assertThatThrownBy(() -> read("{\"name\":\"" + "m".repeat(4_000) + "\",\"summary\":{\"dataPoints\":["
                        + "{},".repeat(250) + "{}]}}"))
                .hasMessageContaining("when decoded");
    }

    @Test
    void longUnit_isRefusedBeforeItIsSplit() {
        assertThat(read("{\"name\":\"m\",\"unit\":\"" + "a.".repeat(5_000) + "\",\"gauge\":{}}")
                        .reasons())
                .contains("exceed 4096 characters");
    }

    @Test
    void emptyMessages_areCountedBeforeDecoding() {
        assertThatThrownBy(() -> createMemory(10_000)
                        .countProtobuf(
                                "\n\0".repeat(500).getBytes(StandardCharsets.UTF_8),
                                ExportMetricsServiceRequest.getDescriptor()))
                .hasMessageContaining("when decoded");
        assertThatThrownBy(() -> createMemory(10_000).countJson("{}".repeat(500).getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("when decoded");
    }

    @Test
    void concurrentExports_addUpInTheirShare() {
        MemoryPool share = new MemoryPool("requests", () -> 100_000);
        byte[] body = "{}".repeat(1_000).getBytes(StandardCharsets.UTF_8);
        ExportMemory first = new ExportMemory(1 << 20, share.reservation());
        first.countJson(body);
        try (Reservation second = share.reservation()) {
            assertThatThrownBy(() -> new ExportMemory(1 << 20, second).countJson(body))
                    .hasMessageContaining("memory for requests");
        }
        first.retainOnly(new ParsedExport());
        assertThat(share.used()).isZero();
    }

    private static ExportMemory createMemory(long limit) {
        return new ExportMemory(limit, new MemoryPool("requests", () -> limit).reservation());
    }
}
