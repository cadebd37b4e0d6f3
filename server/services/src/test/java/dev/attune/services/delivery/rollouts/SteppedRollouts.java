package dev.attune.services.delivery.rollouts;

import dev.attune.api.rollouts.StageAssessment;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.http.Json;
import dev.attune.http.RouteTable;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.coordinate.Coordinator;
import dev.attune.rollout.coordinate.CoordinatorInput;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.rollouts.execution.Enrolment;
import dev.attune.services.delivery.rollouts.execution.MeasuredInstances;
import dev.attune.services.delivery.rollouts.execution.QueuedStart;
import dev.attune.services.delivery.rollouts.execution.RolloutMetrics;
import dev.attune.services.delivery.rollouts.execution.TransitionWriter;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.write.InstanceDelivery;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PreparedWrite;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Moves rollouts on by hand: the real coordinator and the real transactions, with instances that answer at once. */
public final class SteppedRollouts {
    private final KeyspaceClient reads;
    private final InstanceDirectory instances;
    private final Clock clock;
    private TransitionWriter writer;
    private BiFunction<Rollout, Transition, Transition> placement = (rollout, transition) -> transition;

    private BiPredicate<Long, String> refuses = (rollout, instance) -> false;
    private Runnable afterMove = () -> {};

    public SteppedRollouts(KeyspaceClient reads, InstanceDirectory instances, Audit audit, Clock clock) {
        this.instances = instances;
        this.reads = reads;
        this.clock = clock;
        this.writer =
                new TransitionWriter(reads, audit, clock, new RolloutMetrics(), record -> Set.of(), Optional.empty());
    }

    /** Lets some instances refuse the releases of some rollouts, which the condition gets as a number and an id. */
    public void refuseIf(BiPredicate<Long, String> condition) {
        refuses = condition;
    }

    public void afterEachMove(Runnable observer) {
        afterMove = observer;
    }

    /** Plans queued rollouts again when they start, as a node does. */
    public void startQueuedThrough(WritePipeline pipeline) {
        writer = new TransitionWriter(
                reads,
                new Audit(clock),
                clock,
                new RolloutMetrics(),
                record -> Set.of(),
                Optional.of(new QueuedStart(reads, pipeline)));
    }

    /** Keeps the instances whose canary rule overrides a rollout out of its stages, as the controller does. */
    public SteppedRollouts deferringOverridden() {
        placement = new Enrolment(reads, instances, MeasuredInstances.UNKNOWN)::deferOverridden;
        return this;
    }

    /**
     * Moves the rollouts of an environment on as far as they go now.
     *
     * @param silent instances that do not answer
     */
    public void settle(String environment, Set<String> silent) {
        boolean moved = true;
        while (moved) {
            moved = false;
            for (KeyValue each : range(Operation.Range.of(RolloutKeys.records(environment)))) {
                RolloutRecord record = RolloutRecordCodec.decodeRecord(each.value());
                if (record.phase().isEnd()) continue;
                moved |= answered(rollout(each), silent);
                Rollout rollout = rollout(each);
                Optional<Transition> next = Coordinator.step(rollout, around(record));
                if (next.isPresent())
                    moved |= writer.execute(rollout, placement.apply(rollout, next.get()), "rollout")
                            .succeeded();
                afterMove.run();
            }
        }
    }

    /** Returns a delivery that asks no instance, but ends the rollouts that an urgent write replaces. */
    public static InstanceDelivery createDelivery(Keyspace keyspace, Clock clock) {
        WriteEnding endings = new WriteEnding(new KeyspaceClient(keyspace), new Audit(clock));
        return new InstanceDelivery() {

            @Override
            public PreparedWrite prepare(StoreView view, DeliveryOrder order) {
                PlannedWrites writes = order.plan().toWrites();
                Transition.Part end = endings.planReplacement(view, order.plan(), writes, order.replaced());
                return new PreparedWrite(order.plan(), writes.with(end.compares(), end.writes()), DeliveryStatus.NONE);
            }
        };
    }

