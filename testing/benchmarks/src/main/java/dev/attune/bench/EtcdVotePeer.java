package dev.attune.bench;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The vote that a team would build on etcd. A write puts a proposal, waits for each watcher's vote, puts the value, and waits for each
 * watcher's receipt. It parses nothing, and stores no history or audit record. Each key must have only one writer.
 */
final class EtcdVotePeer extends EtcdPeer {
    private record Responses(AtomicInteger missing, CompletableFuture<Void> all) {}

    private final String id = UUID.randomUUID().toString();
    private final Map<String, Integer> voters;
    private final Map<String, Responses> awaited = new ConcurrentHashMap<>();

    /** @param voters the number of watchers of each key, which all peers of a cluster share */
    EtcdVotePeer(List<String> endpoints, Map<String, Integer> voters) {
        super(endpoints);
        this.voters = voters;
    }

    @Override
    public CompletableFuture<?> put(String key, byte[] value) {
        return putAndAwait(key, "proposal", value).thenCompose(voted -> putAndAwait(key, "value", value));
    }

    private CompletableFuture<Void> putAndAwait(String key, String step, byte[] value) {
        int count = voters.getOrDefault(key, 0);
        Responses responses = new Responses(new AtomicInteger(count), new CompletableFuture<>());
        if (count == 0) responses.all().complete(null);
        if (awaited.put(key, responses) == null)
            watchPrefix("response/" + key + "/", response -> count(key), error -> fail(key, error));
        return super.put(key + "/" + step, value).thenCompose(stored -> responses.all());
    }

    private void count(String key) {
        Responses responses = awaited.get(key);
        if (responses != null && responses.missing().decrementAndGet() == 0)
            responses.all().complete(null);
    }

    private void fail(String key, Throwable error) {
        Responses responses = awaited.get(key);
        if (responses != null) responses.all().completeExceptionally(error);
    }

    @Override
    public CompletableFuture<Integer> get(String key) {
        return super.get(key + "/value");
    }

    @Override
    public void watch(String key, Consumer<byte[]> changed, Consumer<Throwable> failed) {
        ByteSequence valueKey = bytes(key + "/value");
        watchPrefix(
                key + "/",
                step -> {
                    if (step.getKey().equals(valueKey))
                        changed.accept(step.getValue().getBytes());
                    var unused = super.put("response/" + key + "/" + id, new byte[] {'y', 'e', 's'});
                },
                failed);
        voters.merge(key, 1, Integer::sum);
    }

    /** Returns once the server has created the watch. The client ends it when it is closed. */
    private void watchPrefix(String prefix, Consumer<KeyValue> changed, Consumer<Throwable> failed) {
        CompletableFuture<Void> created = new CompletableFuture<>();
        WatchOption option =
                WatchOption.builder().isPrefix(true).withCreateNotify(true).build();
        var unused = client().getWatchClient()
                .watch(
                        bytes(prefix),
                        option,
                        Watch.listener(
                                response -> {
                                    created.complete(null);
                                    response.getEvents().forEach(event -> changed.accept(event.getKeyValue()));
                                },
                                failed));
        created.orTimeout(ClosedLoopLoad.CALL_SECONDS, TimeUnit.SECONDS).join();
    }
}
