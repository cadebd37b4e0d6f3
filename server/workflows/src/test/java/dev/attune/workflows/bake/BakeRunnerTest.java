package dev.attune.workflows.bake;

import static dev.attune.workflows.bake.BakeFixture.ADA;
import static dev.attune.workflows.bake.BakeFixture.BO;
import static dev.attune.workflows.bake.BakeFixture.ORDERS;
import static dev.attune.workflows.bake.BakeFixture.WHY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.overview.BakeInfo;
import dev.attune.api.overview.HarmList;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.BakeSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.BakeRecord;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.notify.event.Notification;
import dev.attune.services.write.publish.WriteOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
final class BakeRunnerTest {
    private static final BakeSettings UNDO = new BakeSettings(300, true);
    private static final String FAILURES = "100% of 540 requests got 5xx responses (before: 0%)";

    private BakeFixture leader;

    @BeforeEach
    void collectHistory(@TempDir Path directory) throws IOException {
        leader = new BakeFixture(directory);
        leader.pass(600);
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private List<String> listEventStates() {
        return leader.events.stream().map(each -> each.labels().get("state")).toList();
    }

    @Test
    void harmlessWrite_isJudgedAfterFiveMinutes_andRaisesNothing() {
        long write = leader.set(ADA, "other", "2");
        leader.pass(300);
        assertThat(leader.readResults(write)).containsExactly("orders baking");

        leader.pass(20);

        assertThat(leader.readResults(write))
                .containsExactly(
                        "orders no-harm-seen: 2700 requests, 0% 5xx, 30 ms (before: 0% 5xx, 30 ms); too little history to check silence and new errors");
        assertThat(leader.events).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void outageOfPrometheus_leavesTheWriteUnjudged(boolean fromTheStart) {
        if (fromTheStart) {
            leader.reporting.clear();
            leader.pass(1_200);
        }
        leader.gap = Optional.of("Prometheus is unreachable");
        long write = leader.set(ADA, "other", "2");
        leader.pass(320);
        assertThat(leader.readResults(write)).containsExactly("orders not-judged: Prometheus is unreachable");
    }

    @Test
    void lateSamples_lengthenTheBakeTime_andDelayTheCheckOfItsUndo() {
        leader.delayMillis = 180_000;
        leader.setBake(new BakeSettings(180, true));
        long write = leader.set(ADA, "status", "500");
        leader.pass(900);

        assertThat(leader.readWrite(write).undone()).isNotNull();
        assertThat(listEventStates()).containsExactly("undone", "recovered");
    }

    @Test
    void bakeTime_waitsForThePastFromPrometheus() {
        leader.awaitsPast = true;
        long write = leader.set(ADA, "pool", "1");
        leader.pass(15);
        assertThat(leader.readResults(write)).isEmpty();
        leader.awaitsPast = false;
        leader.pass(60);
        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders worse");
    }

    @Test
    void earlierWriteWithoutHistory_doesNotHideTheHarmOfALaterOne() {
        leader.changeLeader();
        leader.pass(20);
        leader.set(BO, "other", "2");
        leader.pass(200);
        long write = leader.set(ADA, "status", "500");
        leader.pass(90);

        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders worse");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 60, 200})
    void harmThatBeginsWithANewerWrite_undoesOnlyThat(int seconds) {
        leader.protect();
        long earlier = leader.set(BO, "other", "2");
        leader.pass(seconds);
        long write = leader.set(ADA, "status", "500");
        leader.pass(90);

        assertThat(leader.readWrite(write).undone()).isNotNull();
        assertThat(leader.readWrite(earlier).undone()).isNull();
    }

    @Test
    void totalFailure_isNamedWithin90Seconds_untilItsUndoHasHelped() {
        long write = leader.set(ADA, "status", "500");
        leader.pass(90);

        assertThat(leader.listProblems())
                .containsExactly("prod/orders is worse since write " + write + " by ada (status): " + FAILURES
                        + ". To undo it, run: attune rollback prod --write " + write);
        assertThat(leader.readResults(write)).containsExactly("orders worse: " + FAILURES);
        HarmList.Entry entry =
                new HarmService(leader.store).list(ADA, "prod", "").findings().get(0);
        assertThat(entry.chart())
                .extracting(HarmList.Point::failed)
                .startsWith(0L)
                .endsWith(90L);

        leader.pass(900);
        leader.undo(BO, write);
        leader.pass(10);
        assertThat(leader.listProblems()).singleElement().asString().contains("The write was undone by bo.");
        leader.pass(70);

        assertThat(leader.listProblems()).isEmpty();
        assertThat(listEventStates()).containsExactly("worse", "recovered");
    }

    @Test
    void automaticUndo_restoresTheKey_keepsALaterWrite_andIsChecked() {
        leader.setBake(UNDO);
        long write = leader.set(ADA, "status", "500");
        leader.pass(40);
        long later = leader.set(BO, "other", "2");
        leader.pass(400);

        assertThat(leader.readWrite(write).undone())
                .extracting(HistoryPage.Undo::by)
                .isEqualTo("attune:bake-time");
        assertThat(leader.readWrite(later).undone()).isNull();
        assertThat(leader.readResults(later)).singleElement().asString().startsWith("orders no-harm-seen");
        assertThat(listEventStates()).containsExactly("undone", "recovered");
    }

    @Test
    void harmOfAnotherCause_isNamedAsNotRecovered_andNothingIsRedone() {
        leader.setBake(UNDO);
        long write = leader.set(ADA, "other", "2");
        leader.databaseDown = true;
        leader.pass(600);

        assertThat(listEventStates()).containsExactly("undone", "not-recovered");
        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("has not recovered after an undo", "was probably not the cause");
        long undo = Objects.requireNonNull(leader.readWrite(write).undone()).revision();
        assertThat(leader.readWrite(Long.MAX_VALUE - 1).revision()).isEqualTo(undo);
        assertThat(leader.readResults(undo)).singleElement().asString().startsWith("orders worse: not recovered");
    }

    @Test
    void instanceThatStaysStuckAfterAnUndo_isNamed_untilItServesAgain() {
        long write = leader.set(ADA, "other", "2");
        leader.stuck.add("i1");
        leader.pass(30);
        leader.undo(ADA, write);
        leader.pass(150);
        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("on i1, no request completed", "These instances need a restart");

        leader.stuck.clear();
        leader.pass(30);

        assertThat(listEventStates()).containsExactly("not-recovered", "recovered");
    }

    @Test
    void twoWritesBeforeTheHarm_areBothNamed_andTheNewerOneIsBlamed() {
        long first = leader.set(ADA, "other", "2");
        leader.pass(30);
        long second = leader.set(BO, "status", "500");
        leader.pass(90);

        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("since write " + second + " by bo (status): ")
                .endsWith("Other recent changes: write " + first + " by ada (other). To undo write " + second
                        + ", run: attune rollback prod --write " + second);

        leader.undo(ADA, first);
        leader.pass(150);
        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("has not recovered")
                .endsWith(": attune rollback prod --write " + second);
    }

    @ParameterizedTest
    @CsvSource({"10,200,true", "15,200,true", "15,210,true", "15,220,true", "15,30,false", "30,200,true", "30,30,false"
    })
    void replacementAfterAnEarlierWrite_preventsTheUndoOnlyIfItIsRecent(
            int reportSeconds, int ageSeconds, boolean isUndone) {
        leader.reportSeconds = reportSeconds;
        leader.protect();
        leader.pass(1_800);
        leader.set(BO, "other", "2");
        leader.instancePrefix = "new";
        leader.pass(ageSeconds);
        long harmful = leader.set(ADA, "status", "500");
        leader.pass(9 * reportSeconds);

        assertThat(leader.readWrite(harmful).undone() != null).isEqualTo(isUndone);
        if (!isUndone)
            assertThat(leader.listProblems()).singleElement().asString().contains("instances were also replaced");
    }

    static Stream<Arguments> automaticUndo_staysWithinItsLimits() {
        return Stream.of(
                objection("this kind of harm is only reported", x -> {
                    x.pass(3_600);
                    x.set(ADA, "error", "t1");
                }),
                objection("a deployment may be the cause", x -> {
                    x.deployment = Optional.of("version 2 is deployed");
                    x.set(ADA, "status", "500");
                }),
                objection("a deployment may be the cause", x -> {
                    x.instancePrefix = "new";
                    x.set(ADA, "status", "500");
                }),
                objection(
                        "the write is an emergency release",
                        x -> x.files.set(
                                ADA,
                                ORDERS,
                                "status",
                                "500",
                                new WriteOptions(
                                        "fire",
                                        ReleaseMetadata.ANY_BASE,
                                        null,
                                        List.of(),
                                        null,
                                        null,
                                        Set.of(Exemption.EMERGENCY)))),
                objection(
                        "the write changed a secret",
                        x -> x.files.publish(ADA, ORDERS, Bytes.utf8("status=500\npassword={secret}abc\n"), WHY)),
                objection("the write is itself an undo", x -> {
                    long write = x.set(ADA, "other", "2");
                    x.pass(600);
                    x.undo(ADA, write);
                    x.databaseDown = true;
                }),
                objection("a later write changed the same keys", x -> {
                    x.set(ADA, "status", "500");
                    x.pass(40);
                    x.set(BO, "status", "503");
                }));
    }

    private static Arguments objection(String reason, Consumer<BakeFixture> write) {
        return Arguments.of(reason, write);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void automaticUndo_staysWithinItsLimits(String reason, Consumer<BakeFixture> write) {
        leader.setBake(UNDO);
        write.accept(leader);
        leader.pass(150);

        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("Nothing was undone automatically, because " + reason);
        assertThat(leader.readWrite(Long.MAX_VALUE - 1).author()).isNotEqualTo("attune:bake-time");
    }

    @Test
    void sharedFile_bakesInEachImporter_andIsUndoneOnce() {
        Coordinate shared = new Coordinate("prod", "infra", "default", "db.properties");
        leader.files.publish(ADA, shared, Bytes.utf8("url=a\n"), WHY);
        leader.settings.update(
                ADA,
                new Coordinate("prod", "infra", "default", shared.file()),
                old -> new FileSettings(true, "", List.of(), ""));
        for (String each : List.of("billing", "mail")) {
            leader.files.publish(
                    ADA,
                    new Coordinate("prod", each, "default", "a.properties"),
                    Bytes.utf8("attune.import=infra/db.properties"),
                    WHY);
            leader.reporting.add(each);
            leader.connected.add(each);
        }
        leader.setBake(UNDO);
        leader.pass(600);

        long write = leader.files.set(ADA, shared, "status", "500", WHY).revision();
        leader.pass(90);

        assertThat(leader.readResults(write)).containsExactly("billing worse: " + FAILURES, "mail worse: " + FAILURES);
        assertThat(leader.readWrite("infra", write).bake()).hasSize(2);
        assertThat(leader.readWrite("mail", write).bake())
                .extracting(BakeInfo::application)
                .containsExactly("mail");
        assertThat(leader.events)
                .extracting(Notification::message)
                .hasSize(2)
                .allMatch(each -> each.startsWith("The write was undone by attune:bake-time."));
    }

    @Test
    void writeThatLeavesMostInstancesUnready_isUndone() {
        leader.set(ADA, "ready", "true");
        leader.setBake(UNDO);
        leader.pass(600);
        leader.set(ADA, "ready", "false");
        leader.pass(90);

        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("3 of 3 instances are not ready", "undone by");
        leader.pass(90);
        assertThat(listEventStates()).containsExactly("undone", "recovered");
    }

    @Test
    void importerWithoutAnInstance_causesNoUndo() {
        Coordinate shared = new Coordinate("prod", "infra", "default", "db.properties");
        leader.files.publish(ADA, shared, Bytes.utf8("url=a\n"), WHY);
        leader.settings.update(
                ADA,
                new Coordinate("prod", "infra", "default", shared.file()),
                old -> new FileSettings(true, "", List.of(), ""));
        leader.set(ADA, "attune.import", "infra/db.properties");
        leader.connected.clear();
        leader.setBake(UNDO);
        leader.pass(600);

        long write = leader.files.set(ADA, shared, "url", "b", WHY).revision();
        leader.databaseDown = true;
        leader.pass(90);

        assertThat(leader.readWrite(write).undone()).isNull();
        assertThat(leader.listProblems()).singleElement().asString().contains("has no connected instance");
    }

    @Test
    void secondHarmfulWrite_isComparedWithTheTimeBeforeTheFirst() {
        long first = leader.set(ADA, "seconds", "3");
        leader.pass(400);
        leader.undo(ADA, first);
        leader.pass(450);

        leader.set(BO, "seconds", "0.3");
        leader.pass(140);

        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("by bo (seconds)", "took 300 ms on average (before: 30 ms)");
    }

    @Test
    void harmfulWriteSoonAfterARecovery_isAFindingOfItsOwn() {
        leader.setBake(UNDO);
        for (int i = 0; i < 2; i++) {
            leader.set(ADA, "status", "50" + i);
            leader.pass(240);
        }

        assertThat(listEventStates()).containsExactly("undone", "recovered", "undone", "recovered");
    }

    @Test
    void writeThatIsUndoneEarly_isNeitherCalledHarmless_norASuspect() {
        leader.setBake(UNDO);
        long early = leader.set(ADA, "status", "500");
        leader.pass(20);
        leader.undo(ADA, early);
        leader.pass(60);
        long harmful = leader.set(BO, "status", "403");
        leader.pass(400);

        assertThat(leader.readResults(early))
                .containsExactly("orders not-judged: it was undone before its bake time ended");
        assertThat(leader.readWrite(harmful).undone()).isNotNull();
    }

    @Test
    void graverHarmDuringAFinding_isAnnounced_andBlamedOnTheWriteThatItBeganWith() {
        long slow = leader.set(ADA, "seconds", "1");
        leader.pass(600);
        leader.setBake(UNDO);
        long fatal = leader.set(BO, "status", "500");
        leader.pass(90);

        assertThat(leader.events)
                .extracting(each -> each.labels().get("writes"))
                .containsExactly("" + slow, "" + fatal);
        assertThat(leader.listProblems()).singleElement().asString().contains("5xx", "was undone by");

        leader.pass(130);
        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("since write " + slow)
                .doesNotContain("not the cause");
    }

    @Test
    void writeOfManyKeys_namesThree_andCountsAll() {
        String keys =
                IntStream.range(0, 120).mapToObj(i -> "k" + (100 + i) + "=1\n").collect(Collectors.joining());
        leader.files.publish(ADA, ORDERS, Bytes.utf8(keys + "status=500\nother=1\n"), WHY);
        leader.pass(90);

        assertThat(leader.listProblems()).singleElement().asString().contains("(status, k100, k101 and 118 more)");
    }

    @Test
    void writesWhoseTimeWasOver_orThatFollowedTheHarm_areNoSuspects() {
        leader.set(BO, "other", "2");
        leader.pass(310);
        long harmful = leader.set(ADA, "seconds", "1");
        leader.pass(30);
        leader.set(BO, "other", "3");
        leader.pass(120);

        assertThat(leader.events)
                .extracting(each -> each.labels().get("writes"))
                .containsExactly("" + harmful);
    }

    @Test
    void outageAfterARecovery_isNotBlamedOnTheUndo() {
        leader.setBake(UNDO);
        leader.set(ADA, "status", "500");
        leader.pass(200);
        leader.databaseDown = true;
        leader.pass(300);

        assertThat(listEventStates()).containsExactly("undone", "recovered");
    }

    @Test
    void newError_needsAnHourOfHistory_andIsFoundAgainAfterARecovery() {
        leader.set(ADA, "error", "known");
        leader.pass(3_100);
        assertThat(leader.events).isEmpty();

        for (int i = 0; i < 2; i++) {
            long write = leader.set(ADA, "error", "ab12");
            leader.pass(140);
            assertThat(leader.listProblems())
                    .singleElement()
                    .asString()
                    .contains("36 lines of a new error, template ab12", "attune metrics templates prod/orders");
            leader.undo(ADA, write);
            leader.pass(450);
        }
        assertThat(listEventStates()).containsExactly("worse", "recovered", "worse", "recovered");
    }

    @Test
    void redirectThatStays_endsAfterAnHour_withoutBeingCalledARecovery() {
        leader.set(ADA, "status", "301");
        leader.pass(3_600);
        assertThat(leader.listProblems()).hasSize(1);

        leader.pass(100);

        assertThat(leader.listProblems()).isEmpty();
        assertThat(listEventStates()).containsExactly("worse");
    }

    @Test
    void deathsOfAnApplicationThatReportsNothing_areUndone() {
        leader.reporting.clear();
        leader.changeLeader();
        leader.setBake(UNDO);
        leader.pass(10);
        long write = leader.set(ADA, "other", "2");
        long time = leader.clock.millis();
        leader.pass(40);
        assertThat(leader.readResults(write)).isEmpty();

        leader.connected.clear();
        var crash = new CrashReport(
                "orders",
                new CrashReport.Suspect(ORDERS, 2, time, false, write, time),
                List.of(time),
                3,
                3,
                2,
                null,
                false);
        leader.store.run(new Operation.Txn(
                List.of(),
                List.of(Operation.Put.of(CrashReport.key(new InstanceScope("prod", "orders")), Records.write(crash))),
                List.of()));
        leader.pass(60);
        assertThat(leader.readResults(write)).containsExactly("orders worse: 3 of 3 instances died");
        assertThat(listEventStates()).containsExactly("undone");

        leader.connected.add("orders");
        leader.pass(20);
        assertThat(listEventStates()).containsExactly("undone", "recovered");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withoutReportsOrWithoutABakeTime_nothingIsStored(boolean off) {
        if (off) leader.setBake(new BakeSettings(0, false));
        else leader.reporting.clear();
        leader.set(ADA, "status", "500");
        leader.pass(5);
        long revision = leader.store.readRevision(ReadLevel.LINEARIZABLE);

        leader.pass(400);

        assertThat(leader.store.readRevision(ReadLevel.LINEARIZABLE)).isEqualTo(revision);
        assertThat(leader.store.range(BakeRecord.before(Long.MAX_VALUE), ReadLevel.LINEARIZABLE))
                .isEmpty();
    }
}
