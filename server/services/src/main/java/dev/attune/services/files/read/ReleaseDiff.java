package dev.attune.services.files.read;

import dev.attune.config.diff.FlagDiff;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.diff.LineDiff;
import dev.attune.config.edit.CredentialRule;
import dev.attune.config.edit.Credentials;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.http.RequestMemory;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The diff of two releases of a file.
 *
 * @param from number of the older one; 0 for none
 * @param keys computed lazily, because parsing both contents takes much longer than comparing their lines
 * @param revision the store's revision of the read
 */
public record ReleaseDiff(
        long from, long to, List<LineDiff.Line> lines, Supplier<List<KeyDiff.Entry>> keys, long revision) {
    // The strings and the record of a line, and its JSON.
    private static final int LINE_BYTES = 200;

    public ReleaseDiff {
        lines = List.copyOf(lines);
    }

    static ReleaseDiff between(Coordinate file, long from, Optional<FileView> before, FileView after) {
        Release release = after.release();
        return new ReleaseDiff(
                from,
                release.number(),
                compareLines(
                        file.file(),
                        after.format(),
                        before.map(ReleaseDiff::describe).orElse(""),
                        describe(after)),
                () -> compareKeys(file.file(), before, after),
                after.revision());
    }

    private static List<KeyDiff.Entry> compareKeys(String file, Optional<FileView> before, FileView after) {
        List<KeyDiff.Entry> keys = new ArrayList<>(KeyDiff.between(
                before.flatMap(view -> view.keys(file)).orElse(Map.of()),
                after.keys(file).orElse(Map.of())));
        Bytes older = before.map(view -> view.release().text()).orElse(Bytes.EMPTY);
        keys.addAll(KeyDiff.betweenProfiles(
                file, after.format(), older, after.release().text(), NodeLimits.parsing()));
        keys = new FlagDiff(file, older, after.release().text(), NodeLimits.parsing()).summarize(keys);
        keys.replaceAll(each ->
                each.mapValues(value -> CredentialRule.matches(file, each.key(), value) ? SecretSyntax.MASK : value));
        return keys;
    }

    private static String describe(FileView view) {
        Release release = view.release();
        return view.format() == Format.BINARY
                ? "binary, " + release.text().size() + " bytes, SHA-256 " + release.sha256()
                : TextFile.shown(release.text());
    }

    /** Compares two contents with their credentials masked, or fails with {@code TOO_LARGE} if the heap is too small for their number of lines. */
    public static List<LineDiff.Line> compareLines(String file, Format format, String before, String after) {
        reserveLines(countLines(before) + countLines(after));
        Credentials.Masked masked = Credentials.mask(file, format, before, after, NodeLimits.parsing());
        return LineDiff.between(masked.before(), masked.after());
    }

    private static long countLines(String text) {
        long lines = 0;
        for (int i = 0; i < text.length(); i++) if (text.charAt(i) == '\n') lines++;
        return lines;
    }

    private static long linesMax() {
        return MemoryBudget.ofHeap().responses().limit() / LINE_BYTES;
    }

    private static void reserveLines(long lines) {
        long max = linesMax();
        if (lines > max)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The two releases have " + lines + " lines, and this node compares up to " + max
                            + " (derived from ATTUNE_HEAP). Download both releases and compare them locally.");
        RequestMemory.announce(lines * LINE_BYTES);
    }
}
