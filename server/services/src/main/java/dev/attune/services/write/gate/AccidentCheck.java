package dev.attune.services.write.gate;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Document;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Reversal;
import dev.attune.config.resolve.Imports;
import dev.attune.http.Accidents;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.catalog.EnvironmentNames;
import dev.attune.services.files.imports.ReferenceBinder;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.edits.ReusedNames;
import dev.attune.services.write.plan.InheritedLists;
import dev.attune.services.write.plan.NextContent;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.ResolvedEdit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the contents that are valid, but evidently not what their author meant. It runs when an author sends a content, and not again when a
 * stored change is released. Only files that instances already get can be emptied or hidden, so a first import passes. Blocks.
 */
public final class AccidentCheck {
    // Spares larger contents their decoding.
    private static final int BLANK_BYTES_MAX = 256;

    private AccidentCheck() {}

    /** Returns the plan with its accidents among the failures. */
    public static Plan run(Plan plan) {
        Batch batch = plan.batch();
        if (batch.metadata().kind() == ReleaseKind.TUNING) return plan;
        List<Plan.PlannedEdit> meant = new ArrayList<>();
        Map<Coordinate, AttuneException> failures = new LinkedHashMap<>(plan.failures());
        ProfileRoleCheck roles = new ProfileRoleCheck(batch);
        DependencyLossCheck dependencies = new DependencyLossCheck(plan);
        for (Plan.PlannedEdit each : plan.files()) {
            try {
                dependencies.run(each.resolved());
                check(each.resolved(), batch, roles);
                meant.add(each);
            } catch (AttuneException e) {
                failures.put(
                        each.resolved().file(), batch.describe(each.resolved().file(), e));
            }
        }
        return new Plan(batch, meant, plan.conditions(), failures, plan.merged(), plan.ended());
    }

    private static void check(ResolvedEdit resolved, Batch batch, ProfileRoleCheck roles) {
        FileEdit edit = resolved.edit();
        NextContent content = resolved.content();
        FileSnapshot snapshot = resolved.snapshot();
        boolean deletes = edit instanceof FileEdit.Delete && batch.metadata().kind() != ReleaseKind.ROLLBACK;
        if (deletes) {
            FlagRemovalCheck.run(snapshot, null, batch.metadata().timeMillis());
            roles.run(snapshot.view(), edit.file());
        }
        if (content == null || goesBack(resolved, batch)) return;
        FlagRemovalCheck.run(snapshot, content, batch.metadata().timeMillis());
        if (snapshot.current() == 0) {
            roles.run(snapshot.view(), edit.file());
            ReusedNames names =
                    new ReusedNames(snapshot.view(), batch.metadata().timeMillis());
            names.refuseDeleted(edit.file().environment(), "");
            names.refuseDeleted(edit.file().environment(), edit.file().application());
        }
        if (edit instanceof FileEdit.EditKeys) return;
        if (snapshot.current() > 0) {
            checkEmptiness(snapshot, content);
            return;
        }
        Coordinate file = edit.file();
        EnvironmentNames.checkCreation(snapshot.view(), file.environment());
        checkTwin(snapshot, batch);
        if (file.cluster().equals(Coordinate.DEFAULT_CLUSTER)) return;
        FileSnapshot replaced = snapshot.readOther(
                new Coordinate(file.environment(), file.application(), Coordinate.DEFAULT_CLUSTER, file.file()));
        if (!stays(replaced, batch)) return;
        if (isBlank(content.bytes())) checkEmptiness(replaced, content);
        else checkOverlay(snapshot, content.parse(), replaced, batch);
    }

    private static boolean goesBack(ResolvedEdit resolved, Batch batch) {
        Reversal reversal = resolved.edit().reversal();
        return reversal == null
                ? batch.metadata().kind() == ReleaseKind.ROLLBACK && resolved.edit() instanceof FileEdit.OfCanary
                : resolved.snapshot()
                        .findRelease(reversal.restored())
                        .filter(resolved::onlyRestores)
                        .isPresent();
    }

    /** A content that is only a comment, or {@code {}}, was written by somebody. */
    private static void checkEmptiness(FileSnapshot replaced, NextContent content) {
        if (!isBlank(content.bytes()) || isBlank(replaced.readCurrentContent())) return;
        Document current = replaced.parse(replaced.readRelease(replaced.current()));
        if (current.keys() == null
                || current.documents().stream().anyMatch(each -> !each.keys().isEmpty()))
            Accidents.refuse(
                    WarningCode.EMPTY_CONTENT,
                    "The content is empty, so instances lose everything in " + replaced.file()
                            + ". The command that made it may have failed.");
    }

    private static boolean isBlank(Bytes content) {
        return content.size() <= BLANK_BYTES_MAX
                && TextFile.shown(content).replace("\uFEFF", "").isBlank();
    }

    private static void checkTwin(FileSnapshot snapshot, Batch batch) {
        Coordinate file = snapshot.file();
        String name = file.file();
        if (!name.endsWith(".yml") && !name.endsWith(".yaml")) return;
        String twinName = name.substring(0, name.lastIndexOf('.')) + (name.endsWith(".yml") ? ".yaml" : ".yml");
        for (String overlay : Lookup.order(file.cluster(), "")) {
            FileSnapshot twin =
                    snapshot.readOther(new Coordinate(file.environment(), file.application(), overlay, twinName));
            if (stays(twin, batch))
                Accidents.refuse(
                        WarningCode.HIDES_KEYS,
                        twin.file() + " exists. Instances get " + name
                                + " beside it, and one file hides the values of the other.");
        }
    }

    private static boolean stays(FileSnapshot other, Batch batch) {
        return other.current() > 0
                && batch.edits().stream()
                        .noneMatch(each ->
                                each instanceof FileEdit.Delete && each.file().equals(other.file()));
    }

    private static void checkOverlay(FileSnapshot overlay, Document content, FileSnapshot replaced, Batch batch) {
        if (content.keys() == null) return;
        Set<String> lost = listKeys(replaced, replaced.parse(replaced.readRelease(replaced.current())));
        lost.removeAll(listKeys(overlay, content));
        // A key that the same write removes from the default file is not hidden.
        for (FileEdit each : batch.edits())
            if (each instanceof FileEdit.PutEncrypted put && put.file().equals(replaced.file()))
                lost.retainAll(listKeys(replaced, replaced.parse(replaced.format(), put.content())));
        if (!lost.isEmpty())
            Accidents.refuse(
                    WarningCode.HIDES_KEYS,
                    "An overlay replaces the whole file, so the instances of "
                            + overlay.file().cluster() + " lose " + lost.size() + " of the keys in " + replaced.file()
                            + ". Start from a copy of that file.");
    }

    /** Returns the keys that a content has or imports. A list is one key. */
    private static Set<String> listKeys(FileSnapshot snapshot, Document content) {
        Set<String> keys = new TreeSet<>();
        List<Map<String, String>> layers = new ArrayList<>(ReferenceBinder.listImportedKeys(snapshot, content));
        layers.add(Objects.requireNonNullElse(content.keys(), Map.of()));
        for (Map<String, String> layer : layers)
            for (String key : layer.keySet())
                if (!Imports.isImport(key))
                    keys.add(InheritedLists.findList(key).orElse(key));
        return keys;
    }
}
