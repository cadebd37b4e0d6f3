package dev.attune.centre.instances;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.centre.files.FileListing;
import dev.attune.centre.files.FileService;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.centre.subscribe.ImpactAnalyzer;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The connected instances for callers: what they may not see is refused at once or left out. Callable from any thread;
 * never blocks.
 */
public final class InstanceService {
    /** Different reasons that an outcome names. */
    private static final int REASONS_MAX = 5;

    private final Instances instances;
    private final ImpactAnalyzer reach;
    private final FileService files;

    public InstanceService(Instances instances, ImpactAnalyzer reach, FileService files) {
        this.instances = instances;
        this.reach = reach;
        this.files = files;
    }

    /** Those of an application, with what each did with the files that the caller may see. */
    public CompletableFuture<List<InstanceRecord>> list(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, "");
        Predicate<String> seen = file -> caller.rights().allows(Verb.READ, environment, application, file);
        return instances
                .list(environment, application)
                .thenApply(all -> all.stream().map(each -> each.only(seen)).toList());
    }

    /** Those of an environment that fit a wish, with what each did with the files that the caller may see. */
    public CompletableFuture<InstancePage> find(Principal caller, String environment, InstancePage.Wish wish) {
        caller.require(List.of(Verb.READ), environment, wish.application(), wish.file());
        CompletableFuture<List<InstanceRecord>> all = wish.application().isEmpty()
                ? instances.list(environment)
                : instances.list(environment, wish.application());
        return all.thenCompose(everyone -> {
                    List<InstanceRecord> named = everyone.stream()
                            .filter(wish::names)
                            .map(each -> seen(caller, environment, each, wish.file()))
                            .flatMap(Optional::stream)
                            .toList();
                    if (wish.file().isEmpty()) return CompletableFuture.completedFuture(named);
                    return reached(new Coordinate(environment, wish.application(), wish.cluster(), wish.file()), named);
                })
                .thenApply(found -> InstancePage.of(found, wish));
    }

    /** The instance with what concerns this file, or every one that the caller may see; nothing when it has none. */
    private static Optional<InstanceRecord> seen(
            Principal caller, String environment, InstanceRecord instance, String file) {
        String application = instance.spec().application();
        if (!caller.rights().allows(Verb.READ, environment, application, file)) return Optional.empty();
        if (file.isEmpty())
            return Optional.of(
                    instance.only(each -> caller.rights().allows(Verb.READ, environment, application, each)));
        InstanceRecord only = instance.only(file::equals);
        return only.offered().isEmpty() && only.states().isEmpty() ? Optional.empty() : Optional.of(only);
    }

    private CompletableFuture<List<InstanceRecord>> reached(Coordinate file, List<InstanceRecord> all) {
        Map<ImpactAnalyzer.Listener, List<InstanceRecord>> listeners = listeners(all.stream());
        return reach.of(file, List.copyOf(listeners.keySet())).thenApply(reached -> {
            List<InstanceRecord> found = new ArrayList<>();
            for (ImpactAnalyzer.Listener each : reached) found.addAll(listeners.getOrDefault(each, List.of()));
            return found;
        });
    }

    /** Those that a change of the file would touch, also by way of imports. */
    public CompletableFuture<List<InstanceRecord>> touched(Principal caller, Coordinate file) {
        caller.require(file, Verb.READ);
        return instances.list(file.environment()).thenCompose(everyone -> {
            List<InstanceRecord> seen = everyone.stream()
                    .filter(each -> caller.rights()
                            .allows(Verb.READ, file.environment(), each.spec().application(), ""))
                    .toList();
            return reached(file, seen);
        });
    }

    /**
     * What became of a release.
     *
     * @param instances how many it is for
     * @param reasons some of those for which it was rejected
     * @param keys the effect of each changed key
     * @param keysUnknown how many instances received the release and report no key statuses, observers included
     */
    public record Outcome(
            int instances, int applied, int rejected, Set<String> reasons, List<KeyOutcome> keys, int keysUnknown) {}

    /** What the connected instances of the file's application did with one of its releases. */
    public CompletableFuture<Outcome> outcome(Principal caller, Coordinate file, long release) {
        caller.require(file, Verb.READ);
        return instances
                .list(file.environment(), file.application())
                .thenCompose(all -> reached(file, all))
                .thenApply(reached -> summarize(reached, file.file(), release));
    }

    private static Outcome summarize(List<InstanceRecord> reached, String file, long release) {
        // Followers do not report, so nobody should wait for them.
        List<InstanceRecord> reporting =
                reached.stream().filter(each -> !each.follower()).toList();
        int applied = 0;
        int rejected = 0;
        int keysUnknown = reached.size() - reporting.size();
        Set<String> reasons = new TreeSet<>();
        List<KeyStatus> keys = new ArrayList<>();
        for (InstanceRecord each : reporting) {
            InstanceRecord.State state = each.states().get(file);
            if (state == null || state.release() != release) continue;
            if (state.applied()) applied++;
            else rejected++;
            if (!state.applied() && reasons.size() < REASONS_MAX) reasons.add(state.reason());
            if (state.keys() != null) keys.addAll(state.keys().changed());
            else if (state.applied()) keysUnknown++;
        }
        return new Outcome(reporting.size(), applied, rejected, reasons, KeyOutcome.summarize(keys), keysUnknown);
    }

    private static Map<ImpactAnalyzer.Listener, List<InstanceRecord>> listeners(Stream<InstanceRecord> all) {
        return all.collect(Collectors.groupingBy(
                each -> new ImpactAnalyzer.Listener(each.spec().toSpec(), each.files()),
                LinkedHashMap::new,
                Collectors.toList()));
    }

    /**
     * Keys that nobody reads.
     *
     * @param instances how many told what they read
     */
    public record Unused(int instances, List<Key> keys) {
        /** One of them. */
        public record Key(Coordinate file, String key) {}
    }

    /** Keys of an application's current files that no connected instance has read. */
    public CompletableFuture<Unused> unused(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, "");
        return instances.list(environment, application).thenCompose(all -> {
            // Followers do not say what they read.
            List<InstanceRecord> telling =
                    all.stream().filter(each -> !each.follower()).toList();
            Set<String> read = new HashSet<>();
            telling.forEach(each -> read.addAll(each.readKeys()));
            List<Unused.Key> unused = new ArrayList<>();
            return files.list(caller, environment, application, ReadLevel.LINEARIZABLE)
                    .thenCompose(listing -> {
                        CompletableFuture<Void> chain = CompletableFuture.completedFuture(null);
                        for (FileListing.Entry each : listing.files())
                            chain = chain.thenCompose(done -> files.read(caller, each.file(), ReadLevel.LINEARIZABLE))
                                    .thenAccept(view -> {
                                        for (String key : view.keys(each.file().file())
                                                .orElse(Map.of())
                                                .keySet())
                                            if (!read.contains(key)) unused.add(new Unused.Key(each.file(), key));
                                    });
                        return chain.thenApply(done -> new Unused(telling.size(), unused));
                    });
        });
    }
}
