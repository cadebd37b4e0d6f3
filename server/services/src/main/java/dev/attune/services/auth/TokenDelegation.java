package dev.attune.services.auth;

import dev.attune.access.Grant;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ListLimit;
import dev.attune.services.files.catalog.UnknownName;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The rules for delegated tokens, which a team issues for its own applications. Such a token is named {@code APPLICATION/LABEL}. No other
 * token and no local user has a slash in its name, so it cannot pass for a person. It does not depend on its issuer once it exists.
 */
final class TokenDelegation {
    private static final Set<Verb> VERBS = Set.of(Verb.READ, Verb.READ_SECRET, Verb.OBSERVE, Verb.REPORT);
    // OpenID Connect logins have an @, and workloads have this prefix.
    private static final Pattern NAME = Pattern.compile("(?!(?i)workload:)[A-Za-z0-9._:-]+/[A-Za-z0-9._-]{1,64}");
    private static final Duration VALID_MAX = Duration.ofDays(366);

    private TokenDelegation() {}

    /** Returns whether a new token is a delegated one. An administrator chooses that by its name. */
    static boolean applies(Principal caller, String name) {
        return !caller.may(Permission.ADMIN) || name.contains("/");
    }

    /** Checks that the caller may create this token. */
    static void requireIssuable(KeyspaceClient store, Principal caller, TokenRecord token) {
        requireValid(token);
        if (caller.may(Permission.ADMIN)) return;
        for (Grant grant : token.scope().grants()) {
            Set<Verb> needed = EnumSet.copyOf(grant.verbs());
            // An observer is a reader without a vote.
            needed.removeIf(verb -> caller.rights().allowsAll(verb == Verb.OBSERVE ? Verb.READ : verb, grant));
            Set<Verb> managing = listVerbsToManage(token, grant);
            if (!caller.rights().allowsTogether(managing, grant)) needed.addAll(managing);
            if (!needed.isEmpty())
                throw new AttuneException(
                        ErrorCode.PERMISSION_DENIED,
                        "You may not issue this token (needed: "
                                + new Grant(grant.environment(), grant.application(), grant.file(), needed).describe()
                                + ").");
        }
        // The rest of the list is reserved, so that a team's runaway script cannot block the administrators.
        long bytesMax = ListLimit.readableBytes() / 2;
        if (store.measure(List.of(KeyRange.prefix(TokenRecord.folder()))) > bytesMax)
            throw ListLimit.full("tokens", bytesMax);
    }

    /** Checks the limits that hold whoever creates or changes a delegated token. */
    static void requireValid(TokenRecord token) {
        Scope scope = token.scope();
        if (token.role() != Role.SCOPED
                || !scope.groups().isEmpty()
                || !scope.keys().isEmpty()
                || !scope.grants().stream().allMatch(each -> VERBS.containsAll(each.verbs())))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    "A delegated token can have only grants of read, read-secret, observe and report on files. A slash in its name makes a token a delegated one.");
        for (Grant each : scope.grants())
            if (!UnknownName.isWellFormed(each.application()))
                throw new AttuneException(
                        ErrorCode.INVALID_ARGUMENT,
                        "A delegated token names each of its applications, without a pattern.");
        if (!NAME.matcher(token.name()).matches()
                || scope.grants().stream().noneMatch(each -> isNamedAfter(token, each)))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "The name of a delegated token is its application, a slash and a label, as in "
                            + scope.grants().get(0).application() + "/main.");
        if (token.expiresMillis() == 0 || token.expiresMillis() - token.createdMillis() > VALID_MAX.toMillis())
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "A delegated token must expire within 366 days, as with --days 90.");
    }

    /** Returns whether the caller may see and revoke a token. */
    static boolean mayManage(Principal caller, TokenRecord token) {
        if (caller.may(Permission.ADMIN)) return true;
        for (Grant grant : token.scope().grants())
            if (!caller.rights().allowsTogether(listVerbsToManage(token, grant), grant)) return false;
        return token.isDelegated();
    }

    /** One grant must have these verbs. A team that reads a shared application, and passes on its secrets, must not manage its tokens. */
    private static Set<Verb> listVerbsToManage(TokenRecord token, Grant grant) {
        return isNamedAfter(token, grant) ? EnumSet.of(Verb.ISSUE_TOKEN, Verb.READ) : EnumSet.of(Verb.ISSUE_TOKEN);
    }

    static boolean isNamedAfter(TokenRecord token, Grant grant) {
        return token.name().startsWith(grant.application() + "/");
    }
}
