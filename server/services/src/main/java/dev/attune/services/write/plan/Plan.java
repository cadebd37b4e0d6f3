package dev.attune.services.write.plan;

import dev.attune.config.format.Format;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.rules.NextFile;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.files.tuned.TunedKey;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.undo.Direction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The validated edits of a batch. Only the {@code ReleaseGate} can turn a plan into writes.
 *
 * @param files the valid edits, in the order of the batch
 * @param conditions hold while the checks that span several files do
 * @param failures the reason for each other edit, in the same order
 * @param merged the rollouts that go on beside the batch, whose locks do not count
 * @param ended the rollouts that the batch ends
 */
public record Plan(
        Batch batch,
        List<PlannedEdit> files,
        List<Compare> conditions,
        Map<Coordinate, AttuneException> failures,
        Set<Long> merged,
        Set<Long> ended) {
    /** See {@code ReleaseGate.AdmittedPlan.isUrgent}. */
    public boolean isUrgent() {
        if (batch.metadata().has(Exemption.EMERGENCY)) return true;
        for (PlannedEdit each : files) if (each.direction() != Direction.UNDO) return false;
        return true;
    }

    /**
     * A validated edit.
     *
     * @param exposures what instances would get that they have not had before; none for a rollback
     * @param direction whether the edit returns to what instances had
     * @param write builds the transaction of the file, which depends on the rollout that delivers it
     */
    public record PlannedEdit(
            ResolvedEdit resolved,
            List<Exposure> exposures,
            Direction direction,
            ReferenceResolver.Bindings bindings,
            Function<ReleaseMetadata, FilePlan> write) {
        PlannedEdit withWrite(Function<ReleaseMetadata, FilePlan> other) {
            return new PlannedEdit(resolved, exposures, direction, bindings, other);
        }

        public FileSnapshot snapshot() {
            return resolved.snapshot();
        }
    }

    /**
     * A content that the gate must admit.
     *
     * @param content null for a deletion
     * @param context explains a refusal if the request did not name this content; otherwise empty
     */
    public record Exposure(Format format, @Nullable Bytes content, String context) {
        public static AttuneException explain(String context, AttuneException refusal) {
            return context.isEmpty()
                    ? refusal
                    : new AttuneException(refusal.code(), context + refusal.getMessage(), refusal);
        }
    }

    /** Returns a sentence for each key whose tuned value replaces the one that the writer sent; empty if there is none. */
    public String describeTunedKeys() {
        return files.stream()
                .flatMap(each -> each.resolved().tuning().kept().stream())
                .map(TunedKey::describe)
                .collect(Collectors.joining(" "));
    }

    /** Warns of what a valid plan does to rules. An urgent write must not wait for that. */
    public void checkRules(RuleChecker rules) {
        if (failures.isEmpty() && !isUrgent()) rules.checkWrite(listNextFiles());
    }

    private List<NextFile> listNextFiles() {
        List<NextFile> next = new ArrayList<>();
        for (PlannedEdit planned : files) {
            ResolvedEdit each = planned.resolved();
            if (!(each.edit() instanceof FileEdit.OfCanary))
                next.add(new NextFile(
                        each.snapshot(),
                        Optional.ofNullable(each.content()).map(content -> content::parse),
                        each.content() != null && each.content().mayImport()));
        }
        return next;
    }

    public boolean stopsRollout() {
        return files.stream()
                .anyMatch(each -> each.resolved().findStoppedRelease().isPresent());
    }

    /** Returns this plan, or fails with the reason of its first invalid edit. */
    public Plan requireValid() {
        if (failures.isEmpty()) return this;
        throw failures.values().iterator().next();
    }
}
