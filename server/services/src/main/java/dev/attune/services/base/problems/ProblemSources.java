package dev.attune.services.base.problems;

import dev.attune.api.health.Finding;
import dev.attune.services.base.concurrent.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Combines sources, so that one that fails or is slow hides no other. Thread-safe. */
public final class ProblemSources implements ProblemSource {
    /** The code of an entry that says what the list may lack. */
    public static final String NOT_CHECKED = "not-checked";

    private static final int PER_SOURCE_MAX = 500;

    private final Map<String, Search> searches = new ConcurrentSkipListMap<>();
    private final Executor threads;
    private final Duration timeout;

    /** Runs the sources on the calling thread, however long they take. */
    public ProblemSources() {
        this(Runnable::run, Duration.ZERO);
    }

    /** @param timeout how long a round waits for its sources. A slower one continues, and is listed with its previous result */
    public ProblemSources(Executor threads, Duration timeout) {
        this.threads = threads;
        this.timeout = timeout;
    }

    /** @param name what the source checks, such as {@code channels} */
    public void add(String name, ProblemSource source) {
        searches.put(name, new Search(name, source));
    }

    @Override
    public synchronized List<OpenProblem> find(long nowMillis) {
        List<Search> all = List.copyOf(searches.values());
        Futures.await(CompletableFuture.allOf(all.stream()
                        .filter(each -> each.running.isDone())
                        .map(each -> each.start(nowMillis))
                        .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, timeout.toNanos(), TimeUnit.NANOSECONDS));
        return all.stream().flatMap(Search::list).toList();
    }

    private final class Search {
        private final String name;
        private final ProblemSource source;
        private CompletableFuture<?> running = CompletableFuture.allOf();
        private volatile List<OpenProblem> latest = List.of();

        Search(String name, ProblemSource source) {
            this.name = name;
            this.source = source;
        }

        CompletableFuture<?> start(long nowMillis) {
            running = CompletableFuture.runAsync(() -> latest = run(nowMillis), threads);
            return running;
        }

        Stream<OpenProblem> list() {
            if (running.isDone()) return latest.stream();
            return Stream.concat(
                    latest.stream(),
                    Stream.of(advise("The check of " + name + " is still running.", "Check again later.")));
        }

        private List<OpenProblem> run(long nowMillis) {
            try {
                List<OpenProblem> found = new ArrayList<>(source.find(nowMillis));
                found.sort(Comparator.comparing(each -> each.finding().severity()));
                if (found.size() <= PER_SOURCE_MAX) return found;
                OpenProblem rest = advise(
                        "The check of " + name + " has " + (found.size() - PER_SOURCE_MAX) + " more findings.",
                        "Resolve the listed ones first.");
                return Stream.concat(found.stream().limit(PER_SOURCE_MAX), Stream.of(rest))
                        .toList();
            } catch (RuntimeException e) {
                return List.of(new OpenProblem(
                        ProblemScope.CLUSTER,
                        Finding.problem(
                                NOT_CHECKED,
                                name,
                                "The check of " + name + " failed: " + TaskFailures.describe(e),
                                "If this continues, report it as a bug.")));
            }
        }

        private OpenProblem advise(String what, String next) {
            return new OpenProblem(ProblemScope.CLUSTER, Finding.advice(NOT_CHECKED, name, what, next));
        }
    }
}
