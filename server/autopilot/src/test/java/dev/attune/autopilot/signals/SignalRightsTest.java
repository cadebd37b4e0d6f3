package dev.attune.autopilot.signals;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.autopilot.flags.FlagUsageService;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.http.Json;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.services.auth.ServiceMatrix;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.node.autopilot.PeerChannel;
import dev.attune.signals.series.Steps;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What callers may do with signals. */
final class SignalRightsTest {
    private static final SignalScope ORDERS = new SignalScope("prod", "orders");
    private static final MemberId SELF = new MemberId("n1");
    private static final LogStatus LEADING =
            new LogStatus(SELF, LogStatus.Role.LEADER, Optional.of(SELF), 1, 1, 0, 0, 0, Membership.voters(SELF));

    private final StoreKeyspace store = new StoreKeyspace();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void close() {
        timer.shutdownNow();
        store.close();
    }

    @Test
    void everyMethod_asksForItsRights() {
        // Nobody leads, so a call that may be made ends in UNAVAILABLE.
        LogStatus status =
                new LogStatus(SELF, LogStatus.Role.CANDIDATE, Optional.empty(), 1, 1, 0, 0, 0, Membership.voters(SELF));
        SignalNode node = createNode(status, Runnable::run, MemoryBudget.ofHeap());
        SignalService signals = new SignalService(node, new KeyspaceClient(store), new Audit(Clock.systemUTC()));
        SignalBatch batch = new SignalBatch(
                new SignalOrigin(ORDERS, "i1", Collections.emptySortedMap(), "sdk"), List.of(), List.of());
        Set<Verb> read = Set.of(Verb.READ);
        Set<Verb> report = Set.of(Verb.REPORT);
        ServiceMatrix matrix = new ServiceMatrix();

        matrix.row("SignalService.take/3", report, by -> signals.take(by, List.of(batch), 1));
        matrix.row("SignalService.reading/3", Permission.KNOWN, by -> signals.reading(by, 1, () -> ""));
        matrix.row("SignalService.metrics/2", read, by -> signals.metrics(by, ORDERS));
        matrix.row("SignalService.query/6", read, by -> signals.query(by, ORDERS, "avg(heap, 1m)", 0, 0, ""));
        matrix.row("SignalService.templates/3", read, by -> signals.templates(by, ORDERS, ""));
        matrix.row("SignalService.sources/2", read, by -> signals.sources(by, ORDERS));
        matrix.row("SignalService.deployments/2", read, by -> signals.deployments(by, ORDERS));
        matrix.row("SignalService.deployed/3", report, by -> signals.deployed(by, ORDERS, "2.1"));
        matrix.row("SignalService.settings/2", read, by -> signals.settings(by, ORDERS));
        matrix.row("SignalService.put/3", Set.of(Verb.ADMIN), by -> signals.put(by, ORDERS, SignalSettings.NONE));

        matrix.check(SignalService.class);

        var flags = new FlagUsageService(
                new KeyspaceClient(store), node, new LeaderFlagLogs(node.signals()), Clock.systemUTC());
        ServiceMatrix ofFlags = new ServiceMatrix();
        ofFlags.row("FlagUsageService.read/3", read, by -> flags.read(by, "prod", "orders"));
        ofFlags.check(FlagUsageService.class);
    }

    @Test
    void waitingBatchesAndQueries_countInTheMemoryBudget() {
        Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        MemoryBudget memory = new MemoryBudget(() -> 64 << 20);
        SignalNode node = createNode(LEADING, tasks::add, memory);

        var batch = node.take(List.of(), 3 << 20);
        var query = node.ask(Bytes.utf8("{\"ask\":\"list\",\"environment\":\"e\",\"application\":\"a\"}"));
        DroppedMetrics doctor = new DroppedMetrics(node.signals());
        assertThat(doctor.find(System.currentTimeMillis())).isEmpty();
        assertThat(node.take(List.of(), 3 << 20)).isCompletedExceptionally();
        assertThat(doctor.find(System.currentTimeMillis()).toString()).contains("dropped whole reports");
        assertThat(memory.requests().used()).as("one batch and the query").isBetween((3L << 20) + 1, (6L << 20) - 1);

        while (!tasks.isEmpty()) tasks.remove().run();
        assertThat(CompletableFuture.allOf(batch, query)).isCompleted();
        assertThat(memory.requests().used()).isZero();
    }

    @Test
    void surveys_occupyNoWorkerWhileTheImportNeedsOne() {
        Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        SignalNode node = createNode(LEADING, tasks::add, MemoryBudget.ofHeap());
        CompletableFuture<Void> imported = new CompletableFuture<>();
        node.signals().importWith(new MetricImport() {
            @Override
            public CompletableFuture<Void> prepare(Collection<SignalScope> scopes, long nowMillis) {
                return imported;
            }
        });
        var unused = new LeaderSurvey(node);

        var survey = node.ask(Bytes.utf8("{\"ask\":\"survey\",\"environment\":\"e\",\"application\":\"a\"}"));
        while (!tasks.isEmpty()) tasks.remove().run();
        assertThat(survey).isNotDone();

        imported.complete(null);
        while (!tasks.isEmpty()) tasks.remove().run();
        assertThat(Json.tree(survey.join()).path("applications").has("a")).isTrue();
    }

    @Test
    void query_isRepeatedWhileTheLeaderIsLoading() {
        SignalNode node = createNode(LEADING, Runnable::run, MemoryBudget.ofHeap());
        AtomicInteger asked = new AtomicInteger();
        node.answer("test", (scope, query) -> Json.object().put("loading", asked.incrementAndGet() < 3));

        Bytes response = node.ask(Bytes.utf8("{\"ask\":\"test\",\"environment\":\"e\",\"application\":\"a\"}"))
                .join();

        assertThat(response).isNotEqualTo(SignalQueryHandler.LOADING);
        assertThat(asked).hasValue(3);
    }

    private SignalNode createNode(LogStatus status, Executor workers, MemoryBudget memory) {
        return new SignalNode(new SignalNode.Dependencies(
                store,
                InstanceDirectory.ofSingleNode(store, Clock.systemUTC()),
                new Unconnected(),
                workers,
                timer,
                () -> status,
                Clock.systemUTC(),
                Steps.DEFAULT,
                memory));
    }

    /** Without other members. */
    private static final class Unconnected implements PeerChannel {
        @Override
        public CompletableFuture<byte[]> call(MemberId node, byte[] request, Duration timeout) {
            return CompletableFuture.failedFuture(new IllegalStateException("call to " + node));
        }

        @Override
        public void serve(Function<byte[], CompletableFuture<byte[]>> handler) {}
    }
}
