package dev.attune.services.files.tuned;

import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TunedValues;
import dev.attune.config.release.TxnAttachments;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The tuned values of one file, and what each kind of edit does to them. Only a policy makes a value tuned. Each release stores these values, and
 * {@link TuningRecord} infers those of older ones. Get an instance from {@link DeclaredValues#of}. Not thread-safe; blocks.
 */
public final class FileTuning {
    private final FileSnapshot snapshot;
    private final Optional<TuningRecord> record;
    private final Coordinate file;
    private final PolicyFiles policies;
    private final TunedValues now;
    private @Nullable List<TuningPolicy> acting;

    /**
     * A new value for a key of an acting policy.
     *
     * @param tuned the value that it replaces; null unless a policy had set that
     */
    public record Replacement(
            String key, String value, @Nullable String tuned, TuningPolicy policy) {}

    FileTuning(FileSnapshot snapshot, PolicyFiles policies) {
        this.snapshot = snapshot;
        this.file = snapshot.file();
        this.policies = policies;
        this.record = TuningRecord.read(snapshot.view(), file);
        this.now = record.isEmpty() || snapshot.current() == 0
                ? TunedValues.NONE
                : read(snapshot.readRelease(snapshot.current()));
    }

    public boolean wasEverTuned() {
        return record.isPresent();
    }

    /** Returns whether the declared values of a release are known, and not inferred. */
    public boolean knowsDeclared(StoredRelease stored) {
        return stored.tuned() != null;
    }

    private TunedValues read(StoredRelease stored) {
        if (knowsDeclared(stored)) return Objects.requireNonNull(stored.tuned());
        return record.map(each -> each.infer(stored, stored.release().number() == snapshot.current()))
                .orElse(TunedValues.NONE);
    }

    /** Returns the content of a release with the declared values in place of the tuned ones. */
    public Document parseDeclared(StoredRelease stored) {
        return read(stored).removeFrom(snapshot.parse(stored));
    }

    /** Returns the keys whose declared values would change if the release of a canary rule replaced the current one. */
    public KeySet findRedeclared(StoredRelease current, StoredRelease rule) {
        return KeySet.between(parseDeclared(current), parseDeclared(rule));
    }

    /** See {@link TunedValues#compare}. */
    public KeySet compare(StoredRelease one, StoredRelease other) {
        return read(one).compare(read(other));
    }

    /** Returns the keys that differ from their declared values because of an acting policy. */
    List<TunedKey> listTuned() {
        List<TunedKey> tuned = listOwned();
        tuned.removeIf(
                each -> each.tuned().equals(each.declared()) && each.earlier().isEmpty());
        return tuned;
    }

    private List<TunedKey> listOwned() {
        List<TunedKey> tuned = new ArrayList<>();
        now.entries()
                .forEach((key, entry) -> findOwner(key)
                        .ifPresent(owner -> tuned.add(new TunedKey(
                                key,
                                entry.declared(),
                                entry.tuned(),
                                owner.metadata().name(),
                                entry.earlier()))));
        return tuned;
    }

    /** Returns the keys whose tuned values a whole file declares. */
    List<String> listAdopted(Bytes content) {
        return retainIn(content).entries().entrySet().stream()
                .filter(each -> !each.getValue().wasDeclared(each.getValue().tuned()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Plans the change of a policy. */
    public TuningEffect tune(Bytes content) {
        Map<String, String> after = parseKeys(content);
        TunedValues next = now;
        for (Map.Entry<String, String> each :
                parseKeys(snapshot.readCurrentContent()).entrySet()) {
            String value = after.getOrDefault(each.getKey(), each.getValue());
            if (!value.equals(each.getValue())) next = next.tune(each.getKey(), each.getValue(), value);
        }
        return toEffect(next, Optional.empty());
    }

    /** Plans a content that declares nothing, such as that of a canary rule. */
    public TuningEffect leave(Bytes content) {
        return toEffect(retainIn(content), Optional.empty());
    }

    /**
     * Plans a content that declares the values which it changes.
     *
     * @param named further keys that its author has named
     * @param deployed further keys whose values come from a whole file. That may be a download, so a policy that adjusts its key all the time
     *     still recognizes the earlier value. A threshold would never return from the copied one
     */
    public TuningEffect declare(Bytes content, KeySet named, KeySet deployed) {
        return declare(content, content, named, deployed);
    }

    private TuningEffect declare(Bytes given, Bytes released, KeySet named, KeySet deployed) {
        TunedValues kept = retainIn(released);
        Map<String, String> values = kept.entries().isEmpty() ? Map.of() : parseKeys(given);
        TunedValues next = kept;
        for (Map.Entry<String, TunedValues.Entry> each : kept.entries().entrySet()) {
            String key = each.getKey();
            TunedValues.Entry entry = each.getValue();
            String value = values.getOrDefault(key, entry.declared());
            if (value.equals(entry.declared()) || !(named.contains(key) || deployed.contains(key))) continue;
            boolean copied = deployed.contains(key) && (entry.wasDeclared(value) || isAdjusted(key));
            next = next.with(key, copied ? entry.withCopied(value) : null);
        }
        return toEffect(next, record.map(each -> each.declare(snapshot, given, named, deployed, this::isAdjusted)));
    }

    /** Plans a whole file whose author has not seen the tuned values. They stay in each key that still has its declared value there. */
    public TuningEffect deploy(Bytes content, boolean forAll) {
        List<TunedKey> kept = TunedKey.unchangedIn(
                file, content, snapshot.format() == Format.of(file.file()) ? listTuned() : List.of());
        Bytes merged = TunedKey.merge(file, content, kept);
        return (forAll ? declare(content, merged, KeySet.NONE, KeySet.WHOLE_FILE) : leave(merged))
                .keeping(kept.isEmpty() ? null : merged, kept);
    }

    /** Plans a content that has these keys from an earlier release. A value that was tuned there remains a tuned one. */
    public TuningEffect restore(StoredRelease earlier, Bytes content, KeySet keys) {
        if (record.isEmpty()) return leave(content);
        TunedValues then = read(earlier);
        Map<String, String> before = parseKeys(snapshot.readCurrentContent());
        Map<String, String> old = parseKeys(earlier.release().text());
        Map<String, String> after = parseKeys(content);
        KeySet redeclared = now.compare(then);
        Predicate<String> returns = key -> keys.contains(key)
                && Objects.equals(after.get(key), old.get(key))
                && (redeclared.contains(key) || !Objects.equals(after.get(key), before.get(key)));
        return toEffect(
                now.take(then.asRestored(), returns).retainIn(after),
                record.map(each -> each.restore(
                        snapshot, earlier.release().number(), earlier.release().text(), keys, this::isAdjusted)));
    }

    /** Plans the return to an earlier release. A key stays tuned if its declared value was the same then. */
    public TuningEffect rollBack(StoredRelease earlier) {
        Bytes merged = earlier.release().text();
        if (record.isEmpty() || earlier.declaredFormat() != null) return leave(merged);
        Map<String, String> values = parseKeys(merged);
        List<TunedKey> kept = new ArrayList<>();
        for (TunedKey each : listOwned()) {
            String then = values.get(each.key());
            if (then == null || then.equals(each.tuned()) || !hadSameDeclared(earlier, each.key(), then)) continue;
            try {
                merged = KeyEdits.set(file.file(), merged, each.key(), each.tuned(), NodeLimits.parsing());
                if (!each.tuned().equals(each.declared())) kept.add(each);
            } catch (AttuneException e) {
                // The key cannot be edited alone in that release. A rollback must work nevertheless.
                if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            }
        }
        return restore(earlier, merged, KeySet.WHOLE_FILE).keeping(merged, kept);
    }

    private boolean hadSameDeclared(StoredRelease earlier, String key, String value) {
        TunedValues.Entry entry = Objects.requireNonNull(now.entries().get(key));
        if (knowsDeclared(earlier)) return entry.wasDeclared(earlier.findDeclared(key, value));
        return entry.wasDeclared(value)
                || record.orElseThrow().hadSameDeclared(key, earlier.release().number());
    }

    /** Returns the keys of acting policies that are named, or to which a content gives other values than a release does. */
    public List<Replacement> listReplaced(long release, Supplier<Bytes> content, KeySet named) {
        if (release == 0 || listActing().isEmpty()) return List.of();
        StoredRelease stored = snapshot.readRelease(release);
        Map<String, String> hidden = read(stored).listHidden();
        Map<String, String> before = parseKeys(stored.release().text());
        List<Replacement> replaced = new ArrayList<>();
        parseKeys(content.get()).forEach((key, value) -> {
            String old = before.get(key);
            if (old == null || (old.equals(value) && !named.contains(key))) return;
            findOwner(key)
                    .ifPresent(policy ->
                            replaced.add(new Replacement(key, value, hidden.containsKey(key) ? old : null, policy)));
        });
        return replaced;
    }

    private TuningEffect toEffect(TunedValues next, Optional<TxnAttachments> update) {
        return new TuningEffect(
                null,
                List.of(),
                update.orElse(TxnAttachments.NOTHING),
                next,
                next.equals(now) ? KeySet.NONE : now.compare(next));
    }

    private TunedValues retainIn(Bytes content) {
        return now.entries().isEmpty() ? now : now.retainIn(parseKeys(content));
    }

    private Map<String, String> parseKeys(Bytes content) {
        return DeclaredValues.parseKeys(file, content);
    }

    private boolean isAdjusted(String key) {
        return findOwner(key)
                .filter(policy -> !(policy.method() instanceof Method.ByThreshold))
                .isPresent();
    }

    private Optional<TuningPolicy> findOwner(String key) {
        return listActing().stream()
                .filter(each -> each.keys().contains(key))
                .max(Comparator.comparingInt(each -> each.action().priority()));
    }

    private List<TuningPolicy> listActing() {
        if (acting == null) acting = readActing();
        return acting;
    }

    /** Returns the policies that may change a file. */
    private List<TuningPolicy> readActing() {
        try {
            List<TuningPolicy> found = new ArrayList<>();
            for (PolicyFiles.Found each : policies.findInOverlayOf(snapshot.view(), file))
                if (each.policy() instanceof TuningPolicy policy
                        && (policy.mode() == Mode.AUTO || policy.mode() == Mode.APPROVE)
                        && policy.action().file().equals(file.file())) found.add(policy);
            return found;
        } catch (AttuneException e) {
            // Policies that are too large to load must not prevent a rollback or an emergency release.
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return List.of();
        }
    }
}
