package dev.attune.services.base.problems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Permission;
import dev.attune.api.health.Finding;
import dev.attune.http.metrics.MetricsText;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.auth.ServiceMatrix;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ProblemMonitorTest {
    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final ProblemSources sources = new ProblemSources();
    private final ProblemRecorder recorder = new ProblemRecorder(store);
    private long nowMillis = 1;
    private ProblemMonitor monitor = createMonitor();

    private ProblemMonitor createMonitor() {
        InstantSource time = () -> Instant.ofEpochMilli(nowMillis);
        return new ProblemMonitor(store, sources, time.withZone(ZoneOffset.UTC));
    }

    @AfterEach
    void close() {
        keyspace.close();
    }

    /** Runs rounds while these members are down, and returns the metrics of all rounds. */
    private String run(int seconds, String... down) {
        sources.add(
                "members",
                now -> Stream.of(down)
                        .map(id -> new OpenProblem(
                                ProblemScope.CLUSTER, Finding.problem("member-silent", id, "down at " + now, "")))
                        .toList());
        MetricsText metrics = new MetricsText();
        for (int i = 0; i < seconds; i += 5) {
            nowMillis += 5_000;
            recorder.record(monitor.refresh(), nowMillis);
            monitor.writeTo(metrics);
        }
        return metrics.toString();
    }

    private List<KeyValue> readStored() {
        return store.range(DatedProblem.STORED, ReadLevel.STALE);
    }

    @Test
    void rollingRestarts_raiseNeitherTheMetricNorAnEvent() {
        for (String each : List.of("n1", "n2", "n3", "n1", "n2", "n3")) {
            assertThat(run(110, each)).contains("member-silent\"} 0").doesNotContain("} 1");
            assertThat(readStored()).isEmpty();
        }
    }

    @Test
    void lastingProblem_isStoredOnce_keepsItsAgeAcrossARestart_andEnds() {
        assertThat(run(130, "n2", "n2")).contains("member-silent\"} 1");
        List<KeyValue> stored = readStored();
        assertThat(run(30)).doesNotContain("member-silent");
        monitor = createMonitor();
        assertThat(run(5, "n2")).contains("member-silent\"} 1");
        assertThat(readStored()).hasSize(1).isEqualTo(stored);
        run(130);
        assertThat(readStored()).isEmpty();
    }

    @Test
    void failingSource_isListed_andHidesNoOther() {
        sources.add("channels", now -> {
            throw new IllegalStateException();
        });
        assertThat(run(130, "n2")).contains("not-checked\"} 1", "member-silent\"} 1");
    }

    @Test
    void slowSource_keepsItsLastResult_andDelaysNoLaterRound() {
        Deque<Runnable> started = new ArrayDeque<>();
        ProblemSources slow = new ProblemSources(started::add, Duration.ofMillis(1));
        slow.add(
                "rules",
                now -> List.of(new OpenProblem(ProblemScope.CLUSTER, Finding.advice("gap", "r", "at " + now, ""))));

        assertThat(slow.find(1)).singleElement().satisfies(each -> {
            assertThat(each.finding().code()).isEqualTo("not-checked");
            assertThat(each.finding().severity()).isEqualTo(Finding.Severity.ADVICE);
        });
        assertThat(slow.find(2)).hasSize(1);
        assertThat(started).hasSize(1);

        started.remove().run();
        assertThat(slow.find(3))
                .extracting(each -> each.finding().what())
                .containsExactly("at 1", "The check of rules is still running.");
    }

    @Test
    void everyKnownCaller_mayAsk() {
        ServiceMatrix matrix = new ServiceMatrix();
        matrix.row("ProblemService.list/2", Permission.KNOWN, by -> new ProblemService(monitor).list(by, true));
        matrix.check(ProblemService.class);
    }
}
