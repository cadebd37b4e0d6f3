package dev.attune.simulator.outcome;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.RecordedWrite.Mode;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Checks a write that was released: a bad value must stay out, and the response must be true. */
final class SuccessRules {
    private static final long ABSENCE_PRECISION_MILLIS = 2_000;
    /** Half of the vote timeout. The other half is for the way to the node. */
    private static final long PROMPT_MILLIS = 1_000;

    private final FileWrites writes;
    private final InstanceEvidence evidence;
    private final RunConditions conditions;

    SuccessRules(FileWrites writes, InstanceEvidence evidence, RunConditions conditions) {
        this.writes = writes;
        this.evidence = evidence;
        this.conditions = conditions;
    }

    void check(RecordedWrite write) {
        Set<String> applied = evidence.find(write, Kind.APPLIED);
        Set<String> counted = new TreeSet<>(applied);
        if (write.mode().isRollout()) counted.addAll(evidence.find(write, Kind.LOADED));
        if (write.response().applied() > counted.size()) {
            writes.report(Violation.Kind.FALSE_COUNT, write, "only " + counted + " had applied it");
            return;
        }
        if (write.response().applied() > applied.size()) writes.counts().count(Excuse.RESTART_IN_ROLLOUT);
        for (String application : writes.file().readers()) {
            List<String> instances = evidence.listInstances(application);
            if (!Collections.disjoint(instances, counted)) {
                if (Collections.disjoint(instances, applied)) checkDeaths(write, instances);
                continue;
            }
            if (write.response().unchecked().contains(application)) checkDeaths(write, instances);
            else checkUnconfirmed(write, instances);
        }
        checkObjections(write);
    }

    /** Neither a warning nor the start of a successor is enough for an application whose voter has died of the value. */
    private void checkDeaths(RecordedWrite write, List<String> instances) {

        Set<String> dead = evidence.find(write, Kind.DIED);
        dead.retainAll(instances);
        reportUnlessAllExcused(
                dead, each -> excuseDeath(write, each), Violation.Kind.UNCONFIRMED_SUCCESS, write, "died of the value");
    }

    private Optional<Excuse> excuseDeath(RecordedWrite write, String instance) {
        if (evidence.wasCutOff(instance, write)) return Optional.of(Excuse.UNREACHABLE);
        long deathMillis = evidence.listMillis(instance, write, Kind.DIED).min().orElseThrow();
        if (!evidence.isSteady(instance, write.startMillis(), deathMillis - 1))
            return Optional.of(Excuse.STARTED_OR_STOPPED);
        if (hasVotedLate(instance, write)) return Optional.of(Excuse.LATE_VOTE);
        return conditions.hasNodeFault(write) ? Optional.of(Excuse.NODE_FAULT) : Optional.empty();
    }

    private boolean hasVotedLate(String instance, RecordedWrite write) {
        return evidence.listMillis(instance, write, Kind.ACCEPTED, Kind.REJECTED)
                .anyMatch(millis -> millis > write.startMillis() + PROMPT_MILLIS);
    }

    private void checkObjections(RecordedWrite write) {
        Set<String> objectors = evidence.findEver(write, Kind.REJECTED, Kind.FAILED);
        boolean admitted = !write.response().outcome().isFinal()
                || objectors.stream()
                                .filter(each -> evidence.wasPresent(each, write))
                                .count()
                        <= write.response().missed();
        reportUnlessAllExcused(
                objectors,
                each -> excuseObjection(write, each, admitted),
                Violation.Kind.OBJECTION_IGNORED,
                write,
                "rejected it or failed");
    }

    private Optional<Excuse> excuseObjection(RecordedWrite write, String instance, boolean admitted) {
        if (evidence.wasUnreachable(instance, write)) return Optional.of(Excuse.UNREACHABLE);
        if (!evidence.wasPresent(instance, write) || evidence.objectedOnlyAfterStart(instance, write))
            return Optional.of(Excuse.STARTED_OR_STOPPED);
        if (admitted && hasVotedLate(instance, write)) return Optional.of(Excuse.LATE_VOTE);
        return conditions.hasNodeFault(write) && (admitted || admitsGap(write, instance))
                ? Optional.of(Excuse.NODE_FAULT)
                : Optional.empty();
    }

