package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations in the console have the same effect on instances and pipelines as those of the CLI. */
@Needs({"node", Needs.BROWSER})
class ConsoleOperationsIT extends ConsoleFixture {
    private final List<AttuneClient> clients = new CopyOnWriteArrayList<>();

    @AfterEach
    void closeClients() {
        clients.forEach(AttuneClient::close);
        clients.clear();
    }

    @Test
    void canaryForOneLabel_reachesIt_isEdited_andIsReleasedWithItsDiff() throws Exception {
        List<Config> fleet = startCanaryDialog("label", 3);
        browser.click("Add label");
        browser.page().locator("dialog fieldset input").first().fill("host");
        browser.fill("Value", "h9");
        browser.sees("h2 Does not match");
        browser.sees("selects no connected instance");
        browser.fill("Value", "h1");
        browser.sees("selects 1 of 3 connected instances");
        assertThat(browser.barriers()).isEmpty();
        browser.confirm("Create rule");
        awaitValue(fleet.get(1), "pool", "20");
        browser.click("Content");
        browser.sees("A canary rule has another value");
        browser.click("Canary rules");

        browser.click("Edit values");
        setPool("30");
        browser.click("Update rule canary");
        browser.confirm("Save");
        awaitValue(fleet.get(1), "pool", "30");
        awaitContent(file("label"), "pool: 10\n");
        assertThat(api("POST", file("label") + "/gray/second/check", "{}").findValuesAsString("match"))
                .containsExactly("selected", "selected", "earlier_rule");

        browser.click("Release to all");
        browser.sees("pool 10 30");
        browser.confirm("Release to all");
        fleet.forEach(each -> awaitValue(each, "pool", "30"));
    }

    @Test
    @OnlyInLongRun
    void canaryPercentage_selectsThePreviewedInstances_andIgnoresAnUnrelatedDraft() throws Exception {
        List<Config> fleet = startCanaryDialog("share", 5);
        browser.page()
                .waitForResponse(
                        response ->
                                String.valueOf(response.request().postData()).contains("\"percent\":50"),
                        () -> browser.fill("Percent", "50"));
        browser.sees("This rule selects");
        String preview = browser.text();
        browser.confirm("Create rule");
        for (int i = 0; i < fleet.size(); i++)
            assertThat(api("GET", "envs/share/apps/shop/effective?instance=shop-" + i, "")
                            .findValuesAsString("value"))
                    .containsExactly(preview.contains("h" + i + " Selected") ? "20" : "10");

        browser.click("Content");
        setPool("99");
        browser.click("Canary rules");
        browser.clickInRow("canary", "Edit");
        browser.fill("Percent", "100");
        browser.confirm("Save");
        fleet.forEach(each -> awaitValue(each, "pool", "20"));
    }

    @Test
    void promotion_keepsItsAuthors_itsReviewers_andItsTime() throws Exception {
        String writer = createPublisher("writer");
        for (String name : List.of("a.yaml", "b.yaml")) {
            server.put("reviewed", "shop", name, "pool: 10\n");
            server.put("written", "shop", name, "pool: 10\n");
            api(writer, "PUT", "envs/written/apps/shop/files/" + name, "pool: 20\n");
        }
        api("PUT", "envs/reviewed/settings", "{\"approvals\": 1}");
        browser.open("envs/reviewed/compare?from=written");
        browser.click("Promote 2 files to reviewed");
        browser.fill("Reviewers", "ben");
        scheduleFor2099();
        browser.confirm("Request approval");

        String change = "envs/reviewed/changes/"
                + api("GET", "envs/reviewed/changes?reviewer=ben", "")
                        .at("/changes/0/id")
                        .asString();
        assertThat(rest().withToken(writer)
                        .send("POST", "/api/v1/" + change + "/approve", "")
                        .statusCode())
                .isEqualTo(403);
        var approved = api(createPublisher("ben"), "POST", change + "/approve", "");
        assertThat(approved.path("edits")).hasSize(2);
        assertThat(approved.path("due").asString()).startsWith("2099-01-01T10:00");
    }

