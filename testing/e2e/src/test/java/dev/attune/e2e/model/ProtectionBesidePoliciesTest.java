package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither a rollout policy nor a tuning policy takes the canary of a write away. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProtectionBesidePoliciesTest {
    private static final String PROD = InMemoryNode.ENVIRONMENT;
    private static final String SHOP = ProtectedFile.SHOP.toPath();
    private static final String SHARED = "/apps/platform/files/shared.yaml";
    private static final String BOTH =
            "[%s, %s]".formatted(edit("shop", "app.yaml", "a"), edit("mail", "app.properties", "a"));

    private final SequenceRunner runner;
    private InMemoryNode node;

    ProtectionBesidePoliciesTest(@TempDir Path directory) throws Exception {
        runner = new SequenceRunner(directory);
        node = runner.createProtectingNode();
    }

    @AfterAll
    void close() throws Exception {
        runner.close();
    }

    @BeforeEach
    void protect() {
        node = runner.createProtectingNode();
        put(SHARED, "s: 0");
        put(SHARED + "/settings", "{\"public\": true}");
        put(SHOP, "a: 0\npool: 1\n");
        put(ProtectedFile.MAIL.toPath(), "a=0");
        put("/apps/shop/files/imports.yaml", "attune.import: platform/shared.yaml");
        put("/apps/mail/files/imports.yaml", "attune.import: platform/shared.yaml");
        put("/apps/mail/files/own.policy", """
                kind: RolloutPolicy
                metadata: {name: own, app: mail}
                spec: {match: {keys: ['*']}, stages: [100%], stage: {minTime: 1s}, bake: 0s}
                """);
        put("/apps/shop/files/pool.policy", """
                kind: TuningPolicy
                metadata: {name: pool, app: shop}
                spec:
                  preset: schedule
                  mode: auto
                  strategy: progressive
                  file: app.yaml
                  key: pool
                  tz: UTC
                  schedule: [{cron: "* * * * *", set: 5}, {cron: "0 0 29 2 *", set: 1}]
                """);
        node.reportInstances();
        put("/settings", "{\"protect\": true}");
    }

    @Test
    void rolloutPolicy_forItsOwnApplication_followsTheProtectedStage() {
        assertThat(releaseByPolicy("[" + edit("mail", "app.properties", "a") + "]"))
                .hasSize(2);
        assertThat(node.hasKey(RolloutKeys.firstGuards(PROD, 1))).isTrue();
    }

    @Test
    void rolloutPolicy_withoutProtection_keepsItsStages() {
        put("/settings", "{\"protect\": false}");

        assertThat(releaseByPolicy(BOTH)).hasSize(1);
    }

    @Test
    void rolloutPolicy_throughASharedFile_followsTheProtectedStage() {
        assertThat(releaseByPolicy("[" + edit("platform", "shared.yaml", "s") + "]"))
                .hasSize(2)
                .startsWith(Stage.count(1, 90_000, false));
        assertThat(node.hasKey(RolloutKeys.firstGuards(PROD, 1))).isTrue();
    }

    @Test
    void protectedStageBeforeAPolicy_waitsForItsVerdict_andRollsBack() {
        releaseByPolicy(BOTH);
        node.rollouts.judge(PROD, 1, Judgement.WAITING, "not certain yet");
        pass(170);
        assertThat(listServed("a")).filteredOn("1"::equals).hasSize(1);

        node.rollouts.judge(PROD, 1, Judgement.FAILED, "errors");
        node.settle();

        assertThat(node.rollouts.record(PROD, 1).phase()).isEqualTo(Phase.ROLLED_BACK);
    }

    @Test
    void protectedStageBeforeAPolicy_goesOnWithoutAVerdict() {
        releaseByPolicy(BOTH);
        node.rollouts.judge(PROD, 1, Judgement.WAITING, "not certain yet");
        pass(240);

        assertThat(listServed("a")).containsOnly("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "pool"})
    void stagedTuningStep_givesWayToAWrite(String key) {
        node.policy.run(1, () -> {
            node.settle();
            node.reportInstances();
        });
        assertThat(node.rollouts.record(PROD, 1).phase()).isEqualTo(Phase.STAGE);

        put(SHOP + "/keys/" + key, "3");

        RolloutRecord step = node.rollouts.record(PROD, 1);
        assertThat(step.phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(step.reason()).isEqualTo("it gave way to a write by ann");
        assertThat(node.rollouts.record(PROD, 2).plan().kind()).isEqualTo(RolloutKind.PROTECTED_WRITE);
        assertThat(listServed(key)).filteredOn("3"::equals).hasSize(1);
        assertThat(listServed("pool")).doesNotContain("5");
    }

    private List<Stage> releaseByPolicy(String files) {
        node.send("ann", "POST", "/rollouts", "{\"files\": " + files + "}").requireSuccess();
        return ((Strategy.Progressive) node.rollouts.record(PROD, 1).plan().strategy()).stages();
    }

    private static String edit(String application, String file, String key) {
        return "{\"application\": \"%s\", \"file\": \"%s\", \"set\": {\"%s\": \"1\"}}"
                .formatted(application, file, key);
    }

    private List<String> listServed(String key) {
        return ProtectedFile.SHOP.readServed(node).stream()
                .map(each -> String.valueOf(each.get(key)))
                .toList();
    }

    private void pass(int seconds) {
        node.millis.addAndGet(seconds * 1_000L);
        node.settle();
    }

    private void put(String path, String body) {
        node.send("ann", "PUT", path, body).requireSuccess();
    }
}
