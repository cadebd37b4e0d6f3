package dev.attune.autopilot.tuning.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DriftRequest;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.DryRunRequest;
import dev.attune.api.apply.FileDrift;
import dev.attune.api.apply.SourceChangeRequest;
import dev.attune.api.transfer.ImportCheckRequest;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.TunedKey;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.record.PublishResult;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.workflows.apply.ApplyService;
import dev.attune.workflows.apply.SourceRef;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class TunedDeploymentTest {
    private static final String REPOSITORY = "# sizes\nqueue:\n  size: 256\ncolor: red\n";
    private static final String POLICY = """
    kind: TuningPolicy
    metadata: {name: queue, app: orders}
    spec:
      mode: auto
      key: queue.size
      envelope: [32, 1024]
      steps: {when: 'avg(heap, 30s) > 0.8', for: 0s, set: 150}
      limits: {tick: 10s, cooldown: 0s}
    """;

    private final TuningFixture fixture = new TuningFixture();
    private final TuningHost host = fixture.host(1);

    @BeforeEach
    void tuneInTwoSteps() {
        deploy(REPOSITORY);
        fixture.put(TuningFixture.POLICIES, POLICY);
        fixture.signals.level("heap", 0.9);
        fixture.steps(host, 12);
        assertThat(fixture.value()).isEqualTo("150");
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private PublishResult deploy(String text) {
        return fixture.files
                .publisher()
                .publish(TuningFixture.ANA, TuningFixture.FILE, Bytes.utf8(text), WriteOptions.because(""));
    }

    private static String collectNotes(Supplier<PublishResult> write) {
        RequestWarnings warnings = new RequestWarnings();
        warnings.collect(write);
        return String.join("\n", warnings.listNotes());
    }

    private String nextRefusal() {
        fixture.steps(host, 2);
        return fixture.newest(TuningFixture.QUEUE).said().code();
    }

    @Test
    void unchangedFile_makesNoReleaseAndIsNoDrift() {
        assertThat(deploy(REPOSITORY).created()).isFalse();
        assertThat(fixture.files
                        .publisher()
                        .check(TuningFixture.ANA, TuningFixture.FILE, Bytes.utf8(REPOSITORY), 0)
                        .keys())
                .isEmpty();
    }

    private ApplyService createApplyService() {
        Audit audit = new Audit(fixture.clock);
        ChangeService changes = new ChangeService(
                fixture.reads, fixture.files.pipeline(), fixture.services.rollouts(), audit, fixture.clock);
        return new ApplyService(
                fixture.keyspace,
                keyspace -> FileServices.create(keyspace, fixture.clock).pipeline(),
                fixture.files.declared(),
                Secrets.none(),
                new SettingsService(fixture.reads, audit),
                changes,
                audit,
                fixture.services.rollouts());
    }

    private static List<DesiredFile> desire(String text) {
        return List.of(new DesiredFile(
                "orders/default/application.yaml",
                "a",
                Base64.getEncoder().encodeToString(text.getBytes(UTF_8)),
                null,
                null));
    }

    @Test
    void dryRun_warnsOnlyIfItReplacesTheTunedValue() {
        assertThat(listWarnings(REPOSITORY + "log: debug\n")).isEmpty();
        assertThat(listWarnings(REPOSITORY.replaceAll("\\d{3,}", "777")))
                .singleElement()
                .asString()
                .contains("has tuned", "to 150");
    }

    private List<CodedWarning> listWarnings(String text) {
        DryRunRequest request = new DryRunRequest(null, false, List.of(desire(text)));
        return ApiValues.orEmpty(createApplyService()
                .vote(TuningFixture.ANA, new SourceRef("prod", "git"), request)
                .codedWarnings());
    }

    private void tuneTo(String value) {
        fixture.put(TuningFixture.POLICIES, POLICY.replace("150", value));
        fixture.steps(host, 12);
        assertThat(fixture.value()).isEqualTo(value);
    }

    @Test
    void importCheck_returnsTheContentWithTheTunedValue() {
        var entry = new ImportCheckRequest.Entry(
                "orders", null, "application.yaml", desire(REPOSITORY).get(0).base64(), null, null);

        var checked = createApplyService()
                .checkImport(TuningFixture.ANA, "prod", new ImportCheckRequest(null, List.of(entry)))
                .files()
                .get(0);

        assertThat(checked.state()).isEqualTo("same");
        assertThat(checked.tuned()).hasSize(1);
        assertThat(checked.base64())
                .isEqualTo(desire(REPOSITORY.replace("256", "150")).get(0).base64());
    }

    @Test
    void repositoryAdoptsTheTunedValue_laterTuningSurvives() {
        String adopted = REPOSITORY.replace("256", "150");
        assertThat(deploy(adopted).created()).isTrue();
        tuneTo("120");

        assertThat(deploy(adopted).tuned()).extracting(TunedKey::declared).containsExactly("150");
        assertThat(fixture.value()).isEqualTo("120");
        assertThat(nextRefusal()).isNotEqualTo("PINNED");
    }

    @Test
    void appliedFolderAdoptsTheTunedValue_laterTuningSurvives() {
        ApplyService apply = createApplyService();
        SourceRef source = new SourceRef("prod", "git");
        List<DesiredFile> files = desire(REPOSITORY.replace("256", "150"));
        DriftRequest comparison = new DriftRequest(null, files);
        assertThat(apply.compare(TuningFixture.ANA, source, comparison).files())
                .allMatch(each -> each.kind() == DriftState.CHANGED);
        apply.submit(TuningFixture.ANA, source, new SourceChangeRequest(null, "", true, true, files));
        tuneTo("120");

        assertThat(apply.compare(TuningFixture.ANA, source, comparison).files())
                .singleElement()
                .matches(each -> each.kind() == DriftState.SAME && !each.settingsChanged());
    }

    @Test
    void valueOfAThresholdIsDeclared_theEarlierOneCanBeDeclaredAgain() {
        deploy(REPOSITORY.replace("256", "150"));
        deploy(REPOSITORY);

        assertThat(fixture.value()).isEqualTo("256");
    }

    @Test
    void downloadedFileIsReleased_repositoryStillCountsAsUnchanged() {
        fixture.put(
                TuningFixture.POLICIES,
                POLICY.replaceFirst("steps: .*", "goal: {metric: 'avg(heap, 30s)', below: 0.8, gain: 0.0005}"));
        deploy(REPOSITORY.replace("256", "150").replace("red", "blue"));
        deploy(REPOSITORY);

        assertThat(fixture.value()).isEqualTo("150");
        assertThat(deploy(REPOSITORY).tuned()).extracting(TunedKey::declared).containsExactly("256");
    }

    @Test
    void apply_showsNoDriftAndKeepsTheTunedValue() {
        ApplyService apply = createApplyService();
        SourceRef source = new SourceRef("prod", "git");
        for (String color : List.of("blue", "green")) {
            String text = REPOSITORY.replace("red", color);
            List<DesiredFile> files = desire(text);

            apply.submit(TuningFixture.ANA, source, new SourceChangeRequest(null, "", true, true, files));

            assertThat(fixture.value()).isEqualTo("150");
            assertThat(nextRefusal()).isNotEqualTo("PINNED");
            assertThat(apply.compare(TuningFixture.ANA, source, new DriftRequest(null, files))
                            .files())
                    .extracting(FileDrift::kind)
                    .containsExactly(DriftState.SAME);
        }
    }

    @Test
    void anotherKeyChanges_tunedValueStaysAndIsNotPinned() {
        for (String color : List.of("blue", "green")) {
            PublishResult result = deploy(REPOSITORY.replace("red", color));

            assertThat(result.release().text().toUtf8())
                    .isEqualTo(REPOSITORY.replace("red", color).replace("256", "150"));
            assertThat(result.tuned()).containsExactly(new TunedKey("queue.size", "256", "150", "queue", List.of()));
            assertThat(result.tuned().get(0).describe())
                    .isEqualTo("queue.size is tuned to 150 by policy queue; the declared value is 256.");
            assertThat(nextRefusal()).isNotEqualTo("PINNED");
        }
    }

    @Test
    void declaredValueChanges_tuningGoesOnAndReturnsToIt() {
        assertThat(collectNotes(() -> deploy(REPOSITORY.replace("256", "300"))))
                .isEqualTo("Policy queue had tuned queue.size to 150, and starts again from the new value.");
        assertThat(fixture.value()).isEqualTo("300");

        fixture.steps(host, 12);
        assertThat(fixture.value()).isEqualTo("150");

        fixture.signals.level("heap", 0.5);
        fixture.steps(host, 100);
        assertThat(fixture.value()).isEqualTo("300");
    }

    private PublishResult rollBack(long release) {
        return fixture.files
                .publisher()
                .rollback(TuningFixture.ANA, TuningFixture.FILE, release, WriteOptions.because(""));
    }

    /** Release 1 has the declared value, and release 2 an earlier tuned one. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void rollbackOfAnotherKey_keepsTheTunedValue(long release) {
        deploy(REPOSITORY.replace("red", "blue"));

        PublishResult result = rollBack(release);

        assertThat(result.release().text().toUtf8()).isEqualTo(REPOSITORY.replace("256", "150"));
        assertThat(result.tuned()).extracting(TunedKey::declared).containsExactly("256");
        assertThat(nextRefusal()).isNotEqualTo("PINNED");
        assertThat(rollBack(release).created())
                .as("a rollback of nothing but tuning")
                .isFalse();
    }

    @Test
    void rollbackToAnotherDeclaredValue_appliesIt() {
        deploy(REPOSITORY.replace("256", "300"));
        fixture.steps(host, 12);

        assertThat(rollBack(1).release().text().toUtf8()).isEqualTo(REPOSITORY);
        assertThat(nextRefusal()).isNotEqualTo("PINNED");
    }

    @Test
    void keyIsSet_writerIsToldHowToResumeTheTuning() {
        String notes = collectNotes(() -> fixture.files
                .publisher()
                .set(TuningFixture.ANA, TuningFixture.FILE, "queue.size", "200", WriteOptions.because("")));
        assertThat(notes).contains("for an hour", "attune tune unpin prod/orders queue.size");

        fixture.holds.unpin(TuningFixture.ANA, "prod", "orders", "queue.size");
        fixture.steps(host, 6);

        assertThat(fixture.value()).isEqualTo("150");
    }

    @Test
    void pinWhoseMessageResemblesAnAutomaticOne_outlastsAWrite() {
        fixture.holds.pin(
                TuningFixture.ANA, TuningFixture.FILE, "queue.size", Optional.empty(), 0, "must be set by hand");
        fixture.files
                .publisher()
                .set(TuningFixture.ANA, TuningFixture.FILE, "queue.size", "200", WriteOptions.because(""));
        fixture.steps(host, 6);

        assertThat(fixture.holds.pins(TuningFixture.ANA, "prod", "orders").values())
                .singleElement()
                .matches(pin -> pin.untilMillis() == 0 && pin.why().equals("must be set by hand"));
    }

    @Test
    void pinWithAValue_keepsItsDuration() {
        var pin = fixture.holds.pin(
                TuningFixture.ANA, TuningFixture.FILE, "queue.size", Optional.of("99"), 7_200, "sale");

        assertThat(nextRefusal()).isEqualTo("PINNED");
        assertThat(fixture.holds.pins(TuningFixture.ANA, "prod", "orders")).containsValue(pin.hold());
    }

    @Test
    void keyIsSetToTheDeclaredValue_itIsApplied() {
        fixture.files
                .publisher()
                .set(TuningFixture.ANA, TuningFixture.FILE, "queue.size", "256", WriteOptions.because(""));

        assertThat(fixture.value()).isEqualTo("256");
    }

    @Test
    void policyIsTurnedOff_nextDeploymentRestoresTheDeclaredValue() {
        fixture.put(TuningFixture.POLICIES, POLICY.replace("auto", "off"));

        assertThat(deploy(REPOSITORY).release().text().toUtf8()).isEqualTo(REPOSITORY);
    }

    @Test
    void storedRecord_keepsItsFormat() {
        Bytes key = SystemKeys.of("tuned/declared/prod/orders/default/application.yaml");

        assertThat(fixture.reads
                        .one(key, ReadLevel.LINEARIZABLE)
                        .orElseThrow()
                        .value()
                        .toUtf8())
                .isEqualTo("{\"keys\":{\"queue.size\":{\"declared\":\"256\",\"since\":1,\"tuned\":[\"150\"]}}}");
    }

    @Test
    void repositoryLacksTheKey_tunedValueStays() {
        deploy("color: blue\n");

        assertThat(fixture.value()).isEqualTo("150");
        assertThat(deploy("color: blue\n").created()).isFalse();
    }

    @Test
    void requestWithTheTunedValue_declaresItOnlyWhenReleased() {
        List<DesiredFile> files = desire(REPOSITORY.replace("256", "150").replace("red", "blue"));
        String id = createApplyService()
                .submit(
                        TuningFixture.ANA,
                        new SourceRef("prod", "git"),
                        new SourceChangeRequest(null, "", false, false, files))
                .result()
                .id();
        assertThat(findDeclared()).isEqualTo("256");

        new ChangeService(
                        fixture.reads,
                        fixture.files.pipeline(),
                        fixture.services.rollouts(),
                        new Audit(fixture.clock),
                        fixture.clock)
                .release(TuningFixture.ANA, "prod", id);

        assertThat(findDeclared()).isEqualTo("150");
    }

    @Test
    void undoneSet_leavesNoPin() {
        fixture.files
                .publisher()
                .set(TuningFixture.ANA, TuningFixture.FILE, "queue.size", "150", WriteOptions.because(""));
        fixture.steps(host, 4);
        assertThat(fixture.holds.pins(TuningFixture.ANA, "prod", "orders")).isNotEmpty();

        rollBack(2);
        fixture.steps(host, 4);

        assertThat(fixture.holds.pins(TuningFixture.ANA, "prod", "orders")).isEmpty();
    }

    private String findDeclared() {
        return DeclaredValues.findDeclared(fixture.reads, TuningFixture.FILE, "queue.size", "150");
    }

    @Test
    void unrelatedApply_keepsAPinnedValue() {
        fixture.holds.pin(TuningFixture.ANA, TuningFixture.FILE, "queue.size", Optional.of("99"), 7_200, "sale");

        assertThat(applyAnotherKey()).contains("keeps its value");

        assertThat(fixture.value()).isEqualTo("99");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void valueThatWasSet_isReplacedByApplyUnlessItIsPinned(boolean pinned) {
        fixture.files
                .publisher()
                .set(TuningFixture.ANA, TuningFixture.FILE, "queue.size", "99", WriteOptions.because(""));
        if (pinned) fixture.holds.pin(TuningFixture.ANA, TuningFixture.FILE, "queue.size", Optional.empty(), 0, "");
        fixture.steps(host, 1);
        assertThat(nextRefusal()).isEqualTo("PINNED");

        assertThat(applyAnotherKey()).contains("which is pinned");

        assertThat(fixture.value()).isEqualTo(pinned ? "99" : "150");
    }

    /** Returns the warnings, after the policy has had time to act. */
    private String applyAnotherKey() {
        RequestWarnings warnings = new RequestWarnings();
        warnings.collect(() -> createApplyService()
                .submit(
                        TuningFixture.ANA,
                        new SourceRef("prod", "git"),
                        new SourceChangeRequest(null, "", true, true, desire(REPOSITORY.replace("red", "blue")))));
        fixture.steps(host, 12);
        return warnings.list().toString();
    }
}
