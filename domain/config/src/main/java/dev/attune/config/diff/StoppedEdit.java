package dev.attune.config.diff;

import dev.attune.config.diff.CountedValues.Detail;
import dev.attune.config.diff.CountedValues.Item;
import dev.attune.config.diff.CountedValues.Value;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.record.Excerpts;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An edit that was aborted or rolled back, and the rule that recognizes it in a later write. Immutable.
 *
 * <p>Its parts are the values or lines that it added, removed or reordered, whatever their positions, comments and indentation. A write repeats a
 * part if it does the same to the current content. Another value passes, unless it adds all the words that the edit added there, or drops all that
 * it only dropped. A list or a file in which the edit has no such part must stay as it is.
 */
public final class StoppedEdit {
    // Pairs are compared, so a larger reordering counts as repeated by any other.
    private static final int MOVED_MAX = 5_000;
    private static final int LINE_LENGTH_MAX = 120;

    private final @Nullable Document before;
    private final @Nullable Document after;
    private final UnaryOperator<String> aliases;

    /** What a write does again. */
    public enum Action {
        ADDS,
        REMOVES,
        MOVES,
        /** It changes a list or a file whose parts cannot be told apart. */
        CHANGES
    }

    /**
     * A repeated part.
     *
     * @param key empty for a line and for the whole file
     * @param line from the write or the current content, with masked secrets. It never quotes the edit, which may have exposed a secret
     */
    public record Repeat(Action action, String key, String line) {
        public Repeat {
            line = Excerpts.truncate(
                    SecretSyntax.ENCRYPTED
                            .matcher(line)
                            .replaceAll(SecretSyntax.MASK)
                            .replaceAll("\\s+", " "),
                    LINE_LENGTH_MAX);
        }

        private static Repeat of(Action action, Item item) {
            return new Repeat(action, item.key(), item.show());
        }

        /** Returns the key, its outermost list, or else the file. */
        public String name(String file) {
            return key.isEmpty() ? file : CountedValues.toUnit(key);
        }

        /** Returns whether an override names this part, its list or its file. */
        public boolean isNamedBy(String override, String file) {
            return List.of("*", file, name(file), key.isEmpty() ? file : key).contains(override);
        }
    }

    /**
     * Creates the edit from one content to another. Here and in the methods, null is an absent file.
     *
     * @param aliases gives equal secrets in a text the same ciphertext
     */
    public StoppedEdit(@Nullable Document before, @Nullable Document after, UnaryOperator<String> aliases) {
        this.before = before;
        this.after = after;
        this.aliases = aliases;
    }

    /** Returns the parts of this edit that a write from the current content to the next one repeats. */
    public List<Repeat> findRepeats(@Nullable Document current, @Nullable Document next) {
        if (isSame(before, after) || isSame(current, next) || isSame(before, next)) return List.of();
        if (next == null)
            return after == null
                    ? List.of(new Repeat(
                            Action.REMOVES, "", Objects.requireNonNull(current).file()))
                    : List.of();
        if (after == null) return List.of();
        List<Repeat> whole = List.of(new Repeat(Action.CHANGES, "", next.file()));
        List<Document> all =
                Stream.of(before, after, current, next).filter(Objects::nonNull).toList();
        if (all.stream().anyMatch(StoppedEdit::isOpaque)) return whole;
        if (all.stream().allMatch(StoppedEdit::hasKeys))
            return new Comparison(each -> CountedValues.ofKeys(each, aliases), current, next).findRepeats(next.file());
        // A comment or an indentation may have done the harm, if the edit changed nothing else.
        for (Detail detail : Detail.values()) {
            Comparison lines = new Comparison(each -> CountedValues.ofLines(each, aliases, detail), current, next);
            if (lines.isEdited("")) return lines.findRepeats(next.file());
        }
        return whole;
    }

