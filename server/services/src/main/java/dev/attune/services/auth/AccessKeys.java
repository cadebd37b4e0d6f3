package dev.attune.services.auth;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.api.health.Finding;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.files.secrets.Secrets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The secrets with which an application's clients sign requests. An application that has an access key refuses unsigned
 * requests in that key's environment. Thread-safe. {@link #keep} blocks, so call it on a worker thread; {@link #signer} is asynchronous.
 */
public final class AccessKeys {
    // An encrypted value is bound to a file address.
    private static final String EVERYWHERE = "all";
    private static final String FILE = "access-key.txt";
    private static final int SECRET_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final KeyspaceClient reads;
    private final Secrets secrets;
    private final TokenService tokens;

    public AccessKeys(KeyspaceClient reads, Secrets secrets, TokenService tokens) {
        this.reads = reads;
        this.secrets = secrets;
        this.tokens = tokens;
    }

    /**
     * Creates a token and an access key that has its permissions. The token's own secret is discarded, so the key can only sign.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} if this node has no encryption key; no token is created then
     */
    public TokenService.Created keep(
            Principal caller, String environment, String application, Supplier<TokenService.Created> create) {
        caller.require(Permission.ADMIN);
        byte[] bits = new byte[SECRET_BYTES];
        random.nextBytes(bits);
        String secret = HexFormat.of().formatHex(bits);
        SigningKey key = new SigningKey(application, secrets.sealed(toAddress(application), secret), environment);
        TokenRecord token = create.get().record();
        Operation put = Operation.Put.of(SigningKey.key(token.id()), key.encode());
        reads.run(new Operation.Txn(List.of(), List.of(put), List.of()));
        return new TokenService.Created(secret, token);
    }

    /**
     * Completes with the principal that signed a request; empty if the application has no access keys in the environment, and so needs no
     * signature. Fails with {@code UNAUTHENTICATED} if none of its keys signed the request, or that key is no longer
     * valid.
     *
     * @param signed whether the request was signed with this secret
     */
    public CompletableFuture<Optional<Principal>> signer(
            String environment, String application, Predicate<String> signed) {
        return reads.async().range(SigningKey.all(), ReadLevel.STALE).thenCompose(all -> {
            boolean any = false;
            for (KeyValue each : all) {
                SigningKey key = SigningKey.decode(each.value());
                if (!key.application().equals(application)
                        || !environment.equals(Objects.requireNonNullElse(key.environment(), environment))) continue;
                any = true;
                if (signed.test(secrets.reveal(toAddress(application), key.sealed(), null)))
                    return tokens.holder(SigningKey.toTokenId(each.key())).thenApply(Optional::of);
            }
            if (any)
                throw new AttuneException(
                        ErrorCode.UNAUTHENTICATED,
                        "Unauthorized: application " + application + " has access keys, and none of them signed this.");
            return CompletableFuture.completedFuture(Optional.empty());
        });
    }

    /** Returns the source that names the keys of earlier versions. */
    public static ProblemSource createProblemSource(KeyspaceClient store) {
        return now -> store.range(SigningKey.all(), ReadLevel.STALE).stream()
                .filter(each -> SigningKey.decode(each.value()).environment() == null)
                .map(each -> describeUnlimited(
                        SigningKey.toTokenId(each.key()),
                        SigningKey.decode(each.value()).application()))
                .toList();
    }

    private static OpenProblem describeUnlimited(String id, String application) {
        return new OpenProblem(
                ProblemScope.ADMINISTRATORS,
                Finding.advice(
                        "apollo-key-unlimited",
                        id,
                        "The Apollo access key " + id + " of " + application
                                + " is not limited to one environment, and also works as a token.",
                        "Give its clients a key of attune token create --apollo-key ENV/" + application
                                + ", then run: attune token revoke " + id));
    }

    private static Coordinate toAddress(String application) {
        return new Coordinate(EVERYWHERE, application, Coordinate.DEFAULT_CLUSTER, FILE);
    }
}
