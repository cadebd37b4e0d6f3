package dev.attune.config.layers;

import static dev.attune.config.layers.KeyedLines.ABSENT;

import dev.attune.config.layers.KeyedLines.Line;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A three-way merge of lines. One side, the host, gives the order. It gets the lines that the other side, the guest, has added, edited or
 * removed. The merge knows no syntax, so {@link KeyMerge} parses and corrects its result. Not thread-safe.
 */
final class LineMerge {
    private final KeyedLines base;
    private final KeyedLines host;
    private final KeyedLines guest;
    private final Predicate<ScopedKey> wanted;
    private final Predicate<ScopedKey> ownedByGuest;
    private final int[] hostInBase;
    private final int[] guestInBase;
    private final int[] guestInHost;
    // How the host has changed each indentation of the base.
    private final Map<String, String> indents = new TreeMap<>();
    // The lines of the guest that give no addition its place.
    private final BitSet unreliable = new BitSet();

    /** @param wanted selects the keys that the result must have */
    LineMerge(
            KeyedText base,
            KeyedText host,
            KeyedText guest,
            Predicate<ScopedKey> wanted,
            Predicate<ScopedKey> ownedByGuest) {
        this.base = new KeyedLines(base);
        this.host = new KeyedLines(host);
        this.guest = new KeyedLines(guest);
        this.wanted = wanted;
        this.ownedByGuest = ownedByGuest;
        this.hostInBase = this.host.align(this.base);
        this.guestInBase = this.guest.align(this.base);
        this.guestInHost = alignSides();
        for (int i = 0; i < hostInBase.length; i++)
            if (hostInBase[i] != ABSENT && !this.host.get(i).isCommentOrBlank())
                indents.putIfAbsent(
                        this.base.get(hostInBase[i]).indent(), this.host.get(i).indent());
    }

    private int[] alignSides() {
        int[] baseInHost = invert(hostInBase, base.size());
        int[] found = new int[guest.size()];
        for (int i = guest.size() - 1; i >= 0; i--) {
            if (guestInBase[i] != ABSENT) {
                found[i] = baseInHost[guestInBase[i]];
                continue;
            }
            // Both may have added the line. Equal comments are the same only if they are about the same line.
            int same = guest.get(i).isCommentOrBlank() ? ABSENT : guest.findUnique(i, host);
            if (same == ABSENT) same = (i + 1 < found.length ? found[i + 1] : host.size()) - 1;
            found[i] = same >= 0
                            && hostInBase[same] == ABSENT
                            && host.get(same).id().equals(guest.get(i).id())
                    ? same
                    : ABSENT;
        }
        return found;
    }

    private static int[] invert(int[] indexes, int size) {
        int[] inverse = new int[size];
        Arrays.fill(inverse, ABSENT);
        for (int i = 0; i < indexes.length; i++) if (indexes[i] != ABSENT) inverse[indexes[i]] = i;
        return inverse;
    }

    /** If the host was not made from the base, a blank line may be matched across a key, and would take an addition there. */
    LineMerge ignoreCrossedLines() {
        int previousKey = -1;
        for (int i = 0; i <= guest.size(); i++) {
            if (i < guest.size() && (guest.get(i).key() == null || guestInHost[i] == ABSENT)) continue;
            int from = previousKey < 0 ? 0 : guestInHost[previousKey];
            int to = i < guest.size() ? guestInHost[i] : host.size();
            for (int line = previousKey + 1; line < i; line++)
                unreliable.set(
                        line,
                        guest.get(line).isCommentOrBlank() && (guestInHost[line] < from || guestInHost[line] > to));
            previousKey = i;
        }
        return this;
    }

    List<Line> merge() {
        Map<Integer, List<Line>> additions = placeAdditions();
        int[] hostInGuest = invert(guestInHost, host.size());
        List<Line> merged = new ArrayList<>();
        for (int i = 0; i < host.size(); i++) {
            merged.addAll(additions.getOrDefault(i, List.of()));
            Line own = host.get(i);
            Line original = hostInBase[i] == ABSENT ? null : base.get(hostInBase[i]);
            if (hostInGuest[i] != ABSENT) merged.add(choose(original, own, guest.get(hostInGuest[i])));
            else if (stays(own, hostInBase[i])) merged.add(own);
        }
        merged.addAll(additions.getOrDefault(host.size(), List.of()));
        return merged;
    }

    /** Decides on a line that only one side has: either it has added the line, or the other has removed it. */
    private boolean stays(Line line, int indexInBase) {
        ScopedKey key = line.key();
        return key == null ? indexInBase == ABSENT : wanted.test(key);
    }

    /** Takes the side that has edited a line. If both have, a new comment wins, because the value can still be corrected. */
    private Line choose(@Nullable Line original, Line own, Line other) {
        if (original != null) {
            if (other.text().equals(original.text())) return own;
            if (own.text().equals(original.text())) return other;
        }
        String tail = original == null ? "" : original.tail();
        ScopedKey key = own.key();
        boolean takesOther = own.tail().equals(tail) != other.tail().equals(tail)
                ? own.tail().equals(tail)
                : key != null && ownedByGuest.test(key);
        return takesOther ? indent(other, own.indent()) : own;
    }

    private static Line indent(Line line, String indent) {
        return new Line(indent + line.text().stripLeading(), line.key(), line.tail());
    }

    /** Returns the lines that only the guest has, by the index of the host's line that follows them. */
    private Map<Integer, List<Line>> placeAdditions() {
        Map<Integer, List<Line>> additions = new TreeMap<>();
        List<Line> pending = new ArrayList<>();
        int previous = -1;
        for (int i = 0; i <= guest.size(); i++) {
            int next = i == guest.size() ? host.size() : guestInHost[i];
            if (next == ABSENT) {
                Line line = guest.get(i);
                if (stays(line, guestInBase[i]))
                    pending.add(indent(line, indents.getOrDefault(line.indent(), line.indent())));
                continue;
            }
            if (i < guest.size() && !isAnchor(i)) continue;
            int depth = Integer.MAX_VALUE;
            int place = next;
            for (Line each : pending) {
                if (each.indent().length() < depth) {
                    depth = each.indent().length();
                    place = findPlace(previous, next, depth);
                }
                additions.computeIfAbsent(place, none -> new ArrayList<>()).add(each);
            }
            pending.clear();
            previous = next;
        }
        return additions;
    }

    /** A key that both have added may be anywhere in the host, and must not take its neighbors there. A new map does take its entries. */
    private boolean isAnchor(int index) {
        if (unreliable.get(index)) return false;
        Line line = guest.get(index);
        return guestInBase[index] != ABSENT || (line.key() == null && !line.isCommentOrBlank());
    }

    /** An entry stays in front of its next sibling, which may be a catch-all. Without one, it stays at the end of its map. */
    private int findPlace(int previous, int next, int depth) {
        int place = next;
        if (depth > (next < host.size() ? host.get(next).indent().length() : 0)) {
            place = previous + 1;
            while (place < host.size() && host.get(place).indent().length() >= depth) place++;
        }
        // The host's new comments belong to the line below them.
        while (place > 0
                && place - 1 != previous
                && hostInBase[place - 1] == ABSENT
                && host.get(place - 1).isCommentOrBlank()) place--;
        return place;
    }
}