    /** Returns whether a content may be the edited file under another name: they share at least half of the values of the larger one. */
    public boolean resembles(Document other) {
        if (after == null || isOpaque(after) || isOpaque(other)) return isSame(after, other);
        boolean keys = hasKeys(after) && hasKeys(other);
        CountedValues one =
                keys ? CountedValues.ofKeys(after, aliases) : CountedValues.ofLines(after, aliases, Detail.WORDS);
        CountedValues two =
                keys ? CountedValues.ofKeys(other, aliases) : CountedValues.ofLines(other, aliases, Detail.WORDS);
        long shared = one.items.stream()
                .map(Item::value)
                .distinct()
                .mapToLong(each -> Math.min(one.count(each), two.count(each)))
                .sum();
        return 2 * shared >= Math.max(one.items.size(), two.items.size());
    }

    private static boolean hasKeys(Document content) {
        return content.keys() != null;
    }

    private static boolean isOpaque(Document content) {
        return content.format() == Format.BINARY || SecretSyntax.isEncryptedFile(content.text());
    }

    private boolean isSame(@Nullable Document one, @Nullable Document other) {
        if (one == null || other == null) return one == null && other == null;
        return one.bytes().equals(other.bytes())
                || (SecretSyntax.mayHaveEncrypted(one.bytes())
                        && aliases.apply(TextFile.shown(one.bytes()))
                                .equals(aliases.apply(TextFile.shown(other.bytes()))));
    }

    /** One comparison of the edit, from good to bad, with a write, from now to wanted. */
    private final class Comparison {
        private final CountedValues good;
        private final CountedValues bad;
        private final CountedValues now;
        private final CountedValues wanted;
        private final Set<Value> replaced;
        private final Set<String> unitsWithParts = new LinkedHashSet<>();
        private final Set<Repeat> repeats = new LinkedHashSet<>();

        Comparison(Function<@Nullable Document, CountedValues> reader, @Nullable Document current, Document next) {
            good = reader.apply(before);
            bad = reader.apply(after);
            now = reader.apply(current);
            wanted = reader.apply(next);
            replaced = good.findReplacedIn(bad);
        }

        boolean isEdited(String unit) {
            return !good.hasSame(unit, bad) && !good.spell(unit).equals(bad.spell(unit));
        }

        List<Repeat> findRepeats(String file) {
            CountedValues from = good.withoutBoilerplate(bad);
            CountedValues to = bad.withoutBoilerplate(good);
            Stream.concat(to.slots().stream(), from.slots().stream())
                    .distinct()
                    .forEach(slot -> compareSlot(slot, from, to));
            // Plain keys are often moved in passing, so their order counts only if it is the whole edit.
            compareOrder(unitsWithParts.isEmpty());
            Set<String> found =
                    repeats.stream().map(each -> each.name("")).collect(Collectors.toCollection(LinkedHashSet::new));
            for (String unit : bad.units()) {
                if (found.contains(unit) || !isEdited(unit)) continue;
                List<String> result = wanted.spell(unit);
                if (result.equals(now.spell(unit)) || result.equals(good.spell(unit))) continue;
                if (!unitsWithParts.contains(unit) || result.equals(bad.spell(unit)))
                    repeats.add(new Repeat(Action.CHANGES, unit, unit.isEmpty() ? file : unit));
            }
            return List.copyOf(repeats);
        }

        private void compareSlot(String slot, CountedValues from, CountedValues to) {
            List<Item> added = to.listSurplus(slot, from);
            List<Item> removed = from.listSurplus(slot, to);
            if (added.isEmpty() && removed.isEmpty()) return;
            unitsWithParts.add((added.isEmpty() ? removed : added).get(0).unit());
            int known = repeats.size();
            for (Item each : wanted.listSurplus(slot, now))
                if (to.count(each.value()) > from.count(each.value())) repeats.add(Repeat.of(Action.ADDS, each));
            // A replaced value does not count as removed, because every fix replaces it too.
            if (to.inSlot(slot).size() < from.inSlot(slot).size()) compareRemoved(slot, removed);
            if (repeats.size() == known && !to.inSlot(slot).isEmpty()) compareWords(slot, from, to);
        }

