package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.config.ConfigChange;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All commands use the same word for an outcome. */
final class OutcomeWordsTest extends VotingFixture {
    @BeforeEach
    void connectInstance() {
        unblocked.countDown();
        connect("i1", new SlowApplier());
    }

    @ParameterizedTest
    @CsvSource({"2, 0, released", "bad, 1, refused", "9, 1, undone"})
    void set_namesItsOutcome(String value, int code, String word) {
        assertThat(exits(code, "set " + file + " size " + value)).containsIgnoringCase(word);
    }

    @ParameterizedTest
    @CsvSource({"2, 0, released", "bad, 8, refused", "9, 9, undone"})
    void rolloutOfAChange_hasOneWordEverywhere(String value, int code, String word) throws IOException {
        write(environment + "/app.properties", "size=" + value + "\n");

        assertThat(exits(code, "apply " + environment + "/orders " + environment + " --strategy atomic --wait"))
                .contains("rollout 1 " + word, code == 0 ? "Released." : "was " + word + " in rollout 1: ")
                .doesNotContain("abort", "not released");
        assertThat(ok("rollout list " + environment)).contains(word);
        assertThat(ok("change list " + environment)).contains(word);
        assertThat(ok("history " + environment + " --limit 1")).contains(word);
    }

    @ParameterizedTest
    @CsvSource({"abort, stopped", "advance, undone"})
    void stagedRollout_isStoppedInItsStage_andUndoneOnceAllInstancesGetIt(String command, String word) {
        var isBroken = new AtomicBoolean();
        for (String id : List.of("i2", "i3"))
            connect(id, new Pool() {
                @Override
                public void apply(ConfigChange change) {
                    if (isBroken.get() && change.newValue("size").equals(Optional.of("7")))
                        throw new IllegalStateException("no connection left");
                }
            });
        ok("release " + environment + " --set orders/app.properties:size=7 --strategy staged --stage 1:3600");
        await().forever().until(() -> ok("rollout show " + environment + " 1").contains("1 applied"));
        isBroken.set(true);

        ok("rollout " + command + " " + environment + " 1");

        assertThat(exits(9, "rollout watch " + environment + " 1")).contains("rollout 1 " + word);
        assertThat(ok("rollout list " + environment)).contains(" " + word + " ");
        assertThat(ok("history " + environment + " --limit 1")).contains("  " + word + "  ");
        assertThat(ok("history " + file)).contains(" " + word + " ");
    }

    @Test
    void json_hasTheMessageOfTheApi() {
        assertThat(exits(1, "set " + file + " size bad -o json")).contains("\"message\":\"Nothing was published: ");
    }
}
