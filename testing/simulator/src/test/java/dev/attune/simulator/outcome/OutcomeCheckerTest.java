package dev.attune.simulator.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.RecordedWrite.Mode;
import dev.attune.simulator.outcome.WriteHistory.FinalFile;
import dev.attune.simulator.outcome.WriteHistory.FinalInstance;
import dev.attune.simulator.outcome.WriteHistory.ListedRelease;
import dev.attune.simulator.outcome.WriteHistory.ReportedStatus;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each history has a file with the keys a and b, two running instances, and a write of a=new from 100 to 200 ms. */
final class OutcomeCheckerTest {
    private static final String ONE = "orders/1";
    private static final String TWO = "orders/2";
    private static final Map<String, String> OLD = Map.of("a", "old", "b", "old");
    private static final Map<String, String> NEW = Map.of("a", "new", "b", "old");

    private final List<RecordedWrite> writes = new ArrayList<>();
    private final List<InstanceEvent> events = new ArrayList<>();
    private final List<ListedRelease> releases = new ArrayList<>();
    private final List<FinalInstance> instances = new ArrayList<>();
    private Map<String, String> current = OLD;
    private final List<RunConditions.FaultPeriod> nodeFaults = new ArrayList<>();
    private final List<Long> crashMillis = new ArrayList<>();
    private WriteWorkload workload = WriteWorkload.FAULTS;
    private OutcomeCounts counts = new OutcomeCounts();
    private boolean locked;
    private Map<String, Map<String, String>> canaries = Map.of();

    OutcomeCheckerTest() {
        writes.add(
                new RecordedWrite("old", Mode.CHECKED, "file", OLD, 0, 1, WriteResponse.of(Outcome.RELEASED, "", "")));
        list("old", OLD, true);
        for (String each : List.of(ONE, TWO)) events.add(new InstanceEvent(10, each, Kind.STARTED, ""));
    }

    @Test
    void successThatAllApplied_passes() {
        succeed(2, 0);
        did(ONE, Kind.APPLIED);
        did(TWO, Kind.APPLIED);
        expect();
    }

    @Test
    void successThatCountsAFailedInstance_isReportedWithItsEvidence() {
        succeed(2, 0);
        did(ONE, Kind.APPLIED);
        did(TWO, Kind.FAILED);
        expect(Violation.Kind.FALSE_COUNT);
        assertThat(check().get(0).detail()).contains("100..200 new CHECKED", "the response", "150 orders/2 FAILED new");
    }

    @Test
    void rolloutThatOnlyAStartConfirms_isReportedIfItsValueKilledThePredecessor() {
        writes.add(new RecordedWrite(
                "new",
                Mode.ROLLOUT,
                "file",
                Map.of("a", "new"),
                100,
                200,
                new WriteResponse(Outcome.RELEASED, 2, 1, 1, Set.of(), "", "")));
        list("new", NEW, true);
        did(ONE, Kind.LOADED);
        expectExcuse(Excuse.RESTART_IN_ROLLOUT);

        did(ONE, Kind.DIED);
        expect(Violation.Kind.UNCONFIRMED_SUCCESS);
    }

    @Test
    void successBeforeItsConfirmation_isReported() {
        succeed(1, 1);
        events.add(new InstanceEvent(201, ONE, Kind.APPLIED, "new"));
        expect(Violation.Kind.FALSE_COUNT);
    }

    @Test
    void failureOfAnInstanceThatTheResponseOmits_isReportedDespiteANodeFault() {
        succeed(1, 0);
        did(ONE, Kind.APPLIED);
        did(TWO, Kind.FAILED);
        nodeFaults.add(new RunConditions.FaultPeriod(90, 110));
        expect(Violation.Kind.OBJECTION_IGNORED);
    }

    @Test
    void failureOnANodeThatTheResponseNames_needsANodeFaultDuringTheWrite() {
        write(WriteResponse.parseSuccess(2, "applied on 1 of 1 instances; node n2 did not respond", List.of()));
        list("new", NEW, true);
        did(ONE, Kind.APPLIED);
        did(TWO, Kind.FAILED);
        nodeFaults.add(new RunConditions.FaultPeriod(20, 90));
        expect(Violation.Kind.OBJECTION_IGNORED);
        nodeFaults.add(new RunConditions.FaultPeriod(90, 110));
        expectExcuse(Excuse.NODE_FAULT);
    }

