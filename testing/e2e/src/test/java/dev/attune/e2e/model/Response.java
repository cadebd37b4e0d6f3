package dev.attune.e2e.model;

/** The result of a step in the product. */
record Response(boolean succeeded, String text) {
    static final Response OK = new Response(true, "");

    private static final int SUMMARY_LENGTH = 300;

    void requireSuccess() {
        if (!succeeded) throw new IllegalStateException(text);
    }

    String summarize() {
        return text.substring(0, Math.min(text.length(), SUMMARY_LENGTH))
                .strip()
                .replace('\n', ' ');
    }
}
