package dev.attune.access;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Who sent a request.
 *
 * @param name what people called the token when they made it; for logs and history, never for decisions
 * @param role empty for a caller without a credential, who may use public routes only
 * @param tokenId names the token, so that its streams are cut when it is revoked; empty without one
 * @param expiresMillis when the token ends, in milliseconds since 1970, and its streams with it; 0 for never
 * @param rights what it may do to files
 * @param groups whose grants are among its rights
 * @param rightsRevision the store's revision that they were read at; a later change may have ended them
 * @param keyGrants its access to raw keys, in addition to that of its role
 */
public record Principal(
        String name,
        Optional<Role> role,
        String tokenId,
        long expiresMillis,
        FilePermissions rights,
        List<String> groups,
        long rightsRevision,
        List<KeyGrant> keyGrants) {
    /** A caller without a credential. */
    public static final Principal ANONYMOUS = new Principal("anonymous", Optional.empty(), "");

    public Principal {
        groups = List.copyOf(groups);
        keyGrants = List.copyOf(keyGrants);
    }

    /** Without grants on raw keys. */
    public Principal(
            String name,
            Optional<Role> role,
            String tokenId,
            long expiresMillis,
            FilePermissions rights,
            List<String> groups,
            long rightsRevision) {
        this(name, role, tokenId, expiresMillis, rights, groups, rightsRevision, List.of());
    }

    /** With a token that does not end by itself, and the rights of its role. */
    public Principal(String name, Optional<Role> role, String tokenId) {
        this(name, role, tokenId, 0, 0);
    }

    /** With the rights of its role. */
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

    /** What it may do to files, as it was granted. */
    public List<Grant> grants() {
        return rights.grants();
    }

    /** Returns this caller with only its permissions to read files, so that every secret is masked. */
    public Principal toMaskedReader() {
        return new Principal(
                name, role, tokenId, expiresMillis, rights.onlyReading(), groups, rightsRevision, keyGrants);
    }

    /** Returns whether this caller's instances of an application are observers, which never vote. */
    public boolean isObserver(String environment, String application) {
        return rights.onlyObserves(environment, application);
    }

    public boolean may(Permission permission) {
        if (permission == Permission.READ_KEYS && !keyGrants.isEmpty()) return true;
        if (permission == Permission.WRITE_KEYS && keyGrants.stream().anyMatch(KeyGrant::write)) return true;
        return permission == Permission.PUBLIC
                || role.map(r -> r.allows(permission)).orElse(false);
    }

    /** Returns whether this caller may read, or with {@code write} also change, every raw key in the range. */
    public boolean mayAccess(KeyRange range, boolean write) {
        return may(write ? Permission.PUBLISH : Permission.READ)
                || keyGrants.stream().anyMatch(each -> (each.write() || !write) && each.covers(range));
    }

    /** Returns when this caller holds {@code permission}, else fails: what is not allowed is denied. */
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
            default -> "a role with " + permission.name().toLowerCase(Locale.ROOT);
        };
    }

    /**
     * Returns when this caller may do all of {@code verbs} to a file; an empty application or file means any, and what
     * may not be seen is then left out. What may not be seen is {@code NOT_FOUND}.
     */
    public void require(Collection<Verb> verbs, String environment, String application, String file) {
        if (role.isEmpty()) throw unknown();
        rights.require(verbs, environment, application, file);
    }

    /** The same for one file. */
    public void require(Coordinate file, Verb... verbs) {
        if (role.isEmpty()) throw unknown();
        for (Verb verb : verbs) rights.require(verb, file);
    }

    /** The same for a file whose overlay is not known yet, or for reading what all overlays of a file share. */
    public void requireInSomeOverlay(Collection<Verb> verbs, String environment, String application, String file) {
        if (role.isEmpty()) throw unknown();
        FilePermissions.require(verbs, verb -> rights.allowsInSomeOverlay(verb, environment, application, file));
    }

    /** Returns when this caller may see all of these files, or, when none is named, every file of the application. */
    public void requireReadable(String environment, String application, Collection<String> files) {
        if (role.isEmpty()) throw unknown();
        rights.requireReadable(environment, application, files);
    }

    private static AttuneException unknown() {
        return new AttuneException(ErrorCode.UNAUTHENTICATED, "This call needs a token.");
    }
}
