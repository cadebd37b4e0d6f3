package dev.attune.services.instances.subscribe;

import dev.attune.http.Problems;
import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.instances.subscribe.cache.FileCache;
import dev.attune.services.instances.subscribe.cache.ParsedRelease;
import dev.attune.services.instances.subscribe.cache.ReleaseSizes;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Refuses new subscribers of one large application by stored sizes, before they wait for its files. Thread-safe; never blocks. */
final class SubscriptionAdmission {
    // One large file is enough for a read to wait for a large-work thread.
    private static final long SLOW_BYTES = (long) LargeWork.BYTES * MemoryBudget.PARSE_WEIGHT;

    private final ReleaseSizes sizes;
    private final FileCache cache;
    private final MemoryPool responses;
    private final KeyRange pointers;
    private final CompletableFuture<Long> initialBytes;

    SubscriptionAdmission(ReleaseSizes sizes, FileCache cache, MemoryPool responses, KeyRange pointers) {
        this.responses = responses;
        this.sizes = sizes;
        this.cache = cache;
        this.pointers = pointers;
        // The follower reports a state that cannot be read.
        this.initialBytes = sizes.measure(pointers).exceptionally(unreadable -> 0L);
    }

    /** Lets the subscriber join, or ends it with {@code TOO_LARGE} or {@code OVERLOADED}. One that resumes always joins. */
    CompletableFuture<Void> admit(Subscriber subscriber, ApplicationFollower follower) {
        long parsed = follower.parsedBytes();
        subscriber.large = parsed > SLOW_BYTES;
        if (subscriber.resumeAfter > 0 || (parsed > 0 && !cache.isLarge(parsed))) {
            follower.join(subscriber);
            return CompletableFuture.completedFuture(null);
        }
        return initialBytes
                .thenCompose(stored -> check(subscriber, parsed > 0 ? parsed : stored * MemoryBudget.PARSE_WEIGHT))
                .whenComplete((admitted, failure) -> {
                    if (failure != null && Problems.unwrap(failure) instanceof AttuneException known)
                        subscriber.end(known.code(), String.valueOf(known.getMessage()));
                    else if (!subscriber.isClosed()) follower.join(subscriber);
                });
    }

    private CompletableFuture<Void> check(Subscriber subscriber, long parsedBytes) {
        boolean large = cache.isLarge(parsedBytes);
        subscriber.large = large || parsedBytes > SLOW_BYTES;
        if (large && LargeWork.isBacklogged()) throw LargeWork.refusal();
        if (large && responses.hasWaiters()) throw responses.refusal();
        if (cache.permits(parsedBytes * SharedUpdate.TEXT_COPIES / ParsedRelease.TEXT_WEIGHT))
            return CompletableFuture.completedFuture(null);
        return measureView(subscriber)
                .thenAccept(stored ->
                        cache.requireSize(subscriber.instance.application(), SharedUpdate.TEXT_COPIES * stored));
    }

    /** Completes with the stored size of the files that the subscriber gets, without their imports. */
    private CompletableFuture<Long> measureView(Subscriber subscriber) {
        Set<String> found = new HashSet<>();
        CompletableFuture<Long> total = CompletableFuture.completedFuture(0L);
        for (String cluster : subscriber.key.clusters())
            total = total.thenCompose(earlier -> sizes.measure(pointers, (file, pointer) -> {
                        long release = pointer.releaseFor(subscriber.instance);
                        boolean gets = release > 0
                                && file.cluster().equals(cluster)
                                && subscriber.key.sees(file.file())
                                && found.add(file.file());
                        return gets ? Set.of(release) : Set.of();
                    })
                    .thenApply(bytes -> earlier + bytes));
        return total;
    }
}
