package dev.attune.client.config;

import dev.attune.client.session.Session;
import dev.attune.client.session.Stream;
import dev.attune.client.signal.Signals;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.UpdateHeader;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One subscription: turns updates into snapshots, saves them and notifies listeners. The active snapshot is a single
 * reference, which is replaced under this object's lock and read without it.
 */
final class ConfigFeed extends Stream {
    private static final System.Logger LOG = System.getLogger(ConfigFeed.class.getName());

    private static final long REPORT_NANOS = 200_000_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Session session;
    private final InstanceSpec instance;
    private final List<String> files;
    private final Resources resources;
    private final SubscriptionRole role;
    private final ChangeListeners listeners = new ChangeListeners();
    private final UpdateDecoder decoder;
    private final Voting voting;
    private final RolloutPart rollouts;
    private final RestartPart restarts;
    private final AtomicInteger undecided = new AtomicInteger();
    private final Reporter reporter;
    private final WorkingCache working;
    private final Session.Ticking reporting = this::reportIfDue;
    private final AtomicReference<@Nullable Signals> signals = new AtomicReference<>();
    private final CountDownLatch answered = new CountDownLatch(1);
    private final AtomicReference<SnapshotStore.@Nullable Saved> toSave = new AtomicReference<>();
    private volatile ConfigSnapshot current;
    // The server's latest snapshot. The active one lags behind while this one is being validated or was rejected.
    private volatile ConfigSnapshot offered;
    private volatile long reportedNanos;
    private volatile @Nullable AttuneException failure;
    private volatile long failedNanos;
    private volatile SnapshotStore.@Nullable Saved pin;
    private boolean alarmed;
    private volatile boolean needsFiles;
    private volatile boolean closed;
    // Whether the process shuts down, and only observes meanwhile.
    private volatile boolean draining;
    private volatile @Nullable ConfigChange applying;
    private final DecisionQueue decisions;
    private volatile @Nullable RejectedUpdate vetoed;
    // The latest snapshot that was decided, unless all of it is active.
    private volatile @Nullable ConfigSnapshot rejected;
    // The latest change, if applying it failed. Only the listener thread uses it.
    private @Nullable ConfigChange failedChange;
    // Whether the latest change, which may be deferred, undoes a rollout. Only the listener thread uses it.
    private boolean undoing;
    // Set when another update follows the latest one with no directive between them. Only the session thread replaces
    // it.
    private AtomicBoolean superseded = new AtomicBoolean();
    private final AtomicLong applied = new AtomicLong();
    private final AtomicLong vetoes = new AtomicLong();

    /**
     * The resources that all subscriptions of a client share.
     *
     * @param listeners runs listeners one at a time
     * @param disk runs disk I/O
     */
    record Resources(
            Executor listeners,
            Executor disk,
            Clock clock,
            @Nullable SnapshotStore store,
            Layers layers,
            Duration signalInterval,
            DryRunLimiter dryRuns) {}

    ConfigFeed(Session session, InstanceSpec instance, List<String> files, Resources resources, SubscriptionRole role) {
        this.role = role;
        this.session = session;
        this.instance = instance;
        this.files = files;
        this.resources = resources;
        this.decoder = new UpdateDecoder(bytes -> session.credit(this, bytes));
        this.reporter = new Reporter(this::resumeReporting, role == SubscriptionRole.SUPERVISOR);
        this.working = new WorkingCache(resources.store());
        this.voting = new Voting(reporter.usage());
        this.decisions = new DecisionQueue(resources.listeners());
        this.current = ConfigSnapshot.none(instance, files, resources.layers());
        this.offered = current;
        this.restarts = new RestartPart(instance.canRestart(), role, reporter, decisions, this::applyDeferred);
        this.rollouts = new RolloutPart(
                voting,
                restarts,
                resources.dryRuns(),
                new RolloutPart.Subscription(
                        this::current,
                        this::findRejected,
                        this::clusterId,
                        this::say,
                        resources.disk(),
                        resources.store()));
        if (resources.store() != null) restoreStaged(resources.store());
        session.add(reporting);
    }

    private void restoreStaged(SnapshotStore store) {
        for (SnapshotStore.Staged each : store.staged(resources.clock().millis())) {
            SnapshotStore.Saved saved = each.saved();
            rollouts.restored(each, current.complete(saved.state(), ConfigSource.CENTRE, saved.savedMillis()));
        }
    }

