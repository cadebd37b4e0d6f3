package dev.attune.autopilot.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.autopilot.signals.SignalNode;
import dev.attune.autopilot.signals.SignalScope;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScraperTest {
    @Test
    void tooManyTargets_leaveASmallApplicationItsOwn() {
        List<SignalNode.Exposed> configured = new ArrayList<>();
        for (int i = 0; i < 1_500; i++)
            configured.add(new SignalNode.Exposed(new SignalScope("dev", "a" + i / 500), "i" + i, ""));
        var small = new SignalNode.Exposed(new SignalScope("prod", "orders"), "i", "");
        configured.add(small);

        assertThat(Scraper.selectWithinLimit(configured)).hasSize(1_000).contains(small);
    }
}
