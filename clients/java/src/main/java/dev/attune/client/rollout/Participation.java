package dev.attune.client.rollout;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rollout state machine of one instance. Pure: it receives directives, votes, results of disk writes and the active
 * state, and returns the next actions. Not thread-safe. Internal: {@code Config} uses it.
 *
 * <p>After the application accepts a state, the instance waits for the update that contains exactly that state, and
 * does not use the state earlier (guarantees R2, R4). That update needs no second vote. A rollback to the previous
 * state needs no vote either.
 *
 * <p>The instance reports on a write from its {@link Receipt}. Only a directive without a subject is about the latest update.
 *
 * @param <S> a state: the whole configuration at one revision
 */
public final class Participation<S> {
    /** The maximum number of retained rollouts in each {@link Group}, except for open writes. */
    static final int TALKS_MAX = 16;

    /** The maximum number of retained checked writes that were accepted and are not decided yet. */
    static final int OPEN_WRITES_MAX = 64;

    /** After this many updates without a directive, the instance assumes that it has missed the end of a write. */
    static final int IDLE_UPDATES_MAX = 64;

    private static final int EVICTION_BATCH = 32;

    private final BiPredicate<S, S> same;
    private final Predicate<S> whole;
    // By rollout, the least recently used first.
    private final Map<Long, Talk<S>> talks = new LinkedHashMap<>(TALKS_MAX, 0.75f, true);
    // The talks that may hold a state, in the same order. There are rarely more than two, and updates visit only these.
    private final Set<Talk<S>> holders = new LinkedHashSet<>();
    private int talksSinceEviction;
    private final ReceiptBook receipts = new ReceiptBook();
    private Set<Long> lastOpenWrites = Set.of();
    private String refusal = "";
    private boolean refusesAll;
    private String vetoed = "";
    private String failed = "";
    private String notInEffect = "";
    private RestartScope restartNeed = RestartScope.NONE;
    private boolean changedSinceStart;
    private boolean stopping;
    // Null once the process is ready and has stayed up.
    private @Nullable Map<Long, Directive> awaitingReadiness;

    /**
     * Creates the state machine, with no rollout in progress.
     *
     * @param same whether two states have the same content, regardless of revision
     */
    public Participation(BiPredicate<S, S> same) {
        this(same, any -> true);
    }

    /** Creates the state machine of an instance that can hold rejected values back. A state is {@code whole} if it holds none back. */
    public Participation(BiPredicate<S, S> same, Predicate<S> whole) {
        this.same = same;
        this.whole = whole;
    }

    /**
     * An action that the caller must perform.
     *
     * @param <S> a state
     */
    public sealed interface Act<S> {
        /** Let the application validate this state, then call {@link Participation#voted}. */
        record Ask<S>(Directive directive, S trial) implements Act<S> {}

        /** Write this state to disk and fsync it, then call {@link Participation#staged}. */
        record Stage<S>(Directive directive, S trial) implements Act<S> {}

        /** Send this response. */
        record Say<S>(Answer answer) implements Act<S> {}

        /** Remove what was staged for the rollout. */
        record Unstage<S>(long rollout) implements Act<S> {}

        /** Notify the participants that accepted this state that the rollout was aborted. */
        record Abandon<S>(S trial) implements Act<S> {}

        /** Stop the process gracefully, so that its supervisor starts it again. */
        record Restart<S>(long rollout) implements Act<S> {}
    }

    /** The state of one rollout. */
    private static final class Talk<S> {
        long rollout;
        long step;

        @Nullable S accepted;

        @Nullable S former;

        boolean staged;
        boolean committed;
        // Whether the accepted state keeps values of a state that is no longer active.
        boolean outdated;
        // The id of its write, once a directive has named it.
        long write;
        // The number of updates since its last directive.
        long idleUpdates;
        // Whether this process has asked for a restart. A later update can hide the key that needs it.
        boolean awaitsRestart;
        // The last directive that the instance abstained from while it was starting.
        Directive.@Nullable Kind abstained;
    }

