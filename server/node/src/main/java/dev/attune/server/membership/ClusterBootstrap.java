package dev.attune.server.membership;

import dev.attune.access.Role;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.RestoreService;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.node.upgrade.StoredLevel;
import dev.attune.services.node.upgrade.SwitchedKeysStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Writes what the store needs before a node serves. The first leader writes the cluster id and the first administrator
 * token, and each node writes its own addresses. The methods block.
 */
public final class ClusterBootstrap {
    /** The lifetime of a generated administrator token, which leaves time to create a permanent one. */
    public static final Duration FIRST_TOKEN_LIFETIME = Duration.ofHours(24);

    /** The key of the cluster id. */
    public static final Bytes CLUSTER_ID = SystemKeys.of("cluster/id");

    private final KeyspaceClient store;
    private final Path tokenFile;
    private final Optional<String> givenToken;
    private final Clock clock;

    /**
     * @param tokenFile where a generated token goes, readable by the owner only
     * @param givenToken the first administrator token, chosen by the operator; it does not expire
     */
    public ClusterBootstrap(Keyspace keyspace, Path tokenFile, Optional<String> givenToken, Clock clock) {
        this.store = new KeyspaceClient(keyspace);
        this.tokenFile = tokenFile;
        this.givenToken = givenToken;
        this.clock = clock;
    }

    /** Initialises the cluster unless that was done. Returns whether this call created the first token. */
    public boolean initialise() {
        if (read(CLUSTER_ID).isPresent()) return false;
        if (read(RestoreService.PREDECESSORS).isPresent()) {
            assignClusterId();
            return false;
        }
        TokenRecord record = givenToken.map(this::permanentToken).orElseGet(this::temporaryToken);
        boolean won = assignClusterId(
                Operation.Put.of(record.key(), record.value()),
                audit(record, "bootstrap"),
                StoredLevel.put(StoredLevel.MIGRATED),
                SwitchedKeysStep.markDone());
        if (!won && givenToken.isEmpty()) removeToken();
        return won;
    }

    /** Returns false, and writes nothing, if the cluster already has an id. */
    private boolean assignClusterId(Operation... attached) {
        List<Operation> writes = new ArrayList<>(List.of(attached));
        writes.addFirst(
                Operation.Put.of(CLUSTER_ID, Bytes.utf8(UUID.randomUUID().toString())));
        return store.runWithoutListLimit(new Operation.Txn(List.of(Compare.absent(CLUSTER_ID)), writes, List.of()))
                .succeeded();
    }

    /**
     * Writes a temporary administrator token if no valid one exists. The operator's token is never registered again, because it may
     * have been revoked.
     */
    public void ensureAdministrator() {
        AtomicBoolean valid = new AtomicBoolean();
        store.each(KeyRange.prefix(TokenRecord.folder()), Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, stored -> {
            TokenRecord token = TokenRecord.of(stored.key(), stored.value());
            if (token.isAdministratorToken() && !token.isExpired(clock.millis())) valid.set(true);
        });
        if (!valid.get()) addAdministrator("bootstrap");
    }

    /**
     * Writes a temporary administrator token, although others may be valid. Without a majority, the token file is left as it is.
     *
     * @param author the name in the audit record
     */
    void recoverAdministrator(String author) {
        store.readRevision(ReadLevel.LINEARIZABLE);
        addAdministrator(author);
    }

    private void addAdministrator(String author) {
        TokenRecord record = temporaryToken();
        write(Operation.Put.of(record.key(), record.value()), audit(record, author));
    }

    private Operation audit(TokenRecord made, String author) {
        return new Audit(clock).record(author, "token.create", made.id() + " " + made.name(), "admin");
    }

    private TokenRecord permanentToken(String token) {
        return TokenService.record(token, TokenRecord.BOOTSTRAP, Role.ADMIN, clock.millis(), 0);
    }

    /** Writes the file first: a stored token that nobody holds would lock everybody out. */
    private TokenRecord temporaryToken() {
        String token = TokenService.generate(new SecureRandom());
        writeToken(token);
        long now = clock.millis();
        return TokenService.record(
                token, TokenRecord.BOOTSTRAP, Role.ADMIN, now, now + FIRST_TOKEN_LIFETIME.toMillis());
    }

    /** Stores this node's addresses unless they are current. */
    public void announce(Member self) {
        Bytes key = Member.key(self.id());
        if (read(key).filter(stored -> stored.value().equals(self.value())).isEmpty())
            write(Operation.Put.of(key, self.value()));
    }

    private Optional<KeyValue> read(Bytes key) {
        return store.one(key, ReadLevel.LINEARIZABLE);
    }

    private void write(Operation... writes) {
        store.runWithoutListLimit(new Operation.Txn(List.of(), List.of(writes), List.of()));
    }

    private void writeToken(String token) {
        try {
            PrivateFile.write(tokenFile, token + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void removeToken() {
        try {
            Files.deleteIfExists(tokenFile);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
