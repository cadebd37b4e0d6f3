package dev.attune.services.instances.guards;

import dev.attune.config.settings.ProtectionGuard;
import dev.attune.services.instances.guards.GuardQuery.State;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.Reading;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Follows one guard of the protection for one application, from one write on. The guard can blame the write only if it was quiet at the time of
 * the write. Not thread-safe.
 */
public final class GuardWatch {
    /** A state lasts if this many polls in a row have it. */
    private static final int LASTING_POLLS = 3;

    private static final Reading UNREAD =
            new Reading(Double.NaN, 0, 0, "the query has no result yet; it is polled from its first use on");

    private final GuardQuery query;
    private final long writeMillis;
    private @Nullable ExternalQuery polled;
    private Reading before = UNREAD;
    private Reading latest = UNREAD;
    private long step = Long.MIN_VALUE;
    private long onsetStep = Long.MAX_VALUE;
    private int polls;
    private int results;
    private int equalPolls;

    public GuardWatch(ProtectionGuard guard, long writeMillis) {
        this.query = new GuardQuery(guard);
        this.writeMillis = writeMillis;
    }

    /**
     * Takes the newest result, at most once in a step.
     *
     * @param source returns the newest result of a query, and has it polled
     * @param canaries empty if all instances have the value
     */
    public void update(Function<ExternalQuery, Reading> source, Collection<String> canaries, long nowStep) {
        if (nowStep == step) return;
        step = nowStep;
        ExternalQuery next = query.toQuery(canaries, 0);
        // Another canary has a past of its own.
        if (!next.equals(polled)) before = UNREAD;
        polled = next;
        if (before.isMissing()) before = source.apply(query.toQuery(canaries, writeMillis));
        State previous = state();
        latest = source.apply(next);
        equalPolls = state() == previous ? equalPolls + 1 : 1;
        polls++;
        if (state() == State.UNKNOWN) return;
        results++;
        onsetStep = state() == State.QUIET ? Long.MAX_VALUE : Math.min(onsetStep, step);
    }

    public ProtectionGuard guard() {
        return query.guard();
    }

    public State state() {
        return query.read(latest);
    }

    /** Returns whether the guard has had this state for half a minute. */
    public boolean stays(State wanted) {
        return state() == wanted && equalPolls >= LASTING_POLLS;
    }

    /** Returns whether the guard was pending or firing at the time of the write. */
    public boolean wasRaised() {
        return !before.isMissing() && query.read(before) != State.QUIET;
    }

    /** Returns whether the guard was quiet at the time of the write, and is pending or firing now. */
    public boolean isNewlyRaised() {
        return query.read(before) == State.QUIET && (state() == State.PENDING || state() == State.FIRING);
    }

    /** Returns since which step the guard has not been quiet. */
    public long onsetStep() {
        return onsetStep;
    }

    /** Returns the name of the guard, and what is wrong with its newest result. */
    public String describe() {
        return "guard " + guard().name() + ": "
                + (state() == State.QUIET ? "it has only just ended" : query.describe(latest));
    }

    /** Returns why the guard does not speak for the write; empty if it has passed. */
    public Optional<String> findGap() {
        String why;
        if (wasRaised()) why = "it was already firing or pending before the write";
        else if (state() != State.QUIET) why = query.describe(latest);
        else if (before.isMissing()) why = "it has no result for the time of the write";
        else if (results < LASTING_POLLS || 2 * results < polls)
            why = "only " + results + " of " + polls + " polls since the change had a result";
        else return Optional.empty();
        return Optional.of("guard " + guard().name() + " was not checked: " + why);
    }
}
