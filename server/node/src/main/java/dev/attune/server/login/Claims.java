package dev.attune.server.login;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.LoginSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Maps the claims of a verified ID token, and of UserInfo, to a person's name, role and groups. */
final class Claims {
    private Claims() {}

    /** Returns whether the claims hold both the name and the groups. */
    static boolean isComplete(Map<String, ?> claims, ProviderOptions options) {
        return claim(claims, options.nameClaim()) != null && claim(claims, options.groupsClaim()) != null;
    }

    /** Adds the claims of UserInfo that the ID token lacks. Both must describe the same subject. */
    static Map<String, Object> merge(Map<String, Object> idToken, Map<String, Object> userInfo) {
        if (!Objects.equals(idToken.get("sub"), userInfo.get("sub")))
            throw new AttuneException(
                    ErrorCode.UNAUTHENTICATED, "The provider's UserInfo describes another user than its ID token.");
        Map<String, Object> merged = new HashMap<>(userInfo);
        merged.putAll(idToken);
        // An address and its verification flag come from the same source.
        if (idToken.get("email") == null && userInfo.containsKey("email_verified"))
            merged.put("email_verified", userInfo.get("email_verified"));
        return merged;
    }

    static LoginService.Person person(Map<String, ?> claims, ProviderOptions options) {
        String name = name(claims, options);
        Set<String> groups = new TreeSet<>();
        Object named = claim(claims, options.groupsClaim());
        if (named == null) throw missingGroups(claims, options.groupsClaim());
        for (Object each : named instanceof List<?> several ? several : Collections.singletonList(named))
            // Keycloak writes groups as paths.
            if (each instanceof String group) groups.add(group.replaceFirst("^/", ""));
        return new GroupMapping(options.roles(), options.groups()).toPerson(name, groups, LoginSource.OIDC);
    }

    private static AttuneException missingGroups(Map<String, ?> claims, String groupsClaim) {
        boolean overage = claims.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(groupsClaim);
        return new AttuneException(
                ErrorCode.PERMISSION_DENIED,
                overage
                        ? "The provider left out the claim " + groupsClaim + " because the user is in too many groups."
                                + " Configure it to send only the groups that are assigned to this application."
                        : "The provider sends no claim " + groupsClaim + " (it sends: " + new TreeSet<>(claims.keySet())
                                + "), so the user is in no group. See --oidc-groups-claim and --oidc-scopes.");
    }

    private static String name(Map<String, ?> claims, ProviderOptions options) {
        if (!(claim(claims, options.nameClaim()) instanceof String name) || !LoginService.Person.isUsableName(name))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    "The provider gives no usable name in the claim " + options.nameClaim() + " (it sends: "
                            + new TreeSet<>(claims.keySet()) + "). See --oidc-name-claim and --oidc-scopes.");
        // Drafts and approvals depend on the name, and anybody can claim an email address.
        if (options.nameClaim().equals("email") && "false".equals(String.valueOf(claims.get("email_verified"))))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    "The provider has not verified the address " + name
                            + ". Mark it as verified there (Keycloak: Users, Email verified; Authentik: a scope mapping"
                            + " that sets email_verified), or set --oidc-name-claim to a claim that users cannot edit.");
        return name.contains("@") ? name : name + "@" + options.issuer().getHost();
    }

    /**
     * Looks a claim up by its whole name, which may be a URL with dots. Otherwise the dots form a path into nested
     * objects.
     */
    private static @Nullable Object claim(Map<?, ?> claims, String name) {
        int dot = name.indexOf('.');
        if (dot < 0 || claims.containsKey(name)) return claims.get(name);
        return claims.get(name.substring(0, dot)) instanceof Map<?, ?> inner
                ? claim(inner, name.substring(dot + 1))
                : null;
    }
}
