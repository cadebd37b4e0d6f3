package dev.attune.services.base.concurrent;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Lets blocking code wait for work that runs elsewhere. */
public final class BlockingCalls {
    private BlockingCalls() {}

    /** Runs a long computation on platform threads, because a virtual thread is not time-sliced. */
    public static <T> T runOn(Executor workers, Supplier<T> work) {
        return Futures.await(CompletableFuture.supplyAsync(work, workers));
    }

    /** Calls all nodes at once, and returns their responses in order. Leaves out the calls that fail. */
    public static <K, V> Map<K, V> gather(Collection<K> nodes, Function<K, CompletableFuture<V>> call) {
        Map<K, CompletableFuture<V>> calls = new LinkedHashMap<>();
        nodes.forEach(each -> calls.put(each, call.apply(each)));
        Map<K, V> responses = new LinkedHashMap<>();
        calls.forEach((node, each) -> {
            if (Futures.await(each.handle((_, failure) -> failure == null))) responses.put(node, each.resultNow());
        });
        return responses;
    }
}
