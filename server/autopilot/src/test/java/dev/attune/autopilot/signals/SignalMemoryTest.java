package dev.attune.autopilot.signals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Operation;
import dev.attune.model.signal.LogLine;
import dev.attune.model.signal.Measurement;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ListLimit;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery.Sender;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.SampleOutcome;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import dev.attune.store.Command;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The metrics of all applications together stay within their share of the memory budget. */
class SignalMemoryTest {
    private static final long LIMIT = 2_000_000;
    private static final long NOW = 1_700_000_000_000L;

    private final MemoryPool share = new MemoryPool("signals", () -> LIMIT);
    private final LeaderSignalStore store = new LeaderSignalStore(new Roster(share), Steps.DEFAULT, share, () -> 0);

    SignalMemoryTest() {
        store.begin(NOW);
    }

    @Test
    void seriesThatNobodyAsksFor_areKnownOnlyByNameAtTheLimitAndLeaveRoomForOthers() {
        IngestResult last = IngestResult.NOTHING;
        for (int app = 0; app < 10; app++)
            last = send("app" + app, "queue_length", 1_000, Measurement.Gauge.of(1), NOW);

        assertThat(last.measurements()).containsEntry(SampleOutcome.MEMORY_BUDGET, 1_000L);
        assertThat(last.why()).contains("ATTUNE_HEAP");
        assertThat(share.refused()).as("the doctor has nothing to report").isZero();
        var listing = store.ask(new SignalScope("prod", "app9"), NOW, LeaderSignalStore.View::store);
        assertThat(listing.metricNames(NOW).contains("queue_length")).isTrue();
        assertThat(listing.discovered(NOW)).isEmpty();
        assertThat(share.used()).isLessThanOrEqualTo(LIMIT);
        assertThat(send("orders", "process_cpu_usage", 10, Measurement.Gauge.of(1), NOW)
                        .refused())
                .isZero();
    }

    @Test
    void seriesBeyondTheLimit_areReportedToTheSenderAndTheDoctor() {
        send("small", "up", 1, Measurement.Gauge.of(1), NOW);
        assertThat(send("orders", "up", 4_000, Measurement.Gauge.of(1), NOW).why())
                .contains("ATTUNE_HEAP");
        assertThat(share.refused()).isPositive();
        store.step(NOW);

        assertThat(new DroppedMetrics(store).find(NOW)).singleElement().satisfies(problem -> {
            assertThat(problem.finding().subject()).isEqualTo("prod/orders");
            assertThat(problem.finding().toString()).contains("ADVICE", "such as of up", "ATTUNE_HEAP");
        });
        store.step(NOW + 6 * 60_000);
        assertThat(new DroppedMetrics(store).find(NOW + 6 * 60_000)).isEmpty();
    }

    @Test
    void queries_areCounted_andDisplaceOlderQueriesButNoPolicy() {
        SignalScope scope = new SignalScope("prod", "orders");
        store.want(scope, "policy", List.of(Selector.of("policy_metric")), List.of());
        store.want(scope, "guards/1", List.of(Selector.of("guard_metric")), NOW + 1);
        for (int i = 0; i < 200; i++)
            store.want(scope, "tile/" + i, List.of(Selector.parse("m" + i + "{" + "a='1',".repeat(16) + "}")), NOW + 1);
        store.step(NOW);

        assertThat(store.application(scope).listStoredMetrics())
                .contains("policy_metric", "guard_metric", "m199")
                .doesNotContain("m0");
        assertThat(share.used()).isBetween(LIMIT / 5, LIMIT / 3);
        store.step(NOW + 2);
        assertThat(share.used()).isLessThan(LIMIT / 10);
    }

    @Test
    void guard_getsItsMetricsAfterAThousandQueries() {
        SeriesAllowlist allowlist = new SeriesAllowlist();
        for (int i = 0; i < 1_000; i++) allowlist.set("tile/" + i, List.of(Selector.of("m")), List.of(), NOW);

        allowlist.set("guard", List.of(Selector.of("errors")), List.of(), Long.MAX_VALUE);

        assertThat(allowlist.selectors()).contains(Selector.of("errors"));
    }

