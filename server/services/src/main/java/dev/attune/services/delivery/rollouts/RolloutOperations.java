package dev.attune.services.delivery.rollouts;

import dev.attune.api.rollouts.StageAssessment;
import dev.attune.config.change.Change;
import dev.attune.config.instance.FleetView;
import dev.attune.config.release.AuthorPermissions;
import dev.attune.config.release.Cohort;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.TxnAttachments;
import dev.attune.http.Json;
import dev.attune.http.Preconditions;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.coordinate.Coordinator;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.rollouts.execution.Enrolment;
import dev.attune.services.delivery.rollouts.execution.RolloutSizes;
import dev.attune.services.delivery.rollouts.execution.TransitionWriter;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.outcomes.RolloutHistory;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.notify.delivery.NotificationKeys;
import dev.attune.services.notify.delivery.RolloutWebhook;
import dev.attune.services.write.SubmittedWrite;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.course.IncidentRepair;
import dev.attune.services.write.course.RequiredChecks;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.WriteRecords;
import dev.attune.services.write.warnings.WriteChecks;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Starts, reads and controls rollouts, without checking permissions. Any node can serve any call. Blocks. */
public final class RolloutOperations {
    // The pointer of each file lists the instances of a stage, and one transaction moves all pointers.
    private static final int FILES_TIMES_INSTANCES_MAX = 1_000_000;

    private final KeyspaceClient reads;
    private final Transactions transactions;
    private final WritePipeline pipeline;
    private final Audit audit;
    private final Clock clock;
    private final TransitionWriter writer;
    private final Dependencies dependencies;
    private final RolloutWatcher watcher;

    /** The other parts of the node that the operations use. */
    record Dependencies(
            Enrolment enrolment, Executor workers, GuardCheck guards, MemoryPool memory, RolloutIndexCache index) {}

    RolloutOperations(
            KeyspaceClient reads,
            WritePipeline pipeline,
            Audit audit,
            Clock clock,
            TransitionWriter writer,
            Dependencies dependencies) {
        this.reads = reads;
        this.transactions = new Transactions(reads);
        this.pipeline = pipeline;
        this.audit = audit;
        this.clock = clock;
        this.writer = writer;
        this.dependencies = dependencies;
        this.watcher = new RolloutWatcher(reads);
    }

    /**
     * Writes the releases and the rollout in one transaction; the leader does the rest. Fails with {@code
     * FAILED_PRECONDITION} when nothing would change, or when another rollout moves a file and the request does not say
     * otherwise.
     */
    public RolloutRecord start(String environment, RolloutRequest request, RolloutRequest.Source source, String who) {
        return start(environment, request, source, who, null);
    }

    /** Starts a rollout of contents from a request, which may copy only the secrets that these permissions allow. */
    RolloutRecord start(
            String environment,
            RolloutRequest request,
            RolloutRequest.Source source,
            String who,
            @Nullable AuthorPermissions permissions) {
        RolloutWebhook.checkUrl(request.webhook());
        RolloutWebhook.requirePermitted(reads, request.webhook());
        Set<Guarded> checked = new HashSet<>();
        Started started = transactions.run(view -> {
            RolloutRequest.Load load = source.load();
            ReleaseMetadata metadata = new ReleaseMetadata(
                            who, request.message(), clock.millis(), ReleaseMetadata.ANY_BASE)
                    .withPermissions(permissions)
                    .withExemptions(load.intended() ? Set.of(Exemption.INTENDED) : Set.of());
            Batch batch =
                    new Batch(load.items(), metadata, load.change().isEmpty() ? Clearance.ROLLOUT : Clearance.FULL);
            DeliveryRequest.Kind kind = request.taken() == RolloutRequest.Taken.REFUSE
                    ? DeliveryRequest.Kind.ROLLOUT
                    : DeliveryRequest.Kind.ROLLOUT_OF_FILES;
            SubmittedWrite write = pipeline.submit(view, batch, new DeliveryRequest(kind, null, load.change()));
            ReleaseGate.AdmittedPlan plan = write.plan();
            RestartPlan restarts = request.restarts();
            if (restarts != null && restarts.isRequested())
                dependencies.enrolment.requireRestartable(
                        plan.files().stream().map(FileSnapshot::file).toList());
            RolloutRequest chosen = applyPolicy(request, plan);
            checkGuards(environment, load, chosen.guards(), checked);
            Set<Long> awaited = request.taken() == RolloutRequest.Taken.REFUSE ? Set.of() : plan.findRunningRollouts();
            if (request.choice() == RolloutRequest.Choice.GIVEN)
                load = auditOverride(environment, request, plan, load, who);
            return new Started(startChecked(view, write, chosen, load, !awaited.isEmpty()), awaited);
        });
        // Only now is it certain that another rollout takes over.
        if (request.taken() == RolloutRequest.Taken.OVERRIDE)
            started.awaited.forEach(each -> override(started.record, each));
        return started.record;
    }

