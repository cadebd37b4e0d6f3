package dev.attune.services.write.effect;

import dev.attune.config.change.SettingsEdit;
import dev.attune.config.format.Format;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.Bytes;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.EditRebaser;
import dev.attune.services.write.plan.Plan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the {@link RequiredApprovals} of a plan, and of edits that are released later, as those of a change are. Thread-safe; blocks. */
public final class ApprovalQuery {
    private final Transactions transactions;
    private final FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();

    public ApprovalQuery(KeyspaceClient store) {
        this.transactions = new Transactions(store);
    }

    /** Returns the settings of an environment with the approvals that these edits need now. Their contents must be encrypted. */
    public EnvironmentSettings selectRules(EnvironmentSettings all, List<? extends FileEdit> edits) {
        return selectRules(
                all, edits.stream().map(each -> each.file().application()).toList(), () -> List.copyOf(edits));
    }

    /**
     * Works like {@link #selectRules(EnvironmentSettings, List)}, but gets the edits only if an application is stricter than their owners.
     *
     * @param owners the applications whose files are edited
     */
    public EnvironmentSettings selectRules(
            EnvironmentSettings all, Collection<String> owners, Supplier<List<FileEdit>> edits) {
        if (all.applicationApprovals().isEmpty()) return all;
        return all.requiring(transactions.read(
                ReadLevel.STALE,
                view -> RequiredApprovals.find(all, owners, () -> describeEdits(view, edits.get()))
                        .count()));
    }

    private List<ChangedFile> describeEdits(StoreView view, List<FileEdit> edits) {
        List<ChangedFile> files = new ArrayList<>();
        for (FileEdit each : edits) {
            FileSnapshot stored = FileSnapshot.read(view, cache, each.file());
            FileEdit edit = EditRebaser.rebase(stored, each).orElse(each);
            Bytes content = switch (edit) {
                case FileEdit.PutEncrypted put -> put.content();
                case FileEdit.PutCanary put -> put.content();
                case FileEdit.ReleaseCanary release ->
                    Objects.requireNonNull(release.reviewed()).content();
                case FileEdit.Delete _ -> null;
                default -> throw new IllegalArgumentException("not an edit of a change: " + edit.getClass());
            };
            files.add(describe(edit, stored, stored.format(), content, true));
        }
        return files;
    }

    /** Returns what these edits of a plan need together. There is at least one. */
    public static RequiredApprovals find(List<Plan.PlannedEdit> edits) {
        return RequiredApprovals.find(
                edits.getFirst().snapshot().allRules(),
                edits.stream().map(each -> each.snapshot().file().application()).toList(),
                () -> edits.stream()
                        .flatMap(each -> describePlanned(each).stream())
                        .toList());
    }

    private static List<ChangedFile> describePlanned(Plan.PlannedEdit planned) {
        FileSnapshot stored = planned.snapshot();
        FileEdit edit = planned.resolved().edit();
        if (planned.exposures().isEmpty() && !(edit instanceof FileEdit.OfCanary))
            return List.of(
                    describe(edit, stored, stored.format(), planned.resolved().bytes(), true));
        return planned.exposures().stream()
                .map(each -> describe(
                        edit,
                        stored,
                        each.format(),
                        each.content(),
                        each.context().isEmpty()))
                .toList();
    }

    /**
     * Describes the content that an edit gives instances.
     *
     * @param content null for a deletion
     * @param isOwn false for the content of another canary rule than the one that is edited
     */
    private static ChangedFile describe(
            FileEdit edit, FileSnapshot stored, Format format, @Nullable Bytes content, boolean isOwn) {
        if (content == null) return new ChangedFile.Deletion(stored);
        SettingsEdit settings = edit instanceof FileEdit.PutEncrypted put ? put.settings() : null;
        if (settings != null && settings.needsApproval()) return ChangedFile.ofSettings(stored);
        GrayDraft rule = switch (edit) {
            case FileEdit.PutCanary put -> put.rule();
            case FileEdit.SetCanaryAudience set when isOwn -> set.rule();
            default -> null;
        };
        boolean isStored = edit instanceof FileEdit.RollBack
                || (edit instanceof FileEdit.OfCanary && !(edit instanceof FileEdit.PutCanary));
        return new ChangedFile.Content(
                stored,
                format,
                content,
                !isStored,
                rule == null ? List.of() : List.copyOf(rule.audience().applications()));
    }
}
