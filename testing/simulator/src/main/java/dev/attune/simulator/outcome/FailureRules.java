package dev.attune.simulator.outcome;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks a write that was refused or rolled back: a good value must get in. */
final class FailureRules {
    /** No write gives up on a connected instance sooner. */
    private static final long TIMEOUT_MILLIS_MIN = 30_000;

    private final FileWrites writes;
    private final InstanceEvidence evidence;
    private final RunConditions conditions;

    FailureRules(FileWrites writes, InstanceEvidence evidence, RunConditions conditions) {
        this.writes = writes;
        this.evidence = evidence;
        this.conditions = conditions;
    }

    void checkBlame(RecordedWrite write) {
        String blamed = write.response().blamed();
        Set<String> objectors = write.response().outcome() == Outcome.REFUSED
                ? evidence.find(write, Kind.REJECTED)
                : evidence.find(write, Kind.REJECTED, Kind.FAILED);
        if (!objectors.contains(blamed))
            writes.reportUnless(
                    excuseBlame(write, blamed),
                    Violation.Kind.WRONG_BLAME,
                    write,
                    blamed + " did not object to this write");
    }

    private Optional<Excuse> excuseBlame(RecordedWrite write, String blamed) {
        Optional<Excuse> shared = excuseSharedUpdate(write, blamed);
        if (write.response().outcome() != Outcome.REFUSED && shared.isPresent()) return shared;
        // A rollout fails if an instance comes back without what it had accepted.
        if (write.mode().isRollout() && evidence.hasEvent(blamed, Kind.CRASHED, write.startMillis(), write.endMillis()))
            return Optional.of(Excuse.RESTART_IN_ROLLOUT);
        return write.mode().isRollout() && mayHaveLostGoodbye(blamed, write)
                ? Optional.of(Excuse.LOST_GOODBYE)
                : Optional.empty();
    }

    /** A stopped process cannot be asked again, and its lost report may have been a failure. */
    private boolean mayHaveLostGoodbye(String instance, RecordedWrite write) {
        return evidence.hasEvent(instance, Kind.STOPPED, write.startMillis(), write.latestEndMillis())
                && (conditions.mayHaveLostMemory(write) || evidence.wasCutOff(instance, write));
    }

    /** Returns why an instance may have got the value in one update with a bad one. */
    private Optional<Excuse> excuseSharedUpdate(RecordedWrite write, String instance) {
        if (!evidence.find(write, Kind.IN_BAD_UPDATE).contains(instance)) return Optional.empty();
        return evidence.hasFailedOnHeldValue(instance, write) ? Optional.of(Excuse.HELD_BACK_VALUE) : Optional.empty();
    }

    void checkUnused(RecordedWrite write) {
        Set<String> ran = evidence.findEver(write, Kind.APPLYING, Kind.LOADED);
        if (!ran.isEmpty()) writes.report(Violation.Kind.REFUSED_BUT_RUN, write, ran + " ran a value that was refused");
    }

    /** Checks a failure that blames no instance. */
    void checkCause(RecordedWrite write, Outcome outcome) {
        if (!evidence.find(write, Kind.REJECTED, Kind.FAILED).isEmpty()) return;
        if (RecordingApplication.isFatal(write.values())
                && !evidence.find(write, Kind.DIED, Kind.LOADED).isEmpty()) return;
        boolean refused = outcome == Outcome.REFUSED;
        writes.reportUnless(
                excuseFailure(write, refused ? Kind.ACCEPTED : Kind.APPLIED),
                refused ? Violation.Kind.NEEDLESS_REFUSAL : Violation.Kind.NEEDLESS_ROLLBACK,
                write,
                "no instance objected, and no application was silent");
    }

    private Optional<Excuse> excuseFailure(RecordedWrite write, Kind consent) {
        if (writes.listOthers(write).anyMatch(each -> each.mode().mayBeUrgent() && each.overlaps(write)))
            return Optional.of(Excuse.URGENT_WRITE);
        Set<String> agreed = evidence.find(write, consent);
        agreed.removeIf(each -> !evidence.wasPresent(each, write));
        // A rollout needs every instance, and any other write one of each application.
        List<String> needed = writes.file().readers().stream()
                .map(evidence::listInstances)
                .filter(all -> write.mode().isRollout() || Collections.disjoint(all, agreed))
                .flatMap(List::stream)
                .filter(each -> !agreed.contains(each))
                .toList();
        if (needed.stream().anyMatch(each -> wasSilent(each, write))) return Optional.of(Excuse.SILENCE);
        if (needed.stream().anyMatch(each -> mayHaveLostGoodbye(each, write))) return Optional.of(Excuse.LOST_GOODBYE);
        if (conditions.hasNodeFault(write)) return Optional.of(Excuse.NODE_FAULT);
        return evidence.find(write, Kind.IN_BAD_UPDATE).stream()
                .flatMap(each -> excuseSharedUpdate(write, each).stream())
                .findFirst();
    }

    private boolean wasSilent(String instance, RecordedWrite write) {
        return evidence.wasUnreachable(instance, write)
                || (evidence.wasPresent(instance, write)
                        && write.latestEndMillis() - write.startMillis() >= TIMEOUT_MILLIS_MIN);
    }
}