    /** Starts a rollout with its {@link RequiredChecks}. A test replaces a strategy without stages, and precedes the stages of any other. */
    private RolloutRecord startChecked(
            StoreView view, SubmittedWrite write, RolloutRequest request, RolloutRequest.Load load, boolean queued) {
        ReleaseGate.AdmittedPlan plan = write.plan();
        boolean staged = request.strategy() instanceof Strategy.Progressive;
        boolean waits = queued && request.taken() == RolloutRequest.Taken.QUEUE;
        RolloutRequest full = RestartDefaults.apply(reads, plan.environment(), request);
        RestartPlan restarts = Objects.requireNonNull(full.restarts());
        return write.startRollout(request.toAgreement(), staged, waits, restarts, (order, test) -> {
            pipeline.checks().runBeforeStart(plan);
            RolloutRequest.Load all = load;
            if (order.repair() != null)
                for (Operation each : order.repair().announce(plan, audit)) all = all.with(number -> each);
            test.ifPresent(IncidentRepair::noteTest);
            if (test.isPresent() && staged)
                all = all.with(number -> WriteRollouts.markFirstStage(plan.environment(), number));
            RolloutRequest tested = test.map(each -> staged ? full.startingWith(each) : full.asTest(each))
                    .orElse(full);
            return commit(view, plan.environment(), plan, tested, all, order.checks(), queued);
        });
    }

    /** See {@link WriteChecks#runAfterStart}. */
    void checkStarted(RolloutRecord record) {
        pipeline.checks().runAfterStart(record);
    }

    /** A new rollout, and the running ones that it waits for. */
    private record Started(RolloutRecord record, Set<Long> awaited) {}

    /** Adds an audit record to the load if the strategy of the request replaces that of a rollout policy. */
    private RolloutRequest.Load auditOverride(
            String environment,
            RolloutRequest request,
            ReleaseGate.AdmittedPlan plan,
            RolloutRequest.Load load,
            String who) {
        Optional<String> policy = plan.describePolicy();
        if (policy.isEmpty()) return load;
        String detail = "strategy " + RolloutJson.toName(request.strategy()) + " overrides " + policy.get();
        return load.with(number -> audit.record(who, "policy.override", environment + "/rollout " + number, detail));
    }

    /** Stores the releases and their rollout, which a queued rollout does without locking the files. */
    private RolloutRecord commit(
            StoreView view,
            String environment,
            ReleaseGate.AdmittedPlan plan,
            RolloutRequest request,
            RolloutRequest.Load load,
            RequiredChecks checks,
            boolean queued) {
        ReleaseMetadata metadata = plan.metadata();
        // The guards of two staged rollouts could not tell whose canaries are worse.
        if (!queued && request.strategy() instanceof Strategy.Progressive)
            for (FileSnapshot each : plan.files())
                each.pointer().ifPresent(pointer -> FilePlanner.requireFree(each.file(), pointer));
        RolloutCounter counter = RolloutCounter.read(view, environment);
        long number = counter.next();
        PlannedWrites writes = plan.toWrites(queued ? ReleaseMetadata.WAITING : number);
        List<FileMove> moves = writes.listMoves();
        if (moves.isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "Nothing to roll out: the texts are current already.");
        RolloutPlan what = new RolloutPlan(
                moves,
                request.strategy(),
                metadata.author(),
                request.message(),
                request.webhook(),
                request.lostAfterMillis(),
                load.change(),
                Objects.requireNonNullElse(request.restarts(), RestartPlan.DEFAULT));
        RolloutRecord record =
                !queued && what.strategy() instanceof Strategy.Progressive && metadata.kind() != ReleaseKind.TUNING
                        ? RolloutRecord.createdToVote(number, what, metadata.timeMillis())
                        : RolloutRecord.created(
                                number, what, queued ? Phase.QUEUED : Phase.PENDING, metadata.timeMillis());
        // The node counts all rollouts as one large amount, so the reserve for small amounts would never run out.
        dependencies.memory.requireRoom(MemoryPool.SMALL_BYTES + RolloutSizes.estimateRecord(record));
        requireStagesFit(record);
        Operation.Txn txn = txn(record, writes, load, request.guards(), counter, checks);
        view.commit(txn.compares(), txn.then());
        return record;
    }

