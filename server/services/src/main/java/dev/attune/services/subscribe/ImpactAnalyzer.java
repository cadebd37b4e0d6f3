package dev.attune.services.subscribe;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.Lookup;
import dev.attune.config.resolve.EffectiveKeys;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Layer;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.config.Coordinate;
import dev.attune.services.keyspace.Keyspace;
import java.util.ArrayList;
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

    private final Keyspace keyspace;
    private final FileCache cache;
    private final Executor workers;

    public ImpactAnalyzer(Keyspace keyspace, MemoryPool files, Executor workers) {
        this.workers = workers;
        this.keyspace = keyspace;
        this.cache = new FileCache(files, GUARANTEED_PERCENT);
    }

    /** Completes with the instances that any of these files of one environment would affect. */
    public CompletableFuture<List<InstanceRecord>> findTouched(List<Coordinate> files, List<InstanceRecord> instances) {
        Map<String, List<InstanceRecord>> byApplication = new TreeMap<>();
        for (InstanceRecord each : instances)
            byApplication
                    .computeIfAbsent(each.spec().application(), name -> new ArrayList<>())
                    .add(each);
        List<InstanceRecord> touched = new ArrayList<>();
        // Only the first read asks the leader, which may be far away.
        CompletableFuture<Long> revision = CompletableFuture.completedFuture(0L);
        for (Map.Entry<String, List<InstanceRecord>> each : byApplication.entrySet()) {
            ApplicationReader reader =
                    new ApplicationReader(keyspace, cache, files.get(0).environment(), each.getKey());
            revision = revision.thenCompose(
                            known -> known == 0 ? reader.load(Set.of(), Set.of()) : reader.loadAtLeast(known))
                    // Reading an evicted file again blocks, so this must leave the thread that completes reads.
                    .thenCompose(read -> CompletableFuture.supplyAsync(
                            () -> {
                                touched.addAll(selectTouched(files, each.getKey(), read, each.getValue()));
                                read.files()
                                        .forEach(
                                                file -> file.releases().values().forEach(Loaded::evict));
                                return read.revision();
                            },
                            cache.executorFor(read.parsedBytes(), workers)));
        }
        return revision.thenApply(last -> touched);
    }

    private List<InstanceRecord> selectTouched(
            List<Coordinate> files, String application, ApplicationReader.Result read, List<InstanceRecord> instances) {
        List<Coordinate> used = files.stream()
                .filter(file -> read.applications().contains(file.application()))
                .toList();
        if (used.isEmpty()) return List.of();
        ApplicationState state = state(application, read, cache);
        // Instances with equal lookup parameters get the same files, so each combination is evaluated once.
        Map<LookupKey, Boolean> known = new HashMap<>();
        List<InstanceRecord> touched = new ArrayList<>();
        long knownBytes = 0;
        for (InstanceRecord each : instances) {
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

    static ApplicationState state(String application, ApplicationReader.Result read, FileCache cache) {
        ApplicationState state = new ApplicationState(application, cache);
        for (ApplicationReader.Found each : read.files())
            if (!each.pointer().served().isEmpty())
                state.put(new ApplicationState.Entry(
                        each.file(), each.pointer().revision(), each.pointer(), new HashMap<>(each.releases())));
        state.advance(read.revision());
        return state;
    }

    /** The parameters that determine an instance's files: its overlays, file names and canary releases. */
    private record LookupKey(String cluster, String dataCenter, List<String> files, CanarySelection selection) {
        static LookupKey of(ApplicationState state, InstanceRecord instance) {
            InstanceRecord.Spec spec = instance.spec();
            return new LookupKey(spec.cluster(), spec.dataCentre(), instance.files(), state.selection(spec.toSpec()));
        }
    }

    private static boolean touches(ApplicationState state, Coordinate file, LookupKey lookup) {
        ViewKey view = new ViewKey(Lookup.order(lookup.cluster, lookup.dataCenter), new TreeSet<>(lookup.files));
        Contents contents = state.contents(view, lookup.selection);
        List<String> clusters = view.clusters();
        int position = clusters.indexOf(file.cluster());
        if (position < 0) return false;
        FileName name = new FileName(file.application(), file.file());
        if (file.application().equals(state.application()) && view.sees(file.file())) {
            // An overlay with higher precedence hides the change.
            int winner = contents.cluster(file.file()).map(clusters::indexOf).orElse(Integer.MAX_VALUE);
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
