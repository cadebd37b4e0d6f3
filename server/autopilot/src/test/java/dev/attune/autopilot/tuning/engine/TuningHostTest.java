package dev.attune.autopilot.tuning.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.autopilot.tuning.api.NewestDecisions;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.KeyChange;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.release.TxnAttachments;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.TuningBudgets;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.record.Phase;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.ListLimit;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.rollouts.RolloutRequest;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.store.Command;
import dev.attune.tuning.control.LearnedModel;
import dev.attune.tuning.control.OperatingPoint;
import dev.attune.tuning.decision.RecordedDecision;
import dev.attune.tuning.policy.Policy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Tag("full")
class TuningHostTest {
    private static final String FLAG_POLICY = """
            kind: TuningPolicy
            metadata: {name: queue, app: orders}
            spec: {preset: flag-off, mode: auto, key: queue.size, steps: {when: 'avg(heap, 30s) > 0.8'}}
            """;

    private final TuningFixture bed = new TuningFixture();
    private final TuningHost host = bed.host(1);

    @BeforeEach
    void start() {
        bed.put(TuningFixture.FILE, "# sizes\nqueue:\n  size: 256\n");
    }

    @AfterEach
    void close() {
        bed.close();
    }

    private void policy(String text) {
        bed.put(TuningFixture.POLICIES, text);
    }

    private void releaseSwitchPolicy(String more) {
        bed.put(TuningFixture.FILE, "queue:\n  size: large\n");
        bed.put(TuningFixture.POLICIES, """
                kind: TuningPolicy
                metadata: {name: queue, app: orders}
                spec:
                  mode: auto
                  key: queue.size
                  steps: {when: 'avg(heap, 30s) > 0.8', for: 0s, set: small}
                  limits: {tick: 10s}
                """ + more);
        bed.signals.level("heap", 0.9);
        bed.steps(host, 8);
    }

    @Test
    void aSwitch_reachesAllInstancesAtOnce() {
        releaseSwitchPolicy("");

        assertThat(bed.value()).isEqualTo("small");
        assertThat(bed.state(TuningFixture.QUEUE).moving()).isNull();
    }

    @Test
    void historyOfADeletedPolicy_staysUntilTheStatesAreTooLarge() {
        releaseSwitchPolicy("");
        var state = bed.state(TuningFixture.QUEUE).encode();
        IntFunction<Operation> addDeleted = i ->
                Operation.Put.of(TuneKeys.state(new PolicyId("prod", i == 0 ? "orders" : "other", "gone" + i)), state);
        var gone = TuneKeys.state(new PolicyId("prod", "orders", "gone0"));
        bed.reads.run(new Operation.Txn(List.of(), List.of(addDeleted.apply(0)), List.of()));
        bed.steps(host, 1);
        assertThat(bed.reads.one(gone, ReadLevel.STALE)).isPresent();

        int many = (int) (ListLimit.readableBytes() / 10 / (128 + state.size()));
        bed.reads.run(new Operation.Txn(
                List.of(), IntStream.range(1, many).mapToObj(addDeleted).toList(), List.of()));
        bed.steps(host, 1);

        assertThat(bed.reads.one(gone, ReadLevel.STALE)).isEmpty();
        assertThat(bed.decisions(TuningFixture.QUEUE))
                .anyMatch(each -> each.made().release() > 0);
    }

    @Test
    void aSwitch_followsTheRolloutPolicyOfItsKey() {
        releaseSwitchPolicy("""
                ---
                kind: RolloutPolicy
                metadata: {name: careful, app: orders}
                spec: {match: {keys: ["queue.*"]}, stages: [1, 100%]}
                """);

        assertThat(bed.state(TuningFixture.QUEUE).moving()).isNotNull();
    }