    private void say(Answer answer) {
        // The statuses of the keys go with the receipt, so the node has them when the writer hears the outcome.
        if (Directive.Kind.COMMIT.takes(answer.kind())) sendStatus(session.nanoTime());
        session.say(this, id -> new ClientFrame.Answered(id, answer));
    }

    /** A supervisor hands whole files to its program, so it cannot hold single keys back. */
    private @Nullable ConfigSnapshot findRejected() {
        return role == SubscriptionRole.SUPERVISOR ? null : rejected;
    }

    InstanceSpec instance() {
        return instance;
    }

    Reporter reporter() {
        return reporter;
    }

    /** Returns the application's metrics. The first call starts reporting them. */
    Signals signals() {
        Signals present = signals.get();
        if (present != null) return present;
        Signals made = new Signals(
                (measurements, lines) -> session.say(this, id -> new ClientFrame.Measured(id, measurements, lines)),
                resources.listeners(),
                resources.signalInterval());
        signals.compareAndSet(null, made);
        resumeReporting();
        return Objects.requireNonNull(signals.get());
    }

    private void resumeReporting() {
        if (!closed) session.add(reporting);
    }

    private boolean hasNothingToSend() {
        return signals.get() == null && (role == SubscriptionRole.OBSERVER || !reporter.isDue());
    }

    private void reportIfDue(long nowNanos) {
        Signals notification = signals.get();
        if (notification != null) notification.tick(nowNanos);
        if (hasNothingToSend()) {
            session.remove(reporting);
            if (!hasNothingToSend()) resumeReporting();
        }
        sendStatus(nowNanos);
    }

    /** A status covers all files, so a burst of writes shares one. */
    private void sendStatus(long nowNanos) {
        if (role == SubscriptionRole.OBSERVER || !reporter.isDue() || nowNanos - reportedNanos < REPORT_NANOS) return;
        reportedNanos = nowNanos;
        session.say(this, reporter::take);
    }

    Config.Registration guard(ConfigGuard guard) {
        return voting.add(guard);
    }

    Config.Registration guard(ConfigGuard guard, ConfigGuard forDryRuns) {
        return voting.add(guard, forDryRuns);
    }

    Config.Registration participate(ConfigParticipant participant) {
        return voting.add(participant, current.source() == ConfigSource.NONE ? -1 : current.revision());
    }

    /** Pauses updates until the result is closed. Updates that arrive meanwhile are then processed in order. */
    Config.Registration hold() {
        return decisions.hold();
    }

    @Nullable RejectedUpdate vetoed() {
        return vetoed;
    }

    long applied() {
        return applied.get();
    }

    long vetoes() {
        return vetoes.get();
    }

    /** Returns how long the active snapshot may have been stale, in nanoseconds; 0 while the subscription is live. */
    long staleNanos() {
        ConfigSnapshot now = current;
        if (now.source() == ConfigSource.SNAPSHOT)
            return Math.max(1, resources.clock().millis() - now.receivedMillis()) * NANOS_PER_MILLI;
        if (failure != null) return Math.max(1, session.nanoTime() - failedNanos);
        return session.silentNanos();
    }

    ConfigSnapshot current() {
        return current;
    }

    ConfigSnapshot offered() {
        return offered;
    }

    /** Makes a first snapshot without files a failure, which no participant sees and no offline cache stores. */
    void requireFiles() {
        needsFiles = true;
    }

    /** The shared flags reach a misspelled application too, so they suffice only for a subscription to nothing but flags. */
    boolean lacksFiles(ConfigUpdate state) {
        boolean onlyFlags = files.equals(List.of(FlagSources.FILE));
        return state.files().stream()
                .noneMatch(each -> onlyFlags || !each.file().equals(FlagSources.SHARED_FILE));
    }

    /** Such an update is refused, and the offline cache is used. */
    private boolean isBehindCache(ConfigUpdate update) {
        SnapshotStore.Saved known = pin;
        return known != null
                && known.clusterId().equals(clusterId())
                && update.revision() < known.state().revision();
    }

    /** Returns whether there is a snapshot to start with. A supervisor may still reject it. */
    boolean hasSnapshot() {
        return (role == SubscriptionRole.SUPERVISOR ? offered : current).source() != ConfigSource.NONE;
    }

    CountDownLatch answered() {
        return answered;
    }

