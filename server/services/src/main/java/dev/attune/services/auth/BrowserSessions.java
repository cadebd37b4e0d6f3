package dev.attune.services.auth;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.config.record.Records;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Browser sessions. A session is derived from a token: it has the token's permissions while the token is valid, for at
 * most twelve hours. A login link opens one session within a minute, so that nobody has to type a token. Only the
 * SHA-256 of each secret is stored.
 *
 * <p>Thread-safe; blocks.
 */
public final class BrowserSessions {
    private static final int PER_TOKEN_MAX = 20;
    private static final char SEPARATOR = '.';
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{16}\\.[A-Za-z0-9_-]{43}");

    private final TokenService tokens;
    private final KeyspaceClient reads;
    private final Audit audit;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    public BrowserSessions(Keyspace keyspace, TokenService tokens, Audit audit, Clock clock) {
        this.tokens = tokens;
        this.reads = new KeyspaceClient(keyspace);
        this.audit = audit;
        this.clock = clock;
    }

    private enum Kind {
        SESSION("session/", Duration.ofHours(12)),
        LINK("session-link/", Duration.ofSeconds(60));

        private final String folder;
        private final Duration validMax;

        Kind(String folder, Duration validMax) {
            this.folder = folder;
            this.validMax = validMax;
        }

        private KeyRange ofToken(String id) {
            return KeyRange.prefix(SystemKeys.of(folder + id + "/"));
        }

        private Bytes key(String secret) {
            return SystemKeys.of(folder + tokenOf(secret) + "/" + TokenRecord.hashOf(secret));
        }
    }

    /** The stored record of a session or link. */
    record Stored(long expiresMillis) {}

    /**
     * A new session or link.
     *
     * @param secret the credential, which the server does not store
     */
    public record Opened(String secret, long expiresMillis) {}

    /** Whether the caller uses a session, and not a token itself. */
    public static boolean isSession(Principal caller) {
        return caller.tokenId().indexOf(SEPARATOR) > 0;
    }

    /** Returns the id of the caller's token, or of the token that opened the caller's session. */
    public static String tokenIdOf(Principal caller) {
        return isSession(caller) ? tokenOf(caller.tokenId()) : caller.tokenId();
    }

    /** Opens a session for a caller that authenticated with a token. A login has its audit record already, and gets no second one. */
    public Opened open(Principal caller) {
        requireToken(caller);
        return add(Kind.SESSION, caller, List.of(), List.of(), isLogin(caller) ? null : "session.open");
    }

    private boolean isLogin(Principal caller) {
        return reads.range(KeyRange.prefix(TokenRecord.keyOfHash(caller.tokenId())), ReadLevel.LINEARIZABLE).stream()
                .anyMatch(each -> TokenRecord.of(each.key(), each.value()).isOfLogin());
    }

    /** Creates a login link for a caller that authenticated with a token. */
    public Opened link(Principal caller) {
        requireToken(caller);
        return add(Kind.LINK, caller, List.of(), List.of(), "session.link");
    }

    /** Opens the session of a link, once. */
    public Opened follow(String code) {
        if (!FORM.matcher(code).matches()) throw createInvalidLinkError();
        Bytes link = Kind.LINK.key(code);
        Optional<KeyValue> found = reads.one(link, ReadLevel.LINEARIZABLE);
        if (found.filter(this::isValid).isEmpty()) throw createInvalidLinkError();
        Principal holder = Futures.await(tokens.holder(tokenOf(code)));
        return add(
                Kind.SESSION,
                holder,
                List.of(Compare.exists(link)),
                List.of(Operation.Delete.of(link)),
                "session.open");
    }

    /** Ends the caller's session. */
    public void end(Principal caller) {
        caller.require(Permission.KNOWN);
        if (!isSession(caller))
            throw new AttuneException(ErrorCode.NOT_FOUND, "This caller has a token, not a session.");
        String id = caller.tokenId().replace(SEPARATOR, '/');
        List<Operation> writes = List.of(
                new Operation.Delete(KeyRange.prefix(SystemKeys.of(Kind.SESSION.folder + id)), false),
                audit.record(caller.name(), "session.end", caller.tokenId(), ""));
        reads.run(new Operation.Txn(List.of(), writes, List.of()));
    }