    @Test
    @DisplayName("tune-replays: a change is released with its record, in the policy's name, and replays to the bit")
    void aPolicyThatMayAct_releasesWhatItDecides() {
        policy(TuningFixture.POLICY);
        bed.signals.level("heap", 0.9);

        bed.steps(host, 8);

        DecisionEntry made = bed.decisions(TuningFixture.QUEUE).stream()
                .filter(each -> each.made().release() > 0)
                .findFirst()
                .orElseThrow();
        assertThat(made.said().outcome()).isEqualTo("APPLY");
        assertThat(made.said().from()).isEqualTo("256");
        assertThat(made.said().to()).isEqualTo("128");
        assertThat(made.said().sentence())
                .contains("changes queue.size from 256 to 128", "the goal is in danger", "measured 0.9");
        assertThat(bed.read().release().kind()).isEqualTo(ReleaseKind.TUNING);
        assertThat(bed.read().release().author()).isEqualTo("policy queue");
        assertThat(bed.read().release().text().toUtf8()).as("comments stay").startsWith("# sizes\n");
        for (DecisionEntry each : bed.decisions(TuningFixture.QUEUE))
            assertThat(bed.views.replays(TuningFixture.QUEUE, each))
                    .as("decision %d", each.number())
                    .contains(true);
        assertThat(audited()).contains("policy queue tune.apply");
    }

    private List<String> audited() {
        return bed.reads.range(KeyRange.prefix(SystemKeys.of("audit")), ReadLevel.LINEARIZABLE).stream()
                .map(KeyValue::value)
                .map(AuditRecord::decode)
                .map(each -> each.who() + " " + each.action())
                .toList();
    }

    @Test
    void everyTick_hasOneNumberedRecord_alsoWhenNothingIsWanted() {
        policy(TuningFixture.POLICY.replace("below: 0.80", "below: 0.52"));
        bed.signals.since(bed.millis.get());

        bed.steps(host, 6);
        host.runIteration();
        host.runIteration();

        List<DecisionEntry> all = bed.decisions(TuningFixture.QUEUE);
        assertThat(all).extracting(DecisionEntry::number).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(all.get(0).said().sentence()).contains("the leader is new, and listens", "[NO_DATA]");
        assertThat(all.get(4).said().sentence()).contains("leaves queue.size at 256, as close enough to the goal");
    }

    @Test
    void aKillSwitch_stopsEveryActUntilItIsTakenAway() {
        policy(TuningFixture.POLICY);
        bed.signals.level("heap", 0.9);
        bed.holds.switchOff(TuningFixture.by("ben"), "prod", "", 0, "incident");

        bed.steps(host, 8);
        assertThat(bed.value()).isEqualTo("256");
        assertThat(bed.newest(TuningFixture.QUEUE).said().sentence())
                .contains("automation is switched off (prod, by ben: incident) [KILLED]");

        bed.holds.switchOn(TuningFixture.by("ben"), "prod", "");
        bed.steps(host, 1);
        assertThat(bed.value()).isEqualTo("128");
    }

    @Test
    void expiredKillSwitch_isNotListed() {
        bed.holds.switchOff(TuningFixture.ANA, "prod", "", 100, "");
        bed.holds.switchOff(TuningFixture.ANA, "dev", "", 0, "");
        assertThat(bed.holds.killSwitches(TuningFixture.ANA)).containsOnlyKeys("dev", "prod");

        bed.steps(host, 11);
        assertThat(bed.holds.killSwitches(TuningFixture.ANA)).containsOnlyKeys("dev");
    }

    @Test
    void theTimeline_foldsRepeatedRefusals() {
        policy(TuningFixture.POLICY);
        bed.holds.switchOff(TuningFixture.ANA, "prod", "", 0, "");
        bed.steps(host, 40);

        assertThat(new NewestDecisions(bed.views).listOfKey(TuningFixture.ANA, TuningFixture.FILE, "queue.size", 30))
                .hasSize(1);
    }

    @Test
    void aPausedPolicy_waitsUntilItsTimeIsOver() {
        policy(TuningFixture.POLICY);
        bed.signals.level("heap", 0.9);
        bed.holds.pause(TuningFixture.by("ana"), TuningFixture.QUEUE, 100, "");

        bed.steps(host, 9);
        assertThat(bed.value()).isEqualTo("256");
        bed.steps(host, 1);
        assertThat(bed.value()).isEqualTo("128");
    }

