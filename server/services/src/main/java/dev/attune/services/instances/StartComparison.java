package dev.attune.services.instances;

import dev.attune.config.diff.KeyDiff;
import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.instance.GoodStarts;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.imports.ImportGraph;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a failed process had that an earlier one did not. Blocks. */
public final class StartComparison {
    private static final int LIST_LENGTH_MAX = 300;

    private final StoreView view;
    private final InstanceScope application;
    private final List<String> overlays;

    /**
     * The differences from a good start.
     *
     * @param restartKeys the changed keys that need a restart
     * @param others the other changed keys, and the changed files whose keys cannot be listed
     */
    public record Changes(Set<String> restartKeys, Set<String> others, String goodVersion, String version) {
        public boolean hasNewVersion() {
            return !goodVersion.equals(version);
        }

        public String describe() {
            String names = Stream.concat(restartKeys.stream().map(each -> each + " (needs a restart)"), others.stream())
                    .collect(Collectors.joining(", "));
            String keys = names.isEmpty()
                    ? "no key has changed since the last good start"
                    : "changed since the last good start: " + Excerpts.truncate(names, LIST_LENGTH_MAX);
            if (hasNewVersion())
                return keys + "; the version has changed from " + show(goodVersion) + " to " + show(version);
            return version.isEmpty() ? keys + "; the code may have changed, because it reports no version" : keys;
        }

        private static String show(String version) {
            return version.isEmpty() ? "none" : version;
        }
    }

    private record FileRelease(Coordinate file, StoredRelease stored) {
        long timeMillis() {
            return stored.release().timeMillis();
        }

        Map<String, String> keys() {
            return ProfileKeys.read(
                            file.file(),
                            stored.formatOf(file.file()),
                            stored.release().text(),
                            NodeLimits.parsing())
                    .orElse(Map.of());
        }
    }

    /** @param overlays the overlays in which the process looked for files */
    public StartComparison(StoreView view, InstanceScope application, List<String> overlays) {
        this.view = view;
        this.application = application;
        this.overlays = overlays;
    }

    /** Compares a process that had these releases. It names only their files and keys, because readers may have no access to others. */
    public Changes compare(
            GoodStarts.Start good, List<String> restartKeys, String version, Map<String, Long> releases) {
        Set<String> changed = new TreeSet<>();
        Set<Coordinate> compared = new HashSet<>();
        releases.forEach((name, number) -> {
            FileRelease after = find(name, number, Long.MAX_VALUE).orElse(null);
            if (after == null) return;
            compared.add(after.file);
            Long earlier = good.releases().get(name);
            if (earlier == null && after.timeMillis() <= good.timeMillis()) return;
            changed.addAll(find(name, earlier == null ? 0 : earlier, good.timeMillis())
                    .map(before -> listChanged(before, after))
                    .orElse(List.of(name)));
        });
        Set<String> first = new TreeSet<>(restartKeys);
        first.retainAll(changed);
        Set<String> others = new LinkedHashSet<>(changed);
        others.removeAll(first);
        if (hasOtherChange(good, compared)) others.add("an imported or deleted file");
        return new Changes(first, others, good.version(), version);
    }

    private boolean hasOtherChange(GoodStarts.Start good, Set<Coordinate> compared) {
        return new ImportGraph(view, application.environment())
                .findUsedBy(application.application(), (file, pointer) -> List.of(pointer.stable())).entrySet().stream()
                        .filter(each -> each.getValue().timeMillis() > good.timeMillis())
                        .map(Map.Entry::getKey)
                        .filter(file -> overlays.contains(file.cluster()) && !compared.contains(file))
                        .anyMatch(file -> !file.application().equals(application.application())
                                || good.releases().containsKey(file.file()));
    }

    /** Without a good start, names the keys that the newest of these releases changed, if it was made after a time. */
    String describeNewest(Map<String, Long> releases, long sinceMillis) {
        FileRelease newest = releases.entrySet().stream()
                .flatMap(each -> find(each.getKey(), each.getValue(), Long.MAX_VALUE).stream())
                .filter(each -> each.timeMillis() > sinceMillis)
                .max(Comparator.comparingLong(FileRelease::timeMillis))
                .orElse(null);
        if (newest == null) return "";
        return readParent(newest)
                .filter(parent -> !parent.keys().isEmpty())
                .map(parent -> String.join(", ", new TreeSet<>(listChanged(parent, newest))))
                .filter(keys -> !keys.isEmpty())
                .map(keys -> "; release " + newest.stored.release().number() + " of " + newest.file.file() + " changed "
                        + Excerpts.truncate(keys, LIST_LENGTH_MAX))
                .orElse("");
    }

    private static List<String> listChanged(FileRelease before, FileRelease after) {
        List<String> file = List.of(after.file.file());
        boolean sameReferences = before.stored.bindings().equals(after.stored.bindings());
        if (before.stored.release().sha256().equals(after.stored.release().sha256()))
            return sameReferences ? List.of() : file;
        Map<String, String> keys = after.keys();
        return keys.isEmpty()
                ? file
                : KeyDiff.between(before.keys(), keys).stream()
                        .map(KeyDiff.Entry::key)
                        .toList();
    }

    /** Returns a release, or its ancestor if it was made after a time; empty if that is pruned. */
    private Optional<FileRelease> find(String name, long number, long untilMillis) {
        for (String overlay : overlays) {
            Optional<FileRelease> found =
                    read(new Coordinate(application.environment(), application.application(), overlay, name), number);
            while (found.isPresent() && found.get().timeMillis() > untilMillis) found = readParent(found.get());
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private Optional<FileRelease> readParent(FileRelease child) {
        return read(child.file, child.stored.release().parent());
    }

    private Optional<FileRelease> read(Coordinate file, long number) {
        return number < 1
                ? Optional.empty()
                : view.get(FileKeys.release(file, number))
                        .map(each -> new FileRelease(file, StoredRelease.decode(each)));
    }
}
