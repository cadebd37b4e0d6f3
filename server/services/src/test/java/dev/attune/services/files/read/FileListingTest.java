package dev.attune.services.files.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FileListingTest {
    @Test
    void entry_retainsTheReleasesOfCanaryRules_butNotTheirConditions() {
        Audience large = new Audience(Set.of(), List.of(), Map.of("zone", "a".repeat(100_000)), 1);
        Pointer stored = new Pointer(1, 2, "0".repeat(64), "ci", 0, 5, List.of(new GrayRule("r", large, 2, "s")));

        Pointer listed = new FileListing.Entry(new Coordinate("prod", "a", "default", "a.txt"), stored).pointer();

        assertThat(listed.served()).containsExactly(1L, 2L);
        assertThat(listed.measureRules()).isLessThan(100);
    }
}
