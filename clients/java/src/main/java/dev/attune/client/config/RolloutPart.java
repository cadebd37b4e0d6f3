package dev.attune.client.config;

import dev.attune.client.rollout.Participation;
import dev.attune.client.rollout.Participation.Act;
import dev.attune.client.rollout.Receipt;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A subscription's side of rollouts: drives {@link Participation} and performs its actions. Directives are handled on
 * the listener thread, after the decisions on earlier updates. The other methods can be called from any thread.
 */
final class RolloutPart {
    private static final System.Logger LOG = System.getLogger(RolloutPart.class.getName());

    private final Participation<ConfigSnapshot> core = new Participation<>(
            ConfigSnapshot::showsSameAs, state -> state.heldBack().isEmpty());
    private final Voting voting;
    private final Subscription subscription;
    private final RestartPart restarts;
    private final DryRunLimiter dryRuns;
    // The proposed state of each vote that is queued for the listener thread.
    private final Map<Long, ConfigSnapshot> queuedVotes = new ConcurrentHashMap<>();
    private final Set<Directive> queuedCommits = ConcurrentHashMap.newKeySet();
    private volatile boolean votingOnRestart;

    /**
     * The parts of a subscription that its rollouts use.
     *
     * @param current the active state
     * @param rejected returns the latest state whose changes may be held back, or null
     * @param clusterId the id of the server cluster
     * @param say sends a response; the server repeats its directive if the response is lost
     * @param disk runs disk I/O
     * @param store null without an offline cache, in which case a prepared state is held in memory only
     */
    record Subscription(
            Supplier<ConfigSnapshot> current,
            Supplier<@Nullable ConfigSnapshot> rejected,
            Supplier<String> clusterId,
            Consumer<Answer> say,
            Executor disk,
            @Nullable SnapshotStore store) {}

    RolloutPart(Voting voting, RestartPart restarts, DryRunLimiter dryRuns, Subscription subscription) {
        this.dryRuns = dryRuns;
        this.restarts = restarts;
        if (restarts.stopsProcess()) core.starting();
        this.voting = voting;
        this.subscription = subscription;
    }

    /** Records that a staged state was found on disk. */
    synchronized void restored(SnapshotStore.Staged staged, ConfigSnapshot trial) {
        core.restored(staged.rollout(), staged.step(), trial);
    }

    /** See {@link Participation#isDecided}. */
    synchronized boolean isDecided(ConfigSnapshot current, ConfigSnapshot next) {
        return core.isDecided(current, next);
    }

    /** Returns {@code next} in the form that the application has accepted, or empty if it needs a vote. */
    synchronized Optional<ConfigSnapshot> findDecided(ConfigSnapshot current, ConfigSnapshot next) {
        return core.findDecided(current, next).map(decided -> next.holdBack(decided.heldBack()));
    }

    /** See {@link Participation#isWayBack}. */
    synchronized boolean isWayBack(ConfigSnapshot next) {
        return core.isWayBack(next);
    }

    synchronized void inForce(ConfigSnapshot before, ConfigSnapshot next) {
        core.inForce(before.source() == ConfigSource.NONE ? null : before, next);
    }

    /** Records that the application has rejected a change. */
    synchronized void vetoed(ConfigChange change, String reason) {
        core.issue(
                change.after().listWritesSince(change.before()),
                new Receipt(Answer.Kind.REJECTED, reason, isSwitch(change), false),
                false);
        core.vetoed(reason);
    }

    /** See {@link Participation#recordRefusal}. */
    synchronized void recordRefusal(String reason, boolean lasting) {
        core.recordRefusal(reason, lasting);
    }

    /**
     * Records that the application was given a change.
     *
     * @param changed whether any file differs
     * @param failure empty for a success
     */
    synchronized void applied(ConfigChange change, boolean changed, String failure, List<KeyStatus> statuses) {
        String inactive = Answer.describeInactive(statuses);
        if (changed) core.applied(failure, inactive);
        boolean needsRestart = statuses.stream().anyMatch(each -> each.effect().mayNeedRestart());
        Receipt receipt = failure.isEmpty()
                ? new Receipt(Answer.Kind.APPLIED, inactive, isSwitch(change), needsRestart)
                : new Receipt(Answer.Kind.FAILED, failure, isSwitch(change), false);
        change.after()
                .openWrites()
                .ifPresent(open ->
                        core.issue(open, receipt, change.after().heldBack().isEmpty()));
    }

    /** The offline cache may have had the write already. */
    private static boolean isSwitch(ConfigChange change) {
        return change.before().source() == ConfigSource.CENTRE;
    }

    /** See {@link Participation#retain}. */
    synchronized void retain(Set<Long> openWrites) {
        core.retain(openWrites);
    }

    /** Responds for an instance that is still starting. Returns false if the directive must be queued instead. */
    boolean abstainWhileStarting(Directive directive) {
        Optional<Answer> abstention;
        synchronized (this) {
            abstention = core.abstainWhileStarting(directive);
        }
        abstention.ifPresent(subscription.say());
        return abstention.isPresent();
    }

    /** Records that a directive is queued. A vote can take seconds, so it is skipped once its rollout is decided or asks again. */
    void queued(Directive directive, @Nullable ConfigSnapshot trial) {
        if (directive.kind() == Directive.Kind.COMMIT) queuedCommits.add(directive);
        if (trial != null) queuedVotes.put(directive.rollout(), trial);
        else if (directive.kind() != Directive.Kind.STAGE) queuedVotes.remove(directive.rollout());
    }

    /** Responds to the queued directives about writes that have failed. Call it if the listener thread will not get to them. */
    void reportFailures() {
        for (Directive each : queuedCommits) findFailure(each).ifPresent(subscription.say());
    }

