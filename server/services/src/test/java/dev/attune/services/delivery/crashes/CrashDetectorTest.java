package dev.attune.services.delivery.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.api.files.FileLocation;
import dev.attune.api.instances.CrashInfo;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.instances.CrashService;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.write.FileWriter;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.services.write.undo.RollbackIntent;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Five instances, whose connections alternate between two nodes, have just got a release of a file that they import. */
final class CrashDetectorTest {
    private static final Coordinate SHARED = new Coordinate("prod", "infra", "default", "cache.properties");
    private static final Principal ADMIN = Callers.administrator("ada");
    private static final WriteOptions WHY = WriteOptions.because("");

    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final FileServices services = FileServices.create(keyspace, clock);
    private final PublishService files = services.publisher();
    private long write;
    private boolean handshakesFailing;
    private final InstanceDirectory directory = InstanceDirectory.ofSingleNode(keyspace, clock);
    private final List<LostConnections> nodes = List.of(new LostConnections(clock), new LostConnections(clock));
    private final CrashDetector detector = new CrashDetector(
            store,
            directory,
            nodes.get(0),
            request -> List.of(CompletableFuture.completedFuture(nodes.get(1).respond(request))),
            () -> handshakesFailing,
            clock);
    private List<Connection> fleet = List.of();

    private record Connection(InstanceRegistry.Entry entry, Voters.Seat seat) {
        void depart() {
            seat.departed();
            lose();
        }

        void cutOff() {
            seat.cutOff();
            lose();
        }

        void lose() {
            entry.left();
            seat.left();
        }
    }

    @BeforeEach
    void release() {
        files.publish(ADMIN, SHARED, Bytes.utf8("mb=1"), WHY);
        new SettingsService(store, new Audit(clock))
                .update(
                        ADMIN,
                        new Coordinate("prod", "infra", "default", SHARED.file()),
                        old -> new FileSettings(true, "", List.of(), ""));
        files.publish(
                ADMIN,
                new Coordinate("prod", "orders", "default", "a.properties"),
                Bytes.utf8("attune.import=infra/cache.properties"),
                WHY);
        pass(5);
        fleet = connect("a", 5, true);
        pass(5);
        write = files.set(ADMIN, SHARED, "mb", "512", WHY).revision();
        pass(5);
    }

    @AfterEach
    void close() {
        keyspace.close();
    }

    @SuppressWarnings("NullAway") // Nothing uses the subscription.
    private List<Connection> connect(String prefix, int count, boolean newProcess) {
        return IntStream.range(0, count)
                .mapToObj(i -> {
                    InstanceSpec spec = InstanceSpec.of(prefix + i, "prod", "orders");
                    Voters voters = nodes.get(i % 2).inFrontOf(Voters.NONE).with(new ClientTraits(true, newProcess));
                    return new Connection(
                            directory.local().joined(ADMIN, spec, Set.of(), true), voters.joined(spec, null));
                })
                .toList();
    }

    private List<CrashInfo> pass(int seconds) {
        for (long passed = 0; passed < seconds; passed += CrashDetector.ROUND_SECONDS) {
            now = now.plusSeconds(CrashDetector.ROUND_SECONDS);
            detector.runRound();
        }
        return new CrashService(store, clock).list(ADMIN, "prod", "");
    }

