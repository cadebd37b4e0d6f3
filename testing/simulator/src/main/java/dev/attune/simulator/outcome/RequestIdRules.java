package dev.attune.simulator.outcome;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.WriteResponse.Outcome;

/** Checks a write that was sent again with its request id: it is stored at most once, and the retry has got its outcome (guarantee G4). */
final class RequestIdRules {
    private final FileWrites writes;

    RequestIdRules(FileWrites writes) {
        this.writes = writes;
    }

    void check(RecordedWrite write) {
        WriteResponse retry = write.retry();
        if (retry == null) return;
        // The rule has stored a release under the same id before its write.
        boolean ofRule = write.mode() == RecordedWrite.Mode.CANARY_RELEASE;
        long stored = writes.file().releases().stream()
                .filter(each -> each.write().equals(write.id()))
                .count();
        if (stored > 1 && !ofRule)
            writes.report(Violation.Kind.DUPLICATE_EFFECT, write, "one request has stored " + stored + " releases");
        if (!retry.outcome().isFinal()) return;
        boolean released = writes.findOutcome(write) == Outcome.RELEASED;
        if (retry.outcome() == Outcome.BUSY && (released || (stored > 0 && !ofRule)))
            writes.report(Violation.Kind.FAILED_BUT_APPLIED, write, "the retry says that nothing was stored");
        else if (released && retry.outcome() != Outcome.RELEASED && !isReleasedByAnother(write))
            writes.report(Violation.Kind.FAILED_BUT_APPLIED, write, "the retry reports a released write as failed");
        else if (!released && retry.outcome() == Outcome.RELEASED && stored > 0)
            writes.report(Violation.Kind.VIEWS_DIFFER, write, "the retry reports a failed write as released");
    }

    /** Without a first response, the outcome comes from the history, where an urgent write of the same values can have released them. */
    private boolean isReleasedByAnother(RecordedWrite write) {
        return !write.response().outcome().isFinal() && writes.isForced(write);
    }
}
