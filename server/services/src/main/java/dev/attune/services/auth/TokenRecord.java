package dev.attune.services.auth;

import dev.attune.access.Role;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The stored record of a token, under {@code \0token/<hash>}. It never contains the token itself.
 *
 * @param hash SHA-256 of the token in hexadecimal; its first 16 digits are the token's id
 * @param name the display name
 * @param createdMillis the creation time, in epoch milliseconds
 * @param expiresMillis the expiry time, in epoch milliseconds; 0 for never
 * @param scope the permissions in addition to those of the role
 * @param source the login that issued it, if any
 * @param issuer the creator of a {@linkplain TokenDelegation delegated} token; empty for other tokens
 */
public record TokenRecord(
        String hash,
        String name,
        Role role,
        long createdMillis,
        long expiresMillis,
        Scope scope,
        LoginSource source,
        String issuer) {
    /** The name of an administrator token that a node created. */
    public static final String BOOTSTRAP = "bootstrap";

    /** The name of an administrator token that a restore added. */
    public static final String RESTORE = "restore";

    /** The prefix of each {@link #undecidedKey}. */
    public static final Bytes UNDECIDED = SystemKeys.of("token-undecided/");

    private static final String FOLDER = "token/";
    private static final int VERSION = 5;
    private static final int VERSION_WITHOUT_ISSUER = 4;
    private static final int VERSION_WITHOUT_SOURCE = 3;
    private static final int VERSION_WITHOUT_SCOPE = 2;
    private static final int VERSION_WITHOUT_EXPIRY = 1;
    private static final int ID_LENGTH = 16;
    // Every request hashes its token, and looking the algorithm up takes longer than that.
    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(TokenRecord::createDigest);

    /** Creates the record of a token that is not delegated. */
    public TokenRecord(
            String hash,
            String name,
            Role role,
            long createdMillis,
            long expiresMillis,
            Scope scope,
            LoginSource source) {
        this(hash, name, role, createdMillis, expiresMillis, scope, source, "");
    }

    boolean isDelegated() {
        return !issuer.isEmpty();
    }

    /** Returns the key prefix of all tokens. */
    public static Bytes folder() {
        return SystemKeys.of(FOLDER);
    }

    static Bytes keyOfHash(String hash) {
        return SystemKeys.of(FOLDER + hash);
    }

    /** Returns the key that exists once this token was revoked. It is written only for tokens that {@link #isFromFile}. */
    public Bytes revocationKey() {
        return SystemKeys.of("revoked-token/" + hash);
    }

    /** Returns the key that holds the name of whoever created or kept this token. */
    public Bytes ownerKey() {
        return SystemKeys.of("token-owner/" + id());
    }

    /** Returns the key that holds the name of a removed owner, until somebody keeps this token. */
    public Bytes undecidedKey() {
        return UNDECIDED.concat(Bytes.utf8(id()));
    }

    /** Reads the token with this id. Blocks. */
    public static Optional<TokenRecord> find(KeyspaceClient store, String id, ReadLevel level) {
        if (!TokenService.isId(id)) return Optional.empty();
        return store.range(KeyRange.prefix(keyOfHash(id)), level).stream()
                .findFirst()
                .map(each -> of(each.key(), each.value()));
    }

    /** Returns whether a node registered this token from a file, which may still be in the node's settings. */
    boolean isFromFile() {
        return expiresMillis == 0 && (name.equals(BOOTSTRAP) || name.equals(RESTORE));
    }

    public Bytes key() {
        return keyOfHash(hash);
    }

    /** Returns an id that does not reveal the token. */
    public String id() {
        return idOf(hash);
    }

    /** Returns the id of the token that is stored at {@code key}. */
    static String idOfKey(Bytes key) {
        return idOf(key.toUtf8().substring(1 + FOLDER.length()));
    }

    private static String idOf(String hash) {
        return hash.substring(0, ID_LENGTH);
    }

    /** Encodes this record for storage. */
    public Bytes value() {
        return new Encoder()
                .byteValue(VERSION)
                .text(name)
                .text(role.word())
                .varint(createdMillis)
                .varint(expiresMillis)
                .bytes(scope.encode())
                .text(source.name())
                .text(issuer)
                .toBytes();
    }

    /** In the formats without a source, exactly the names of OpenID Connect logins contain an {@code @}. */
    private static LoginSource impliedSource(String name) {
        return name.contains("@") ? LoginSource.OIDC : LoginSource.NONE;
    }

    public TokenRecord withAccess(Role newRole, Scope newScope) {
        return new TokenRecord(hash, name, newRole, createdMillis, expiresMillis, newScope, source, issuer);
    }

    /** Decodes the record that is stored at {@code key}. */
    public static TokenRecord of(Bytes key, Bytes value) {
        Decoder in = new Decoder(value);
        int version = in.byteValue();
        if (version < VERSION_WITHOUT_EXPIRY || version > VERSION)
            throw new MalformedException("token version: " + version + " (expected: <= " + VERSION + ")");
        String name = in.text();
        Role role = Role.parse(in.text());
        long created = in.varint();
        long expires = version == VERSION_WITHOUT_EXPIRY ? 0 : in.varint();
        Scope scope = version <= VERSION_WITHOUT_SCOPE ? Scope.NONE : Scope.decode(in.bytes());
        // Earlier versions stored a monitor as a scoped token without a scope.
        if (role == Role.SCOPED && scope.equals(Scope.NONE)) role = Role.MONITOR;
        LoginSource source = version <= VERSION_WITHOUT_SOURCE ? impliedSource(name) : LoginSource.valueOf(in.text());
        String issuer = version <= VERSION_WITHOUT_ISSUER ? "" : in.text();
        return new TokenRecord(
                key.toUtf8().substring(1 + FOLDER.length()), name, role, created, expires, scope, source, issuer);
    }

    /** Returns whether a person got it by logging in. */
    public boolean isOfLogin() {
        return source != LoginSource.NONE;
    }

    /** Returns whether this is an administrator token. A login does not count, because it expires within hours. */
    public boolean isAdministratorToken() {
        return role == Role.ADMIN && !isOfLogin();
    }

    public boolean isExpired(long nowMillis) {
        return expiresMillis > 0 && nowMillis >= expiresMillis;
    }

    static String hashOf(String token) {
        return HexFormat.of().formatHex(SHA_256.get().digest(token.getBytes(StandardCharsets.UTF_8)));
    }

    private static MessageDigest createDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is part of every Java", e);
        }
    }
}