    private RolloutRequest applyPolicy(RolloutRequest request, ReleaseGate.AdmittedPlan plan) {
        if (request.choice() == RolloutRequest.Choice.GIVEN) return request;
        Optional<PolicyRollout> found = plan.findPolicy();
        found.ifPresent(PolicyRollout::requireGuards);
        if (found.isPresent()) return request.by(found.get());
        if (request.choice() == RolloutRequest.Choice.POLICY_OR_GIVEN) return request;
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "strategy: policy, and no rollout policy names a key that is changed (expected: another strategy)");
    }

    /** Starts the rollout of a tuning policy, which has already obeyed the rules of the environment. Fails with {@code CONFLICT} if what it read has changed. */
    public RolloutRecord startByPolicy(
            String environment, RolloutRequest request, RolloutRequest.Load load, String who) {
        return transactions.runOnce(view -> {
            ReleaseMetadata metadata =
                    new ReleaseMetadata(who, request.message(), clock.millis(), ReleaseMetadata.ANY_BASE).byPolicy();
            DeliveryRequest.Kind kind = request.strategy() instanceof Strategy.Progressive
                    ? DeliveryRequest.Kind.ROLLOUT_OF_FILES
                    : DeliveryRequest.Kind.ROLLOUT_OF_KEYS;
            Batch batch = new Batch(load.items(), metadata, Clearance.FULL);
            ReleaseGate.AdmittedPlan plan =
                    pipeline.submit(view, batch, DeliveryRequest.of(kind)).plan();
            Set<Long> running = plan.findRunningRollouts();
            if (!running.isEmpty())
                throw new AttuneException(ErrorCode.CONFLICT, "Rollout " + running + " moves the file already.");
            return commit(view, environment, plan, request, load, RequiredChecks.CANNOT_WAIT, false);
        });
    }

    private record Guarded(Set<String> applications, String guards) {}

    /** @param checked what earlier attempts have checked. The check is slow, and the rollouts of an environment compete for the next number */
    private void checkGuards(String environment, RolloutRequest.Load load, String text, Set<Guarded> checked) {
        if (text.isEmpty()) return;
        Set<String> applications = new TreeSet<>();
        load.items().forEach(each -> applications.add(each.file().application()));
        Guarded guarded = new Guarded(applications, text);
        if (!checked.contains(guarded)) dependencies.guards.check(environment, applications, text);
        checked.add(guarded);
    }

    /**
     * Validates a rollout that starts later, and makes the leader retain the metrics of its guards. Fails with {@code
     * INVALID_ARGUMENT} if it can never start. Otherwise returns why its guards cannot be evaluated yet, or an empty string.
     */
    public String prepare(String environment, Collection<String> applications, RolloutRequest request) {
        RolloutWebhook.checkUrl(request.webhook());
        if (request.guards().isEmpty()) return "";
        try {
            dependencies.guards.check(environment, applications, request.guards());
            return "";
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            return String.valueOf(e.getMessage());
        }
    }

    private void override(RolloutRecord successor, long number) {
        try {
            command(
                    successor.environment(),
                    number,
                    new RolloutControl(
                            RolloutControl.Kind.ABORT,
                            successor.plan().author(),
                            "overridden by another rollout",
                            StopCause.OVERRIDE));
        } catch (AttuneException e) {
            // The rollout has ended, or is already rolling back.
            if (e.code() == ErrorCode.FAILED_PRECONDITION) return;
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Rollout " + successor.number() + " is queued, but rollout " + number + " could not be stopped: "
                            + e.getMessage() + " Run: attune rollout abort " + successor.environment() + " " + number,
                    e);
        }
    }

    private void requireStagesFit(RolloutRecord record) {
        int files = record.plan().files().size();
        int instancesMax = FILES_TIMES_INSTANCES_MAX / files;
        if (instancesMax >= Cohort.SIZE_MAX || !(record.plan().strategy() instanceof Strategy.Progressive)) return;
        long instances = dependencies.enrolment.countAffected(record);
        if (instances > instancesMax)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "A staged rollout of " + files + " files can reach " + instancesMax
                            + " instances, and this one affects " + instances
                            + ". Use the strategy atomic, or release fewer files at once.");
    }

    private Operation.Txn txn(
            RolloutRecord record,
            PlannedWrites planned,
            RolloutRequest.Load load,
            String guards,
            RolloutCounter counter,
            RequiredChecks checks) {
        String environment = record.environment();
        Set<Compare> compares = new LinkedHashSet<>(planned.conditions());
        TxnAttachments attachments = load.attachments().apply(record.number());
        compares.addAll(attachments.compares());
        compares.add(counter.unchanged());
        List<Operation> writes = new ArrayList<>(planned.operations());
        writes.addAll(attachments.operations());
        writes.addAll(counter.store(record));
        if (!record.plan().webhook().isEmpty()) writes.add(NotificationKeys.startCollecting());
        if (!guards.isEmpty())
            writes.add(Operation.Put.of(RolloutKeys.guards(environment, record.number()), Bytes.utf8(guards)));
        writes.add(audit.record(
                record.plan().author(),
                "rollout.start",
                environment + "/rollout " + record.number(),
                record.plan().message()));
        writes.addAll(audit.recordFiles(record.plan().author(), record, "started"));
        return new Operation.Txn(
                List.copyOf(compares), WriteRecords.attachRollout(writes, record, planned.moves(), checks), List.of());
    }

    /** Returns a rollout with its targets. Fails with {@code NOT_FOUND}. */
    public Rollout get(String environment, long number) {
        KeyspaceClient.Found record = stored(environment, number);
        Operation.Range targets =
                Operation.Range.of(RolloutKeys.instances(environment, number)).atRevision(record.revision());
        KeyspaceClient.Found read = reads.found(targets, ReadLevel.atLeast(record.revision()));
        return Rollout.decode(record.keyValues().get(0), read.keyValues());
    }

    /** Returns the write of a rollout that was just read or stored on this node. */
    DeliveredWrite readWrite(RolloutRecord record) {
        return transactions.read(ReadLevel.STALE, view -> DeliveredWrite.read(view, record));
    }

    /** Returns the guard assessments of a rollout's stages, ordered by step. */
    List<StageAssessment> evidence(RolloutRecord record) {
        return reads.range(RolloutKeys.evidence(record.environment(), record.number()), ReadLevel.STALE).stream()
                .map(each -> Json.readLeniently(Json.tree(each.value()), StageAssessment.class))
                .toList();
    }

    /** Completes when a rollout has passed the step {@code after} or has ended, or when the time is over. */
    public CompletableFuture<Void> awaitStep(String environment, long number, long after, long millis) {
        if (millis <= 0) return CompletableFuture.completedFuture(null);
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        Operation.Range key = Operation.Range.of(KeyRange.key(RolloutKeys.record(environment, number)));
        return reads.async().found(key, ReadLevel.LINEARIZABLE).thenCompose(found -> {
            if (found.keyValues().isEmpty()) throw notFound(environment, number);
            RolloutRecord record =
                    RolloutRecordCodec.decodeRecord(found.keyValues().get(0).value());
            if (record.phase().isEnd() || record.step() > after) return CompletableFuture.completedFuture(null);
            return watcher.watchNextChange(
                            new RolloutId(environment, number), found.revision(), endNanos - System.nanoTime())
                    .thenComposeAsync(
                            changed -> awaitStep(
                                    environment,
                                    number,
                                    after,
                                    TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime())),
                            dependencies.workers);
        });
    }

    /** Reads a rollout's record. Fails with {@code NOT_FOUND}. */
    private KeyspaceClient.Found stored(String environment, long number) {
        Operation.Range record = Operation.Range.of(KeyRange.key(RolloutKeys.record(environment, Math.max(1, number))));
        KeyspaceClient.Found found = reads.found(record, ReadLevel.LINEARIZABLE);
        if (found.keyValues().isEmpty()) throw notFound(environment, number);
        return found;
    }

    private static AttuneException notFound(String environment, long number) {
        return new AttuneException(ErrorCode.NOT_FOUND, "There is no rollout " + number + " in " + environment + ".");
    }

    /** Returns the rollouts of an environment, newest first. */
    public RolloutHistory list(String environment) {
        return dependencies.index.list(environment, ReadLevel.LINEARIZABLE);
    }

    /** Returns the affected instances that do not vote, because they do not understand directives. */
    public FleetView<Set<InstanceRef>> silent(RolloutRecord record) {
        return dependencies.enrolment.silent(record);
    }

    /** Fails with {@code PERMISSION_DENIED} if the caller wrote the approved change of a rollout, whose stages are part of the approval. */
    void checkAdvance(RolloutRecord record, String who) {
        if (record.plan().change().isEmpty()) return;
        boolean own = reads.one(Change.key(record.environment(), record.plan().change()), ReadLevel.LINEARIZABLE)
                .map(stored -> Change.decode(stored.value()))
                .filter(change -> !change.approvers().isEmpty() && change.isWrittenBy(who))
                .isPresent();
        if (own)
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    "The author may not skip an approved stage (expected: somebody else).");
    }

    /** Pauses, resumes, advances or aborts a rollout, and returns its new state. */
    public RolloutRecord command(String environment, long number, RolloutControl command) {
        return transactions.run(view -> {
            Rollout rollout = get(environment, number);
            Preconditions.require(Long.toString(rollout.record().step()));
            Transition transition = Coordinator.command(rollout, command, clock.millis());
            if (writer.execute(rollout, transition, command.author()).succeeded()
                    && transition instanceof Transition.Move move) return move.next();
            throw view.outdated();
        });
    }
}
