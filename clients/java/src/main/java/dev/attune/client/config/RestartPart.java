package dev.attune.client.config;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The restarts of one subscription. An application restarts by stopping its process. A supervisor restarts its program whenever it
 * applies a change, so it defers the change until a rollout gives it its turn. Used on the listener thread.
 */
final class RestartPart {
    private static final System.Logger LOG = System.getLogger(RestartPart.class.getName());

    // An update does not say whether a rollout made it. If one did, its directive follows at once.
    private static final Duration DIRECTIVE_WAIT = Duration.ofSeconds(1);
    // After a vote or a reconnection a directive is due, however slow the node is. Restarting without it would restart
    // all programs together.
    private static final Duration EXPECTED_DIRECTIVE_WAIT = Duration.ofSeconds(60);

    // A checked write ends or becomes a rollout within this time.
    private static final Duration HANDOVER_WAIT = Duration.ofSeconds(10);
    // By default, a rollout waits 30 seconds for the response.
    private static final Duration BASELINE_TIMEOUT = Duration.ofSeconds(20);

    private final boolean restartable;
    private final SubscriptionRole role;
    private final Reporter reporter;
    private final Executor decisions;
    private final Consumer<ConfigChange> apply;
    // The rollouts that restart this very process whatever its keys say. The next process knows none of them.
    private final Set<Long> forcing = new HashSet<>();
    // Whether the directive that is being handled belongs to one of those.
    private boolean forced;
    private volatile @Nullable Runnable shutdown;
    private volatile @Nullable RestartCheck check;
    // Hides secrets in the reason of a failed check.
    private volatile UnaryOperator<String> mask = UnaryOperator.identity();
    // From what the program has to the latest state.
    private @Nullable ConfigChange deferred;
    private final DeferredWrites waiting = new DeferredWrites();
    // The writes for which a directive has announced a turn.
    private final Set<Long> promised = new HashSet<>();
    // The rollout that has last asked for a rollback.
    private long undone;
    // Whether the directive that is being handled needs a turn.
    private boolean needsTurn;

    // Incremented to cancel the wait for a directive.
    private long waits;

    /**
     * Creates the part.
     *
     * @param apply applies a deferred change
     */
    RestartPart(
            boolean restartable,
            SubscriptionRole role,
            Reporter reporter,
            Executor decisions,
            Consumer<ConfigChange> apply) {
        this.restartable = restartable;
        this.role = role;
        this.reporter = reporter;
        this.decisions = decisions;
        this.apply = apply;
    }

    /** Returns whether a restart ends this process. */
    boolean stopsProcess() {
        return restartable && role == SubscriptionRole.INSTANCE;
    }

    /** See {@link Config#onRestart}. {@code ready} runs on the listener thread after {@code minUptime}. Callable from any thread. */
    void enable(
            Duration minUptime,
            Runnable action,
            @Nullable RestartCheck health,
            UnaryOperator<String> masker,
            Runnable ready) {
        if (!stopsProcess())
            throw new IllegalStateException("instance: not restartable (expected: InstanceSpec.restartable())");
        shutdown = action;
        mask = masker;
        check = health;
        runAfter(minUptime, ready);
    }