    @Nullable AttuneException failure() {
        AttuneException ended = failure;
        return ended != null ? ended : session.refusal().orElse(null);
    }

    /** Records the offline cache, so that updates with an older revision are refused (guarantee S5). */
    synchronized void pin(SnapshotStore.Saved saved) {
        pin = saved;
    }

    /** Activates the offline cache, unless the server has responded in the meantime. */
    synchronized void useLocalCopy() {
        SnapshotStore.Saved saved = pin;
        if (saved == null || offered.source() == ConfigSource.CENTRE) return;
        ConfigSnapshot cached = current.complete(saved.state(), ConfigSource.SNAPSHOT, saved.savedMillis());
        offered = cached;
        session.cluster().expect(saved.clusterId());
        if (role != SubscriptionRole.SUPERVISOR) {
            current = cached;
            return;
        }
        undecided.incrementAndGet();
        decisions.execute(() -> {
            Notification notification = decide(cached);
            if (notification != null) deliver(notification);
        });
    }

    @Override
    protected ClientFrame open(long streamId) {
        ConfigSnapshot now = offered;
        reporter.again();
        if (instance.canRestart()) decisions.execute(restarts::reconnected);
        // The new connection uses the current token. Sign the cache with it, because the next start has no other.
        SnapshotStore store = resources.store();
        if (store != null && store.isSignedWithFormer()) keep(pin);
        // A client on the offline cache requests the complete state, so that it gets a response even if nothing
        // changed.
        boolean whole = now.source() != ConfigSource.CENTRE || isRestored();
        long after = whole || draining || failure != null ? 0 : now.revision();
        List<Long> open = after > 0 ? now.openWrites().map(List::copyOf).orElse(null) : null;
        return new ClientFrame.Subscribe(streamId, instance, files, after, UpdateDecoder.WINDOW_BYTES, isVoter(), open);
    }

    /**
     * Observers and agents, which run on every host, let the session thread sleep. Applications need it awake to detect
     * a dead node quickly.
     */
    @Override
    protected boolean allowsIdle() {
        return role != SubscriptionRole.INSTANCE;
    }

    @Override
    protected boolean isVoter() {
        return role != SubscriptionRole.OBSERVER && !draining;
    }

    /** An application may serve requests for a long time yet, and must get a kill switch. A supervisor begins no further reload. */
    @Override
    protected void stopVoting() {
        session.close(this);
        draining = true;
        if (role == SubscriptionRole.INSTANCE && !closed) session.open(this);
    }

    @Override
    protected boolean isApplying() {
        return applying != null;
    }

    @Override
    protected void reportExit() {
        ConfigChange change = applying;
        if (change == null) return;
        rollouts.applied(change, true, "its process exited while applying the change", List.of());
        rollouts.reportFailures();
    }

    @Override
    protected boolean survivesRestore() {
        return true;
    }

    /** Returns whether the active values come from a cluster that the session's cluster was restored from. */
    private boolean isRestored() {
        SnapshotStore.Saved known = pin;
        return known != null && session.cluster().succeeds(known.clusterId());
    }

    @Override
    protected void received(ServerFrame frame) {
        if (frame instanceof ServerFrame.Directed directed) directed(directed);
        if (!(frame instanceof ServerFrame.Config config)) return;
        failure = null;
        ConfigSnapshot previous = offered;
        int bytes = config.encoded().size();
        ConfigUpdate update = decoder.readUpdate(config);
        if (needsFiles && previous.source() == ConfigSource.NONE && lacksFiles(update) && !isBehindCache(update)) {
            failure = new AttuneException(ErrorCode.NOT_FOUND, describeNoFiles());
            answered.countDown();
            return;
        }
        ConfigSnapshot next = accept(update, config.header());
        if (next == null) {
            decoder.processed(bytes);
            return;
        }
        // Without validators, an update becomes active immediately, unless an earlier one is still being validated.
        Optional<ConfigSnapshot> decided = rollouts.findDecided(current, next);
        boolean ask = decided.isEmpty()
                && (!voting.isEmpty() || voting.findMaskedKey(current, next).isPresent());
        boolean check = decisions.isHeld() || ask || undecided.get() > 0;
        Notification done = check ? null : putInForce(decided.orElse(next));
        if (check) undecided.incrementAndGet();
        // An update that brings an open write is applied alone, because its result is that write's receipt.
        boolean bringsWrite = !next.listWritesSince(previous).isEmpty();
        boolean partial = config.header() != null && config.header().partial();
        superseded.set(!bringsWrite);
        AtomicBoolean outdated = new AtomicBoolean();
        superseded = outdated;
        enqueue(true, () -> {
            try {
                if (partial) resetRevisions();
                if (check && !bringsWrite && outdated.get() && maySkip(next)) {
                    undecided.decrementAndGet();
                    return;
                }
                Notification notification = check ? decide(next) : done;
                if (notification != null && !closed) deliver(notification);
            } finally {
                next.openWrites().ifPresent(rollouts::retain);
                decoder.processed(bytes);
            }
        });
        // A supervisor may take long to decide, and may veto the first snapshot.
        if (role == SubscriptionRole.SUPERVISOR) answered.countDown();
    }

