package dev.attune.services.delivery.crashes;

import dev.attune.access.Principal;
import dev.attune.api.instances.CrashInfo;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.InstanceScope;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.session.ClientFrame;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.instances.CrashService;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstancePeers;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.StartFailureService;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.publish.WriteOptions;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The crash detection of two nodes on one store, with a virtual clock. The application is {@code prod/orders}. */
final class TwoNodes implements AutoCloseable {
    static final Coordinate FILE = new Coordinate("prod", "orders", "default", "a.properties");
    /** Instances report that keys with this prefix need a restart. */
    static final String READ_AT_START = "pool.";

    private static final Principal ADMIN = Callers.administrator("ada");

    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final StoreKeyspace keyspace = StoreKeyspace.onCallingThreads();
    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final PublishService files = FileServices.create(keyspace, clock).publisher();
    private final InstanceDirectory directory = InstanceDirectory.ofSingleNode(keyspace, clock);
    private final StartFailureService failures = new StartFailureService(store, directory.local(), clock);
    private final List<LostConnections> nodes = List.of(new LostConnections(clock), new LostConnections(clock));
    private final List<CrashDetector> detectors = List.of(createDetector(0), createDetector(1));
    private final List<Connection> connections = new ArrayList<>();
    private long release = 1;

    record Write(long revision, Instant time) {
        boolean isUndoneBy(String command) {
            List<String> words = List.of(command.split(" "));
            return words.contains("--to")
                    ? !Instant.parse(words.get(words.indexOf("--to") + 1)).isAfter(time)
                    : command.endsWith("--write " + revision);
        }
    }

    TwoNodes() {
        files.publish(ADMIN, FILE, Bytes.utf8("greeting=hello"), WriteOptions.because(""));
        now = now.plusSeconds(3600);
    }

    private CrashDetector createDetector(int node) {
        return new CrashDetector(
                store,
                directory,
                nodes.get(node),
                request -> List.of(
                        CompletableFuture.completedFuture(nodes.get(1 - node).respond(request))),
                () -> false,
                clock);
    }

    boolean isRoundDue() {
        return now.getEpochSecond() % CrashDetector.ROUND_SECONDS == 0;
    }

    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            if (isRoundDue()) detectors.forEach(CrashDetector::runRound);
        }
    }

    /** Gives a key a new value. */
    Write write(String key) {
        now = now.plusMillis(1);
        Write write = new Write(
                files.set(ADMIN, FILE, key, "v" + ++release, WriteOptions.because(""))
                        .revision(),
                now);
        now = now.plusMillis(1);
        for (Connection each : connections) {
            if (key.startsWith(READ_AT_START)) each.waiting.add(new KeyStatus(key, KeyStatus.Effect.RESTART_REQUIRED));
            each.deliver();
        }
        return write;
    }

    /** @param version empty if the process reports none */
    Connection connect(String id, String version, int node) {
        Map<String, String> labels = version.isEmpty() ? Map.of() : Map.of("service.version", version);
        Connection connection = new Connection(new InstanceSpec(id, "prod", "orders", "default", "", "", labels), node);
        connections.add(connection);
        connection.deliver();
        return connection;
    }

    Optional<CrashInfo> findAlarm() {
        return new CrashService(store, clock).list(ADMIN, "prod", "").stream().findFirst();
    }

    /** Returns whether a report was ever stored, and therefore sent, even if it has ended. */
    boolean hasRaisedAlarm() {
        return store.one(CrashReport.key(new InstanceScope("prod", "orders")), ReadLevel.STALE)
                .isPresent();
    }

    /** Returns the departures as the first node sees them, while a third node is down. */
    Set<InstanceRef> listDeparted(String environment) {
        RecentDepartures second = new RecentDepartures(nodes.get(1), InstancePeers.NONE::call);
        return new RecentDepartures(
                        nodes.get(0),
                        (node, request) -> node.equals("second")
                                ? CompletableFuture.completedFuture(second.respond(request))
                                : InstancePeers.NONE.call(node, request))
                .list(environment, List.of("second", "third"));
    }

    String readFailedStart() {
        return failures.list(ADMIN, "prod", "").get(0).cause();
    }

    @Override
    public void close() {
        keyspace.close();
    }

    /** The first connection of a process. */
    final class Connection {
        private final InstanceSpec spec;
        private final InstanceRegistry.Entry entry;
        private final Voters.Seat seat;
        private final List<KeyStatus> waiting = new ArrayList<>();

        @SuppressWarnings("NullAway") // Nothing uses the subscription.
        private Connection(InstanceSpec spec, int node) {
            this.spec = spec;
            entry = directory.local().joined(ADMIN, spec, Set.of(), true);
            seat = nodes.get(node)
                    .inFrontOf(Voters.NONE)
                    .with(new ClientTraits(true, true))
                    .joined(spec, null);
        }

        private void deliver() {
            var content =
                    new FileContent(FILE.file(), FILE.cluster(), release, 1, "0".repeat(64), Bytes.EMPTY, Map.of());
            entry.offered(new ConfigUpdate(1, true, List.of(content), List.of()));
            entry.report(
                    List.of(new ClientFrame.FileState(
                            FILE.file(), release, true, "", new KeyReport(List.of(), waiting, 0))),
                    List.of());
        }

        void failStart() {
            seat.startFailed("failed");
            failures.report(ADMIN, new ClientFrame.StartFailed(1, spec, Map.of(FILE.file(), release), "failed"));
            stop();
        }

        void stop() {
            seat.departed();
            kill();
        }

        void finish() {
            seat.exiting();
            stop();
        }

        void exit() {
            seat.exiting();
            kill();
        }

        void kill() {
            connections.remove(this);
            entry.left();
            seat.left();
        }
    }
}
