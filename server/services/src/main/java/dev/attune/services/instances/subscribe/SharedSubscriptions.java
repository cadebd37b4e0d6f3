package dev.attune.services.instances.subscribe;

import dev.attune.access.FilePermissions;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Lookup;
import dev.attune.config.resolve.EffectiveKeys;
import dev.attune.http.RequestMemory;
import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.Placeholders;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditTrail.Criteria;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.secrets.SecretAccess;
import dev.attune.services.files.secrets.SecretRead;
import dev.attune.services.files.secrets.SecretReadLog;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.subscribe.cache.FileCache;
import dev.attune.services.instances.subscribe.cache.ParsedRelease;
import dev.attune.services.instances.subscribe.cache.ReleaseSizes;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements subscriptions on the keyspace. The subscribers of one application share one watch and one parsed state.
 * Those with the same view also share the encoded form of each update.
 */
public final class SharedSubscriptions implements SubscriptionService {
    private static final long LINGER_SECONDS = 5;
    private static final int LINGERING_MAX = 64;
    private static final int FOLLOWER_BYTES = 4_608;

    private final Keyspace keyspace;
    private final Secrets secrets;
    private final SecretReadLog secretReads;
    private final FileCache cache;
    private final MemoryBudget memory;
    private final Executor workers;
    private final Executor later;
    private final Semaphore lingering = new Semaphore(LINGERING_MAX);
    private final ConcurrentHashMap<Application, Shared> followers = new ConcurrentHashMap<>();

    /**
     * @param workers runs the followers, each on one thread at a time; must not be the threads that offer watch
     *     messages
     */
    public SharedSubscriptions(Keyspace keyspace, Executor workers) {
        this(keyspace, workers, Secrets.none());
    }

    /**
     * @param workers see {@link #SharedSubscriptions(Keyspace, Executor)}
     * @param secrets decrypts secret values for callers that may read them
     */
    public SharedSubscriptions(Keyspace keyspace, Executor workers, Secrets secrets) {
        this(keyspace, workers, secrets, MemoryBudget.ofHeap());
    }

    /** @param memory limits parsed files and the updates that are made of them */
    public SharedSubscriptions(Keyspace keyspace, Executor workers, Secrets secrets, MemoryBudget memory) {
        this(
                keyspace,
                workers,
                secrets,
                memory,
                CompletableFuture.delayedExecutor(LINGER_SECONDS, TimeUnit.SECONDS, workers));
    }

    /**
     * @param later stops watching an application some time after its last subscriber has left; must not run tasks on
     *     the calling thread
     */
    SharedSubscriptions(Keyspace keyspace, Executor workers, Secrets secrets, MemoryBudget memory, Executor later) {
        this.cache = new FileCache(memory.files());
        this.memory = memory;
        this.later = later;
        this.secrets = secrets;
        this.secretReads = new SecretReadLog(new KeyspaceClient(keyspace), new Audit(Clock.systemUTC()));
        this.keyspace = keyspace;
        this.workers = workers;
    }

    @Override
    public Function<SubscriptionSink, Subscription> subscribe(Principal caller, Criteria criteria) {
        InstanceSpec spec = criteria.instance();
        caller.requireReadable(spec.environment(), spec.application(), criteria.files());
        memory.subscriptions().requireRoom(criteria.estimateBytes());
        ViewKey key = createViewKey(caller, criteria);
        return sink -> RequestMemory.runShared(() -> start(criteria, key, message -> {
            auditSecrets(caller, message);
            return sink.offer(message);
        }));
    }

    @Override
    public CompletableFuture<Optional<ConfigUpdate>> findCached(Principal caller, Criteria criteria) {
        InstanceSpec spec = criteria.instance();
        caller.requireReadable(spec.environment(), spec.application(), criteria.files());
        Shared shared = followers.get(new Application(spec.environment(), spec.application()));
        SharedUpdate cached = shared == null ? null : shared.follower.findRecent(createViewKey(caller, criteria), spec);
        if (cached == null) return CompletableFuture.completedFuture(Optional.empty());
        long built = cached.update().revision();
        return keyspace.readRevision(ReadLevel.STALE)
                .thenCompose(local -> local > built
                        ? CompletableFuture.completedFuture(local)
                        // Without a majority, a subscriber also gets this node's state.
                        : keyspace.readRevision(ReadLevel.LINEARIZABLE).exceptionally(noMajority -> local))
                .handle((newest, failure) -> {
                    if (failure != null || newest > built) return Optional.empty();
                    auditSecrets(caller, cached);
                    return Optional.of(cached.update());
                });
    }