    /** A rollout involves only the instances that it finds (guarantee R11). Any other write must say what it has missed. */
    private boolean admitsGap(RecordedWrite write, String instance) {
        return write.mode() == Mode.ROLLOUT
                || write.response().namesSilentNode()
                || write.response().unchecked().stream()
                        .anyMatch(each -> evidence.listInstances(each).contains(instance));
    }

    /** Checks the instances of an application that has not applied the value, and that the response does not name. */
    private void checkUnconfirmed(RecordedWrite write, List<String> instances) {
        Set<String> accepted = evidence.find(write.values().values(), write.endMillis(), Kind.ACCEPTED);
        Map<Boolean, List<String>> byVote = instances.stream()
                .filter(each -> evidence.isSteady(each, write.startMillis(), write.startMillis()))
                .collect(Collectors.partitioningBy(accepted::contains));
        reportUnlessAllExcused(
                byVote.getOrDefault(true, List.of()),
                each -> excuseConfirmation(write, each),
                Violation.Kind.UNCONFIRMED_SUCCESS,
                write,
                "voted, but no instance of its application applied the value");
        reportUnlessAllExcused(
                byVote.getOrDefault(false, List.of()),
                each -> excuseVote(write, each),
                Violation.Kind.VOTE_SKIPPED,
                write,
                "was running, but neither accepted nor applied the value");
    }

    private Optional<Excuse> excuseConfirmation(RecordedWrite write, String instance) {
        if (wasLongAbsent(instance, write)) return Optional.of(Excuse.UNREACHABLE);
        boolean reached = evidence.find(write, Kind.APPLYING).contains(instance);
        // A stop withdraws a vote. After the commit, the response must name an application that has left.
        if (evidence.hasEvent(instance, Kind.STOPPED, write.startMillis(), write.latestEndMillis())) {
            if (!reached || write.mode().isRollout()) return Optional.of(Excuse.STARTED_OR_STOPPED);
            if (!write.response().outcome().isFinal()) return Optional.of(Excuse.LOST_RESPONSE);
        }
        // After a concurrent write, the vote is repeated without the instances that have crashed in between.
        boolean crashed = !reached && evidence.hasEvent(instance, Kind.CRASHED, write.startMillis(), write.endMillis());
        return crashed && writes.listOthers(write).anyMatch(write::overlaps)
                ? Optional.of(Excuse.UNREACHABLE)
                : Optional.empty();
    }

    private Optional<Excuse> excuseVote(RecordedWrite write, String instance) {
        if (evidence.hasEvent(instance, Kind.STOPPED, write.startMillis(), write.endMillis()))
            return Optional.of(Excuse.STARTED_OR_STOPPED);
        if (wasLongAbsent(instance, write) || !evidence.isSteady(instance, write.startMillis(), write.endMillis()))
            return Optional.of(Excuse.UNREACHABLE);
        // A rollout involves only the instances that are connected when it starts (guarantee R11).
        if (write.mode() == Mode.ROLLOUT && evidence.wasUnreachable(instance, write))
            return Optional.of(Excuse.UNREACHABLE);
        if (conditions.hasNodeFault(write) && admitsGap(write, instance)) return Optional.of(Excuse.NODE_FAULT);
        return write.response().outcome().isFinal() ? Optional.empty() : Optional.of(Excuse.LOST_RESPONSE);
    }

    private boolean wasLongAbsent(String instance, RecordedWrite write) {
        return evidence.hasEvent(
                instance,
                Kind.ABSENT,
                write.startMillis() - ABSENCE_PRECISION_MILLIS,
                write.endMillis() + ABSENCE_PRECISION_MILLIS);
    }

    /** Reports the first instance without an exception. If each has one, counts every kind of exception once. */
    private void reportUnlessAllExcused(
            Collection<String> instances,
            Function<String, Optional<Excuse>> excuses,
            Violation.Kind kind,
            RecordedWrite write,
            String problem) {
        Set<Excuse> used = EnumSet.noneOf(Excuse.class);
        for (String each : instances) {
            Optional<Excuse> excuse = excuses.apply(each);
            if (excuse.isEmpty()) {
                writes.report(kind, write, each + " " + problem);
                return;
            }
            used.add(excuse.get());
        }
        used.forEach(writes.counts()::count);
    }
}
