package dev.attune.signals.expression;

/** The inputs of an expression other than metrics. Called during an evaluation, on its thread. */
public interface Facts {
    /** Facts without any key or change. */
    Facts NONE = changedAt(Long.MIN_VALUE);

    /** Returns facts that contain only the time of a change, in epoch milliseconds. */
    static Facts changedAt(long millis) {
        return new Facts() {
            @Override
            public double current(String key) {
                return Double.NaN;
            }

            @Override
            public double appliedForSeconds(String key) {
                return Double.NaN;
            }

            @Override
            public long changedAtMillis() {
                return millis;
            }
        };
    }

    /** Returns the current value of a key; NaN if it has no numeric value. */
    double current(String key);

    /** Returns for how many seconds the key has had its value; NaN if unknown. */
    double appliedForSeconds(String key);

    /**
     * Returns the time of the change being evaluated, in epoch milliseconds; {@link Long#MIN_VALUE} if there is none.
     */
    long changedAtMillis();

    /** Returns these facts with another number for one key. */
    default Facts with(String changedKey, double number) {
        Facts original = this;
        return new Facts() {
            @Override
            public double current(String key) {
                return key.equals(changedKey) ? number : original.current(key);
            }

            @Override
            public double appliedForSeconds(String key) {
                return original.appliedForSeconds(key);
            }

            @Override
            public long changedAtMillis() {
                return original.changedAtMillis();
            }
        };
    }
}