    @Test
    void brokenConnection_excusesOnlyItsInstanceAndItsTime() {
        succeed(1, 0);
        did(ONE, Kind.APPLIED);
        did(TWO, Kind.FAILED);
        events.add(new InstanceEvent(20, TWO, Kind.RECONNECTING, ""));
        expectExcuse(Excuse.UNREACHABLE);
        events.add(new InstanceEvent(90, TWO, Kind.RECONNECTED, ""));
        events.add(new InstanceEvent(160, ONE, Kind.RECONNECTING, ""));
        expect(Violation.Kind.OBJECTION_IGNORED);
    }

    @Test
    void startWithTheValue_isNoConfirmation() {
        succeed(1, 1);
        did(ONE, Kind.LOADED);
        events.add(new InstanceEvent(160, ONE, Kind.RECONNECTING, ""));
        expect(Violation.Kind.FALSE_COUNT);
    }

    @Test
    void badValueThatStays_isCounted() {
        Map<String, String> bad = Map.of("a", "FAILS-1", "b", "old");
        writes.add(new RecordedWrite(
                "FAILS-1",
                Mode.CHECKED,
                "file",
                bad,
                100,
                200,
                WriteResponse.parseSuccess(2, "no instance has checked the release", List.of("orders"))));
        list("FAILS-1", bad, true);
        expect();
        assertThat(counts.describe()).contains("Bad values that stayed: 1 of 1", "Good values that failed: 0 of 1");
    }

    @Test
    void objectionThatTheResponseMissed_mustHaveBeenLate() {
        succeed(1, 1);
        did(ONE, Kind.APPLIED);
        did(TWO, Kind.REJECTED);
        expect(Violation.Kind.OBJECTION_IGNORED);
        events.set(events.size() - 1, new InstanceEvent(3_000, TWO, Kind.REJECTED, "new"));
        expectExcuse(Excuse.LATE_VOTE);
    }

    @Test
    void successAfterAllVotersCrashed_isReported() {
        succeed(0, 2);
        voteAndEnd(Kind.CRASHED);
        expect(Violation.Kind.UNCONFIRMED_SUCCESS);
    }

    @Test
    void successAfterAllVotersStopped_mustNameThemIfTheyHadTheValue() {
        succeed(0, 0);
        voteAndEnd(Kind.STOPPED);
        expectExcuse(Excuse.STARTED_OR_STOPPED);
        did(ONE, Kind.APPLYING);
        expect(Violation.Kind.UNCONFIRMED_SUCCESS);
    }

    @Test
    void successWithoutAskingRunningInstances_isReportedUnlessTheyWereLongGone() {
        nodeFaults.add(new RunConditions.FaultPeriod(0, 200));
        succeed(0, 0);
        expect(Violation.Kind.VOTE_SKIPPED);
        for (String each : List.of(ONE, TWO)) events.add(new InstanceEvent(90, each, Kind.RECONNECTING, ""));
        expect(Violation.Kind.VOTE_SKIPPED);
        for (String each : List.of(ONE, TWO)) events.add(new InstanceEvent(95, each, Kind.ABSENT, ""));
        expect();
    }

    @Test
    void successThatNamesItsUncheckedApplication_passesUnlessAVoterDiedOfIt() {
        succeed(0, 2, "orders");
        expect();
        did(ONE, Kind.DIED);
        expect(Violation.Kind.UNCONFIRMED_SUCCESS);
    }

    @Test
    void successThatIsTakenBack_isReported() {
        succeed(1, 1);
        did(ONE, Kind.APPLIED);
        current = OLD;
        expect(Violation.Kind.SUCCESS_UNDONE);
    }

    @Test
    void refusal_needsTheRejectionOfTheNamedInstance() {
        respond(Outcome.REFUSED, ONE);
        did(TWO, Kind.REJECTED);
        events.add(new InstanceEvent(150, ONE, Kind.REJECTED, "old"));
        expect(Violation.Kind.WRONG_BLAME);
        did(ONE, Kind.REJECTED);
        expect();
    }

    @Test
    void busyWriteThatAnInstanceRan_isReported() {
        respond(Outcome.BUSY, "");
        did(ONE, Kind.APPLYING);
        expect(Violation.Kind.REFUSED_BUT_RUN);
    }

    @Test
    void rollback_needsTheFailureOfTheNamedInstance() {
        rollBack(ONE);
        did(ONE, Kind.APPLIED);
        expect(Violation.Kind.WRONG_BLAME);
        did(ONE, Kind.IN_BAD_UPDATE);
        expect(Violation.Kind.WRONG_BLAME);
    }

    @Test
    void blameForAnotherValue_needsThatValueToHaveBeenHeldBack() {
        rollBack(ONE);
        did(ONE, Kind.IN_BAD_UPDATE);
        events.add(new InstanceEvent(150, ONE, Kind.FAILED, "other"));
        expect(Violation.Kind.WRONG_BLAME);
        events.add(new InstanceEvent(50, ONE, Kind.HELD_BACK, "other"));
        expectExcuse(Excuse.HELD_BACK_VALUE);
    }

