package dev.attune.server.login;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ErrorType;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ResponseControl;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Interprets what Active Directory, OpenLDAP and 389 Directory Server report about the state of an account. */
final class LdapAccounts {
    /** The attributes that {@link #isDisabled} reads. */
    static final List<String> ATTRIBUTES =
            List.of("userAccountControl", "accountExpires", "pwdAccountLockedTime", "nsAccountLock");

    private static final int DISABLED_FLAG = 2;
    private static final String LOCKED_BY_ADMINISTRATOR = "000001010000Z";
    // Active Directory counts time in units of 100 ns since 1601.
    private static final long TICKS_PER_SECOND = 10_000_000;
    private static final long SECONDS_BEFORE_EPOCH = 11_644_473_600L;
    private static final Pattern ACTIVE_DIRECTORY_CODE = Pattern.compile("\\bdata ([0-9a-f]{3})\\b");
    private static final Map<String, String> ACTIVE_DIRECTORY_REASONS = Map.of(
            "52e", "wrong password",
            "532", "password expired",
            "533", "account disabled",
            "701", "account expired",
            "773", "password must be changed",
            "775", "account locked");

    private LdapAccounts() {}

    /** Returns whether an account is disabled or has expired. A lock after wrong passwords does not count, because anybody can cause one. */
    static boolean isDisabled(Entry user, Instant now) {
        long flags = Objects.requireNonNullElse(user.getAttributeValueAsLong("userAccountControl"), 0L);
        long expires = Objects.requireNonNullElse(user.getAttributeValueAsLong("accountExpires"), 0L);
        return (flags & DISABLED_FLAG) != 0
                || (expires > 0 && expires / TICKS_PER_SECOND - SECONDS_BEFORE_EPOCH < now.getEpochSecond())
                || LOCKED_BY_ADMINISTRATOR.equals(user.getAttributeValue("pwdAccountLockedTime"))
                || "true".equalsIgnoreCase(user.getAttributeValue("nsAccountLock"));
    }

    /** Returns the directory's reason for refusing a bind. */
    static String describeRefusal(LDAPException refusal) throws LDAPException {
        var policy = DraftBeheraLDAPPasswordPolicy10ResponseControl.get(refusal.toLDAPResult());
        DraftBeheraLDAPPasswordPolicy10ErrorType error = policy == null ? null : policy.getErrorType();
        if (error != null) return error.getName();
        String diagnostic = Objects.requireNonNullElse(
                refusal.getDiagnosticMessage(), refusal.getResultCode().getName());
        Matcher code = ACTIVE_DIRECTORY_CODE.matcher(diagnostic);
        return code.find() ? ACTIVE_DIRECTORY_REASONS.getOrDefault(code.group(1), diagnostic) : diagnostic;
    }
}
