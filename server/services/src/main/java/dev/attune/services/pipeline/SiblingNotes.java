package dev.attune.services.pipeline;

import dev.attune.config.format.Format;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.resolve.Imports;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.keyspace.StoreView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Notes a new file such as {@code db-prod.yaml} that sets a key of {@code db-dev.yaml}, although Spring applications load both. Blocks. */
final class SiblingNotes {
    private static final int GROUPS_MAX = 20;
    private static final int SIBLINGS_MAX = 3;
    private static final int KEY_LENGTH_MAX = 200;

    private SiblingNotes() {}

    static void check(StoreView view, Plan plan) {
        Map<Coordinate, ResolvedEdit> edits = new HashMap<>();
        Map<String, ResolvedEdit> created = new LinkedHashMap<>();
        for (Plan.PlannedEdit each : plan.files()) {
            ResolvedEdit edit = each.resolved();
            edits.put(edit.file(), edit);
            String prefix = findPrefix(edit.file().file());
            if (!prefix.isEmpty()
                    && each.snapshot().current() == 0
                    && edit.content() != null
                    && created.size() < GROUPS_MAX)
                created.putIfAbsent(edit.file().application() + "/" + prefix, edit);
        }
        List<String> notes = new ArrayList<>();
        try {
            for (ResolvedEdit each : created.values())
                findClash(view, each, edits).ifPresent(notes::add);
        } catch (AttuneException e) {
            // A sibling may be too large for this node to parse.
            if (e.code() != ErrorCode.TOO_LARGE) throw e;
        }
        WriteChecks.summarize(notes).ifPresent(RequestWarnings::addNote);
    }

    /** Returns the name up to its last dash; empty if it has none, or if the file is not for Spring. */
    private static String findPrefix(String file) {
        Format format = Format.of(file);
        if (Names.hasFolder(file) || (format != Format.YAML && format != Format.PROPERTIES)) return "";
        return file.substring(0, ProfileFiles.stem(file).lastIndexOf('-') + 1);
    }

    private static Optional<String> findClash(StoreView view, ResolvedEdit edit, Map<Coordinate, ResolvedEdit> edits) {
        Coordinate file = edit.file();
        String name = file.file();
        String prefix = findPrefix(name);
        List<String> loaded = ProfileFiles.select(listFiles(view, file, edits), null);
        List<String> siblings = loaded.stream()
                .filter(each -> findPrefix(each).equals(prefix)
                        && !ProfileFiles.stem(each).equals(ProfileFiles.stem(name)))
                .limit(SIBLINGS_MAX)
                .toList();
        if (!loaded.contains(name) || siblings.isEmpty()) return Optional.empty();
        Map<String, String> own = readKeys(edit.snapshot(), edits);
        for (String sibling : siblings) {
            Coordinate other = new Coordinate(file.environment(), file.application(), file.cluster(), sibling);
            Map<String, String> theirs = readKeys(edit.snapshot().readOther(other), edits);
            for (String key : own.keySet())
                if (theirs.containsKey(key) && !Imports.isImport(key))
                    return Optional.of(file.application() + "/" + name + " and " + sibling + " both set "
                            + Excerpts.truncate(key, KEY_LENGTH_MAX)
                            + ". A Spring application loads both, and prefers that of an active profile. To load only that one, add "
                            + prefix.substring(0, prefix.length() - 1)
                            + name.substring(ProfileFiles.stem(name).length()) + ".");
        }
        return Optional.empty();
    }

    private static Set<String> listFiles(StoreView view, Coordinate file, Map<Coordinate, ResolvedEdit> edits) {
        Set<String> names = new TreeSet<>();
        for (KeyValue each : view.range(FileKeys.pointers(file.environment(), file.application())))
            if (!Pointer.decode(each).isDeleted())
                names.add(FileKeys.parse(each.key()).file().file());
        edits.forEach((other, edit) -> {
            if (!other.application().equals(file.application())) return;
            if (edit.edit() instanceof FileEdit.Delete) names.remove(other.file());
            else names.add(other.file());
        });
        return names;
    }

    private static Map<String, String> readKeys(FileSnapshot file, Map<Coordinate, ResolvedEdit> edits) {
        ResolvedEdit edit = edits.get(file.file());
        NextContent next = edit == null ? null : edit.content();
        return Objects.requireNonNullElse(
                (next == null
                                ? file.parse(file.format(), file.readCurrentContent())
                                : file.parse(next.format(), next.bytes()))
                        .keys(),
                Map.of());
    }
}
