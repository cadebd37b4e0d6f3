package dev.attune.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.consensus.StateMachine.Committed;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.server.state.StateHost;
import dev.attune.store.Command;
import dev.attune.store.CommandCodec;
import dev.attune.store.InMemoryRevisionStore;
import dev.attune.store.Store;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RosterCacheTest {
    private static final InstanceScope ORDERS = new InstanceScope("prod", "orders");
    private static final Bytes SUMMARY = InstanceSummary.key(ORDERS, "n2");

    private final StateHost host = new StateHost(Store.open(new InMemoryRevisionStore()));
    private final RosterCache cache =
            new RosterCache(host, (_, _) -> new VoterRoster(Map.of(), Set.of(), Set.of(), Set.of()));

    @BeforeEach
    void announce() {
        put(SUMMARY);
    }

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void otherWrites_causeNoRead() {
        VoterRoster first = read();

        put(Bytes.utf8("a"));
        put(InstanceSummary.key(new InstanceScope("prod", "billing"), "n2"));

        assertThat(read()).isSameAs(first);
    }

    @Test
    void summariesLeasesAndMembers_takeEffectAtOnce() {
        assertReadAgainAfter(() -> put(SUMMARY));
        assertReadAgainAfter(() -> put(InstanceSummary.nodeKey("n3")));
        assertReadAgainAfter(() -> apply(new Command.Mutate(null, Operation.Delete.of(SUMMARY))));
        assertThat(read()).isNotSameAs(cache.read(ORDERS, Map.of("n2", false)));
    }

    @Test
    void compactedDelete_takesEffect() {
        assertReadAgainAfter(() -> {
            apply(new Command.Mutate(null, Operation.Delete.of(SUMMARY)));
            put(Bytes.utf8("a"));
            apply(new Command.Compact(host.revision()));
        });
    }

    private void assertReadAgainAfter(Runnable change) {
        VoterRoster before = read();
        change.run();
        assertThat(read()).isNotSameAs(before).isSameAs(read());
    }

    private VoterRoster read() {
        return cache.read(ORDERS, Map.of());
    }

    private void put(Bytes key) {
        apply(new Command.Mutate(null, Operation.Put.of(key, Bytes.EMPTY)));
    }

    private void apply(Command command) {
        host.apply(List.of(new Committed(host.appliedIndex() + 1, 1, CommandCodec.encode(command))));
    }
}
