package dev.attune.workflows.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimePageTest {
    @Test
    void entryThatNewerOnesDisplace_isNotRetained() {
        TimePage<Event> page = new TimePage<>(Long.MAX_VALUE, 2);
        List<WeakReference<Event>> added = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            Event entry = new Event(i, i);
            page.add(i, entry);
            added.add(new WeakReference<>(entry));
        }

        await().until(() -> {
            System.gc();
            return added.get(0).refersTo(null);
        });
        assertThat(page.list()).extracting(Event::number).containsExactly(100L, 99L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 50, 500})
    void pages_haveEveryEntryOnce_andExceedTheLimitOnlyWithinAMillisecond(int limit) {
        Random random = new Random(limit);

        List<Event> all = new ArrayList<>();
        for (int i = 1; i <= 300; i++) all.add(new Event(1L + random.nextInt(100), i));

        List<Event> read = new ArrayList<>();
        for (long before = Long.MAX_VALUE; before > 0; ) {
            TimePage<Event> page = new TimePage<>(before, limit);
            all.forEach(each -> page.add(each.atMillis(), each));
            assertThat(page.list().stream()
                            .skip(limit - 1L)
                            .map(Event::atMillis)
                            .distinct())
                    .hasSizeBetween(page.fromMillis() > 0 ? 1 : 0, 1);
            read.addAll(page.list());
            before = page.fromMillis();
        }

        all.sort(Comparator.comparingLong(Event::atMillis).reversed());
        assertThat(read).isEqualTo(all);
    }

    private record Event(long atMillis, long number) {}
}