    /** Lets the next change through to the application, although its revision may be no higher than the active one. */
    private void resetRevisions() {
        listeners.resetRevisions();
        voting.resetRevisions();
    }

    /** Validation can be slow, so an instance that is behind skips to the newest update. It applies its first one, and all that it voted for. */
    private boolean maySkip(ConfigSnapshot next) {
        return !voting.isEmpty() && current.source() != ConfigSource.NONE && !rollouts.isDecided(current, next);
    }

    /** See {@link Config#retry}. */
    void retry() {
        undecided.incrementAndGet();
        decisions.execute(() -> {
            try {
                if (!closed) decideAgain();
            } finally {
                undecided.decrementAndGet();
            }
        });
    }

    private void decideAgain() {
        ConfigSnapshot next = rejected;
        ConfigChange failed = failedChange;
        if (next != null) {
            String reason = voting.ask(new ConfigChange(current, next));
            // The session thread activates an update that needs no vote, and may have been about to.
            if (rejected != next) return;
            if (reason.isEmpty()) deliver(putInForce(next));
            else recordVeto(next, reason);
        } else if (failed != null) {
            deliver(new Notification(
                    new ConfigChange(failed.before(), current),
                    false,
                    reporter.usage().advance()));
        }
    }

    private void directed(ServerFrame.Directed frame) {
        int bytes = frame.encoded().size();
        ConfigUpdate update = decoder.readProposal(frame);
        if (decisions.isHeld() && rollouts.abstainWhileStarting(frame.directive())) {
            decoder.processed(bytes);
            return;
        }
        superseded = new AtomicBoolean();
        ConfigSnapshot trial = null;
        if (update != null) {
            Optional<String> damage = UpdateValidator.findDamage(update);
            if (damage.isPresent()) {
                LOG.log(System.Logger.Level.ERROR, "update refused: " + damage.get());
                decoder.processed(bytes);
                return;
            }
            // Apply it to the snapshot that was offered when it arrived, because later ones may have another base.
            trial = offered.after(update, resources.clock().millis());
        }
        ConfigSnapshot wouldCome = trial;
        rollouts.queued(frame.directive(), trial);
        // If an update overtook the vote, the validators would see a proposal that reverses that update.
        boolean holdsUpdates = trial != null && (!voting.isEmpty() || rejected != null);
        if (holdsUpdates) undecided.incrementAndGet();
        Directive.Kind kind = frame.directive().kind();
        enqueue(kind != Directive.Kind.DRY_RUN && kind != Directive.Kind.ABORT, () -> {
            try {
                if (!closed) rollouts.directed(frame.directive(), wouldCome);
            } finally {
                if (holdsUpdates) undecided.decrementAndGet();
                decoder.processed(bytes);
            }
        });
    }

    private void enqueue(boolean urgent, Runnable decision) {
        if (urgent) decisions.executeUrgently(decision, resources.dryRuns());
        else decisions.execute(decision);
    }

    boolean isDryRunCancelled() {
        return resources.dryRuns().shouldStop();
    }

    private @Nullable Notification decide(ConfigSnapshot next) {
        try {
            return checkAndActivate(next);
        } finally {
            // Decrement last: a later update must not become active while this one is being validated.
            undecided.decrementAndGet();
        }
    }