    private ViewKey createViewKey(Principal caller, Criteria criteria) {
        InstanceSpec spec = criteria.instance();
        return new ViewKey(
                Lookup.order(spec.cluster(), spec.dataCentre()),
                criteria.files(),
                new Reader(caller.rights(), criteria.asWritten()),
                FlagSources.of(caller.limitFlags(spec).labels()));
    }

    private void auditSecrets(Principal caller, SubscriptionMessage message) {
        SharedUpdate update = message instanceof SubscriptionMessage.Directed directed
                ? directed.update()
                : message.findDelivered().orElse(null);
        if (update != null) secretReads.recordInBackground(caller, update.secretReads());
    }

    private Subscription start(Criteria criteria, ViewKey key, SubscriptionSink sink) {
        InstanceSpec spec = criteria.instance();
        Application application = new Application(spec.environment(), spec.application());
        Shared shared = followers.compute(application, (name, present) -> {
            Shared one = present == null
                    ? new Shared(
                            follower(name),
                            new SubscriptionAdmission(
                                    new ReleaseSizes(new KeyspaceClient(keyspace)),
                                    cache,
                                    memory.responses(),
                                    FileKeys.pointers(name.environment, name.application)),
                            count(FOLLOWER_BYTES))
                    : present;
            one.holders++;
            return one;
        });
        ApplicationFollower follower = shared.follower;
        Reservation held = count(criteria.estimateBytes());
        Subscriber subscriber = new Subscriber(key, criteria, sink, follower, () -> leave(application));
        // Queued work retains a closed subscriber.
        shared.admission
                .admit(subscriber, follower)
                .whenComplete((done, failure) -> subscriber.removed.thenRun(held::close));
        return subscriber;
    }

    /** Counts memory for a subscription that was already admitted. */
    private Reservation count(long bytes) {
        Reservation held = memory.subscriptions().reservation();
        held.resize(bytes);
        return held;
    }

    @Override
    public CompletableFuture<ConfigUpdate> asOf(Principal caller, InstanceSpec instance, long revision) {
        String environment = instance.environment();
        String application = instance.application();
        caller.requireReadable(environment, application, Set.of());
        ViewKey view = new ViewKey(
                Lookup.order(instance.cluster(), instance.dataCentre()), Set.of(), new Reader(caller.rights(), true));
        Reservation held = memory.responses().reservation();
        return createCountedReader(instance, held, 0)
                .loadAt(revision)
                .thenCompose(read -> build(read, () -> {
                    ApplicationState state = ImpactAnalyzer.state(environment, application, read, cache);
                    ConfigUpdate update = state.complete(view, state.selection(instance));
                    SecretAccess access = createAccess(caller, instance);
                    ConfigUpdate revealed = secrets.revealed(environment, application, update, access);
                    secretReads.recordInBackground(caller, Secrets.findReads(environment, application, update, access));
                    return revealed;
                }))
                .whenComplete((done, failure) -> held.close());
    }

    @Override
    public <T> CompletableFuture<T> effective(
            Principal caller,
            InstanceSpec instance,
            boolean ownProfile,
            boolean reveal,
            Function<EffectiveFiles, CompletableFuture<T>> encode) {
        caller.require(List.of(Verb.READ), instance.environment(), instance.application(), "");
        Reservation held = memory.responses().reservation();
        return admit(instance, held)
                .thenCompose(reserved ->
                        createCountedReader(instance, held, reserved).load(Set.of(), Set.of()))
                .thenCompose(read -> build(read, () -> {
                    List<SecretRead> revealed = new ArrayList<>();
                    EffectiveFiles found = effective(read, instance, ownProfile, caller, revealed);
                    if (reveal)
                        return encode.apply(found)
                                .thenCombine(secretReads.record(caller, revealed), (encoded, _) -> encoded);
                    secretReads.recordInBackground(caller, revealed);
                    return encode.apply(found);
                }))
                .thenCompose(encoded -> encoded)
                .whenComplete((done, failure) -> held.close());
    }

