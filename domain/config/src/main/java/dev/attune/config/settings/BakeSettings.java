package dev.attune.config.settings;

/**
 * How an environment follows its applications after a write.
 *
 * @param seconds the bake time; 0 turns it off
 * @param undo whether Attune undoes a write after which an application is clearly worse
 */
public record BakeSettings(int seconds, boolean undo) {
    /** The settings of a new environment. */
    public static final BakeSettings DEFAULT = new BakeSettings(300, false);

    /** Harm must last for two minutes before it counts. */
    public static final int SECONDS_MIN = 180;

    public static final int SECONDS_MAX = 3_600;

    public BakeSettings {
        if (seconds != 0 && (seconds < SECONDS_MIN || seconds > SECONDS_MAX))
            throw new IllegalArgumentException(
                    "bakeSeconds: " + seconds + " (expected: " + SECONDS_MIN + ".." + SECONDS_MAX + ", or 0 for off)");
        if (seconds == 0 && undo)
            throw new IllegalArgumentException("bakeUndo: true without a bake time (expected: both on, or both off)");
    }
}
