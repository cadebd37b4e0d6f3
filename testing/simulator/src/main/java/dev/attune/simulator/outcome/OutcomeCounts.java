package dev.attune.simulator.outcome;

import dev.attune.simulator.outcome.WriteResponse.Outcome;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Counts what became of good and bad values, and how often the checker made each exception. Not thread-safe. */
public final class OutcomeCounts {
    private final Map<Excuse, Long> excuses = new EnumMap<>(Excuse.class);
    private long good;
    private long goodFailed;
    private long bad;
    private long badStayed;
    private long badStayedDespiteObjection;

    void count(Excuse excuse) {
        excuses.merge(excuse, 1L, Long::sum);
    }

    void countGood(Outcome outcome) {
        good++;
        if (outcome != Outcome.RELEASED) goodFailed++;
    }

    /** @param objected whether an instance has rejected the value, failed on it or died of it, at any time */
    void countBad(Outcome outcome, boolean objected) {
        bad++;
        if (outcome != Outcome.RELEASED) return;
        badStayed++;
        if (objected) badStayedDespiteObjection++;
    }

    public void add(OutcomeCounts other) {
        other.excuses.forEach((excuse, count) -> excuses.merge(excuse, count, Long::sum));
        good += other.good;
        goodFailed += other.goodFailed;
        bad += other.bad;
        badStayed += other.badStayed;
        badStayedDespiteObjection += other.badStayedDespiteObjection;
    }

    /** Returns the exceptions that were used. */
    public Map<Excuse, Long> excuses() {
        return new EnumMap<>(excuses);
    }

    /** Returns the lines of a report; none if no write was counted. */
    public String describe() {
        if (good + bad == 0) return "";
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "%nGood values that failed: %,d of %,d%nBad values that stayed: %,d of %,d (%,d reached a running instance that they are bad for)%n%nExceptions used%n",
                goodFailed,
                good,
                badStayed,
                bad,
                badStayedDespiteObjection));
        for (Excuse each : Excuse.values())
            text.append(String.format(
                    Locale.ROOT, "  %-20s %,9d  %s%n", each, excuses.getOrDefault(each, 0L), each.meaning()));
        return text.toString();
    }
}
