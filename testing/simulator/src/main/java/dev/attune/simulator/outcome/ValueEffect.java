package dev.attune.simulator.outcome;

/** What a test value does to an instance. A value starts with the name of its effect, as in {@code FAILS-17}. */
public enum ValueEffect {
    GOOD(770),
    /** Takes seconds to apply. */
    SLOW(15),
    REJECTED(50),
    REJECTED_BY_ONE(40),
    FAILS(45),
    FAILS_ON_ONE(35),
    FAILS_SLOWLY(20),
    FAILS_SLOWLY_ON_ONE(10),
    /** Ends the process that applies it or starts with it. */
    CRASHES(15);

    private final int perThousand;

    ValueEffect(int perThousand) {
        this.perThousand = perThousand;
    }

    /** Returns the effect for a random number from 0 to 999. */
    public static ValueEffect draw(int number) {
        int left = number;
        for (ValueEffect each : values()) {
            left -= each.perThousand;
            if (left < 0) return each;
        }
        throw new IllegalArgumentException("number: " + number + " (expected: < 1000)");
    }

    /** Returns the effect of a value. One without a number is good. */
    public static ValueEffect of(String value) {
        int end = value.indexOf('-');
        return end < 0 ? GOOD : valueOf(value.substring(0, end));
    }

    public String toValue(long number) {
        return name() + "-" + number;
    }

    /** Returns how long an instance needs to apply a value. Some take longer than a writer waits for its response. */
    public static long measureApplyMillis(String value) {
        return switch (of(value)) {
            case SLOW -> Math.floorMod(value.hashCode(), 5) == 0 ? 7_000 : 1_000;
            case FAILS_SLOWLY, FAILS_SLOWLY_ON_ONE -> Math.floorMod(value.hashCode(), 2) == 0 ? 7_000 : 1_000;
            default -> 0;
        };
    }

    boolean isGood() {
        return this == GOOD || this == SLOW;
    }

    boolean isRejected(boolean strict) {
        return this == REJECTED || (strict && this == REJECTED_BY_ONE);
    }

    boolean fails(boolean strict) {
        return this == FAILS
                || this == FAILS_SLOWLY
                || (strict && (this == FAILS_ON_ONE || this == FAILS_SLOWLY_ON_ONE));
    }
}
