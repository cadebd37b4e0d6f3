package dev.attune.services.instances.subscribe;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.Lookup;
import dev.attune.config.resolve.EffectiveKeys;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Layer;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.instances.subscribe.cache.FileCache;
import dev.attune.services.instances.subscribe.cache.Loaded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Finds the instances that a file affects, directly or through imports. */
public final class ImpactAnalyzer {
    // With many canary rules, every instance can have its own selection.
    private static final int CACHE_BYTES = 2 << 20;

    private static final int GUARANTEED_PERCENT = 25;

    // After parsing this much, a search lets other tasks use its worker.
    private static final int TURN_BYTES = 512 << 10;

    private final Keyspace keyspace;
    private final FileCache cache;
    private final ImportSourceCache sources;
    private final Executor workers;

    public ImpactAnalyzer(Keyspace keyspace, MemoryPool files, Executor workers) {
        this.workers = workers;
        this.keyspace = keyspace;
        this.sources = new ImportSourceCache(keyspace);
        this.cache = new FileCache(files, GUARANTEED_PERCENT);
    }

    /** Completes with the instances that any of these files of one environment would affect. */
    public CompletableFuture<List<InstanceRecord>> findTouched(List<Coordinate> files, List<InstanceRecord> instances) {
        return findTouched(files, 0, instances);
    }

    /** @param rollout the rollout that changes the files; 0 for none. If it edits a canary rule, it affects only some of their readers */
    public CompletableFuture<List<InstanceRecord>> findTouched(
            List<Coordinate> files, long rollout, List<InstanceRecord> instances) {
        Map<String, List<InstanceRecord>> byApplication = new TreeMap<>();
        for (InstanceRecord each : instances)
            byApplication
                    .computeIfAbsent(each.spec().application(), name -> new ArrayList<>())
                    .add(each);
        Search search = new Search(files, rollout);
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (Map.Entry<String, List<InstanceRecord>> each : byApplication.entrySet())
            done = done.thenCompose(previous -> search.visit(each.getKey(), each.getValue()));
        return done.thenApply(last -> search.touched);
    }

    /**
     * A walk over the applications of an environment. Every rollout repeats it each second, so an application that does not use the files
     * must cost neither parsing nor a wait in the workers' queue. Only one step accesses it at a time.
     */
    private final class Search {
        private final List<Coordinate> files;
        private final long rollout;
        private final String environment;
        private final Set<String> owners = new TreeSet<>();
        private final List<InstanceRecord> touched = new ArrayList<>();
        private long revision;
        private long bytesInTurn;

        Search(List<Coordinate> files, long rollout) {
            this.rollout = rollout;
            this.files = files;
            environment = files.get(0).environment();
            files.forEach(each -> owners.add(each.application()));
        }

        CompletableFuture<Void> visit(String application, List<InstanceRecord> instances) {
            ApplicationReader reader = new ApplicationReader(keyspace, cache, environment, application);
            Set<String> flags = files.stream().anyMatch(FlagSources::isShared)
                            && instances.stream()
                                    .anyMatch(each ->
                                            FlagSources.of(each.spec().labels()).shared())
                    ? Set.of(FlagSources.SHARED_APPLICATION)
                    : Set.of();
            // Only the first read asks the leader, which may be far away.
            if (revision == 0)
                return reader.load(flags, Set.of()).thenCompose(read -> evaluate(application, read, instances));
            return sources.isIndependent(environment, application, owners, revision)
                    .thenCompose(independent -> independent && flags.isEmpty()
                            ? CompletableFuture.completedFuture(null)
                            : reader.loadAtLeast(revision, flags)
                                    .thenCompose(read -> evaluate(application, read, instances)));
        }

