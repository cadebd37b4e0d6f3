package dev.attune.config.layers;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.model.text.TextFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes one write out of a later content. Keys get their earlier values by a {@link KeyMerge}. A list or a text that has changed again needs a
 * {@link HunkMerge}, whose result may only remove the elements that the write added, and add those that it removed.
 */
public record InverseEdit(Document before, Document written) {
    /**
     * Returns the current content without the write; empty for a conflict.
     *
     * @param keys the keys to undo
     * @param changed those of them that a later write has changed
     */
    public Optional<Document> applyTo(Document current, KeySet keys, KeySet changed) {
        if (before.bytes().equals(written.bytes())) return Optional.of(current);
        if (changed.isEmpty()) return combine(written, current, keys);
        if (keys.isWholeFile() || KeySet.between(before, written).equals(changed)) return mergeLines(current);
        // The other keys stay out of the merge of lines, where a new comment or a tuned value would be a conflict.
        return combine(written, written, changed)
                .flatMap(half -> new InverseEdit(half, written)
                        .mergeLines(current)
                        .flatMap(merged -> combine(half, merged, keys.without(changed))));
    }

    private Optional<Document> combine(Document base, Document current, KeySet keys) {
        return KeyMerge.combine(base, current, before, keys).map(KeyMerge.Merged::content);
    }

    private Optional<Document> mergeLines(Document current) {
        Format format = current.format();
        if (format == Format.BINARY || before.format() != format || written.format() != format) return Optional.empty();
        return KeyedText.attempt(() -> mergeText(current).filter(result -> isInverse(current, result)))
                .flatMap(result -> result);
    }

    private Optional<Document> mergeText(Document current) {
        TextFile saved = Documents.read(current.bytes());
        String end = saved.lineEnd();
        String earlierEnd = Documents.read(written.bytes()).lineEnd();
        return HunkMerge.merge(
                        split(written, earlierEnd, end), split(before, earlierEnd, end), split(current, end, end))
                .map(lines -> String.join("\n", lines))
                .map(text -> current.text().endsWith("\n") || !text.endsWith(end)
                        ? text
                        : text.substring(0, text.length() - end.length()))
                .map(text -> current.withContent(saved.encoded(text)));
    }

    /** A line keeps its carriage return, so that mixed line ends survive. The last line gets an end, so that appending does not edit it. */
    private static List<String> split(Document content, String ownEnd, String end) {
        KeyedLines.reserveMemory(content);
        String text = ownEnd.equals(end) ? content.text() : content.text().replaceAll("\r?\n", end);
        return List.of((text.isEmpty() || text.endsWith("\n") ? text : text + end).split("\n", -1));
    }

    private boolean isInverse(Document current, Document result) {
        ElementCounter counter = new ElementCounter();
        Map<Integer, Integer> inBefore = counter.count(before);
        Map<Integer, Integer> inWritten = counter.count(written);
        Map<Integer, Integer> inCurrent = counter.count(current);
        Map<Integer, Integer> inResult = counter.count(result);
        // A diff can match the lines of similar elements, and then restores one at the wrong position.
        if (hasSameOrder(inWritten, inCurrent) && !hasSameOrder(inBefore, inResult)) return false;
        if (hasSameOrder(inBefore, inWritten) && !hasSameOrder(inCurrent, inResult)) return false;
        return Stream.of(inBefore, inWritten, inCurrent, inResult)
                .flatMap(counts -> counts.keySet().stream())
                .allMatch(id -> {
                    int earlier = inBefore.getOrDefault(id, 0);
                    int now = inCurrent.getOrDefault(id, 0);
                    int wanted = earlier - inWritten.getOrDefault(id, 0);
                    // An element that is back already must not be added or removed again.
                    return inResult.getOrDefault(id, 0) == (now == earlier ? now : now + wanted);
                });
    }

    private static boolean hasSameOrder(Map<Integer, Integer> one, Map<Integer, Integer> other) {
        Predicate<Integer> unique = id -> one.getOrDefault(id, 0) == 1 && other.getOrDefault(id, 0) == 1;
        return one.keySet().stream()
                .filter(unique)
                .toList()
                .equals(other.keySet().stream().filter(unique).toList());
    }
}
