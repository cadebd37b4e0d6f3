package dev.attune.services.instances;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.ReadingApplication;
import dev.attune.http.memory.HeapSizes;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.auth.TokenUse;
import dev.attune.services.instances.subscribe.routes.Follower;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The instances that are connected to this node, with their status. {@link InstanceDirectory} queries all nodes. Thread-safe. */
public final class Instances implements InstanceRegistry {
    private static final int STATES_MAX = 1_000;
    private static final int READ_KEYS_MAX = 2_000;
    private static final int READ_KEY_LENGTH_MAX = 128;

    private static final int DEPARTURES_MAX = 1_000;
    private static final int ROLL_CALLS_MAX = 1_000;

    private final String node;
    private final Clock clock;
    private final int run = new SecureRandom().nextInt(Integer.MAX_VALUE);
    private final MemoryBudget memory;
    private final Interner<String> names;
    private final Interner<List<String>> nameLists;
    private final Interner<Map<String, Long>> offers;
    private final Interner<Map<String, InstanceRecord.State>> reports;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    // Guarded by this. The key is the prefix of the application's scope.
    private final NavigableMap<String, Application> applications = new TreeMap<>();
    private final Set<TokenUse> departed = new HashSet<>();
    // This node's numbers of the roll calls, by id. The least recently used is first.
    private final Map<Long, Long> rollCalls = new LinkedHashMap<>(16, 0.75f, true);
    private long lastRollCall;
    private long lastConnection;
    private int connected;

    /** The kinds of changes. */
    public enum Change {
        JOINED,
        UPDATED,
        LEFT
    }

    /** Receives the changes of each connection in order. Called on any thread; must not block. */
    @FunctionalInterface
    public interface Listener {
        void changed(Change change, InstanceScope application, long connection, InstanceRecord record);
    }

    /** A position in the order of applications and connections. */
    record Cursor(String prefix, long connection) {
        static Cursor startOf(InstanceScope scope) {
            return new Cursor(scope.toPrefix(), 0);
        }
    }

    /** Consecutive instances. {@code next} is null after the last ones. */
    record Slice(List<InstanceRecord> records, @Nullable Cursor next) {}

    /** An instance with the caller and the parameters of its subscription. */
    record Subscribed(Principal caller, InstanceSpec spec, InstanceRecord record) {}

    private record Application(InstanceScope scope, NavigableMap<Long, Live> connections) {}

    public Instances(String node, Clock clock, MemoryBudget memory) {
        this.node = node;
        this.clock = clock;
        this.memory = memory;
        names = new Interner<>(memory.subscriptions(), HeapSizes::estimate);
        nameLists = new Interner<>(memory.subscriptions(), list -> (long) Integer.BYTES * list.size());
        offers = new Interner<>(memory.subscriptions(), InstanceSizes::estimateOffers);
        reports = new Interner<>(memory.subscriptions(), InstanceSizes::estimateReport);
    }

    MemoryBudget memory() {
        return memory;
    }

    String node() {
        return node;
    }

    /** Returns the {@link dev.attune.config.instance.InstanceSummary#run} of this process. */
    int run() {
        return run;
    }

    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    @Override
    public Entry joined(Principal caller, InstanceSpec spec, Set<String> files, boolean votes) {
        return joined(caller, spec, files, votes, "");
    }

    @Override
    public Entry follows(Principal caller, InstanceSpec spec, Set<String> files) {
        return follows(caller, spec, files, "");
    }

    @Override
    public Entry joined(Principal caller, InstanceSpec spec, Set<String> files, boolean votes, String peer) {
        return add(caller, ReadingApplication.clear(spec), files, votes, false, peer);
    }

    @Override
    public Entry follows(Principal caller, InstanceSpec spec, Set<String> files, String peer) {
        return add(caller, ReadingApplication.clear(spec), files, false, true, peer);
    }

