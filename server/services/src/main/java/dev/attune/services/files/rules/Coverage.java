package dev.attune.services.files.rules;

import dev.attune.services.files.catalog.UnknownName;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The targets of a rule.
 *
 * @param text the targets, such as "3 keys in 2 files", or why there are none
 */
public record Coverage(State state, String text) {
    /** Whether a rule has a target. */
    public enum State {
        COVERS,
        NOTHING,
        /** Somebody has deleted the target. The rule stays, because a rollback may restore it. */
        DELETED
    }

    public static Coverage of(String targets) {
        return new Coverage(State.COVERS, targets);
    }

    static Coverage of(String target, Optional<UnknownName> unknown) {
        return unknown.map(name -> nothing(name.describe())).orElse(of(target));
    }

    static Coverage nothing(String reason) {
        return new Coverage(State.NOTHING, reason);
    }

    /** Sums the keys of several files; empty if there are none. */
    static Optional<Coverage> count(LongStream keysByFile) {
        LongSummaryStatistics found = keysByFile.filter(count -> count > 0).summaryStatistics();
        if (found.getCount() == 0) return Optional.empty();
        return Optional.of(of(found.getSum()
                + (found.getSum() == 1 ? " key in " : " keys in ")
                + found.getCount()
                + (found.getCount() == 1 ? " file" : " files")));
    }

    public boolean isEmpty() {
        return state != State.COVERS;
    }
}
