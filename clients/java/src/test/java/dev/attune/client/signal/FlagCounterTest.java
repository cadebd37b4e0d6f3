package dev.attune.client.signal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.flags.FlagReport;
import dev.attune.model.flags.FlagVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FlagCounterTest {
    private final FlagCounter counter = new FlagCounter();

    private List<FlagReport> collect() {
        List<FlagReport> reports = new ArrayList<>();
        counter.collect(each -> reports.add(FlagReport.read(each).orElseThrow()));
        return reports;
    }

    @Test
    void flagInUse_isReportedAtOnce_andThenInEverySixthReport() {
        List<Integer> sizes = IntStream.range(0, 20)
                .mapToObj(report -> {
                    if (report < 8) counter.countEvaluation("new-ui", FlagOrigin.OWN);
                    return collect().size();
                })
                .toList();

        assertThat(sizes).startsWith(1, 0, 0, 0, 0, 0, 1);
        assertThat(sizes.subList(7, 20)).containsOnly(0);
    }

    @Test
    void pastTheLimits_missingFlagsAndVariantsDisplaceNothing() {
        for (int i = 0; i < 5_000; i++) {
            counter.countEvaluation("typo-" + i, FlagOrigin.MISSING);
            counter.countWork(new FlagVersion("flag-" + i, FlagOrigin.OWN, "default", 1, 0), "on", i, false, 1);
        }
        counter.countEvaluation("new-ui", FlagOrigin.SHARED);

        assertThat(collect())
                .contains(new FlagReport.Use("new-ui", FlagOrigin.SHARED))
                .hasSize(1 + FlagReport.MISSING_MAX + FlagReport.VARIANTS_MAX);
    }
}
