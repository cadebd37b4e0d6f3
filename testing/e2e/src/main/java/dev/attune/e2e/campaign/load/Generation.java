package dev.attune.e2e.campaign.load;

import dev.attune.e2e.workload.WorkloadKeys;
import dev.attune.simulator.history.RecordedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Keys that are used for some hundred calls each and never again, so that each history is short enough to be judged. */
final class Generation {
    /** Every key of every generation begins with it. */
    static final String ROOT = "keys/";

    private static final int KEYS = 256;
    private static final int GROUP = 8;
    private static final int CALLS_MAX = KEYS * 200;
    private static final int DIGITS = 5;

    private final WorkloadKeys keys;
    private final List<RecordedCall> calls = new ArrayList<>();
    private int begun;

    Generation(int number) {
        keys = WorkloadKeys.of(prefix(number), KEYS, GROUP);
    }

    private static String prefix(int number) {
        return ROOT + String.format(Locale.ROOT, "%0" + DIGITS + "d/", number);
    }

    /** The number of the generation that a key belongs to. */
    static int numberOf(String key) {
        return Integer.parseInt(key.substring(ROOT.length(), ROOT.length() + DIGITS));
    }

    WorkloadKeys keys() {
        return keys;
    }

    /** Lets one more call begin; false when there were enough. */
    synchronized boolean begin() {
        return ++begun <= CALLS_MAX;
    }

    synchronized void ended(RecordedCall call) {
        calls.add(call);
    }

    synchronized List<RecordedCall> calls() {
        return List.copyOf(calls);
    }
}
