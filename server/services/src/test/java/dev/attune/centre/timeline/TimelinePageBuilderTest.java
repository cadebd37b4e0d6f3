package dev.attune.centre.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimelinePageBuilderTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 50, 500})
    void pages_haveEveryEntryOnce_andExceedTheLimitOnlyWithinAMillisecond(int limit) {
        Random random = new Random(limit);
        Coordinate file = new Coordinate("prod", "orders", "default", "a.yaml");
        List<TimelineEntry> all = new ArrayList<>();
        for (int i = 1; i <= 300; i++)
            all.add(new TimelineEntry(
                    1L + random.nextInt(100), file, "", "", "", i, List.of(), TimelineEntry.Origin.NONE, ""));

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
}
