package dev.attune.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against a plain sorted map whose every key is looked at, with enough keys for pages to split and to vanish. */
@Tag("full")
final class KeyIndexModelTest {
    private final KeyIndex index = new KeyIndex();
    private final NavigableMap<Bytes, List<Change>> model = new TreeMap<>();

    private record Change(long revision, int sub, boolean delete) {}

    // The later ones pass the revisions at which 31 and 32 bits are used up.
    @ParameterizedTest
    @ValueSource(longs = {1, (1L << 31) - 5_000, (1L << 32) - 5_000})
    void randomChangesAndCompactions_giveTheRangesAndDropTheChangesOfTheModel(long first) {
        Random random = new Random(first);
        long compacted = 0;
        for (long revision = first; revision < first + 10_000; revision++) {
            if (random.nextInt(500) > 0) append(key(random), new Change(revision, 0, false));
            else deleteAll(new KeyRange(key(random), key(random)), revision);
            if (random.nextInt(100) == 0) {
                compacted = Math.max(compacted + 1, revision - random.nextInt(2) * random.nextLong(200));
                compact(compacted);
            }
            if (random.nextInt(50) == 0) compare(new KeyRange(key(random), key(random)));
        }
        compare(new KeyRange(key(random), Bytes.wrap(new byte[1])));
    }

    private static Bytes key(Random random) {
        return Bytes.utf8("k" + random.nextInt(2_000));
    }

    private void append(Bytes key, Change change) {
        index.append(key, change.revision(), change.sub(), 1, change.delete() ? 0 : 1, 0, 0);
        model.computeIfAbsent(key, none -> new ArrayList<>()).add(change);
    }

    private void deleteAll(KeyRange range, long revision) {
        int sub = 0;
        for (Bytes each : living(range)) append(each, new Change(revision, sub++, true));
    }

    private void compact(long at) {
        List<String> expected = new ArrayList<>();
        for (List<Change> changes : model.values())
            while (!changes.isEmpty()
                    && changes.get(0).revision() < at
                    && (changes.get(0).delete()
                            || (changes.size() > 1 && changes.get(1).revision() <= at))) {
                Change gone = changes.remove(0);
                expected.add(gone.revision() + "." + gone.sub());
            }
        model.values().removeIf(Collection::isEmpty);
        List<String> dropped = new ArrayList<>();

        index.compact(at, (revision, sub) -> dropped.add(revision + "." + sub));

        assertThat(dropped).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(index.size()).isEqualTo(model.size());
    }

    private void compare(KeyRange range) {
        assertThat(index.live(range)).extracting(KeyHistory::key).isEqualTo(living(range));
        if (!range.isSingleKey())
            assertThat(index.liveCount(range)).isEqualTo(living(range).size());
        assertThat(index.all(range))
                .extracting(KeyHistory::key)
                .isEqualTo(model.keySet().stream().filter(range::contains).toList());
    }

    private List<Bytes> living(KeyRange range) {
        List<Bytes> keys = new ArrayList<>();
        model.forEach((key, changes) -> {
            if (range.contains(key) && !changes.get(changes.size() - 1).delete()) keys.add(key);
        });
        return keys;
    }
}