    /** Mounts the routes of rollouts, without the controller that would move them on. */
    public static void mountRoutes(RolloutParts parts, RouteTable table) {
        new RolloutRoutes(parts.rollouts()).mount(table);
    }

    /** What a judge says of the present step. */
    public void judge(String environment, long number, Judgement judgement, String reason) {
        RolloutRecord record = record(environment, number);
        run(Operation.Put.of(
                RolloutKeys.verdict(environment, number),
                RolloutRecordCodec.encode(new VerdictRecord(record.step(), judgement, 1, reason))));
    }

    /** Stores a verdict with its evidence, as the default guards do. The blame is null unless they stop the stage. */
    public void judge(
            String environment,
            long number,
            Judgement judgement,
            String reason,
            StageAssessment.@Nullable Blame blame) {
        RolloutRecord record = record(environment, number);
        var verdict = new VerdictRecord(record.step(), judgement, 1, reason);
        var evidence = new StageAssessment(
                record.step(),
                record.at().stage() + 1,
                verdict.result(),
                verdict.reason(),
                "",
                "",
                List.of(),
                null,
                blame);
        run(Operation.Put.of(RolloutKeys.evidence(environment, number, record.step()), Json.write(evidence)));
        judge(environment, number, judgement, reason);
    }

    public RolloutRecord record(String environment, long number) {
        return RolloutRecordCodec.decodeRecord(
                reads.one(RolloutKeys.record(environment, number), ReadLevel.LINEARIZABLE)
                        .orElseThrow()
                        .value());
    }

    private boolean answered(Rollout rollout, Set<String> silent) {
        RolloutRecord record = rollout.record();
        boolean any = false;
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            if (silent.contains(each.getKey().id())) continue;
            Optional<Directive.Kind> asked =
                    PhaseDirectives.of(record, each.getKey(), each.getValue().progress());
            if (asked.isEmpty()) continue;
            boolean refused = refuses.test(record.number(), each.getKey().id());
            InstanceState state = switch (asked.get()) {
                case PREPARE, DRY_RUN -> refused ? InstanceState.REJECTED : InstanceState.ACCEPTED;
                case STAGE -> InstanceState.PREPARED;
                case COMMIT, RESTART, CONFIRM -> refused ? InstanceState.FAILED : InstanceState.APPLIED;
                case ABORT, REVERT -> InstanceState.REVERTED;
            };
            run(Operation.Put.of(
                    RolloutKeys.instance(record.environment(), record.number(), each.getKey()),
                    RolloutRecordCodec.encode(new InstanceProgress(state, "", record.step(), clock.millis())
                            .withPlacement(each.getValue().progress().placement()))));
            any = true;
        }
        return any;
    }

    private Rollout rollout(KeyValue record) {
        RolloutRecord read = RolloutRecordCodec.decodeRecord(record.value());
        return Rollout.decode(
                record, range(Operation.Range.of(RolloutKeys.instances(read.environment(), read.number()))));
    }

    private CoordinatorInput around(RolloutRecord record) {
        SortedSet<InstanceRef> concerned = new TreeSet<>();
        for (var move : record.plan().files()) {
            String application = move.file().application();
            for (InstanceRecord each : instances
                    .listRecords(record.environment(), application, ReadLevel.LINEARIZABLE)
                    .value())
                concerned.add(new InstanceRef(application, each.spec().id()));
        }
        VerdictRecord verdict = reads.one(
                        RolloutKeys.verdict(record.environment(), record.number()), ReadLevel.LINEARIZABLE)
                .map(each -> RolloutRecordCodec.decodeVerdict(each.value()))
                .orElse(null);
        return new CoordinatorInput(
                concerned,
                Map.of(),
                Math.max(0, clock.millis() - record.times().phaseMillis()),
                clock.millis(),
                writer.readPointerStates(record),
                false,
                verdict);
    }

    private List<KeyValue> range(Operation.Range range) {
        return reads.found(range, ReadLevel.LINEARIZABLE).keyValues();
    }

    private void run(Operation write) {
        reads.run(new Operation.Txn(List.of(), List.of(write), List.of()));
    }
}
