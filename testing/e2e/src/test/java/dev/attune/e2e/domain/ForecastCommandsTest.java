package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The forecast of an SDK instance in the output of dry runs. */
@Tag("full")
class ForecastCommandsTest extends VotingFixture {
    record Sizes(int size) {}

    private void connectReader() {
        AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build();
        clients.add(client);
        Config config = client.config(InstanceSpec.of("i1", environment, "orders"));
        config.bind("", Sizes.class);
        config.onChange("timeout", (before, after) -> {});
    }

    @Test
    void keyThatAnInstanceOverridesFromItsStart_isMarkedAmongItsValues() {
        connect("i1", new Pool())
                .reportEarlierStatuses(List.of(new KeyStatus("size", KeyStatus.Effect.OVERRIDDEN, "the jar")));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> ok("application effective " + environment + "/orders --instance i1")
                        .contains("(overridden: the jar)"));
    }

    private String plan(String content) throws Exception {
        write(environment + "/orders/default/app.properties", content);
        return "apply " + environment + " " + environment + " --dry-run";
    }

    @Test
    void warnings_failADryRunOnlyOnRequest() throws Exception {
        put(file, "size=1\ntimeout=5\n");
        assertThat(exits(1, plan("size=2\n") + " --fail-on-warning")).contains("not checked");
        connectReader();

        assertThat(ok(plan("size=2\ntimeout=5\n") + " --fail-on-warning")).contains("size: live");
        String misspelled = plan("size=1\ntimeuot=5\n");
        assertThat(ok(misspelled))
                .contains(
                        "warning: timeuot: not read (did you mean timeout?)",
                        "warning: timeout: live (removed, but the application reads it)");
        assertThat(exits(1, misspelled + " --fail-on-warning")).contains("2 warnings");

        write(environment + "/billing/default/app.properties", "a=1\n");
        assertThat(exits(1, plan("size=2\ntimeout=5\n") + " --fail-on-warning"))
                .contains("no instance of billing has checked");
    }

    @Test
    void warningsOfOneKeyOrPrefix_canBeAccepted() throws Exception {
        put(file, "size=1\n");
        connectReader();
        String early = "size=1\nmail.host=h\nmail.to[0]=a\nretries=3\n";
        String strict = " --fail-on-warning --accept-warning key-not-read:mail,key-not-read:retries";

        ok(plan(early) + strict);
        assertThat(exits(1, plan(early + "mailbox=1\n") + strict + " --markdown report.md"))
                .contains("1 warning", "key-not-read:mailbox");
        assertThat(exits(1, plan(early) + strict.replace("key-not-read:mail", "key-removed:mail")))
                .contains("2 warnings");
        assertThat(exits(2, plan(early) + strict + ",overridden:size")).contains("names no key");
        assertThat(exits(2, plan(early) + strict + ",key-not-read:")).contains("CODE:KEY");
    }

    @Test
    void newPlaceholder_leavesOnlyItsKeyUnchecked() throws Exception {
        connectReader();

        assertThat(exits(1, plan("size=many\ntimeout=${java.home:5}\n"))).contains("would be refused");
        assertThat(ok(plan("size=2\ntimeout=${java.home:5}\n")))
                .contains("accepted by 1 of 1", "size: live", "timeout: not checked");
        assertThat(ok(plan("size=${java.home:many}\n"))).contains("not checked: no vote");
        assertThat(exits(1, plan("size=${UNSET_SIZE:many}\n"))).contains("would be refused");
    }

    @Test
    void referenceToAPlainKey_isChecked_butOneToASecretIsNot() throws Exception {
        put(file, "size=1\nword=many\npassword={secret}hunter2\nindirect=${password}\n");
        connectReader();
        String rest = "\nword=many\npassword={secret}\nindirect=${password}\n";

        assertThat(ok(plan("size=${two}\ntwo=2" + rest) + " --fail-on-warning")).contains("size: live");
        assertThat(exits(1, plan("size=${word}" + rest))).contains("would be refused");
        for (String name : List.of("password", "indirect"))
            assertThat(ok(plan("size=${" + name + "}" + rest)))
                    .contains("size: not checked")
                    .doesNotContain("hunter2");
    }

    @Test
    void instanceThatAbstains_isNotTakenForAMissingOne() throws Exception {
        connectReader();
        String strict = plan("size=${java.home:many}\n") + " --fail-on-warning";

        assertThat(exits(1, strict))
                .contains("--accept-warning not-checked,key-not-checked")
                .doesNotContain("no-vote");
        ok(strict + " --accept-warning not-checked,key-not-checked");
        ok(strict + " --accept-warning no-vote,key-not-checked");
    }

    @Test
    void sharedFile_needsNoInstanceOfItsOwn_andShowsTheStatusesOfItsImporters() throws Exception {
        connectReader();
        write(environment + "/shared/default/common.properties", "timeout=5\n");
        String plan = plan("size=1\nattune.import=shared/common.properties\n");

        ok(plan + " --fail-on-warning");
        ok(plan.replace(" --dry-run", ""));

        assertThat(ok("set " + environment + "/shared/common.properties timeout 6"))
                .contains("orders: live on 1 of 1 instances: timeout");
    }

    @Test
    void importedKey_isOverriddenOnlyIfTheImportingFileSetsIt() throws Exception {
        String common = environment + "/orders/common.properties";
        put(common, "size=1\ntimeout=5\n");
        put(file, "attune.import=common.properties\ntimeout=6\n");
        connectReader();

        assertThat(ok("set " + common + " size 2")).doesNotContain("overridden");
        assertThat(ok("set " + common + " timeout 7")).contains("overridden");
    }

    @Test
    void promotion_showsTheForecastOfItsTarget() {
        connectReader();
        put("test-" + file, "size=1\n");
        put("test-" + file, "size=2\nsise=3\n");
        String promote = "promote test-" + environment + " " + environment + " --fail-on-warning";

        assertThat(exits(1, promote + " --dry-run")).contains("size: live", "did you mean size?");
        assertThat(exits(2, promote)).contains("needs --dry-run");
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
    }

    @Test
    void dryRunOfASingleWrite_showsTheForecast_andChangesNothing() {
        put(file, "size=1\ntimeout=5\n");
        connectReader();
        String warning = "warning: sise: not read (did you mean size?)";

        assertThat(ok("set " + file + " sise 2 --dry-run")).contains(warning);
        assertThat(ok("unset " + file + " timeout --dry-run")).contains("removed, but");
        assertThat(exits(1, "put " + file + " --text size=many --dry-run")).contains("would be refused");
        exits(2, "put " + environment + "/orders/new.json --text { --dry-run");
        assertThat(ok("get " + file)).isEqualTo("size=1\ntimeout=5\n");
    }

    @Test
    void comment_namesWhatTheMergeMisses_andWhatItMeets() throws Exception {
        connectReader();
        put(environment + "/orders/east/app.properties", "size=7\n");
        ok("environment settings " + environment + " --approvals 1");
        write(environment + "/orders/default/db.properties", "timeout={secret}\n");

        exits(1, plan("size=2\n") + " --markdown report.md --fail-on-warning");

        assertThat(directory.resolve("report.md"))
                .content()
                .contains("**Warning:** `Overlay east", "needs 1 approval", "would be withheld", "Changed files: 2");
    }

    @Test
    void waiting_startsNoRollout() throws Exception {
        assertThat(ok(plan("size=2\n").replace("--dry-run", "--wait"))).doesNotContain("rollout", "warning");
        String id = ok("set " + file + " size 3 --strategy atomic --submit").split(" ", -1)[1];
        assertThat(ok("change release " + environment + " " + id + " --wait")).contains("rollout 1");
        assertThat(ok("get " + file)).isEqualTo("size=3\n");
    }

    @Test
    void changeOfOnlySettings_doesNotClaimThatNoInstanceReadsTheFile() throws Exception {
        connectReader();
        write(
                environment + "/attune.json",
                "{\"files\": [{\"application\": \"orders\", \"file\": \"app.properties\", \"owner\": \"shop\"}]}");

        assertThat(ok(plan("size=1\n"))).contains("not checked: no file's content changes");
    }
}