    /** Sends a response. One that announces or ends a restart first waits for the health check, without blocking the caller. */
    void respond(Directive directive, Answer answer, Consumer<Answer> say) {
        RestartCheck health = check;
        CompletableFuture<Answer> checked = CompletableFuture.completedFuture(answer);
        if (role == SubscriptionRole.SUPERVISOR
                && answer.kind() == Answer.Kind.RESTART_NEEDED
                && directive.restarts().includes(RestartScope.CHANGED))
            checked = CompletableFuture.completedFuture(Answer.needRestart(directive, Answer.SUPERVISED));
        if (health != null && directive.kind() == Directive.Kind.COMMIT && answer.kind() == Answer.Kind.RESTART_NEEDED)
            checked = callInBackground(() -> Answer.needRestart(directive, health.describeHealth()))
                    .orTimeout(BASELINE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .exceptionally(unknown -> answer);
        if (health != null && directive.kind() == Directive.Kind.RESTART && answer.kind() == Answer.Kind.APPLIED)
            checked = callInBackground(() -> verify(health, directive, answer))
                    .exceptionally(failure -> fail(directive, Voting.describe(failure)));
        var unused = checked.thenAccept(say);
    }

    private Answer verify(RestartCheck health, Directive directive, Answer success) throws InterruptedException {
        Optional<String> failure = health.awaitRecovery(directive.baseline());
        if (failure.isPresent()) return fail(directive, failure.get());
        String note = health.describeUnchecked(directive.baseline()).map(mask).orElse("");
        if (!note.isEmpty())
            LOG.log(System.Logger.Level.WARNING, "restarted by rollout " + directive.rollout() + ", but " + note);
        return success.withUnchecked(note);
    }

    private Answer fail(Directive directive, String reason) {
        return Answer.to(directive, Answer.Kind.FAILED, mask.apply(reason));
    }

    private static <T> CompletableFuture<T> callInBackground(Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        result.complete(task.call());
                    } catch (Throwable e) {
                        result.completeExceptionally(e);
                    }
                },
                "attune-restart-check");
        thread.setDaemon(true);
        thread.start();
        return result;
    }

    /** Stops the application on a thread of its own, because a shutdown closes this subscription. */
    void stop(long rollout) {
        LOG.log(System.Logger.Level.INFO, "rollout " + rollout + " restarts this instance");
        Thread thread = new Thread(shutdown, "attune-restart");
        thread.setDaemon(false);
        thread.start();
    }

    /** Returns the narrowest scope that restarts this instance now. */
    RestartScope findNeed() {
        if (needsTurn) return RestartScope.SUPERVISED;
        if (!stopsProcess()) return RestartScope.NONE;
        RestartScope need = reporter.findRestartNeed();
        return forced && need == RestartScope.NONE ? RestartScope.ALL : need;
    }

    /** Returns {@code change} merged with the deferred change, which it replaces. */
    ConfigChange takeWithDeferred(ConfigChange change) {
        if (restartable && role == SubscriptionRole.SUPERVISOR) waiting.received(change);
        promised.retainAll(change.after().openWrites().orElse(Set.of()));
        ConfigChange earlier = deferred;
        deferred = null;
        return earlier == null ? change : new ConfigChange(earlier.before(), change.after());
    }

    /**
     * Defers a change that would restart a supervised program, and returns whether it did.
     *
     * @param voted whether a rollout has announced the change
     */
    boolean defer(ConfigChange change, boolean voted) {
        boolean running = change.before().source() != ConfigSource.NONE;
        if (!restartable
                || role != SubscriptionRole.SUPERVISOR
                || !running
                || change.changedFiles().isEmpty()) return false;
        deferred = change;

        awaitDirective(voted ? EXPECTED_DIRECTIVE_WAIT : DIRECTIVE_WAIT);
        return true;
    }

    /** Applies the part of the deferred change that belongs to a directive if that allows it, or else keeps it until the instance's turn. */
    void directed(Directive directive) {
        boolean switches = directive.kind() == Directive.Kind.COMMIT || directive.kind() == Directive.Kind.REVERT;
        if (switches && directive.restarts() == RestartScope.ALL) forcing.add(directive.rollout());
        forced = forcing.contains(directive.rollout());

        if (directive.kind() == Directive.Kind.REVERT) undone = directive.rollout();
        needsTurn = false;
        ConfigChange all = deferred;
        if (all == null || !(switches || directive.kind() == Directive.Kind.RESTART)) return;
        Directive.Subject subject = directive.subject();
        if (hasMissedVote(directive, all.after())) {
            awaitDirective(HANDOVER_WAIT);
            return;
        }
        ConfigSnapshot own = waiting.leaveOut(
                all.after(), write -> subject == null || write != subject.write(), undone == directive.rollout());
        if (switches && directive.restarts() != RestartScope.NONE) {
            needsTurn = !new ConfigChange(all.before(), own).changedFiles().isEmpty();
            if (subject != null) promised.add(subject.write());
            waits++;
        } else {
            load(all, own);
        }
        // What is left must not depend on a turn that nobody has announced.
        if (!needsTurn && deferred != null) awaitDirective(EXPECTED_DIRECTIVE_WAIT);
    }

    /** A host that is busy with the turn of one write votes too late on the next. Only the rollout of that write can offer it a turn. */
    private static boolean hasMissedVote(Directive directive, ConfigSnapshot latest) {
        return directive.rollout() >= Directive.FIRST_WRITE
                && directive.restarts() == RestartScope.NONE
                && latest.openWrites().orElse(Set.of()).size() > 1;
    }

    /** The rollout may have ended while there was no connection. Otherwise the node repeats its directive. */
    void reconnected() {
        promised.clear();
        if (deferred != null) awaitDirective(EXPECTED_DIRECTIVE_WAIT);
    }

    private void awaitDirective(Duration timeout) {
        long wait = ++waits;
        runAfter(timeout, () -> {
            ConfigChange all = deferred;
            if (wait == waits && all != null)
                load(all, waiting.leaveOut(all.after(), write -> promised.contains(write), false));
        });
    }

    private void load(ConfigChange all, ConfigSnapshot part) {
        deferred = part == all.after() ? null : new ConfigChange(part, all.after());
        waiting.markLoaded(part);
        apply.accept(new ConfigChange(all.before(), part));
    }

    private void runAfter(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, decisions)
                .execute(task);
    }
}
