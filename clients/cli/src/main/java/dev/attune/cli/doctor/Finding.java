package dev.attune.cli.doctor;

/**
 * A problem or a piece of advice for an operator.
 *
 * @param code identifies the kind of finding, for scripts
 * @param what the description of the problem
 * @param next the suggested action
 */
public record Finding(Severity severity, String code, String what, String next) {
    /** The urgency of a finding. */
    public enum Severity {
        /** Something does not work, or is about to stop. */
        PROBLEM,
        /** Everything works for now. */
        ADVICE
    }
}