    /**
     * Returns a session's principal, or {@link Principal#ANONYMOUS} if the session has ended, because
     * browsers keep sending its secret.
     */
    public Principal caller(String secret) {
        if (!FORM.matcher(secret).matches()) return Principal.ANONYMOUS;
        Operation.Range session = Operation.Range.of(KeyRange.key(Kind.SESSION.key(secret)));
        KeyspaceClient.Found found = reads.found(session, ReadLevel.STALE);
        // This node may lag behind the session's start.
        if (found.keyValues().isEmpty()) found = reads.found(session, ReadLevel.LINEARIZABLE);
        if (found.keyValues().stream().noneMatch(this::isValid)) return Principal.ANONYMOUS;
        try {
            Principal holder = Futures.await(tokens.holder(tokenOf(secret)));
            return child(holder, found.keyValues().getFirst(), found.revision());
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.UNAUTHENTICATED) throw e;
            return Principal.ANONYMOUS;
        }
    }

    private static Principal child(Principal holder, KeyValue session, long revision) {
        return new Principal(
                holder.name(),
                holder.role(),
                idOfKey(session.key()),
                Records.read(session.value(), Stored.class).expiresMillis(),
                holder.rights(),
                holder.groups(),
                Math.min(revision, holder.rightsRevision()),
                holder.keyGrants(),
                true);
    }

    /** @param action the action of the audit record; null for no record */
    private Opened add(Kind kind, Principal holder, List<Compare> when, List<Operation> also, @Nullable String action) {
        long now = clock.millis();
        long latest = now + kind.validMax.toMillis();
        long expiresMillis = holder.expiresMillis() == 0 ? latest : Math.min(latest, holder.expiresMillis());
        byte[] bits = new byte[32];
        random.nextBytes(bits);
        String secret = holder.tokenId()
                + SEPARATOR
                + Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
        Bytes key = kind.key(secret);
        List<KeyValue> known = reads.range(kind.ofToken(holder.tokenId()), ReadLevel.LINEARIZABLE);
        List<Operation> writes = new ArrayList<>(also);
        findSurplus(known).forEach(each -> writes.add(Operation.Delete.of(each.key())));
        writes.add(Operation.Put.of(key, Records.write(new Stored(expiresMillis))));
        if (action != null) writes.add(audit.record(holder.name(), action, idOfKey(key), ""));
        KeyspaceClient.Done done = reads.run(new Operation.Txn(when, writes, List.of()));
        if (!done.succeeded()) throw createInvalidLinkError();
        return new Opened(secret, expiresMillis);
    }

    /** Returns the expired entries, and the oldest ones if a new entry would exceed the limit. */
    private List<KeyValue> findSurplus(List<KeyValue> known) {
        List<KeyValue> surplus = new ArrayList<>();
        List<KeyValue> valid = new ArrayList<>();
        for (KeyValue each : known) (isValid(each) ? valid : surplus).add(each);
        valid.sort(Comparator.comparing(KeyValue::modRevision));
        surplus.addAll(valid.subList(0, Math.max(0, valid.size() + 1 - PER_TOKEN_MAX)));
        return surplus;
    }

    private boolean isValid(KeyValue stored) {
        return clock.millis() < Records.read(stored.value(), Stored.class).expiresMillis();
    }

    private static void requireToken(Principal caller) {
        caller.require(Permission.KNOWN);
        if (VerifiedWorkload.isWorkload(caller))
            throw new AttuneException(ErrorCode.PERMISSION_DENIED, "An identity token cannot open the console.");
        if (isSession(caller))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED, "A session cannot make another (needed: the token itself).");
    }

    private static AttuneException createInvalidLinkError() {
        return new AttuneException(
                ErrorCode.UNAUTHENTICATED,
                "This link was used before or is older than a minute. Make a new one: attune console");
    }

    private static String tokenOf(String secret) {
        return secret.substring(0, secret.indexOf(SEPARATOR));
    }

    /** Returns the key range of all sessions. */
    static KeyRange all() {
        return KeyRange.prefix(SystemKeys.of(Kind.SESSION.folder));
    }

    /** Returns the operations that delete a token's sessions and links. */
    static List<Operation> endOf(String tokenId) {
        return List.of(
                new Operation.Delete(Kind.SESSION.ofToken(tokenId), false),
                new Operation.Delete(Kind.LINK.ofToken(tokenId), false));
    }

    /** Returns a session's id, which consists of its token's id and a hash prefix, and does not reveal the secret. */
    static String idOfKey(Bytes key) {
        String[] parts = key.toUtf8().split("/", -1);
        return parts[1] + SEPARATOR + parts[2].substring(0, 16);
    }
}