    @Test
    void rollbackAfterOrderlyStops_needsTheCrashOfANodeDuringTheWrite() {
        rollBack("");
        voteAndEnd(Kind.STOPPED);
        crashMillis.add(90L);
        expect(Violation.Kind.NEEDLESS_ROLLBACK);
        crashMillis.add(170L);
        expectExcuse(Excuse.LOST_GOODBYE);
    }

    @Test
    void crashOfANode_doesNotExcuseARollbackWhileTheInstancesRun() {
        rollBack("");
        crashMillis.add(170L);
        expect(Violation.Kind.NEEDLESS_ROLLBACK);
    }

    @Test
    void laterFailure_isExcusedOnlyForAProcessThatStartedWithTheValue() {
        succeed(1, 1);
        did(ONE, Kind.APPLIED);
        events.add(new InstanceEvent(400, TWO, Kind.FAILED, "new"));
        expect(Violation.Kind.OBJECTION_IGNORED);
        events.add(new InstanceEvent(300, TWO, Kind.LOADED, "new"));
        expectExcuse(Excuse.STARTED_OR_STOPPED);
    }

    @Test
    void refusalWithoutAnObjection_needsSilence() {
        respond(Outcome.REFUSED, "");
        expect(Violation.Kind.NEEDLESS_REFUSAL);
        voteAndEnd(Kind.CRASHED);
        expectExcuse(Excuse.SILENCE);
    }

    @Test
    void busyWriteAmongDeployments_isReported() {
        respond(Outcome.BUSY, "");
        expect();
        workload = WriteWorkload.DEPLOYMENTS;
        expect(Violation.Kind.GOOD_WRITE_FAILED);
    }

    @Test
    void rollbackOfAConfirmedWrite_needsAnUrgentWrite() {
        rollBack("");
        events.add(new InstanceEvent(160, TWO, Kind.CRASHED, ""));
        expectExcuse(Excuse.SILENCE);
        did(ONE, Kind.APPLIED);
        expect(Violation.Kind.NEEDLESS_ROLLBACK);
        writeUrgently(Map.of("b", "urgent"), Map.of("a", "old", "b", "urgent"));
        expect();
    }

    @Test
    void failedValueInsideALaterRelease_isReported() {
        rollBack(ONE);
        did(ONE, Kind.FAILED);
        writeUrgently(Map.of("b", "urgent"), Map.of("a", "new", "b", "urgent"));
        expect(Violation.Kind.FAILED_VALUE_KEPT);
    }

    @Test
    void failedValueThatAnUrgentWriteForces_mustStay() {
        rollBack(ONE);
        did(ONE, Kind.FAILED);
        writeUrgently(Map.of("a", "new"), NEW);
        expect();
        current = OLD;
        expect(Violation.Kind.SUCCESS_UNDONE);
    }

    @Test
    void writeDuringARollout_mustOutliveIt_andMustNotKeepItsValue() {
        writes.add(new RecordedWrite(
                "new",
                Mode.ROLLOUT,
                "file",
                Map.of("a", "new"),
                100,
                200,
                WriteResponse.of(Outcome.ROLLED_BACK, "", "")));
        list("new", NEW, false);
        writeUrgently(Map.of("b", "urgent"), Map.of("a", "new", "b", "urgent"));
        expect(Violation.Kind.FAILED_VALUE_KEPT);

        current = OLD;
        expect(Violation.Kind.SUCCESS_UNDONE);

        current = Map.of("a", "old", "b", "urgent");
        expect();
    }

    @Test
    void valueOfACanaryRule_mustReachOnlyItsInstances() {
        did(ONE, Kind.APPLYING);
        canaries = Map.of("billing", Map.of("a", "new"));
        expect(Violation.Kind.CANARY_LEAKED);

        canaries = Map.of("orders", Map.of("a", "new"));
        expect();

        instances.add(new FinalInstance(ONE, OLD, ReportedStatus.CURRENT));
        expect(Violation.Kind.WRONG_STATUS);
    }

    @Test
    void historyThatContradictsTheResponse_isReported() {
        respond(Outcome.ROLLED_BACK, "");
        did(ONE, Kind.FAILED);
        list("new", NEW, true);
        current = OLD;
        expect(Violation.Kind.VIEWS_DIFFER);
    }

    @Test
    void unknownOutcome_isCheckedAsTheHistoryShowsIt() {
        respond(Outcome.UNKNOWN, "");
        voteAndEnd(Kind.CRASHED);
        expect();
        did(ONE, Kind.APPLYING);
        expect(Violation.Kind.REFUSED_BUT_RUN);
        list("new", NEW, true);
        expect(Violation.Kind.UNCONFIRMED_SUCCESS);
    }

