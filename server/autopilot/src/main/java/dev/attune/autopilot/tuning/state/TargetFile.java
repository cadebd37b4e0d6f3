package dev.attune.autopilot.tuning.state;

import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.release.Pointer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.signals.expression.Facts;
import dev.attune.tuning.control.Setting;
import java.util.Map;
import java.util.Optional;

/**
 * The current release of the file that contains a policy's keys.
 *
 * @param since when the release became current, in epoch milliseconds
 * @param author who made it current
 * @param kind the kind of the release
 */
public record TargetFile(Coordinate file, long release, long since, String author, ReleaseKind kind, Bytes text) {
    /** Returns the file; empty if it does not exist. */
    public static Optional<TargetFile> find(PolicyCache cachedPolicies, AppView view, Coordinate file) {
        Optional<Pointer> found = view.present(file);
        if (found.isEmpty()) return Optional.empty();
        Pointer pointer = found.get();
        Release release = cachedPolicies.release(file, pointer.stable());
        return Optional.of(new TargetFile(
                file, release.number(), pointer.timeMillis(), pointer.author(), release.kind(), release.text()));
    }

    /** Returns the file. Fails with {@code NOT_FOUND}. */
    public static TargetFile read(PolicyCache cachedPolicies, AppView view, Coordinate file) {
        return find(cachedPolicies, view, file)
                .orElseThrow(() -> new AttuneException(ErrorCode.NOT_FOUND, "There is no file " + file + "."));
    }

    /** Returns a copy in which a key has another value. */
    public TargetFile with(String key, String value) {
        return withText(KeyEdits.set(file.file(), text, key, value, NodeLimits.parsing()));
    }

    public TargetFile withText(Bytes other) {
        return new TargetFile(file, release, since, author, kind, other);
    }

    Map<String, String> keys() {
        Map<String, String> keys =
                Document.stored(file.file(), text, NodeLimits.parsing()).keys();
        return keys == null ? Map.of() : keys;
    }

    public Optional<Setting> setting(String key) {
        return Optional.ofNullable(keys().get(key)).map(Setting::of);
    }

    /** Returns the file's keys as inputs for expressions. */
    public Facts facts(long nowMillis, long changedAtMillis) {
        Map<String, String> keys = keys();
        return new Facts() {
            @Override
            public double current(String key) {
                String value = keys.get(key);
                return value == null ? Double.NaN : Setting.of(value).number();
            }

            @Override
            public double appliedForSeconds(String key) {
                return keys.containsKey(key) ? Math.max(0, nowMillis - since) / 1_000.0 : Double.NaN;
            }

            @Override
            public long changedAtMillis() {
                return changedAtMillis;
            }
        };
    }
}
