package dev.attune.workflows.apply;

import dev.attune.config.diff.KeyDiff;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.record.Phase;
import dev.attune.services.base.memory.NodeLimits;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a running rollout does to one file.
 *
 * @param before the file without the rollout; null if the rollout creates it
 * @param after the file with the rollout; null if the rollout deletes it
 */
public record FileRollout(
        long number,
        Phase phase,
        Coordinate file,
        @Nullable StoredRelease before,
        @Nullable StoredRelease after) {
    /** Returns the content that the rollout delivers; empty for a deletion. */
    Bytes text() {
        return after == null ? Bytes.EMPTY : after.release().text();
    }

    /** Returns the keys that the rollout changes; the whole file if it changes only comments or their order. */
    public KeySet findKeys() {
        KeySet keys = before == null || after == null
                ? KeySet.NONE
                : KeySet.between(parse(before), parse(after)).union(before.compareTuning(after));
        return keys.isEmpty() ? KeySet.WHOLE_FILE : keys;
    }

    /** Returns whether a content has the rollout's values for all its keys. A null content is a deletion. */
    public boolean agreesWith(Format format, @Nullable Bytes content) {
        if (after == null || content == null) return after == null && content == null;
        if (content.equals(text())) return true;
        KeySet keys = findKeys();
        return !keys.isWholeFile() && !keys.overlaps(KeySet.between(parse(after), parse(format, content)));
    }

    /** Returns the declared values that the rollout changes below a value that stays. */
    Map<String, String> findDeclarations() {
        if (before == null || after == null) return Map.of();
        return before.listRedeclared(after, file.file(), NodeLimits.parsing()).stream()
                .collect(Collectors.toMap(KeyDiff.Entry::key, each -> Objects.requireNonNull(each.after())));
    }

    /** Returns whether a source has those values. Its content with the tuned values cannot show that. */
    boolean isDeclaredBy(Format format, Bytes source) {
        Map<String, String> declared = findDeclarations();
        return declared.isEmpty()
                || Documents.findKeys(file.file(), format, source, NodeLimits.parsing())
                        .orElse(Map.of())
                        .entrySet()
                        .containsAll(declared.entrySet());
    }

    /** Returns a content that agrees with the rollout as a write beside it: with the current values for the rollout's keys. */
    Bytes subtractFrom(Format format, Bytes content, long current) {
        if (before == null
                || after == null
                || phase == Phase.QUEUED
                || current != before.release().number()) return content;
        if (content.equals(text())) return before.release().text();
        // If no text can have both, the release reports the overlap.
        return KeyMerge.combine(parse(after), parse(format, content), parse(before), findKeys())
                .map(merged -> merged.content().bytes())
                .orElse(content);
    }

    private Document parse(StoredRelease release) {
        return parse(release.formatOf(file.file()), release.release().text());
    }

    private Document parse(Format format, Bytes content) {
        return Document.storedOrBinary(file.file(), format, content, NodeLimits.parsing());
    }
}