    @Test
    void aDeposedLeader_decidesNothingMore() {
        policy(TuningFixture.POLICY);
        TuningHost next = bed.host(2);
        bed.steps(host, 3);
        next.runIteration();
        next.runIteration();
        long decided = bed.state(TuningFixture.QUEUE).number();

        bed.steps(host, 3);

        assertThat(bed.state(TuningFixture.QUEUE).number())
                .as("by a leader of an earlier term")
                .isEqualTo(decided);
    }

    @Test
    void aNewLeader_goesOnFromTheStateAndListensForOneWindowFirst() {
        policy(TuningFixture.POLICY);
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        PolicyState before = bed.state(TuningFixture.QUEUE);
        assertThat(bed.value()).isEqualTo("128");

        TuningHost next = bed.host(2);
        bed.signals.since(bed.millis.get() + 10_000);
        bed.steps(next, 3);

        List<DecisionEntry> later = bed.decisions(TuningFixture.QUEUE).stream()
                .filter(each -> each.term() == 2)
                .toList();
        assertThat(later.get(0).number()).isEqualTo(before.number() + 1);
        assertThat(RecordedDecision.read(later.get(0).recordBytes()).before()).isEqualTo(before.remembered());
        assertThat(later).allMatch(each -> each.said().code().equals("NO_DATA"));
        bed.steps(next, 4);
        assertThat(bed.value()).as("it acts once it has listened").isNotEqualTo("128");
    }

