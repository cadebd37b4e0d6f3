package dev.attune.tuning.control;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A value that a controller proposes, before the safety checks.
 *
 * @param to the proposed value; the current one if nothing should change
 * @param change whether the value should change
 * @param urgent whether the change relieves a goal in danger or undoes a move, which exempts it from some limits
 * @param reason the explanation, without the numbers of {@code evidence}
 * @param evidence the numbers on which the proposal is based, by name
 */
public record Proposal(Setting to, boolean change, boolean urgent, String reason, SortedMap<String, Double> evidence) {
    public Proposal {
        evidence = Collections.unmodifiableSortedMap(new TreeMap<>(evidence));
    }

    /** Returns this proposal with one more number of evidence. */
    public Proposal with(String name, double value) {
        SortedMap<String, Double> more = new TreeMap<>(evidence);
        more.put(name, value);
        return new Proposal(to, change, urgent, reason, more);
    }

    /** Returns a proposal to keep the current value. */
    public static Proposal none(Setting current, String reason, SortedMap<String, Double> evidence) {
        return new Proposal(current, false, false, reason, evidence);
    }

    static Proposal none(Setting current, String reason) {
        return none(current, reason, Collections.emptySortedMap());
    }

    static Proposal to(Setting to, String reason) {
        return new Proposal(to, true, false, reason, Collections.emptySortedMap());
    }
}
