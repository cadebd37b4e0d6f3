package dev.attune.services.delivery.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.model.Bytes;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.rollout.write.WriteDecision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Asks the other members whether they have voters, because their announcements come late, and not at all without a leader.
 *
 * <p>One query runs at a time. Writes that arrive meanwhile share the next, since only a query that starts after a write covers it. A member
 * that has failed to respond delays no further write: it is probed in the background until it responds. Thread-safe; never blocks.
 */
public final class VoterCensus {
    private final String self;
    private final Members members;
    private final Predicate<InstanceScope> hasVoters;
    private final Executor executor;
    private final MemberLiveness liveness;
    private final Set<String> probed = ConcurrentHashMap.newKeySet();
    // As of the last tick or query, because listing them takes a lock of the consensus engine.
    private volatile Set<String> known = Set.of();

    // Guarded by this.
    private List<Question> waiting = new ArrayList<>();
    private boolean running;

    /** The members that every checked write asks. Called on any thread; must not block. */
    public interface Members {
        /** Returns their ids, and that of this node if it is a member. */
        Set<String> listAsked();

        /** Calls {@link #respond} on a member. Fails if the member is unreachable. */
        CompletableFuture<Bytes> callCensus(String member, Bytes request);
    }

    /**
     * @param withVoters the members that have a voter of the scope, or expect one back
     * @param silent the members that may have one, because they have not responded
     */
    public record Count(Set<String> withVoters, Set<String> silent) {}

    private record Question(InstanceScope scope, CompletableFuture<Count> result) {}

    /** @param hasVoters whether this node has a voter of a scope */
    public VoterCensus(
            String self,
            Members members,
            Predicate<InstanceScope> hasVoters,
            Executor executor,
            LongSupplier nanoClock) {
        this.self = self;
        this.members = members;
        this.hasVoters = hasVoters;
        this.executor = executor;
        this.liveness = new MemberLiveness(nanoClock);
    }

    /** Asks the other members. Results complete in the order of the calls, and do not fail. */
    public CompletableFuture<Count> count(InstanceScope scope) {
        if (known.size() == 1 && known.contains(self))
            return CompletableFuture.completedFuture(new Count(Set.of(), Set.of()));
        Question question = new Question(scope, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(question);
            if (running) return question.result;
            running = true;
        }
        executor.execute(this::query);
        return question.result;
    }

    /** Adds the members that have announced nothing to a roster. */
    public VoterRoster complete(VoterRoster announced) {
        Map<String, Set<String>> nodes = new HashMap<>(announced.nodes());
        Set<String> down = new HashSet<>(announced.down());
        for (String each : known.isEmpty() ? members.listAsked() : known) {
            if (each.equals(self) || liveness.hasStopped(each)) continue;
            nodes.putIfAbsent(each, Set.of());
            if (liveness.isDown(each)) down.add(each);
        }
        return new VoterRoster(nodes, announced.applications(), announced.unreachable(), down);
    }

    /** Responds to another member with those of its scopes that have voters here. */
    public Bytes respond(Bytes request) {
        return encode(decode(request).stream().filter(hasVoters).toList());
    }

    /** Records that a member has not responded in a vote. */
    public void recordSilence(String member) {
        liveness.recordSilence(member);
        if (known.contains(member)) probe(member);
    }

    /** Records that a member has closed all its clients' connections, and is stopping. */
    public void recordStop(String member) {
        liveness.recordStop(member);
    }

    /** Probes the members that are down. Call it a few times a second. */
    public void tick() {
        known = members.listAsked();
        known.stream().filter(liveness::isDown).forEach(this::probe);
    }

    private void probe(String member) {
        if (!probed.add(member)) return;
        var unused = call(member, Bytes.EMPTY).thenRun(() -> probed.remove(member));
    }

    private void query() {
        List<Question> batch = takeWaiting();
        Bytes request = encode(batch.stream().map(Question::scope).distinct().toList());
        Map<String, CompletableFuture<Optional<Set<InstanceScope>>>> calls = new HashMap<>();
        known = members.listAsked();
        for (String each : known)
            if (!each.equals(self))
                calls.put(
                        each,
                        liveness.isDown(each)
                                ? CompletableFuture.completedFuture(Optional.empty())
                                : call(each, request));
        var unused = CompletableFuture.allOf(calls.values().toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, WriteDecision.UNANNOUNCED_MILLIS, TimeUnit.MILLISECONDS)
                .thenRunAsync(() -> finish(batch, calls), executor);
    }

    private void finish(List<Question> batch, Map<String, CompletableFuture<Optional<Set<InstanceScope>>>> calls) {
        Set<String> silent = new HashSet<>();
        Map<InstanceScope, Set<String>> found = new HashMap<>();
        calls.forEach((member, call) -> {
            if (!call.isDone()) recordSilence(member);
            Optional<Set<InstanceScope>> scopes = call.getNow(Optional.empty());
            if (scopes.isEmpty() && !liveness.hasStopped(member)) silent.add(member);
            for (InstanceScope each : scopes.orElse(Set.of()))
                found.computeIfAbsent(each, none -> new HashSet<>()).add(member);
        });
        for (Question each : batch) each.result.complete(new Count(found.getOrDefault(each.scope, Set.of()), silent));
        synchronized (this) {
            running = !waiting.isEmpty();
            if (!running) return;
        }
        query();
    }

    private synchronized List<Question> takeWaiting() {
        List<Question> batch = waiting;
        waiting = new ArrayList<>();
        return batch;
    }

    /** The result is empty if the call fails. */
    private CompletableFuture<Optional<Set<InstanceScope>>> call(String member, Bytes request) {
        Runnable responded = liveness.expectResponse(member);
        return members.callCensus(member, request)
                .thenApply(VoterCensus::decode)
                .handle((scopes, failure) -> {
                    if (failure == null) responded.run();
                    else liveness.recordSilence(member);
                    return Optional.ofNullable(scopes);
                });
    }

    private static Bytes encode(List<InstanceScope> scopes) {
        Encoder out = new Encoder();
        for (InstanceScope each : scopes) out.text(each.environment()).text(each.application());
        return out.toBytes();
    }

    private static Set<InstanceScope> decode(Bytes message) {
        Set<InstanceScope> scopes = new HashSet<>();
        Decoder in = new Decoder(message);
        while (in.remaining() > 0) scopes.add(new InstanceScope(in.text(), in.text()));
        return scopes;
    }
}
