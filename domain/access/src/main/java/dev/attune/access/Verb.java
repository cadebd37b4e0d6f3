package dev.attune.access;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Locale;

/** An action on files. Every verb except {@link #READ_SECRET}, {@link #REPORT} and {@link #ISSUE_TOKEN} includes {@link #READ}. */
public enum Verb {
    /** Read content, keys, history and the connected instances. Secret values are masked. */
    READ,
    /** Read secret values in plaintext, as instances must. */
    READ_SECRET,
    /** Report the metrics and logs of instances. These can cause config values to change. */
    REPORT,
    /** Write drafts of changes. */
    EDIT,
    /** Publish releases. */
    RELEASE,
    /** Approve or reject the changes of others. */
    APPROVE,
    /** Roll back to earlier releases. */
    ROLLBACK,
    /** Every verb except {@link #EMERGENCY}, {@link #OBSERVE} and {@link #ISSUE_TOKEN}, plus changing the rules of an environment. */
    ADMIN,
    /**
     * Bypass approvals and freeze windows. Only the administrator role has this verb without a grant; {@link #ADMIN}
     * does not include it.
     */
    EMERGENCY,
    /** Like {@link #READ}, but an instance with this verb only observes: it has no vote. No other verb and no role includes it. */
    OBSERVE,
    /** Create, list and revoke the delegated tokens of applications. No other verb includes it. */
    ISSUE_TOKEN;

    /** Returns the name that the API uses. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Parses the API name of a verb. Fails with {@code INVALID_ARGUMENT}. */
    public static Verb parse(String word) {
        for (Verb verb : values()) if (verb.word().equals(word)) return verb;
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT,
                "verb: unknown (expected: read, read-secret, report, edit, release, approve, rollback, admin, emergency, observe or issue-token)");
    }
}
