package dev.attune.e2e.guarded;

/** What is wrong with a release of the sample service's configuration. */
public enum Fault {
    /** Requests are answered as before, and log an error that nobody logged so far. */
    NEW_ERROR("0.001", "express"),
    /** Half of the requests fail, which takes no statistics to notice. */
    BROKEN("0.5", "standard"),
    /** No request fails, so that nothing differs by chance. */
    FLAWLESS("0", "standard");

    private final String failing;
    private final String tariff;

    Fault(String failing, String tariff) {

        this.failing = failing;
        this.tariff = tariff;
    }

    /** Returns whether a release with this fault should stay. */
    boolean isHarmless() {
        return this == FLAWLESS;
    }

    /** The text of {@code application.yaml}; {@code number} makes it differ from the last. */
    String text(int number) {
        return "carrier: {failing: " + failing + ", tariff: " + tariff + "}\ngreeting: release " + number + "\n";
    }
}
