package dev.attune.tuning.decision;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.tuning.control.HillClimb;
import dev.attune.tuning.control.SafetyBound;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.guard.GuardState;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of a hill climbing policy between ticks. It is part of every decision record, so that a new leader knows
 * about a running trial.
 *
 * @param caution the measured loads of the guards
 * @param guards the state of the keys' safety checks
 * @param trialSinceMillis when the running trial began; {@link Long#MAX_VALUE} if there is none
 * @param trials the periods of recent trials, in which the instances had different values
 * @param tripped why the policy is tripped and only recommends; empty if it is not
 */
public record ClimbMemory(
        HillClimb.State search,
        SafetyBound caution,
        GuardState guards,
        long trialSinceMillis,
        List<Span> trials,
        String tripped) {
    /** The number of retained trials. If the list is full, the time before its oldest entry is unknown. */
    public static final int TRIALS_MAX = 24;

    public ClimbMemory {
        trials = List.copyOf(trials);
    }

    /** The period of a trial. */
    public record Span(long fromMillis, long toMillis) {}

    /** Returns the initial state for a search from the current values. */
    public static ClimbMemory start(HillClimb climb, double[] current, int changesPerHour, long nowMillis) {
        return new ClimbMemory(
                climb.start(current, nowMillis),
                SafetyBound.NONE,
                GuardState.start(changesPerHour, nowMillis),
                Long.MAX_VALUE,
                List.of(),
                "");
    }

    /** Returns whether a trial is running. */
    public boolean hasRunningTrial() {
        return trialSinceMillis != Long.MAX_VALUE;
    }

    /** Returns the state with a trial that starts now. */
    public ClimbMemory trying(long nowMillis) {
        return new ClimbMemory(search, caution, guards.changed(nowMillis), nowMillis, trials, tripped);
    }

    /** Returns the state after the running trial has ended. */
    ClimbMemory afterTrial(HillClimb.State next, SafetyBound known, GuardState state, long nowMillis) {
        List<Span> spans = new ArrayList<>(trials);
        spans.add(new Span(trialSinceMillis, nowMillis));
        if (spans.size() > TRIALS_MAX) spans.remove(0);
        return new ClimbMemory(next, known, state, Long.MAX_VALUE, spans, tripped);
    }

    ClimbMemory withSearch(HillClimb.State next, SafetyBound known) {
        return new ClimbMemory(next, known, guards, trialSinceMillis, trials, tripped);
    }

    /** Blocks a value that was rolled back from all instances. The second rollback within an hour trips the policy. */
    public ClimbMemory rolledBack(String key, Setting value, Setting from, long nowMillis) {
        GuardState after = guards.rolledBack(of(key, value), from, nowMillis);
        String why = after.tripped(nowMillis) ? "two changes were rolled back within an hour" : tripped;
        return new ClimbMemory(search, caution, after, trialSinceMillis, trials, why);
    }

    /** Blocks a value that a user rejected. This does not count towards tripping the policy. */
    public ClimbMemory withBlockedValue(String key, Setting value, Setting from, long nowMillis) {
        GuardState after = guards.withBlockedValue(of(key, value), from, nowMillis);
        return new ClimbMemory(search, caution, after, trialSinceMillis, trials, tripped);
    }

    /** Returns the state of a policy that only recommends from now on. An earlier reason stays. */
    public ClimbMemory trip(String why) {
        return new ClimbMemory(search, caution, guards, trialSinceMillis, trials, tripped.isEmpty() ? why : tripped);
    }

    /** Returns the state after a user has resumed a tripped policy. */
    public ClimbMemory resumed() {
        GuardState forgiven = new GuardState(
                guards.changedMillis(), guards.budget(), guards.wishes(), guards.quarantines(), List.of());
        return new ClimbMemory(search, caution, forgiven, trialSinceMillis, trials, "");
    }

    /** Returns whether a value is currently blocked for a key. */
    boolean blocks(String key, Setting value, long nowMillis) {
        return guards.quarantines().stream()
                .anyMatch(each -> each.value().text().startsWith(key + " = ") && each.blocks(value, nowMillis));
    }

    /** Prefixes a value with its key, so that blocking it does not affect the other keys. */
    static Setting of(String key, Setting value) {
        return new Setting(key + " = " + value.text(), value.number());
    }

    /** Appends the canonical form. */
    public void write(Encoder out) {
        search.write(out);
        caution.write(out);
        guards.write(out);
        out.fixed64(trialSinceMillis).varint(trials.size());
        for (Span each : trials) out.varint(each.fromMillis()).varint(each.toMillis());
        out.text(tripped);
    }

    /** Reads what {@link #write} wrote. */
    public static ClimbMemory read(Decoder in) {
        HillClimb.State search = HillClimb.State.read(in);
        SafetyBound caution = SafetyBound.read(in);
        GuardState guards = GuardState.read(in);
        long since = in.fixed64();
        List<Span> trials = new ArrayList<>();
        for (int i = in.count(2); i > 0; i--) trials.add(new Span(in.varint(), in.varint()));
        return new ClimbMemory(search, caution, guards, since, trials, in.text());
    }
}
