package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.config.Config;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code apply} and {@code promote} do during and after a rollout of their own. */
final class SourceRolloutTest extends VotingFixture {
    private static final String STAGED = " --strategy staged --stage 1:3600";
    private final List<Config> fleet = new ArrayList<>();

    @BeforeEach
    void applyFirstVersion() throws IOException {
        edit("size=10\nlog=info\n");
        editOther("a=1\n");
        apply(0, "");
        fleet.clear();
        List.of("i1", "i2").forEach(id -> fleet.add(connect(id, new SlowApplier())));
    }

    private void edit(String content) throws IOException {
        write(environment + "/orders/default/app.properties", content);
    }

    private void editOther(String content) throws IOException {
        write(environment + "/jobs/default/app.properties", content);
    }

    private String readOther() {
        return ok("get " + environment + "/jobs/app.properties");
    }

    private String apply(int code, String options) {
        return exits(code, "apply " + environment + " " + environment + options);
    }

    private void stage() throws IOException {
        edit("size=99\nlog=info\n");
        apply(0, STAGED);
        awaitFleet("99 info", "10 info");
    }

    private void awaitFleet(String... values) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(fleet)
                        .map(each -> each.getString("size", "") + " " + each.getString("log", ""))
                        .containsExactlyInAnyOrder(values));
    }

    private void abort() {
        ok("rollout abort " + environment + " 1");
    }

    @Test
    void refusalAfterARollbackToATime_namesTheStoppedKey() throws IOException {
        String before = IncidentTest.markTime();
        stage();
        edit("size=99\nlog=debug\n");
        apply(0, "");
        ok("rollback " + environment + before);

        assertThat(apply(2, "")).contains("stopped value of size");
        apply(2, " --undo-rollback log");
        awaitFleet("10 info", "10 info");
    }

    @Test
    void abortedValue_stopsLaterRuns_untilTheSourceIsCorrected() throws Exception {
        stage();
        abort();
        editOther("a=2\n");

        assertThat(apply(2, "")).contains("stopped value of size", "stopped by", "--undo-rollback size");
        exits(9, "rollout watch " + environment + " 1");
        ok("set " + file + " size 11");
        edit("size=99\nlog=debug\n");
        apply(2, "");
        apply(2, " --dry-run");
        apply(10, " --check");
        assertThat(readOther()).isEqualTo("a=2\n");

        edit("size=20\nlog=debug\n");
        apply(0, "");
        awaitFleet("20 debug", "20 debug");
        edit("size=99\nlog=debug\n");
        apply(0, "");
    }

    @Test
    void emergency_stopsAllFilesOfTheRollout() throws Exception {
        editOther("a=2\n");
        stage();
        ok("set " + file + " size 10 --emergency -m overload");

        assertThat(apply(2, "")).contains("of size", "stopped value of a");
        edit("size=10\nlog=info\n");
        apply(0, " --undo-rollback a");
        assertThat(readOther()).isEqualTo("a=2\n");
    }

    @Test
    void emergencyOfTheCurrentValue_isProtected() throws Exception {
        ok("set " + file + " size 10 --emergency -m keep");
        edit("size=99\nlog=info\n");

        assertThat(apply(2, "")).contains("emergency release of size");
    }

    @ParameterizedTest
    @CsvSource({"1, ''", "9, ' --wait" + STAGED + "'"})
    void failedValue_isNotTriedAgain(int code, String options) throws Exception {
        unblocked.countDown();
        edit("size=9\nlog=info\n");
        apply(code, options);

        assertThat(apply(2, "")).contains("stopped value of size", "no connection left");
    }

    @Test
    void rejectedValue_doesNotHoldBackTheRestOfItsCommit() throws Exception {
        edit("size=many\nlog=debug\n");
        apply(8, " --strategy atomic --wait");
        edit("size=20\nlog=debug\n");

        apply(0, "");
    }

    @Test
    void timedOutRollout_mayBeRetried() throws Exception {
        connect("slow", new SlowVoter());
        edit("size=99\nlog=info\n");
        apply(8, " --strategy atomic --deadline 1 --wait");
        unblocked.countDown();

        apply(0, "");
        awaitFleet("99 info", "99 info");
    }

    @Test
    void abortedDeletion_isNotRepeated() throws Exception {
        remove(environment + "/jobs/default/app.properties");
        edit("size=99\nlog=info\n");
        apply(0, " --prune" + STAGED);
        abort();
        edit("size=10\nlog=info\n");

        assertThat(apply(2, " --prune")).contains("stopped value of app.properties");
        apply(0, "");
        apply(0, " --prune --undo-rollback app.properties");
        assertThat(ok("list " + environment)).doesNotContain("jobs/");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 20})
    void otherValue_stopsTheRollout_andTheRestIsReleased(int size) throws Exception {
        editOther("a=2\n");
        stage();
        edit("size=" + size + "\nlog=info\n");

        assertThat(apply(10, " --check")).contains("stops rollout 1", "2 changed");
        assertThat(apply(0, " --dry-run")).contains("+size=" + size);
        assertThat(changes(environment, "RELEASING")).hasSize(1);
        assertThat(apply(0, "")).contains("Stopped rollout 1");

        awaitFleet(size + " info", size + " info");
        assertThat(readOther()).isEqualTo("a=2\n");
        assertThat(changes(environment, "APPROVED")).isEmpty();
        apply(0, " --check");
        edit("size=99\nlog=info\n");
        apply(0, "");
    }

    @Test
    void revert_stopsTheRollout_althoughAnotherFileIsInvalid() throws Exception {
        stage();
        edit("size=10\nlog=info\n");
        write(environment + "/jobs/default/broken.json", "{");

        assertThat(apply(2, "")).contains("Stopped rollout 1");
        awaitFleet("10 info", "10 info");
    }

    @Test
    void revertOfANewFile_stopsTheRollout() throws Exception {
        write(environment + "/orders/default/new.properties", "b=1\n");
        apply(0, STAGED);
        remove(environment + "/orders/default/new.properties");

        apply(10, " --prune --check");
        assertThat(apply(0, " --prune")).contains("Stopped rollout 1");
        apply(0, " --prune --check");
    }

    @Test
    void rolloutOfSomebodyElse_isNeverStopped() throws Exception {
        ok("release " + environment + " --set orders/app.properties:size=99" + STAGED);
        apply(0, "");
        edit("size=20\nlog=info\n");

        assertThat(apply(2, "")).contains("Rollout 1");
        awaitFleet("99 info", "10 info");
    }

    @Test
    void otherKeysAndFiles_areReleasedDuringTheRollout() throws Exception {
        stage();
        editOther("a=2\n");
        apply(0, "");
        assertThat(readOther()).isEqualTo("a=2\n");

        for (String log : List.of("debug", "info")) {
            edit("size=99\nlog=" + log + "\n");
            assertThat(apply(1, STAGED)).contains("Rollout 1");
            assertThat(apply(0, " -o json")).contains("\"pending\"");
            awaitFleet("99 " + log, "10 " + log);
            assertThat(apply(0, "")).contains("1 in a rollout");
        }
        abort();
        apply(2, "");
    }

    @Test
    void secretsOfTheRollout_areRecognized() throws Exception {
        String secrets = "password={secret}new\nsize=10\n";
        edit(secrets + "log=info\n");
        write(environment + "/jobs/default/new.properties", "token={secret}\n");
        apply(0, STAGED);
        edit(secrets + "log=debug\n");

        assertThat(apply(0, "")).doesNotContain("Stopped");
        assertThat(apply(0, "")).contains("2 in a rollout");
        abort();
        assertThat(apply(2, "")).contains("stopped value of password");
    }

    @ParameterizedTest
    @CsvSource({"advance, 0", "abort, 9"})
    void wait_hasTheOutcomeOfTheRunningRollout(String command, int code) throws Exception {
        stage();
        editOther("a=2\n");
        CompletableFuture<String> run = CompletableFuture.supplyAsync(() -> apply(code, " --wait"));
        await().atMost(Duration.ofMinutes(1)).until(() -> readOther().equals("a=2\n"));

        ok("rollout " + command + " " + environment + " 1");

        assertThat(run.join()).contains("rollout 1 ");
    }

    @Test
    void withApprovals_otherKeysAreRequested_andARevertNeedsNone() throws Exception {
        stage();
        ok("environment settings " + environment + " --approvals 1");
        edit("size=99\nlog=debug\n");
        assertThat(apply(0, "")).contains("waits for approval");
        ok(
                node.as("reviewer", "publisher"),
                "change approve " + environment + " "
                        + changes(environment, "REVIEW").get(0));
        apply(0, "");
        awaitFleet("99 debug", "10 debug");

        edit("size=10\nlog=debug\n");
        apply(0, "");

        awaitFleet("10 debug", "10 debug");
        assertThat(changes(environment, "REVIEW")).isEmpty();
    }

    private String promote(int code, String content, String options) {
        if (node.cli().run("", "get", "from-" + file).code() != 0) put("from-" + file, "size=10\nlog=info\n");
        put("from-" + file, content);
        return exits(code, "promote from-" + environment + " " + environment + options);
    }

    @ParameterizedTest
    @CsvSource({"size=10;limit=0, ''", "size=99, /orders/app.properties"})
    void promotedRevert_ofANewKeyOrOneFile_stopsTheRollout(String harmful, String selection) {
        promote(0, harmful.replace(';', '\n') + "\nlog=info\n", STAGED);
        put("from-" + file, "size=10\nlog=info\n");
        put("third-" + file, "size=10\nlog=info\n");
        String revert = "promote from-" + environment + selection + " " + environment;
        assertThat(exits(0, "promote third-" + environment + " " + environment)).doesNotContain("ollout 1");
        assertThat(exits(0, "promote from-" + file + " " + environment + " --key log"))
                .doesNotContain("ollout 1");

        assertThat(exits(0, revert + " --dry-run")).contains("stops rollout 1");
        assertThat(exits(0, revert)).contains("Stopped rollout 1");
    }

    @Test
    void promotedKey_staysInFrontOfTheCatchAll() {
        String rules = environment + "/gateway/rules.yaml";
        String text = "url: HOST\npassword: '{secret}HOST'\naccess:\nRULE  \"[/**]\": allow\n";
        String deny = "  \"[/internal/**]\": deny\n";
        String before = text.replace("HOST", "prod").replace("RULE", "");
        put(rules, before);
        ok("file settings " + rules + " --environment-key url");
        put("from-" + rules, text.replace("HOST", "test").replace("RULE", deny));
        String arguments = " from-" + environment + "/gateway " + environment;

        put(rules, before + deny);
        assertThat(node.cli().run("", ("diff" + arguments).split(" ")).toString())
                .contains("has another position");

        put(rules, before);
        assertThat(exits(0, "promote from-" + rules + " " + environment + " --key access"))
                .doesNotContain("order matters");
        assertThat(ok("get " + rules + " --reveal"))
                .contains(deny + "  \"[/**]\"", "url: prod")
                .doesNotContain("test");
    }

    @Test
    void promotion_continuesItsRollout_untilItsSourceIsReverted() {
        promote(0, "size=99\nlog=info\n", STAGED);
        assertThat(promote(0, "size=99\nlog=info\n", "")).contains("rollout 1");
        promote(0, "size=99\nlog=debug\n", "");
        awaitFleet("99 debug", "10 debug");

        assertThat(promote(0, "size=10\nlog=debug\n", " --dry-run")).contains("stops rollout 1");
        assertThat(promote(0, "size=20\nlog=debug\n", " --dry-run")).contains("stops rollout 1");
        assertThat(promote(0, "size=10\nlog=debug\n", "")).contains("Stopped rollout 1");
        awaitFleet("10 debug", "10 debug");
    }

    @Test
    void promotion_doesNotRepeatAnAbortedValue() {
        promote(0, "size=99\nlog=info\n", STAGED);
        awaitFleet("99 info", "10 info");
        abort();
        exits(9, "rollout watch " + environment + " 1");

        assertThat(promote(1, "size=99\nlog=debug\n", "")).contains("stopped value of size");
        promote(0, "size=20\nlog=debug\n", "");
        promote(0, "size=99\nlog=debug\n", "");
    }
}
