package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.model.config.InstanceSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The instances that a canary rule selects vote on its writes, and report on them. */
final class CanaryRuleVoteTest extends VotingFixture {
    @BeforeEach
    void writeContents() throws IOException {
        for (String size : List.of("2", "9", "bad")) write(size + ".properties", "size=" + size + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"checked", "atomic"})
    void invalidValue_isRefused_andAValidOneReachesOnlyTheSelected(String strategy) {
        Config east = connectIn("east", new Pool());
        Config west = connectIn("west", new Pool());

        assertThat(exits(1, set("-f bad.properties --label zone=east --strategy " + strategy)))
                .contains("Nothing was published", "orders/east rejected", "size must be a number");
        awaitNoRule();

        assertThat(ok(set("-f 2.properties --label zone=east --strategy " + strategy)))
                .contains("applied on 1 of 1 instances");
        assertThat(List.of(readSize(east), readSize(west))).containsExactly("2", "1");
        assertThat(ok("canary drop " + file + " trial --strategy " + strategy)).contains("applied on 1 of 1 instances");
        assertThat(readSize(east)).isEqualTo("1");
    }

    @Test
    void widening_isVotedOn_byTheInstancesThatItAdds() {
        connectIn("east", new Pool());
        ok(set("-f bad.properties --label zone=none"));

        assertThat(exits(1, set("--percent 100"))).contains("orders/east rejected");
        assertThat(ok("canary list " + file)).contains("zone=none");

        ok(set("--percent 100 --strategy immediate"));
        assertThat(ok("canary list " + file)).doesNotContain("zone=none");
    }

    @Test
    void failureToApply_restoresTheEarlierRule() {
        unblocked.countDown();
        Config east = connectIn("east", new SlowApplier());
        ok(set("-f 2.properties --label zone=east"));

        assertThat(exits(1, set("-f 9.properties"))).contains("was undone", "no connection left");

        assertThat(ok("canary list " + file)).contains("zone=east");
        await().forever().until(() -> readSize(east).equals("2"));
        assertThat(exits(1, "rollback " + file + " -y")).contains("nothing to undo");
    }

    @Test
    void slowFailure_isDecidedByARollout_whichIgnoresTheOtherInstances() {
        connectIn("east", new SlowApplier());
        connectIn("west", new Pool());

        var response =
                putAsync("app.properties/gray/trial", "{\"text\": \"size=9\", \"labels\": {\"zone\": \"east\"}}");
        assertThat(response.join().statusCode()).isEqualTo(202);
        unblocked.countDown();

        assertThat(exits(9, "rollout watch " + environment + " 1")).contains("no connection left");
        assertThat(ok("rollout show " + environment + " 1 -o json")).doesNotContain("west");
        awaitNoRule();
    }

    @Test
    void releaseThatIsRolledBack_keepsTheRule() {
        unblocked.countDown();
        connectIn("west", new SlowApplier());
        ok(set("-f 9.properties --label zone=east"));

        assertThat(exits(1, "canary release " + file + " trial")).contains("was undone");

        assertThat(ok("canary list " + file)).contains("zone=east");
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
    }

    @Test
    void dropThatUncoversAnInvalidValue_isRefused() {
        connectIn("east", new Pool());
        ok(set("-f 2.properties"));
        ok("set " + file + " size bad");

        assertThat(exits(1, "canary drop " + file + " trial")).contains("orders/east rejected");
        assertThat(ok("canary list " + file)).contains("trial");
    }

    @Test
    void ruleThatCannotBeTested_saysSo() {
        connectIn("east", new Pool());
        connectIn("west", new Pool());
        ok("environment protect " + environment);

        assertThat(ok(set("-f 2.properties --label zone=east"))).contains("no canary: ", "applied on 1 of 1");
    }

    @Test
    void dryRun_givesTheSameReasonForNoCanaryAsTheWrite() {
        connectIn("east", new Pool());
        ok("environment protect " + environment);
        String change = "set " + file + " size 3";

        assertThat(ok(change + " --dry-run"))
                .contains("no canary: orders has only one instance")
                .doesNotContain("checks of the protected environment");
        assertThat(ok(change)).contains("no canary: orders has only one instance");
    }

    @Test
    void changeRequest_isVotedOn() {
        connectIn("east", new Pool());
        ok(set("-f bad.properties --submit -m trial"));
        String id = ok("change list " + environment)
                .lines()
                .skip(1)
                .findFirst()
                .orElseThrow()
                .split(" ", 2)[0];

        assertThat(exits(1, "change release " + environment + " " + id)).contains("orders/east rejected");
        awaitNoRule();
    }

    @Test
    void ruleThatSelectsNoInstance_saysThat_andNotThatNoneReadsTheFile() throws Exception {
        connectIn("east", new Pool());
        String nobody = "not checked: the change reaches no voting instance";

        assertThat(voteOnRequest("--label zone=none")).contains(nobody);
        assertThat(voteOnRequest("--label zone=east")).contains("orders/east").doesNotContain(nobody);
        assertThat(ok(set("-f 2.properties --label zone=none"))).contains(nobody);
        assertThat(ok(set("-f 2.properties --label zone=east"))).doesNotContain(nobody);
        assertThat(ok("put " + environment + "/orders/west/app.properties --text size=3"))
                .contains(nobody);
    }

    private String voteOnRequest(String audience) throws Exception {
        ok(set("-f 2.properties --submit -m trial " + audience));
        String id = changes(environment, "APPROVED").getFirst();
        String vote = rest().sendAsync("GET", "/api/v1/envs/" + environment + "/changes/" + id + "/vote", "")
                .join()
                .body();
        ok("change close " + environment + " " + id);
        return vote;
    }

    private String set(String options) {
        return "canary set " + file + " trial " + options;
    }

    private void awaitNoRule() {
        await().forever().until(() -> !ok("canary list " + file).contains("trial"));
    }

    private Config connectIn(String zone, ConfigParticipant participant) {
        return connect(
                new InstanceSpec(zone, environment, "orders", "default", "", "", Map.of("zone", zone)), participant);
    }

    private static String readSize(Config config) {
        return config.getString("size", "");
    }
}
