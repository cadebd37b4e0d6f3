package dev.attune.simulator.outcome;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.RecordedWrite.Mode;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Compares the outcome of a write with what the instances did with its value. */
final class ResponseRules {
    private static final long EVER = Long.MAX_VALUE;
    private static final long ABSENCE_PRECISION_MILLIS = 2_000;

    private final FileWrites writes;
    private final InstanceEvidence evidence;
    private final boolean healthyNodes;

    ResponseRules(FileWrites writes, InstanceEvidence evidence, boolean healthyNodes) {
        this.writes = writes;
        this.evidence = evidence;
        this.healthyNodes = healthyNodes;
    }

    void check(RecordedWrite write) {
        if (write.response().outcome() == Outcome.OPEN) {
            writes.report(Violation.Kind.NEVER_ENDED, write, "the write is still open");
            return;
        }
        Outcome outcome = writes.findOutcome(write);
        if (!write.response().blamed().isEmpty()) checkBlame(write);
        // What instances did with a value that was written twice cannot be attributed to one write.
        if (!write.values().containsValue(write.id()) || writes.isForced(write)) return;
        if (outcome.isUnpublished()) checkUnused(write);
        else if (outcome == Outcome.ROLLED_BACK) checkCause(write);
        else if (write.mode() != Mode.IMMEDIATE) checkSuccess(write);
    }

    private Set<String> find(RecordedWrite write, long untilMillis, Kind... kinds) {
        return evidence.find(write.values().values(), untilMillis, kinds);
    }

    private boolean isSteady(String instance, RecordedWrite write) {
        return evidence.isSteady(instance, write.startMillis(), write.endMillis());
    }

    /** A connection can also break on healthy nodes, for example if the machine is overloaded. */
    private boolean staysConnected(String instance, RecordedWrite write) {
        return isSteady(instance, write)
                && !evidence.hasEvent(
                        instance,
                        Kind.RECONNECTING,
                        write.startMillis() - InstanceEvidence.RECONNECTION_MILLIS,
                        write.endMillis());
    }

    /** A rollout involves only the instances that are connected when it starts (guarantee R11). */
    private boolean isAbsent(String instance, RecordedWrite write) {
        if (write.mode() == Mode.ROLLOUT
                && !staysConnected(instance, write)
                && !find(write, write.endMillis(), Kind.ACCEPTED).contains(instance)) return true;
        return evidence.hasEvent(
                instance,
                Kind.ABSENT,
                write.startMillis() - ABSENCE_PRECISION_MILLIS,
                write.endMillis() + ABSENCE_PRECISION_MILLIS);
    }

    private void checkBlame(RecordedWrite write) {
        String blamed = write.response().blamed();
        boolean objected = write.response().outcome() == Outcome.REFUSED
                ? find(write, write.endMillis(), Kind.REJECTED).contains(blamed)
                : find(write, write.endMillis(), Kind.REJECTED, Kind.FAILED, Kind.IN_BAD_UPDATE)
                        .contains(blamed);
        // A rollout fails if an instance comes back without what it had accepted.
        boolean restarted = write.mode() == Mode.ROLLOUT && !isSteady(blamed, write);
        if (!objected && !restarted)
            writes.report(Violation.Kind.WRONG_BLAME, write, blamed + " did not object to this write");
    }

    private void checkUnused(RecordedWrite write) {
        Set<String> ran = find(write, EVER, Kind.APPLYING, Kind.LOADED);
        if (!ran.isEmpty()) writes.report(Violation.Kind.REFUSED_BUT_RUN, write, ran + " ran a value that was refused");
    }

    private void checkCause(RecordedWrite write) {
        // After a fault of a node, any confirmation may have been lost.
        if (!healthyNodes || !write.response().blamed().isEmpty()) return;
        if (writes.listOthers(write).anyMatch(each -> each.mode().mayBeUrgent() && each.overlaps(write))) return;
        if (!find(write, write.latestEndMillis(), Kind.REJECTED, Kind.FAILED, Kind.IN_BAD_UPDATE)
                .isEmpty()) return;
        Set<String> applied = find(write, write.endMillis(), Kind.APPLIED);
        applied.removeIf(each -> !staysConnected(each, write));
        boolean confirmed = writes.file().readers().stream()
                .map(evidence::listInstances)
                .allMatch(all ->
                        write.mode() == Mode.ROLLOUT ? applied.containsAll(all) : !Collections.disjoint(applied, all));
        if (confirmed)
            writes.report(
                    Violation.Kind.NEEDLESS_ROLLBACK, write, "every application confirmed it, and no instance failed");
    }

    private void checkSuccess(RecordedWrite write) {
        WriteResponse response = write.response();
        Set<String> ran = find(write, write.latestEndMillis(), Kind.APPLIED, Kind.LOADED);
        if (response.applied() > ran.size()) {
            writes.report(Violation.Kind.FALSE_COUNT, write, "only " + ran + " had applied it");
            return;
        }
        for (String application : writes.file().readers()) {
            List<String> instances = evidence.listInstances(application);
            if (Collections.disjoint(instances, ran) && !response.unchecked().contains(application))
                checkNoVoter(
                        write,
                        application,
                        instances.stream()
                                .filter(each -> !isAbsent(each, write))
                                .toList());
        }
        Set<String> objectors = find(write, EVER, Kind.REJECTED, Kind.FAILED);
        objectors.removeIf(each -> !staysConnected(each, write));
        if (healthyNodes && response.outcome().isFinal() && objectors.size() > response.missed())
            writes.report(Violation.Kind.OBJECTION_IGNORED, write, objectors + " rejected it or failed");
    }

    /** Checks that an application that did not run a released value had no voter. An orderly stop withdraws a vote. */
    private void checkNoVoter(RecordedWrite write, String application, List<String> instances) {

        Set<String> accepted = find(write, write.endMillis(), Kind.ACCEPTED);
        // After a concurrent write, the vote is repeated without the instances that have crashed in between.
        if (writes.listOthers(write).anyMatch(write::overlaps)) {
            Set<String> reached = find(write, write.latestEndMillis(), Kind.APPLYING);
            accepted.removeIf(each -> !reached.contains(each)
                    && evidence.hasEvent(each, Kind.CRASHED, write.startMillis(), write.endMillis()));
        }
        boolean voted = instances.stream()
                .anyMatch(each -> accepted.contains(each)
                        && evidence.isSteady(each, write.startMillis(), write.startMillis())
                        && !evidence.hasEvent(each, Kind.STOPPED, write.startMillis(), write.endMillis()));
        if (voted)
            writes.report(
                    Violation.Kind.UNCONFIRMED_SUCCESS,
                    write,
                    application + " voted, but no instance of it ran the value");
        // A response that was lost may have named the application as unchecked.
        else if (write.response().outcome().isFinal() && instances.stream().anyMatch(each -> isSteady(each, write)))
            writes.report(
                    Violation.Kind.VOTE_SKIPPED,
                    write,
                    application + " was running, but neither accepted nor ran the value");
    }
}