    @Override
    public Entry followsFor(Principal caller, InstanceSpec spec, Set<String> files, String peer) {
        Live live = add(caller, spec, files, false, true, peer);
        String reader = ReadingApplication.of(spec);
        if (ReadingApplication.isInferred(spec.id()) && !reader.equals(spec.application()))
            live.setTwin(addTwin(caller, spec, reader, files, peer));
        return live;
    }

    /**
     * Lists a client in an application of which it reads no file. Without the permission to read that, it keeps only an address that its
     * connection confirms, or it could present any service's metrics as its own.
     */
    private Live addTwin(Principal caller, InstanceSpec spec, String reader, Set<String> files, String peer) {
        boolean isConfirmed =
                spec.ip().equals(peer) || caller.rights().allows(Verb.READ, spec.environment(), reader, "");
        InstanceSpec own = new InstanceSpec(
                spec.id(),
                spec.environment(),
                reader,
                spec.cluster(),
                spec.dataCentre(),
                isConfirmed ? spec.ip() : "",
                Map.of());
        Set<String> addresses = new TreeSet<>();
        files.forEach(each -> addresses.add(spec.application() + "/" + each));
        return list(caller, own, addresses, false, true, peer);
    }

    private Live add(
            Principal caller, InstanceSpec asked, Set<String> files, boolean votes, boolean follower, String peer) {
        InstanceSpec spec = caller.limitFlags(asked);
        caller.requireReadable(spec.environment(), spec.application(), files);
        return list(caller, spec, files, votes, follower, peer);
    }

    private Live list(
            Principal caller, InstanceSpec spec, Set<String> files, boolean votes, boolean follower, String peer) {
        InstanceRecord record = new InstanceRecord(
                InstanceRecord.Spec.of(spec),
                node,
                clock.millis(),
                List.copyOf(files),
                Map.of(),
                List.of(),
                votes,
                Map.of(),
                follower,
                false,
                peer,
                describeToken(caller, spec.environment()));
        Live live = register(new InstanceScope(spec.environment(), spec.application()), record, caller, spec);
        live.publish(Change.JOINED);
        return live;
    }

    private static InstanceRecord.@Nullable Token describeToken(Principal caller, String environment) {
        List<InstanceRecord.FilePattern> files = caller.rights().ofSecrets().grants().stream()
                .filter(each -> each.covers(environment, "", ""))
                .map(each -> new InstanceRecord.FilePattern(each.application(), each.file()))
                .toList();
        return files.contains(new InstanceRecord.FilePattern("*", "*"))
                ? null
                : new InstanceRecord.Token(caller.name(), files);
    }

    private synchronized Live register(
            InstanceScope scope, InstanceRecord record, Principal caller, InstanceSpec spec) {
        Application application =
                applications.computeIfAbsent(scope.toPrefix(), absent -> new Application(scope, new TreeMap<>()));
        Live live = new Live(application, ++lastConnection, record, caller, spec);
        application.connections.put(live.connection, live);
        connected++;
        return live;
    }

    private synchronized void unregister(Live live) {
        live.application.connections.remove(live.connection);
        if (live.application.connections.isEmpty()) applications.remove(live.application.scope.toPrefix());
        connected--;
        if (departed.size() < DEPARTURES_MAX) departed.add(live.use);
    }

    /** Returns the tokens of the connected instances. */
    public Set<TokenUse> listTokenUses() {
        return listAll().stream().map(each -> each.use).collect(Collectors.toSet());
    }

    /** Passes on the tokens of the instances that have left since the last call. If the consumer fails, the next call repeats the rest. */
    public void drainDepartures(Consumer<TokenUse> consumer) {
        List<TokenUse> all;
        synchronized (this) {
            all = List.copyOf(departed);
        }
        for (TokenUse each : all) {
            consumer.accept(each);
            synchronized (this) {
                departed.remove(each);
            }
        }
    }

    public List<InstanceRecord> listRecords() {
        return listAll().stream().map(each -> each.record).toList();
    }

    /** Returns the instances that have reported which keys they read. */
    List<Subscribed> listKeyReaders() {
        return listSubscribed().stream()
                .filter(each -> !each.record.readKeys().isEmpty())
                .toList();
    }

