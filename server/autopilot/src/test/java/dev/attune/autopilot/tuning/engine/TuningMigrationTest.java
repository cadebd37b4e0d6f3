package dev.attune.autopilot.tuning.engine;

import static dev.attune.autopilot.tuning.engine.TuningFixture.ANA;
import static dev.attune.autopilot.tuning.engine.TuningFixture.FILE;
import static dev.attune.autopilot.tuning.engine.TuningFixture.POLICIES;
import static dev.attune.autopilot.tuning.engine.TuningFixture.POLICY;
import static dev.attune.autopilot.tuning.engine.TuningFixture.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.autopilot.upgrade.TuningMigration;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.node.upgrade.Migration;
import dev.attune.services.write.publish.WriteOptions;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class TuningMigrationTest {
    private static final String UNBOUNDED = POLICY.replace("  envelope: [32, 1024]\n", "");
    private static final String WITHOUT_GAIN = POLICY.replace(", gain: 0.0005", "");
    private static final String FLAG = """
            kind: TuningPolicy
            metadata: {name: queue, app: orders}
            spec: {preset: flag-off, mode: auto, key: queue.size, steps: {when: 'avg(heap, 30s) > 0.8'}}
            """;

    private final TuningFixture fixture = new TuningFixture();
    private final TuningHost host = fixture.host(1);

    @BeforeEach
    void createFile() {
        fixture.put(FILE, "queue:\n  size: 256\n");
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void goalWithoutAGain_isPausedUntilItIsResumed() {
        fixture.put(POLICIES, WITHOUT_GAIN);

        assertPausedOnlyBelow(1, "its goal has no gain");
        overload();
        assertThat(fixture.value()).isEqualTo("256");
        assertThat(readNotes()).contains("attune tune resume prod/orders/queue");

        fixture.holds.resume(ANA, QUEUE);
        migrate(0);
        overload();
        assertThat(fixture.value())
                .as("a repeated step does not pause it again")
                .isNotEqualTo("256");
    }

    @Test
    void pauseThatWouldEnd_isReplaced() {
        fixture.put(POLICIES, WITHOUT_GAIN);
        fixture.holds.pause(ANA, QUEUE, 60, "sale");

        migrate(0);
        overload();

        assertThat(fixture.value()).isEqualTo("256");
    }

    @Test
    void changesThatWereStagedByDefault_arePaused() {
        fixture.put(POLICIES, UNBOUNDED);

        assertPausedOnlyBelow(2, "it names no strategy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bounded", "recommend", "strategy", "rollout policy", "paused", "quiet flag"})
    void policyThatGoesOnAsBefore_isUntouched(String kind) {
        if (kind.equals("quiet flag")) fixture.put(FILE, "queue:\n  size: true\n");
        fixture.put(
                POLICIES,
                switch (kind) {
                    case "bounded" -> POLICY;
                    case "recommend" -> WITHOUT_GAIN.replace("auto", "recommend");
                    case "strategy" -> UNBOUNDED + "  strategy: progressive\n";
                    case "rollout policy" ->
                        UNBOUNDED
                                + "---\nkind: RolloutPolicy\nmetadata: {name: r, app: orders}\nspec: {match: {keys: [queue]}, stages: [100%]}";
                    case "paused" -> WITHOUT_GAIN;
                    default -> FLAG;
                });
        if (kind.equals("paused")) fixture.holds.pause(ANA, QUEUE, 0, "sale");
        if (kind.equals("quiet flag")) fixture.steps(host, 6);

        migrate(0);

        assertThat(fixture.audited(Migration.AUTHOR)).isEmpty();
        assertThat(readNotes()).isEmpty();
    }

    @Test
    void changeThatItsGuardsStillWatch_isPaused() {
        fixture.put(POLICIES, POLICY);
        overload();

        assertPausedOnlyBelow(1, "its guards only reported");
    }

    @Test
    void flagThatSomebodyTurnedOnAgain_staysOn() {
        fixture.put(FILE, "queue:\n  size: true\n");
        fixture.put(POLICIES, FLAG);
        overload();
        assertThat(fixture.value()).isEqualTo("false");
        migrate(0);
        assertThat(describePause()).as("while the flag is off").isEmpty();

        // Such a policy pinned the flag, and then expected its new value.
        fixture.holds.pin(ANA, FILE, "queue.size", Optional.of("true"), 120, "");
        fixture.steps(host, 6);

        assertPausedOnlyBelow(2, "it would turn its flag off");
        fixture.steps(host, 12);
        assertThat(fixture.value()).isEqualTo("true");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void policyThatAWriteHadSuspended_isPaused(boolean hasPinned) {
        fixture.put(POLICIES, POLICY);
        overload();
        if (hasPinned) {
            fixture.files.publisher().set(ANA, FILE, "queue.size", "300", WriteOptions.because(""));
            fixture.steps(host, 2);
        } else {
            fixture.put(FILE, "queue:\n  size: 300\n");
        }

        assertPausedOnlyBelow(4, "had suspended it");
        fixture.millis.addAndGet(7_200_000);
        overload();
        assertThat(fixture.value()).isEqualTo("300");
    }

    @Test
    void loweredLimit_staysWhenItsMetricsStop() {
        fixture.put(POLICIES, POLICY.replace("heap", "refused").replace("hard, gain: 0.0005", "soft, helps: lower"));
        migrate(3);
        assertThat(describePause()).as("at its declared value").isEmpty();
        fixture.signals.level("refused", id -> Integer.parseInt(String.valueOf(fixture.value())) / 100.0);
        fixture.steps(host, 20);
        String lowered = fixture.value();

        assertPausedOnlyBelow(4, "it has lowered a limit");
        fixture.signals.silent(true);
        fixture.steps(host, 45);
        assertThat(fixture.value()).isEqualTo(lowered).isNotEqualTo("256");
    }

    @ParameterizedTest
    @CsvSource({
        "kill, 2, 128",
        "off, 2, 128",
        "recommend, 0, 128",
        "delete, 2, 128",
        "timed pin, 2, 128",
        "kill, 3, 256",
        "off, 6, 256"
    })
    void valueOfAStoppedPolicy_isPinnedIfItsLevelKeptIt(String stop, int level, String expected) {
        fixture.put(POLICIES, POLICY);
        overload();
        if (stop.equals("timed pin")) fixture.holds.pin(ANA, FILE, "queue.size", Optional.empty(), 20, "");
        switch (stop) {
            case "kill", "timed pin" -> fixture.holds.switchOff(ANA, "prod", "", 0, "");
            case "delete" ->
                fixture.put(
                        POLICIES,
                        "kind: RolloutPolicy\nmetadata: {name: r, app: orders}\nspec: {match: {keys: [x]}, stages: [100%]}");
            default -> fixture.put(POLICIES, POLICY.replace("auto", stop));
        }

        migrate(level);
        fixture.steps(host, 6);

        assertThat(fixture.value()).isEqualTo(expected);
        assertThat(readNotes().contains("attune tune unpin prod/orders queue.size"))
                .isEqualTo(expected.equals("128"));
        fixture.holds.unpin(ANA, "prod", "orders", "queue.size");
        fixture.steps(host, 2);
        assertThat(fixture.value()).isEqualTo("256");
    }

    @Test
    void valueOfAnActingPolicy_isNotPinned() {
        fixture.put(POLICIES, POLICY);
        overload();

        migrate(2);

        assertThat(readNotes()).isEmpty();
    }

    private void assertPausedOnlyBelow(int level, String reason) {
        migrate(6);
        migrate(level);
        assertThat(describePause()).isEmpty();

        migrate(level - 1);
        assertThat(describePause()).startsWith("policy, by upgrade: ").contains(reason);
    }

    private void migrate(int level) {
        new TuningMigration(fixture.services).run(new Migration(fixture.reads, fixture.services.audit(), level));
    }

    private void overload() {
        fixture.signals.level("heap", 0.9);
        fixture.steps(host, 6);
    }

    private String describePause() {
        return TuningSnapshot.read(fixture.reads, ReadLevel.LINEARIZABLE).killed(QUEUE, fixture.millis.get());
    }

    private String readNotes() {
        return fixture.reads.range(KeyRange.prefix(SystemKeys.of("upgrade-note/")), ReadLevel.LINEARIZABLE).stream()
                .map(each -> each.value().toUtf8())
                .collect(Collectors.joining());
    }
}
