package dev.attune.client.config;

import dev.attune.model.config.FileContent;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The published changes that a snapshot leaves out, because the application has rejected them. This lets later changes of other keys
 * take effect. A change is held back until its key changes again, or the application accepts the whole configuration.
 *
 * @param reason why the application rejects the whole configuration
 * @param files the affected files by name
 */
record HeldBack(String reason, Map<String, HeldFile> files) {
    static final HeldBack NOTHING = new HeldBack("", Map.of());

    /**
     * One file without its rejected changes.
     *
     * @param content what the application gets in place of the published content; null for no file
     * @param kept the keys whose values in {@code content} differ from its text
     * @param rejected the keys whose published values are not in use
     */
    record HeldFile(@Nullable FileContent content, List<KeptKeys> kept, Set<String> rejected) {}

    /** Returns the changes from {@code active} to {@code rejected} that {@code next} does not change again. */
    static HeldBack find(ConfigSnapshot active, ConfigSnapshot rejected, ConfigSnapshot next, String reason) {
        Set<String> names = new TreeSet<>(active.files().keySet());
        names.addAll(rejected.files().keySet());
        Map<String, HeldFile> files = new TreeMap<>();
        for (String name : names) {
            FileContent good = active.findUnresolved(name);
            FileContent bad = rejected.findUnresolved(name);
            FileContent later = next.findUnresolved(name);
            if (isSame(good, bad)) continue;
            Set<String> held = listDifferent(good, bad);
            if (isSame(bad, later)) {
                files.put(name, new HeldFile(good, active.keptKeys(name), held));
            } else if (later != null && later.keys() != null) {
                held.removeAll(listDifferent(bad, later));
                if (!held.isEmpty())
                    files.put(
                            name,
                            new HeldFile(
                                    merge(later, good, held), findSources(active.keptKeys(name), good, held), held));
            }
        }
        return new HeldBack(reason, files);
    }

    /** Returns a change in which these keys keep their earlier values too. */
    static ConfigChange exclude(ConfigChange change, Set<String> keys) {
        HeldBack earlier = change.after().heldBack();
        Map<String, HeldFile> files = new TreeMap<>(earlier.files);
        Set<String> names = new TreeSet<>(change.before().files().keySet());
        names.addAll(change.after().files().keySet());
        for (String name : names) {
            FileContent good = change.before().findUnresolved(name);
            FileContent later = change.after().findUnresolved(name);
            List<KeptKeys> keptBefore = change.before().keptKeys(name);
            if (later == null || later.keys() == null) {
                if (keys.contains(name)) files.put(name, new HeldFile(good, keptBefore, Set.of()));
                continue;
            }
            if (isSame(good, later) && keptBefore.isEmpty()) continue;
            Set<String> held = new TreeSet<>();
            keys.forEach(key -> held.add(KeptKeys.nameOf(key)));
            change.after().keptKeys(name).forEach(kept -> held.addAll(kept.names()));
            files.put(name, new HeldFile(merge(later, good, held), findSources(keptBefore, good, held), held));
        }
        return new ConfigChange(change.before(), change.after().holdBack(new HeldBack(earlier.reason, files)));
    }

    static boolean isSame(@Nullable FileContent one, @Nullable FileContent other) {
        return one == null || other == null ? one == null && other == null : one.showsSameAs(other);
    }

    static Map<String, String> keysOf(@Nullable FileContent file) {
        return file == null ? Map.of() : Objects.requireNonNullElse(file.keys(), Map.of());
    }

    private static Set<String> listDifferent(@Nullable FileContent one, @Nullable FileContent other) {
        Set<String> names = new TreeSet<>();
        for (String key : ConfigChange.different(keysOf(one), keysOf(other))) names.add(KeptKeys.nameOf(key));
        return names;
    }

    private static FileContent merge(FileContent later, @Nullable FileContent good, Set<String> held) {
        Map<String, String> keys = new LinkedHashMap<>(keysOf(later));
        keys.keySet().removeIf(key -> held.contains(KeptKeys.nameOf(key)));
        keysOf(good).forEach((key, value) -> {
            if (held.contains(KeptKeys.nameOf(key))) keys.put(key, value);
        });
        return new FileContent(
                later.file(),
                later.cluster(),
                later.release(),
                later.revision(),
                later.sha256(),
                later.text(),
                keys,
                later.layers());
    }

    /** A key that was already held back keeps its source, because the text of {@code good} has its rejected value. */
    private static List<KeptKeys> findSources(List<KeptKeys> earlier, @Nullable FileContent good, Set<String> held) {
        List<KeptKeys> sources = new ArrayList<>();
        Set<String> rest = new HashSet<>(held);
        for (KeptKeys each : earlier) {
            Set<String> names = new HashSet<>(each.names());
            names.retainAll(held);
            if (rest.removeAll(names)) sources.add(new KeptKeys(names, each.source()));
        }
        if (!rest.isEmpty()) sources.add(new KeptKeys(rest, good));
        return List.copyOf(sources);
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    /** Returns the published files without the rejected changes. */
    Map<String, FileContent> applyTo(Map<String, FileContent> published) {
        if (isEmpty()) return published;
        Map<String, FileContent> result = new TreeMap<>(published);
        files.forEach((name, held) -> result.compute(name, (same, replaced) -> held.content()));
        return result;
    }

    /** Returns the statuses of the rejected keys by file. */
    Map<String, List<KeyStatus>> listStatuses() {
        String detail = KeyStatus.HELD_BACK + reason;
        Map<String, List<KeyStatus>> statuses = new TreeMap<>();
        files.forEach((name, held) -> statuses.put(
                name,
                held.rejected().stream()
                        .map(key -> new KeyStatus(key, KeyStatus.Effect.FAILED, detail))
                        .toList()));
        return statuses;
    }
}
