package dev.attune.autopilot.verdicts;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.health.guards.GuardSpec;
import dev.attune.http.Problems;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates the stages of guarded rollouts on the leader. Once per metric step it checks each running rollout, and
 * stores the verdict and its evidence next to it. The rollout's coordinator acts on the verdict.
 *
 * <p>Its state, such as the start of a stage, is not durable. A new leader restarts the stage's comparison without the
 * earlier metrics, and compares the groups directly. Checks must not overlap.
 */
public final class CanaryAnalyzer {
    private static final Logger LOG = LoggerFactory.getLogger(CanaryAnalyzer.class);
    // The first stage of a rollout in a protected environment has its own guards and its own watch.
    private static final String FIRST_STAGE = "/first";

    private final Dependencies dependencies;
    private final KeyspaceClient reads;
    private final Guards guards;
    private final RolloutTimes times;
    private final Map<String, Optional<List<GuardSpec>>> guarded = new HashMap<>();
    private final Map<String, StageWatch> watches = new HashMap<>();
    private List<RolloutRecord> runningBefore = List.of();

    /**
     * The dependencies of canary analysis.
     *
     * @param unfinished returns the running rollouts
     * @param workers runs longer tasks
     */
    public record Dependencies(
            KeyspaceClient reads,
            LeaderSignalStore signals,
            Supplier<CompletableFuture<List<Rollout>>> unfinished,
            Executor workers,
            Clock clock) {}

    public CanaryAnalyzer(Dependencies dependencies, Guards guards, RolloutTimes times) {
        this.dependencies = dependencies;
        this.reads = dependencies.reads();
        this.guards = guards;
        this.times = times;
    }

    /** Checks every running rollout. Call it about once a second while this node is the leader. */
    public CompletableFuture<Void> check() {
        return dependencies.unfinished().get().thenComposeAsync(this::checkAll, dependencies.workers());
    }

    /** Evaluations share one worker. They do not queue again behind the reports of metrics, or wait for each other's writes. */
    private CompletableFuture<Void> checkAll(List<Rollout> all) {
        forget(all);
        times.note(all, dependencies.clock().millis());
        noteRollbacks(all);
        // A rollout that fails must not stop the others.
        return CompletableFuture.allOf(all.stream()
                .filter(each -> each.record().plan().strategy() instanceof Strategy.Progressive
                        && each.record().phase() == Phase.STAGE)
                .map(each -> completedFuture(each).thenCompose(this::check))
                .toArray(CompletableFuture[]::new));
    }

    /** Reads how the rollouts ended that were running at the previous check. */
    private void noteRollbacks(List<Rollout> running) {
        List<RolloutRecord> before = runningBefore;
        runningBefore = running.stream().map(Rollout::record).toList();
        Set<String> names = runningBefore.stream().map(CanaryAnalyzer::name).collect(Collectors.toSet());
        for (RolloutRecord each : before)
            if (!names.contains(name(each)) && isRolledBack(each))
                times.noteRollback(
                        each.environment(), each.number(), dependencies.clock().millis());
    }

    private boolean isRolledBack(RolloutRecord ended) {
        return reads.one(RolloutKeys.record(ended.environment(), ended.number()), ReadLevel.STALE)
                .filter(found -> RolloutRecordCodec.decodeRecord(found.value()).phase() != Phase.COMMITTED)
                .isPresent();
    }

    private static String name(RolloutRecord record) {
        return record.environment() + "/" + record.number();
    }

    private void forget(List<Rollout> running) {
        Set<String> names = new HashSet<>();
        for (Rollout each : running) {
            names.add(name(each.record()));
            if (mayBeProtected(each.record())) names.add(name(each.record()) + FIRST_STAGE);
        }
        guarded.keySet().retainAll(names);
        watches.entrySet().removeIf(each -> {
            boolean over = !names.contains(each.getKey());
            if (over) each.getValue().close(dependencies.clock().millis());
            return over;
        });
    }

    private CompletableFuture<Void> check(Rollout rollout) {
        RolloutRecord record = rollout.record();
        Bytes first = RolloutKeys.firstGuards(record.environment(), record.number());
        boolean isFirst = mayBeProtected(record)
                && guardsOf(name(record) + FIRST_STAGE, first).isPresent();
        String name = name(record) + (isFirst ? FIRST_STAGE : "");
        return guardsOf(name, isFirst ? first : RolloutKeys.guards(record.environment(), record.number()))
                .map(specs -> watches.computeIfAbsent(name, _ -> createWatch(record, name, specs)))
                .flatMap(watch -> watch.check(rollout, dependencies.clock().millis()))
                .map(finding -> write(rollout, finding))
                .orElseGet(() -> completedFuture(null));
    }

    private static boolean mayBeProtected(RolloutRecord record) {
        return record.plan().strategy() instanceof Strategy.Progressive plan
                && plan.mayBeProtected(record.at().stage());
    }

    private StageWatch createWatch(RolloutRecord record, String name, List<GuardSpec> specs) {
        boolean isProtected = record.kind() == RolloutKind.PROTECTED_WRITE || name.endsWith(FIRST_STAGE);
        StageWatch watch = new StageWatch(dependencies.signals(), specs, times);
        if (isProtected)
            watch.protect(reads.one(EnvironmentSettings.key(record.environment()), ReadLevel.STALE)
                    .map(stored -> EnvironmentSettings.decode(stored.value()).delivery())
                    .orElse(DeliveryDefaults.DEFAULT));
        reads.one(RolloutKeys.verdict(record.environment(), record.number()), ReadLevel.STALE)
                .ifPresent(stored -> watch.takeOver(RolloutRecordCodec.decodeVerdict(stored.value())));
        return watch;
    }

    private Optional<List<GuardSpec>> guardsOf(String name, Bytes key) {
        return guarded.computeIfAbsent(
                name,
                _ -> reads.one(key, ReadLevel.STALE)
                        .map(each -> guards.read(each.value().toUtf8())));
    }

    /** Stores a verdict only if the rollout record is unchanged, so that it never applies to another step. */
    private CompletableFuture<Void> write(Rollout rollout, StageWatch.Finding finding) {
        RolloutRecord record = rollout.record();
        String environment = record.environment();
        VerdictRecord verdict = finding.verdict();
        List<Operation> writes = new ArrayList<>();
        writes.add(Operation.Put.of(
                RolloutKeys.verdict(environment, record.number()), RolloutRecordCodec.encode(verdict)));
        writes.add(Operation.Put.of(
                RolloutKeys.evidence(environment, record.number(), record.step()), finding.evidence()));
        Operation.Txn txn = new Operation.Txn(
                List.of(Compare.modRevisionIs(
                        RolloutKeys.record(environment, record.number()), rollout.recordRevision())),
                writes,
                List.of());
        return reads.async().run(txn).handle((done, failure) -> {
            if (failure != null) LOG.debug("event=verdict-not-written", Problems.unwrap(failure));
            else if (verdict.judgement().passes() || verdict.judgement().fails())
                LOG.info(
                        "event=verdict rollout={} step={} judgement={} reason=\"{}\"",
                        record.number(),
                        record.step(),
                        verdict.result(),
                        verdict.reason().replace('"', '\''));
            return null;
        });
    }
}
