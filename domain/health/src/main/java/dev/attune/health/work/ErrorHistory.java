package dev.attune.health.work;

import java.util.LinkedHashMap;
import java.util.Map;

/** Remembers when each error template of a log last appeared, and since when it keeps appearing. Not thread-safe. */
public final class ErrorHistory {
    private static final int DAY_STEPS = 8_640;
    private static final int TEMPLATES_MAX = 1_024;
    private static final int ENTRY_BYTES = 100;

    // Least recently seen first.
    private final Map<String, Run> runs = new LinkedHashMap<>(16, 0.75f, true);

    private record Run(long firstStep, long lastStep) {}

    /** Records a line, and returns the step in which its template appeared after a day without it. */
    long add(String template, long step) {
        Run before = runs.get(template);
        long first = before == null || step - before.lastStep > DAY_STEPS ? step : before.firstStep;
        runs.put(template, new Run(first, step));
        if (runs.size() > TEMPLATES_MAX) runs.remove(runs.keySet().iterator().next());
        return first;
    }

    /** Returns whether a template appeared in or after a step. */
    public boolean isNewSince(String template, long step) {
        Run run = runs.get(template);
        return run != null && run.firstStep >= step;
    }

    /** Returns the step of a template's last line; {@link Long#MIN_VALUE} if it has none. */
    public long findLastStep(String template) {
        Run run = runs.get(template);
        return run == null ? Long.MIN_VALUE : run.lastStep;
    }

    /** Forgets the templates that appeared in or after a step, so that they are new again. */
    public void forgetSince(long step) {
        runs.values().removeIf(each -> each.firstStep >= step);
    }

    long bytes() {
        return (long) ENTRY_BYTES * runs.size();
    }
}