    @Test
    void storedSettingsAboveTheLimit_areSkippedNewestFirst() {
        try (StoreKeyspace keyspace = new StoreKeyspace()) {
            Bytes third = Bytes.utf8("{}" + " ".repeat((int) ListLimit.loadableMetricSettingsBytes() / 3));
            for (String name : List.of("c", "b", "a"))
                keyspace.write(new Command.Mutate(
                                null, Operation.Put.of(SignalSettings.key(new SignalScope("prod", name)), third)))
                        .join();
            SettingsFollower follower = new SettingsFollower(new KeyspaceClient(keyspace), store, Runnable::run);

            follower.reload();

            await().until(() -> !follower.settings().isEmpty());
            assertThat(follower.settings().keySet())
                    .extracting(SignalScope::application)
                    .containsExactly("b", "c");
        }
    }

    @Test
    void versionsOfSenders_areCounted_andStopGrowing() {
        for (int i = 0; i < 100; i++) sendAs("i" + i, "v".repeat(250), List.of());
        assertThat(share.used()).isGreaterThan(100_000);

        for (int i = 100; i < 2_000; i++) sendAs("i" + i, "v".repeat(250), List.of());
        assertThat(share.used()).isLessThan(LIMIT * 3 / 4);
    }

    @Test
    void logCountersOfSendersWithoutAConnection_expire() {
        for (int i = 0; i < 200; i++) sendAs("i" + i, "", List.of(new LogLine(0, "ERROR", "failed")));
        AppSignals signals = store.application(new SignalScope("prod", "orders"));
        long before = signals.bytes() - signals.ask(SignalStore::bytes);

        store.step(NOW + 2 * 3_600_000);

        // Three counters and one error entry of 200 bytes for each sender.
        assertThat(signals.bytes() - signals.ask(SignalStore::bytes)).isLessThan(before - 200 * 4 * 200);
    }

    @Test
    void resultsOfExternalQueries_areCounted_andEvicted() {
        SignalScope scope = new SignalScope("prod", "orders");
        sendAs("i", "", List.of());
        var results = store.ask(scope, NOW, view -> view.store().external());
        for (int i = 0; i < 32 * 400; i++) {
            ExternalQuery query = ExternalQuery.promQl("q" + i % 32);
            results.register(query, NOW);
            results.record(query, NOW, new Reading(0, 0, 0, "x".repeat(100)));
        }

        store.step(NOW);

        assertThat(share.used()).isBetween(LIMIT / 4, LIMIT);
        assertThat(results.listRegistered(NOW)).hasSizeBetween(1, 31);
    }

    @Test
    void roster_countsEqualReleasesOnce_andDropsOtherLabels() {
        SignalScope scope = new SignalScope("prod", "orders");
        Map<String, Long> releases = new TreeMap<>();
        for (long i = 0; i < 200; i++) releases.put("f" + i, i);
        Sender[] senders = new Sender[100];
        for (int i = 0; i < senders.length; i++)
            senders[i] =
                    new Sender("i" + i, "127.0.0.1", Map.of("note", "x".repeat(2_000), "metrics", ":1/m"), releases);
        Roster roster = new Roster(share);
        try (var compactor = roster.createCompactor()) {
            senders = compactor.compact(senders);
        }

        roster.replace(
                scope, new FleetView<>(List.of(new InstanceDirectory.Part<>("n1", senders)), Map.of(), Set.of(), 0));

        assertThat(share.used()).isBetween(50_000L, 100_000L);
        assertThat(roster.appliedReleases(scope, "i7")).isEqualTo(releases);
        assertThat(roster.labelled(scope, "metrics")).hasSize(100);
        roster.replace(scope, new FleetView<>(List.of(), Map.of(), Set.of(), 0));
        assertThat(share.used()).isZero();
    }