    @Test
    void aValueSetByHand_isKeptFromThePolicyForAnHour() {
        policy(TuningFixture.POLICY);
        bed.steps(host, 6);
        bed.files
                .publisher()
                .set(TuningFixture.ANA, TuningFixture.FILE, "queue.size", "300", WriteOptions.because("I know better"));
        bed.signals.level("heap", 0.9);

        bed.steps(host, 10);

        assertThat(bed.value()).isEqualTo("300");
        assertThat(bed.newest(TuningFixture.QUEUE).said().sentence()).contains("by ana until", "[PINNED]");
        bed.steps(host, 360);
        assertThat(bed.value()).as("an hour later").isNotEqualTo("300");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeAfterWhichAGuardBreaks_isTakenBackAndBlocked(boolean critical) {
        policy(TuningFixture.POLICY.replace("critical: true", "critical: " + critical));
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        assertThat(bed.value()).isEqualTo("128");
        bed.signals.level("errors", 0.9);
        bed.signals.level("heap", 0.75);

        bed.steps(host, 12);

        assertThat(bed.value()).isEqualTo("256");
        PolicyState state = bed.state(TuningFixture.QUEUE);
        assertThat(state.remembered().guards().quarantines()).isNotEmpty();
        PolicyQueryService.Shown shown =
                bed.views.decision(TuningFixture.QUEUE, firstChange().number());
        assertThat(shown.outcomes().get(0).what()).isEqualTo(OutcomeEntry.What.REVERTED);
        assertThat(shown.outcomes().get(0).sentence())
                .contains("undoes its change of queue.size, from 128 to 256", "errors, past the absolute limit");
        assertThat(bed.services.metrics().reverts()).isEqualTo(1);
    }

    private DecisionEntry firstChange() {
        return bed.decisions(TuningFixture.QUEUE).stream()
                .filter(each -> each.made().release() > 0)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aChangeThatAnInstanceRefuses_isTakenBack() {
        policy(TuningFixture.POLICY);
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        bed.signals.level("heap", 0.75);
        bed.instance("i0", firstChange().made().release(), false);

        bed.steps(host, 1);

        assertThat(bed.value()).isEqualTo("256");
    }

    @Test
    void aChangeThatDoesWell_isKeptAndBecomesTheLastGoodValue() {
        policy(TuningFixture.POLICY);
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        bed.signals.level("heap", 0.75);

        bed.steps(host, 24);

        PolicyState state = bed.state(TuningFixture.QUEUE);
        assertThat(state.verifying()).isNull();
        PolicyQueryService.Shown shown =
                bed.views.decision(TuningFixture.QUEUE, firstChange().number());
        assertThat(shown.outcomes()).extracting(OutcomeEntry::what).containsExactly(OutcomeEntry.What.KEPT);
    }

    @Test
    void instancesThatHaveNotTheLastChange_areWaitedFor() {
        bed.instance("i0", 0, true);
        policy(TuningFixture.POLICY);
        bed.signals.level("heap", 0.9);

        bed.steps(host, 6);
        assertThat(bed.newest(TuningFixture.QUEUE).said().code()).isEqualTo("UNACKNOWLEDGED");
        assertThat(bed.value()).isEqualTo("256");
        bed.instance("i0", 1, true);
        bed.steps(host, 1);
        assertThat(bed.value()).isEqualTo("128");
    }

    @Test
    void whatTheCentreRefusesToRelease_isRecordedWithItsReason() {
        policy(TuningFixture.POLICY);
        bed.put(
                new Coordinate("prod", "orders", "default", "app.schema.json"),
                "{\"properties\":{\"queue\":{\"properties\":{\"size\":{\"minimum\":200}}}}}");
        var settings = new dev.attune.config.settings.FileSettings(false, "", List.of(), "app.schema.json");
        bed.reads.run(new dev.attune.model.kv.Operation.Txn(
                List.of(),
                List.of(dev.attune.model.kv.Operation.Put.of(
                        dev.attune.config.settings.FileSettings.key("prod", "orders", "application.yaml"),
                        settings.encode())),
                List.of()));
        bed.signals.level("heap", 0.9);

        bed.steps(host, 6);

        assertThat(bed.value()).isEqualTo("256");
        assertThat(bed.newest(TuningFixture.QUEUE).said().sentence()).contains("the release is refused", "minimum");
    }

    @Test
    void twoPoliciesOnOneKey_haveOneOwner() {
        policy(TuningFixture.POLICY + "---\n"
                + TuningFixture.POLICY
                        .replace("name: queue", "name: rival")
                        .replace("mode: auto", "mode: auto\n  priority: 5"));
        bed.signals.level("heap", 0.9);

        bed.steps(host, 6);

        PolicyId rival = new PolicyId("prod", "orders", "rival");
        assertThat(bed.decisions(TuningFixture.QUEUE))
                .allMatch(each -> each.made().release() == 0);
        assertThat(bed.decisions(TuningFixture.QUEUE).get(4).said().sentence())
                .contains("another policy owns the key (rival) [CONFLICT]");
        assertThat(bed.decisions(rival)).anyMatch(each -> each.made().release() > 0);
    }

    @Test
    void withoutAnEnvelope_aChangeIsImmediate() {
        policy(TuningFixture.POLICY.replace("  envelope: [32, 1024]\n", ""));
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);

        assertThat(bed.value()).isEqualTo("128");
    }

    @Test
    void aGoalWithoutAGain_changesItsKey() {
        policy(TuningFixture.POLICY.replace(", gain: 0.0005", ""));
        bed.signals.level("heap", 0.9);
        bed.steps(host, 12);

        assertThat(Integer.parseInt(bed.value())).isLessThan(256);
    }

    @Test
    void aPolicysGuard_isCriticalByDefault() {
        policy(TuningFixture.POLICY.replace(", critical: true", ""));

        Policy read = bed.files
                .policyCache()
                .page(TuningFixture.POLICIES, 1)
                .policies()
                .get(0);

        assertThat(read.guards().get(0).guard().critical()).isTrue();
    }

    @Test
    void aProgressiveChange_isBroughtByARollout() {
        policy(TuningFixture.POLICY + "  strategy: progressive\n");
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);

        PolicyState.Moving moving =
                Objects.requireNonNull(bed.state(TuningFixture.QUEUE).moving());
        assertThat(moving.to()).isEqualTo("128");
        assertThat(bed.value()).as("not everyone's yet").isEqualTo("256");
        assertThat(bed.newest(TuningFixture.QUEUE).made().rollout()).isEqualTo(moving.rollout());
        long decided = bed.state(TuningFixture.QUEUE).number();
        bed.steps(host, 3);
        assertThat(bed.state(TuningFixture.QUEUE).number())
                .as("nothing is decided while it moves")
                .isEqualTo(decided);
    }

