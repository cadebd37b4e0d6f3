package dev.attune.services.auth;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.secrets.Secrets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The tokens with which an application's clients sign requests. An application that has an access key refuses unsigned
 * requests. Thread-safe. {@link #keep} blocks, so call it on a worker thread; {@link #signer} is asynchronous.
 */
public final class AccessKeys {
    // An encrypted value is bound to a file address. Access keys are valid in every environment.
    private static final String EVERYWHERE = "all";
    private static final String FILE = "access-key.txt";

    private final KeyspaceClient reads;
    private final Secrets secrets;
    private final TokenService tokens;

    public AccessKeys(KeyspaceClient reads, Secrets secrets, TokenService tokens) {
        this.reads = reads;
        this.secrets = secrets;
        this.tokens = tokens;
    }

    /**
     * Creates a token and stores it as an access key of the application.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} if this node has no encryption key; no token is created then
     */
    public TokenService.Created keep(Principal caller, String application, Supplier<TokenService.Created> create) {
        caller.require(Permission.ADMIN);
        // Check that encryption works first. Otherwise a token would be created that nobody ever receives.
        secrets.sealed(toAddress(application), "");
        TokenService.Created token = create.get();
        SigningKey key = new SigningKey(application, secrets.sealed(toAddress(application), token.token()));
        Operation put = Operation.Put.of(SigningKey.key(token.record().id()), key.encode());
        reads.run(new Operation.Txn(List.of(), List.of(put), List.of()));
        return token;
    }

    /**
     * Completes with the principal that signed a request; empty if the application has no access keys, and so needs no
     * signature. Fails with {@code UNAUTHENTICATED} if none of its keys signed the request, or that key is no longer
     * valid.
     *
     * @param signed whether the request was signed with this token
     */
    public CompletableFuture<Optional<Principal>> signer(String application, Predicate<String> signed) {
        return reads.async().range(SigningKey.all(), ReadLevel.STALE).thenCompose(all -> {
            boolean any = false;
            for (KeyValue each : all) {
                SigningKey key = SigningKey.decode(each.value());
                if (!key.application().equals(application)) continue;
                any = true;
                String token = secrets.reveal(toAddress(application), key.sealed(), null);
                if (signed.test(token))
                    return tokens.authenticate(Optional.of(token)).thenApply(Optional::of);
            }
            if (any)
                throw new AttuneException(
                        ErrorCode.UNAUTHENTICATED,
                        "Unauthorized: application " + application + " has access keys, and none of them signed this.");
            return CompletableFuture.completedFuture(Optional.empty());
        });
    }

    private static Coordinate toAddress(String application) {
        return new Coordinate(EVERYWHERE, application, Coordinate.DEFAULT_CLUSTER, FILE);
    }
}
