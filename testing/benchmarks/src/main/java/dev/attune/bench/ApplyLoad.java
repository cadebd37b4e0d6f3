package dev.attune.bench;

import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.ProcessLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * Times {@code attune apply} as a whole process, for 1,000 and 10,000 new files and again without a change. Every run creates an
 * environment, so use a node that you can discard. Exits with code 1 if a target is missed.
 *
 * <pre>ApplyLoad HOST:PORT TOKEN LAUNCHER [ROUNDS]</pre>
 */
public final class ApplyLoad {
    private static final int FILES_PER_APPLICATION = 10;
    private static final int KEYS_PER_FILE = 20;
    private static final double TARGET_SECONDS = 5;
    private static final double TARGET_RATIO = 12;

    private final String launcher;
    private final Map<String, String> variables;
    private final Path folder;
    private final int files;
    private final List<Double> created = new ArrayList<>();
    private final List<Double> unchanged = new ArrayList<>();

    /** Writes the files to a folder in {@code root}. */
    ApplyLoad(String endpoint, String token, String launcher, Path root, int files) throws IOException {
        this.variables = Map.of("ATTUNE_ENDPOINTS", endpoint, "ATTUNE_TOKEN", token);
        this.launcher = launcher;
        this.folder = root.resolve("files" + files);
        this.files = files;
        for (int i = 0; i < files; i++) {
            var text = new StringBuilder(i % FILES_PER_APPLICATION == 0 ? "" : "attune.import: f0.yaml\n");
            for (int key = 0; key < KEYS_PER_FILE; key++) text.append("key" + key + ": value-" + i + "\n");
            Files.writeString(
                    Files.createDirectories(folder.resolve("app" + i / FILES_PER_APPLICATION + "/default"))
                            .resolve("f" + i % FILES_PER_APPLICATION + ".yaml"),
                    text);
        }
    }

    /** Runs the benchmark and prints the medians with their ranges. */
    public static void main(String[] arguments) throws Exception {
        Path root = Files.createTempDirectory("attune-apply");
        boolean met;
        try {
            ApplyLoad small = new ApplyLoad(arguments[0], arguments[1], arguments[2], root, 1_000);
            ApplyLoad large = new ApplyLoad(arguments[0], arguments[1], arguments[2], root, 10_000);
            double unused = small.timeNewFiles();
            for (int round = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 3; round > 0; round--) {
                small.measure();
                large.measure();
            }
            for (ApplyLoad each : List.of(small, large)) {
                print(each.files + " new files, seconds", RoundStatistics.of(each.created));
                print(each.files + " unchanged files, seconds", RoundStatistics.of(each.unchanged));
            }
            RoundStatistics ratio = RoundStatistics.ratios(large.created, small.created);
            print("ratio of 10000 to 1000 new files", ratio);
            met = RoundStatistics.of(small.created).median() <= TARGET_SECONDS && ratio.median() <= TARGET_RATIO;
        } finally {
            FileTrees.delete(root);
        }
        System.out.println(
                "targets (" + TARGET_SECONDS + " s, ratio " + TARGET_RATIO + "): " + (met ? "met" : "missed"));
        if (!met) System.exit(1);
    }

    /** Applies the files to a new environment, and returns the seconds that the command took. */
    double timeNewFiles() throws IOException, InterruptedException {
        return apply("apply-" + UUID.randomUUID(), "Released");
    }

    private void measure() throws IOException, InterruptedException {
        String environment = "apply-" + UUID.randomUUID();
        created.add(apply(environment, "Plan: " + files + " new"));
        unchanged.add(apply(environment, "No changes: " + files + " unchanged"));
    }

    private double apply(String environment, String expected) throws IOException, InterruptedException {
        long start = System.nanoTime();
        String output = ProcessLauncher.of(launcher, "apply", environment, folder.toString())
                .environment(variables)
                .timeout(Duration.ofMinutes(10))
                .runOrFail();
        double seconds = (System.nanoTime() - start) / 1e9;
        if (!output.contains(expected)) throw new IllegalStateException("the output lacks: " + expected);
        return seconds;
    }

    private static void print(String what, RoundStatistics values) {
        System.out.printf(Locale.ROOT, "%s: %.2f (%.2f to %.2f)%n", what, values.median(), values.min(), values.max());
    }
}
