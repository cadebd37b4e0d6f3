package dev.attune.services.write.warnings;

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
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.NextContent;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.ResolvedEdit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Notes a new file or key by which a Spring application gets values of {@code db-blue.yaml} beside those of {@code db-green.yaml}. Blocks. */
final class SiblingNotes {
    private static final int CHECKED_MAX = 40;
    private static final int SIBLINGS_MAX = 3;
    private static final int KEY_LENGTH_MAX = 200;

    private SiblingNotes() {}

    static void check(StoreView view, Plan plan) {
        Map<Coordinate, ResolvedEdit> edits = new HashMap<>();
        List<ResolvedEdit> candidates = new ArrayList<>();
        for (Plan.PlannedEdit each : plan.files()) {
            ResolvedEdit edit = each.resolved();
            edits.put(edit.file(), edit);
            String prefix = findPrefix(edit.file().file());
            if (!prefix.isEmpty() && edit.content() != null) candidates.add(edit);
        }
        if (candidates.isEmpty()) return;
        candidates.sort(Comparator.comparing(each -> each.snapshot().current() > 0));
        Map<String, String> notes = new LinkedHashMap<>();
        try {
            for (ResolvedEdit each : candidates.subList(0, Math.min(CHECKED_MAX, candidates.size()))) {
                Coordinate file = each.file();
                // An urgent write must not wait for the comparison of contents.
                if (each.snapshot().current() > 0 && plan.isUrgent()) continue;
                String group = file.application() + "/" + findPrefix(file.file());
                if (!notes.containsKey(group)) findClash(view, each, edits).ifPresent(note -> notes.put(group, note));
            }
        } catch (AttuneException e) {
            // A sibling may be too large for this node to parse.
            if (e.code() != ErrorCode.TOO_LARGE) throw e;
        }
        WriteChecks.summarize(List.copyOf(notes.values())).ifPresent(RequestWarnings::addNote);
    }

    /** Returns the name up to its last dash; empty if it has none, or if the file is not for Spring. */
    private static String findPrefix(String file) {
        Format format = Format.of(file);
        // Each of these has its profile.
        if (file.startsWith("application-")) return "";
        if (Names.hasFolder(file) || (format != Format.YAML && format != Format.PROPERTIES)) return "";
        return file.substring(0, ProfileFiles.stem(file).lastIndexOf('-') + 1);
    }

    private static Optional<String> findClash(StoreView view, ResolvedEdit edit, Map<Coordinate, ResolvedEdit> edits) {
        Coordinate file = edit.file();
        String name = file.file();
        String prefix = findPrefix(name);
        FileSnapshot snapshot = edit.snapshot();
        boolean created = snapshot.current() == 0;
        Set<String> own = readKeys(snapshot, edits);
        Set<String> added = new TreeSet<>(own);
        if (!created) added.removeAll(readKeys(snapshot, Map.of()));
        if (!created && added.isEmpty()) return Optional.empty();
        Set<String> files = listFiles(view, file, edits);
        Set<String> ofProfiles = ProfileFiles.onlyWithProfile(files).keySet();
        boolean forAll = !ofProfiles.contains(name);
        if (!created && !forAll) return Optional.empty();
        Set<String> profiles = ProfileFiles.listProfiles(file.environment());
        if (ProfileFiles.isReplaced(name, files, profiles)) return Optional.empty();
        List<String> siblings = files.stream()
                .filter(each -> findPrefix(each).equals(prefix)
                        && !ProfileFiles.stem(each).equals(ProfileFiles.stem(name))
                        && (forAll || !ofProfiles.contains(each))
                        && !ProfileFiles.isReplaced(each, files, profiles))
                .sorted(Comparator.comparing(each -> !ofProfiles.contains(each)))
                .limit(SIBLINGS_MAX)
                .toList();
        String base = prefix.substring(0, prefix.length() - 1)
                + name.substring(ProfileFiles.stem(name).length());
        for (String sibling : siblings) {
            if (!forAll) return Optional.of(describeLoaded(file.application(), sibling, name, base));
            Coordinate other = new Coordinate(file.environment(), file.application(), file.cluster(), sibling);
            Set<String> theirs = readKeys(snapshot.readOther(other), edits);
            Optional<String> common = own.stream().filter(theirs::contains).findFirst();
            if (created && common.isPresent() && !ofProfiles.contains(sibling))
                return Optional.of(file.application() + "/" + name + " and " + sibling + " both set "
                        + Excerpts.truncate(common.get(), KEY_LENGTH_MAX)
                        + ". A Spring application loads both, and prefers that of an active profile. To load only that one, add "
                        + base + " with --accept-warning hides-keys.");
            // Without a common key or a profile, the files are parts of a whole, such as db-pool.yaml and db-url.yaml.
            if (common.isEmpty() && !ofProfiles.contains(sibling)) continue;
            for (String key : added)
                if (!theirs.contains(key))
                    return Optional.of("Every Spring instance gets " + Excerpts.truncate(key, KEY_LENGTH_MAX) + " from "
                            + file.application() + "/" + name + ", also beside " + sibling
                            + ". To load each only for its profile, add " + base
                            + " with --accept-warning hides-keys.");
            if (created) return Optional.of(describeLoaded(file.application(), name, sibling, base));
        }
        return Optional.empty();
    }

    private static String describeLoaded(String application, String forAll, String ofProfile, String base) {
        return "Every Spring instance loads " + application + "/" + forAll + ", also beside " + ofProfile
                + ". To load each only for its profile, add " + base + " with --accept-warning hides-keys.";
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

    private static Set<String> readKeys(FileSnapshot file, Map<Coordinate, ResolvedEdit> edits) {
        ResolvedEdit edit = edits.get(file.file());
        NextContent next = edit == null ? null : edit.content();
        Map<String, String> values = Objects.requireNonNullElse(
                (next == null
                                ? file.parse(file.format(), file.readCurrentContent())
                                : file.parse(next.format(), next.bytes()))
                        .keys(),
                Map.of());
        Set<String> keys = new TreeSet<>(values.keySet());
        keys.removeIf(Imports::isImport);
        return keys;
    }
}
