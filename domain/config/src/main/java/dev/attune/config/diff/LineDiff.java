package dev.attune.config.diff;

import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.DeltaType;
import com.github.difflib.patch.Patch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Computes the shortest line diff of two texts, at a limited cost. */
public final class LineDiff {
    /** The cost grows with the square of the edits. Beyond this many, all lines between the common head and tail are replaced. */
    private static final int EDITS_MAX = 1000;

    /** The kind of change to a line. */
    public enum Kind {
        SAME,
        REMOVED,
        ADDED
    }

    /**
     * One line of the edit.
     *
     * @param before 1-based number in the old text, 0 for an added line
     * @param after 1-based number in the new text, 0 for a removed line
     * @param text without its line feed; a last line that lost or gained its line feed is reported as removed and added
     */
    public record Line(Kind kind, int before, int after, String text) {}

    private LineDiff() {}

    /** Returns every line of both texts, in order, as the edit that turns {@code before} into {@code after}. */
    public static List<Line> between(String before, String after) {
        List<String> a = split(before);
        List<String> b = split(after);
        List<Line> lines = new ArrayList<>();
        int i = 0;
        int j = 0;
        List<Change> changes = new ArrayList<>(listChanges(a, b).reversed());
        changes.add(new Change(DeltaType.EQUAL, a.size(), a.size(), b.size(), b.size()));
        for (Change each : changes) {
            for (; i < each.startOriginal; i++, j++) lines.add(new Line(Kind.SAME, i + 1, j + 1, trim(a.get(i))));
            for (; i < each.endOriginal; i++) lines.add(new Line(Kind.REMOVED, i + 1, 0, trim(a.get(i))));
            for (; j < each.endRevised; j++) lines.add(new Line(Kind.ADDED, 0, j + 1, trim(b.get(j))));
        }
        return lines;
    }

    /** Returns the diff in the unified format, with three lines of context. */
    public static String formatUnified(String oldName, String before, String newName, String after) {
        List<String> a = split(before);
        List<String> b = split(after);
        return UnifiedDiffUtils.generateUnifiedDiff(oldName, newName, a, Patch.generate(a, b, listChanges(a, b)), 3)
                .stream()
                // The library numbers an empty side 1.
                .map(line -> line.startsWith("@@") ? line.replace("1,0 ", "0,0 ") : line)
                .map(line -> trim(line) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns the changes from the last to the first. */
    private static List<Change> listChanges(List<String> a, List<String> b) {
        int size = Math.min(a.size(), b.size());
        int head = 0;
        while (head < size && a.get(head).equals(b.get(head))) head++;
        int tail = 0;
        while (tail < size - head && a.reversed().get(tail).equals(b.reversed().get(tail))) tail++;
        try {
            return new MyersDiff<String>()
                    .computeDiff(a.subList(0, a.size() - tail), b.subList(0, b.size() - tail), new EditLimit());
        } catch (TooManyEditsException e) {
            return List.of(new Change(DeltaType.CHANGE, head, a.size() - tail, head, b.size() - tail));
        }
    }

    private static String trim(String line) {
        return line.endsWith("\n") ? line.substring(0, line.length() - 1) : line;
    }

    /** Splits the text into lines, keeping the line feeds. The last line may have none. */
    private static List<String> split(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)", 0));
    }

    private static final class TooManyEditsException extends RuntimeException {}

    private static final class EditLimit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int edits, int max) {
            if (edits > EDITS_MAX) throw new TooManyEditsException();
        }

        @Override
        public void diffEnd() {}
    }
}