    private @Nullable Notification checkAndActivate(ConfigSnapshot next) {
        UpdateVerdict verdict = rollouts.findDecided(current, next)
                .map(decided -> new UpdateVerdict(decided, ""))
                .orElseGet(() -> judge(next));
        if (verdict.isAccepted()) return putInForce(verdict.state());
        String reason = verdict.reason();
        LOG.log(System.Logger.Level.WARNING, "revision " + next.revision() + " was rejected: " + reason);
        SnapshotStore.Saved lastWorking = findLastWorking(next);
        if (lastWorking != null) {
            Notification notification = checkAndActivate(
                    current.complete(lastWorking.state(), ConfigSource.SNAPSHOT, lastWorking.savedMillis()));
            if (notification != null) deliver(notification);
        }
        recordVeto(next, reason);
        vetoes.incrementAndGet();
        return null;
    }

    private void recordVeto(ConfigSnapshot next, String reason) {
        rejected = next;
        ConfigChange change = new ConfigChange(current, next);
        Map<String, Long> releases = reporter.recordVeto(change, reason);
        rollouts.vetoed(change, reason);
        vetoed = new RejectedUpdate(
                next.revision(), releases, reason, resources.clock().millis());
    }

    private UpdateVerdict judge(ConfigSnapshot next) {
        boolean mayHaveFailed = findLastWorking(next) != null
                || (role == SubscriptionRole.SUPERVISOR && current.source() == ConfigSource.SNAPSHOT);
        Optional<String> failed = mayHaveFailed ? working.findEarlierFailure(next, clusterId()) : Optional.empty();
        return failed.map(reason -> new UpdateVerdict(next, reason))
                .orElseGet(() -> UpdateVerdict.of(current, findRejected(), next, voting::ask));
    }

    /** Returns the cached state that a supervisor starts with if it rejects the first snapshot of the server. */
    private SnapshotStore.@Nullable Saved findLastWorking(ConfigSnapshot next) {
        SnapshotStore.Saved saved = pin;
        boolean first = current.source() == ConfigSource.NONE && next.source() == ConfigSource.CENTRE;
        boolean usable = saved != null && saved.clusterId().equals(clusterId());
        return role == SubscriptionRole.SUPERVISOR && first && usable ? saved : null;
    }

    private String clusterId() {
        return String.valueOf(session.clusterId());
    }

    private synchronized Notification putInForce(ConfigSnapshot next) {
        ConfigSnapshot before = current;
        boolean back = rollouts.isWayBack(next);
        long generation = reporter.usage().advance();
        current = next;
        rollouts.inForce(before, next);
        boolean whole = next.heldBack().isEmpty();
        if (whole) vetoed = null;
        rejected = whole ? null : next.holdBack(HeldBack.NOTHING);
        if (next.source() == ConfigSource.CENTRE) {
            if (isRestored()) resetRevisions();
            // The offline cache stays at the last state that had no rejected value.
            if (whole)
                pin = new SnapshotStore.Saved(
                        String.valueOf(session.clusterId()), next.receivedMillis(), next.toUpdate());
            if (before.source() != ConfigSource.CENTRE && next.isEmpty())
                LOG.log(System.Logger.Level.WARNING, describeNoFiles());
            applied.incrementAndGet();
            // A supervisor counts as answered when its decision is queued, and caches only what it has applied.
            if (role != SubscriptionRole.SUPERVISOR) {
                answered.countDown();
                if (whole) keep(pin);
            }
        }
        return new Notification(new ConfigChange(before, next), back, generation);
    }

    /** A misspelled name looks like an application that has no configuration yet. */
    private String describeNoFiles() {
        return "the server has " + (files.isEmpty() ? "no file" : "none of the files " + files) + " for application "
                + instance.application() + " in environment " + instance.environment()
                + "; check these names, or store a first file with 'attune put'";
    }

    /**
     * A change that the application is to be notified of.
     *
     * @param back whether it undoes a rollout
     * @param generation see {@link KeyUsage#advance}
     */
    private record Notification(ConfigChange change, boolean back, long generation) {}

    /** Returns the snapshot after an update, or null if the update is refused. A refusal is reported to the server like a veto. */
    private synchronized @Nullable ConfigSnapshot accept(ConfigUpdate update, @Nullable UpdateHeader header) {
        String refusal = UpdateValidator.findDamage(update)
                .or(() ->
                        UpdateValidator.findConflict(update, clusterId(), offered.source(), isRestored() ? null : pin))
                .map(reason -> "update refused: " + reason)
                .orElse("");
        if (!refusal.isEmpty() && !alarmed) LOG.log(System.Logger.Level.ERROR, refusal);
        alarmed = !refusal.isEmpty();
        rollouts.recordRefusal(refusal, offered.source() != ConfigSource.CENTRE);
        if (alarmed) {
            reporter.recordRefusal(update, refusal);
            return null;
        }
        ConfigSnapshot next = offered.after(update, header, resources.clock().millis());
        offered = next;
        return next;
    }

