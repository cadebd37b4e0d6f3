package dev.attune.services.files.outcomes;

/** The entry of a timeline for a release that was current and has been deleted from the history. */
public final class HistoryGap {
    /** The kind of the entry, as the API names it. */
    public static final String KIND = "GAP";

    private HistoryGap() {}

    /** Returns the text of the entry. */
    public static String describe(long release) {
        return "Release " + release
                + " was current until this time. It was purged or removed by retention, so its values are unknown.";
    }
}