    List<Subscribed> listSubscribed() {
        return listAll().stream()
                .map(each -> new Subscribed(each.caller, each.spec, each.record))
                .toList();
    }

    /** Returns the number of instances on this node. */
    public synchronized int connected() {
        return connected;
    }

    /** Returns the number of instances of a scope on this node. */
    public synchronized int count(InstanceScope scope) {
        String prefix = scope.toPrefix();
        if (!scope.application().isEmpty()) {
            Application one = applications.get(prefix);
            return one == null ? 0 : one.connections.size();
        }
        return applications.subMap(prefix, prefix + Character.MAX_VALUE).values().stream()
                .mapToInt(each -> each.connections.size())
                .sum();
    }

    /** Returns, for each effect, how many instances on this node report at least one key with that effect. */
    public Map<KeyStatus.Effect, Integer> countByEffect() {
        Map<KeyStatus.Effect, Integer> counts = new EnumMap<>(KeyStatus.Effect.class);
        for (KeyStatus.Effect each : KeyStatus.Effect.values()) counts.put(each, 0);
        Map<Map<String, InstanceRecord.State>, Integer> alike = new HashMap<>();
        for (Live each : listAll()) alike.merge(each.record.states(), 1, Integer::sum);
        alike.forEach((states, instances) -> findKeyReports(states).values().stream()
                .flatMap(report -> report.all().stream())
                .map(KeyStatus::effect)
                .distinct()
                .forEach(effect -> counts.merge(effect, instances, Integer::sum)));
        return counts;
    }

    /** Reports every instance to the listeners again, as if it had just connected. */
    void replay() {
        for (Live each : listAll()) each.publish(Change.JOINED);
    }

    private synchronized List<Live> listAll() {
        List<Live> all = new ArrayList<>(connected);
        for (Application each : applications.values()) all.addAll(each.connections.values());
        return all;
    }

    /** @param rollCall see {@link InstanceQuery.Ids} */
    Slice slice(InstanceScope scope, Cursor from, int limit, long rollCall) {
        List<Live> found = new ArrayList<>();
        Cursor next = collect(scope, from, limit, found);
        if (rollCall != 0) {
            long number = numberRollCall(rollCall);
            found.removeIf(each -> !each.record.listens() && !each.responder.test(number));
        }
        return new Slice(found.stream().map(each -> each.record).toList(), next);
    }

    private synchronized long numberRollCall(long id) {
        long number = rollCalls.computeIfAbsent(id, unknown -> ++lastRollCall);
        if (rollCalls.size() > ROLL_CALLS_MAX)
            rollCalls.remove(rollCalls.keySet().iterator().next());
        return number;
    }

    private synchronized @Nullable Cursor collect(InstanceScope scope, Cursor from, int limit, List<Live> found) {
        for (Map.Entry<String, Application> each :
                applications.tailMap(from.prefix).entrySet()) {
            if (!each.getKey().startsWith(scope.toPrefix())) break;
            long first = each.getKey().equals(from.prefix) ? from.connection : 0;
            for (Live live : each.getValue().connections.tailMap(first).values()) {
                if (found.size() == limit) return new Cursor(each.getKey(), live.connection);
                found.add(live);
            }
        }
        return null;
    }

    private static Map<String, KeyReport> findKeyReports(Map<String, InstanceRecord.State> states) {
        Map<String, KeyReport> found = new TreeMap<>();
        states.forEach((file, state) -> {
            if (state.keys() != null) found.put(file, state.keys());
        });
        return found;
    }

    /** One subscription. A status that does not fit in the memory budget is dropped. The subscriber counts the labels and file names. */
    private final class Live implements Entry {
        private final Application application;
        private final long connection;
        private final Principal caller;
        private final InstanceSpec spec;
        private final TokenUse use;
        private volatile InstanceRecord record;
        private volatile LongPredicate responder = any -> false;
        // The same client in its own application, if it is not listed there otherwise.
        private Follower twin = Follower.NOBODY;
        private boolean gone;

