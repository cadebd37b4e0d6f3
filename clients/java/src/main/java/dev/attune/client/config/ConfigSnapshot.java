package dev.attune.client.config;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.NewPlaceholders;
import dev.attune.model.config.Placeholders;
import dev.attune.model.config.PlainKeys;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.session.UpdateHeader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An immutable view of the whole configuration at one revision. Read related values from the same snapshot. */
public final class ConfigSnapshot {

    private final long revision;
    private final ConfigSource source;
    private final long receivedMillis;
    /** The files as they were received. */
    private final SortedMap<String, FileContent> received;

    private final HeldBack heldBack;
    private final @Nullable Set<Long> openWrites;

    private final Map<String, FileContent> files;
    private final Map<String, String> keys;
    private final Set<String> maskedKeys;
    /** Takes the names of all files, and returns those whose keys count, highest precedence first. */
    private final UnaryOperator<Collection<String>> order;

    private final Set<String> precedence;
    private final Layers layers;

    private ConfigSnapshot(
            long revision,
            ConfigSource source,
            long receivedMillis,
            SortedMap<String, FileContent> received,
            UnaryOperator<Collection<String>> order,
            Layers layers,
            HeldBack heldBack,
            @Nullable Set<Long> openWrites) {
        this.openWrites = openWrites;
        Map<String, FileContent> files = heldBack.applyTo(received);
        this.heldBack = heldBack;
        this.layers = layers;
        this.revision = revision;
        this.source = source;
        this.receivedMillis = receivedMillis;
        this.received = received;
        this.order = order;
        this.precedence = new LinkedHashSet<>(order.apply(files.keySet()));
        Layers.Seen seen = layers.seen(merge(files, precedence));
        this.maskedKeys = findMaskedKeys(files, seen.keys());
        seen.keys().keySet().removeAll(maskedKeys);
        this.keys = Collections.unmodifiableMap(seen.keys());
        TreeMap<String, FileContent> shown = new TreeMap<>(files);
        shown.replaceAll((name, file) -> resolved(file, seen.placeholders()));
        this.files = Collections.unmodifiableSortedMap(shown);
    }

    /** Returns the values that refer to other keys, as they were received. */
    String joinValuesWithPlaceholders() {
        return received.values().stream()
                .map(FileContent::keys)
                .filter(Objects::nonNull)
                .flatMap(each -> each.values().stream())
                .filter(value -> value.contains("${"))
                .collect(Collectors.joining());
    }

    private static Set<String> findMaskedKeys(Map<String, FileContent> files, Map<String, String> keys) {
        if (files.values().stream().noneMatch(file -> file.keys() != null && MaskedSecrets.isIn(file))) return Set.of();
        Set<String> masked = new TreeSet<>();
        keys.forEach((key, value) -> {
            if (value.contains(MaskedSecrets.MASK)) masked.add(key);
        });
        return Collections.unmodifiableSet(masked);
    }

    private static FileContent resolved(FileContent file, Placeholders placeholders) {
        Map<String, String> written = file.keys();
        if (written == null
                || file.layers().isEmpty()
                || written.values().stream().allMatch(Placeholders::isPlain)) return file;
        Map<String, String> resolved = new LinkedHashMap<>(written);
        resolved.replaceAll((key, value) -> placeholders.resolve(value).text());
        return new FileContent(
                file.file(),
                file.cluster(),
                file.release(),
                file.revision(),
                file.sha256(),
                file.text(),
                resolved,
                file.layers());
    }

    /** Merges the keys of files. The first file that has a key wins, and a list is taken from one file as a whole. */
    private static MergedKeys merge(Map<String, FileContent> files, Collection<String> precedence) {
        MergedKeys merged = new MergedKeys();
        for (String name : precedence) {
            FileContent file = files.get(name);
            Map<String, String> keys = file == null ? null : file.keys();
            if (file == null || keys == null) continue;
            // A file without layers, as in an old offline cache, is resolved already: what looks like a placeholder is
            // text.
            merged.add(file.layers().isEmpty() ? Layers.escape(keys) : keys);
        }
        return merged;
    }

    /** Returns an empty snapshot for an instance that reads the named files, or all if it names none. */
    static ConfigSnapshot none(InstanceSpec instance, List<String> named, Layers layers) {
        UnaryOperator<Collection<String>> order =
                all -> named.isEmpty() ? ProfileFiles.selectForMerge(all, instance) : named;
        return new ConfigSnapshot(0, ConfigSource.NONE, 0, new TreeMap<>(), order, layers, HeldBack.NOTHING, null);
    }

    /**
     * Returns a complete snapshot with the same file order and layers as this one.
     *
     * @param atMillis when the server sent the values, in epoch milliseconds
     */
    ConfigSnapshot complete(ConfigUpdate update, ConfigSource from, long atMillis) {
        TreeMap<String, FileContent> all = new TreeMap<>();
        for (FileContent file : update.files()) all.put(file.file(), file);
        return new ConfigSnapshot(update.revision(), from, atMillis, all, order, layers, HeldBack.NOTHING, null);
    }

