package dev.attune.services.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.session.ClientFrame;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.OneLease;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.write.publish.FileServices;
import dev.attune.store.Command;
import dev.attune.store.CommandCodec;
import dev.attune.store.CommandResult;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three nodes over one store, with a virtual clock. */
final class InstanceDirectoryTest {
    private static final Principal ADA = Callers.administrator("ada");
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "app.yaml");
    private static final InstanceScope ORDERS = new InstanceScope("prod", "orders");

    private final StoreKeyspace store = new StoreKeyspace();
    private final Keyspace keyspace = new MeteredKeyspace();
    private final Map<String, Node> nodes = new TreeMap<>();
    private final Set<String> cutOff = new HashSet<>();
    private final AtomicLong now = new AtomicLong();
    private final AtomicLong leaderReads = new AtomicLong();
    private final AtomicLong logBytes = new AtomicLong();
    private final AtomicLong largestResponse = new AtomicLong();
    private final AtomicLong budget = new AtomicLong(1 << 30);
    private final Node first = new Node("n1");
    private final Node second = new Node("n2");
    private final Node replica = new Node("r1");
    private final InstanceService service = new InstanceService(
            first.directory, FileServices.create(store, Clock.systemUTC()).reader());
    private VoterPresence presence = VoterPresence.NONE;

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void release_writesAsMuchForALargeFleetAsForASmallOne() {
        List<InstanceRegistry.Entry> fleet = new ArrayList<>(second.connect("a", 10));
        long small = measureRelease(fleet, 2);
        fleet.addAll(second.connect("b", InstanceDirectory.SLICE_INSTANCES));

        assertThat(measureRelease(fleet, 3)).isBetween(1L, small + 10);
        assertThat(service.outcome(ADA, FILE, 3).value().applied()).isEqualTo(fleet.size());
        assertThat(list().value()).hasSize(fleet.size());
        assertThat(largestResponse.get()).isLessThan(InstanceDirectory.RESPONSE_BYTES_MAX + 200);
    }

    @Test
    void instanceWhoseVoterLagsBehind_isAnnouncedAsVoting() {
        InstanceRegistry.Entry voter = second.connect("b", 1).get(0);
        advance(1);
        assertThat(readRoster(first).applications()).containsExactly("orders");

        presence = VoterPresence.CONNECTED;
        voter.left();
        advance(1);
        assertThat(readRoster(first).applications()).containsExactly("orders");
    }

    private long measureRelease(List<InstanceRegistry.Entry> fleet, long release) {
        advance(3_000);
        logBytes.set(0);
        fleet.forEach(each -> report(each, release, true));
        advance(3_000);
        return logBytes.get();
    }

    @Test
    void pages_listEveryConnectionOnce_inOrder() {
        first.connect("i", 7);
        second.connect("i", 12);
        replica.connect("h", 5);
        advance(1);
        List<InstanceRecord> listed = new ArrayList<>();
        String after = "";
        do {
            InstancePage page = service.find(ADA, "prod", InstancePage.Criteria.unfiltered("", after, 4))
                    .value();
            assertThat(page.found()).isEqualTo(24);
            assertThat(page.instances()).hasSizeBetween(1, 5);
            listed.addAll(page.instances());
            after = page.after();
        } while (!after.isEmpty());
        assertThat(listed).hasSize(24).doesNotHaveDuplicates().isSortedAccordingTo(InstancePage.INSTANCE_ORDER);
    }

    @Test
    void otherNodes_applyTheCallersPermissions_andReturnEveryKindOfResult() {
        second.connect("i", 2).forEach(each -> report(each, 1, true));
        advance(1);
        var filter = new InstancePage.Criteria(
                "", "", "default", 1, FileRolloutStatus.State.APPLIED, KeyStatus.Effect.LIVE, "I1", "", 9);
        var others = new FilePermissions(List.of(new Grant("prod", "billing", "*", Set.of(Verb.READ))));

        assertThat(querySecond(new InstanceQuery.Search(ADA.rights(), filter)).found())
                .isOne();
        assertThat(querySecond(new InstanceQuery.Search(others, filter)).counts())
                .isEmpty();

        assertThat(querySecond(new InstanceQuery.Ids()).voting()).containsEntry("orders", List.of("i0", "i1"));
        assertThat(querySecond(new InstanceQuery.Senders())[0].releases()).containsEntry("app.yaml", 1L);
        assertThat(querySecond(new InstanceQuery.Outcome("app.yaml", 1, 0, List.of()))
                        .keys())
                .containsExactly(new KeyOutcome("size", KeyStatus.Effect.LIVE, 2, ""));
        second.connect("reports-no-reads", 1);
        assertThat(querySecond(new InstanceQuery.ReadKeys())).isEqualTo(new InstanceQuery.KeyUsage(2, Set.of("size")));
    }

    private <R> R querySecond(InstanceQuery<R> query) {
        return first
                .directory
                .query(InstanceDirectory.Selection.of("prod", ""), query, ReadLevel.STALE)
                .join()
                .value()
                .stream()
                .filter(part -> part.node().equals("n2"))
                .findFirst()
                .orElseThrow()
                .result();
    }

    @Test
    void unreachableNode_isReported_alsoAfterItsLeaseExpired_untilItIsRemoved() {
        first.connect("a", 1).forEach(each -> report(each, 1, true));
        second.connect("b", 3).forEach(each -> report(each, 1, true));
        advance(1);
        cutOff.add("n2");
        FleetView<ReleaseTally> outcome = service.outcome(ADA, FILE, 1);
        assertThat(outcome.value().applied()).isOne();
        assertThat(outcome.unknown()).isEqualTo(3);

        expireLease("n2");
        expireLease("r1");
        assertThat(list().unreachable()).isEqualTo(Map.of("n2", 3, "r1", 0));
        assertThat(list().pending()).isEmpty();
        nodes.remove("n2");
        assertThat(list().unreachable()).containsOnlyKeys("r1");
    }

    @Test
    void removedNodeWithInstances_isReportedUntilItsLeaseExpires_andIsNotAwaited() {
        second.connect("b", 3);
        advance(1);
        nodes.remove("n2");
        assertThat(list().unreachable()).isEqualTo(Map.of("n2", 3));
        assertThat(list().pending()).isEmpty();

        expireLease("n2");
        assertThat(list().unreachable()).isEmpty();
    }

    @Test
    void restartedNode_isPending_untilItsInstancesAreBackOrHadTimeToReconnect() {
        first.connect("a", 1);
        second.connect("b", 2);
        replica.connect("c", 2);
        advance(1);
        new Node("n2").connect("b", 2);
        new Node("r1").connect("c", 1);
        assertThat(list().pending()).containsExactlyInAnyOrder("n2", "r1");
        assertThat(list().unknown()).isOne();
        advance(1);
        assertThat(list().pending()).containsExactly("r1");
        advance(InstanceWriteQueue.RECONNECT_MILLIS);
        assertThat(list().pending()).isEmpty();
    }

    @Test
    void manyApplications_costANodeOneRoundTripToTheLeader() {
        for (int i = 0; i < 50; i++)
            replica.directory.local().joined(ADA, InstanceSpec.of("i", "prod", "app" + i), Set.of(), true);
        replica.connect("c", 1);
        advance(1);
        leaderReads.set(0);
        assertThat(service.touched(ADA, FILE).value()).hasSize(1);
        assertThat(leaderReads).hasValue(2);
    }

    @Test
    void lastVoterThatLosesItsConnection_staysAnnouncedWhileItIsExpected() {
        presence = VoterPresence.CONNECTED;
        InstanceRegistry.Entry voter = second.connect("b", 1).get(0);
        advance(1);
        presence = VoterPresence.RECONNECTING;
        voter.left();
        advance(1);
        assertThat(readRoster(first).applications()).containsExactly("orders");
        presence = VoterPresence.NONE;
        advance(1);
        assertThat(read(InstanceSummary.ALL)).isEmpty();
    }

    @Test
    void votersOfAStoppedNode_areExpectedElsewhere_andAfterItsRestart() {
        presence = VoterPresence.CONNECTED;
        second.connect("b", 2);
        advance(1);
        second.announcer.withdraw().join();
        assertThat(readRoster(first)).isEqualTo(new VoterRoster(Map.of(), Set.of("orders"), Set.of(), Set.of()));

        presence = VoterPresence.NONE;
        Node restarted = new Node("n2");
        advance(1);
        advance(InstanceWriteQueue.RECONNECT_MILLIS - 1);
        assertThat(readRoster(restarted).applications()).containsExactly("orders");
        advance(1);
        assertThat(readRoster(restarted).applications()).isEmpty();
    }

    @Test
    void votersOfARemovedNode_areExpectedElsewhere_untilItsLeaseExpires() {
        presence = VoterPresence.CONNECTED;
        second.connect("b", 1);
        advance(1);
        nodes.remove("n2");
        assertThat(readRoster(first)).isEqualTo(new VoterRoster(Map.of(), Set.of("orders"), Set.of(), Set.of()));
        expireLease("n2");
        assertThat(readRoster(first)).isEqualTo(new VoterRoster(Map.of(), Set.of(), Set.of(), Set.of()));
    }

    @Test
    void votersOfAMemberWithoutALease_areUnreachable() {
        presence = VoterPresence.CONNECTED;
        second.connect("b", 1);
        advance(1);
        expireLease("n2");
        assertThat(readRoster(first)).isEqualTo(new VoterRoster(Map.of(), Set.of(), Set.of("orders"), Set.of()));
    }

    @Test
    void instancesThatDoNotVote_areNotExpected() {
        second.directory.local().joined(ADA, InstanceSpec.of("b", "prod", "orders"), Set.of(), false);
        advance(1);
        assertThat(readRoster(first)).isEqualTo(new VoterRoster(Map.of("n2", Set.of()), Set.of(), Set.of(), Set.of()));
    }

    private static VoterRoster readRoster(Node node) {
        return node.directory.readRoster(ORDERS, node.listOthers());
    }

    @Test
    void stoppedNode_isNotMissed() {
        presence = VoterPresence.CONNECTED;
        second.connect("b", 2);
        advance(1);
        second.announcer.withdraw().join();
        cutOff.add("n2");
        assertThat(list()).isEqualTo(FleetView.complete(List.of()));
    }

    @Test
    void records_areStoredOnlyToAnnounceARejection() {
        List<InstanceRegistry.Entry> fleet = second.connect("b", 150);
        advance(1);
        assertThat(list().value()).hasSize(150);

        assertThat(read(InstanceRecord.range(ORDERS))).isEmpty();

        fleet.forEach(each -> report(each, 2, false));
        advance(1);
        assertThat(read(InstanceRecord.range(ORDERS))).hasSize(1);
        assertThat(service.outcome(ADA, FILE, 2).value().rejected()).isEqualTo(150);
    }

    @Test
    void failedWrite_isRepeated() {
        InstanceRegistry.Entry only = second.connect("b", 1).get(0);
        advance(1);
        only.left();
        store.majorityLost(true);
        advance(1);
        store.majorityLost(false);
        assertThat(read(InstanceSummary.ALL)).hasSize(1);
        advance(1);
        assertThat(read(InstanceSummary.ALL)).isEmpty();
    }

    @Test
    void storedSummary_keepsItsFormat() {
        assertThat(InstanceSummary.key(ORDERS, "n2").toUtf8()).isEqualTo("\0instance-summary/prod/orders/n2");
        assertThat(InstanceSummary.decode(Bytes.utf8("{\"instances\":3,\"run\":7}")))
                .isEqualTo(new InstanceSummary(3, 7));
    }

    @Test
    void reports_countOnceIfEqual_areDroppedIfTheyDoNotFit_andAreReleased() {
        budget.set(8 << 20);
        MemoryPool share = first.directory.local().memory().subscriptions();
        List<InstanceRegistry.Entry> fleet = first.connect("a", 20);
        fleet.forEach(each -> rejectManyFiles(each, 1));
        advance(1);
        assertThat(share.refused()).isZero();
        assertThat(InstanceRecord.decode(
                                read(InstanceRecord.range(ORDERS)).get(0).value())
                        .states()
                        .size())
                .isEqualTo(40);

        for (int i = 0; i < fleet.size(); i++) rejectManyFiles(fleet.get(i), i + 2);
        assertThat(share.used()).isBetween(share.limit() / 2, share.limit());
        assertThat(list().value()).hasSize(20).anyMatch(each -> each.states().isEmpty());

        fleet.forEach(InstanceRegistry.Entry::left);
        rejectManyFiles(fleet.get(0), 1);
        assertThat(share.used()).isZero();
    }

    @Test
    void recordsOfOtherNodes_countAgainstTheMemoryForResponses() {
        budget.set(8 << 20);
        second.connect("b", 20).forEach(each -> rejectManyFiles(each, 1));
        advance(1);

        assertThatThrownBy(this::list).hasMessageContaining("The list of instances needs more than");
        assertThat(first.directory.local().memory().responses().used()).isZero();
        assertThat(service.countTouched(ADA, FILE).value()).isEqualTo(20);
    }

    @Test
    void senders_shareEqualReleases_andCountUntilTheyAreDecoded() {
        first.connect("a", 2).forEach(each -> report(each, 1, true));
        second.connect("b", 1);
        advance(1);
        MemoryPool share = first.directory.local().memory().responses();
        AtomicLong peak = new AtomicLong();

        var parts = first.directory
                .query(
                        InstanceDirectory.Selection.of("prod", ""),
                        new InstanceQuery.Senders(),
                        ReadLevel.STALE,
                        slice -> {
                            peak.accumulateAndGet(share.used(), Math::max);
                            return slice;
                        })
                .join()
                .value();

        assertThat(parts.get(0).result()[0].releases())
                .isSameAs(parts.get(0).result()[1].releases());
        assertThat(peak).hasPositiveValue();
        assertThat(share.used()).isZero();
    }

    @Test
    void countsOfManyApplications_areLimited_onEveryNode() {
        budget.set(8 << 20);
        for (Node node : List.of(first, second)) {
            for (int i = 0; i < 200; i++)
                rejectManyFiles(
                        node.directory.local().joined(ADA, InstanceSpec.of("i", node.name, "app" + i), Set.of(), true),
                        1);
            advance(1);

            assertThatThrownBy(() -> service.find(ADA, node.name, InstancePage.Criteria.unfiltered("", "", 1)))
                    .hasMessageContaining("The list of instances needs more than");
            assertThat(node.directory.local().memory().responses().used()).isZero();
        }
    }

    @Test
    void instanceThatLeavesBeforeAnyWrite_leavesNothingInTheQueue() {
        InstanceWriteQueue queue = new InstanceWriteQueue(first.directory.local(), any -> presence, now::get);
        first.directory.local().addListener(queue);
        InstanceRegistry.Entry only = first.connect("a", 1).get(0);
        report(only, 1, false);

        only.left();

        assertThat(queue.isEmpty()).isTrue();
        assertThat(queue.withdrawSummaries(1)).isEmpty();
    }

    @Test
    void rollCall_listsOnlyTheInstancesOfAnotherNodeThatHaveResponded() {
        List<InstanceRegistry.Entry> entries = second.connect("i", 2);
        entries.get(0).onRollCall(call -> call == 1);
        entries.get(1).onRollCall(call -> call == 2);
        advance(1);

        assertThat(querySecond(new InstanceQuery.Ids(70)).voting()).containsEntry("orders", List.of("i0"));
        assertThat(querySecond(new InstanceQuery.Ids(30)).voting()).containsEntry("orders", List.of("i1"));
        assertThat(querySecond(new InstanceQuery.Ids(70)).voting()).containsEntry("orders", List.of("i0"));
    }

    private static void rejectManyFiles(InstanceRegistry.Entry instance, long release) {
        instance.report(
                IntStream.range(0, 100)
                        .mapToObj(i -> new ClientFrame.FileState("f" + i, release, false, "x".repeat(1_000)))
                        .toList(),
                List.of("size", "key" + release));
    }

    private FleetView<List<InstanceRecord>> list() {
        return first.directory.listRecords("prod", "orders", ReadLevel.LINEARIZABLE);
    }

    private List<KeyValue> read(KeyRange range) {
        return new KeyspaceClient(store).range(range, ReadLevel.STALE);
    }

    private void expireLease(String node) {
        store.write(new Command.RevokeLease(
                        read(KeyRange.key(InstanceSummary.nodeKey(node))).get(0).leaseId()))
                .join();
    }

    private void advance(long millis) {
        now.addAndGet(millis);
        nodes.values().forEach(each -> each.announcer.tick());
    }

    private static void report(InstanceRegistry.Entry instance, long release, boolean applied) {
        KeyReport keys = new KeyReport(List.of(new KeyStatus("size", KeyStatus.Effect.LIVE)), List.of(), 0);
        instance.report(
                List.of(new ClientFrame.FileState("app.yaml", release, applied, applied ? "" : "too small", keys)),
                List.of("size"));
    }

    private final class Node implements InstancePeers {
        final String name;
        final InstanceDirectory directory;
        final InstanceAnnouncer announcer;

        Node(String name) {
            this.name = name;
            Instances local = new Instances(name, Clock.systemUTC(), new MemoryBudget(budget::get));
            directory = new InstanceDirectory(local, this, keyspace, Runnable::run, Runnable::run);
            announcer = new InstanceAnnouncer(
                    local, any -> presence, keyspace, new OneLease(), name.equals("r1"), now::get);
            nodes.put(name, this);
        }

        List<InstanceRegistry.Entry> connect(String prefix, int count) {
            return IntStream.range(0, count)
                    .mapToObj(i -> directory
                            .local()
                            .joined(ADA, InstanceSpec.of(prefix + i, "prod", "orders"), Set.of(), true))
                    .toList();
        }

        @Override
        public Map<String, Boolean> listOthers() {
            return nodes.keySet().stream()
                    .filter(each -> !each.equals(name))
                    .collect(Collectors.toMap(each -> each, "r1"::equals));
        }

        @Override
        public CompletableFuture<Bytes> call(String node, Bytes request) {
            if (cutOff.contains(node)) return InstancePeers.NONE.call(node, request);
            return CompletableFuture.completedFuture(request)
                    .thenApply(Objects.requireNonNull(nodes.get(node)).directory::respond)
                    .thenApply(response -> {
                        largestResponse.accumulateAndGet(response.size(), Math::max);
                        return response;
                    });
        }
    }

    private final class MeteredKeyspace implements Keyspace {
        @Override
        public CompletableFuture<CommandResult> write(Command command) {
            logBytes.addAndGet(CommandCodec.encode(command).length);
            return store.write(command);
        }

        @Override
        public CompletableFuture<CommandResult> read(Operation operation, ReadLevel level) {
            if (level.linearizable()) leaderReads.incrementAndGet();
            return store.read(operation, level);
        }

        @Override
        public Keyspace.Watch watch(WatchSpec spec, WatchSink sink) {
            return store.watch(spec, sink);
        }
    }
}