    private synchronized Optional<Answer> findFailure(Directive directive) {
        return core.findFailure(directive);
    }

    /** Carries out a directive. */
    void directed(Directive directive, @Nullable ConfigSnapshot trial) {
        queuedCommits.remove(directive);
        if (trial != null && !queuedVotes.remove(directive.rollout(), trial)) return;
        restarts.directed(directive);
        RestartScope need = restarts.findNeed();
        List<Act<ConfigSnapshot>> acts;
        synchronized (this) {
            core.recordRestartNeed(need);
            acts = core.directed(directive, trial);
        }
        for (Act<ConfigSnapshot> act : acts) {
            if (act instanceof Act.Say<ConfigSnapshot> say)
                restarts.respond(directive, say.answer(), subscription.say());
            else carryOut(act);
        }
    }

    /** Responds to the directives that have waited until the process is ready and has stayed up. Listener thread only. */
    void ready() {
        List<Directive> waiting;
        synchronized (this) {
            waiting = core.ready();
        }
        waiting.forEach(each -> directed(each, null));
    }

    /** See {@link Config#isRestartPlanned}. */
    boolean isVotingOnRestart() {
        return votingOnRestart;
    }

    private void carryOut(Act<ConfigSnapshot> act) {
        if (act instanceof Act.Ask<ConfigSnapshot> ask) {
            if (ask.directive().kind() == Directive.Kind.DRY_RUN) voteOnDryRun(ask);
            else vote(ask);
        } else if (act instanceof Act.Stage<ConfigSnapshot> stage) {
            subscription.disk().execute(() -> stage(stage));
        } else if (act instanceof Act.Say<ConfigSnapshot> say) {
            subscription.say().accept(say.answer());
        } else if (act instanceof Act.Unstage<ConfigSnapshot> unstage) {
            subscription.disk().execute(() -> unstage(unstage.rollout()));
        } else if (act instanceof Act.Abandon<ConfigSnapshot> abandon) {
            voting.abort(new ConfigChange(subscription.current().get(), abandon.trial()));
        } else if (act instanceof Act.Restart<ConfigSnapshot> restart) {
            restarts.stop(restart.rollout());
        }
    }

    private void vote(Act.Ask<ConfigSnapshot> ask) {
        votingOnRestart = restarts.stopsProcess() && ask.directive().restarts().includes(RestartScope.CHANGED);
        UpdateVerdict verdict = judge(ask.trial(), voting::ask);
        HeldBack held = verdict.state().heldBack();
        String reason = verdict.isAccepted() && votingOnRestart && !held.isEmpty()
                ? "a restart would load a value that was rejected earlier: " + held.reason()
                : verdict.reason();
        votingOnRestart = false;
        if (!reason.isEmpty())
            LOG.log(System.Logger.Level.WARNING, "rollout " + ask.directive().rollout() + " rejected: " + reason);
        List<Act<ConfigSnapshot>> acts;
        synchronized (this) {
            acts = core.voted(ask.directive(), verdict.state(), reason);
        }
        Optional<String> abstention = reason.isEmpty() && !acts.isEmpty() ? voting.findAbstention() : Optional.empty();
        if (abstention.isPresent()) subscription.say().accept(Answer.abstain(ask.directive(), abstention.get()));
        else acts.forEach(this::carryOut);
    }

    private UpdateVerdict judge(ConfigSnapshot trial, Function<ConfigChange, String> validators) {
        return UpdateVerdict.of(
                subscription.current().get(), subscription.rejected().get(), trial, validators);
    }

    private void voteOnDryRun(Act.Ask<ConfigSnapshot> ask) {
        Answer cancelled =
                Answer.abstain(ask.directive(), "it cancelled the dry run because a real change was waiting");
        Answer answer = cancelled;
        dryRuns.start();
        try {
            if (!dryRuns.shouldStop()) {
                DryRunCheck check = voting.startDryRun(
                        new ConfigChange(subscription.current().get(), ask.trial()));
                String rejection = judge(ask.trial(), check::validate).reason();
                if (!dryRuns.shouldStop()) answer = check.respond(ask.directive(), rejection);
            }
        } catch (RuntimeException | LinkageError e) {
            if (!dryRuns.shouldStop())
                LOG.log(System.Logger.Level.WARNING, "a configuration participant failed in a dry run", e);
            answer = Answer.abstain(ask.directive(), "its check failed, and its log has the cause");
        } finally {
            if (!dryRuns.finish()) answer = cancelled;
        }
        synchronized (this) {
            if (answer.kind() == Answer.Kind.REJECTED) answer = core.reject(ask.directive(), answer.detail());
        }
        subscription.say().accept(answer);
    }

    private void stage(Act.Stage<ConfigSnapshot> stage) {
        String failure = "";
        SnapshotStore store = subscription.store();
        Directive directive = stage.directive();
        if (store != null) {
            try {
                ConfigSnapshot trial = stage.trial();
                store.stage(new SnapshotStore.Staged(
                        directive.rollout(),
                        directive.step(),
                        new SnapshotStore.Saved(
                                subscription.clusterId().get(), trial.receivedMillis(), trial.toUpdate())));
            } catch (IOException | RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "rollout " + directive.rollout() + " not staged", e);
                failure = "not written to disk: " + e.getMessage();
            }
        }
        List<Act<ConfigSnapshot>> acts;
        synchronized (this) {
            acts = core.staged(directive, failure);
        }
        acts.forEach(this::carryOut);
    }

    private void unstage(long rollout) {
        SnapshotStore store = subscription.store();
        if (store == null) return;
        try {
            store.unstage(rollout);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "what was staged for rollout " + rollout + " not removed", e);
        }
    }
}
