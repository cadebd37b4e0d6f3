package dev.attune.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Each trace lasts 30 minutes, and has writes in minutes 12 and 16. */
class CanaryTracesTest {
    @TempDir
    Path directory;

    @Test
    void busyService_passesIn90Seconds() throws IOException {
        assertThat(run(record(second -> "/a\t200\t0.01\t600"), 0))
                .contains("| 2 | 0 | 2 | 0 | 0 (0.00%) | 0 | 90 s | 90 s |");
    }

    @Test
    void quietService_getsNoStage() throws IOException {
        assertThat(run(record(second -> "/a\t200\t0.01\t1"), 0)).contains("| 2 | 2 | 0 | 0 | 0 (0.00%) | 0 |  |  |");
    }

    @Test
    void outageDuringAStage_countsAsARollback() throws IOException {
        String trace = record(second -> "/a\t" + (second >= 16 * 60 ? 500 : 200) + "\t0.01\t600");

        assertThat(run(trace, 0, "--reasons")).contains("| 2 | 0 | 1 | 0 | 1 (50.00%) |", "trace.tsv 960: ");
    }

    @Test
    void instancesWithoutClients_areNotTakenForHung() throws IOException {
        assertThat(run(record(second -> "/a\t200\t0.01\t600\tann"), 0)).contains("| 2 | 0 | 0 | 2 | 0 (0.00%) | 0 |");
    }

    @Test
    void badInput_isNamed() throws IOException {
        assertThat(run("1\tfailed", 2)).contains("trace.tsv: expected requests");
        assertThat(run("", 2, "--every=3")).contains("--every must be at least 4");
        assertThat(run("", 2, "--instances=1")).contains("--instances must be at least 2");
    }

    private static String record(IntFunction<String> fields) {
        return IntStream.range(0, 180)
                .mapToObj(step -> 10 * step + "\t" + fields.apply(10 * step))
                .collect(Collectors.joining("\n"));
    }

    private String run(String trace, int exitCode) throws IOException {
        return run(trace, exitCode, "--seed=1");
    }

    private String run(String trace, int exitCode, String option) throws IOException {
        Path file = Files.writeString(directory.resolve("trace.tsv"), trace);
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        assertThat(new CommandLine(new CanaryTraces()).setOut(out).setErr(out).execute(option, file.toString()))
                .isEqualTo(exitCode);
        return text.toString();
    }
}
