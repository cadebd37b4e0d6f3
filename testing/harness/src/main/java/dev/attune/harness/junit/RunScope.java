package dev.attune.harness.junit;

import java.util.List;

/** Sizes a test for {@code .ci/run} without {@code --all}, which runs a slice of it. Every other run gets the whole test. */
public final class RunScope {
    /** The {@code @MethodSource} of a test that takes the name of a consensus engine. */
    public static final String ENGINES = "dev.attune.harness.junit.RunScope#listEngines";

    static final String SHORT_RUN_VARIABLE = "ATTUNE_SHORT_RUN";

    private RunScope() {}

    /** Returns {@code slice} in the short run, and otherwise {@code whole}. */
    public static <T> T choose(T slice, T whole) {
        return "true".equals(System.getenv(SHORT_RUN_VARIABLE)) ? slice : whole;
    }

    /** Returns the default engine in the short run, and otherwise both. */
    public static List<String> listEngines() {
        return choose(List.of("raft"), List.of("raft", "paxos"));
    }
}
