package dev.attune.facades.nacos;

import dev.attune.access.Principal;
import dev.attune.facades.ListedInstance;
import dev.attune.facades.PollingInstances;
import dev.attune.http.memory.HeapSizes;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The long polls of Nacos 1.x clients. A poll completes when the state of all its configurations is known and one
 * differs from the client's, or when one changes later, or on timeout. A waiting poll needs no thread. Thread-safe.
 */
final class LongPolls {
    /** The time to load the current state, after which the response says that nothing changed. */
    private static final Duration LOAD_TIMEOUT = Duration.ofSeconds(5);
    // In addition to the subscription, which a file that the caller may not read does not have.
    private static final long LISTEN_BYTES = 384;

    private final ConfigWatcher listening;
    private final NacosAddressMapper places;
    private final PollingInstances clients;
    private final MemoryPool memory;

    LongPolls(ConfigWatcher listening, NacosAddressMapper places, PollingInstances clients, MemoryPool memory) {
        this.listening = listening;
        this.places = places;
        this.clients = clients;
        this.memory = memory;
    }

    /**
     * Completes with the configurations that differ, or with an empty list on timeout.
     *
     * @param peer the address that the request comes from
     * @param has the MD5 of the client's content, by configuration
     * @param hold how long to wait for a change; zero to report only the current state
     */
    CompletableFuture<List<ConfigKey>> ask(
            Principal caller, NacosCaller client, String peer, Map<ConfigKey, String> has, Duration hold) {
        if (has.isEmpty()) return CompletableFuture.completedFuture(List.of());
        Poll poll = new Poll(!hold.isZero(), has.size());
        List<Runnable> open = new ArrayList<>();
        Set<ListedInstance> polling = new LinkedHashSet<>();
        open.add(memory.reserve(has.size() * LISTEN_BYTES + HeapSizes.estimate(has.values()))::close);
        ServiceName service = ServiceName.of(client, has.keySet());
        try {
            has.forEach((key, md5) -> {
                Coordinate file = places.file(key);
                ListedInstance listed = clients.recordPoll(caller, service.assignTo(client.instance(file)), peer);
                polling.add(listed);
                PolledConfig one = new PolledConfig(poll, key, md5, file.file(), listed);
                try {
                    open.add(listening.watch(caller, file, client, one));
                } catch (AttuneException e) {
                    // What the caller may not see looks as if it did not exist.
                    if (e.code() != ErrorCode.NOT_FOUND) throw e;
                    one.serves(NacosConfig.NOTHING);
                }
            });
        } catch (RuntimeException e) {
            open.forEach(Runnable::run);
            throw e;
        }
        polling.forEach(each -> clients.recordLongPoll(each, poll.answer));
        Duration atMost = hold.isZero() ? LOAD_TIMEOUT : hold;
        poll.answer
                .completeOnTimeout(List.of(), atMost.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((done, failure) -> open.forEach(Runnable::run));
        return poll.answer;
    }

    /** One waiting request. */
    private static final class Poll {
        final CompletableFuture<List<ConfigKey>> answer = new CompletableFuture<>();
        private final boolean parks;
        private final Set<ConfigKey> changed = new LinkedHashSet<>();
        private int unknown;

        Poll(boolean parks, int unknown) {
            this.parks = parks;
            this.unknown = unknown;
        }

        synchronized void record(ConfigKey key, boolean first, boolean differs) {
            if (first) unknown--;
            if (differs) changed.add(key);
            else changed.remove(key);
            if (unknown == 0 && (!changed.isEmpty() || !parks)) answer.complete(List.copyOf(changed));
        }
    }

    /** One configuration in a poll. */
    private static final class PolledConfig implements ConfigWatcher.Listener {
        private final Poll poll;
        private final ConfigKey key;
        private final String has;
        private final String file;
        private final ListedInstance client;
        private boolean known;

        PolledConfig(Poll poll, ConfigKey key, String has, String file, ListedInstance client) {
            this.poll = poll;
            this.key = key;
            this.has = has;
            this.file = file;
            this.client = client;
        }

        @Override
        public void serves(Optional<NacosConfig> config, ConfigUpdate update) {
            client.recordDelivery(config.map(each -> each.file().file()).orElse(file), update);
            serves(config.map(NacosConfig::md5).orElse(NacosConfig.NOTHING));
        }

        void serves(String md5) {
            boolean first = !known;
            known = true;
            poll.record(key, first, first ? !NacosConfig.isKnown(md5, has) : !md5.equals(has));
        }

        @Override
        public void ended(AttuneException why) {
            poll.answer.completeExceptionally(why);
        }
    }
}