    /** Each group has its own limit, so that no traffic of another kind displaces a rollout that waits for its decision. */
    private record Group(boolean write, boolean open) {
        static Group of(Talk<?> talk) {
            return new Group(talk.rollout >= Directive.FIRST_WRITE, talk.accepted != null);
        }

        int limit() {
            return write && open ? OPEN_WRITES_MAX : TALKS_MAX;
        }
    }

    /** Records that a prepared state was found on disk at startup. */
    public void restored(long rollout, long step, S trial) {
        Talk<S> talk = talk(rollout);
        talk.step = step;
        talk.accepted = trial;
        holders.add(talk);
        talk.staged = true;
    }

    /**
     * Handles a directive. All earlier updates must already have been accepted or rejected.
     *
     * @param trial the proposed state for {@code PREPARE} and {@code DRY_RUN}; otherwise null
     */
    public List<Act<S>> directed(Directive directive, @Nullable S trial) {
        Talk<S> talk = directive.kind() == Directive.Kind.DRY_RUN ? new Talk<>() : talk(directive.rollout());
        // The directive is from an earlier leader or was superseded (guarantee R6).
        if (directive.step() < talk.step) return List.of();
        talk.step = directive.step();
        // The next process responds.
        if (stopping) return List.of();
        boolean endsRestart = directive.kind() == Directive.Kind.RESTART
                || (directive.kind() == Directive.Kind.REVERT
                        && directive.restarts().includes(RestartScope.CHANGED));
        if (endsRestart && awaitingReadiness != null) {
            awaitingReadiness.put(directive.rollout(), directive);
            return List.of();
        }
        return switch (directive.kind()) {
            case PREPARE, DRY_RUN -> prepare(talk, directive, trial);
            case STAGE -> stage(talk, directive);
            case COMMIT -> commit(talk, directive);
            case ABORT, REVERT -> undo(talk, directive);
            case RESTART -> restart(talk, directive);
            case CONFIRM ->
                talk.committed || changedSinceStart
                        ? say(directive, Answer.Kind.APPLIED, "")
                        : say(directive, Answer.Kind.FAILED, Answer.RESTARTED_UNASKED);
        };
    }

    /**
     * Returns the immediate response of an instance that is still starting, or empty if the directive must wait for the end of the start.
     * It waits wherever the outcome depends on this instance: in a stage, and in a rollout with restarts.
     */
    public Optional<Answer> abstainWhileStarting(Directive directive) {
        Directive.Kind kind = directive.kind();
        if (kind != Directive.Kind.DRY_RUN) {
            Talk<S> talk = talk(directive.rollout());
            boolean write = directive.rollout() >= Directive.FIRST_WRITE;
            boolean abstains = switch (kind) {
                case PREPARE -> true;
                case STAGE, ABORT -> write || talk.abstained != null;
                case COMMIT ->
                    (write || talk.abstained == Directive.Kind.STAGE)
                            && !directive.restarts().includes(RestartScope.CHANGED);
                default -> false;
            };
            if (!abstains || talk.accepted != null || directive.step() < talk.step) return Optional.empty();
            talk.step = directive.step();
            talk.abstained = kind;
        }
        return Optional.of(Answer.abstain(directive, Answer.STARTING));
    }

    private List<Act<S>> restart(Talk<S> talk, Directive directive) {
        if (!talk.awaitsRestart && !directive.restarts().includes(restartNeed)) return commit(talk, directive);
        stopping = true;
        return List.of(new Act.Restart<>(directive.rollout()));
    }

    /** Records that the process is starting. No restart counts as complete until {@link #ready} is called. */
    public void starting() {
        awaitingReadiness = new TreeMap<>();
    }

    /** Records that the process is ready and has stayed up. Returns the directives that must be handled again. */
    public List<Directive> ready() {
        List<Directive> waiting = awaitingReadiness == null ? List.of() : List.copyOf(awaitingReadiness.values());
        awaitingReadiness = null;
        return waiting;
    }

