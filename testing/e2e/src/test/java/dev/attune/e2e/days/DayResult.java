package dev.attune.e2e.days;

import java.util.List;

/**
 * What Attune has made of one day.
 *
 * @param findings the reports that named writes while a harmful one was in force; a report counts again if it names other writes
 * @param wrongFindings those of them that named a harmless write which was in force
 * @param wrongUndos the undos of a harmless write that the harm outlasted by three minutes
 * @param retractions those of them after which the report cleared the write, and gave the command that brings it back
 * @param mostOut the most instances that were dead or hung at the same time
 */
record DayResult(
        List<Write> writes,
        int findings,
        int wrongFindings,
        int wrongUndos,
        int retractions,
        int mostOut,
        String story) {
    /** How a write stands at the end of the day. */
    enum Fate {
        STOPPED,
        UNDONE,
        STAYS,
        /** It was neither released nor stopped. */
        OPEN
    }

    /** @param isNamed whether a report of harm or of crashes has named it */
    record Write(DayKind.Truth truth, Fate fate, boolean isNamed, boolean isTested, int waitSeconds) {
        boolean isHarmful() {
            return truth == DayKind.Truth.HARMFUL;
        }

        boolean isEnded() {
            return fate == Fate.STOPPED || fate == Fate.UNDONE;
        }
    }

    /** Returns whether all harmful writes were ended, and no harmless one was ended or blamed for them. */
    boolean isFlawless() {
        return wrongFindings == 0
                && wrongUndos == retractions
                && writes.stream().allMatch(each -> each.isHarmful() ? each.isEnded() : each.fate == Fate.STAYS);
    }
}
