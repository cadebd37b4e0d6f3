package dev.attune.services.auth;

import dev.attune.api.health.Finding;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    // Instances whose token file was replaced are back by then.
    private static final long RECONNECT_MILLIS = 25_000;
    // A revocation may be meant to shut the application out.
    private static final long REVOKED_MILLIS = Duration.ofHours(1).toMillis();
    // A person gives up sooner than a program.
    private static final int ATTEMPTS_MIN = 5;
    private static final String RENEW =
            "Create a token with attune token create, and put it into the clients' token file.";

    private final KeyspaceClient store;
    private final RefusedTokens refused;
    private final Supplier<Set<TokenUse>> connected;

    /** @param awaited whether the application has yet to connect with another token */
    record CutOff(TokenUse use, long timeMillis, boolean awaited) {}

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
                CUT_OFF.start().concat(Bytes.utf8(use.address())),
                Records.write(new CutOff(use, nowMillis, !use.follower())));
        store.run(new Operation.Txn(List.of(), List.of(put), List.of()));
    }

    /** Notes the applications that have connected to this node with another token. */
    public void recordReturns() {
        List<KeyValue> awaited = store.range(CUT_OFF, ReadLevel.STALE).stream()
                .filter(each -> decode(each).awaited)
                .toList();
        if (awaited.isEmpty()) return;
        Map<String, List<TokenUse>> present = connected.get().stream()
                .filter(use -> !use.follower())
                .collect(Collectors.groupingBy(TokenUse::address));
        for (KeyValue each : awaited) {
            CutOff cut = decode(each);
            if (present.getOrDefault(cut.use.address(), List.of()).stream()
                    .anyMatch(use -> !use.tokenId().equals(cut.use.tokenId())))
                writeIfUnchanged(
                        each, Operation.Put.of(each.key(), Records.write(new CutOff(cut.use, cut.timeMillis, false))));
        }
    }

    /** Deletes the stored uses whose retention is over. */
    public void trim(long nowMillis) {
        for (KeyValue each : store.range(CUT_OFF, ReadLevel.STALE))
            if (nowMillis - decode(each).timeMillis > RETENTION_MILLIS)
                writeIfUnchanged(each, Operation.Delete.of(each.key()));
    }

    private void writeIfUnchanged(KeyValue stored, Operation write) {
        store.run(new Operation.Txn(
                List.of(Compare.modRevisionIs(stored.key(), stored.modRevision())), List.of(write), List.of()));
    }

    private static CutOff decode(KeyValue stored) {
        return Records.read(stored.value(), CutOff.class);
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        List<CutOff> stored = store.range(CUT_OFF, ReadLevel.STALE).stream()
                .map(TokenProblems::decode)
                .toList();
        List<TokenUse> cutOff = stored.stream().map(CutOff::use).toList();
        refused.watch(cutOff.stream()
                .collect(Collectors.toMap(TokenUse::tokenId, TokenUse::tokenName, (first, same) -> first)));
        List<OpenProblem> found = new ArrayList<>();
        for (RefusedTokens.Attempts each : refused.listCurrent(nowMillis)) found.addAll(describeRefusals(each, cutOff));
        for (CutOff each : stored) findAbsent(each, nowMillis).ifPresent(found::add);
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

    /** An agent exits when it is refused, so the end of the attempts does not show that the application has recovered. */
    private Optional<OpenProblem> findAbsent(CutOff cut, long nowMillis) {
        long ageMillis = nowMillis - cut.timeMillis;
        if (!cut.awaited || ageMillis < RECONNECT_MILLIS) return Optional.empty();
        long expiredMillis = readToken(cut.use).map(TokenRecord::expiresMillis).orElse(0L);
        return expiredMillis == 0 && ageMillis > REVOKED_MILLIS
                ? Optional.empty()
                : Optional.of(describe(cut.use, expiredMillis));
    }

    private static List<OpenProblem> describeRefusals(RefusedTokens.Attempts attempts, List<TokenUse> cutOff) {
        List<OpenProblem> named = cutOff.stream()
                .filter(use -> use.tokenId().equals(attempts.tokenId()))
                .map(use -> describe(use, attempts.expiredMillis()))
                .toList();
        if (!named.isEmpty() || attempts.count() < ATTEMPTS_MIN) return named;
        String cause = describeCause(attempts.tokenName(), attempts.expiredMillis());
        return List.of(new OpenProblem(
                ProblemScope.ADMINISTRATORS,
                Finding.problem(REFUSED, attempts.tokenId(), "Clients keep being refused: " + cause + ".", RENEW)));
    }

    private static OpenProblem describe(TokenUse use, long expiredMillis) {
        String what = "Instances of " + use.address() + " are refused and get no updates: "
                + describeCause(use.tokenName(), expiredMillis) + ".";
        return new OpenProblem(use.scope(), Finding.problem(REFUSED, use.address(), what, RENEW));
    }

    private static String describeCause(String token, long expiredMillis) {
        return expiredMillis == 0
                ? "their token " + token + " was revoked"
                : "their token " + token + " expired at " + format(expiredMillis);
    }

    private Optional<TokenRecord> readToken(TokenUse use) {
        return TokenRecord.find(store, use.tokenId(), ReadLevel.STALE);
    }

    private static String format(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
