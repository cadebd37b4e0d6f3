package dev.attune.rollout.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.session.ClientFrame.FileState;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The release in question changes the key {@code size}, and the instance has got another update since. */
final class ResultInferenceTest {
    private static final String FILE = "app.properties";
    private static final long WRITE = 99;
    private static final Directive COMMIT = new Directive(Directive.Kind.COMMIT, 7, 2, 10);
    private static final Answer APPLIED = Answer.to(COMMIT, Answer.Kind.APPLIED, "");
    private static final Answer FAILED = Answer.to(COMMIT, Answer.Kind.FAILED, "size: broken");

    private final Map<String, FileState> status = new HashMap<>();
    private Set<String> vetoes = Set.of();
    private final ResultInference evidence = new ResultInference(status::values, () -> vetoes);

    @Test
    void directiveRightAfterItsUpdate_needsNoStatus() {
        evidence.asked(COMMIT, null, WRITE);
        assertThat(evidence.answered(FAILED)).contains(FAILED);
    }

    @Test
    void successOfALaterUpdate_doesNotHideAFailure() {
        ask(1);
        report(1, List.of(), List.of());
        assertThat(evidence.reported()).isEmpty();
        assertThat(evidence.answered(APPLIED)).isEmpty();
        report(2, fail("size"), List.of());
        assertThat(evidence.reported()).containsExactly(FAILED);
        assertThat(evidence.settle(7)).isEmpty();
    }

    @Test
    void failureOfAnotherRelease_doesNotCount() {
        ask(1);
        report(2, List.of(), fail("other"));
        assertThat(evidence.answered(FAILED)).contains(APPLIED);
        assertThat(evidence.answered(FAILED)).as("a second response").contains(APPLIED);
    }

    @Test
    void failureThatWasRepairedSinceTheLastStatus_doesNotCount() {
        ask(1);
        report(2, fail("size"), List.of());
        assertThat(evidence.answered(APPLIED)).isEmpty();
        report(2, List.of(), List.of());
        assertThat(evidence.reported()).containsExactly(APPLIED);
    }

    @Test
    void rejectedRelease_isARejection() {
        ask(1);
        status.put(FILE, new FileState(FILE, 2, false, "too large", KeyReport.EMPTY));
        assertThat(evidence.answered(APPLIED)).contains(Answer.to(COMMIT, Answer.Kind.REJECTED, "too large"));
    }

    @Test
    void failedImport_countsAfterALaterReleaseOfTheImporter() {
        ask(2);
        report(3, List.of(), fail("size"));
        assertThat(evidence.answered(APPLIED)).isEmpty();
        assertThat(evidence.settle(7)).contains(FAILED);
    }

    @ParameterizedTest
    @CsvSource({"other, APPLIED", "derived, FAILED", "app.properties, FAILED"})
    void failureInAFileWithImports_countsUnlessItsKeyCannotHaveChanged(String key, Answer.Kind expected) {
        ask(2);
        assertThat(evidence.answered(FAILED)).isEmpty();
        report(2, fail(key), List.of());
        assertThat(evidence.reported()).extracting(Answer::kind).containsExactly(expected);
    }

    @Test
    void heldBackKeyOfAFileWithImports_doesNotOverturnAVote() {
        evidence.asked(COMMIT, new ReleaseEffect(createUpdate(1, 2), createUpdate(2, 2), true, false, Set.of()), WRITE);
        assertThat(evidence.answered(FAILED)).isEmpty();
        report(2, List.of(), List.of(new KeyStatus("size", KeyStatus.Effect.FAILED, KeyStatus.HELD_BACK + "invalid")));
        assertThat(evidence.reported().get(0).findAbstention().orElseThrow()).startsWith("it rejects ");
    }

    @ParameterizedTest
    @CsvSource({"2, false, true, true", "2, false, false, false", "1, false, true, false", "1, true, true, true"})
    void vetoOfAFileWithOtherChanges_doesNotOverturnAVote(int layers, boolean merged, boolean voted, boolean abstains) {
        evidence.asked(
                COMMIT,
                new ReleaseEffect(createUpdate(1, layers), createUpdate(2, layers), voted, merged, Set.of()),
                WRITE);
        assertThat(evidence.answered(FAILED)).isEmpty();
        status.put(FILE, new FileState(FILE, 2, false, "invalid", KeyReport.EMPTY));
        Answer counted = evidence.reported().get(0);
        assertThat(counted.findAbstention().isPresent()).isEqualTo(abstains);
        assertThat(counted.kind() == Answer.Kind.REJECTED).isEqualTo(!abstains);
    }

    @Test
    void failureThatNoStatusFollows_counts() {
        ask(2);
        report(1, List.of(), List.of());
        assertThat(evidence.answered(FAILED)).isEmpty();
        assertThat(evidence.settle(7)).contains(FAILED);
    }

    @ParameterizedTest
    @CsvSource({"size, FAILED", "other, APPLIED"})
    void writeThatIsMergedBeforeTheStatus_neitherHidesAFailureNorAddsOne(String failed, Answer.Kind expected) {
        ask(1);
        assertThat(evidence.answered(APPLIED)).isEmpty();
        if (failed.equals("size")) report(4, List.of(), fail(failed));
        else report(4, fail(failed), List.of());
        assertThat(evidence.reported()).extracting(Answer::kind).containsExactly(expected);
    }

