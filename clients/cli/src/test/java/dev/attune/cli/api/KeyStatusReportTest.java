package dev.attune.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.instances.OutcomeResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KeyStatusReportTest {
    @Test
    void misspelledAndRemovedKeys_getTheWarningsOfADryRun() {
        var keys = List.of(
                new OutcomeResponse.Key("size", "live", 1, "Pool"),
                new OutcomeResponse.Key("sise", "not_read", 1, "did you mean size?"),
                new OutcomeResponse.Key("tries", "not_read", 1, "expected one of: retries"),
                new OutcomeResponse.Key("host", "live", 1, "removed, but the application reads it"));

        assertThat(KeyStatusReport.describeEffects(new OutcomeResponse(2, 1, 1, 0, List.of(), 0, keys, null, null)))
                .contains("not read on 1 of 1 instances: sise, tries")
                .filteredOn(line -> line.startsWith("warning"))
                .containsExactly(
                        "warning: sise: not read (did you mean size?)",
                        "warning: tries: not read (expected one of: retries)",
                        "warning: host: live (removed, but the application reads it)");
    }
}