    private void keep(SnapshotStore.@Nullable Saved saved) {
        if (saved != null && resources.store() != null && toSave.getAndSet(saved) == null)
            resources.disk().execute(this::save);
    }

    private void save() {
        SnapshotStore.Saved saved = toSave.getAndSet(null);
        SnapshotStore store = resources.store();
        if (saved == null || store == null) return;
        try {
            store.save(saved);
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "configuration not saved locally", e);
        }
    }

    private void deliver(Notification notification) {
        ConfigChange change = restarts.takeWithDeferred(notification.change);
        undoing = notification.back;
        if (isOpen() && restarts.defer(change, rollouts.isDecided(change.before(), change.after()))) return;
        applyAndReport(new Notification(change, notification.back, notification.generation));
    }

    private void applyDeferred(ConfigChange change) {
        // The rollback of one write must not spare another its checks.
        boolean back =
                undoing && change.after().listWritesSince(change.before()).isEmpty();
        if (!closed)
            applyAndReport(new Notification(change, back, reporter.usage().advance()));
    }

    /** See {@link Config#onRestart}. */
    void onRestart(Duration minUptime, Runnable shutdown, @Nullable RestartCheck check) {
        restarts.enable(minUptime, shutdown, check, this::maskValues, rollouts::ready);
    }

    private String maskValues(String message) {
        return new ConfigChange(ConfigSnapshot.none(instance, files, resources.layers()), current).maskValues(message);
    }

    boolean isRestartPlanned() {
        return rollouts.isVotingOnRestart();
    }

    /** See {@link Config#reportStartFailure}. */
    boolean reportStartFailure(Throwable failure) {
        if (closed || !isOpen()) return false;

        return session.submit(new StartFailureCall(instance, current, maskValues(StartFailureCall.describe(failure))))
                .join();
    }

    /** Notifies the application, and only then reports: "applied" must not precede a failure to apply. */
    private void applyAndReport(Notification notification) {
        ConfigChange change = notification.change;
        ApplyResult result = new ApplyResult(change);
        boolean changed = !change.changedFiles().isEmpty();
        boolean starts = role == SubscriptionRole.SUPERVISOR && change.before().source() == ConfigSource.NONE;
        applying = change;
        if (changed || starts) {
            voting.apply(change, notification.back, result);
            failedChange = result.failure().isEmpty() ? null : change;
        }
        if (role == SubscriptionRole.INSTANCE)
            working.discardIfFailed(
                    change, clusterId(), !result.failure().isEmpty() || voting.omitsFailedValues(), resources.disk());
        if (changed) listeners.notifyAll(change, result);
        applying = null;
        if (role == SubscriptionRole.SUPERVISOR) working.record(change, clusterId(), result.failure());
        List<KeyStatus> statuses = reporter.recordApplied(change, result, notification.generation);
        rollouts.applied(change, changed, result.failure(), statuses);
    }

    Config.Registration add(ConfigListener listener, @Nullable String key) {
        return listeners.add(listener, key, current.revision());
    }

    /** For example, the node lacks an encryption key, or the files are too large for its heap. */
    @Override
    protected boolean recoversFrom(ErrorCode code) {
        return code == ErrorCode.FAILED_PRECONDITION || code == ErrorCode.TOO_LARGE;
    }

    @Override
    protected void ended(ServerFrame.Cancelled frame) {
        AttuneException previous = failure;
        if (previous == null) failedNanos = session.nanoTime();
        failure = new AttuneException(frame.code(), frame.message());
        // A start that is still waiting reports the failure itself.
        boolean reported = answered.getCount() > 0 && (needsFiles ? !hasSnapshot() : role != SubscriptionRole.INSTANCE);
        answered.countDown();
        if (!reported && (previous == null || previous.code() != frame.code()))
            LOG.log(System.Logger.Level.ERROR, "subscription ended: " + frame.code() + ": " + frame.message());
    }

    void finishAndClose() {
        if (closed) return;
        decisions.stop();
        rollouts.reportFailures();
        close();
    }

    void close() {
        closed = true;
        session.remove(reporting);
        session.close(this);
    }
}
