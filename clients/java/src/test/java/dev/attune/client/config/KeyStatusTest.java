package dev.attune.client.config;

import static dev.attune.model.config.KeyStatus.Effect.FAILED;
import static dev.attune.model.config.KeyStatus.Effect.LIVE;
import static dev.attune.model.config.KeyStatus.Effect.NOT_READ;
import static dev.attune.model.config.KeyStatus.Effect.OVERRIDDEN;
import static dev.attune.model.config.KeyStatus.Effect.RESTART_REQUIRED;
import static dev.attune.model.config.KeyStatus.Effect.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The statuses that the SDK derives from reads, listeners and participants. */
final class KeyStatusTest {
    private long revision = 1;
    private final InMemoryConfig source = new InMemoryConfig(
            InstanceSpec.of("i1", "prod", "orders"),
            new ConfigUpdate(1, true, List.of(file("a.yaml", Map.of("x", "1", "y", "1", "z", "1"))), List.of()));
    private final Config config = source.config();

    @AfterEach
    void close() {
        source.close();
    }

    @Test
    void keyThatWasReadOnlyBeforeTheChange_isUnknownUntilItIsReadAgain() {
        config.property("x", Integer.class);
        config.getInt("y", 0);

        release("a.yaml", Map.of("x", "2", "y", "2", "z", "2"));
        assertThat(effects()).isEqualTo(Map.of("x", LIVE, "y", UNKNOWN, "z", NOT_READ));

        config.getInt("y", 0);
        assertThat(effects()).containsEntry("y", LIVE);
    }

    @Test
    void applicationThatReadsWholeSnapshots_isNotSaidToIgnoreAKey() {
        assertThat(config.snapshot().keys()).containsKey("z");

        release("a.yaml", Map.of("x", "1", "y", "1", "z", "2"));

        assertThat(effects()).isEqualTo(Map.of("z", UNKNOWN));
    }

    @Test
    void keyThatAnEarlierFileDefines_isOverridden() {
        release("b.yaml", Map.of("x", "5"));

        assertThat(config.keyStatuses()).containsExactly(new KeyStatus("x", OVERRIDDEN, "by a.yaml"));
    }

    @Test
    void listenerThatThrows_failsItsKeyWithoutRevealingTheValue() {
        config.onChange("x", (before, after) -> {
            throw new IllegalStateException("login with " + after.orElseThrow() + " refused");
        });

        release("a.yaml", Map.of("x", "hunter2", "y", "2", "z", "1"));

        assertThat(config.keyStatuses())
                .containsExactly(new KeyStatus("x", FAILED, "login with *** refused"), new KeyStatus("y", NOT_READ));
    }

    @Test
    void pendingRestarts_accumulateAndClearWhenTheValueReturns() {
        config.participate(new ConfigParticipant() {
            @Override
            public List<KeyStatus> keyStatuses(ConfigChange change) {
                return change.changedKeys().stream()
                        .map(key -> new KeyStatus(key, RESTART_REQUIRED))
                        .toList();
            }
        });

        release("a.yaml", Map.of("x", "2", "y", "1", "z", "1"));
        release("a.yaml", Map.of("x", "3", "y", "1", "z", "1"));
        release("a.yaml", Map.of("x", "3", "y", "2", "z", "1"));
        assertThat(effects()).isEqualTo(Map.of("x", RESTART_REQUIRED, "y", RESTART_REQUIRED));

        release("a.yaml", Map.of("x", "1", "y", "2", "z", "1"));
        assertThat(effects()).isEqualTo(Map.of("x", LIVE, "y", RESTART_REQUIRED));
    }

    @Test
    void reportOfManyKeys_retainsTheMostSevere() {
        List<KeyStatus> live = IntStream.range(0, 500)
                .mapToObj(i -> new KeyStatus("k" + i, LIVE))
                .toList();
        KeyReport pending = new KeyReport(List.of(), List.of(new KeyStatus("port", RESTART_REQUIRED)), 0);

        Map<String, KeyReport> limited = KeyReport.limit(Map.of("a", new KeyReport(live, List.of(), 0), "b", pending));

        assertThat(limited)
                .containsEntry("b", pending)
                .containsEntry("a", new KeyReport(live.subList(0, 99), List.of(), 401));
    }

    private Map<String, KeyStatus.Effect> effects() {
        return config.keyStatuses().stream().collect(Collectors.toMap(KeyStatus::key, KeyStatus::effect));
    }

    private void release(String name, Map<String, String> keys) {
        revision++;
        source.offer(new ConfigUpdate(revision, false, List.of(file(name, keys)), List.of()));
    }

    private FileContent file(String name, Map<String, String> keys) {
        Bytes text = Bytes.utf8(new TreeMap<>(keys).toString());
        return new FileContent(name, "default", revision, revision, Digests.sha256(text), text, keys);
    }

    private void rejectBadValues() {
        config.guard(change -> change.after().keys().entrySet().stream()
                .filter(each -> each.getValue().equals("bad"))
                .map(each -> each.getKey() + " is bad")
                .findFirst());
    }

    @Test
    void rejectedKeys_keepTheirValues_whileLaterChangesTakeEffect() {
        rejectBadValues();
        release("a.yaml", Map.of("x", "bad", "y", "1", "z", "1", "list[0]", "new"));

        release("b.yaml", Map.of("level", "debug"));
        release("a.yaml", Map.of("x", "bad", "y", "2", "z", "1", "list[0]", "new"));
        release("a.yaml", Map.of("x", "bad", "y", "3", "list[0]", "new"));

        assertThat(config.snapshot().keys()).isEqualTo(Map.of("x", "1", "y", "3", "level", "debug"));
        assertThat(config.rejectedUpdate().orElseThrow().reason()).isEqualTo("x is bad");
        assertThat(config.keyStatuses())
                .contains(new KeyStatus("x", FAILED, "rejected, so the earlier value stays in use: x is bad"));

        release("a.yaml", Map.of("x", "2", "y", "3", "list[0]", "new"));

        assertThat(config.snapshot().keys()).isEqualTo(Map.of("x", "2", "y", "3", "level", "debug", "list[0]", "new"));
        assertThat(config.rejectedUpdate()).isEmpty();
        assertThat(effects()).doesNotContainValue(FAILED);
    }

    @Test
    void laterChange_isRejectedForItsOwnFault() {
        rejectBadValues();
        release("a.yaml", Map.of("x", "bad", "y", "1", "z", "1"));

        release("b.yaml", Map.of("level", "bad"));

        assertThat(config.rejectedUpdate().orElseThrow().reason()).isEqualTo("level is bad");
        assertThat(config.snapshot().keys()).isEqualTo(Map.of("x", "1", "y", "1", "z", "1"));
    }

    @Test
    void instanceThatIsBehind_validatesOnlyTheNewestUpdate() {
        List<String> validated = new ArrayList<>();
        config.guard(change -> {
            validated.add(change.newValue("x").orElseThrow());
            return Optional.empty();
        });
        Config.Registration busy = config.hold();
        for (String value : List.of("2", "3", "4")) release("a.yaml", Map.of("x", value));

        busy.close();

        assertThat(validated).containsExactly("4");
    }
}
