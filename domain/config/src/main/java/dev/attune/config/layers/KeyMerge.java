package dev.attune.config.layers;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.KeyOutline;
import dev.attune.config.edit.TextCopier;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.flags.FlagKeys;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeyedLines.Line;
import dev.attune.model.Bytes;
import dev.attune.model.text.TextFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lays the keys of one content over another. The values of the result follow from the keys alone. Its text is a {@link LineMerge}, which keeps
 * the order and comments of both sides. If that is no valid content, it is one side with the other's keys set in it. Every result is parsed
 * and compared with the expected values.
 */
public final class KeyMerge {
    /** @param ordered false if a key has lost its place, which matters in a map of routes or rules */
    public record Merged(Document content, boolean ordered) {}

    private final KeyedText base;
    private final KeyedText written;
    private final KeyedText layer;
    private final KeySet keys;
    private final Map<ScopedKey, KeyOutline.Entry> expected = new LinkedHashMap<>();

    private KeyMerge(Document base, Document written, Document layer, KeySet keys) {
        this.base = KeyedText.of(base);
        this.written = KeyedText.of(written);
        this.layer = KeyedText.of(layer);
        this.keys = keys;
        this.written.entries().forEach((key, entry) -> {
            if (!keys.contains(key)) expected.put(key, entry);
        });
        this.layer.entries().forEach((key, entry) -> {
            if (keys.contains(key)) expected.put(key, entry);
        });
    }

    /**
     * Returns {@code written} with the values that {@code layer} has for these keys, or without those that it lacks. Empty if no text can
     * have these values.
     *
     * @param base the content from which both were made
     */
    public static Optional<Merged> combine(Document base, Document written, Document layer, KeySet keys) {
        if (keys.isWholeFile()) return Optional.of(new Merged(layer, true));
        if (!KeyedText.areComparable(base, written) || !KeyedText.areComparable(base, layer)) return Optional.empty();
        return KeyedText.attempt(
                        () -> new KeyMerge(copyFlags(base, layer, keys), copyFlags(written, layer, keys), layer, keys))
                .flatMap(KeyMerge::findBest);
    }

    /** Flattened keys do not show where a flag's name ends, so each flag is copied as one text. */
    private static Document copyFlags(Document target, Document layer, KeySet keys) {
        FlagFile source = FlagFile.of(layer).orElse(null);
        FlagFile result = FlagFile.of(target).orElse(null);
        if (source == null || result == null) return target;
        List<String> flags = new FlagKeys(layer, target)
                .names().stream()
                        .filter(name -> keys.contains(FlagKeys.toKey(name)))
                        .toList();
        KeyEdits.requireAffordable(flags.size(), target.bytes().size());
        for (String name : flags) result = result.copy(name, source);
        return result.document();
    }

    /** Returns the content with two edits of the base; empty if they change the same key, or a key would lose its place. */
    public static Optional<Bytes> merge(Document base, Document mine, Document theirs) {
        if (theirs.bytes().equals(base.bytes())) return Optional.of(mine.bytes());
        KeySet own = KeySet.between(base, mine);
        if (own.overlaps(KeySet.between(base, theirs))) return Optional.empty();
        return combine(base, theirs, mine, own).filter(Merged::ordered).map(merged -> merged.content.bytes());
    }

    /**
     * Returns {@code written} with the lines of the keys that {@code layer} adds to the base, each in front of its next sibling. Unlike
     * {@link #combine}, it never takes the order or the text of the layer, so the base may be another file. Empty if the lines do not fit.
     */
    public static Optional<Document> insert(Document base, Document written, Document layer) {
        return KeyedText.attempt(() -> new KeyMerge(base, written, layer, KeySet.between(base, layer)))
                .flatMap(KeyMerge::insertLines);
    }

    private Optional<Document> insertLines() {
        return KeyedText.attempt(
                        () -> correct(toText(align(false).ignoreCrossedLines().merge()), layer))
                .filter(result -> result.listDifferences(expected).isEmpty() && result.hasOrderOf(written))
                .map(KeyedText::content);
    }

