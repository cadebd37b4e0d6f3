package dev.attune.server.membership;

import dev.attune.access.Role;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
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
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Writes what the store needs before a node serves. The first leader writes the cluster id and the first administrator
 * token, and each node writes its own addresses.
 */
public final class ClusterBootstrap {
    /** The lifetime of a generated administrator token, which leaves time to create a permanent one. */
    public static final Duration FIRST_TOKEN_LIFETIME = Duration.ofHours(24);

    /** The key of the cluster id. */
    public static final Bytes CLUSTER_ID = SystemKeys.of("cluster/id");

    private final Keyspace keyspace;
    private final Path tokenFile;
    private final Optional<String> givenToken;
    private final Clock clock;

    /**
     * @param tokenFile where a generated token goes, readable by the owner only
     * @param givenToken the first administrator token, chosen by the operator; it does not expire
     */
    public ClusterBootstrap(Keyspace keyspace, Path tokenFile, Optional<String> givenToken, Clock clock) {
        this.keyspace = keyspace;
        this.tokenFile = tokenFile;
        this.givenToken = givenToken;
        this.clock = clock;
    }

    /** Initialises the cluster unless that was done; completes with whether this call created the first token. */
    public CompletableFuture<Boolean> initialise() {
        return read(KeyRange.key(CLUSTER_ID)).thenCompose(found -> {
            if (!found.keyValues().isEmpty()) return CompletableFuture.completedFuture(false);
            return read(KeyRange.key(RestoreService.PREDECESSORS))
                    .thenCompose(restored -> restored.keyValues().isEmpty()
                            ? initialiseEmptyCluster()
                            : assignClusterId(List.of()).thenApply(won -> false));
        });
    }

    private CompletableFuture<Boolean> initialiseEmptyCluster() {
        TokenRecord record = givenToken.map(this::permanentToken).orElseGet(this::temporaryToken);
        return assignClusterId(List.of(
                        Operation.Put.of(record.key(), record.value()),
                        audit(record, "bootstrap"),
                        StoredLevel.put(StoredLevel.MIGRATED),
                        SwitchedKeysStep.markDone()))
                .thenApply(won -> {
                    if (!won && givenToken.isEmpty()) removeToken();
                    return won;
                });
    }

    /** Completes with false, and writes nothing, if the cluster already has an id. */
    private CompletableFuture<Boolean> assignClusterId(List<Operation> attached) {
        List<Operation> writes = new ArrayList<>(attached);
        writes.add(0, Operation.Put.of(CLUSTER_ID, Bytes.utf8(UUID.randomUUID().toString())));
        Operation txn = new Operation.Txn(List.of(Compare.absent(CLUSTER_ID)), writes, List.of());
        return keyspace.write(new Command.Mutate(null, txn)).thenApply(ClusterBootstrap::succeeded);
    }

    /**
     * Writes a temporary administrator token if no valid one exists. The operator's token is never registered again, because it may
     * have been revoked.
     */
    public CompletableFuture<Void> ensureAdministrator(Executor workers) {
        return CompletableFuture.supplyAsync(this::hasAdministrator, workers)
                .thenCompose(valid -> valid ? CompletableFuture.completedFuture(null) : addAdministrator("bootstrap"));
    }

    private boolean hasAdministrator() {
        AtomicBoolean valid = new AtomicBoolean();
        new KeyspaceClient(keyspace)
                .each(KeyRange.prefix(TokenRecord.folder()), Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, stored -> {
                    TokenRecord token = TokenRecord.of(stored.key(), stored.value());
                    if (token.isAdministratorToken() && !token.isExpired(clock.millis())) valid.set(true);
                });
        return valid.get();
    }

    /**
     * Writes a temporary administrator token, although others may be valid. Without a majority, the token file is left as it is.
     *
     * @param author the name in the audit record
     */
    CompletableFuture<Void> recoverAdministrator(String author) {
        return read(KeyRange.key(CLUSTER_ID)).thenCompose(reachable -> addAdministrator(author));
    }

    private CompletableFuture<Void> addAdministrator(String author) {
        TokenRecord record = temporaryToken();
        Operation both = new Operation.Txn(
                List.of(), List.of(Operation.Put.of(record.key(), record.value()), audit(record, author)), List.of());
        return keyspace.write(new Command.Mutate(null, both)).thenAccept(KeyspaceClient::present);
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

    /** Stores this node's addresses unless they are current, and completes when they are committed. */
    public CompletableFuture<Void> announce(Member self) {
        return read(KeyRange.key(Member.key(self.id()))).thenCompose(found -> {
            if (found.keyValues().stream().anyMatch(kv -> kv.value().equals(self.value())))
                return CompletableFuture.completedFuture(null);
            Operation put = Operation.Put.of(Member.key(self.id()), self.value());
            return keyspace.write(new Command.Mutate(null, put)).thenApply(done -> null);
        });
    }

    private CompletableFuture<OperationResult.Range> read(KeyRange range) {
        return keyspace.read(Operation.Range.of(range), ReadLevel.LINEARIZABLE)
                .thenApply(done -> (OperationResult.Range) Objects.requireNonNull(done.result()));
    }

    private static boolean succeeded(CommandResult done) {
        return done.result() instanceof OperationResult.Txn txn && txn.succeeded();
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