    @Override
    public CompletableFuture<DeniedSecrets> findDeniedSecrets(
            Principal caller, InstanceSpec instance, Set<String> files) {
        caller.requireReadable(instance.environment(), instance.application(), files);
        ViewKey view = new ViewKey(Lookup.order(instance.cluster(), instance.dataCentre()), files);
        Reservation held = memory.responses().reservation();
        return admit(instance, held)
                .thenCompose(reserved ->
                        createCountedReader(instance, held, reserved).loadAtLeast(0, Set.of()))
                .thenCompose(read -> build(read, () -> {
                    ApplicationState state =
                            ImpactAnalyzer.state(instance.environment(), instance.application(), read, cache);
                    List<String> names =
                            state.names().stream().filter(view::sees).toList();
                    Contents contents = state.contents(view, state.selection(instance));
                    return new DeniedSecrets(
                            read.revision(),
                            read.applications(),
                            DeniedSecrets.findGrants(instance, names, contents, createAccess(caller, instance)));
                }))
                .whenComplete((done, failure) -> held.close());
    }

    /** Runs work on the files that were read, and repeats it as large work if they expand too much for a shared thread. */
    private <T> CompletableFuture<T> build(ApplicationReader.Result read, Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, cache.executorFor(read.parsedBytes(), workers))
                .exceptionallyCompose(failure -> {
                    if (!(failure.getCause() instanceof LargeUpdateException))
                        return CompletableFuture.failedFuture(failure);
                    if (LargeWork.isBacklogged()) throw LargeWork.refusal();
                    return CompletableFuture.supplyAsync(work, LargeWork::executeExclusively);
                });
    }

    /** Reserves what the files of an application are likely to take when they are parsed, and completes with that size. */
    private CompletableFuture<Long> admit(InstanceSpec instance, Reservation held) {
        ReleaseSizes sizes = new ReleaseSizes(new KeyspaceClient(keyspace));
        KeyRange pointers = FileKeys.pointers(instance.environment(), instance.application());
        return sizes.measure(pointers).thenApply(stored -> {
            cache.requireSize(instance.application(), ParsedRelease.TEXT_WEIGHT * stored);
            long bytes = stored > LargeWork.BYTES ? stored * MemoryBudget.PARSE_WEIGHT : 0;
            if (!held.tryResize(bytes)) throw memory.responses().refusal();
            return bytes;
        });
    }

    /** Returns a reader for one request, which stops at the first file that does not fit in the memory for responses. */
    private ApplicationReader createCountedReader(InstanceSpec instance, Reservation held, long reserved) {
        return new ApplicationReader(keyspace, cache, instance.environment(), instance.application(), bytes -> {
            cache.admitUpdate(instance.application(), bytes);
            if (bytes > reserved && !held.tryResize(bytes))
                throw memory.responses().refusal();
        });
    }

    private EffectiveFiles effective(
            ApplicationReader.Result read,
            InstanceSpec instance,
            boolean ownProfile,
            Principal caller,
            List<SecretRead> revealed) {
        FilePermissions rights = caller.rights();
        SecretAccess access = createAccess(caller, instance);
        ApplicationState state = ImpactAnalyzer.state(instance.environment(), instance.application(), read, cache);
        ViewKey view = new ViewKey(Lookup.order(instance.cluster(), instance.dataCentre()), Set.of());
        CanarySelection selection = state.selection(instance);
        Contents everything = state.contents(view, selection);
        List<String> readable = state.names().stream()
                .filter(name -> everything
                        .cluster(name)
                        .map(cluster -> new Coordinate(instance.environment(), instance.application(), cluster, name))
                        .filter(file -> rights.allows(Verb.READ, file))
                        .isPresent())
                .toList();
        String label = instance.labels().get(ProfileFiles.LABEL);
        List<String> selected = ownProfile && label == null
                ? ProfileFiles.selectForEnvironment(readable, instance.environment())
                : readable;
        List<String> skipped = new ArrayList<>(readable);
        skipped.removeAll(Set.copyOf(selected));
        Contents contents = skipped.isEmpty()
                ? everything
                : state.contents(new ViewKey(view.clusters(), Set.copyOf(selected)), selection);
        List<EffectiveFiles.EffectiveFile> files = new ArrayList<>();
        Map<Coordinate, String> layerNames = new HashMap<>();
        ProfileView profiles = label == null
                ? null
                : new ProfileView(
                        label,
                        instance.environment(),
                        readable.stream()
                                .filter(name -> contents.of(name).isPresent())
                                .toList(),
                        contents);
        List<String> withheld = new ArrayList<>();
        for (String name : selected) {
            withheld.addAll(contents.listWithheld(name));
            FileContent content = contents.of(name).orElse(null);
            if (content == null) continue;
            Coordinate file = locate(instance, content);
            List<EffectiveFiles.Value> keys = new ArrayList<>();
            Optional<EffectiveKeys> merged = contents.effective(content.file());
            if (profiles != null) content = profiles.narrow(content);
            merged.map(all -> profiles == null ? all.values() : profiles.listValues(name))
                    .ifPresent(all -> all.forEach((key, value) -> {
                        Placeholders.Resolved resolved =
                                profiles == null ? contents.resolve(value.text()) : profiles.resolve(value.text());
                        keys.add(new EffectiveFiles.Value(
                                key,
                                secrets.revealIf(file, resolved.text(), access),
                                rights.allows(Verb.READ, value.layer().file())
                                        ? value.layer().file()
                                        : null,
                                layerNames.computeIfAbsent(
                                        value.layer().file(),
                                        source -> source + "@" + value.layer().release()),
                                resolved.unresolved().isEmpty() ? Set.of() : new TreeSet<>(resolved.unresolved()),
                                Secrets.hasSecret(resolved.text(), access.negate())));
                    }));
            SecretRead secret = SecretRead.of(file, content, access);
            if (!secret.keys().isEmpty()) revealed.add(secret);
            boolean gray = selection.releases().containsKey(file);
            files.add(new EffectiveFiles.EffectiveFile(
                    content, gray, keys, merged.map(contents::listLayers).orElse(List.of())));
        }
        return new EffectiveFiles(read.revision(), files, withheld, skipped);
    }

    private SecretAccess createAccess(Principal caller, InstanceSpec instance) {
        return new SecretAccess(new KeyspaceClient(keyspace), instance.environment(), caller.rights());
    }

    private static Coordinate locate(InstanceSpec instance, FileContent content) {
        return new Coordinate(instance.environment(), instance.application(), content.cluster(), content.file());
    }

    /** Returns the number of watched applications. */
    public int applicationCount() {
        return followers.size();
    }

    private ApplicationFollower follower(Application name) {
        return new ApplicationFollower(name.environment, name.application, keyspace, workers, secrets, cache, memory);
    }

    /**
     * Releases a follower, if possible after a delay. Polling clients return at once, and each request would otherwise
     * read and parse the application again.
     */
    private void leave(Application application) {
        followers.computeIfPresent(application, (name, shared) -> {
            if (shared.holders > 1 || !lingering.tryAcquire()) return shared.released();
            later.execute(() -> {
                lingering.release();
                followers.computeIfPresent(name, (same, held) -> held.released());
            });
            return shared;
        });
    }

    private record Application(String environment, String application) {}

    /** A follower and how many subscribers hold it; the count changes only inside {@code compute}. */
    private static final class Shared {
        final ApplicationFollower follower;
        final SubscriptionAdmission admission;
        final Reservation held;
        int holders;

        Shared(ApplicationFollower follower, SubscriptionAdmission admission, Reservation held) {
            this.held = held;
            this.admission = admission;
            this.follower = follower;
        }

        /** Decrements the reference count. At zero, stops the follower and returns null. */
        @Nullable Shared released() {
            if (--holders > 0) return this;
            follower.stop();
            held.close();
            return null;
        }
    }
}
