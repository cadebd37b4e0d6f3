package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
                .contains("rollout 1 " + word, code == 0 ? "Released as change" : "was " + word + " in rollout 1: ")
                .doesNotContain("abort", "not released");
        assertThat(ok("rollout list " + environment)).contains(word);
        assertThat(ok("change list " + environment)).contains(word);
        assertThat(ok("history " + environment + " --limit 1")).contains(word);
    }

    @Test
    void json_hasTheMessageOfTheApi() {
        assertThat(exits(1, "set " + file + " size bad -o json")).contains("\"message\":\"Nothing was published: ");
    }
}
