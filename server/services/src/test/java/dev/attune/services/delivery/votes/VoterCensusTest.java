package dev.attune.services.delivery.votes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.instance.InstanceScope;
import dev.attune.model.Bytes;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.services.delivery.votes.VoterCensus.Count;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** The node n1 asks n2. The test delivers the responses, and runs the tasks. */
final class VoterCensusTest implements VoterCensus.Members {
    private static final InstanceScope ORDERS = new InstanceScope("prod", "orders");
    private static final Count NOBODY = new Count(Set.of(), Set.of());
    private static final Count SILENT = new Count(Set.of(), Set.of("n2"));
    private static final VoterRoster UNANNOUNCED = new VoterRoster(Map.of(), Set.of(), Set.of(), Set.of());

    private final Set<InstanceScope> voters = new HashSet<>();
    private final Queue<Runnable> responses = new ConcurrentLinkedQueue<>();
    private final LinkedBlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private long now;
    private final VoterCensus here = new VoterCensus("n1", this, any -> false, tasks::add, () -> now);
    private final VoterCensus there = new VoterCensus("n2", this, voters::contains, tasks::add, () -> now);

    @Override
    public Set<String> listAsked() {
        return Set.of("n1", "n2");
    }

    @Override
    public CompletableFuture<Bytes> callCensus(String member, Bytes request) {
        Bytes response = there.respond(request);
        CompletableFuture<Bytes> result = new CompletableFuture<>();
        responses.add(() -> result.complete(response));
        return result;
    }

    @Test
    void writesDuringAQuery_shareTheNext_inTheirOrder() throws InterruptedException {
        List<Count> results = new ArrayList<>();
        var unused = here.count(ORDERS).thenAccept(results::add);
        tasks.take().run();
        voters.add(ORDERS);
        unused = here.count(ORDERS).thenAccept(results::add);
        unused = here.count(new InstanceScope("prod", "billing")).thenAccept(results::add);

        for (int query = 0; query < 2; query++) {
            responses.remove().run();
            tasks.take().run();
        }

        assertThat(results).containsExactly(NOBODY, new Count(Set.of("n2"), Set.of()), NOBODY);
        assertThat(responses).isEmpty();
    }

    @Test
    void silentMember_isNamedWithoutFurtherQueries_untilItResponds() throws InterruptedException {
        assertThat(countWithoutResponse()).isEqualTo(SILENT);
        int calls = responses.size();
        assertThat(countWithoutResponse()).isEqualTo(SILENT);
        assertThat(responses).hasSize(calls);
        assertThat(here.complete(UNANNOUNCED).down()).containsExactly("n2");

        responses.remove().run();

        assertThat(here.complete(UNANNOUNCED))
                .isEqualTo(new VoterRoster(Map.of("n2", Set.of()), Set.of(), Set.of(), Set.of()));
    }

    @Test
    void stoppedMember_isNamedOnlyIfItDoesNotReturn() throws InterruptedException {
        here.recordSilence("n2");
        here.tick();
        here.recordStop("n2");
        responses.remove().run();
        assertThat(countWithoutResponse()).isEqualTo(NOBODY);
        assertThat(here.complete(UNANNOUNCED)).isEqualTo(UNANNOUNCED);

        now += MemberLiveness.STOP_NANOS;

        assertThat(countWithoutResponse()).isEqualTo(SILENT);
    }

    @Test
    void restartedMember_isAskedAgain() {
        here.recordStop("n2");
        here.tick();
        responses.remove().run();
        assertThat(here.complete(UNANNOUNCED).nodes()).containsKey("n2");
    }

    private Count countWithoutResponse() throws InterruptedException {
        CompletableFuture<Count> result = here.count(ORDERS);
        while (!result.isDone()) tasks.take().run();
        return result.join();
    }
}
