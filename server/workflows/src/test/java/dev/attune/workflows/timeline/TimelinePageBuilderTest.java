package dev.attune.workflows.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.model.config.Coordinate;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimelinePageBuilderTest {
    @Test
    void entryThatNewerOnesDisplace_isNotRetained() {
        TimelinePageBuilder builder = new TimelinePageBuilder(Long.MAX_VALUE, 2);
        List<WeakReference<TimelineEntry>> added = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            TimelineEntry entry = createEntry(i, i);
            builder.add(entry);
            added.add(new WeakReference<>(entry));
        }

        await().until(() -> {
            System.gc();
            return added.get(0).refersTo(null);
        });
        assertThat(builder.build().entries()).extracting(TimelineEntry::number).containsExactly(100L, 99L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 50, 500})
    void pages_haveEveryEntryOnce_andExceedTheLimitOnlyWithinAMillisecond(int limit) {
        Random random = new Random(limit);

        List<TimelineEntry> all = new ArrayList<>();
        for (int i = 1; i <= 300; i++) all.add(createEntry(1L + random.nextInt(100), i));

        List<TimelineEntry> read = new ArrayList<>();
        for (long before = Long.MAX_VALUE; before > 0; ) {
            TimelinePageBuilder builder = new TimelinePageBuilder(before, limit);
            all.forEach(builder::add);
            TimelineService.Page page = builder.build();
            assertThat(page.entries().stream()
                            .skip(limit - 1L)
                            .map(TimelineEntry::atMillis)
                            .distinct())
                    .hasSizeBetween(page.beforeMillis() > 0 ? 1 : 0, 1);
            read.addAll(page.entries());
            before = page.beforeMillis();
        }

        all.sort(Comparator.comparingLong(TimelineEntry::atMillis).reversed());
        assertThat(read).isEqualTo(all);
    }

    private static TimelineEntry createEntry(long atMillis, long number) {
        Coordinate file = new Coordinate("prod", "orders", "default", "a.yaml");
        return new TimelineEntry(atMillis, file, "", "", "", number, 0, List.of(), TimelineEntry.Origin.NONE, "");
    }
}