    /** Records the narrowest scope that restarts this instance in its current state; {@code NONE} if it needs no restart. */
    public void recordRestartNeed(RestartScope need) {
        restartNeed = need;
    }

    /** A supervisor has not applied the active state yet, so an earlier failure says nothing about it. */
    private boolean waitsForRestart(Directive directive, Receipt result) {
        // This process started with the values that the rollback restores.
        if (restartNeed == RestartScope.ALL && directive.kind() == Directive.Kind.REVERT && !changedSinceStart)
            return false;
        RestartScope need =
                restartNeed == RestartScope.PENDING && result.needsRestart() ? RestartScope.CHANGED : restartNeed;
        return directive.restarts().includes(need)
                && (need == RestartScope.SUPERVISED || result.kind() == Answer.Kind.APPLIED);
    }

    private List<Act<S>> prepare(Talk<S> talk, Directive directive, @Nullable S trial) {
        if (trial == null) return List.of();
        if (refusesAll) return say(directive, Answer.Kind.REJECTED, refusal);
        S accepted = talk.accepted;
        if (accepted != null && same.test(accepted, trial)) return say(directive, Answer.Kind.ACCEPTED, "");
        return List.of(new Act.Ask<>(directive, trial));
    }

    /** Records the application's vote on {@link Act.Ask}, unless that is a dry run. An empty reason accepts the state. */
    public List<Act<S>> voted(Directive directive, S trial, String reason) {

        Talk<S> talk = talk(directive.rollout());
        if (talk.step != directive.step()) return List.of();
        talk.abstained = null;
        if (!reason.isEmpty()) return List.of(new Act.Say<>(reject(directive, reason)));
        talk.accepted = trial;
        holders.add(talk);
        talk.outdated = false;
        talk.staged = false;
        return say(directive, Answer.Kind.ACCEPTED, "");
    }

    /** Returns the vote against a proposal. If the application rejects its configuration for that reason already, it abstains. */
    public Answer reject(Directive directive, String reason) {
        return reason.equals(vetoed)
                ? Answer.abstain(directive, Answer.ALREADY_REJECTS + reason)
                : Answer.to(directive, Answer.Kind.REJECTED, reason);
    }

    private List<Act<S>> stage(Talk<S> talk, Directive directive) {
        S accepted = talk.accepted;
        if (accepted == null && talk.abstained != null) return abstain(directive, Answer.STARTING);
        if (accepted == null) return say(directive, Answer.Kind.FAILED, "nothing was accepted");
        return talk.staged ? say(directive, Answer.Kind.PREPARED, "") : List.of(new Act.Stage<>(directive, accepted));
    }

    /** Records the result of {@link Act.Stage}. An empty reason means that the state is on disk. */
    public List<Act<S>> staged(Directive directive, String reason) {
        Talk<S> talk = talk(directive.rollout());
        // The rollout was decided in the meantime, so remove what was written.
        if (talk.accepted == null) return List.of(new Act.Unstage<>(directive.rollout()));
        if (talk.step != directive.step()) return List.of();
        if (!reason.isEmpty()) return say(directive, Answer.Kind.FAILED, reason);
        talk.staged = true;
        return say(directive, Answer.Kind.PREPARED, "");
    }

    private List<Act<S>> commit(Talk<S> talk, Directive directive) {
        List<Act<S>> acts = new ArrayList<>();
        forget(talk, directive.rollout(), acts);
        talk.committed = true;
        acts.addAll(report(talk, directive));
        return acts;
    }

    private List<Act<S>> report(Talk<S> talk, Directive directive) {
        Directive.Subject subject = directive.subject();
        if (subject != null) talk.write = subject.write();
        Receipt result = subject == null
                ? describeLatestUpdate()
                : receipts.find(subject.write()).orElseGet(this::describeMissingUpdate);
        if (waitsForRestart(directive, result)) return requestRestart(talk, directive);
        if (subject != null && subject.needsSwitch() && !result.switched())
            return abstain(directive, Answer.NOT_SWITCHED);
        if (subject != null && receipts.isExcused(subject.write()))
            return abstain(directive, Answer.ALREADY_REJECTS + result.detail());
        return say(directive, result.kind(), result.detail());
    }

