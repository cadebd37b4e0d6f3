package dev.attune.cli.command.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.rollouts.WriteCourse;
import dev.attune.api.rollouts.WriteTest;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CourseTextTest {
    @Test
    void failedTestBeforeAnother_saysWhy() {
        var course = new WriteCourse(List.of(fail(1, "the other instances were slow"), fail(2, "errors")), null);

        assertThat(CourseText.describe(course))
                .containsExactly(
                        "  test 1 on shop/i1: failed (harm to shop)",
                        "    the other instances were slow",
                        "  test 2 on shop/i2: failed (harm to shop)");
    }

    private static WriteTest fail(int number, String reason) {
        return new WriteTest(number, List.of("shop/i" + number), "failed", "guard", List.of("shop"), reason, "", null);
    }
}