    @Test
    void roster_retainsEveryInstance_butOnlyTheReleasesThatFit() {
        Map<String, Long> releases = new TreeMap<>();
        Sender[] senders = new Sender[200];
        for (int i = 0; i < senders.length; i++) {
            releases.put("f".repeat(100) + i, 1L);
            senders[i] = new Sender("i" + i, "", Map.of("host.name", "h" + i), releases);
        }
        try (var compactor = new Roster(share).createCompactor()) {
            assertThat(compactor.compact(senders))
                    .endsWith(new Sender("i199", "", Map.of("host.name", "h199"), Map.of()));
            assertThat(share.used()).isBetween(LIMIT / 2, LIMIT);
        }
    }

    @Test
    void rosterBacklog_isLimited_andIgnoredChangesAreReadLater() {
        try (StoreKeyspace keyspace = new StoreKeyspace()) {
            InstanceDirectory directory = InstanceDirectory.ofSingleNode(keyspace, Clock.systemUTC());
            Roster roster = new Roster(share);
            Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
            RosterFollower follower =
                    new RosterFollower(keyspace, tasks::add, ForkJoinPool.commonPool(), roster, directory, left -> {});
            IntConsumer connect = i -> directory
                    .local()
                    .joined(Callers.administrator("ada"), InstanceSpec.of("i", "prod", "app" + i), Set.of(), true);
            IntConsumer announceAndAwait = i -> {
                Bytes key = InstanceSummary.key(new InstanceScope("prod", "app" + i), "n1");
                keyspace.write(new Command.Mutate(null, Operation.Put.of(key, new InstanceSummary(1, 1).encode())))
                        .join();
                await().pollInterval(Duration.ofMillis(1))
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> {
                            follower.start();
                            while (!tasks.isEmpty()) tasks.remove().run();
                            return roster.scopes().contains(new SignalScope("prod", "app" + i));
                        });
            };
            connect.accept(0);
            announceAndAwait.accept(0);

            IntStream.rangeClosed(1, 5_000).forEach(connect);
            announceAndAwait.accept(5_000);

            assertThat(roster.scopes().size()).isLessThan(2_100);
        }
    }

    @Test
    void batch_countsTheLengthOfLabelsAndAttributes() {
        var origin = new SignalOrigin(
                new SignalScope("prod", "orders"), "i", new TreeMap<>(Map.of("k".repeat(256), "v".repeat(256))), "sdk");
        var sample = Measurement.now("m", Map.of("k", "v".repeat(100_000)), Measurement.Gauge.of(1));

        assertThat(new SignalBatch(origin, List.of(), List.of()).bytes()).isGreaterThan(1_024);
        assertThat(new SignalBatch(origin, List.of(sample), List.of()).bytes()).isGreaterThan(100_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http_server_requests_seconds", "hikaricp_connections_usage_seconds"})
    void growingHistograms_areCountedAtOnce_andDoNotInterruptASmallApplication(String metric) {
        double[] buckets = IntStream.range(0, 4_096).asDoubleStream().toArray();
        var narrow = Measurement.Histogram.of(new double[] {1}, new double[] {1}, true);
        var wide = Measurement.Histogram.of(buckets, buckets, true);
        send("small", metric, 1, wide, NOW);
        assertThat(share.used()).isGreaterThan(4_096L * Double.BYTES);
        send("large", metric, 300, narrow, NOW);

        assertThat(send("large", metric, 300, wide, NOW + 1).refused()).isPositive();
        assertThat(share.used()).isBetween(LIMIT, LIMIT * 4 / 3);
        assertThat(send("small", metric, 1, wide, NOW + 1).refused()).isZero();
    }

    @Test
    void logCountersThatFillTheShare_areEvicted() {
        for (int i = 0; i < 3_000; i++) sendAs("i" + i, "", List.of(new LogLine(0, "ERROR", "failed")));
        store.step(NOW);
        AppSignals signals = store.application(new SignalScope("prod", "orders"));
        assertThat(share.used()).isLessThan(LIMIT);
        assertThat(share.used() - signals.ask(SignalStore::bytes)).isLessThan(LIMIT / 2);
    }

    @Test
    void deployments_areCounted_andTheNewestIsAlwaysRetained() {
        for (int i = 0; i < 200 * 32; i++)
            store.deployed(new SignalScope("prod", "app" + i / 32), "v".repeat(250), NOW + i % 32);

        assertThat(share.used()).isBetween(LIMIT / 2, LIMIT * 4 / 3);
        assertThat(store.deployedSince(new SignalScope("prod", "app199"), NOW + 31))
                .isPresent();
    }

    private void sendAs(String instance, String version, List<LogLine> lines) {
        var origin = new SignalOrigin(
                new SignalScope("prod", "orders"), instance, new TreeMap<>(Map.of("service.version", version)), "otlp");
        store.take(List.of(new SignalBatch(origin, List.of(), lines)), NOW);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void seriesThatGrowWithTheirHistory_areTrimmedToTheLimit_whichIsALossIfAPolicyReadsThem(boolean read) {
        if (read)
            store.want(
                    new SignalScope("prod", "orders"),
                    "policy",
                    List.of(Selector.parse("http_server_requests_seconds{uri=~'/orders/.*'}")),
                    List.of());
        Measurement.Value latency = Measurement.Histogram.of(new double[] {0.001, 1}, new double[] {1, 1}, false);
        for (int step = 0; step < 200; step++) {
            long now = NOW + step * Steps.DEFAULT.millis();
            assertThat(send("orders", "http_server_requests_seconds", 400, latency, now)
                            .refused())
                    .isZero();
            store.step(now);
            assertThat(share.used()).isLessThanOrEqualTo(LIMIT);
        }
        assertThat(share.used()).isGreaterThan(LIMIT / 2);
        assertThat(share.refused() > 0).isEqualTo(read);
    }

    @Test
    void applicationAboveTheLimit_isToldTheLimitAndGetsThePlaceOfASilentOne() {
        for (int app = 0; app < LeaderSignalStore.APPLICATIONS_MAX; app++)
            store.deployed(new SignalScope("prod", "app" + app), "1", NOW);

        assertThat(send("late", "up", 1, Measurement.Gauge.of(1), NOW).why()).contains("1000 applications");
        send(
                "late",
                "up",
                1,
                Measurement.Gauge.of(1),
                NOW + Duration.ofMinutes(11).toMillis());

        assertThat(store.applications())
                .hasSize(LeaderSignalStore.APPLICATIONS_MAX)
                .contains(new SignalScope("prod", "late"));
    }

    private IngestResult send(String application, String metric, int series, Measurement.Value value, long now) {
        List<Measurement> measurements = new ArrayList<>();
        for (int i = 0; i < series; i++)
            measurements.add(new Measurement(metric, new TreeMap<>(Map.of("uri", "/orders/" + i)), now, value));
        SignalOrigin origin = new SignalOrigin(new SignalScope("prod", application), "i1", new TreeMap<>(), "otlp");
        return store.take(List.of(new SignalBatch(origin, measurements, List.of())), now);
    }

    @Test
    void longLogTemplates_countWithTheirSize() {
        SignalOrigin origin = new SignalOrigin(
                new SignalScope("prod", "orders"), "i".repeat(1_000), Collections.emptySortedMap(), "jsonl");
        store.take(
                List.of(new SignalBatch(
                        origin, List.of(), List.of(new LogLine(0, "ERROR", "at " + "x".repeat(15_000) + "(")))),
                NOW);
        assertThat(share.used()).isGreaterThan(30_000);
        assertThat(origin.instance()).hasSize(256);
    }

    @Test
    void queryPastItsTimeout_failsAndLeavesTheStoreUsable() {
        send("orders", "up", 30, Measurement.Gauge.of(1), NOW);
        var expression = new Language().compile("count(up{a!='b'})", Language.Result.NUMBER);
        var view = store.ask(new SignalScope("prod", "orders"), NOW, same -> same);
        var query = new SignalQuery(view.store(), view.fleet(), Quality.DEFAULT, NOW);
        AtomicLong nanos = new AtomicLong();
        assertThatThrownBy(() -> QueryTimeout.run(
                        view.store(),
                        () -> nanos.addAndGet(1_000_000_000),
                        () -> expression.evaluate(query, Facts.NONE)))
                .hasMessageContaining("more than 10 seconds");
        assertThat(expression.evaluate(query, Facts.NONE).isMissing()).isFalse();
    }
}