    @Test
    void majorityThatDies_isReported_untilTheRollback() {
        fleet.subList(0, 3).forEach(Connection::lose);
        assertThat(pass(60)).as("a scale-down").isEmpty();
        fleet.get(3).lose();

        assertThat(pass(60))
                .containsExactly(new CrashInfo(
                        "prod",
                        "orders",
                        new FileLocation("prod", "infra", "default", SHARED.file()),
                        2L,
                        1,
                        "2030-01-01T00:00:10Z",
                        4,
                        5,
                        "attune rollback prod --write " + write,
                        null));
        files.rollback(ADMIN, SHARED, 1, WHY);
        fleet.forEach(Connection::lose);
        assertThat(pass(60)).isEmpty();
        files.set(ADMIN, SHARED, "other", "1", WHY);
        assertThat(pass(60)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void instancesThatAreBackAtOnce_areReportedOnlyInACrashLoop(boolean newProcess) {
        for (int i = 0; i < 6; i++) {
            fleet.forEach(Connection::lose);
            fleet = connect("a", 5, newProcess);
            pass(10);
        }
        assertThat(pass(5)).hasSize(newProcess ? 1 : 0);
    }

    @Test
    void severalReleases_areReported_untilTheEarliestIsUndone() {
        files.set(ADMIN, SHARED, "harmless", "1", WHY);
        pass(5);
        fleet.forEach(Connection::lose);
        assertThat(pass(60)).extracting(CrashInfo::releases).containsExactly(2);

        files.rollback(ADMIN, SHARED, 2, WHY);
        assertThat(pass(5))
                .extracting(CrashInfo::undo)
                .containsExactly("attune rollback prod/orders --to 2030-01-01T00:00:10Z --shared --secrets");
        files.rollback(ADMIN, SHARED, 1, WHY);
        assertThat(pass(5)).isEmpty();
    }

    @Test
    void laterWrite_staysASuspect_whenOnlyAnEarlierOneIsUndone() {
        long later = files.set(ADMIN, SHARED, "threads", "9999", WHY).revision();
        pass(5);
        new FileWriter(services.pipeline())
                .write(
                        new FileEdit.RollBack(SHARED, 3, 1, new RollbackIntent.Undo(2, false)),
                        new ReleaseMetadata("ada", "", clock.millis(), 3, 0, ReleaseKind.ROLLBACK),
                        List.of(),
                        null);
        pass(5);
        fleet.forEach(Connection::lose);

        assertThat(pass(60)).extracting(CrashInfo::undo).containsExactly("attune rollback prod --write " + later);
    }

    @Test
    void releaseDuringACrashLoop_isAddedToTheReport() {
        fleet.forEach(Connection::lose);
        pass(60);
        nodes.get(1).forget(new InstanceScope("prod", "orders"), any -> true);
        fleet = connect("a", 5, true);
        files.set(ADMIN, new Coordinate("prod", "orders", "default", "a.properties"), "harmless", "1", WHY);
        fleet.forEach(Connection::lose);

        CrashInfo crash = pass(60).get(0);
        assertThat(crash.releases()).isEqualTo(2);
        assertThat(crash.time()).isEqualTo("2030-01-01T00:00:10Z");
    }

    @Test
    void callerWhoMayNotReadTheImport_seesTheReportWithoutIt() {
        fleet.forEach(Connection::lose);
        pass(60);
        var own = new FilePermissions(List.of(new Grant("prod", "orders", "*", Set.of(Verb.READ))));
        var team = new Principal("team", Optional.of(Role.SCOPED), "", 0, own, List.of(), 0, List.of(), false);

        CrashInfo crash = new CrashService(store, clock).list(team, "prod", "").get(0);
        assertThat(crash.died()).isEqualTo(5);
        assertThat(crash.location()).isNull();
        assertThat(crash.release()).isNull();
    }

    @Test
    void releaseOfAnOldCanaryRule_isReported() {
        GrayDraft rule = new GrayDraft("few", new Audience(Set.of(), List.of(), Map.of(), 1_000), -1, "salt");
        services.canaries().put(ADMIN, SHARED, rule, Bytes.utf8("mb=9"), WHY);
        pass(900);
        long released =
                services.canaries().release(ADMIN, SHARED, "few", false, WHY).revision();
        fleet.forEach(Connection::lose);

        assertThat(pass(60)).extracting(CrashInfo::undo).containsExactly("attune rollback prod --write " + released);
    }

    @Test
    void deletion_isReported_untilTheFileIsBack() {
        pass(900);
        Coordinate own = new Coordinate("prod", "orders", "default", "a.properties");
        files.delete(ADMIN, own, false, WHY);
        fleet.forEach(Connection::lose);
        assertThat(pass(60)).extracting(CrashInfo::release).containsExactly(0L);

        files.rollback(ADMIN, own, 1, WHY);
        assertThat(pass(5)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deathsOrFailedStartsAfterADeployment_areReported(boolean failStarts) {
        fleet.forEach(Connection::depart);
        fleet = connect("b", 5, true);
        pass(5);
        if (failStarts) fleet.forEach(each -> each.seat.startFailed("no memory"));
        fleet.forEach(failStarts ? Connection::depart : Connection::lose);

        assertThat(pass(60)).extracting(CrashInfo::undo).containsExactly("attune rollback prod --write " + write);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void processesThatEndThemselves_areReported_exceptASingleJob(int count) {
        fleet.subList(count, 5).forEach(Connection::depart);
        fleet.forEach(each -> each.seat.exiting());
        fleet.forEach(Connection::lose);

        assertThat(pass(60)).hasSize(count - 1);
    }

    @Test
    void crashLoopThatAWriteHasRepaired_isNotReported() {
        for (int i = 0; i < 3; i++) {
            fleet.forEach(Connection::lose);
            if (i < 2) fleet = connect("a", 5, true);
            pass(5);
        }
        files.set(ADMIN, SHARED, "mb", "2", WHY);
        connect("a", 5, true);

        assertThat(pass(120)).isEmpty();
    }

    @Test
    void deathsOfAFailedWrite_areNotBlamedOnAnEarlierOne() {
        fleet.forEach(Connection::lose);
        recordFailedWrite(clock.millis());
        assertThat(pass(60)).isEmpty();
        fleet = connect("a", 5, true);
        pass(5);

        long fatal = files.set(ADMIN, SHARED, "mb", "9999", WHY).revision();
        fleet.forEach(Connection::lose);

        assertThat(pass(60)).extracting(CrashInfo::undo).containsExactly("attune rollback prod --write " + fatal);
    }

    @Test
    void writeDuringARolloutThatItsDeathsRollBack_isStillReported() {
        long rolloutStart = clock.millis();
        pass(5);
        files.set(ADMIN, SHARED, "mb", "9999", WHY);
        fleet.forEach(Connection::lose);
        recordFailedWrite(rolloutStart);

        assertThat(pass(60)).hasSize(1);
    }

    private void commit(Operation operation) {
        store.run(new Operation.Txn(List.of(), List.of(operation), List.of()));
    }

    private void recordFailedWrite(long startMillis) {
        var edit = new WriteRecord.Edit(SHARED, WriteRecord.Action.RELEASE, 2, 3);
        AuditRecord record = AuditRecord.of(clock.millis(), "x", "ada", "file.publish", SHARED.toString(), "")
                .withWrite(new WriteRecord("prod", startMillis, "", "", 0, true, List.of(edit), null));
        commit(Operation.Put.of(AuditRecord.key(record.id()), record.encode()));
        long revision = store.one(AuditRecord.key(record.id()), ReadLevel.LINEARIZABLE)
                .orElseThrow()
                .createRevision();
        commit(new WriteResult(WriteResult.Outcome.ROLLED_BACK, clock.millis(), 0, "", "", List.of()).store(revision));
    }

    @Test
    void cutOffForTheToken_isNoCrash_evenAfterAnEarlierReconnect() {
        fleet.forEach(Connection::lose);
        pass(5);
        connect("a", 5, false).forEach(Connection::cutOff);
        assertThat(pass(120)).isEmpty();
    }

    @Test
    void deathAfterTheRenewalOfAToken_isReported() {
        fleet.forEach(Connection::cutOff);
        pass(5);
        connect("a", 5, false).subList(0, 4).forEach(Connection::lose);
        assertThat(pass(60)).hasSize(1);
    }

    @Test
    void lossesWhileHandshakesFail_countOnlyIfTheyOutlastTheRepair() {
        fleet.forEach(Connection::lose);
        pass(15);
        handshakesFailing = true;
        assertThat(pass(180)).isEmpty();
        handshakesFailing = false;
        assertThat(pass(60)).hasSize(1);
    }

    @Test
    void exitsWhileHandshakesFail_areReported() {
        handshakesFailing = true;
        fleet.forEach(each -> each.seat().exiting());
        fleet.forEach(Connection::lose);
        assertThat(pass(60)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"report.title,0", "server.port,1"})
    void portInUse_isBlamedOnlyOnAWriteOfAPort(String key, int reports) {
        fleet.forEach(Connection::depart);
        pass(900);
        files.set(ADMIN, SHARED, key, "8080", WHY);
        pass(5);

        fleet = connect("b", 1, true);
        fleet.get(0).seat.startFailed("BindException: Address already in use (Port 8080 is already in use)");
        fleet.get(0).depart();

        assertThat(pass(60)).hasSize(reports);
    }

    /** Returns the write of a value that processes get after running well for long. */
    private long writeToSettledHosts() {
        fleet.forEach(Connection::depart);
        fleet = connect("host-1", 5, true);
        pass(900);
        long fatal = files.set(ADMIN, SHARED, "mb", "9999", WHY).revision();
        pass(150);
        return fatal;
    }

    private boolean isReportedAsRestarted() {
        Bytes key = CrashReport.key(new InstanceScope("prod", "orders"));
        return CrashReport.decode(
                        store.one(key, ReadLevel.LINEARIZABLE).orElseThrow().value())
                .restarted();
    }

    @ParameterizedTest
    @ValueSource(strings = {"host-1", "host-2"})
    void crashesThatAreRestarted_areReported_andAgainIfTheyGoOn(String newIds) {
        long fatal = writeToSettledHosts();
        fleet.forEach(Connection::lose);
        pass(5);
        fleet = connect(newIds, 5, true);

        assertThat(pass(45)).extracting(CrashInfo::undo).containsExactly("attune rollback prod --write " + fatal);
        assertThat(isReportedAsRestarted()).isTrue();

        for (int i = 0; i < 2; i++) {
            fleet.forEach(Connection::lose);
            fleet = connect(newIds, 5, true);
            pass(60);
        }
        assertThat(isReportedAsRestarted()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1,host-1,true", "5,other-1,true", "5,host-1,false"})
    void oneRestart_anEviction_andAReconnect_areNoCrash(int count, String newIds, boolean newProcess) {
        writeToSettledHosts();
        fleet.subList(0, count).forEach(Connection::lose);
        pass(5);
        connect(newIds, count, newProcess);

        assertThat(pass(120)).isEmpty();
    }

    /** Ends the process on one host, which a new one follows after five seconds. */
    private Connection restart(Connection process, Consumer<Connection> end, String newId) {
        end.accept(process);
        pass(5);
        return connect(newId, 1, true).getFirst();
    }

    @ParameterizedTest
    @CsvSource({"150,host-1", "150,host-2", "900,host-1"})
    void processThatDiesTwiceWithAValue_isReportedAsRestarted(int secondsBefore, String newId) {
        fleet.forEach(Connection::depart);
        fleet = connect("host-1", 5, true);
        pass(secondsBefore);
        long fatal = files.set(ADMIN, SHARED, "mb", "9999", WHY).revision();
        pass(150);
        Connection second = restart(fleet.getFirst(), Connection::lose, newId);
        assertThat(pass(150)).isEmpty();

        restart(second, Connection::lose, newId);

        assertThat(pass(45)).singleElement().satisfies(each -> {
            assertThat(each.died()).isEqualTo(1);
            assertThat(each.undo()).isEqualTo("attune rollback prod --write " + fatal);
        });
        assertThat(isReportedAsRestarted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    void twoRestarts_ofWhichOneIsOrderly_areNoCrash(boolean isFirstOrderly, boolean isSecondOrderly) {
        writeToSettledHosts();
        Connection second = restart(fleet.getFirst(), isFirstOrderly ? Connection::depart : Connection::lose, "host-1");
        pass(100);
        restart(second, isSecondOrderly ? Connection::depart : Connection::lose, "host-1");

        assertThat(pass(120)).isEmpty();
    }

    @Test
    void twoProcessesOfAHost_thatDieOnceEach_areNoCrash() {
        writeToSettledHosts();
        restart(fleet.get(0), Connection::lose, "host-2");
        pass(100);
        restart(fleet.get(1), Connection::lose, "host-3");

        assertThat(pass(120)).isEmpty();
    }

    @Test
    void processThatKeptDyingBeforeTheWrite_isNotBlamedOnIt() {
        writeToSettledHosts();
        pass(900);
        Connection process = fleet.getFirst();
        for (int i = 0; i < 6; i++) {
            process = restart(process, Connection::lose, "host-1");
            pass(100);
            if (i == 2) files.set(ADMIN, SHARED, "mb", "2", WHY);
            assertThat(pass(50)).isEmpty();
        }
    }

    @Test
    void orderlyStop_isNoCrash() {
        fleet.forEach(Connection::depart);
        assertThat(pass(120)).isEmpty();
    }

    @Test
    void rollingDeploymentThatKillsInstances_isNoCrash() {
        for (int i = 0; i < 5; i++) {
            fleet.get(i).lose();
            pass(60);
            connect("b" + i, 1, true);
        }
        assertThat(pass(60)).isEmpty();
    }

    @Test
    void shortOutages_areNoCrash() {
        for (int i = 0; i < 3; i++) {
            fleet.forEach(Connection::lose);
            pass(20);
            fleet = connect("a", 5, false);
            pass(130);
        }
        assertThat(pass(5)).isEmpty();
    }

    @Test
    void deathLongAfterTheRelease_isNotBlamedOnIt() {
        pass(900);
        fleet.forEach(Connection::lose);
        assertThat(pass(60)).isEmpty();
        assertThat(nodes.get(0).listApplications()).isEmpty();
    }
}
