package dev.attune.services.auth;

import dev.attune.access.Grant;
import dev.attune.access.KeyGrant;
import dev.attune.access.Role;
import java.util.List;
import java.util.StringJoiner;

/** Describes permissions for the audit log, as in {@code scoped prod/orders/app.yaml:read group:team keys:jobs/:write}. */
final class AccessDetails {
    /** The permissions of something that was removed. */
    static final String NONE = "none";

    private AccessDetails() {}

    static String describe(Role role, Scope scope) {
        return scope.equals(Scope.NONE) ? role.word() : role.word() + " " + describe(scope);
    }

    static String describe(TokenRecord token) {
        return describe(token.role(), token.scope());
    }

    static String describe(UserRecord user) {
        return describe(user.role(), user.scope());
    }

    static String describe(Scope scope) {
        return describe(scope.grants(), scope.groups(), scope.keys());
    }

    static String describe(TrustRule rule) {
        return rule.issuer().url() + " " + rule.claims() + " " + describe(rule.grants(), rule.groups(), rule.keys());
    }

    private static String describe(List<Grant> grants, List<String> groups, List<KeyGrant> keys) {
        StringJoiner all = new StringJoiner(" ").setEmptyValue(NONE);
        grants.forEach(each -> all.add(each.describe()));
        groups.forEach(each -> all.add("group:" + each));
        keys.forEach(each -> all.add("keys:" + each.prefix() + (each.write() ? ":write" : ":read")));
        return all.toString();
    }

    static String appendBefore(String detail, String before) {
        return detail + " (before: " + before + ")";
    }
}