    @Test
    void promotion_saysWhyKeysStay_andCopiesThoseThatAreSelected() throws Exception {
        String content =
                "db: %1$s\npassword: '{secret}%1$s'\n---\nspring.config.activate.on-profile: eu\ndb: eu-%1$s\n";
        for (String environment : List.of("source", "target")) {
            server.put(environment, "shop", "a.yaml", "pool: 10\n" + content.formatted(environment));
            server.put(environment, "shop", "motd.txt", "This is " + environment);
        }
        server.put("source", "shop", "a.yaml", "pool: 20\n" + content.formatted("source"));
        browser.open("envs/target/compare?from=source");
        browser.sees("motd.txt Has always differed");
        browser.click("Promote the changes to target");
        browser.sees("Has always differed: db, db (eu) Each environment keeps its own secrets: password");
        browser.confirm("Release to target");

        browser.open("envs/target/compare?from=source");
        browser.assertBlocked("Promote the changes", "All these keys stay");
        browser.click("db");
        browser.click("Promote 2 keys to target");
        browser.confirm("Release to target");
        assertThat(new String(download(file("target")), StandardCharsets.UTF_8))
                .contains("pool: 20", "db: source", "db: eu-source");
        awaitContent(file("target") + "?secrets=reveal&key=password", "target");

        browser.open("envs/target/compare?from=source");
        browser.click("Promote the whole file");
        browser.confirm("Release to target");
        awaitContent("envs/target/apps/shop/files/motd.txt", "This is source");
    }

    @Test
    @OnlyInLongRun
    void scheduledPromotion_waits_andReleasesOnlyWhatWasReviewed() throws Exception {
        server.put("early", "shop", "a.yaml", "pool: 10\n");
        server.put("early", "shop", "a.yaml", "pool: 20\n");
        server.put("late", "shop", "a.yaml", "pool: 10\n");
        browser.open("envs/late/compare?from=early");
        browser.click("Promote all");
        browser.sees("pool 10 20");
        server.put("early", "shop", "a.yaml", "pool: 30\n");
        browser.click("Release to late");
        browser.click("Review the new plan");
        browser.sees("pool 10 30");
        scheduleFor2099();
        browser.confirm("Schedule");

        browser.sees("Scheduled");
        awaitContent(file("late"), "pool: 10\n");
    }

    @Test
    void emergencyWithoutApprovals_outlastsThePipeline_andStopsAPromotionUntilItIsOverridden(@TempDir Path home)
            throws Exception {
        Path source = home.resolve("config");
        Files.writeString(
                Files.createDirectories(source.resolve("shop/default")).resolve("a.yaml"), "pool: 10\n");
        InProcessCli pipeline = new InProcessCli(home, server.endpoint(), server.token());
        pipeline.ok("", "apply", "fed", source.toString());
        browser.open(file("fed"));
        setPool("0");
        browser.click("Review and release");
        browser.sees("An edit of a.yaml stays until");
        releaseInEmergency();
        assertThat(pipeline.ok("", "apply", "fed", source.toString())).contains("No changes");
        awaitContent(file("fed"), "pool: 0\n");

        server.put("upstream", "shop", "a.yaml", "pool: 10\n");
        browser.turnTo("envs/fed/compare?from=upstream");
        browser.click("pool");
        browser.click("Promote 1 key");
        browser.assertBlocked("Release to fed", "This undoes an emergency release");
        browser.click("Promote these values anyway");
        releaseInEmergency();
        awaitContent(file("fed"), "pool: 10\n");
    }

    @Test
    void restartButton_andUndoOfARestartingRollout_changeTheRunningValue() throws Exception {
        server.put("restart", "shop", "a.yaml", "pool: 10\n");
        AtomicInteger running = new AtomicInteger();
        supervise("restart", running);
        api("PUT", file("restart") + "/keys/pool", "20");
        browser.prefer("zh", "light");
        browser.open(file("restart"));
        browser.click("重启实例");
        browser.sees("逐个重启 1 个实例");
        assertThat(running).hasValue(10);
        browser.confirm("重启实例");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> running.get() == 20
                        && api("GET", "envs/restart/rollouts/1", "")
                                .path("phase")
                                .asString()
                                .equals("COMMITTED"));

