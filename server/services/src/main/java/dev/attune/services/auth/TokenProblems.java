package dev.attune.services.auth;

import dev.attune.api.health.Finding;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.problems.OpenProblem;
import dev.attune.services.problems.ProblemScope;
import dev.attune.services.problems.ProblemSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the applications that this node refuses because of their token, or soon will. A refused client has not yet said who it is. So the
 * node that disconnects an instance stores its {@link TokenUse}, one for each application. Thread-safe; blocks.
 */
public final class TokenProblems implements ProblemSource {
    /** The code of the problem of refused clients. */
    public static final String REFUSED = "clients-refused";

    private static final KeyRange CUT_OFF = KeyRange.prefix(SystemKeys.of("token-cut-off/"));
    private static final long SOON_MILLIS = Duration.ofDays(7).toMillis();
    private static final long SHORT_LIVED_MILLIS = Duration.ofDays(1).toMillis();
    private static final long RETENTION_MILLIS = Duration.ofDays(90).toMillis();
    // A person gives up sooner than a program.
    private static final int ATTEMPTS_MIN = 5;
    private static final String RENEW =
            "Create a token with attune token create, and put it into the clients' token file.";

    private final KeyspaceClient store;
    private final RefusedTokens refused;
    private final Supplier<Set<TokenUse>> connected;

    record CutOff(TokenUse use, long timeMillis) {}

    public TokenProblems(KeyspaceClient store, RefusedTokens refused, Supplier<Set<TokenUse>> connected) {
        this.store = store;
        this.refused = refused;
        this.connected = connected;
    }

    /** Stores the use of an instance that has just left, if its token has expired or was revoked. */
    public void recordDeparture(TokenUse use, long nowMillis) {
        if (!TokenService.isId(use.tokenId())) return;
        if (readToken(use)
                .filter(token -> token.isOfLogin() || !token.isExpired(nowMillis))
                .isPresent()) return;
        Operation put = Operation.Put.of(
                CUT_OFF.start().concat(Bytes.utf8(use.address())), Records.write(new CutOff(use, nowMillis)));
        store.run(new Operation.Txn(List.of(), List.of(put), List.of()));
    }

    /** Deletes the stored uses whose retention is over. */
    public void trim(long nowMillis) {
        for (KeyValue each : store.range(CUT_OFF, ReadLevel.STALE))
            if (nowMillis - Records.read(each.value(), CutOff.class).timeMillis > RETENTION_MILLIS)
                store.run(new Operation.Txn(
                        List.of(Compare.modRevisionIs(each.key(), each.modRevision())),
                        List.of(Operation.Delete.of(each.key())),
                        List.of()));
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        List<TokenUse> cutOff = store.range(CUT_OFF, ReadLevel.STALE).stream()
                .map(each -> Records.read(each.value(), CutOff.class).use)
                .toList();
        refused.watch(cutOff.stream()
                .collect(Collectors.toMap(TokenUse::tokenId, TokenUse::tokenName, (first, same) -> first)));
        List<OpenProblem> found = new ArrayList<>();
        for (RefusedTokens.Attempts each : refused.listCurrent(nowMillis)) found.addAll(describeRefusals(each, cutOff));
        for (TokenUse use : connected.get())
            readToken(use)
                    .filter(token -> token.expiresMillis() - token.createdMillis() > SHORT_LIVED_MILLIS
                            && token.isExpired(nowMillis + SOON_MILLIS))
                    .ifPresent(token -> found.add(new OpenProblem(
                            use.scope(),
                            Finding.problem(
                                    "token-in-use-expires",
                                    use.address(),
                                    "Instances of " + use.address() + " use the token " + token.name()
                                            + ", which expires at " + format(token.expiresMillis()) + ".",
                                    "Put a new token into their token file, then run: attune token revoke "
                                            + token.id()))));
        return found;
    }

    private static List<OpenProblem> describeRefusals(RefusedTokens.Attempts attempts, List<TokenUse> cutOff) {
        String cause = attempts.expiredMillis() == 0
                ? "their token " + attempts.tokenName() + " was revoked"
                : "their token " + attempts.tokenName() + " expired at " + format(attempts.expiredMillis());
        List<OpenProblem> named = cutOff.stream()
                .filter(use -> use.tokenId().equals(attempts.tokenId()))
                .map(use -> new OpenProblem(
                        use.scope(),
                        Finding.problem(
                                REFUSED,
                                use.address(),
                                "Instances of " + use.address() + " are refused and get no updates: " + cause + ".",
                                RENEW)))
                .toList();
        if (!named.isEmpty() || attempts.count() < ATTEMPTS_MIN) return named;
        return List.of(new OpenProblem(
                ProblemScope.ADMINISTRATORS,
                Finding.problem(REFUSED, attempts.tokenId(), "Clients keep being refused: " + cause + ".", RENEW)));
    }

    private Optional<TokenRecord> readToken(TokenUse use) {
        if (!TokenService.isId(use.tokenId())) return Optional.empty();
        return store.range(KeyRange.prefix(TokenRecord.keyOfHash(use.tokenId())), ReadLevel.STALE).stream()
                .findFirst()
                .map(each -> TokenRecord.of(each.key(), each.value()));
    }

    private static String format(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
