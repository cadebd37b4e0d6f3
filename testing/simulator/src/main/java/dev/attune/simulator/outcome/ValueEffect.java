package dev.attune.simulator.outcome;

/** What a test value does to an instance. A value starts with the name of its effect, as in {@code FAILS-17}. */
public enum ValueEffect {
    GOOD(780),
    /** Takes seconds to apply. */
    SLOW(15),
    REJECTED(50),
    REJECTED_BY_ONE(40),
    FAILS(45),
    FAILS_ON_ONE(35),
    FAILS_SLOWLY(20),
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

    public static ValueEffect of(String value) {
        return valueOf(value.substring(0, value.indexOf('-')));
    }

    public String toValue(long number) {
        return name() + "-" + number;
    }

    /** Returns how long an instance needs to apply a value. Some take longer than a writer waits for its response. */
    public static long measureApplyMillis(String value) {
        ValueEffect effect = of(value);
        if (effect != SLOW && effect != FAILS_SLOWLY) return 0;
        return Math.floorMod(value.hashCode(), 5) == 0 ? 7_000 : 1_000;
    }

    boolean isRejected(boolean strict) {
        return this == REJECTED || (strict && this == REJECTED_BY_ONE);
    }

    boolean fails(boolean strict) {
        return this == FAILS || this == FAILS_SLOWLY || (strict && this == FAILS_ON_ONE);
    }
}