        private void compareRemoved(String slot, List<Item> removed) {
            if (wanted.inSlot(slot).stream().anyMatch(Item::isPlainKey)) return;
            Set<Value> values = removed.stream()
                    .map(Item::value)
                    .filter(each -> !replaced.contains(each))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            // Somebody may have replaced the restored value since.
            boolean changedSince =
                    values.stream().anyMatch(each -> Math.max(now.count(each), wanted.count(each)) < good.count(each));
            for (Item each : now.listSurplus(slot, wanted))
                if (values.contains(each.value()) || (changedSince && good.count(each.value()) == 0))
                    repeats.add(Repeat.of(Action.REMOVES, each));
        }

        private void compareWords(String slot, CountedValues from, CountedValues to) {
            Set<String> added = to.findSurplusWords(slot, from);
            boolean adds = !added.isEmpty();
            Set<String> words = adds ? added : from.findSurplusWords(slot, to);
            CountedValues with = adds ? wanted : now;
            CountedValues without = adds ? now : wanted;
            if (!with.findSurplusWords(slot, without).containsAll(words)) return;
            for (Item each : with.listSurplus(slot, without))
                if (CountedValues.splitWords(each).anyMatch(words::contains))
                    repeats.add(Repeat.of(adds ? Action.ADDS : Action.REMOVES, each));
        }

        private void compareOrder(boolean ofPlainKeys) {
            Map<Value, Integer> inGood = good.findPositions();
            Map<Value, Integer> inBad = bad.findPositions();
            Map<Value, Integer> inNow = now.findPositions();
            Map<Value, Integer> inWanted = wanted.findPositions();
            Map<String, List<Place>> siblings = new LinkedHashMap<>();
            for (Item each : bad.items) {
                Value id = CountedValues.identify(each);
                Integer was = inGood.get(id);
                if (was == null || !inBad.containsKey(id) || (each.isPlainKey() && !ofPlainKeys)) continue;
                String group = each.key().isEmpty() || each.isPlainKey() ? "" : id.slot();
                List<Place> places = siblings.computeIfAbsent(group, any -> new ArrayList<>());
                if (!places.isEmpty() && places.get(places.size() - 1).good > was) unitsWithParts.add(each.unit());
                places.add(new Place(was, inNow.getOrDefault(id, -1), inWanted.getOrDefault(id, -1)));
            }
            siblings.values()
                    .forEach(places -> findSwaps(places.stream()
                            .filter(each -> each.now >= 0 && each.wanted >= 0)
                            .toList()));
        }

        /** @param places in the order that the edit gave them */
        private void findSwaps(List<Place> places) {
            List<Place> movedByBoth = new ArrayList<>(retainMoved(places, Place::good));
            movedByBoth.retainAll(new LinkedHashSet<>(retainMoved(
                    places.stream()
                            .sorted(Comparator.comparingInt(Place::wanted))
                            .toList(),
                    Place::now)));
            for (int i = 0; i < movedByBoth.size(); i++) {
                Place place = movedByBoth.get(i);
                if (movedByBoth.size() > MOVED_MAX
                        || movedByBoth.subList(i + 1, movedByBoth.size()).stream()
                                .anyMatch(place::overtakes))
                    repeats.add(Repeat.of(Action.MOVES, wanted.items.get(place.wanted)));
            }
        }
    }

    /** The positions of a value; -1 where it is absent or not unique. */
    private record Place(int good, int now, int wanted) {
        boolean overtakes(Place other) {
            return good > other.good && now > other.now && wanted < other.wanted;
        }
    }

    /** Returns the places without those at both ends that another order leaves where they are. */
    private static List<Place> retainMoved(List<Place> places, ToIntFunction<Place> order) {
        List<Place> sorted =
                places.stream().sorted(Comparator.comparingInt(order)).toList();
        int start = 0;
        int end = places.size();
        while (start < end && places.get(start).equals(sorted.get(start))) start++;
        while (start < end && places.get(end - 1).equals(sorted.get(end - 1))) end--;
        return places.subList(start, end);
    }
}
