package dev.attune.signals.expression;

/** Thrown through CEL by a function that has no data. The evaluation then has a missing result. */
final class MissingSignalException extends RuntimeException {
    MissingSignalException(String why) {
        super(why, null, false, false);
    }
}