        private CompletableFuture<Void> evaluate(
                String application, ApplicationReader.Result read, List<InstanceRecord> instances) {
            sources.put(environment, application, read);
            bytesInTurn += read.parsedBytes();
            // Reading an evicted file again blocks, so that must leave the thread that completes reads.
            boolean endsTurn =
                    revision == 0 || bytesInTurn > TURN_BYTES || !Collections.disjoint(read.applications(), owners);
            if (endsTurn) bytesInTurn = 0;
            revision = read.revision();
            return CompletableFuture.runAsync(
                    () -> {
                        touched.addAll(selectTouched(files, rollout, application, read, instances));
                        read.files().forEach(file -> file.releases().values().forEach(Loaded::evict));
                    },
                    cache.executorFor(read.parsedBytes(), endsTurn ? workers : Runnable::run));
        }
    }

    private List<InstanceRecord> selectTouched(
            List<Coordinate> files,
            long rollout,
            String application,
            ApplicationReader.Result read,
            List<InstanceRecord> instances) {
        List<Coordinate> used = files.stream()
                .filter(file -> read.applications().contains(file.application()))
                .toList();
        if (used.isEmpty()) return List.of();
        ApplicationState state = state(used.getFirst().environment(), application, read, cache);
        // Instances with equal lookup parameters get the same files, so each combination is evaluated once.
        Map<LookupKey, Boolean> known = new HashMap<>();
        List<InstanceRecord> touched = new ArrayList<>();
        long knownBytes = 0;
        for (InstanceRecord each : instances) {
            if (rollout != 0 && state.isOutsideRuleEdit(each.spec().toSpec(), rollout)) continue;
            LookupKey lookup = LookupKey.of(state, each);
            if (!known.containsKey(lookup)) knownBytes += lookup.selection().estimateBytes();
            if (known.computeIfAbsent(lookup, same -> used.stream().anyMatch(file -> touches(state, file, lookup))))
                touched.add(each);
            if (knownBytes > CACHE_BYTES) {
                known.clear();
                knownBytes = 0;
            }
        }
        return touched;
    }

    static ApplicationState state(
            String environment, String application, ApplicationReader.Result read, FileCache cache) {
        ApplicationState state = new ApplicationState(environment, application, cache);
        for (ApplicationReader.Found each : read.files())
            if (!each.pointer().served().isEmpty())
                state.put(new ApplicationState.Entry(
                        each.file(), each.pointer().revision(), each.pointer(), new HashMap<>(each.releases())));
        state.advance(read.revision());
        return state;
    }

    /** The parameters that determine an instance's files: its overlays, file names, flags and canary releases. */
    private record LookupKey(
            String cluster, String dataCenter, List<String> files, FlagSources flags, CanarySelection selection) {
        static LookupKey of(ApplicationState state, InstanceRecord instance) {
            InstanceRecord.Spec spec = instance.spec();
            return new LookupKey(
                    spec.cluster(),
                    spec.dataCentre(),
                    instance.files(),
                    FlagSources.of(spec.labels()),
                    state.selection(spec.toSpec()));
        }
    }

    private static boolean touches(ApplicationState state, Coordinate file, LookupKey lookup) {
        ViewKey view = new ViewKey(
                Lookup.order(lookup.cluster, lookup.dataCenter),
                new TreeSet<>(lookup.files),
                Reader.PLAIN,
                lookup.flags);
        Contents contents = state.contents(view, lookup.selection);
        List<String> clusters = view.clusters();
        int position = clusters.indexOf(file.cluster());
        if (position < 0) return false;
        FileName name = new FileName(file.application(), file.file());
        boolean isSharedFlags = lookup.flags.shared() && FlagSources.isShared(file);
        if (isSharedFlags || (file.application().equals(state.application()) && view.sees(file.file()))) {
            // An overlay with higher precedence hides the change.
            int winner = contents.cluster(isSharedFlags ? FlagSources.SHARED_FILE : file.file())
                    .map(clusters::indexOf)
                    .orElse(Integer.MAX_VALUE);
            if (position <= winner) return true;
        }
        for (String each : state.names()) {
            EffectiveKeys effective = view.sees(each) ? contents.effective(each).orElse(null) : null;
            if (effective == null) continue;
            for (Layer layer : effective.layers())
                if (layer.name().equals(name)
                        && position <= clusters.indexOf(layer.file().cluster())) return true;
        }
        return false;
    }
}