    private Optional<Merged> findBest() {
        // If both sides have reordered keys, the writer's order counts.
        boolean writerReorders = !written.hasOrderOf(base);
        boolean layerLeads = !writerReorders && !layer.hasOrderOf(base);
        KeyedText first = layerLeads ? layer : written;
        KeyedText second = layerLeads ? written : layer;
        List<Supplier<KeyedText>> attempts = List.of(
                () -> correct(mergeLines(layerLeads), second),
                () -> correct(mergeLines(!layerLeads), first),
                () -> correct(first, second),
                () -> correct(second, first));
        Optional<Merged> unordered = Optional.empty();
        for (Supplier<KeyedText> each : attempts) {
            KeyedText result = KeyedText.attempt(each).orElse(null);
            if (result == null || !result.listDifferences(expected).isEmpty()) continue;
            if (result.hasOrderOf(first) && (result.hasOrderOf(second) || !first.hasOrderOf(second)))
                return Optional.of(new Merged(result.content(), true));
            if (unordered.isEmpty()) unordered = Optional.of(new Merged(result.content(), false));
        }
        return unordered;
    }

    private KeyedText mergeLines(boolean layerHosts) {
        return toText(align(layerHosts).merge());
    }

    private LineMerge align(boolean layerHosts) {
        return layerHosts
                ? new LineMerge(base, layer, written, expected::containsKey, key -> !keys.contains(key))
                : new LineMerge(base, written, layer, expected::containsKey, keys::contains);
    }

    private KeyedText toText(List<Line> lines) {
        List<String> texts = written.content().format() == Format.JSON
                ? separateMembers(lines)
                : lines.stream().map(Line::text).toList();
        TextFile saved = Documents.read(written.content().bytes());
        return KeyedText.of(written.content().withContent(saved.encoded(String.join(saved.lineEnd(), texts))));
    }

    /** The merge can change which member of a JSON object is the last, and thus has no comma. */
    private static List<String> separateMembers(List<Line> lines) {
        Deque<String> texts = new ArrayDeque<>();
        boolean memberFollows = false;
        for (int i = lines.size() - 1; i >= 0; i--) {
            Line line = lines.get(i);
            String text = line.text();
            if (!line.isCommentOrBlank()) {
                String words = text.stripTrailing();
                boolean endsMember =
                        line.key() != null ? line.tail().isBlank() : words.endsWith("}") || words.endsWith("]");
                if (!memberFollows && words.endsWith(",")) text = words.substring(0, words.length() - 1);
                else if (memberFollows && endsMember) text = words + ",";
                memberFollows = Stream.of("}", "]", ",").noneMatch(words.strip()::startsWith);
            }
            texts.push(text);
        }
        return List.copyOf(texts);
    }

    /** Edits the keys that lack their expected values. An added key gets the comment that it has in {@code source}. */
    private KeyedText correct(KeyedText draft, KeyedText source) {
        List<ScopedKey> wrong = draft.listDifferences(expected);
        if (wrong.isEmpty()) return draft;
        Document result = draft.content();
        KeyEdits.requireAffordable(2 * wrong.size(), result.bytes().size());
        List<KeyEdit> edits = new ArrayList<>();
        for (ScopedKey each : wrong) {
            KeyOutline.Entry entry = expected.get(each);
            // Removals go backwards, because they renumber the later elements of a list.
            if (entry == null) edits.add(0, new KeyEdit(each.key(), null, null, each.profile()));
            else edits.add(new KeyEdit(each.key(), entry.literal(), entry.type(), each.profile()));
        }
        // An anchor may change its aliases too. The caller compares all values afterwards.
        for (KeyEdit each : edits) result = KeyEdits.apply(result, each, (alias, value) -> true);
        return KeyedText.of(new TextCopier(source.content()).copyComments(draft.content(), result));
    }
}
