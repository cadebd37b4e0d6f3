package dev.attune.simulator.outcome;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.RecordedWrite.Mode;
import dev.attune.simulator.outcome.WriteResponse.Outcome;

/** Compares the outcome of a write with what the instances did with its value. */
final class ResponseRules {
    private final FileWrites writes;
    private final InstanceEvidence evidence;
    private final RunConditions conditions;

    ResponseRules(FileWrites writes, InstanceEvidence evidence, RunConditions conditions) {
        this.writes = writes;
        this.evidence = evidence;
        this.conditions = conditions;
    }

    void check(RecordedWrite write) {
        Outcome reported = write.response().outcome();
        if (reported == Outcome.OPEN) {
            writes.report(Violation.Kind.NEVER_ENDED, write, "the write is still open");
            return;
        }
        Outcome outcome = writes.findOutcome(write);
        if (conditions.workload() == WriteWorkload.DEPLOYMENTS && outcome != Outcome.RELEASED) {
            writes.counts().countGood(outcome);
            writes.report(Violation.Kind.GOOD_WRITE_FAILED, write, "instances only started and stopped");
            return;
        }
        FailureRules failures = new FailureRules(writes, evidence, conditions);
        if (!write.response().blamed().isEmpty()) failures.checkBlame(write);
        if (write.mode() == Mode.IMMEDIATE && outcome == Outcome.RELEASED) return;
        if (!write.values().containsValue(write.id()) || writes.isForced(write)) {
            writes.counts().count(Excuse.REPEATED_VALUE);
            return;
        }
        if (outcome.isUnpublished()) failures.checkUnused(write);
        // The write was busy, or may never have reached a node.
        if (outcome.isUnpublished() && reported != Outcome.REFUSED) return;
        count(write, outcome);
        if (outcome == Outcome.RELEASED) new SuccessRules(writes, evidence, conditions).check(write);
        else if (write.response().blamed().isEmpty()) failures.checkCause(write, outcome);
    }

    private void count(RecordedWrite write, Outcome outcome) {
        ValueEffect effect = ValueEffect.of(write.id());
        // No value is fatal after the faults have stopped.
        if (effect == ValueEffect.CRASHES && !evidence.find(write, Kind.APPLIED).isEmpty()) return;
        if (effect.isGood()) writes.counts().countGood(outcome);
        else
            writes.counts()
                    .countBad(
                            outcome,
                            !evidence.findEver(write, Kind.REJECTED, Kind.FAILED, Kind.DIED)
                                    .isEmpty());
    }
}
