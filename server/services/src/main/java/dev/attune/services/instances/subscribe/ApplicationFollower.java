package dev.attune.services.instances.subscribe;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.concurrent.OrderedExecutor;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.WatchInbox;
import dev.attune.services.files.secrets.SecretAccess;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.subscribe.cache.FileCache;
import dev.attune.services.instances.subscribe.cache.Loaded;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSpec;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one application for all its subscribers, with one watch and one parsed state.
 *
 * <p>It reads everything at a revision R and watches from R + 1. It applies each revision to the state, and notifies
 * each view of the changes that affect it. A new subscriber is served at a revision that a majority confirmed after it
 * arrived or, without a majority, from this node's state. It is never served below the revision that it resumes from.
 *
 * <p>All work runs on the lane, an {@link OrderedExecutor} that runs one task at a time. Responses from the keyspace
 * are queued on it as tasks.
 */
final class ApplicationFollower {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationFollower.class);

    // The pause between two rounds of updates, per subscriber. It limits the share of time that a burst of releases
    // costs the node and the fleet. Changes during the pause are merged into one update. With few subscribers there is
    // no pause.
    private static final long PAUSE_NANOS_PER_SUBSCRIBER = 50_000;
    private static final long PAUSE_NANOS_MIN = 2_000_000;
    private static final long PAUSE_NANOS_MAX = 250_000_000;

    private final String environment;
    private final String application;
    private final Keyspace keyspace;
    private final ApplicationReader reader;
    private final Secrets secrets;
    private final FileCache cache;
    private final MemoryBudget memory;
    private final OrderedExecutor lane;
    private final Reservation catalog;
    private final RecentUpdates recent = new RecentUpdates();

    // The fields below are accessed only on the lane, unless they are volatile.
    private final ApplicationState state;
    /** The applications whose files are in the state: this one and those that it imports from. */
    private Set<String> applications = Set.of();

    /** Further applications that proposals import from, which are loaded until no vote is owed. */
    private final Set<String> proposedImports = new HashSet<>();

    private final Map<ViewKey, View> views = new LinkedHashMap<>();
    private final IdleViews idleViews = new IdleViews();
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();
    /** New subscribers that are not yet part of a load or barrier. */
    private Set<Subscriber> arrived = new LinkedHashSet<>();
    /** Subscribers that wait for the state to reach their target revision. */
    private final Set<Subscriber> waiting = new LinkedHashSet<>();
    /** Subscribers with an unsent rollout directive. */
    private final Set<Subscriber> owed = new LinkedHashSet<>();

    /** Changed files that the views have not been notified of, all after {@link #notifiedRevision}. */
    private final Set<String> pendingFiles = new LinkedHashSet<>();

    /** The write that was last put to the vote, whose parsed releases serve again when it is stored. */
    private WeakReference<ProposedWrite> lastProposal = new WeakReference<>(null);

    private long notifiedRevision;
    private long lastRound = System.nanoTime() - PAUSE_NANOS_MAX;
    private boolean pausing;

    private boolean loading;
    private boolean barrierRunning;
    // Counts the resets after a failure, so that responses to earlier requests can be ignored.
    private int failures;
    private boolean stopped;
    // The highest revision for which the watch's progress was requested.
    private long progressRequested;
    // The inbox of the present watch; messages of earlier ones are ignored.
    private @Nullable WatchInbox inbox;
    private Keyspace.@Nullable Watch watch;
    // The size of the last load, which counts before its files are part of the state.
    private volatile long loadedBytes;

    ApplicationFollower(
            String environment,
            String application,
            Keyspace keyspace,
            Executor workers,
            Secrets secrets,
            FileCache cache,
            MemoryBudget memory) {
        this.memory = memory;
        this.cache = cache;
        this.environment = environment;
        this.application = application;
        this.keyspace = keyspace;
        this.state = new ApplicationState(environment, application, cache);
        this.secrets = secrets;
        this.catalog = memory.subscriptions().reservation();
        this.reader = new ApplicationReader(keyspace, cache, environment, application);
        this.lane = new OrderedExecutor(
                task -> cache.executorFor(parsedBytes(), workers).execute(task), this::fail);
    }

    /** Returns the estimated memory of the application's files; 0 before they are loaded. Callable from any thread. */
    long parsedBytes() {
        return Math.max(loadedBytes, state.parsedBytes());
    }

    /** See {@link RecentUpdates#find}. Callable from any thread. */
    @Nullable SharedUpdate findRecent(ViewKey view, InstanceSpec instance) {
        return recent.find(view, instance);
    }

    void join(Subscriber subscriber) {
        lane.execute(() -> {
            if (subscriber.isClosed()) return;
            if (subscriber.key.flags().shared()) state.addSharedFlags();
            subscribers.add(subscriber);
            arrived.add(subscriber);
            subscriber.batch = arrived;
            admitArrived();
        });
    }

    void resume(Subscriber subscriber) {
        lane.execute(() -> {
            View view = views.get(subscriber.key);
            if (view != null && subscriber.started && subscriber.behind && isWorthOffering(view, subscriber))
                subscriber.serve(() -> view.catchUp(state, subscriber, 0));
            direct(subscriber);
        });
    }

    /**
     * Resumes a subscriber in a new task, so that the lane chooses its thread by the state's updated size. Lane only.
     */
    void resumeAsLargeWork(Subscriber subscriber) {
        lane.endTurn();
        resume(subscriber);
    }

    /** Building a large update takes seconds, so one that was refused is not built again before there is memory to send it. */
    private boolean isWorthOffering(View view, Subscriber subscriber) {
        if (subscriber.isClosed()) return false;
        return view.hasComplete(state, subscriber)
                || memory.responses().mayQueue(0, subscriber.refusedBytes, subscriber.wake);
    }

    void direct(Subscriber subscriber, OwedDirective due) {
        lane.execute(() -> {
            if (subscriber.isClosed() || stopped) return;
            subscriber.owe(due);
            directAt(subscriber, due.directive().revision());
        });
    }

    void published(Subscriber subscriber, long number, long revision) {
        lane.execute(() -> {
            if (!subscriber.isClosed() && !stopped && subscriber.oweCommit(number, revision))
                directAt(subscriber, revision);
        });
    }

    private void directAt(Subscriber subscriber, long revision) {
        owed.add(subscriber);
        direct(subscriber);
        // Unless a file changes, only a progress message shows that this node has reached the revision.
        if (watch != null && revision > Math.max(state.revision(), progressRequested)) {
            progressRequested = revision;
            watch.requestProgress();
        }
    }

    /** Sends the pending directives, each after every update up to its revision. */
    private void direct(Subscriber subscriber) {
        View view = views.get(subscriber.key);
        if (view == null || !subscriber.started || subscriber.owed.isEmpty()) return;
        notifyViews();
        if (subscriber.behind) return;
        subscriber.serve(() -> subscriber
                .owed
                .values()
                .removeIf(each -> each.directive().revision() <= state.revision() && send(view, subscriber, each)));
        if (subscriber.owed.isEmpty()) owed.remove(subscriber);
    }

    /** Returns whether the directive is done with, and can be removed from the pending ones. */
    private boolean send(View view, Subscriber subscriber, OwedDirective due) {
        ProposedWrite proposal = due.proposal();
        if (proposal == null) return view.sendStored(state, subscriber, due);
        if (!lastProposal.refersTo(proposal)) lastProposal = new WeakReference<>(proposal);
        ProposedFiles files = new ProposedFiles(proposal, state, reader, applications);
        Set<String> imported = files.listImports();
        if (!applications.containsAll(imported)) {
            proposedImports.addAll(imported);
            if (!loading) reload();
            return false;
        }
        Optional<SharedUpdate> update = view.afterProposal(files, subscriber);
        if (update.isEmpty()) return subscriber.skip(due);
        if (due.unsupported() != null) {
            due.unsupported().run();
            return true;
        }
        return subscriber.send(new SubscriptionMessage.Directed(due.directive(), update.get()));
    }

    void withdraw(Subscriber subscriber, long number) {
        lane.execute(() -> {
            subscriber.owed.remove(number);
            subscriber.commits.remove(number);
            if (subscriber.owed.isEmpty()) owed.remove(subscriber);
        });
    }

    private void directOwed() {
        if (!owed.isEmpty()) List.copyOf(owed).forEach(this::direct);
    }

    void leave(Subscriber subscriber) {
        lane.execute(() -> {
            memory.responses().cancelWait(subscriber.wake);
            subscribers.remove(subscriber);
            if (subscriber.batch != null) subscriber.batch.remove(subscriber);
            waiting.remove(subscriber);
            owed.remove(subscriber);
            subscriber.removed.complete(null);
            View view = views.get(subscriber.key);
            if (view == null) return;
            view.members.remove(subscriber);
            if (view.members.isEmpty() && views.remove(view.key, view)) idleViews.add(view);
        });
    }

    /** Closes the watch after the last subscriber has left. */
    void stop() {
        lane.execute(() -> {
            stopped = true;
            catalog.close();
            unwatch();
        });
    }

    private void admitArrived() {
        if (stopped || loading || arrived.isEmpty()) return;
        if (watch == null || lacksSharedFlags()) reload();
        else if (!barrierRunning) barrier();
    }

    private boolean lacksSharedFlags() {
        return state.hasSharedFlags() && !applications.contains(FlagSources.SHARED_APPLICATION);
    }

    private Set<Subscriber> takeArrived() {
        Set<Subscriber> batch = arrived;
        arrived = new LinkedHashSet<>();
        return batch;
    }

    /** Reads all files at one revision, and starts the watch at the next. */
    private void load() {
        loading = true;
        Set<Subscriber> batch = takeArrived();
        int failuresAtStart = failures;
        if (owed.isEmpty()) proposedImports.clear();
        Set<String> wanted = state.applications();
        wanted.addAll(proposedImports);
        reader.load(wanted, state.held())
                .thenApply(loaded -> {
                    loadedBytes = loaded.parsedBytes();
                    return loaded;
                })
                .whenComplete((loaded, failure) -> lane.execute(() -> {
                    if (stopped || failuresAtStart != failures) return;
                    loading = false;
                    if (failure == null) loaded(loaded, batch);
                    else endAll(failure);
                }));
    }

    private void loaded(ApplicationReader.Result loaded, Set<Subscriber> batch) {
        long before = pendingFiles.isEmpty() ? state.revision() : notifiedRevision;
        Set<Coordinate> present = new HashSet<>();
        List<ApplicationState.Entry> entries = new ArrayList<>();
        for (ApplicationReader.Found found : loaded.files()) {
            present.add(found.file());
            entry(found.file(), found.pointer(), found.releases()).ifPresent(entries::add);
        }
        state.putAll(entries, memory.subscriptions(), catalog);
        state.dropOthers(present, loaded.revision());
        applications = loaded.applications();
        advanceTo(loaded.revision());
        WatchInbox box = new WatchInbox(lane, memory.writes(), this::handle);
        inbox = box;
        // One watch for everything keeps the order of revisions, so nobody sees a file without what it imports.
        KeyRange range = applications.size() == 1
                ? FileKeys.ofApplication(environment, application)
                : FileKeys.ofEnvironment(environment);
        Keyspace.Watch started = keyspace.watch(WatchSpec.of(range, state.revision() + 1), box);
        watch = started;
        box.fedBy(started);
        pendingFiles.clear();
        for (View view : views.values()) view.catchUpAll(state, before);
        directOwed();
        admit(batch, loaded.revision(), loaded.linearizable());
        admitArrived();
    }

    /** Finds a revision that includes every write acknowledged before these subscribers arrived. */
    private void barrier() {
        barrierRunning = true;
        Set<Subscriber> batch = takeArrived();
        int failuresAtStart = failures;
        reader.newestRevision()
                .whenComplete((newest, failure) -> lane.execute(() -> {
                    if (stopped || failuresAtStart != failures) return;
                    barrierRunning = false;
                    if (failure == null) admit(batch, newest, true);
                    else admit(batch, state.revision(), false);
                    admitArrived();
                }));
    }

    private void admit(Set<Subscriber> batch, long revision, boolean linearizable) {
        for (Subscriber each : batch) {
            each.batch = null;
            if (each.isClosed()) continue;
            if (linearizable && each.resumeAfter > revision) {
                each.end(
                        ErrorCode.FUTURE_REVISION,
                        "revision " + each.resumeAfter + " is not known (newest: " + revision + ")");
            } else {
                each.target = Math.max(revision, each.resumeAfter);
                waiting.add(each);
            }
        }
        serveWaiting();
        Keyspace.Watch source = watch;
        if (!waiting.isEmpty() && source != null) source.requestProgress();
    }

    private void serveWaiting() {
        if (waiting.isEmpty()) return;
        for (Subscriber each : List.copyOf(waiting)) {
            if (each.target > state.revision()) continue;
            waiting.remove(each);
            start(each);
        }
    }

    private SharedUpdate reveal(ViewKey view, ConfigUpdate update, @Nullable ProposedWrite proposal) {
        if (!Secrets.hasSecrets(update)) return new SharedUpdate(update);
        SecretAccess access = new SecretAccess(
                new KeyspaceClient(keyspace), environment, view.reader().rights());
        if (proposal != null) proposal.addReleasesTo(access);
        return SharedUpdate.reveal(secrets, environment, application, update, access);
    }

    private void start(Subscriber subscriber) {
        if (subscriber.isClosed()) return;
        // The subscriber starts with the newest state, so it must not get the updates that are pending for the others.
        notifyViews();
        View idle = idleViews.take(subscriber.key);
        if (idle != null) views.put(idle.key, idle);
        View view = views.computeIfAbsent(
                subscriber.key, key -> new View(key, cache, (update, proposal) -> reveal(key, update, proposal)));
        view.members.add(subscriber);
        subscriber.started = true;
        subscriber.serve(() -> {
            if (subscriber.resumeAfter > 0) {
                // Its token may have gained or lost flags, which no revision of a file shows.
                view.catchUp(state, subscriber, subscriber.instance.readsFlags() ? 0 : subscriber.resumeAfter);
                return;
            }
            subscriber.startRevision = state.revision();
            SharedUpdate complete = view.complete(state, state.selection(subscriber.instance));
            recent.add(state, subscriber, complete);
            view.send(state, subscriber, complete, 0);
        });
        direct(subscriber);
    }

    private void handle(WatchInbox from, WatchMessage message) {
        if (stopped || from != inbox) return;
        if (message instanceof WatchEvents events) {
            apply(events);
        } else if (message instanceof WatchMessage.Progress progress) {
            advanceTo(progress.revision());
        } else if (message instanceof WatchMessage.Cancelled cancelled) {
            unwatch();
            if (cancelled.code() == ErrorCode.COMPACTED) load();
            else endAll(new AttuneException(cancelled.code(), cancelled.message()));
            return;
        }
        directOwed();
        serveWaiting();
    }

    private void apply(WatchEvents events) {
        long before = state.revision();
        Map<Coordinate, Map<Long, KeyValue>> released = new HashMap<>();
        List<Map.Entry<Coordinate, Event>> pointers = new ArrayList<>();
        for (Event event : events.events()) {
            FileKeys.Address address = FileKeys.parse(event.keyValue().key());
            if (!applications.contains(address.file().application())) continue;
            if (address.isPointer()) pointers.add(Map.entry(address.file(), event));
            else if (!event.isDelete())
                released.computeIfAbsent(address.file(), file -> new HashMap<>())
                        .put(address.release(), event.keyValue());
        }
        long lock = 0;
        Set<String> changed = new LinkedHashSet<>();
        List<ApplicationState.Entry> entries = new ArrayList<>();
        for (Map.Entry<Coordinate, Event> moved : pointers) {
            Coordinate file = moved.getKey();
            Event event = moved.getValue();
            Optional<ApplicationState.Entry> entry = event.isDelete()
                    ? Optional.of(ApplicationState.Entry.deleted(file, event.revision()))
                    : parseEntry(file, Pointer.decode(event.keyValue()), released.getOrDefault(file, Map.of()));
            if (entry.isEmpty()) {
                // The pointer names an earlier release, whose content is not in memory.
                reload();
                return;
            }
            ApplicationState.Entry next = state.keepRevisionIfSame(entry.get());
            entries.add(next);
            if (next.revision() <= before) continue;
            if (file.application().equals(application)) changed.add(file.file());
            changed.addAll(state.importers());
            lock = Math.max(lock, state.findMover(next));
        }
        // The instances report on a locked release, so its update is not merged with others.
        if (lock != 0) notifyViews();
        state.putAll(entries, memory.subscriptions(), catalog);
        if (!applications.containsAll(state.applications())) {
            reload();
            return;
        }
        advanceTo(events.revision());
        if (changed.isEmpty()) return;
        if (pendingFiles.isEmpty()) notifiedRevision = before;
        pendingFiles.addAll(changed);
        if (lock == 0) {
            notifyAfterPause();
            return;
        }
        notifyViews(lock);
        for (Subscriber each : subscribers) if (each.oweCommit(lock, state.revision())) owed.add(each);
    }

    private void notifyAfterPause() {
        if (pausing) return;
        long pause = Math.min(PAUSE_NANOS_MAX, subscribers.size() * PAUSE_NANOS_PER_SUBSCRIBER);
        long left = pause < PAUSE_NANOS_MIN ? 0 : lastRound + pause - System.nanoTime();
        if (left <= 0) notifyViews();
        else {
            pausing = true;
            CompletableFuture.delayedExecutor(left, TimeUnit.NANOSECONDS, lane).execute(() -> {
                pausing = false;
                if (!stopped) notifyViews();
            });
        }
    }

    /** Notifies each view of the changes since the last round. */
    private void notifyViews() {
        notifyViews(0);
    }

    private void notifyViews(long lock) {
        if (pendingFiles.isEmpty()) return;
        Set<String> changed = Set.copyOf(pendingFiles);
        pendingFiles.clear();
        for (View view : views.values()) view.sendChanges(state, changed, notifiedRevision, lock);
        lastRound = System.nanoTime();
    }

    private void reload() {
        unwatch();
        load();
    }

    private Optional<ApplicationState.Entry> parseEntry(
            Coordinate file, Pointer pointer, Map<Long, KeyValue> releases) {
        Map<Long, Loaded> parsed = new HashMap<>();
        Optional<ProposedWrite> proposal = Optional.ofNullable(lastProposal.get());
        releases.forEach((number, stored) -> parsed.put(
                number,
                proposal.flatMap(voted -> voted.findParsed(file, number, stored))
                        .map(known -> reader.adopt(file, pointer, known))
                        .orElseGet(() -> reader.parse(file, pointer, StoredRelease.decode(stored)))));
        return entry(file, pointer, parsed);
    }

    /** Builds a file's entry from the new releases and those in the state; empty if a release is in neither. */
    private Optional<ApplicationState.Entry> entry(Coordinate file, Pointer pointer, Map<Long, Loaded> fresh) {
        Set<Long> served = pointer.served();
        if (served.isEmpty()) return Optional.of(ApplicationState.Entry.deleted(file, pointer.revision()));
        Map<Long, Loaded> releases = new HashMap<>();
        for (Long number : served) {
            Loaded one = fresh.get(number);
            if (one == null) one = state.release(file, number);
            if (one == null) return Optional.empty();
            releases.put(number, one);
        }
        return Optional.of(new ApplicationState.Entry(file, pointer.revision(), pointer, releases));
    }

    private void advanceTo(long revision) {
        if (revision <= state.revision()) return;
        state.advance(revision);
        idleViews.clear();
        views.values().removeIf(view -> view.members.isEmpty());
        views.values().forEach(View::clearCache);
    }

    private void unwatch() {
        inbox = null;
        Keyspace.Watch running = watch;
        watch = null;
        if (running != null) running.close();
    }

    private void fail(RuntimeException failure) {
        if (!(failure instanceof AttuneException known && known.code() == ErrorCode.OVERLOADED))
            LOG.error(
                    "event=subscription-follower-failed environment={} application={}",
                    environment,
                    application,
                    failure);
        unwatch();
        loading = false;
        barrierRunning = false;
        failures++;
        endAll(failure);
    }

    private void endAll(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        ErrorCode code = cause instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL;
        String message = cause instanceof AttuneException ? String.valueOf(cause.getMessage()) : "The server failed.";
        waiting.clear();
        arrived.clear();
        pendingFiles.clear();
        List<Subscriber> all = List.copyOf(subscribers);
        all.forEach(each -> each.end(code, message));
    }
}
