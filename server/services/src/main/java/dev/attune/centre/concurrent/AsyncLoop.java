package dev.attune.centre.concurrent;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Runs asynchronous steps in order. Each starts on the executor, so a long loop neither deepens the stack nor holds a thread. */
public record AsyncLoop(Executor executor) {
    /** Completes with the results in the order of the items, or with the first failure. */
    public <T, R> CompletableFuture<List<R>> map(List<T> items, Function<T, CompletableFuture<R>> step) {
        List<R> results = new ArrayList<>();
        CompletableFuture<Void> chain = completedFuture(null);
        for (T item : items)
            chain = chain.thenComposeAsync(done -> step.apply(item), executor).thenAccept(results::add);
        return chain.thenApply(done -> results);
    }
}
