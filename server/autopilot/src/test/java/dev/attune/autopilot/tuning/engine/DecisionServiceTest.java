package dev.attune.autopilot.tuning.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.autopilot.tuning.api.NewestDecisions;
import dev.attune.autopilot.tuning.service.DecisionService;
import dev.attune.autopilot.tuning.service.StepReverter;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditTrail;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DecisionServiceTest {
    private final TuningFixture bed = new TuningFixture();
    private final TuningHost host = bed.host(1);

    @BeforeEach
    void start() {
        bed.put(TuningFixture.FILE, "queue:\n  size: 256\n");
        bed.signals.level("heap", 0.9);
    }

    @AfterEach
    void close() {
        bed.close();
    }

    private PolicyState.Asked waiting() {
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY.replace("mode: auto", "mode: approve"));
        bed.steps(host, 6);
        return Objects.requireNonNull(bed.state(TuningFixture.QUEUE).asked());
    }

    @Test
    void aPersonsYes_makesTheChangeAndItIsCountedAndWatched() {
        PolicyState.Asked asked = waiting();
        assertThat(bed.value()).isEqualTo("256");

        DecisionService.Approved done =
                bed.commands.approve(TuningFixture.by("ben"), TuningFixture.QUEUE, asked.decision());

        assertThat(bed.value()).isEqualTo("128");
        assertThat(bed.read().release().number()).isEqualTo(done.effect().release());
        assertThat(bed.read().release().author()).isEqualTo("ben");
        assertThat(bed.audited("ben")).contains("tune.approve");
        assertThat(searchAudit(TuningFixture.FILE.toString())).contains("tune.approve");
        assertThat(searchAudit(TuningFixture.FILE + ".other")).isEmpty();
        PolicyState state = bed.state(TuningFixture.QUEUE);
        assertThat(state.asked()).isNull();
        assertThat(state.verifying()).isNotNull();
        assertThat(state.remembered().guards().changedMillis()).isEqualTo(bed.millis.get());
        bed.steps(host, 3);
        assertThat(bed.decisions(TuningFixture.QUEUE))
                .as("what a person agreed to is not taken for a change by hand")
                .noneMatch(each -> each.said().code().equals("PINNED"));
        assertThatThrownBy(() -> bed.commands.approve(TuningFixture.by("ben"), TuningFixture.QUEUE, asked.decision()))
                .hasMessageContaining("does not wait for anybody");
    }

    @Test
    void aPersonsYes_doesNotPassAKillSwitchOrAValueThatMovedOn() {
        PolicyState.Asked asked = waiting();
        bed.holds.switchOff(TuningFixture.by("ana"), "", "", 0, "");

        assertThatThrownBy(() -> bed.commands.approve(TuningFixture.by("ben"), TuningFixture.QUEUE, asked.decision()))
                .hasMessageContaining("switched off");
        bed.holds.switchOn(TuningFixture.by("ana"), "", "");
        bed.put(TuningFixture.FILE, "queue:\n  size: 300\n");
        assertThatThrownBy(() -> bed.commands.approve(TuningFixture.by("ben"), TuningFixture.QUEUE, asked.decision()))
                .hasMessageContaining("queue.size is 300 by now");
        assertThat(bed.value()).isEqualTo("300");
    }

    @Test
    void whereChangesNeedApprovals_anAutomaticPolicyAsksForAsMany() {
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY);
        store(EnvironmentSettings.key("prod"), new EnvironmentSettings(2, List.of(), 0, 0).encode());

        assertNeedsTwoApprovals();
    }

    @Test
    void whereAnImporterOfTheKeyNeedsApprovals_anAutomaticPolicyAsksForAsMany() {
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY);
        store(
                FileSettings.key("prod", "orders", "application.yaml"),
                new FileSettings(true, "", List.of(), "").encode());
        bed.put(new Coordinate("prod", "payments", "default", "app.yaml"), "attune.import: orders/application.yaml\n");
        store(
                EnvironmentSettings.key("prod"),
                EnvironmentSettings.NONE.withApprovals("payments", 2).encode());

        assertNeedsTwoApprovals();
    }

    private void store(Bytes key, Bytes value) {
        bed.reads.run(new Operation.Txn(List.of(), List.of(Operation.Put.of(key, value)), List.of()));
    }

    private void assertNeedsTwoApprovals() {
        bed.steps(host, 6);
        long decision =
                Objects.requireNonNull(bed.state(TuningFixture.QUEUE).asked()).decision();

        DecisionService.Approved first = bed.commands.approve(TuningFixture.by("ben"), TuningFixture.QUEUE, decision);
        bed.commands.approve(TuningFixture.by("ben"), TuningFixture.QUEUE, decision);
        assertThat(first.needed()).isEqualTo(2);
        assertThat(bed.value()).as("one person counts once").isEqualTo("256");
        bed.commands.approve(TuningFixture.by("cyd"), TuningFixture.QUEUE, decision);
        assertThat(bed.value()).isEqualTo("128");
    }

    @Test
    void aDeclinedChange_isNotAskedForAgainAtOnce() {
        PolicyState.Asked asked = waiting();

        bed.commands.reject(TuningFixture.by("ben"), TuningFixture.QUEUE, asked.decision(), "not today");
        assertThat(bed.audited("ben")).containsExactly("tune.reject");
        bed.steps(host, 5);

        assertThat(bed.state(TuningFixture.QUEUE).asked()).isNull();
        assertThat(bed.newest(TuningFixture.QUEUE).said().code()).isEqualTo("QUARANTINE");
        assertThat(bed.state(TuningFixture.QUEUE).remembered().guards().rollbacks())
                .isEmpty();
    }

    @Test
    void aProposalThatNobodyAnswers_expires() {
        PolicyState.Asked asked = waiting();

        bed.signals.level("heap", 0.75);
        bed.steps(host, 190);

        assertThat(bed.state(TuningFixture.QUEUE).asked()).isNull();
        assertThat(bed.views.decision(TuningFixture.QUEUE, asked.decision()).outcomes())
                .extracting(OutcomeEntry::what)
                .containsExactly(OutcomeEntry.What.EXPIRED);
    }

    @Test
    void aChangeTakenBackByAPerson_isBarredAndTwoOfThemTripThePolicy() {
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY);
        bed.steps(host, 6);
        long first = bed.newest(TuningFixture.QUEUE).number();

        bed.commands.revert(TuningFixture.by("ben"), TuningFixture.QUEUE, first, "orders queue up");
        assertThat(bed.value()).isEqualTo("256");
        assertThat(bed.audited("ben")).contains("tune.revert");
        assertThatThrownBy(() -> bed.commands.revert(TuningFixture.by("ben"), TuningFixture.QUEUE, first, ""))
                .hasMessageContaining("queue.size is 256 by now");
        bed.steps(host, 8);
        assertThat(bed.value()).as("blocked").isEqualTo("256");

        PolicyState state = bed.state(TuningFixture.QUEUE);
        assertThat(state.remembered().tripped()).isEmpty();
        bed.steps(host, 120);
        long second = bed.decisions(TuningFixture.QUEUE).stream()
                .filter(each -> each.made().release() > 0)
                .mapToLong(DecisionEntry::number)
                .max()
                .orElseThrow();
        assertThat(second).as("tried again after the bar").isGreaterThan(first);
    }

    @Test
    void theBakeTime_takesAStepBack_unlessTuningIsSwitchedOff() {
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY);
        long declared = bed.read().release().number();
        bed.steps(host, 6);
        var steps = new StepReverter(new NewestDecisions(bed.views), bed.views, bed.commands, bed.clock);
        var step =
                steps.find(TuningFixture.ANA, TuningFixture.FILE, declared + 1).orElseThrow();
        assertThat(steps.find(TuningFixture.ANA, TuningFixture.FILE, declared)).isEmpty();

        bed.holds.switchOff(TuningFixture.ANA, "", "", 0, "");
        assertThat(steps.takeBack(TuningFixture.ANA, step, "")).isFalse();
        assertThat(bed.value()).isNotEqualTo("256");
        bed.holds.switchOn(TuningFixture.ANA, "", "");

        assertThat(steps.takeBack(TuningFixture.ANA, step, "")).isTrue();
        assertThat(bed.value()).isEqualTo("256");
    }

    @Test
    void resumingATrippedPolicy_trustsItAgain() {
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY);
        bed.steps(host, 5);
        PolicyState state = bed.state(TuningFixture.QUEUE);
        var memory = state.remembered();
        var tripped = memory.trip("a test");
        bed.reads.run(new Operation.Txn(
                List.of(),
                List.of(Operation.Put.of(
                        TuneKeys.state(TuningFixture.QUEUE),
                        state.withMemory(tripped).encode())),
                List.of()));

        bed.holds.resume(TuningFixture.by("ana"), TuningFixture.QUEUE);

        assertThat(bed.state(TuningFixture.QUEUE).remembered().tripped()).isEmpty();
    }

    @Test
    void aPinnedKey_isLeftAloneUntilItIsGivenBack() {
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY);
        bed.holds.pin(TuningFixture.by("ana"), TuningFixture.FILE, "queue.size", Optional.empty(), 0, "sale");

        bed.steps(host, 6);
        assertThat(bed.newest(TuningFixture.QUEUE).said().sentence()).contains("by ana: sale", "[PINNED]");
        assertThat(bed.holds.pins(TuningFixture.by("ana"), "prod", "orders")).containsOnlyKeys("queue.size");
        bed.holds.unpin(TuningFixture.by("ana"), "prod", "orders", "queue.size");
        bed.steps(host, 1);
        assertThat(bed.value()).isEqualTo("128");
    }

    @Test
    void aBacktest_tellsWhatWouldHaveBeenDone() {
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY.replace("mode: auto", "mode: recommend"));
        bed.steps(host, 60);

        var tried = bed.lab.backtest(TuningFixture.by("ana"), TuningFixture.POLICIES, TuningFixture.POLICY, 500_000);

        assertThat(tried).hasSize(1);
        assertThat(tried.get(0).report().changes()).isPositive();
        assertThat(tried.get(0).report().low()).isLessThan(256);
        assertThat(bed.value()).as("nothing is changed").isEqualTo("256");
    }

    private List<String> searchAudit(String target) {
        return new AuditTrail(bed.reads, new Audit(Clock.systemUTC()))
                        .list(TuningFixture.by("ada"), new AuditTrail.Criteria("ben", target, 0, Long.MAX_VALUE), 0, 50)
                        .links()
                        .stream()
                        .map(each -> each.record().action())
                        .toList();
    }
}
