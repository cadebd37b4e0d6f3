package dev.attune.rollout.agent;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.ClientSentences;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.ActiveRollouts;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.rules.Departure;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.rollout.rules.FleetTally;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Connects a node's subscriptions to the stored rollouts. The host maintains the {@link ActiveRollouts}, and reports
 * each change to them and each subscription event. It then sends the directives that {@link #due} returns, and stores
 * the writes that {@link #writes} returns. Not thread-safe.
 */
public final class Agent {
    private static final int FULL_REASONS = 2;
    private static final int SHORT_REASON = 100;
    // The leader may make an instance a target because of a poll from just before its stop.
    private static final long ENROLMENT_MILLIS = 10_000;
    private static final long HANDOVER_MILLIS = 2_000;

    private final ActiveRollouts rollouts;
    private final Map<Long, Subscription> subscriptions = new LinkedHashMap<>();
    private final Map<Name, Local> byInstance = new LinkedHashMap<>();
    private final List<Local> toAsk = new ArrayList<>();
    private final List<Local> toWrite = new ArrayList<>();
    // The writes already returned to the host, so that none is returned twice.
    private final Map<RolloutId, Map<InstanceRef, InstanceWrite>> returned = new TreeMap<>();

    // Failed starts and last reports of a failure that are not stored yet. They outlive the subscription of the failed
    // process.
    private final Map<RolloutId, Map<InstanceRef, String>> failures = new TreeMap<>();
    // Orderly stops that are not stored yet.
    private final Map<RolloutId, Map<InstanceRef, Stop>> stops = new TreeMap<>();
    // The numbers of starts that are not stored yet.
    private final Map<RolloutId, Map<InstanceRef, Integer>> starts = new TreeMap<>();
    // The times of the latest orderly stops, the oldest first.
    private final Map<Name, Long> recentStops = new LinkedHashMap<>();

    public Agent(ActiveRollouts rollouts) {
        this.rollouts = rollouts;
    }

    /** Records that a process of an instance could not start. It fails in the rollouts whose release it had. */
    public void startFailed(String environment, InstanceRef instance, String cause) {
        for (RolloutId id : rollouts.all().keySet())
            if (id.environment().equals(environment))
                failures.computeIfAbsent(id, none -> new TreeMap<>()).put(instance, "it failed to start: " + cause);
    }

    /** Handles a change of this key. Call it after the change was applied to the active rollouts. */
    public void changed(RolloutKeys.Address address) {
        RolloutId id = address.rollout();
        if (address instanceof RolloutKeys.Address.OfInstance target) {
            countEarlierStart(id, target.instance());
            touch(id.environment(), target.instance());
        }
        if (!(address instanceof RolloutKeys.Address.OfRecord)) return;
        returned.remove(id);
        failures.remove(id);
        Rollout rollout = rollouts.find(id);
        if (rollout != null
                && rollout.record().phase() == Phase.PENDING
                && rollout.record().kind() == RolloutKind.PUBLISHED_WRITE) adoptRecentStops(id, rollout.record());
        if (rollout == null) stops.remove(id);
        if (rollout == null) starts.remove(id);
        if (rollout == null) for (Subscription each : subscriptions.values()) each.conversations.remove(id);
        else for (InstanceRef each : rollout.targets().keySet()) touch(id.environment(), each);
    }

    /** A process with a new id becomes a target only after it has started with the release. */
    private void countEarlierStart(RolloutId id, InstanceRef instance) {
        Rollout rollout = rollouts.find(id);
        Local local = byInstance.get(new Name(id.environment(), instance));
        Target target = rollouts.findTarget(id, instance);
        if (rollout == null
                || local == null
                || target == null
                || target.progress().starts() > 0) return;
        if (!(target.progress().isNewcomer() || FleetRules.lacksCanary(rollout))) return;
        if (local.hasStartedInStep(rollout))
            starts.computeIfAbsent(id, none -> new TreeMap<>()).putIfAbsent(instance, 1);
    }

    /** A voter may have stopped after the last tally of a write, but before this node has seen its rollout. */
    private void adoptRecentStops(RolloutId id, RolloutRecord record) {
        recentStops.forEach((name, millis) -> {
            if (name.environment.equals(id.environment()) && record.times().createdMillis() - millis < HANDOVER_MILLIS)
                stops.computeIfAbsent(id, none -> new TreeMap<>())
                        .putIfAbsent(name.instance, new Stop(Departure.STOPPED, millis, true));
        });
    }

    /**
     * Adds a subscription. An instance may have several.
     *
     * @param subscription an id that is unique on this node
     */
    public void subscribed(long subscription, String environment, InstanceRef instance, ClientTraits traits) {
        Local local = byInstance.computeIfAbsent(new Name(environment, instance), Local::new);
        Subscription added = new Subscription(subscription, local, traits, rollouts.revision());
        if (subscriptions.put(subscription, added) != null)
            throw new IllegalStateException("subscription: " + subscription + " twice");
        local.subscriptions.add(added);

        stops.forEach((id, unstored) -> {
            // The stop of a target is still stored, so that the new process is not taken for a crash of the old one.
            if (id.environment().equals(environment) && !isTarget(id, instance))
                unstored.computeIfPresent(instance, (same, stop) -> stop.beforeEnrolment ? stop : null);
        });
        if (traits.newProcess())
            added.startedWithRelease = countStart(environment, instance, known -> Math.max(1, known));
        touch(local);
    }

    /** Records that a subscription for which {@link #unsubscribed} returned true was not closed on purpose. */
    public void killed(String environment, InstanceRef instance) {
        countStart(environment, instance, known -> known == 0 ? 0 : known + 1);
    }

    /** Returns whether a rollout counts the starts of the instance. */
    private boolean countStart(String environment, InstanceRef instance, IntUnaryOperator next) {
        boolean counted = false;
        for (Map.Entry<RolloutId, Rollout> each : rollouts.all().entrySet()) {
            Target target = each.getValue().targets().get(instance);
            if (target == null
                    || !each.getKey().environment().equals(environment)
                    || !RestartDirectives.countsStart(each.getValue().record(), instance, target.progress())) continue;
            Map<InstanceRef, Integer> unstored = starts.computeIfAbsent(each.getKey(), none -> new TreeMap<>());
            unstored.put(
                    instance,
                    next.applyAsInt(Math.max(target.progress().starts(), unstored.getOrDefault(instance, 0))));
            counted = true;
        }
        return counted;
    }

    /** Records an orderly stop: an instance has closed its last subscription on purpose. */
    public void departed(String environment, InstanceRef instance, Departure how, long nowMillis) {
        boolean failed = how == Departure.FAILED_START;
        if (byInstance.containsKey(new Name(environment, instance))) return;
        Iterator<Long> oldest = recentStops.values().iterator();
        while (oldest.hasNext() && nowMillis - oldest.next() > ENROLMENT_MILLIS) oldest.remove();
        recentStops.remove(new Name(environment, instance));
        if (!failed) recentStops.put(new Name(environment, instance), nowMillis);
        rollouts.all().forEach((id, rollout) -> {
            if (failed && rollout.record().plan().restarts().isRequested()) return;
            if (id.environment().equals(environment) && rollout.record().phase() != Phase.QUEUED)
                stops.computeIfAbsent(id, none -> new TreeMap<>())
                        .put(
                                instance,
                                new Stop(
                                        how,
                                        nowMillis,
                                        !failed
                                                && rollout.record().phase() == Phase.PENDING
                                                && rollout.record().kind() == RolloutKind.PUBLISHED_WRITE));
        });
    }

    private boolean isTarget(RolloutId id, InstanceRef instance) {
        Target target = rollouts.findTarget(id, instance);
        return target != null && !target.progress().dropped();
    }

    /** Removes a subscription, and returns whether its process started with the release of a rollout. An unknown id is ignored. */
    public boolean unsubscribed(long subscription) {
        Subscription ended = subscriptions.remove(subscription);
        if (ended == null) return false;
        Local local = ended.local;
        ended.conversations.forEach((id, talk) -> keepFailure(id, local.instance, talk));
        local.subscriptions.remove(ended);
        if (local.subscriptions.isEmpty()) byInstance.remove(new Name(local.environment, local.instance));
        else touch(local);
        return ended.startedWithRelease;
    }

    /** A process may report a failure and stop before the report is stored. */
    private void keepFailure(RolloutId id, InstanceRef instance, Conversation talk) {
        Rollout rollout = rollouts.find(id);
        if (rollout == null) return;
        talk.findResponse(directive(rollout, Directive.Kind.COMMIT, RestartScope.NONE))
                .filter(answer -> answer.kind() == Answer.Kind.FAILED)
                .ifPresent(answer ->
                        failures.computeIfAbsent(id, none -> new TreeMap<>()).putIfAbsent(instance, answer.reason()));
    }

    /**
     * Records an instance's response.
     *
     * @return true if it responds to the last directive on this subscription; any other response is refused (R6)
     */
    public boolean answered(long subscription, Answer answer) {
        Subscription from = subscriptions.get(subscription);
        if (from == null) return false;
        RolloutId id = new RolloutId(from.local.environment, answer.rollout());
        Rollout rollout = rollouts.find(id);
        Conversation talk = from.conversations.get(id);
        if (rollout == null || talk == null) return false;
        if (rollout.record().step() != answer.step() || !talk.takes(limitReason(from, answer))) return false;
        touch(from.local);
        return true;
    }

    /** The host counts one reason per instance id, but any number of processes can use the same id. */
    private static Answer limitReason(Subscription from, Answer answer) {
        if (answer.reason().length() <= SHORT_REASON
                || from.local.subscriptions.stream().limit(FULL_REASONS).anyMatch(from::equals)) return answer;
        return new Answer(
                answer.kind(), answer.rollout(), answer.step(), answer.reason().substring(0, SHORT_REASON) + "...");
    }

    /** Returns the directives that became due since the last call. They count as sent. */
    public List<PendingDirective> due() {
        List<PendingDirective> due = new ArrayList<>();
        for (Local local : toAsk)
            rollouts.all().forEach((id, rollout) -> {
                Target target = target(id, local);
                if (target == null) return;
                // The stored start decides what its process is asked.
                if (hasUnstoredStart(id, local.instance)
                        && RestartDirectives.startedWithoutRelease(rollout.record(), local.instance, target.progress()))
                    return;
                for (Subscription to : local.subscriptions)
                    findDirective(rollout, to, target.progress()).ifPresent(wanted -> ask(id, to, wanted, due));
            });
        toAsk.forEach(local -> local.inToAsk = false);
        toAsk.clear();
        return due;
    }

    private Optional<Directive> findDirective(Rollout rollout, Subscription to, InstanceProgress progress) {
        RolloutRecord record = rollout.record();
        Optional<Directive.Kind> asked = PhaseDirectives.of(record, to.local.instance, progress);
        if (!to.traits.isSdk())
            return asked.filter(kind -> kind != Directive.Kind.RESTART)
                    .map(kind -> directive(rollout, kind, RestartScope.NONE));
        return asked.or(() -> RestartDirectives.findRecheck(rollout, to.local.instance, progress))
                .map(kind -> directive(rollout, kind, RestartDirectives.findScope(record, progress))
                        .withBaseline(
                                ClientSentences.findBaseline(progress.reason()).orElse("")));
    }

    private void ask(RolloutId id, Subscription to, Directive wanted, List<PendingDirective> due) {
        to.conversations
                .computeIfAbsent(id, none -> new Conversation())
                .due(wanted)
                .ifPresent(directive -> due.add(new PendingDirective(to.id, directive)));
    }

    /**
     * Returns the writes that store the instances' responses. A write is returned again only if its content or its
     * expected revisions change. Pass a write that failed, or may have failed, to {@link #retry}. A write whose
     * compares failed can be dropped, because the conflicting change triggers the next write.
     *
     * @param nowMillis epoch milliseconds, for timestamps and for the expiry of unstored stops
     */
    public List<InstanceWrite> writes(long nowMillis) {
        List<InstanceWrite> writes = writeStarts();
        writes.addAll(writeFailures(nowMillis));
        writes.addAll(writeStops(nowMillis));
        for (Local local : toWrite)
            rollouts.all().forEach((id, rollout) -> {
                Target target = target(id, local);
                Stop stop = stops.getOrDefault(id, Map.of()).get(local.instance);
                boolean ended = failures.getOrDefault(id, Map.of()).containsKey(local.instance)
                        || (stop != null && !stop.beforeEnrolment);
                if (target != null && !ended && !hasUnstoredStart(id, local.instance))
                    write(local, rollout, target, nowMillis).ifPresent(writes::add);
            });
        toWrite.forEach(local -> local.inToWrite = false);
        toWrite.clear();
        return writes;
    }

    private List<InstanceWrite> writeStarts() {
        List<InstanceWrite> writes = new ArrayList<>();
        starts.forEach((id, counts) -> counts.entrySet().removeIf(count -> {
            Rollout rollout = rollouts.find(id);
            Target target = rollouts.findTarget(id, count.getKey());
            if (rollout == null
                    || target == null
                    || target.progress().starts() >= count.getValue()
                    || !RestartDirectives.countsStart(rollout.record(), count.getKey(), target.progress())) return true;
            InstanceProgress next = RestartDirectives.afterStart(rollout, target.progress(), count.getValue());
            issueWrite(rollout, count.getKey(), target, next).ifPresent(writes::add);
            return false;
        }));
        return writes;
    }

    /** A start is stored before anything that the new process reports. */
    private boolean hasUnstoredStart(RolloutId id, InstanceRef instance) {
        return starts.getOrDefault(id, Map.of()).containsKey(instance);
    }

    private List<InstanceWrite> writeFailures(long nowMillis) {
        List<InstanceWrite> writes = new ArrayList<>();
        failures.forEach((id, causes) -> causes.entrySet().removeIf(failure -> {
            if (hasUnstoredStart(id, failure.getKey())) return false;
            Rollout rollout = rollouts.find(id);
            Target target = rollouts.findTarget(id, failure.getKey());
            if (rollout == null
                    || target == null
                    || !RestartDirectives.countsFailedStart(rollout.record(), failure.getKey(), target.progress()))
                return true;
            if (RestartDirectives.startedWithoutRelease(rollout.record(), failure.getKey(), target.progress()))
                return true;
            InstanceProgress next = target.progress()
                    .advance(
                            InstanceState.FAILED,
                            failure.getValue(),
                            rollout.record().step(),
                            nowMillis);
            if (next.isNewcomer() || becomesNewcomer(rollout, failure.getKey(), target.progress()))
                next = FleetRules.excuseNewcomer(rollout.record(), failure.getKey(), next);
            issueWrite(rollout, failure.getKey(), target, next).ifPresent(writes::add);
            return false;
        }));
        return writes;
    }

    /** A start can fail just before the coordinator has marked its target as a newcomer. */
    private boolean becomesNewcomer(Rollout rollout, InstanceRef instance, InstanceProgress progress) {
        return rollout.record().kind() != RolloutKind.PUBLISHED_WRITE
                && FleetRules.isUnproven(rollout.record(), progress)
                && FleetTally.of(rollout).agreed().containsKey(instance.application());
    }

    private List<InstanceWrite> writeStops(long nowMillis) {
        List<InstanceWrite> writes = new ArrayList<>();
        stops.forEach((id, unstored) -> unstored.entrySet().removeIf(each -> {
            InstanceRef instance = each.getKey();
            if (hasUnstoredStart(id, instance)) return false;
            Stop stop = each.getValue();
            Rollout rollout = rollouts.find(id);
            Target target = rollouts.findTarget(id, instance);
            if (rollout == null || failures.getOrDefault(id, Map.of()).containsKey(instance)) return true;
            if (!stop.handedOut && nowMillis - stop.timeMillis > ENROLMENT_MILLIS) return true;
            if (stop.beforeEnrolment && (target == null || mayBeSuccessor(id, instance, target))) {
                FleetRules.afterEarlyStop(
                                rollout.record(), instance, target == null ? null : target.progress(), nowMillis)
                        .flatMap(left -> issueWrite(rollout, instance, target, left))
                        .ifPresent(writes::add);
                return false;
            }
            if (target == null || target.progress().dropped()) return stop.handedOut;
            // A restarted process may stop again while its report is being stored. That is not the stop of the restart.
            if (target.progress().state() == InstanceState.RESTARTING && isBeingWritten(id, instance, target))
                return false;
            Optional<InstanceProgress> next =
                    FleetRules.afterStop(rollout, instance, target.progress(), stop.how, nowMillis);
            next.flatMap(dropped -> issueWrite(rollout, instance, target, dropped))
                    .ifPresent(writes::add);
            stop.handedOut = true;
            return next.isEmpty();
        }));
        return writes;
    }

    /** A process with the same id may have voted itself. So the stop counts only once that process has said that it did not. */
    private boolean mayBeSuccessor(RolloutId id, InstanceRef instance, Target target) {
        if (target.progress().dropped()) return false;
        return target.progress().state() != InstanceState.OFFERED
                || byInstance.containsKey(new Name(id.environment(), instance));
    }

    private boolean isBeingWritten(RolloutId id, InstanceRef instance, Target target) {
        InstanceWrite last = returned.getOrDefault(id, Map.of()).get(instance);
        return last != null && last.instanceRevision() == target.revision();
    }

    /** Reports that a write may not have been applied, so that {@link #writes} considers it again. */
    public void retry(InstanceWrite write) {
        Map<InstanceRef, InstanceWrite> handed = returned.get(new RolloutId(write.environment(), write.rollout()));
        if (handed != null) handed.remove(write.instance());
        touch(write.environment(), write.instance());
    }

    private Optional<InstanceWrite> write(Local local, Rollout rollout, Target target, long nowMillis) {
        RolloutRecord record = rollout.record();
        RolloutId id = new RolloutId(record.environment(), record.number());
        InstanceProgress stored = target.progress();
        if (RestartDirectives.isStartAwaited(record, local.instance, stored))
            return writeEndOfStart(id, local, rollout, target, nowMillis);
        Optional<Directive.Kind> asked = PhaseDirectives.of(record, local.instance, stored);
        Optional<Directive.Kind> kind = asked.or(() -> PhaseDirectives.of(record.phase()));
        if (kind.isEmpty()) return Optional.empty();
        Answer weakest = weakest(id, local, directive(rollout, kind.get(), RestartScope.NONE));
        if (weakest == null || (asked.isEmpty() && !retractsConsent(record, stored, weakest))) return Optional.empty();
        if (weakest.kind() == Answer.Kind.APPLIED && RestartDirectives.skipsRestart(record, local.instance, stored))
            weakest = weakest.withUnchecked("it asked for a restart, but did not restart");
        boolean keepsReason = weakest.reason().isEmpty()
                && !stored.abstains()
                && stored.cause() == TargetCause.OTHER
                && ClientSentences.findBaseline(stored.reason()).isEmpty();
        String reason = keepsReason ? stored.reason() : weakest.reason();
        InstanceState state = AnswerRanking.state(weakest.kind());
        // A restart in a rollback applies the earlier release.
        if (state == InstanceState.APPLIED && record.phase().isUndo()) state = InstanceState.REVERTED;
        if (state == InstanceState.APPLIED && mayHideCrash(local, rollout, stored)) {
            state = InstanceState.FAILED;
            reason = Answer.RESTARTED_UNASKED;
        }
        InstanceProgress next = stored.advance(state, reason, record.step(), nowMillis);
        if (state.isRefusal() && next.isNewcomer() && !record.phase().isUndo() && local.hasStartedInStep(rollout))
            next = FleetRules.excuseNewcomer(record, local.instance, next);
        return issueWrite(rollout, local.instance, target, next);
    }

    /** Returns whether a new process confirms the release in place of one that may have died of it. */
    private boolean mayHideCrash(Local local, Rollout rollout, InstanceProgress stored) {
        return local.hasStartedInStep(rollout) && RestartDirectives.needsSurvivor(rollout, local.instance, stored);
    }

    /** A client that cannot be asked counts as started. */
    private Optional<InstanceWrite> writeEndOfStart(
            RolloutId id, Local local, Rollout rollout, Target target, long nowMillis) {
        if (weakest(id, local, directive(rollout, Directive.Kind.CONFIRM, RestartScope.NONE)) == null
                && local.subscriptions.stream().allMatch(each -> each.traits.isSdk())) return Optional.empty();
        InstanceProgress next = target.progress()
                .advance(
                        InstanceState.OFFERED,
                        TargetCause.STARTED.encode(),
                        rollout.record().step(),
                        nowMillis);
        return issueWrite(rollout, local.instance, target, next);
    }

    /** Returns the write for a target, unless the host has it already. */
    private Optional<InstanceWrite> issueWrite(
            Rollout rollout, InstanceRef instance, @Nullable Target target, InstanceProgress next) {
        RolloutId id =
                new RolloutId(rollout.record().environment(), rollout.record().number());
        InstanceWrite write = new InstanceWrite(
                id.environment(),
                id.number(),
                instance,
                next,
                rollout.recordRevision(),
                target == null ? 0 : target.revision());
        InstanceWrite before =
                returned.computeIfAbsent(id, none -> new LinkedHashMap<>()).put(instance, write);
        return before == null || !before.isEquivalentTo(write) ? Optional.of(write) : Optional.empty();
    }

    /** Returns whether an instance now refuses a release that it has applied, or has agreed to in this step. */
    private static boolean retractsConsent(RolloutRecord record, InstanceProgress stored, Answer answer) {
        boolean wentAlong = !stored.state().isRefusal()
                && stored.state() != InstanceState.OFFERED
                && stored.state() != InstanceState.REVERTED;
        boolean hasRelease = stored.state() == InstanceState.APPLIED || stored.state() == InstanceState.RESTART_PENDING;
        return wentAlong && (hasRelease || stored.step() == record.step()) && AnswerRanking.isRefusal(answer.kind());
    }

    /**
     * Returns the weakest response of an instance's subscriptions. A refusal counts at once; any other response only
     * after all have responded. Returns null until then.
     */
    private @Nullable Answer weakest(RolloutId id, Local local, Directive wanted) {
        Answer weakest = null;
        boolean all = true;
        for (Subscription from : local.subscriptions) {
            Conversation talk = from.conversations.get(id);
            Optional<Answer> answer = talk == null ? Optional.empty() : talk.findResponse(wanted);
            if (answer.isEmpty()) all = false;
            else if (weakest == null || AnswerRanking.isWeaker(answer.get(), weakest)) weakest = answer.get();
        }
        return weakest != null && (all || AnswerRanking.isRefusal(weakest.kind())) ? weakest : null;
    }

    private void touch(String environment, InstanceRef instance) {
        Local local = byInstance.get(new Name(environment, instance));
        if (local != null) touch(local);
    }

    private void touch(Local local) {
        // Without a rollout the host does not drain the queues. A new rollout touches its targets.
        if (rollouts.isEmpty()) return;
        if (!local.inToAsk) toAsk.add(local);
        if (!local.inToWrite) toWrite.add(local);
        local.inToAsk = true;
        local.inToWrite = true;
    }

    private @Nullable Target target(RolloutId id, Local local) {
        return id.environment().equals(local.environment) ? rollouts.findTarget(id, local.instance) : null;
    }

    private static Directive directive(Rollout rollout, Directive.Kind kind, RestartScope restarts) {
        RolloutRecord record = rollout.record();
        return new Directive(kind, record.number(), record.step(), rollout.recordRevision(), restarts);
    }

    /** An orderly stop of an instance. */
    private static final class Stop {
        final Departure how;
        final long timeMillis;
        final boolean beforeEnrolment;
        boolean handedOut;

        Stop(Departure how, long timeMillis, boolean beforeEnrolment) {
            this.how = how;
            this.beforeEnrolment = beforeEnrolment;
            this.timeMillis = timeMillis;
        }
    }

    private record Name(String environment, InstanceRef instance) {}

    /** An instance with its subscriptions on this node. */
    private static final class Local {
        final String environment;
        final InstanceRef instance;
        final List<Subscription> subscriptions = new ArrayList<>(1);
        boolean inToAsk;
        boolean inToWrite;

        Local(Name name) {
            environment = name.environment;
            instance = name.instance;
        }

        /** Returns whether its process got its first values during the present step of a rollout. */
        boolean hasStartedInStep(Rollout rollout) {
            return subscriptions.stream()
                    .allMatch(each -> each.traits.newProcess() && each.openedRevision >= rollout.recordRevision());
        }
    }

    private static final class Subscription {
        final long id;
        final Local local;
        final ClientTraits traits;
        final long openedRevision;
        final TreeMap<RolloutId, Conversation> conversations = new TreeMap<>();
        boolean startedWithRelease;

        Subscription(long id, Local local, ClientTraits traits, long openedRevision) {
            this.traits = traits;
            this.id = id;
            this.local = local;
            this.openedRevision = openedRevision;
        }
    }
}
