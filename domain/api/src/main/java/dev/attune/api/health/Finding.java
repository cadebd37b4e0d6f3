package dev.attune.api.health;

import java.util.Locale;

/**
 * A problem or a piece of advice for an operator.
 *
 * @param code identifies the kind of finding, for scripts
 * @param subject distinguishes the findings of one code, and stays the same while one lasts; empty for the whole cluster
 * @param what the description of the problem
 * @param next the suggested action
 */
public record Finding(Severity severity, String code, String subject, String what, String next) {
    /** The code of an application that is worse since a write. That has lasted when it is found, and it never makes the doctor fail. */
    public static final String HARM = "worse-after-write";

    /** The code of instances that use a secret that their token may not read. */
    public static final String SECRET_DENIED = "secret-denied";

    /** The code of a node that belongs to another cluster, and tries to connect to this one. */
    public static final String FOREIGN_NODE = "foreign-node";

    /** Returns whether problems with this code leave the doctor's exit code alone. */
    public static boolean neverFailsDoctor(String code) {
        return code.equals(HARM) || code.equals(SECRET_DENIED) || code.equals(FOREIGN_NODE);
    }

    public static Finding problem(String code, String subject, String what, String next) {
        return new Finding(Severity.PROBLEM, code, subject, what, next);
    }

    public static Finding advice(String code, String subject, String what, String next) {
        return new Finding(Severity.ADVICE, code, subject, what, next);
    }

    /** The urgency of a finding. */
    public enum Severity {
        /** Something does not work, or is about to stop. */
        PROBLEM,
        /** Everything works for now. */
        ADVICE;

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