    /** Returns this snapshot with an update from the server applied. */
    ConfigSnapshot after(ConfigUpdate update, long nowMillis) {
        return after(update, null, nowMillis);
    }

    /** A partial update keeps the revision, so a snapshot never lacks a write up to its revision. */
    ConfigSnapshot after(ConfigUpdate update, @Nullable UpdateHeader header, long nowMillis) {
        TreeMap<String, FileContent> changed = update.complete() ? new TreeMap<>() : new TreeMap<>(received);
        for (FileContent file : update.files()) changed.put(file.file(), file);
        for (String gone : update.removed()) changed.remove(gone);
        return new ConfigSnapshot(
                header != null && header.partial() ? revision : update.revision(),
                ConfigSource.CENTRE,
                nowMillis,
                changed,
                order,
                layers,
                HeldBack.NOTHING,
                header == null ? null : Set.copyOf(header.openWrites()));
    }

    /** Returns the ids of the undecided writes in this snapshot; empty if its source does not list them. */
    Optional<Set<Long>> openWrites() {
        return Optional.ofNullable(openWrites);
    }

    /** Returns the ids of the undecided writes that {@code earlier} lacks. */
    List<Long> listWritesSince(ConfigSnapshot earlier) {
        Set<Long> known = earlier.openWrites().orElse(Set.of());
        return openWrites().orElse(Set.of()).stream()
                .filter(each -> !known.contains(each))
                .toList();
    }

    /** Returns the published snapshot without these changes. */
    ConfigSnapshot holdBack(HeldBack changes) {
        if (changes.isEmpty() && heldBack.isEmpty()) return this;
        return new ConfigSnapshot(revision, source, receivedMillis, received, order, layers, changes, openWrites);
    }

    /** Returns this snapshot without an open write, whose files come from earlier snapshots instead. */
    ConfigSnapshot withoutWrite(long write, Map<String, ConfigSnapshot> sources) {
        TreeMap<String, FileContent> earlier = new TreeMap<>(received);
        sources.forEach((name, source) -> earlier.compute(name, (same, replaced) -> source.received.get(name)));
        Set<Long> open = new TreeSet<>(openWrites().orElse(Set.of()));
        open.remove(write);
        return new ConfigSnapshot(revision, source, receivedMillis, earlier, order, layers, heldBack, open);
    }

    HeldBack heldBack() {
        return heldBack;
    }

    /** Returns a file with its placeholders unresolved, or null if there is none. */
    @Nullable FileContent findUnresolved(String name) {
        HeldBack.HeldFile held = heldBack.files().get(name);
        return held == null ? received.get(name) : held.content();
    }

    /** Returns the keys of a file whose values are not those of its text, because the application has rejected these. */
    public List<KeptKeys> keptKeys(String file) {
        HeldBack.HeldFile held = heldBack.files().get(file);
        return held == null ? List.of() : held.kept();
    }

    /** See {@link NewPlaceholders#find}. */
    Set<String> listNewPlaceholders(ConfigSnapshot earlier) {
        List<Map.Entry<String, String>> written = new ArrayList<>(listWritten());
        written.addAll(earlier.listWritten());
        PlainKeys plain = new PlainKeys(written, this::isSetByHost);
        Set<String> found = new TreeSet<>();
        for (String name : files.keySet())
            found.addAll(NewPlaceholders.find(
                    HeldBack.keysOf(earlier.findUnresolved(name)).entrySet(),
                    HeldBack.keysOf(findUnresolved(name)).entrySet(),
                    key -> isSet(key) || earlier.isSet(key),
                    plain::mayRevealSecret));
        return found;
    }

    /** Returns the keys of all files as they were released, with their secrets encrypted. */
    private List<Map.Entry<String, String>> listWritten() {
        List<Map.Entry<String, String>> written = new ArrayList<>();
        for (FileContent file : files.values()) {
            List<FileContent> sources = new ArrayList<>(List.of(file));
            for (KeptKeys kept : keptKeys(file.file())) if (kept.source() != null) sources.add(kept.source());
            for (FileContent source : sources) {
                if (source.layers().isEmpty())
                    HeldBack.keysOf(source)
                            .keySet()
                            .forEach(key -> written.add(Map.entry(key, PlainKeys.UNKNOWN_VALUE)));
                for (FileLayer layer : source.layers())
                    if (layer.keys() != null) written.addAll(layer.keys().entrySet());
            }
        }
        return written;
    }

    private boolean isSet(String name) {
        return keys.containsKey(name) || maskedKeys.contains(name) || isSetByHost(name);
    }

    private boolean isSetByHost(String name) {
        return layers.under().containsKey(name) || layers.over().apply(name) != null || Layers.outside(name) != null;
    }

