package dev.attune.tuning.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.Reading;
import dev.attune.tuning.control.Proposal;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.guard.GuardFacts;
import dev.attune.tuning.guard.GuardState;
import dev.attune.tuning.policy.Action;
import dev.attune.tuning.policy.PolicyReader;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs threshold policies with their default limits in virtual time. */
class ThresholdPolicyTest {
    private static final PolicyReader READER = new PolicyReader(new Language());
    private static final int TICKS_PER_MINUTE = 2;

    private final List<Decision> decisions = new ArrayList<>();
    private long now = 1_700_000_000_000L;
    private Memory memory = Memory.start(6, now);
    private Setting value = Setting.of(10);

    @Test
    void set_stepsUntilTheValueIsReached_andReturnsExactly() {
        Decider policy = decider("envelope: [4, 64]", "set: 41");

        assertThat(run(policy, true, 15)).containsExactly("12", "15", "18", "22", "27", "33", "41");
        assertThat(run(policy, false, 3)).containsExactly("10");
    }

    @Test
    void aSmallRemainder_isNotSkipped() {
        value = Setting.of(100);

        assertThat(run(decider("envelope: [4, 200]", "set: 126"), true, 5)).containsExactly("125", "126");
    }

    @Test
    void change_repeatsWhileTheConditionHolds_upToTheLimit() {
        value = Setting.of(4);

        assertThat(run(decider("envelope: [4, 10]", "change: +10%"), true, 15))
                .containsExactly("5", "6", "7", "8", "9", "10");
        assertThat(newestSentence()).contains("at its limit");
    }

    @Test
    void change_withoutBounds_actsOnce() {
        assertThat(run(decider("priority: 0", "change: +50%"), true, 15)).containsExactly("15");
    }

    @Test
    void repeatedIncidents_doNotDrift() {
        value = Setting.of(100);
        Decider policy = decider("envelope: [10, 200]", "change: -50%");
        for (int incident = 0; incident < 2; incident++) {
            assertThat(run(policy, true, 2)).containsExactly("75", "57");
            assertThat(run(policy, false, 5)).containsExactly("100");
        }
    }

    @Test
    void swinging_endsAtTheRelievedValue() {
        Decider policy = decider("envelope: [4, 64]", "set: 12");
        for (int cycle = 0; cycle < 8; cycle++) {
            run(policy, true, 2);
            assertThat(value.text()).as("cycle %d", cycle).isEqualTo("12");
            run(policy, false, 2);
        }
        assertThat(decisions.stream().map(Explanation::sentence))
                .anyMatch(each -> each.contains("swings back and forth"));
    }

    @Test
    void anEmptyBudget_doesNotRefuseRelief() {
        GuardState spent = memory.guards();
        for (int i = 0; i < 6; i++) spent = spent.changed(now - 60_000);
        memory = memory.withGuards(spent);

        assertThat(run(decider("envelope: [4, 64]", "set: 12"), true, 1)).containsExactly("12");
    }

    @Test
    void theExplanation_namesActionConditionAndMeasuredValue() {
        run(decider("envelope: [4, 64]", "set: 12"), true, 1);

        assertThat(Explanation.sentence(decisions.get(0)))
                .endsWith(
                        "changes pool.size from 10 to 12 (+20 %), as the condition holds: max(waiting, 1m) > 1 is true, measured 7.");
    }

    @Test
    void aRecordOfTheEarlierRules_isNoMismatch() {
        Decider policy = decider("envelope: [4, 64]", "set: 12");
        run(policy, true, 1);
        Decision last = decisions.get(1);

        assertThat(Replay.verify(policy, withProposal(last, new TreeMap<>()))).isEmpty();
        assertThat(Replay.verify(policy, withProposal(last, last.proposal().evidence())))
                .contains(false);
    }

    @Test
    void aSwitch_isImmediate_unlessAStrategyAsksForStages() {
        assertThat(policy("priority: 0", "set: false").action().strategy()).isEqualTo(Action.Strategy.IMMEDIATE);
        assertThat(policy("priority: 0", "set: false").action().yieldsToRolloutPolicy())
                .isTrue();
        assertThat(policy("guards: [{name: new, newErrorTemplate: true}]", "set: false")
                        .action()
                        .strategy())
                .isEqualTo(Action.Strategy.IMMEDIATE);
        assertThat(policy("strategy: progressive", "set: false").action().strategy())
                .isEqualTo(Action.Strategy.PROGRESSIVE);
    }

    @Test
    void aChangeThatLooksAbsolute_loadsWithAWarning() {
        assertThat(policy("priority: 0", "change: +2").warnings())
                .singleElement()
                .asString()
                .contains("multiplies the value by 3");
        assertThat(policy("priority: 0", "change: +200%").warnings()).isEmpty();
    }

    private static Bytes withProposal(Decision of, SortedMap<String, Double> evidence) {
        Proposal proposal = Proposal.none(of.tick().current(), "holds still, and is not worse", evidence);
        return new Decision(of.decider(), of.tick(), of.before(), proposal, of.guards(), of.outcome(), of.after())
                .toBytes();
    }

    private String newestSentence() {
        return Explanation.sentence(decisions.get(decisions.size() - 1));
    }

    /** Returns the values that the policy sets within some minutes. */
    private List<String> run(Decider policy, boolean overloaded, int minutes) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < minutes * TICKS_PER_MINUTE; i++) {
            now += 30_000;
            Evaluation.Input waiting =
                    new Evaluation.Input("max(waiting{},60.0s)", new Reading(overloaded ? 7 : 0, 1, 3, ""));
            TreeMap<String, Evaluation> signals =
                    new TreeMap<>(Map.of("when", new Evaluation(overloaded ? 1 : 0, "", List.of(waiting))));
            Decision decision = policy.decide(
                    new Tick(now, 30_000, Mode.AUTO, value, value, 1, signals, GuardFacts.none(now)), memory);
            assertThat(Replay.verify(policy, decision.toBytes())).contains(true);
            decisions.add(decision);
            memory = decision.after();
            if (!decision.applies()) continue;
            value = decision.guards().to();
            values.add(value.text());
        }
        return values;
    }

    private static Decider decider(String field, String action) {
        return policy(field, action).decider("v1");
    }

    private static TuningPolicy policy(String field, String action) {
        String text = "kind: TuningPolicy\nmetadata: {name: pool, app: orders}\nspec:\n  key: pool.size\n  " + field
                + "\n  steps: {when: 'max(waiting, 1m) > 1', for: 0s, " + action + "}\n  return: {for: 1m}\n";
        return (TuningPolicy) READER.read(text).get(0);
    }
}
