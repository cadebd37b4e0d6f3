package dev.attune.services.write.gate;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.release.Lookup;
import dev.attune.config.resolve.FileName;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.Accidents;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.DependencyCheck;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.imports.ReferenceBinder;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.ResolvedEdit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Refuses a deletion or a rollback after which a file lacks its schema or an import. It looks at the state after the whole batch, so files can
 * go or return together. A loss that is forced or accepted becomes a note. Serves one batch; blocks.
 */
final class DependencyLossCheck {
    private final Plan plan;
    private final Map<Coordinate, ResolvedEdit> edits = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> schemasByApplication = new HashMap<>();

    DependencyLossCheck(Plan plan) {
        this.plan = plan;
    }

    void run(ResolvedEdit resolved) {
        switch (resolved.edit()) {
            case FileEdit.Delete delete -> checkDeletion(resolved.snapshot(), delete.force());
            case FileEdit.RollBack back -> checkRollback(resolved, back);
            default -> {}
        }
    }

    private void checkDeletion(FileSnapshot deleted, boolean force) {
        Coordinate schema = deleted.file();
        Map<String, String> schemas =
                schemasByApplication.computeIfAbsent(schema.application(), _ -> readSchemas(deleted));
        if (!schemas.containsValue(schema.file())) return;

        Set<Coordinate> files =
                new LinkedHashSet<>(ImportGraph.readFiles(deleted.view(), schema.environment(), schema.application())
                        .keySet());
        files.addAll(indexEdits().keySet());
        List<Coordinate> users = files.stream()
                .filter(each -> each.application().equals(schema.application())
                        && schema.file().equals(schemas.get(each.file()))
                        && Lookup.order(each.cluster(), "").contains(schema.cluster())
                        && exists(deleted, each)
                        && !isFound(deleted, each, new FileName(schema.application(), schema.file())))
                .toList();
        if (users.isEmpty()) return;

        String problem =
                schema + " is the schema of " + DependencyCheck.join(users) + ", which cannot be released without it";
        if (!force) Accidents.refuse(WarningCode.BREAKS_FILES, problem + ".");
        RequestWarnings.addDeliveryNote(problem);
    }

    /** Returns the schema that each file of an application has after the batch, by the name of the file. */
    private Map<String, String> readSchemas(FileSnapshot any) {
        Coordinate file = any.file();
        Map<String, String> schemas = new HashMap<>();
        for (KeyValue each : any.view().range(FileSettings.all(file.environment(), file.application())))
            schemas.put(
                    FileSettings.file(each.key()).file(),
                    any.cache().decode(each).schema());
        for (ResolvedEdit each : indexEdits().values())
            if (each.edit() instanceof FileEdit.PutEncrypted put
                    && put.settings() != null
                    && put.file().application().equals(file.application()))
                schemas.put(put.file().file(), each.snapshot().settings().schema());
        return schemas;
    }

    private void checkRollback(ResolvedEdit resolved, FileEdit.RollBack back) {
        FileSnapshot snapshot = resolved.snapshot();
        if (resolved.restored() == null) return;
        List<FileName> lost = new ArrayList<>(
                ReferenceBinder.layer(back.file(), resolved.restored()).imports());
        lost.removeIf(each -> isFound(snapshot, back.file(), each));
        if (lost.isEmpty()) return;

        String problem = "release " + back.release() + " of " + back.file() + " lacks the keys of "
                + DependencyCheck.join(lost) + ", which was deleted";
        if (!back.force()) Accidents.refuse(WarningCode.BREAKS_FILES, problem + ".");
        RequestWarnings.addNote(problem);
    }

    /** Returns whether a file finds another one after the batch, in its own overlay or in the default one. */
    private boolean isFound(FileSnapshot any, Coordinate reader, FileName name) {
        return Lookup.order(reader.cluster(), "").stream()
                .anyMatch(overlay ->
                        exists(any, new Coordinate(reader.environment(), name.application(), overlay, name.file())));
    }

    private boolean exists(FileSnapshot any, Coordinate file) {
        ResolvedEdit edit = indexEdits().get(file);
        // An invalid edit has its own error.
        if (edit == null)
            return plan.failures().containsKey(file) || any.readOther(file).current() > 0;
        return !(edit.edit() instanceof FileEdit.Delete);
    }

    private Map<Coordinate, ResolvedEdit> indexEdits() {
        if (edits.isEmpty())
            plan.files().forEach(each -> edits.put(each.resolved().file(), each.resolved()));
        return edits;
    }
}
