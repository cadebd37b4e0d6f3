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

class BakeTracesTest {
    @TempDir
    Path directory;

    @Test
    void each_write_before_an_outage_is_reported() throws IOException {
        // The outage takes minutes 20 to 24. The writes of minutes 17 to 20 see at least a minute of it, and that of
        // minute 16 sees one exactly.
        String trace = record(40, second -> "/a\t" + (second / 300 == 4 ? 500 : 200) + "\t0.01\t10");

        assertThat(run(trace, 0)).contains("| 19 | 26.32% | 26.32% |", "| fails 5 |");
    }

    @Test
    void steady_traffic_is_judged_and_its_failure_would_be_found() throws IOException {
        assertThat(run(record(25, second -> "/a\t200\t0.01\t10"), 0))
                .contains("| 4 | 0.00% | 0.00% | 0.00% |  | 100.00% |");
    }

    @Test
    void each_write_before_a_new_error_is_reported() throws IOException {
        // The writes of minutes 67 to 70 come before it, and see two minutes of it.
        String trace = record(90, second -> second / 120 == 35 ? "new" : "usual");

        assertThat(run(trace, 0)).contains("| new_error 4 |");
    }

    @Test
    void bad_input_is_named() throws IOException {
        assertThat(run("1\t/a\t200\t0\n2 /a 200 0", 2)).contains("trace.tsv: line 2: expected 2, 4, 5 or 6 fields");
        assertThat(run("1\t/a\tOK\t0", 2)).contains("line 1: not an HTTP status: OK");
        assertThat(run("1\t/a\t200\t-1", 2)).contains("line 1: the duration must be a number from 0 on: -1");
        assertThat(run("1\t/a\t200\t0\n2\tfailed", 2)).contains("expected either requests or error lines");
        assertThat(run("", 2)).contains("expected either requests or error lines");
    }

    private static String record(int minutes, IntFunction<String> fields) {
        return IntStream.range(0, 6 * minutes)
                .mapToObj(step -> 10 * step + "\t" + fields.apply(10 * step))
                .collect(Collectors.joining("\n"));
    }

    private String run(String trace, int exitCode) throws IOException {
        Path file = Files.writeString(directory.resolve("trace.tsv"), trace);
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        assertThat(new CommandLine(new BakeTraces()).setOut(out).setErr(out).execute(file.toString()))
                .isEqualTo(exitCode);
        return text.toString();
    }
}
