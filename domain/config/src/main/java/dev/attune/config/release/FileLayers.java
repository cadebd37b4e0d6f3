package dev.attune.config.release;

import dev.attune.config.format.Document;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.model.config.Coordinate;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The layers of a file, and what a write makes of them. An instance gets a key from the first of these that has it:
 *
 * <ol>
 *   <li>its canary rule, whose keys are stored with the rule's release;
 *   <li>the rollout that has reached it, whose keys are those between the two releases in its lock;
 *   <li>the current release, which has the declared values with the tuned ones set in them.
 * </ol>
 *
 * <p>Instances read whole texts, so each combination of layers is stored as a release, its <i>version</i>. A write replaces the current release,
 * and {@link #carry} computes each version again: the written text, with the keys of that version's layers. Not thread-safe.
 */
public final class FileLayers {
    /**
     * A combination of layers other than the current release.
     *
     * @param name describes it in a message
     * @param keys the keys that it does not take from the current release
     * @param ruleKeys those of its canary rule; null if it has none
     */
    public record Version(
            String name,
            long release,
            KeySet keys,
            @Nullable KeySet ruleKeys) {}

    private final Coordinate file;
    private final Pointer pointer;
    private final LongFunction<StoredRelease> releases;
    private final ParseLimits limits;
    private final Optional<Document> current;
    private @Nullable KeySet rolloutKeys;

    public FileLayers(Coordinate file, Pointer pointer, LongFunction<StoredRelease> releases, ParseLimits limits) {
        this.file = file;
        this.pointer = pointer;
        this.releases = releases;
        this.limits = limits;
        this.current = parse(pointer.stable());
    }

    /** Returns the keys that a content changes in the current release. */
    public KeySet findChangedKeys(Document content) {
        return current.map(base -> KeySet.between(base, content)).orElse(KeySet.WHOLE_FILE);
    }

    /** Returns the keys in which a release differs from the current one. */
    public KeySet findChangedKeys(long release) {
        KeySet changed = parse(release).map(this::findChangedKeys).orElse(KeySet.WHOLE_FILE);
        return changed.isWholeFile()
                ? changed
                : changed.union(releases.apply(release).compareTuning(releases.apply(pointer.stable())));
    }

    /** Returns the side of the rollout that is not current: its release, or after its switch the one that it can return to. */
    public Optional<Version> findRollout() {
        RolloutLock lock = pointer.hold();
        if (lock == null) return Optional.empty();
        boolean switched = pointer.hasApplied(lock);
        long other = switched ? lock.former() : lock.release();
        if (rolloutKeys == null) rolloutKeys = lock.changesOnlyRules() ? findEditedKeys() : findChangedKeys(other);
        return Optional.of(new Version(
                (switched ? "the undo of rollout " : "rollout ") + lock.rollout(), other, rolloutKeys, null));
    }

    /** Returns the keys of the rules that an open edit sets, moves or drops. */
    private KeySet findEditedKeys() {
        KeySet keys = KeySet.NONE;
        for (boolean edited : List.of(false, true)) {
            List<GrayRule> rules = pointer.listRules(edited);
            for (GrayRule each : rules)
                if (pointer.listRules(!edited).indexOf(each) != rules.indexOf(each)) keys = keys.union(findKeys(each));
        }
        return keys;
    }

    /** Returns the keys that a canary rule overrides. */
    public KeySet findKeys(GrayRule rule) {
        KeySet stored = releases.apply(rule.release()).layer().ruleKeys();
        return stored != null ? stored : findChangedKeys(rule.release());
    }

    /** Returns the keys of a rule that is set to a content: those that it changes, and the overrides that it repeats. */
    public KeySet chooseKeys(String rule, Document content) {
        KeySet keys = findChangedKeys(content);
        for (GrayRule each : pointer.gray()) {
            Document earlier = each.name().equals(rule) ? parse(each.release()).orElse(null) : null;
            if (earlier != null) keys = keys.union(findKeys(each).without(KeySet.between(earlier, content)));
        }
        return keys;
    }

    /** Returns the rules whose instances do not get all values of the rollout. */
    public List<GrayRule> listRulesOverRollout() {
        RolloutLock lock = pointer.hold();
        if (lock == null || lock.changesOnlyRules()) return List.of();
        KeySet keys = findRollout().orElseThrow().keys;
        return pointer.gray().stream()
                .filter(rule -> lock.apply(rule.release()) == lock.undo(rule.release())
                        || findKeys(rule).overlaps(keys))
                .toList();
    }

    /** Returns the versions of a rule: one, or during a rollout one for each of its sides. */
    public List<Version> listVersions(GrayRule rule) {
        KeySet own = findKeys(rule);
        Version present = new Version("canary rule " + rule.name(), rule.release(), own, own);
        RolloutLock lock = pointer.hold();
        if (lock == null) return List.of(present);
        long other = pointer.stable() == lock.release() ? lock.undo(rule.release()) : lock.apply(rule.release());
        if (other == rule.release()) return List.of(present);
        KeySet both = own.union(findRollout().orElseThrow().keys);
        return List.of(present, new Version(present.name + " and rollout " + lock.rollout(), other, both, own));
    }

    /**
     * Returns the text of a version after a write; empty if it has none. A rollout's text must be exact, because all instances will get it.
     * A rule cannot refuse a write, so it takes as much of it as fits.
     */
    public Optional<Document> carry(Version version, Document written) {
        Document layer = parse(version.release).orElse(null);
        if (layer == null || current.isEmpty()) return Optional.empty();
        Optional<KeyMerge.Merged> merged = KeyMerge.combine(current.get(), written, layer, version.keys);
        if (version.ruleKeys == null) merged = merged.filter(KeyMerge.Merged::ordered);
        else if (merged.isEmpty())
            merged = KeyMerge.combine(current.get(), written, layer, version.keys.withRelatives(written));
        return merged.map(KeyMerge.Merged::content);
    }

    /** Returns the tuned values of a version after a write; null if they are not known. */
    public @Nullable TunedValues carryTuned(Version version, @Nullable TunedValues written) {
        TunedValues own = releases.apply(version.release).tuned();
        return written == null || own == null ? null : written.take(own, version.keys::contains);
    }

    private Optional<Document> parse(long release) {
        return release == 0 ? Optional.empty() : releases.apply(release).tryParsing(file.file(), limits);
    }
}