    @Test
    void openWriteAndLockedFile_areReported() {
        respond(Outcome.OPEN, "");
        locked = true;
        expect(Violation.Kind.NEVER_ENDED, Violation.Kind.FILE_LOCKED);
    }

    @Test
    void statusOfAnInstance_mustMatchWhatItRuns() {
        instances.add(new FinalInstance(ONE, OLD, ReportedStatus.CURRENT));
        expect();
        for (ReportedStatus status : ReportedStatus.values()) {
            instances.set(0, new FinalInstance(ONE, NEW, status));
            expect(Violation.Kind.WRONG_STATUS);
        }
        instances.set(0, new FinalInstance(ONE, NEW, ReportedStatus.BROKEN));
        events.add(new InstanceEvent(150, ONE, Kind.FAILED, "old"));
        expect();
    }

    @Test
    void retryThatGetsTheOutcomeOfItsWrite_passes() {
        retry(Outcome.RELEASED);
        list("new", NEW, true);
        expect();
    }

    @Test
    void retryOfAWriteThatWasNeverStored_mayFail() {
        retry(Outcome.BUSY);
        expect();
    }

    @Test
    void retryThatWritesAgain_isReported() {
        retry(Outcome.RELEASED);
        list("new", NEW, false);
        list("new", NEW, true);
        expect(Violation.Kind.DUPLICATE_EFFECT);
    }

    @ParameterizedTest
    @EnumSource(names = {"BUSY", "REFUSED", "ROLLED_BACK"})
    void retryThatReportsAReleasedWriteAsFailed_isReported(Outcome outcome) {
        retry(outcome);
        list("new", NEW, true);
        expect(Violation.Kind.FAILED_BUT_APPLIED);
    }

    @Test
    void retryThatReportsAnUndoneWriteAsReleased_isReported() {
        retry(Outcome.RELEASED);
        list("new", NEW, false);
        did(ONE, Kind.FAILED);
        expect(Violation.Kind.VIEWS_DIFFER);
    }

    /** Adds an immediate write whose first response was lost. */
    private void retry(Outcome outcome) {
        writes.add(new RecordedWrite(
                "new",
                Mode.IMMEDIATE,
                "file",
                Map.of("a", "new"),
                100,
                200,
                WriteResponse.of(Outcome.UNKNOWN, "", ""),
                WriteResponse.of(outcome, "", "")));
    }

    private void write(WriteResponse response) {
        writes.add(new RecordedWrite("new", Mode.CHECKED, "file", Map.of("a", "new"), 100, 200, response));
    }

    private void respond(Outcome outcome, String blamed) {
        write(WriteResponse.of(outcome, blamed, ""));
    }

    private void succeed(int applied, int missed, String... unchecked) {
        write(new WriteResponse(Outcome.RELEASED, 2, applied, missed, Set.of(unchecked), "", "the response"));
        list("new", NEW, true);
    }

    private void rollBack(String blamed) {
        respond(Outcome.ROLLED_BACK, blamed);
        list("new", NEW, false);
    }

    private void writeUrgently(Map<String, String> values, Map<String, String> content) {
        writes.add(new RecordedWrite(
                "urgent", Mode.IMMEDIATE, "file", values, 120, 130, WriteResponse.of(Outcome.RELEASED, "", "")));
        list("urgent", content, true);
    }

    private void list(String write, Map<String, String> values, boolean released) {
        releases.add(new ListedRelease(releases.size() + 1, write, values, released));
        if (released) current = values;
    }

    private void did(String instance, Kind kind) {
        events.add(new InstanceEvent(150, instance, kind, "new"));
    }

    private void voteAndEnd(Kind end) {
        for (String each : List.of(ONE, TWO)) {
            did(each, Kind.ACCEPTED);
            events.add(new InstanceEvent(160, each, end, ""));
        }
    }

    private List<Violation> check() {
        FinalFile file = new FinalFile("file", List.of("orders"), releases, current, locked, canaries);
        counts = new OutcomeCounts();
        return OutcomeChecker.check(
                new WriteHistory(
                        writes, events, List.of(file), instances, new RunConditions(workload, nodeFaults, crashMillis)),
                counts);
    }

    private void expect(Violation.Kind... kinds) {
        assertThat(check()).extracting(Violation::kind).containsExactly(kinds);
    }

    private void expectExcuse(Excuse excuse) {
        expect();
        assertThat(counts.excuses()).isEqualTo(Map.of(excuse, 1L));
    }
}
