package dev.attune.autopilot.tuning.api;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.record.Excerpts;
import dev.attune.services.base.memory.NodeLimits;

/** Limits the sentences that one timeline collects from the decisions of many policies. Not thread-safe. */
public final class TimelineSentences {
    private static final int LENGTH_MAX = 4_096;
    private static final int ENTRY_BYTES = 256;
    private static final int HEAP_DIVISOR = 8;

    private final DerivedMemoryLimit memory = new DerivedMemoryLimit(
            NodeLimits.parsing(),
            NodeLimits.heapBytes() / HEAP_DIVISOR,
            max -> "The decisions of this timeline need more than " + max
                    + " bytes of memory (derived from ATTUNE_HEAP).");

    /** Returns the text to retain, or fails with {@code TOO_LARGE}. */
    public String retain(String sentence) {
        String text = Excerpts.truncate(sentence, LENGTH_MAX);
        memory.count(ENTRY_BYTES + 2L * text.length());
        return text;
    }
}
