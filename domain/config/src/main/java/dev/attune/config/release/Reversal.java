package dev.attune.config.release;

import org.jspecify.annotations.Nullable;

/**
 * The writes of one file that a rollback takes back.
 *
 * @param restored the release that was current before them; 0 if the file did not exist
 * @param undone the release of the only write, or 0 for a deletion; null for all writes since {@code restored}
 */
public record Reversal(long restored, @Nullable Long undone) {
    public Reversal {
        if (restored < 0) throw new IllegalArgumentException("release: " + restored + " (expected: >= 0)");
    }

    public static Reversal backTo(long release) {
        return new Reversal(release, null);
    }
}
