package dev.attune.server.node;

import dev.attune.api.ApiValues;
import dev.attune.api.access.TokenInfo;
import dev.attune.api.health.Finding;
import dev.attune.config.record.Records;
import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.server.api.ClusterJson;
import dev.attune.server.membership.Diagnosis;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.base.cluster.ClusterStatus;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.FirstSeen;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.base.problems.ProblemSources;
import dev.attune.transport.PeerTransport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Diagnoses the members, and gathers the problems that only one of them knows. Blocks until each has responded or timed out. */
final class MemberProblems implements ProblemSource {
    private static final int SERVICE = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    // Longer than the other members take to notice that a node is back.
    private static final long LINK_MILLIS = 30_000;

    private final NodeCore core;
    private final PeerTransport transport;
    private final ProblemSource local;
    private final FirstSeen<String> brokenLinks = new FirstSeen<>();
    private volatile List<String> unreachable = List.of();

    /** @param unreachable the voters that did not respond to this member in its last round */
    record LocalProblems(List<OpenProblem> problems, List<String> unreachable) {}

    MemberProblems(NodeCore core, PeerTransport transport, ProblemSource local, Clock clock) {
        this.core = core;
        this.transport = transport;
        this.local = local;
        // On a stalled disk, the calls of the other nodes must not occupy one thread after another.
        Semaphore calls = new Semaphore(8);
        transport.serve(
                SERVICE,
                (from, message) -> calls.tryAcquire()
                        ? CompletableFuture.supplyAsync(
                                        () -> Records.write(new LocalProblems(local.find(clock.millis()), unreachable))
                                                .unsafeArray(),
                                        core.threads().background())
                                .whenComplete((done, failure) -> calls.release())
                        : CompletableFuture.failedFuture(
                                new AttuneException(ErrorCode.OVERLOADED, "This node is busy.")));
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        ClusterStatus status = core.cluster().status();
        Set<MemberId> others = new TreeSet<>(status.log().membership().keepers());
        others.addAll(status.log().membership().learners());
        others.remove(status.log().self());
        Map<MemberId, CompletableFuture<Optional<LocalProblems>>> calls = new TreeMap<>();
        others.forEach(each -> calls.put(each, query(each)));
        Map<MemberId, MemberHealth> health = core.cluster().health();

        List<OpenProblem> found = new ArrayList<>();
        for (Finding each : Diagnosis.of(
                ClusterJson.toMembers(status, health).members(), readTokens(), Instant.ofEpochMilli(nowMillis)))
            found.add(new OpenProblem(
                    Diagnosis.isAboutTokens(each) ? ProblemScope.ADMINISTRATORS : ProblemScope.CLUSTER, each));

        found.addAll(local.find(nowMillis));
        // An unresponsive member is a problem already.
        calls.keySet().retainAll(health.keySet());
        calls.forEach((member, call) -> found.addAll(
                Futures.await(call).map(LocalProblems::problems).orElseGet(() -> List.of(describeGap(member)))));
        unreachable = status.log().membership().voters().stream()
                .filter(each -> !health.containsKey(each))
                .map(MemberId::value)
                .toList();
        calls.forEach((member, call) -> {
            for (String other :
                    Futures.await(call).map(LocalProblems::unreachable).orElse(List.of()))
                if (health.containsKey(new MemberId(other)))
                    checkLink(member, other, nowMillis).ifPresent(found::add);
        });
        brokenLinks.endRound();
        return found;
    }

    private Optional<OpenProblem> checkLink(MemberId from, String to, long nowMillis) {
        String link = from + " " + to;
        if (nowMillis - brokenLinks.note(link, nowMillis) < LINK_MILLIS) return Optional.empty();
        return Optional.of(new OpenProblem(
                ProblemScope.CLUSTER,
                Finding.problem(
                        "link-broken",
                        link,
                        from + " cannot reach " + to + ", although both are running.",
                        "Check the network and the firewall between their peer ports.")));
    }

    private CompletableFuture<Optional<LocalProblems>> query(MemberId member) {
        return transport
                .call(member, SERVICE, new byte[1], TIMEOUT)
                .thenApply(response -> Optional.of(Records.read(Bytes.wrap(response), LocalProblems.class)))
                .exceptionally(failure -> Optional.empty());
    }

    private static OpenProblem describeGap(MemberId member) {
        return new OpenProblem(
                ProblemScope.CLUSTER,
                Finding.advice(
                        ProblemSources.NOT_CHECKED,
                        member.value(),
                        "The clients and background tasks of " + member + " were not checked.",
                        "It is starting or busy. Check again later."));
    }

    /** Leaves out the grants, which can be large. */
    private List<TokenInfo> readTokens() {
        List<TokenInfo> tokens = new ArrayList<>();
        new KeyspaceClient(core.keyspace())
                .each(KeyRange.prefix(TokenRecord.folder()), Integer.MAX_VALUE, ReadLevel.STALE, stored -> {
                    TokenRecord token = TokenRecord.of(stored.key(), stored.value());
                    if (!token.isOfLogin())
                        tokens.add(new TokenInfo(
                                token.id(),
                                token.name(),
                                token.role().word(),
                                ApiValues.time(token.createdMillis()),
                                ApiValues.timeOrNull(token.expiresMillis()),
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null));
                });
        return tokens;
    }
}