    /** Returns whether both have the same published releases, contents and keys, regardless of revision and of what is held back. */
    boolean showsSameAs(ConfigSnapshot other) {
        if (other == this) return true;
        if (received.size() != other.received.size()) return false;
        for (FileContent mine : received.values()) {
            FileContent theirs = other.received.get(mine.file());
            if (theirs == null || !mine.showsSameAs(theirs)) return false;
        }
        return true;
    }

    /** Returns this snapshot as a complete update. */
    ConfigUpdate toUpdate() {
        return new ConfigUpdate(revision, true, List.copyOf(received.values()), List.of());
    }

    /** Returns the store revision. It decreases only if an administrator accepts a restored cluster. */
    public long revision() {
        return revision;
    }

    /** Returns where the values came from. */
    public ConfigSource source() {
        return source;
    }

    /** Returns when the server sent these values, in epoch milliseconds; 0 for {@link ConfigSource#NONE}. */
    public long receivedMillis() {
        return receivedMillis;
    }

    /**
     * Returns all files by name, with the placeholders in their values resolved. If the token may not read a secret,
     * the file contains a mask instead. Use {@link MaskedSecrets} to detect masks.
     */
    public Map<String, FileContent> files() {
        return files;
    }

    /** Returns this snapshot with keys and placeholders that take their values only from these files; the first wins. */
    public ConfigSnapshot selectFiles(List<String> names) {
        List<String> selected = List.copyOf(names);
        return new ConfigSnapshot(
                revision, source, receivedMillis, received, all -> selected, layers, heldBack, openWrites);
    }

    /** Returns the keys of a file whose placeholders have neither a value nor a default, each with the missing names. */
    public Map<String, Set<String>> unresolvedPlaceholders(String file) {
        FileContent content = findUnresolved(file);
        Map<String, String> written = HeldBack.keysOf(content);
        if (content == null
                || content.layers().isEmpty()
                || written.values().stream().allMatch(Placeholders::isPlain)) return Map.of();
        Placeholders placeholders =
                layers.seen(merge(heldBack.applyTo(received), precedence)).placeholders();
        Map<String, Set<String>> missing = new LinkedHashMap<>();
        written.forEach(
                (key, value) -> missing.put(key, placeholders.resolve(value).unresolved()));
        missing.values().removeIf(Set::isEmpty);
        return missing;
    }

    /** Returns whether the application has no file. The shared feature flags do not count. */
    public boolean isEmpty() {
        return files.keySet().stream().allMatch(FlagSources.SHARED_FILE::equals);
    }

    /** Returns the keys whose values contain a secret that the token may not read. {@link #keys} omits them. */
    public Set<String> maskedKeys() {
        return maskedKeys;
    }

    /** Returns the value of a key, or null. Fails with {@code PERMISSION_DENIED} for a masked key. */
    @Nullable String read(String key) {
        if (maskedKeys.contains(key)) throw new AttuneException(ErrorCode.PERMISSION_DENIED, describeMasked(key));
        return keys.get(key);
    }

    /** Returns the error message for a masked key. */
    String describeMasked(String key) {
        String source = received.values().stream()
                .sorted(Comparator.comparing(
                        file -> file.keys() == null || !file.keys().containsKey(key)))
                .map(file -> MaskedSecrets.findSource(file, key))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse("");
        return MaskedSecrets.describe(key + describeImport(key), source);
    }

    private String describeImport(String key) {
        return received.values().stream()
                .map(file -> MaskedSecrets.describeImport(file, key))
                .filter(note -> !note.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns the keys of all files. If several files have a key, the file with the highest precedence wins. */
    public Map<String, String> keys() {
        return keys;
    }

    /** Returns whether a file exists, but is for another profile, so that {@link #keys} has none of its keys. */
    boolean isLeftOut(String file) {
        return files.containsKey(file) && !precedence.contains(file);
    }

    /** Returns the source whose value for {@code key} takes precedence over the value in {@code file}, if any. */
    Optional<String> findOverridingSource(String file, String key) {
        if (layers.over().apply(key) != null) return Optional.of("a system property or an environment variable");
        for (String name : precedence) {
            if (name.equals(file)) break;
            FileContent earlier = files.get(name);
            if (earlier != null && earlier.keys() != null && earlier.keys().containsKey(key))
                return isShared(key, earlier, files.get(file)) ? Optional.empty() : Optional.of(name);
        }
        return Optional.empty();
    }

    /** Returns whether two files take a key from the same place, as when one imports the other. */
    private static boolean isShared(String key, FileContent one, @Nullable FileContent other) {
        Optional<Coordinate> origin = findOrigin(one, key);
        return other != null
                && origin.isPresent()
                && origin.equals(findOrigin(other, key))
                // A canary rule can give an instance another release of a file than the one that is imported.
                && Objects.equals(
                        HeldBack.keysOf(one).get(key), HeldBack.keysOf(other).get(key));
    }

    private static Optional<Coordinate> findOrigin(FileContent file, String key) {
        return file.layers().stream()
                .filter(layer -> layer.keys() != null && layer.keys().containsKey(key))
                .map(FileLayer::file)
                .findFirst();
    }
}
