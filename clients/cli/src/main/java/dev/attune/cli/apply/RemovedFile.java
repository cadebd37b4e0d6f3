package dev.attune.cli.apply;

import dev.attune.api.apply.DriftState;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.layers.KeySet;
import dev.attune.model.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A file that its source no longer has.
 *
 * @param successor the new file of its application that has most of its keys, because it may be this one, renamed; null if none is new
 */
record RemovedFile(PlannedFile deletion, @Nullable PlannedFile successor) {
    static RemovedFile find(PlannedFile deletion, List<PlannedFile> others) {
        Map<String, String> values = read(deletion);
        return new RemovedFile(
                deletion,
                others.stream()
                        .filter(each -> each.drift().kind() == DriftState.NEW
                                && each.file()
                                        .application()
                                        .equals(deletion.file().application()))
                        .map(each -> Map.entry(each, countCommonKeys(values, each)))
                        .max(Comparator.comparing(Map.Entry::getValue))
                        .map(Map.Entry::getKey)
                        .orElse(null));
    }

    /** Returns those of the keys whose current values the successor lacks. The name of the whole file is empty. */
    List<String> selectLost(List<String> keys) {
        if (successor == null) return keys;
        if (successor.text().equals(deletion.drift().before())) return List.of();
        Map<String, String> values = read(deletion);
        if (values.isEmpty()) return keys;
        List<String> different = KeySet.ofNames(KeyDiff.between(values, read(successor)).stream()
                        .map(KeyDiff.Entry::key)
                        .toList())
                .names();
        return keys.stream()
                .filter(each -> each.isEmpty() ? !different.isEmpty() : different.contains(each))
                .toList();
    }

    /** Returns whether the successor is similar enough to receive the file's edits. */
    boolean isRenamed() {
        return successor != null
                && Format.of(successor.file().file())
                        == Format.of(deletion.file().file())
                && countCommonKeys(read(deletion), successor) > 0;
    }

    private static long countCommonKeys(Map<String, String> values, PlannedFile other) {
        return read(other).keySet().stream().filter(values::containsKey).count();
    }

    private static Map<String, String> read(PlannedFile file) {
        String name = file.file().file();
        String text =
                file.isDeletion() ? Objects.requireNonNullElse(file.drift().before(), "") : file.text();
        return ProfileKeys.read(name, Format.of(name), Bytes.utf8(text), ParseLimits.DEFAULT)
                .orElse(Map.of());
    }
}
