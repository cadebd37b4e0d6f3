package dev.attune.services.delivery.rollouts;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.rollouts.StageAssessment;
import dev.attune.config.instance.FleetView;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.files.outcomes.RolloutHistory;
import dev.attune.services.files.secrets.GrantedPermissions;
import dev.attune.services.write.edits.FileEdit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Starts, reads and controls rollouts for callers. A caller needs the permission on every file of a rollout, and lists
 * omit the rollouts that the caller may not read. Each action is recorded under the caller's name. Thread-safe; blocks.
 */
public final class RolloutService {
    private final RolloutOperations rollouts;

    RolloutService(RolloutOperations rollouts) {
        this.rollouts = rollouts;
    }

    /**
     * Writes releases and starts their rollout, without waiting for it. Fails with {@code FAILED_PRECONDITION} if
     * nothing would change, or if another rollout has locked a file and {@code how} neither queues nor overrides.
     */
    public RolloutRecord start(
            Principal caller, String environment, RolloutRequest how, List<FileEdit> files, boolean intended) {
        caller.require(List.of(Verb.EDIT, Verb.RELEASE), environment, "", "");
        if (files.isEmpty() || files.size() > RolloutPlan.FILES_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "files: " + files.size() + " (expected: 1.." + RolloutPlan.FILES_MAX + ")");
        for (FileEdit each : files)
            if (each instanceof FileEdit.RollBack) caller.require(each.file(), Verb.ROLLBACK);
            else caller.require(each.file(), Verb.EDIT, Verb.RELEASE);
        RolloutRecord started = rollouts.start(
                environment,
                how,
                RolloutRequest.Source.of(files, intended),
                caller.name(),
                new GrantedPermissions(caller.rights()));
        rollouts.checkStarted(started);
        return started;
    }

    /** Returns the rollouts of an environment that the caller may see, newest first. */
    public RolloutHistory list(Principal caller, String environment) {
        caller.require(List.of(Verb.READ), environment, "", "");
        RolloutHistory all = rollouts.list(environment);
        return new RolloutHistory(
                all.records().stream()
                        .filter(record -> record.plan().files().stream()
                                .allMatch(each -> caller.rights().allows(Verb.READ, each.file())))
                        .toList(),
                all.truncated());
    }

    /** Returns a rollout with its targets. Fails with {@code NOT_FOUND}. */
    public Rollout get(Principal caller, String environment, long number) {
        return requireAllowed(caller, Verb.READ, environment, number);
    }

    /** Blocks only to check the permission. The result completes as in {@link RolloutOperations#awaitStep}. */
    public CompletableFuture<Void> awaitStep(
            Principal caller, String environment, long number, long after, long millis) {
        requireAllowed(caller, Verb.READ, environment, number);
        return rollouts.awaitStep(environment, number, after, millis);
    }

    /** Returns the write of a rollout that the caller has just read or started. */
    DeliveredWrite readWrite(RolloutRecord record) {
        return rollouts.readWrite(record);
    }

    /** Returns the guard assessments of a rollout's stages, ordered by step. */
    public List<StageAssessment> evidence(Principal caller, RolloutRecord record) {
        return rollouts.evidence(requireAllowed(caller, Verb.READ, record));
    }

    /** Returns the affected instances that do not vote, because they do not understand directives. */
    public FleetView<Set<InstanceRef>> silent(Principal caller, RolloutRecord record) {
        return rollouts.silent(requireAllowed(caller, Verb.READ, record));
    }

    /** Pauses, resumes, promotes or aborts a rollout, and returns its new state. */
    public RolloutRecord command(
            Principal caller, String environment, long number, RolloutControl.Kind kind, String message) {
        Rollout rollout = requireAllowed(caller, Verb.RELEASE, environment, number);
        checkCommand(caller, rollout.record(), kind);
        try {
            return rollouts.command(environment, number, new RolloutControl(kind, caller.name(), message));
        } catch (AttuneException e) {
            if (kind != RolloutControl.Kind.ABORT || e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            long next =
                    findSuccessor(caller, rollout.record()).orElseThrow(() -> e).number();
            throw new AttuneException(
                    e.code(),
                    e.getMessage() + ". The later rollout " + next
                            + " changes the same file, and may have the same values. To see it, run: attune rollout show "
                            + environment + " " + next,
                    e);
        }
    }

    /**
     * Ends a rollout without a stopped edit, so that the same write can be sent again. Fails with {@code FAILED_PRECONDITION} if it has gone to
     * all instances, or has been stopped.
     */
    RolloutRecord cancel(Principal caller, String environment, long number) {
        requireAllowed(caller, Verb.RELEASE, environment, number);
        return rollouts.command(
                environment,
                number,
                new RolloutControl(RolloutControl.Kind.ABORT, caller.name(), "", StopCause.CANCEL));
    }

    /** A pipeline replaces its rollout for each new commit, so the number that somebody saw may be outdated. */
    private Optional<RolloutRecord> findSuccessor(Principal caller, RolloutRecord ended) {
        Set<Coordinate> files =
                ended.plan().files().stream().map(FileMove::file).collect(Collectors.toSet());
        return rollouts.list(ended.environment()).records().stream()
                .filter(each -> each.number() > ended.number() && !each.phase().isFailure())
                .filter(each -> each.plan().files().stream().anyMatch(move -> files.contains(move.file())))
                .filter(each -> each.plan().files().stream()
                        .allMatch(move -> caller.rights().allows(Verb.READ, move.file())))
                .findFirst();
    }

    /** See {@link RolloutOperations#checkAdvance}. */
    void checkCommand(Principal caller, RolloutRecord record, RolloutControl.Kind kind) {
        if (kind == RolloutControl.Kind.PROMOTE) rollouts.checkAdvance(record, caller.name());
    }

    private Rollout requireAllowed(Principal caller, Verb verb, String environment, long number) {
        caller.require(List.of(verb), environment, "", "");
        Rollout rollout = rollouts.get(environment, number);
        requireAllowed(caller, verb, rollout.record());
        return rollout;
    }

    private static RolloutRecord requireAllowed(Principal caller, Verb verb, RolloutRecord record) {
        for (FileMove each : record.plan().files()) caller.require(each.file(), verb);
        return record;
    }
}
