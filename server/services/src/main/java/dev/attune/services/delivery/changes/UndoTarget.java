package dev.attune.services.delivery.changes;

import dev.attune.config.audit.RuleStep;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.edits.FileEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A write that is to be undone.
 *
 * @param name names it in the default message of the undo, as in {@code write 57}
 * @param revision null if it was named by its change or rollout
 * @param rollout its rollout, while that is in progress; otherwise 0
 * @param rule null unless it has set, changed or dropped a canary rule. Its move then has the releases of that rule's instances
 */
public record UndoTarget(
        String name,
        @Nullable Long revision,
        String author,
        String message,
        List<FileMove> moves,
        long rollout,
        @Nullable Rule rule) {
    /** @param isLast whether it is the last write of its file, and no undo itself. Approvals and freezes do not apply to the undo of that one */
    public record Rule(RuleStep step, boolean isLast) {}

    public UndoTarget(
            String name, @Nullable Long revision, String author, String message, List<FileMove> moves, long rollout) {
        this(name, revision, author, message, moves, rollout, null);
    }

    public UndoTarget {
        List<FileMove> changed =
                moves.stream().filter(each -> each.before() != each.after()).toList();
        // The undo of a change that changed nothing succeeds, and changes nothing.
        moves = changed.isEmpty() ? List.copyOf(moves) : changed;
    }

    /** Fails with {@code FAILED_PRECONDITION} unless the change was released to all instances. */
    public static UndoTarget of(String environment, Change change) {
        ChangeFlow.requireReleased(change);
        List<FileMove> moves = new ArrayList<>();
        for (int i = 0; i < change.results().size(); i++) {
            ChangeEdit edit = change.edits().get(i);
            Change.Result result = change.results().get(i);
            Coordinate file = change.file(environment, edit);
            if (edit.setsCanary())
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "This change has set a canary rule. To undo it, run: attune canary drop " + file + " "
                                + Objects.requireNonNull(edit.canary()).name());
            moves.add(new FileMove(file, result.before(), result.after()));
        }
        return new UndoTarget("change " + change.id(), null, change.author(), change.message(), moves, 0);
    }

    /** Fails with {@code FAILED_PRECONDITION} if the rollout has failed, or only restarts. */
    public static UndoTarget of(RolloutRecord rollout) {
        boolean ended = rollout.phase().isEnd();
        if (ended && rollout.phase() != Phase.COMMITTED)
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "Only a completed rollout can be undone.");
        RolloutPlan plan = rollout.plan();

        if (!plan.kind().changesFiles())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "This rollout changed no file.");

        return new UndoTarget(
                "rollout " + rollout.number(),
                null,
                plan.author(),
                plan.message(),
                plan.files(),
                ended ? 0 : rollout.number());
    }

    /** Returns the part of the write that is not undone yet. */
    public UndoTarget selectRemaining(EditResolver resolver) {
        return rollout > 0 || rule != null
                ? this
                : new UndoTarget(name, revision, author, message, resolver.selectRemaining(moves), 0);
    }

    List<FileEdit> toEdits() {
        return toEdits(false);
    }

    List<FileEdit> toEdits(boolean keepsLaterValues) {
        return moves.stream()
                .map(each -> FileEdit.undo(each.file(), each.before(), each.after(), keepsLaterValues))
                .toList();
    }
}
