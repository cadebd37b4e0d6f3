package dev.attune.facades.openfeature;

import dev.attune.config.record.Excerpts;

/** A targeting rule cannot be compiled, or cannot be evaluated for one context. */
final class RuleException extends RuntimeException {
    /** A response can have a message for every flag. */
    static final int LENGTH_MAX = 200;

    private static final long serialVersionUID = 1L;

    RuleException(String message) {
        super(Excerpts.truncate(message, LENGTH_MAX), null, false, false);
    }
}
