package dev.attune.e2e.days;

/**
 * The write of a day that turns on a flag in the shared {@code flags.json}, instead of setting a key of the shop.
 *
 * @param write its number; -1 for none
 */
record DayFlag(int write, Path path) {
    static final DayFlag NONE = new DayFlag(-1, Path.UNREAD);

    /** How the shop gets the flag. */
    enum Path {
        PROVIDER,
        /** Each instance asks a node every second, with the shop's token. */
        OFREP,
        UNREAD
    }

    static String toContent(boolean isOn) {
        return "{\"flags\":{\"cart\":{\"state\":\"ENABLED\",\"variants\":{\"on\":true,\"off\":false},"
                + "\"defaultVariant\":\"" + (isOn ? "on" : "off") + "\"}}}";
    }
}