    @ParameterizedTest
    @CsvSource({"orders/queue, false", "orders/other, true"})
    void turningAFlagOff_passesApprovalsAndAFreeze_onlyIfGranted(String granted, String expected) {
        bed.put(TuningFixture.FILE, "queue:\n  size: true\n");
        policy(FLAG_POLICY);
        var freeze = new EnvironmentSettings.Freeze(0, Long.MAX_VALUE, "sale");
        var rules = new EnvironmentSettings(
                1, List.of(freeze), 0, 0, TuningBudgets.DEFAULT, false, null, List.of(granted), null, null);
        Futures.await(bed.keyspace.write(
                new Command.Mutate(null, Operation.Put.of(EnvironmentSettings.key("prod"), rules.encode()))));

        bed.signals.level("heap", 0.9);
        bed.steps(host, 14);

        assertThat(bed.value()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"queue.size, ROLLED_BACK", "other, STAGE"})
    void turningAFlagOff_overridesItsRolloutAndAManualChange(String key, Phase phase) {
        bed.put(TuningFixture.FILE, "other: 1\nqueue:\n  size: true\n");
        policy(FLAG_POLICY);
        List<String> fleet = List.of("i0", "i1");
        bed.settle(fleet);
        bed.fleet(fleet, () -> bed.settle(fleet));
        long rollout = startRollout(TuningFixture.FILE, key, "false");
        bed.steps(host, 8);
        assertThat(bed.rollouts.record("prod", rollout).phase())
                .as("without errors it goes on")
                .isEqualTo(Phase.STAGE);

        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);