    /** Returns the response to a directive if this process has switched to its write and failed. */
    public Optional<Answer> findFailure(Directive directive) {
        return Optional.ofNullable(directive.subject())
                .flatMap(subject -> receipts.find(subject.write()))
                .filter(receipt -> receipt.kind() == Answer.Kind.FAILED && receipt.switched())
                .map(receipt -> Answer.to(directive, receipt.kind(), receipt.detail()));
    }

    private Receipt describeLatestUpdate() {
        if (!failed.isEmpty()) return new Receipt(Answer.Kind.FAILED, failed, true, false);
        String rejection = refusal.isEmpty() ? vetoed : refusal;
        return rejection.isEmpty()
                ? new Receipt(Answer.Kind.APPLIED, notInEffect, true, false)
                : new Receipt(Answer.Kind.REJECTED, rejection, true, false);
    }

    /** No update has brought the write: it was refused as damaged, or the write changes nothing for this instance. */
    private Receipt describeMissingUpdate() {
        return refusal.isEmpty()
                ? new Receipt(Answer.Kind.APPLIED, "", false, false)
                : new Receipt(Answer.Kind.REJECTED, refusal, true, false);
    }

    private List<Act<S>> undo(Talk<S> talk, Directive directive) {
        List<Act<S>> acts = new ArrayList<>();
        S accepted = talk.accepted;
        // After a switch, the update that rolls back notifies the application instead.
        if (accepted != null && talk.former == null) acts.add(new Act.Abandon<>(accepted));
        forget(talk, directive.rollout(), acts);
        talk.former = null;
        String trouble = failed.isEmpty() ? vetoed : failed;
        // An abort always succeeds: before the switch, a rejection concerns a state unrelated to this rollout.
        if (directive.kind() == Directive.Kind.REVERT && waitsForRestart(directive, describeLatestUpdate()))
            acts.addAll(requestRestart(talk, directive));
        else if (directive.kind() == Directive.Kind.ABORT || trouble.isEmpty())
            acts.addAll(say(directive, Answer.Kind.REVERTED, ""));
        else acts.addAll(say(directive, Answer.Kind.FAILED, trouble));
        return acts;
    }

    private List<Act<S>> requestRestart(Talk<S> talk, Directive directive) {
        talk.awaitsRestart = restartNeed != RestartScope.SUPERVISED;
        return say(directive, Answer.Kind.RESTART_NEEDED, "");
    }

    private void forget(Talk<S> talk, long rollout, List<Act<S>> acts) {
        if (talk.staged) acts.add(new Act.Unstage<>(rollout));
        talk.accepted = null;
        talk.staged = false;
    }

    /** Returns whether {@code next} is active, was accepted, or was active before a rollout. */
    public boolean isDecided(S current, S next) {
        return findDecided(current, next).isPresent();
    }

    /** Returns the state that makes {@code next} {@linkplain #isDecided decided}. */
    public Optional<S> findDecided(S current, S next) {
        if (same.test(current, next)) return Optional.of(current);
        for (Talk<S> talk : holders) {
            S accepted = talk.accepted;
            if (accepted != null && !talk.outdated && same.test(accepted, next)) return Optional.of(accepted);
        }
        return findFormer(next);
    }

    /** Returns whether {@code next} was active before a rollout that has switched this instance. */
    public boolean isWayBack(S next) {
        return findFormer(next).isPresent();
    }

    private Optional<S> findFormer(S next) {
        for (Talk<S> talk : holders) {
            S former = talk.former;
            if (former != null && same.test(former, next)) return Optional.of(former);
        }
        return Optional.empty();
    }

