package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.process.ProcessResult;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With {@code --if-busy queue}, an edit keeps the keys of the rollouts before it. */
final class QueuedRolloutTest extends VotingFixture {
    @BeforeEach
    void startStagedRollout() {
        put(file, "size=1\nmode=old\n");
        var instance = connect("i1", new Pool());
        ok(release("mode=new") + " --strategy staged --stage 1:3600");
        await().forever().until(() -> instance.getString("mode", "").equals("new"));
    }

    @ParameterizedTest
    @CsvSource({"change, advance, new", "change, abort, old", "release, advance, new", "promote, advance, new"})
    void edit_keepsTheOutcomeOfTheRolloutBeforeIt(String command, String end, String mode) {
        var queued = queue(
                switch (command) {
                    case "change" -> "change release " + environment + " " + createChange("size=2");
                    case "release" -> release("size=2");
                    default -> {
                        put("from-" + file, "size=1\n");
                        put("from-" + file, "size=2\n");
                        yield "promote from-" + environment + " " + environment;
                    }
                });

        ok("rollout " + end + " " + environment + " 1");

        assertThat(queued.join().text()).contains("rollout 2 released");
        assertThat(ok("get " + file)).contains("size=2", "mode=" + mode);
    }

    @Test
    void changeOfTheSameKey_conflicts() {
        var queued = queue("change release " + environment + " " + createChange("mode=next"));

        ok("rollout advance " + environment + " 1");

        assertThat(queued.join().code()).as(queued.join().text()).isEqualTo(4);
        assertThat(ok("get " + file)).contains("mode=new");
    }

    private CompletableFuture<ProcessResult> queue(String command) {
        return node.cli()
                .runUntilItSays(
                        "rollout",
                        (command + " --strategy atomic --deadline 120 --if-busy queue --wait").split(" ", -1));
    }

    private String release(String edit) {
        return "release " + environment + " --set orders/app.properties:" + edit;
    }

    private String createChange(String edit) {
        ok("change create " + environment + " --submit --set orders/app.properties:" + edit);
        return changes(environment, "APPROVED").get(0);
    }
}
