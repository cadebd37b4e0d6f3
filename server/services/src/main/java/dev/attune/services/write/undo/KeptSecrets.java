package dev.attune.services.write.undo;

import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.outcomes.PastReleases;
import dev.attune.services.files.secrets.RotatedSecrets;
import dev.attune.services.files.secrets.UserNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects what a rollback to a time leaves alone: the secrets that have changed since, whose old values may not work any more, and their user
 * names. A write of nothing but secrets is a rotation. A secret that was written with other keys, such as a host, may belong to them, which
 * only a person knows. Not thread-safe; blocks.
 */
public final class KeptSecrets {
    private final Map<Coordinate, History> files = new HashMap<>();
    private final Map<Long, List<Step>> byWrite = new HashMap<>();
    private final Map<Step, Boolean> plainKeys = new HashMap<>();
    // A file that applications share is listed under the empty name.
    private final Map<String, Set<String>> secretsByApplication = new HashMap<>();

    /**
     * What stays in one file.
     *
     * @param names the secrets and the user names
     * @param undecided those of them that may have to return with other keys
     */
    public record Selection(Set<String> names, Set<String> undecided) {
        public static final Selection NONE = new Selection(Set.of(), Set.of());
    }

    private record History(long release, List<String> rotated, List<Step> steps) {}

    private record Step(FileSnapshot snapshot, long before, long after, long revision) {
        RotatedSecrets compare() {
            return RotatedSecrets.between(snapshot.file(), snapshot.readRelease(before), snapshot.readRelease(after));
        }

        boolean hasPlainKeys() {
            return !snapshot.compare(compare().kept(), snapshot.readRelease(after))
                    .names()
                    .isEmpty();
        }
    }

    /** Adds the writes of a file since the time. Add all files before you call {@link #select}, because a write can span several. */
    public void add(FileSnapshot snapshot, PastReleases.Found past) {
        List<Step> steps = new ArrayList<>();
        long before = past.release();
        for (PastReleases.Later each : past.later()) {
            if (before > 0) steps.add(new Step(snapshot, before, each.release(), each.revision()));
            before = each.release();
        }
        for (Step each : steps)
            byWrite.computeIfAbsent(each.revision, none -> new ArrayList<>()).add(each);
        if (snapshot.current() == 0 || snapshot.findRelease(past.release()).isEmpty()) return;
        List<String> rotated = new Step(snapshot, past.release(), snapshot.current(), 0)
                .compare()
                .names();
        files.put(snapshot.file(), new History(past.release(), rotated, steps));
        secretsByApplication
                .computeIfAbsent(
                        snapshot.settings().shared() ? "" : snapshot.file().application(), none -> new TreeSet<>())
                .addAll(rotated);
    }

    public Selection select(FileSnapshot snapshot) {
        History history = files.get(snapshot.file());
        if (history == null) return Selection.NONE;
        Set<String> secrets = new TreeSet<>(secretsByApplication.getOrDefault("", Set.of()));
        if (snapshot.settings().shared()) secretsByApplication.values().forEach(secrets::addAll);
        else secrets.addAll(secretsByApplication.getOrDefault(snapshot.file().application(), Set.of()));
        if (secrets.isEmpty()) return Selection.NONE;

        StoredRelease current = snapshot.readRelease(snapshot.current());
        Set<String> names = new TreeSet<>(history.rotated);
        Set<String> undecided = new TreeSet<>();
        for (String user : UserNames.listChanged(snapshot.file(), snapshot.readRelease(history.release), current)) {
            List<String> passwords = secrets.stream()
                    .filter(each -> UserNames.belongsTo(user, each))
                    .toList();
            undecided.addAll(passwords);
            if (!passwords.isEmpty()) names.add(user);
        }
        Set<String> open = new TreeSet<>(history.rotated);
        // Any write of the file picks up the rotation of a secret that it refers to.
        open.removeAll(current.bindings().keySet());
        for (Step step : history.steps) {
            if (undecided.containsAll(open)) break;
            for (String name : step.compare().names())
                if (open.contains(name) && hasPlainKeys(step)) undecided.add(name);
        }
        return new Selection(names, undecided);
    }

    private boolean hasPlainKeys(Step step) {
        return byWrite.getOrDefault(step.revision, List.of()).stream()
                .anyMatch(part -> plainKeys.computeIfAbsent(part, Step::hasPlainKeys));
    }

    /** Returns an earlier release with the current values of these names; see {@link RotatedSecrets#kept}. */
    public static StoredRelease apply(FileSnapshot snapshot, StoredRelease earlier, Set<String> kept) {
        if (kept.isEmpty()) return earlier;
        StoredRelease current = snapshot.readRelease(snapshot.current());
        StoredRelease rotated = RotatedSecrets.between(snapshot.file(), earlier, current, kept::contains)
                .kept();
        Set<String> users = new TreeSet<>(UserNames.listChanged(snapshot.file(), rotated, current));
        users.retainAll(kept);
        return RotatedSecrets.copyValues(snapshot.file(), users, current, rotated);
    }
}
