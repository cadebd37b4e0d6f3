package dev.attune.config.layers;

import dev.attune.config.diff.LineDiff;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A three-way merge of lines that reports conflicts. Unlike Git, it accepts edits of adjacent lines if their order is clear. */
final class HunkMerge {
    private static final long COMPARISONS_MAX = 10_000_000;

    /** Replaces the lines of the base from {@code start} up to, but not including, {@code end}. */
    private record Hunk(int start, int end, List<String> lines) {
        boolean conflictsWith(Hunk later) {
            // An insertion needs both its neighbors to find its place.
            return start == end ? later.start <= start && start <= later.end : start < later.end && later.start < end;
        }

        boolean isPartOf(Hunk later) {
            if (start < later.start || end > later.end) return false;
            return equals(later)
                    || (later.lines.size() == later.end - later.start
                            && lines.equals(later.lines.subList(start - later.start, end - later.start)));
        }

        /** Returns the parts between the lines that stay. */
        List<Hunk> splitAt(List<Match> matches) {
            List<Hunk> parts = new ArrayList<>();
            Match last = new Match(start - 1, -1);
            for (int i = 0; i <= matches.size(); i++) {
                Match next = i < matches.size() ? matches.get(i) : new Match(end, lines.size());
                Hunk part = new Hunk(last.inBase + 1, next.inBase, lines.subList(last.inHunk + 1, next.inHunk));
                if (part.start < part.end || !part.lines.isEmpty()) parts.add(part);
                last = next;
            }
            return parts;
        }
    }

    private record Match(int inBase, int inHunk) {}

    private HunkMerge() {}

    /** Returns {@code current} with the edit that leads from the base to {@code edited}; empty for a conflict. No line has a line feed. */
    static Optional<List<String>> merge(List<String> base, List<String> edited, List<String> current) {
        List<Hunk> own = listHunks(base, edited);
        List<Hunk> later = listHunks(base, current);
        if ((long) own.size() * later.size() > COMPARISONS_MAX) return Optional.empty();
        own.removeIf(each -> later.stream().anyMatch(each::isPartOf));
        if (own.stream().anyMatch(each -> later.stream().anyMatch(each::conflictsWith))) return Optional.empty();

        List<String> merged = new ArrayList<>();
        int next = 0;
        for (Hunk each : Stream.concat(own.stream(), later.stream())
                .sorted(Comparator.comparingInt(Hunk::start).thenComparingInt(Hunk::end))
                .toList()) {
            merged.addAll(base.subList(next, each.start));
            merged.addAll(each.lines);
            next = each.end;
        }
        merged.addAll(base.subList(next, base.size()));
        return Optional.of(merged);
    }

    /** As in a patience diff, unique lines are matched first. The shortest diff may match the common lines of different blocks instead. */
    private static List<Hunk> listHunks(List<String> base, List<String> side) {
        Map<String, Integer> inBase = indexUnique(base);
        Map<String, Integer> inSide = indexUnique(side);
        inBase.keySet().retainAll(inSide.keySet());
        inSide.keySet().retainAll(inBase.keySet());
        List<Match> anchors = listCommon(inBase.keySet(), inSide.keySet())
                .map(each -> new Match(
                        Objects.requireNonNull(inBase.get(each.text())),
                        Objects.requireNonNull(inSide.get(each.text()))))
                .toList();

        List<Hunk> hunks = new ArrayList<>();
        for (Hunk gap : new Hunk(0, base.size(), side).splitAt(anchors))
            hunks.addAll(gap.splitAt(listCommon(base.subList(gap.start, gap.end), gap.lines)
                    .map(each -> new Match(gap.start + each.before() - 1, each.after() - 1))
                    .toList()));
        return hunks;
    }

    private static Map<String, Integer> indexUnique(List<String> lines) {
        Map<String, Integer> indexes = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) indexes.merge(lines.get(i), i, (first, second) -> -1);
        indexes.values().removeIf(index -> index < 0);
        return indexes;
    }

    /** With different last lines, the diff matches only from the top. Otherwise, a block could get the end of a similar one below it. */
    private static Stream<LineDiff.Line> listCommon(Collection<String> one, Collection<String> other) {
        return LineDiff.between(join(one) + "<", join(other) + ">").stream()
                .filter(each -> each.kind() == LineDiff.Kind.SAME);
    }

    private static String join(Collection<String> lines) {
        return lines.stream().map(each -> each + "\n").collect(Collectors.joining());
    }
}
