package dev.attune.access;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.KeyRange;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The caller of a request.
 *
 * @param name the name that the token was given at creation; for logs and history, never for authorization
 * @param role empty for an unauthenticated caller, who may use only public routes
 * @param tokenId identifies the token, so that its streams are closed when it is revoked; empty without a token
 * @param expiresMillis when the token expires and its streams are closed, in epoch milliseconds; 0 for never
 * @param rights the permissions on files
 * @param groups the groups whose grants are included in {@code rights}
 * @param rightsRevision the store revision at which the permissions were read; a later change may have revoked them
 * @param keyGrants the access to raw keys, in addition to that of the role
 * @param login whether the credential comes from a login, or is a browser session
 */
public record Principal(
        String name,
        Optional<Role> role,
        String tokenId,
        long expiresMillis,
        FilePermissions rights,
        List<String> groups,
        long rightsRevision,
        List<KeyGrant> keyGrants,
        boolean login) {
    /** A caller without a credential. */
    public static final Principal ANONYMOUS = new Principal("anonymous", Optional.empty(), "");

    public Principal {
        groups = List.copyOf(groups);
        keyGrants = List.copyOf(keyGrants);
    }

    /** Creates a principal without grants on raw keys. */
    public Principal(
            String name,
            Optional<Role> role,
            String tokenId,
            long expiresMillis,
            FilePermissions rights,
            List<String> groups,
            long rightsRevision) {
        this(name, role, tokenId, expiresMillis, rights, groups, rightsRevision, List.of(), false);
    }

    /** Creates a principal with the permissions of its role and a token that never expires. */
    public Principal(String name, Optional<Role> role, String tokenId) {
        this(name, role, tokenId, 0, 0);
    }

    /** Creates a principal with the permissions of its role. */
    public Principal(String name, Optional<Role> role, String tokenId, long expiresMillis, long rightsRevision) {
        this(
                name,
                role,
                tokenId,
                expiresMillis,
                role.map(FilePermissions::of).orElse(FilePermissions.NONE),
                List.of(),
                rightsRevision);
    }

    /** Returns the grants on files. */
    public List<Grant> grants() {
        return rights.grants();
    }

    /** Returns this caller with only its permissions to read files, so that every secret is masked. */
    public Principal toMaskedReader() {
        return new Principal(
                name, role, tokenId, expiresMillis, rights.onlyReading(), groups, rightsRevision, keyGrants, login);
    }

    /** Returns whether this caller's instances of an application are observers, which never vote. */
    public boolean isObserver(String environment, String application) {
        return rights.onlyObserves(environment, application);
    }

    /** Returns an instance that asks only for the feature flags which this caller may read. */
    public InstanceSpec limitFlags(InstanceSpec spec) {
        if (!spec.readsFlags()) return spec;
        FlagSources asked = FlagSources.of(spec.labels());
        return spec.readingFlags(new FlagSources(
                asked.own() && rights.allows(Verb.READ, spec.environment(), spec.application(), FlagSources.FILE),
                asked.shared()
                        && !spec.application().equals(FlagSources.SHARED_APPLICATION)
                        && rights.allows(
                                Verb.READ, spec.environment(), FlagSources.SHARED_APPLICATION, FlagSources.FILE)));
    }

    public boolean may(Permission permission) {
        if (permission == Permission.READ_KEYS && !keyGrants.isEmpty()) return true;
        if (permission == Permission.WRITE_KEYS && keyGrants.stream().anyMatch(KeyGrant::write)) return true;
        if (permission == Permission.ISSUE_TOKENS && rights.allows(Verb.ISSUE_TOKEN, "", "", "")) return true;
        return permission == Permission.PUBLIC
                || role.map(r -> r.allows(permission)).orElse(false);
    }

    /** Returns whether this caller may read, or with {@code write} also change, every raw key in the range. */
    public boolean mayAccess(KeyRange range, boolean write) {
        return may(write ? Permission.PUBLISH : Permission.READ)
                || keyGrants.stream().anyMatch(each -> (each.write() || !write) && each.covers(range));
    }

    /** Checks that this caller has the permission. Fails with {@code UNAUTHENTICATED} or {@code PERMISSION_DENIED}. */
    public void require(Permission permission) {
        if (may(permission)) return;
        if (role.isEmpty()) throw unknown();
        throw new AttuneException(
                ErrorCode.PERMISSION_DENIED,
                "The role " + role.get().word() + " may not do this (needed: " + describe(permission) + ").");
    }

    private static String describe(Permission permission) {
        return switch (permission) {
            case READ_KEYS -> "a role with read, or a grant on the keys";
            case WRITE_KEYS -> "a role with publish, or a grant to write the keys";
            case ISSUE_TOKENS -> "a role with admin, or a grant of issue-token";
            default -> "a role with " + permission.name().toLowerCase(Locale.ROOT);
        };
    }

    /**
     * Checks that this caller may apply all {@code verbs} to a file. A file that it may not read is reported as
     * {@code NOT_FOUND}. An empty application or file means any; the route must then omit what may not be read.
     */
    public void require(Collection<Verb> verbs, String environment, String application, String file) {
        if (role.isEmpty()) throw unknown();
        rights.require(verbs, environment, application, file);
    }

    /** Checks that this caller may apply all {@code verbs} to one file. */
    public void require(Coordinate file, Verb... verbs) {
        if (role.isEmpty()) throw unknown();
        for (Verb verb : verbs) rights.require(verb, file);
    }

    /**
     * Checks that the verbs are allowed in at least one overlay. Use this method if the overlay is not known yet, or to
     * read data that all overlays of a file share.
     */
    public void requireInSomeOverlay(Collection<Verb> verbs, String environment, String application, String file) {
        if (role.isEmpty()) throw unknown();
        FilePermissions.require(verbs, verb -> rights.allowsInSomeOverlay(verb, environment, application, file));
    }

    /** Checks that this caller may read all of these files. An empty collection means every file of the application. */
    public void requireReadable(String environment, String application, Collection<String> files) {
        if (role.isEmpty()) throw unknown();
        try {
            rights.requireReadable(environment, application, files);
        } catch (AttuneException refusal) {
            // An application often runs under another identity than its operator thinks.
            throw new AttuneException(refusal.code(), refusal.getMessage() + " The token belongs to " + name + ".");
        }
    }

    private static AttuneException unknown() {
        return new AttuneException(ErrorCode.UNAUTHENTICATED, "This call needs a token.");
    }
}
