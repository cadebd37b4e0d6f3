package dev.attune.cli.command.support;

import dev.attune.api.ApiValues;
import dev.attune.api.rollouts.WriteCourse;
import dev.attune.api.rollouts.WriteStop;
import dev.attune.api.rollouts.WriteTest;
import dev.attune.cli.output.SafeText;
import java.util.ArrayList;
import java.util.List;

/** Formats the tests of a write, and its stop, for people. */
public final class CourseText {
    private CourseText() {}

    /** Returns an indented line for each test, and one for whoever has stopped the write. */
    public static List<String> describe(WriteCourse course) {
        List<String> lines = new ArrayList<>();
        List<WriteTest> tests = ApiValues.orEmpty(course.tests());
        for (WriteTest each : tests) {
            lines.add("  test " + each.number()
                    + (each.canaries().isEmpty() ? "" : " on " + String.join(", ", each.canaries()))
                    + ": " + each.outcome().replace('-', ' ')
                    + (each.harmed() == null ? "" : " (harm to " + String.join(", ", each.harmed()) + ")"));
            // The result of the write has the reason of its last test.
            if (each.reason() != null
                    && each.outcome().equals("failed")
                    && each.number() < tests.getLast().number()) lines.add("    " + each.reason());
        }
        WriteStop stop = course.stop();
        if (stop != null && stop.by() != null) lines.add("  stopped by " + stop.by());
        return lines.stream().map(SafeText::line).toList();
    }
}