    /**
     * Records that a state became active.
     *
     * @param before the previously active state; null for none
     */
    public void inForce(@Nullable S before, S next) {
        vetoed = "";
        if (before == null || same.test(before, next)) return;
        changedSinceStart = true;
        for (Talk<S> talk : holders) {
            S accepted = talk.accepted;
            if (accepted == null) continue;
            if (same.test(accepted, next)) talk.former = before;
            else talk.outdated = !whole.test(accepted);
        }
    }

    /**
     * Records whether the latest update was refused before the application saw it.
     *
     * @param reason empty if the update was accepted
     * @param lasting whether later updates will be refused as well
     */
    public void recordRefusal(String reason, boolean lasting) {
        refusal = reason;
        refusesAll = lasting && !reason.isEmpty();
    }

    /** Records that the latest state was rejected. */
    public void vetoed(String reason) {
        vetoed = reason;
    }

    /** Records that the application was notified of the active state. An empty reason means success. */
    public void applied(String reason) {
        applied(reason, "");
    }

    /**
     * Records that the application was notified of the active state.
     *
     * @param reason why it failed to apply the state; empty if it did not fail
     * @param inactiveKeys see {@link Answer#describeInactive}
     */
    public void applied(String reason, String inactiveKeys) {
        failed = reason;
        notInEffect = inactiveKeys;
    }

    /**
     * Issues the receipts of an update. For a rejection, call it before {@link #vetoed}.
     *
     * @param writes the open writes in the update. Those that an earlier update has brought keep their receipts
     * @param whole whether the application was given all of the update, with no rejected value held back
     */
    public void issue(Collection<Long> writes, Receipt receipt, boolean whole) {
        if (whole) receipts.withdrawExcused();
        receipts.issue(
                writes,
                receipt,
                receipt.kind() == Answer.Kind.REJECTED && receipt.detail().equals(vetoed));
    }

    /** Forgets the receipts of the writes that are decided, and the states before them. Call it after each update that lists its open writes. */
    public void retain(Set<Long> openWrites) {
        receipts.retain(openWrites);
        // Only COMMIT names the id of a write. But one that is still open was in the previous update too.
        boolean earlierAreDecided = Collections.disjoint(lastOpenWrites, openWrites);
        lastOpenWrites = new TreeSet<>(openWrites);
        for (Talk<S> talk : holders) {
            if (talk.committed && !openWrites.contains(talk.write)) talk.former = null;
            if (talk.rollout < Directive.FIRST_WRITE || ++talk.idleUpdates < IDLE_UPDATES_MAX || talk.staged) continue;
            talk.accepted = null;
            if (earlierAreDecided) talk.former = null;
        }
        holders.removeIf(talk -> talk.accepted == null && talk.former == null);
    }

    private Talk<S> talk(long rollout) {
        Talk<S> talk = talks.get(rollout);
        if (talk != null) {
            talk.idleUpdates = 0;
            if (holders.remove(talk)) holders.add(talk);
            return talk;
        }
        talk = new Talk<>();
        talk.rollout = rollout;
        talks.put(rollout, talk);
        // Talks without a state are small, so they are evicted in batches.
        if (++talksSinceEviction >= EVICTION_BATCH || holders.size() > TALKS_MAX) evictEldest();
        return talk;
    }

    private void evictEldest() {
        talksSinceEviction = 0;
        Map<Group, Integer> sizes = new LinkedHashMap<>();
        for (Talk<S> each : talks.values()) sizes.merge(Group.of(each), 1, Integer::sum);
        talks.values().removeIf(each -> {
            Group group = Group.of(each);
            boolean evicted = sizes.merge(group, -1, Integer::sum) >= group.limit();
            if (evicted) holders.remove(each);
            return evicted;
        });
    }

    private List<Act<S>> say(Directive directive, Answer.Kind kind, String reason) {
        return List.of(new Act.Say<>(Answer.to(directive, kind, reason)));
    }

    private List<Act<S>> abstain(Directive directive, String cause) {
        return List.of(new Act.Say<>(Answer.abstain(directive, cause)));
    }
}