        api("POST", "envs/restart/rollouts", """
        {"restart": {}, "files": [{"application": "shop", "file": "a.yaml", "text": "pool: 30"}]}""");
        browser.prefer("en", "light");
        browser.open("envs/restart/rollouts/2");
        browser.click("Undo");
        assertThat(running).hasValue(30);
        browser.confirm("Undo");
        assertThat(running).hasValue(20);
    }

    @Test
    void undo_showsItsWarningBeforeItIsConfirmed() throws Exception {
        server.put("warned", "shop", "a.yaml", "pool: 10\n");
        api("PUT", file("warned") + "/keys/host?message=New+host", "db");
        api("PUT", file("warned") + "/keys/url", "jdbc://${host}");
        browser.open("envs/warned/apps/shop/timeline");
        browser.clickInRow("New host", "Undo only this");

        assertThat(browser.page()
                        .locator("dialog .notice[data-tone=warning]")
                        .first()
                        .innerText())
                .contains("${host}");
    }

    @Test
    @OnlyInLongRun
    void rollbackOfAFile_requestsAnApproval_onlyIfTheServerRequiresOne() throws Exception {
        for (int pool = 1; pool <= 3; pool++) server.put("gated", "shop", "a.yaml", "pool: " + pool + "\n");
        api("PUT", "envs/gated/settings", "{\"approvals\": 1}");
        browser.open(file("gated") + "?tab=releases");
        browser.clickInRow("r1", "Restore");
        browser.confirm("Request approval");
        awaitContent(file("gated"), "pool: 3\n");

        assertThat(api("GET", file("gated") + "/rollback?to=2", "").has("restriction"))
                .isFalse();
        browser.turnTo(file("gated") + "?tab=releases");
        browser.clickInRow("r2", "Restore");
        browser.confirm("Restore r2");
        awaitContent(file("gated"), "pool: 2\n");
    }

    @Test
    void editedPromotion_isNoLongerCalledPromoted() throws Exception {
        server.put("edited", "shop", "a.yaml", "pool: 10\n");
        server.put("unedited", "shop", "a.yaml", "pool: 10\n");
        server.put("unedited", "shop", "a.yaml", "pool: 30\n");
        api("PUT", "envs/edited/settings", "{\"approvals\": 1}");
        browser.open("envs/edited/compare?from=unedited");
        browser.click("Promote all");
        browser.fill("Release note", "More connections");
        browser.confirm("Request approval");
        browser.sees("More connections (promoted from unedited");
        browser.click("Withdraw");
        browser.confirm("Withdraw");
        setPool("500");
        browser.click("Review and release");
        browser.confirm("Request approval");

        browser.sees("More connections Pending approval");
    }

    @Test
    void editorWhoMayNotRelease_submitsARequest() throws Exception {
        server.put("handed", "shop", "a.yaml", "pool: 10\n");
        logIn(api("POST", "tokens", """
                {"name": "editor", "role": "scoped",
                 "grants": [{"environment": "handed", "application": "*", "verbs": ["read", "edit"]}]}""").path("token").asString());
        browser.turnTo(file("handed"));
        setPool("20");
        assertThat(browser.text()).doesNotContain("Audit log");
        browser.click("Review and release");
        browser.confirm("Request approval");

        browser.sees("Ready to release");
        awaitContent(file("handed"), "pool: 10\n");
    }

    @Test
    void valuesOfARule_areComparedWithTheCurrentRelease() throws Exception {
        server.put("later", "shop", "a.yaml", "pool: 10\nlog: info\n");
        api("PUT", file("later") + "/gray/trial", "{\"text\": \"pool: 20\\nlog: info\\n\", \"percent\": 10}");
        server.put("later", "shop", "a.yaml", "pool: 15\nlog: debug\n");
        browser.open(file("later") + "?tab=gray");
        browser.click("Edit values");

        browser.sees("15 20 Not released");
        assertThat(browser.text()).contains("debug").doesNotContain("while you were editing", "info debug");
    }

    @Test
    void retriedPromotion_keepsItsAuthors() throws Exception {
        String ann = createPublisher("ann");
        server.put("retried", "shop", "a.yaml", "pool: 10\n");
        server.put("tried", "shop", "a.yaml", "pool: 10\n");
        api(ann, "PUT", file("tried"), "pool: 20\n");
        api("PUT", "envs/retried/settings", "{\"approvals\": 1}");
        browser.open("envs/retried/compare?from=tried");
        browser.click("Promote all");
        browser.confirm("Request approval");
        rejectAndRetry("retried");
        browser.click("Review and release");
        browser.confirm("Request approval");

        String change = findRequest("retried");
        assertThat(rest().withToken(ann)
                        .send("POST", "/api/v1/" + change + "/approve", "")
                        .statusCode())
                .isEqualTo(403);
        logIn(ann);
        browser.open(change);
        browser.assertBlocked("Approve", "You cannot approve a request that you submitted, or values that you wrote");
        browser.sees("Somebody else must approve it");
        String other = createPublisher("cem");
        assertThat(api(other, "GET", change, "").has("callerIsCoauthor")).isFalse();
        assertThat(api(other, "POST", change + "/approve", "").path("state").asString())
                .isEqualTo("APPROVED");
    }

    @Test
    void requestForANewCanary_asksOnlyItsInstances_andCanBeRetried() throws Exception {
        startFleet("asked", 3);
        api("PUT", "envs/asked/settings", "{\"approvals\": 1}");
        String request = """
                {"message": "Try\\nThese authors match no known user, and may be able to approve: Eve",
                 "edits": [{"application": "shop", "file": "a.yaml", "base": 1, "text": "pool: 20",
                            "canary": {"name": "canary", "rule": {"percent": 100, "labels": {"host": "h1"}}}}]}""";
        for (int i = 0; i < 3; i++)
            assertThat(api("POST", "envs/asked/vote", request.replace("h1", "h" + i))
                            .path("summary")
                            .asString())
                    .contains("no vote from shop/shop-" + i + " (");

        String change = "envs/asked/changes/"
                + api("POST", "envs/asked/changes", request).path("id").asString();
        api("POST", change + "/submit", "");
        browser.prefer("zh", "light");
        browser.open(change);
        browser.sees("灰度规则 canary：100% 的实例");
        browser.sees("可能仍可审批：Eve");

        browser.prefer("en", "light");
        rejectAndRetry("asked");
        browser.click("Update rule canary");
        browser.confirm("Request approval");
        var edit = api("GET", findRequest("asked"), "").at("/edits/0");
        assertThat(edit.path("canary").asString()).isEqualTo("canary");
        assertThat(edit.path("text").asString()).isEqualTo("pool: 20");
    }

    @Test
    void requestForAnExistingCanary_showsItsChange_andIsReleasedAfterAnotherWrite() throws Exception {
        Config canary = startFleet("revised", 1).get(0);
        api("PUT", file("revised") + "/gray/trial", "{\"text\": \"pool: 20\\n\", \"percent\": 100}");
        api("PUT", "envs/revised/settings", "{\"approvals\": 1}");
        browser.open("");
        browser.sees("can have other values: trial");
        browser.turnTo(file("revised") + "?tab=gray");
        browser.click("Edit values");
        setPool("30");
        browser.click("Update rule trial");
        browser.sees("pool: 20");
        browser.confirm("Request approval");
        browser.sees("pool 20 30");

        String change = findRequest("revised");
        String ben = createPublisher("reviser");
        api(ben, "GET", change, "");
        api(ben, "POST", change + "/approve", "");
        api("PUT", file("revised") + "/keys/log?emergency=true&message=Outage", "debug");
        browser.open(change);
        browser.click("Release…");
        browser.confirm("Release to revised");
        awaitValue(canary, "pool", "30");
        assertThat(canary.getString("log", "")).isEqualTo("debug");

        browser.turnTo(file("revised") + "?tab=gray");
        browser.click("Edit values");
        setPool("40");
        browser.click("Update rule trial");
        browser.confirm("Request approval");
        browser.sees("pool 30 40");
        rest().send("DELETE", "/api/v1/" + file("revised") + "/gray/trial", "");
        browser.sees("The canary rule or one of its keys has changed");
    }

    @Test
    void clone_namesTheRulesThatItLacks_andTheRenameCommandKeepsThem(@TempDir Path home) throws Exception {
        server.put("moved", "shop", "a.yaml", "pool: 10\n");
        InProcessCli cli = new InProcessCli(home, server.endpoint(), server.token());
        cli.ok("", "tune", "kill-switch", "set", "moved/shop");
        browser.open("envs/moved/apps/shop");
        browser.click("More actions");
        browser.click("Clone application");
        browser.sees("does not get these rules: kill-switch");
        browser.click("Cancel");

        browser.click("More actions");
        browser.click("Rename application");
        browser.fill("Name", "store");
        browser.sees("moved/store");
        cli.ok(
                "",
                browser.page()
                        .locator("dialog pre")
                        .innerText()
                        .replace("attune ", "")
                        .split(" ", -1));
        assertThat(api("GET", "envs/moved/apps/store/rules", "").findValuesAsString("kind"))
                .contains("kill-switch");
    }

    @Test
    void failedStart_showsOnTheOverview_andWhereARestartIsOffered() throws Exception {
        server.put("crash", "shop", "a.yaml", "pool: 10\n");
        supervise("crash", new AtomicInteger());
        api("PUT", file("crash") + "/keys/pool", "500");
        Config replacement = connect().config(InstanceSpec.of("shop-2", "crash", "shop"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> replacement.reportStartFailure(new IllegalStateException("pool is too large")));

        browser.open("");
        browser.sees("pool is too large");
        browser.turnTo(file("crash"));
        browser.sees("shop-2 failed to start");
        browser.click("Restart instances");
        assertThat(browser.page().locator("dialog .notice[data-tone=failed]").innerText())
                .contains("pool is too large");
    }

    private String findRequest(String environment) throws Exception {
        String changes = "envs/" + environment + "/changes";
        return changes + "/"
                + api("GET", changes + "?state=REVIEW", "").at("/changes/0/id").asString();
    }

    @Test
    void protectedWrite_showsItsSteps_isCancelled_andReportsItsOutcomeOnAnyPage() throws Exception {
        List<Config> fleet = startProtectedFleet("guarded");
        browser.open(file("guarded"));
        setPool("20");
        submitAndAwaitTest();
        assertThat(browser.text()).doesNotContain("is changing this file");

        browser.click("Cancel");
        browser.sees("Cancelled. Nothing was released.");
        assertThat(api("GET", "envs/guarded/rollouts/1", "").at("/stop/cause").asString())
                .isEqualTo("cancel");
        browser.click("Close");

        submitAndAwaitTest();
        browser.click("Close");
        browser.open("search");
        browser.sees("Your write · guarded · shop / a.yaml Test on a canary");

        api("POST", "envs/guarded/rollouts/2/abort?message=wrong+size", "");
        browser.sees("wrong size");
        browser.click("Open");
        browser.sees("Stopped before a verdict");
        browser.sees("All instances Not reached");

        cancelWaitingWrite(fleet);
        api("POST", "envs/guarded/undo?rollout=3", "");
        browser.turnTo("envs/guarded/rollouts/3");
        browser.sees("Undone by");
        assertThat(browser.find("Undo").count()).isZero();
    }

    private void cancelWaitingWrite(List<Config> fleet) throws Exception {
        RestClient colleague = RestClient.of(server.endpoint()).withToken(createPublisher("colleague"));
        colleague.call("PUT", "/api/v1/" + file("guarded") + "/keys/other", "1");
        browser.turnTo(file("guarded"));
        browser.click("Review and release");
        browser.click("Release to");
        browser.sees("Waiting for the canary of an earlier write");
        browser.click("Cancel");
        browser.sees("Cancelled. Nothing was released.");
        api("POST", "envs/guarded/rollouts/3/promote", "");
        for (Config each : fleet) awaitValue(each, "other", "1");
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        api("GET", "envs/guarded/rollouts/3", "").path("ended").asBoolean());
        assertThat(rest().send("GET", "/api/v1/envs/guarded/rollouts/4", "").statusCode())
                .isEqualTo(404);
        browser.click("Discard");
        browser.confirm("Discard");
    }

    private void submitAndAwaitTest() {
        browser.click("Review and release");
        browser.click("Release to");
        browser.holds("/Test on a canary\\s.* left\\s+shop\\/shop-/.test(document.querySelector('dialog').innerText)");
    }

    private List<Config> startProtectedFleet(String environment) throws Exception {
        server.put(environment, "shop", "a.yaml", "pool: 10\nother: 0\n");
        api("PUT", "envs/" + environment + "/settings", "{\"protect\": true}");
        AttuneClient client = AttuneClient.builder()
                .endpoints("http://" + server.endpoint())
                .token(server.token())
                .snapshotDirectory(null)
                .signalInterval(Duration.ofMillis(SampleCompany.METRIC_STEP_MILLIS))
                .build();
        clients.add(client);
        List<Config> fleet = IntStream.range(0, 2)
                .mapToObj(i -> client.config(InstanceSpec.of("shop-" + i, environment, "shop")))
                .toList();
        for (Config each : fleet) {
            for (String key : List.of("pool", "other")) each.onChange(key, (before, after) -> {});
            each.signals().source(report -> report.accept(SampleCompany.measureRequests("count", "200", 100)));
        }
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                api("GET", "envs/" + environment + "/rules", "").toString())
                        .containsAnyOf("a canary and the bake time", "not known yet"));
        return fleet;
    }

    private void rejectAndRetry(String environment) throws Exception {
        String change = findRequest(environment);
        api("POST", change + "/reject?message=No", "");
        browser.open(change);
        browser.click("Edit and try again");
    }

    /** Runs an instance that reads its pool size only at startup, and starts it again on request. */
    private void supervise(String environment, AtomicInteger running) {
        AttuneClient client = connect();
        Config config =
                client.config(InstanceSpec.of("shop-1", environment, "shop").restartable());
        running.set(config.getInt("pool", 0));
        config.onRestart(Duration.ZERO, () -> {
            client.close();
            supervise(environment, running);
        });
    }

    private void scheduleFor2099() {
        browser.click("Schedule for later");
        browser.fill("Time", "2099-01-01T10:00");
    }

    private void releaseInEmergency() {
        browser.click("Emergency release");
        browser.fill("Release note", "Outage");
        browser.confirm("Emergency release");
    }

    private List<Config> startFleet(String environment, int instances) throws Exception {
        server.put(environment, "shop", "a.yaml", "pool: 10\n");
        AttuneClient client = connect();
        return IntStream.range(0, instances)
                .mapToObj(i -> client.config(
                        new InstanceSpec("shop-" + i, environment, "shop", "default", "", "", Map.of("host", "h" + i))))
                .toList();
    }

    private List<Config> startCanaryDialog(String environment, int instances) throws Exception {
        List<Config> fleet = startFleet(environment, instances);
        browser.open(file(environment));
        setPool("20");
        browser.click("Canary rules");
        browser.click("New rule");
        return fleet;
    }

    private void setPool(String value) {
        browser.click("Edit pool");
        browser.write(value);
        browser.press("Enter");
        browser.sees(value + " Not released");
    }

    private AttuneClient connect() {
        AttuneClient client = AttuneClient.builder()
                .endpoints("http://" + server.endpoint())
                .token(server.token())
                .snapshotDirectory(null)
                .build();
        clients.add(client);
        return client;
    }

    private static String file(String environment) {
        return "envs/" + environment + "/apps/shop/files/a.yaml";
    }
}
