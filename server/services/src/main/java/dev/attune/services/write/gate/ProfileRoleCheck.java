package dev.attune.services.write.gate;

import dev.attune.access.Verb;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Format;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.http.Accidents;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Refuses the creation or deletion of a file that changes the Spring profile of other files. Serves one batch; blocks. */
final class ProfileRoleCheck {
    private static final String PROFILE_PREFIX = "application-";
    private static final String ALL_PROFILES = "*";
    private static final int NAMED_MAX = 10;

    private final Batch batch;
    private final Map<List<String>, List<Move>> movesByOverlay = new HashMap<>();

    private record Move(String file, String before, String after) {}

    ProfileRoleCheck(Batch batch) {
        this.batch = batch;
    }

    /** @param file a file that the batch creates or deletes */
    void run(StoreView view, Coordinate file) {
        String stem = ProfileFiles.stem(file.file());
        boolean namesProfile = stem.startsWith(PROFILE_PREFIX);
        if (!namesProfile && !hasVariants(view, file)) return;
        List<String> moved = new ArrayList<>();
        for (Move each :
                movesByOverlay.computeIfAbsent(List.of(file.application(), file.cluster()), _ -> listMoves(view, file)))
            if (each.file.startsWith(stem + "-")
                    || (namesProfile
                            && ProfileFiles.stem(each.file).endsWith("-" + stem.substring(PROFILE_PREFIX.length()))))
                moved.add(describe(each, file));
        if (moved.isEmpty()) return;
        String named = String.join(", ", moved.subList(0, Math.min(NAMED_MAX, moved.size())))
                + (moved.size() > NAMED_MAX ? ", …" : "");
        Accidents.refuse(
                WarningCode.HIDES_KEYS,
                "Adding or deleting " + file.file()
                        + " changes which Spring profile loads other files (* is every instance): " + named + ".");
    }

    /** Spares most writes the listing of their application. */
    private static boolean hasVariants(StoreView view, Coordinate file) {
        String name = file.file();
        int ending =
                Bytes.utf8(name.substring(ProfileFiles.stem(name).length())).size();
        for (String overlay : Lookup.order(file.cluster(), "")) {
            Bytes key = FileKeys.pointer(new Coordinate(file.environment(), file.application(), overlay, name));
            Bytes stem = Bytes.wrap(Arrays.copyOf(key.unsafeArray(), key.size() - ending));
            if (view.firstKey(KeyRange.prefix(stem.concat(Bytes.utf8("-")))).isPresent()) return true;
        }
        return false;
    }

    /** Compares the files that the instances of this file's overlay get before and after the batch. */
    private List<Move> listMoves(StoreView view, Coordinate file) {
        Set<Coordinate> files = new HashSet<>();
        for (KeyValue each : view.range(FileKeys.pointers(file.environment(), file.application())))
            if (!Pointer.decode(each).isDeleted())
                files.add(FileKeys.parse(each.key()).file());
        Set<String> names = listNames(files, file);
        Map<String, String> before = ProfileFiles.onlyWithProfile(names);
        for (FileEdit each : batch.edits())
            if (each instanceof FileEdit.Delete) files.remove(each.file());
            else files.add(each.file());
        Set<String> remaining = listNames(files, file);
        Map<String, String> after = ProfileFiles.onlyWithProfile(remaining);
        return names.stream()
                .filter(name -> remaining.contains(name) && Format.of(name).hasKeys() && !Format.isFixed(name))
                .map(name ->
                        new Move(name, before.getOrDefault(name, ALL_PROFILES), after.getOrDefault(name, ALL_PROFILES)))
                .filter(move -> !move.before.equals(move.after))
                .toList();
    }

    private static Set<String> listNames(Collection<Coordinate> files, Coordinate beside) {
        List<String> overlays = Lookup.order(beside.cluster(), "");
        Set<String> names = new TreeSet<>();
        for (Coordinate each : files)
            if (each.application().equals(beside.application()) && overlays.contains(each.cluster()))
                names.add(each.file());
        return names;
    }

    private static String describe(Move move, Coordinate beside) {
        Coordinate file = new Coordinate(beside.environment(), beside.application(), beside.cluster(), move.file);
        return Accidents.findCaller()
                        .filter(caller -> caller.rights().allows(Verb.READ, file))
                        .isPresent()
                ? move.file + " (" + move.before + " -> " + move.after + ")"
                : "another file";
    }
}
