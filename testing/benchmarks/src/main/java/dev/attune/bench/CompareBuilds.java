package dev.attune.bench;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the main rows of {@link SideBySide} and {@link FacadeLoad} on this build and an earlier one. */
@Command(
        name = "CompareBuilds",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = {
            "Compares this checkout's distribution with an earlier build, in about five minutes: publishing"
                    + " and reads through the Apollo, Nacos and etcd APIs.",
            "The last column is this build divided by the earlier one, with the range of the rounds."
                    + " Compare writes by their CPU time, which varies less than their rate."
                    + " Exits with code 1 if a measurement failed."
        })
public final class CompareBuilds implements Callable<Integer> {
    @Parameters(
            paramLabel = "EARLIER",
            showDefaultValue = CommandLine.Help.Visibility.NEVER,
            description = "A built checkout, an unpacked distribution, or its bin/attune.")
    private Path earlier = Path.of("");

    @Option(names = "--rounds")
    private int rounds = 5;

    @Option(names = "--seconds", description = "The measured time of a round.")
    private int seconds = 2;

    @Option(
            names = "--warm-up",
            description = "The longest warm-up of a write workload, in seconds. Reads get a third.")
    private int warmUpSeconds = 24;

    @Option(names = "--voting", description = "Also measures writes on which instances vote.")
    private boolean voting;

    private CompareBuilds() {}

    /** Prints two tables. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CompareBuilds()).execute(arguments));
    }

    @Override
    public Integer call() {
        int writes = SideBySide.run(
                "--reuse",
                "--only=releases-64" + (voting ? ",config-writes-64" : ""),
                "--systems=attune,attune-earlier",
                "--earlier=" + earlier,
                "--rounds=" + rounds,
                "--seconds=" + seconds,
                "--warm-up=" + warmUpSeconds);
        if (writes == CommandLine.ExitCode.USAGE) return writes;
        int reads = FacadeLoad.run(
                "--reads-only",
                "--only=apollo,nacos_http,etcd",
                "--earlier=" + earlier,
                "--rounds=" + rounds,
                "--seconds=" + seconds,
                "--warm-up=" + warmUpSeconds / 3);
        return Math.max(writes, reads);
    }
}