        assertThat(bed.value()).isEqualTo("false");
        assertThat(bed.rollouts.record("prod", rollout).phase()).isEqualTo(phase);
        bed.files
                .publisher()
                .set(
                        TuningFixture.ANA,
                        TuningFixture.FILE,
                        "queue.size",
                        "true",
                        WriteOptions.because("it is repaired"));
        bed.steps(host, 2);
        assertThat(bed.value()).isEqualTo("false");
    }

    @ParameterizedTest
    @CsvSource({"true, 128", "false, 256"})
    void failuresAfterAStep_revertIt_unlessOnlyACanaryHasThem(boolean onlyCanaries, String value) {
        bed.put(TuningFixture.FILE, "other: 1\nqueue:\n  size: 256\n");
        policy("""
                kind: TuningPolicy
                metadata: {name: queue, app: orders}
                spec:
                  mode: auto
                  key: queue.size
                  steps: {when: 'avg(heap, 30s) > 0.8', for: 0s, set: 128}
                  guards: [{name: errors, expr: 'avg(failures, 30s)', limit: 0.1}]
                  limits: {tick: 10s}
                """);
        List<String> fleet = List.of("i0", "i1", "i2");
        bed.fleet(fleet, () -> bed.settle(fleet));
        bed.signals.level("failures", id -> 0);
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        assertThat(bed.value()).isEqualTo("128");

        long rollout = startRollout(TuningFixture.FILE, "other", "2");
        bed.steps(host, 1);
        List<String> canaries = fleet.stream()
                .filter(id -> bed.pointer().releaseFor(InstanceSpec.of(id, "prod", "orders"))
                        != bed.pointer().stable())
                .toList();
        bed.signals.level("failures", id -> canaries.contains(id) || !onlyCanaries ? 1 : 0);
        bed.steps(host, 6);
        bed.services.rollouts().command("prod", rollout, new RolloutControl(RolloutControl.Kind.ABORT, "ana", ""));
        bed.signals.level("failures", id -> 0);
        bed.steps(host, 14);

        assertThat(bed.value()).isEqualTo(value);
    }

    @Test
    void failuresOfACanary_leaveTheFlagOn_andThoseOfOthersTurnItOffWithAnAlert() {
        bed.put(TuningFixture.FILE, "other: 1\nqueue:\n  size: true\n");
        policy(FLAG_POLICY.replace("avg(heap", "max(load"));
        List<String> fleet = List.of("i0", "i1", "i2");
        bed.settle(fleet);
        bed.fleet(fleet, () -> bed.settle(fleet));
        long rollout = startRollout(TuningFixture.FILE, "other", "2");
        bed.steps(host, 2);
        List<String> canaries = fleet.stream()
                .filter(id -> bed.pointer().releaseFor(InstanceSpec.of(id, "prod", "orders"))
                        != bed.pointer().stable())
                .toList();
        assertThat(canaries).isNotEmpty().hasSizeLessThan(3);
        bed.signals.level("load", id -> canaries.contains(id) ? 2 : 0.5);
        bed.steps(host, 6);
        bed.services.rollouts().command("prod", rollout, new RolloutControl(RolloutControl.Kind.ABORT, "ana", ""));
        bed.signals.level("load", id -> 0.5);
        bed.steps(host, 10);
        assertThat(bed.value()).isEqualTo("true");

        bed.signals.level("load", id -> 2);
        bed.steps(host, 6);
        bed.holds.switchOff(TuningFixture.ANA, "prod", "", 0, "");
        bed.steps(host, 2);

        assertThat(bed.value()).as("also after a kill switch").isEqualTo("false");
        assertThat(bed.reads.one(SystemKeys.of("notify/alert/prod/orders/queue/flag-off"), ReadLevel.LINEARIZABLE))
                .isPresent();
    }

    @ParameterizedTest
    @DisplayName("tune-returns: a policy that no longer acts returns the declared value, unless it is paused or pinned")
    @CsvSource({"kill,256", "off,256", "recommend,256", "delete,256", "pause,128", "pin,128"})
    void aPolicyThatNoLongerActs_returnsTheDeclaredValue(String stop, String expected) {
        policy(TuningFixture.POLICY);
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        assertThat(bed.value()).isEqualTo("128");

        if (stop.equals("pin"))
            bed.holds.pin(TuningFixture.ANA, TuningFixture.FILE, "queue.size", Optional.empty(), 0, "");
        switch (stop) {
            case "kill", "pin" -> bed.holds.switchOff(TuningFixture.ANA, "prod", "", 0, "");
            case "pause" -> bed.holds.pause(TuningFixture.ANA, TuningFixture.QUEUE, 0, "");
            case "delete" ->
                policy(
                        "kind: RolloutPolicy\nmetadata: {name: r, app: orders}\nspec: {match: {keys: [x]}, stages: [100%]}");
            default -> policy(TuningFixture.POLICY.replace("auto", stop));
        }
        bed.steps(host, 4);

        assertThat(bed.value()).isEqualTo(expected);
        assertThat(bed.read().release().number()).isEqualTo(expected.equals("256") ? 3 : 2);
        assertThat(bed.newest(TuningFixture.QUEUE).said().sentence()).doesNotContain("set by hand");
        assertThat(bed.views.decisions(TuningFixture.QUEUE, 0, 100, true).stream()
                        .flatMap(each -> each.outcomes().stream())
                        .filter(each -> each.sentence().contains("from 128 to the declared value 256")))
                .hasSize(expected.equals("256") ? 1 : 0);
    }

    @Test
    void aGoalWithoutADirection_isRefused() {
        String text = TuningFixture.POLICY.replace(", gain: 0.0005", "").replace(", relief: down", "");
        assertThatThrownBy(() -> policy(text)).hasMessageContaining("add helps: higher or helps: lower");
    }

    @Test
    void missingSignals_areNotTakenForGoodOnes() {
        policy(TuningFixture.POLICY);
        bed.signals.level("heap", 0.75);
        bed.steps(host, 6);
        bed.signals.silent(true);

        bed.steps(host, 8);

        assertThat(bed.newest(TuningFixture.QUEUE).said().code()).isEqualTo("NO_DATA");
        assertThat(bed.value()).isEqualTo("256");
    }

    @Test
    void decisions_areForgottenByCount() {
        policy(TuningFixture.POLICY.replace("tick: 10s", "tick: 6h").replace("avg(heap, 30s)", "avg(heap, 20s)"));
        for (int i = 0; i < 130; i++) {
            bed.millis.addAndGet(6 * 3_600_000L);
            host.runIteration();
        }

        assertThat(bed.decisions(TuningFixture.QUEUE)).hasSize(100);
        assertThat(bed.newest(TuningFixture.QUEUE).number()).isGreaterThan(120);
    }

    @Test
    void aGoalsState_isStoredInItsDecision() {
        policy(TuningFixture.POLICY);
        bed.steps(host, 8);
        DecisionEntry entry = bed.newest(TuningFixture.QUEUE);

        assertThat(RecordedDecision.read(entry.recordBytes()).after().goal())
                .isNotEqualTo(Bytes.EMPTY)
                .isEqualTo(bed.state(TuningFixture.QUEUE).remembered().goal());
    }

    @Test
    void aMoveWithoutGuards_getsItsPredictionAndResult_andItsDecisionShowsTheModel() {
        policy(TuningFixture.POLICY.replaceAll("  guards:\n.*\n", ""));
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        bed.signals.level("heap", 0.75);
        bed.steps(host, 24);

        assertThat(bed.views
                        .decision(TuningFixture.QUEUE, firstChange().number())
                        .outcomes())
                .extracting(OutcomeEntry::sentence)
                .singleElement()
                .asString()
                .matches("Predicted 0\\.\\d+, measured 0\\.75\\.");
        RecordedDecision newest =
                RecordedDecision.read(bed.newest(TuningFixture.QUEUE).recordBytes());
        LearnedModel model = LearnedModel.of(
                        newest.proposal().evidence(), newest.after().goal())
                .orElseThrow();
        assertThat(model.observations()).extracting(OperatingPoint::value).contains(256.0);
        assertThat(model.curve()).extracting(OperatingPoint::metric).hasSize(21).isSorted();
    }

    @Test
    void aRolloutOfAnotherFile_doesNotDelayAChange() {
        Coordinate other = new Coordinate("prod", "orders", "default", "other.yaml");
        bed.put(other, "a: 1\n");
        startRollout(other, "a", "2");

        releaseSwitchPolicy("");

        assertThat(bed.value()).isEqualTo("small");
    }

    @Test
    void aChangeDuringTheRolloutOfAnotherKey_survivesItsAbort() {
        bed.put(TuningFixture.FILE, "other: 1\nqueue:\n  size: 256\n");
        policy(TuningFixture.POLICY);
        List<String> fleet = List.of("i0", "i1");
        bed.settle(fleet);
        bed.fleet(fleet, () -> bed.settle(fleet));
        long rollout = startRollout(TuningFixture.FILE, "other", "2");
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        assertThat(bed.rollouts.record("prod", rollout).phase()).isEqualTo(Phase.STAGE);

        bed.services.rollouts().command("prod", rollout, new RolloutControl(RolloutControl.Kind.ABORT, "ana", ""));
        bed.steps(host, 1);

        assertThat(bed.read().release().text().toUtf8()).isEqualTo("other: 1\nqueue:\n  size: 128\n");
        assertThat(bed.holds.pins(TuningFixture.ANA, "prod", "orders")).isEmpty();
    }

    private long startRollout(Coordinate file, String key, String value) {
        Release current = bed.files
                .reader()
                .read(TuningFixture.ANA, file, ReadLevel.LINEARIZABLE)
                .release();
        TargetFile target = new TargetFile(file, current.number(), 0, "ana", current.kind(), current.text());
        KeyChange change = new KeyChange(List.of(1L), target, key, "", value, "");
        RolloutRequest request =
                new RolloutRequest(PolicyRollout.usual(true), "", "", 20_000, RolloutRequest.Taken.REFUSE, "");
        RolloutRequest.Load load =
                new RolloutRequest.Load(List.of(change.item()), "", number -> new TxnAttachments(List.of(), List.of()));
        return bed.services
                .rollouts()
                .startByPolicy("prod", request, load, "ana")
                .number();
    }
}