        Live(Application application, long connection, InstanceRecord record, Principal caller, InstanceSpec spec) {
            this.caller = caller;
            this.spec = spec;
            this.use = new TokenUse(
                    spec.environment(), spec.application(), caller.tokenId(), caller.name(), record.follower());
            this.application = application;
            this.connection = connection;
            this.record = record;
        }

        synchronized void publish(Change change) {
            if (!gone) for (Listener each : listeners) each.changed(change, application.scope, connection, record);
        }

        synchronized void setTwin(Follower other) {
            twin = other;
        }

        private void update(InstanceRecord next) {
            if (next.equals(record)) return;
            record = next;
            publish(Change.UPDATED);
        }

        @Override
        public synchronized void offered(ConfigUpdate update) {
            if (gone) return;
            NavigableMap<String, Long> offered = new TreeMap<>(update.complete() ? Map.of() : record.offered());
            for (FileContent each : update.files())
                if (offered.size() < STATES_MAX || offered.containsKey(each.file()))
                    offered.put(each.file(), each.release());
            update.removed().forEach(offered::remove);
            update(record.withStatus(
                    offers.replace(record.offered(), Collections.unmodifiableSortedMap(offered), Map.of()),
                    record.states(),
                    record.readKeys()));
        }

        @Override
        public synchronized void report(List<ClientFrame.FileState> reported, List<String> keys) {
            if (gone) return;
            update(record.withStatus(record.offered(), mergeStates(reported), mergeReadKeys(keys)));
        }

        @Override
        public synchronized void setListening(boolean listening) {
            if (!gone) update(record.withListening(listening));
            twin.setListening(listening);
        }

        @Override
        public Optional<InstanceRecord> status() {
            return Optional.of(record);
        }

        @Override
        public void onRollCall(LongPredicate hasResponded) {
            if (record.votes()) responder = hasResponded;
        }

        private Map<String, InstanceRecord.State> mergeStates(List<ClientFrame.FileState> reported) {
            NavigableMap<String, InstanceRecord.State> states = new TreeMap<>(record.states());
            Set<String> named = new HashSet<>();
            for (ClientFrame.FileState each : reported) {
                // A report may give the release that still runs before the rejected release of the same file.
                InstanceRecord.State first = named.add(each.file()) ? null : states.get(each.file());
                Long running = first != null && first.applied() ? first.release() : null;
                if (states.size() < STATES_MAX || states.containsKey(each.file()))
                    states.put(
                            each.file(),
                            new InstanceRecord.State(
                                    each.release(), each.applied(), each.reason(), each.keys(), running));
            }
            states.keySet()
                    .removeIf(file -> !named.contains(file) && !record.offered().containsKey(file));
            KeyReport.limit(findKeyReports(states))
                    .forEach((file, keys) -> states.computeIfPresent(
                            file,
                            (name, state) -> new InstanceRecord.State(
                                    state.release(), state.applied(), state.reason(), keys, state.running())));
            return reports.replace(record.states(), Collections.unmodifiableSortedMap(states), Map.of());
        }

        private List<String> mergeReadKeys(List<String> keys) {
            if (keys.isEmpty() || !memory.subscriptions().admitOptional(HeapSizes.estimate(keys)))
                return record.readKeys();
            Set<String> read = new TreeSet<>(record.readKeys());
            for (String each : keys) {
                if (read.size() == READ_KEYS_MAX || each.length() > READ_KEY_LENGTH_MAX || read.contains(each))
                    continue;
                String shared = names.acquire(each);
                if (shared != null) read.add(shared);
            }
            List<String> merged = nameLists.replace(record.readKeys(), List.copyOf(read), List.of());
            if (merged.isEmpty()) read.forEach(names::release);
            return merged;
        }

        @Override
        public synchronized void left() {
            if (gone) return;
            twin.left();
            unregister(this);
            publish(Change.LEFT);
            gone = true;
            offers.release(record.offered());
            reports.release(record.states());
            nameLists.release(record.readKeys());
            record.readKeys().forEach(names::release);
        }
    }
}