    @Test
    void failedDeletion_isAFailure() {
        evidence.asked(
                COMMIT,
                new ReleaseEffect(
                        createUpdate(1, 1),
                        new ConfigUpdate(10, false, List.of(), List.of(FILE)),
                        false,
                        false,
                        Set.of()),
                WRITE);
        assertThat(evidence.answered(APPLIED)).isEmpty();
        status.put(FILE, new FileState(FILE, 1, false, FAILED.reason(), KeyReport.EMPTY));
        assertThat(evidence.reported()).containsExactly(FAILED);
    }

    @Test
    void clientWithoutStatuses_keepsItsResponse() {
        ask(1);
        assertThat(evidence.answered(FAILED)).isEmpty();
        assertThat(evidence.settle(7)).contains(FAILED);

        evidence.asked(
                COMMIT,
                new ReleaseEffect(
                        createUpdate(1, 1),
                        new ConfigUpdate(10, false, List.of(), List.of(FILE)),
                        false,
                        false,
                        Set.of()),
                WRITE);
        assertThat(evidence.answered(FAILED)).isEmpty();
        assertThat(evidence.settle(7)).contains(FAILED);
    }

    @Test
    void abstentionAndNeededRestart_areNoResults() {
        report(2, fail("size"), List.of());
        for (Answer each : List.of(Answer.abstain(COMMIT, "paused"), Answer.needRestart(COMMIT, ""))) {
            ask(1);
            assertThat(evidence.answered(each)).contains(each);
        }
    }

    @Test
    void vetoThatIsOlderThanTheRelease_abstainsInTheVoteAndAfterTheSwitch() {
        evidence.beforeUpdate();
        vetoes = Set.of("no number");
        assertThat(reject(Directive.Kind.PREPARE, "no number").findAbstention())
                .contains(Answer.ALREADY_REJECTS + "no number");
        assertThat(reject(Directive.Kind.PREPARE, "negative").kind()).isEqualTo(Answer.Kind.REJECTED);
        evidence.beforeUpdate();
        assertThat(reject(Directive.Kind.COMMIT, "no number").abstains()).isTrue();
    }

    @Test
    void rejectionOnArrivalThatIsReportedBeforeTheDirective_keepsItsVeto() {
        evidence.beforeUpdate();
        evidence.beforeUpdate();
        vetoes = Set.of("no number");
        assertThat(reject(Directive.Kind.COMMIT, "no number").kind()).isEqualTo(Answer.Kind.REJECTED);
    }

    @Test
    void responseToAWrite_alsoCountsForTheRolloutThatTakesOver() {
        Directive first = new Directive(Directive.Kind.COMMIT, Directive.FIRST_WRITE, 2, 9);
        evidence.asked(first, null, WRITE);
        ask(1);
        report(2, List.of(), List.of());

        assertThat(evidence.answered(Answer.to(first, Answer.Kind.FAILED, FAILED.detail())))
                .isPresent();
        assertThat(evidence.answered(APPLIED)).contains(FAILED);
    }

    @Test
    void failureOfAFileWithPlaceholders_leavesTheWriteUnconfirmed() {
        evidence.asked(
                COMMIT,
                new ReleaseEffect(createUpdate(1, 1), createUpdate(2, 1), true, false, Set.of("db.yaml")),
                WRITE);
        report(2, List.of(), List.of());
        status.put("db.yaml", new FileState("db.yaml", 1, false, "no host", KeyReport.EMPTY));

        assertThat(evidence.answered(APPLIED).orElseThrow().abstains()).isTrue();
    }

    private Answer reject(Directive.Kind kind, String reason) {
        Directive directive = new Directive(kind, 7, 2, 10);
        evidence.asked(directive, null, WRITE);
        return evidence.excuse(Answer.to(directive, Answer.Kind.REJECTED, reason));
    }

    private void ask(int layers) {
        evidence.asked(
                COMMIT,
                new ReleaseEffect(createUpdate(1, layers), createUpdate(2, layers), false, false, Set.of()),
                WRITE);
    }

    private void report(long release, List<KeyStatus> failed, List<KeyStatus> earlier) {
        status.put(FILE, new FileState(FILE, release, failed.isEmpty(), "", new KeyReport(failed, earlier, 0)));
    }

    private static List<KeyStatus> fail(String key) {
        return List.of(new KeyStatus(key, KeyStatus.Effect.FAILED, "broken"));
    }

    private static ConfigUpdate createUpdate(long release, int layers) {
        Map<String, String> keys = Map.of("size", Long.toString(release), "other", "1", "derived", "${size}");
        FileLayer layer = new FileLayer(
                new Coordinate("prod", "orders", "default", FILE), release, Bytes.EMPTY, keys, Map.of(), false);
        FileContent file = new FileContent(
                FILE, "default", release, 10, "0".repeat(64), Bytes.EMPTY, keys, Collections.nCopies(layers, layer));
        return new ConfigUpdate(10, false, List.of(file), List.of());
    }
}
