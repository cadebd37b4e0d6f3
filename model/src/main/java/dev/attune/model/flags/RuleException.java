package dev.attune.model.flags;

/** A targeting rule cannot be compiled, or cannot be evaluated for one context. */
final class RuleException extends RuntimeException {
    private static final int LENGTH_MAX = 200;
    private static final long serialVersionUID = 1L;

    RuleException(String message) {
        super(shorten(message), null, false, false);
    }

    /** Shortens users' text, because a response can have a message for every flag. */
    static String shorten(String text) {
        return text.length() <= LENGTH_MAX ? text : text.substring(0, text.offsetByCodePoints(LENGTH_MAX, -1)) + "…";
    }
}
