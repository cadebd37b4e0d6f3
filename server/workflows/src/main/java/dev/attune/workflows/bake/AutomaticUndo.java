package dev.attune.workflows.bake;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.model.AttuneException;
import dev.attune.services.base.audit.BakeRecord;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.changes.WriteUndoer;
import dev.attune.services.node.autopilot.Decided;
import dev.attune.services.node.autopilot.TuningSteps;
import dev.attune.services.write.stops.OwnStops;
import dev.attune.workflows.history.TracedWrite;
import dev.attune.workflows.history.UndoService;
import dev.attune.workflows.history.WriteSelector;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Undoes a write or a tuning step after which an application is clearly worse, as a person would, and only if nothing speaks against it. Thread-safe; blocks. */
final class AutomaticUndo {
    static final String AUTHOR = WriteRecord.UNDO_AUTHOR;

    private static final Logger LOG = LoggerFactory.getLogger(AutomaticUndo.class);
    private static final Principal CALLER = new Principal(AUTHOR, Optional.of(Role.ADMIN), "");

    private final UndoService service;
    private final TuningSteps tuning;

    AutomaticUndo(UndoService service, TuningSteps tuning) {
        this.service = service;
        this.tuning = tuning;
    }

    /** Returns why a write must not be undone automatically, although the traffic calls for that. */
    static Optional<String> findObjection(StoreView view, TracedWrite write, boolean deployed) {
        if (deployed) return Optional.of("a deployment may be the cause");
        if (write.isUndo(view) && !write.neededTest()) return Optional.of("the write is itself an undo");
        if (write.isEmergency()) return Optional.of("the write is an emergency release");
        if (write.readResult(view).outcome() != WriteResult.Outcome.RELEASED)
            return Optional.of("the write is still in progress");
        if (!isUndoable(write)) return Optional.of("the write is a restart or a canary rule");
        if (write.mayChangeSecret(view)) return Optional.of("the write changed a secret");
        return Optional.empty();
    }

    static boolean isUndoable(TracedWrite write) {
        return write.files().stream()
                .anyMatch(each -> each.action() != WriteRecord.Action.RESTART
                        && each.action() != WriteRecord.Action.TUNING
                        && (!each.changesOnlyRule() || each.step() != null));
    }

    /** Returns the command with which a person undoes a write or a tuning step; empty if there is none. */
    String toCommand(StoreView view, TracedWrite write) {
        if (write.isTuningStep())
            return findDecision(view, write)
                    .map(each -> "attune tune revert " + write.environment() + "/"
                            + each.file().application() + "/" + each.policy() + " " + each.number())
                    .orElse("");
        if (isUndoable(write)) return "attune rollback " + write.environment() + " --write " + write.revision();
        WriteRecord.Edit edit = write.files().get(0);
        return edit.changesOnlyRule() && edit.action() != WriteRecord.Action.CANARY_DROP
                ? "attune canary drop " + edit.file() + " " + edit.rule()
                : "";
    }

    private Optional<Decided> findDecision(StoreView view, TracedWrite step) {
        WriteRecord.Edit edit = step.readFirstEdit(view);
        return edit.after() > 0 ? tuning.find(CALLER, edit.file(), edit.after()) : Optional.empty();
    }

    /** Reverts a tuning step, and returns whether that was possible. */
    boolean takeBack(StoreView view, TracedWrite step, String reason) {
        return findDecision(view, step)
                .filter(each -> tuning.takeBack(CALLER, each, reason))
                .isPresent();
    }

    /** Lets pipelines repeat the edits of an undone write that the harmed application does not use. */
    static void limitStops(StoreView view, TracedWrite write, String application) {
        FileUsers users = new FileUsers(view, write.environment());
        for (WriteRecord.Edit each : write.readEdits(view))
            if (!users.uses(application, each.file())) OwnStops.forgetUndo(view.store(), each.file(), each.after());
    }

    /**
     * Ends the stops of a cleared write, unless another application has got worse with it, and returns whether it did. For a source, the undo is
     * then an edit made elsewhere, which it neither fails on nor overwrites.
     */
    static boolean liftStops(StoreView view, TracedWrite write) {
        if (view.range(BakeRecord.range(write.revision())).stream()
                .anyMatch(each -> BakeRecord.decode(each).verdict().result() == BakeVerdict.Result.WORSE)) return false;
        write.readEdits(view).forEach(each -> OwnStops.forgetUndo(view.store(), each.file(), each.after()));
        return true;
    }

    /**
     * Undoes a write without a vote, because harmed instances may not respond. Returns why that failed.
     *
     * @param followsRepair whether a repair came after it, whose keys then keep their values
     */
    Optional<String> run(TracedWrite write, String reason, boolean followsRepair) {
        var options = new WriteUndoer.Options(
                "Undo write " + write.revision() + ": " + reason, false, WriteStrategy.IMMEDIATE, followsRepair);
        try {
            service.release(CALLER, write.environment(), new WriteSelector.AtRevision(write.revision()), options);
            return Optional.empty();
        } catch (AttuneException e) {
            LOG.warn(
                    "event=automatic-undo-failed environment={} write={} code={}",
                    write.environment(),
                    write.revision(),
                    e.code());
            // The message may quote a value.
            return Optional.of(
                    switch (e.code()) {
                        case CONFLICT -> "a later write changed the same keys";
                        case FAILED_PRECONDITION ->
                            "a rule of the environment, such as an approval or a freeze, refused it";
                        default -> "it failed with " + e.code();
                    });
        }
    }
}
