package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import com.sun.net.httpserver.HttpServer;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.junit.Needs;
import dev.attune.model.AttuneVersion;
import dev.attune.model.config.InstanceSpec;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The console's forms for access, settings, imports, reviews and notifications take effect on the server. */
@Needs({"node", Needs.BROWSER})
class ConsoleAdministrationIT extends ConsoleFixture {
    private static final String FILE = "envs/dev/apps/orders/files/application.yaml";

    /** The first visit is the setup, because it needs an empty server. */
    @BeforeAll
    void firstVisit_leadsToAFileAnInstanceAndAChange() throws Exception {
        logIn(server.token());
        browser.open("");
        browser.click("Create file");
        browser.sees("Waiting for an instance");
        browser.sees("<version>" + AttuneVersion.TEXT + "</version>");
        browser.sees("(\"dev.attune:attune-spring-boot-starter:" + AttuneVersion.TEXT + "\")");
        browser.sees("<artifactId>spring-boot-starter-actuator</artifactId>");
        browser.sees("attune.endpoints=http://" + server.endpoint());
        browser.click("Create token");
        String token =
                browser.page().getByText("export ATTUNE_TOKEN=").innerText().replace("export ATTUNE_TOKEN=", "");
        try (AttuneClient client = AttuneClient.builder()
                .endpoints("http://" + server.endpoint())
                .token(token)
                .snapshotDirectory(null)
                .build()) {
            Config config = client.optional().config(InstanceSpec.of("orders-1", "dev", "orders"));
            browser.sees("1 instance");
            browser.click("Edit application.yaml");
            browser.click("Edit greeting");
            browser.write("hi");
            browser.release();
            browser.sees("Released.");
            awaitValue(config, "greeting", "hi");
        }
    }

    @Test
    void teamLead_issuesAToken_whichTheReviewLists() throws Exception {
        String lead = """
                {"name": "lead", "role": "scoped",
                 "grants": [{"environment": "dev", "application": "orders", "verbs": ["admin", "issue-token"]}]}""";
        logIn(api("POST", "tokens", lead).path("token").asString());
        browser.open("admin");
        browser.click("Create token");
        browser.fill("Label", "blue");
        browser.click("Create token");
        String token = browser.page().locator("dialog pre").innerText();
        assertThat(api(token, "GET", "whoami", "").path("name").asString()).isEqualTo("orders/blue");
        browser.open("admin");
        browser.sees("issued by lead");

        logIn(server.token());
        browser.open("admin?tab=review");
        browser.fill("File", "dev/orders/application.yaml");
        browser.click("Review access");
        browser.sees("orders/blue");
        browser.sees("dev/orders/*:read,read-secret,report");
        browser.sees("The use of tokens is recorded since");
    }

    @Test
    void rollbackToken_canOnlyRollBack_untilItIsRevoked() throws Exception {
        browser.open("admin?tab=tokens");
        browser.click("Create token");
        browser.fill("Name", "on-call");
        browser.fill("Environment", "dev");
        browser.click("rollback");
        browser.click("Create token");
        String token = browser.page().locator("dialog pre").innerText();

        logIn(token);
        browser.turnTo(FILE);
        browser.assertBlocked("Add key", "“edit”");
        browser.click("History");
        browser.click("Restore");
        browser.confirm("Restore r1");
        awaitContent(FILE, "greeting: hello\n");
        rollBackTwoFiles();
        browser.turnTo(FILE + "?tab=settings");
        browser.assertBlocked("Save", "“edit”");
        browser.click("Overlays");
        browser.assertBlocked("New overlay", "“edit”");
        browser.turnTo("envs/dev/settings");
        browser.assertBlocked("Add freeze window", "“admin”");
        browser.click("on-call");
        browser.click("Sign out");
        browser.holds("document.querySelector('main.login') !== null");
        assertThat(browser.text()).doesNotContain("orders", "on-call", "expired");

        logIn(server.token());
        browser.click("Access");
        browser.click("Tokens");
        browser.clickInRow("on-call", "Revoke");
        assertThat(api(token, "GET", "whoami", "").path("name").asString()).isEqualTo("on-call");
        browser.confirm("Revoke");
        assertThat(api("GET", "tokens", "").findValuesAsString("name")).doesNotContain("on-call");
    }

    private void rollBackTwoFiles() throws Exception {
        for (String file : List.of("a.yaml", "b.yaml")) server.put("dev", "pair", file, "v: 1\n");
        String rollout =
                "envs/dev/rollouts/" + api("POST", "envs/dev/rollouts", """
                {"files": [{"application": "pair", "file": "a.yaml", "text": "v: 2"},
                           {"application": "pair", "file": "b.yaml", "text": "v: 2"}]}""").path("number");
        browser.turnTo(rollout);
        browser.sees("Released");
        browser.click("Undo");
        browser.confirm("Undo");
        for (String file : List.of("a.yaml", "b.yaml")) awaitContent("envs/dev/apps/pair/files/" + file, "v: 1\n");
    }

    @Test
    void auditLog_namesEachRelease_andFoldsARollout() throws Exception {
        server.put("audited", "shop", "a.yaml", "v: 1\n");
        api("POST", "envs/audited/rollouts", """
                {"message": "sale", "files": [{"application": "shop", "file": "a.yaml", "text": "v: 2"}]}""");
        browser.open("audit?target=audited");

        browser.sees("audited / shop / a.yaml r1");
        browser.sees("Rollout 1 audited / shop / a.yaml r2 sale Released");
        assertThat(browser.text()).containsOnlyOnce("Rollout 1");

        server.put("audited", "vault", "a.properties", "password={secret}s3cret");
        download("envs/audited/apps/vault/files/a.properties?secrets=reveal");
        browser.prefer("zh", "light");
        browser.open("audit?target=audited/vault");
        browser.sees("a.properties r1 password");
    }

    @Test
    void auditLog_namesTheReleaseOfAWrite_notItsCopyForACanaryRule() throws Exception {
        server.put("copied", "shop", "a.yaml", "v: 1\n");
        api("PUT", "envs/copied/apps/shop/files/a.yaml/gray/trial", """
                {"text": "v: 1\\ntrial: true\\n", "percent": 10}""");
        server.put("copied", "shop", "a.yaml", "v: 2\n");
        browser.open("audit?target=copied");

        browser.sees("copied / shop / a.yaml r3");
    }

    @Test
    void auditSearch_findsWhatItShows_andSettingsSayWhatChanged() throws Exception {
        server.put("shown", "shop", "a.yaml", "v: 1\n");
        server.put("shown", "shop", "a.yaml", "v: 2\n");
        api("PUT", "envs/shown/settings", "{\"keepDays\": 30, \"voteSeconds\": 5}");
        api("PUT", "envs/shown/apps/shop/files/a.yaml/settings", "{\"public\": true, \"tags\": [\"pci\"]}");
        browser.open("audit?target=shown");
        browser.sees("Retention (days): 0 30 voteSeconds: not set 5");
        browser.sees("Other applications may import this file: false true Tags: pci");

        browser.fill("Action", "Edit environment settings");
        browser.press("Enter");
        browser.holds("!document.body.innerText.includes('a.yaml') && document.body.innerText.includes('Retention')");

        browser.open("audit?target=shown/shop");
        browser.sees("Tags: pci");
        browser.fill("Target", "shown retention");
        browser.press("Enter");
        browser.sees("Retention (days): 0 30");

        browser.open("audit");
        browser.fill("Target", "shown / shop / a.yaml r2");
        browser.press("Enter");
        browser.holds("document.querySelectorAll('tbody tr').length === 1");
        browser.sees("shown / shop / a.yaml r2");
    }

    @Test
    void auditSearch_findsAnOldAction_skipsNoRow_andShowsOnlyAppliedFilters() throws Exception {
        server.put("busy", "vault", "a.properties", "db.word={secret}s3cret");
        download("envs/busy/apps/vault/files/a.properties?secrets=reveal");
        for (int i = 0; i < 101; i++) api("PUT", "envs/busy/settings", "{\"keepDays\": " + (100 + i) + "}");
        api("PUT", "envs/busy/settings", """
                {"freezes": [{"from": "2100-01-01T12:00:00Z", "to": "2100-01-02T12:00:00Z", "reason": "sale"}]}""");
        browser.open("audit?target=busy");

        browser.sees("sale");
        assertThat(browser.text()).doesNotContain("\"reason\"", "Next page");
        for (int left : List.of(70, 40, 10)) browser.click("Show more (" + left + " left)");
        browser.click("Next page");
        browser.sees("busy / vault / a.properties r1 db.word");

        browser.open("audit?target=busy");
        browser.fill("Action", "Read secret");
        browser.press("Enter");
        browser.sees("busy / vault / a.properties r1 db.word");

        browser.fill("Author", "nobody");
        browser.press("Enter");
        browser.sees("No entries");
        browser.turnTo("audit");
        browser.holds("[...document.querySelectorAll('.fields input')].every(each => each.value === '')");
    }

    @Test
    void auditSearchForSecretReads_saysWhichAreNotRecorded() {
        browser.open("audit?action=secret.read");
        browser.sees("The secrets that applications read are not recorded.");

        browser.turnTo("audit?action=login");
        browser.holds("!document.body.innerText.includes('are not recorded')");
    }

    @Test
    void keysThatNeedNoTest_areSavedByApplication() throws Exception {
        server.put("listed", "shop", "a.yaml", "v: 1\n");
        browser.open("envs/listed/settings");
        browser.fill("Keys that need no test", "logging.level, shop=texts, shop = *.enabled");
        browser.press("Control+Enter");
        browser.sees("Saved");

        JsonNode listed = api("GET", "envs/listed/settings", "").path("untestedKeys");
        assertThat(listed.path("*")).extracting(JsonNode::asString).containsExactly("logging.level");
        assertThat(listed.path("shop")).extracting(JsonNode::asString).containsExactlyInAnyOrder("texts", "*.enabled");
    }

    @Test
    void guardOfTheProtection_outlastsAnUpdate_andIsRemoved() throws Exception {
        server.put("lagging", "shop", "a.yaml", "v: 1\n");
        api(
                "POST",
                "envs/lagging/apps/shop/alerts",
                "{\"alerts\": [{\"status\": \"resolved\", \"labels\": {\"alertname\": \"ReplicaLag\"}}]}");
        api(
                "PUT",
                "envs/lagging/settings",
                "{\"protect\": true, \"guards\": [{\"application\": \"shop\", \"name\": \"lag\", \"alert\": \"ReplicaLag\"}]}");
        browser.open("envs/lagging/settings");
        browser.sees("lag: the test and the bake time of every write");
        browser.fill("Keys that need no test", "texts");
        browser.press("Control+Enter");
        browser.sees("Saved");
        assertThat(api("GET", "envs/lagging/settings", "").path("guards")).hasSize(1);

        browser.clickInRow("ReplicaLag", "Remove");
        browser.confirm("Remove");

        browser.holds("!document.body.innerText.includes('ReplicaLag')");
        assertThat(api("GET", "envs/lagging/settings", "").has("guards")).isFalse();
    }

    @Test
    void auditSearch_continuesAfterAnEmptyPage() throws Exception {
        server.put("aged", "shop", "a.yaml", "v: 1\n");
        browser.page()
                .route(
                        url -> url.contains("/api/v1/audit?") && url.contains("aged") && !url.contains("before="),
                        route -> route.fulfill(new Route.FulfillOptions()
                                .setContentType("application/json")
                                .setBody("{\"records\": [], \"before\": 1000000}")));
        browser.open("audit?target=aged/shop/a.yaml&action=publish");

        browser.sees("aged / shop / a.yaml r1");
    }

    @Test
    void fileInAFolder_showsItsInstances_andTheHistoryOfAKey() throws Exception {
        api("PUT", "envs/nested/apps/shop/files/sub~rules.json?message=First+rules", "{\"limit\": 1}");
        try (Config _ = server.config("nested-1", "nested", "shop")) {
            browser.open("envs/nested/apps/shop/files/sub~rules.json?tab=instances");
            browser.sees("nested-1");
            browser.turnTo("envs/nested/apps/shop/timeline?file=sub%2Frules.json&key=limit");
            browser.sees("First rules");
        }
    }

    @Test
    void search_hasFurtherPages() throws Exception {
        server.put("paged", "shop", "a.txt", "needle\n".repeat(200) + "the last needle\n");
        browser.open("search?q=needle");
        browser.click("Next page");

        browser.sees("the last needle");
    }

    @Test
    void import_showsTheCommandForAnExportOfApollo() throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("team/shop/PRO/shop+default+application.properties"));
        }
        browser.open("envs/foreign/apps/shop");
        browser.click("Import files");
        browser.page()
                .locator("[type=file]")
                .setInputFiles(new FilePayload("apollo.zip", "application/zip", bytes.toByteArray()));
        browser.sees("attune apply foreign apollo.zip --from apollo --dry-run");
        browser.fill("Environment", "prod");
        browser.sees("attune apply prod apollo.zip");
    }

    @Test
    void import_storesBinaryFiles_andNamesTheFilesThatItSkips() throws Exception {
        FilePayload keystore = toLatin1File("k.jks", "þí\0\2\r\n");
        browser.open("envs/mixed/apps/shop");
        browser.click("Import files");
        browser.page().locator("[type=file]").setInputFiles(new FilePayload[] {
            keystore,
            toLatin1File("a.yaml", "a: 1"),
            toLatin1File("my notes.txt", "a"),
            toLatin1File("latin.properties", "a=é"),
            toLatin1File("ref.properties", "a=${shop/absent.yaml#a}")
        });
        browser.click("k.jks");
        browser.click("Review");
        browser.sees("Binary content, 6 bytes");
        assertThat(browser.text())
                .contains(
                        "Not copied: ",
                        "shop / my notes.txt: ",
                        "shop / latin.properties: ",
                        "shop / ref.properties: ");
        browser.confirm("Release to mixed");
        browser.sees("Released.");

        browser.sees("Undo");
        assertThat(browser.text()).doesNotContain("Delete file");
        assertThat(api("GET", "envs/mixed/apps/shop/files", "").findValuesAsString("file"))
                .containsExactlyInAnyOrder("a.yaml", "k.jks");
        assertThat(download("envs/mixed/apps/shop/files/k.jks")).isEqualTo(keystore.buffer);
    }

    private static FilePayload toLatin1File(String name, String content) {
        return new FilePayload(name, "application/octet-stream", content.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void refusedClone_leavesNoApplicationAndNoSettings() throws Exception {
        server.put("source", "shared", "db.yaml", "pool: 4");
        api("PUT", "envs/source/apps/shared/files/db.yaml/settings", "{\"public\": true}");
        server.put("source", "shop", "a.properties", "pool=${shared/db.yaml#pool}");
        api("PUT", "envs/source/apps/shop/files/a.properties/settings", "{\"tags\": [\"db\"]}");
        api("PUT", "envs/target", "{\"strict\": true}");
        browser.open("envs/source/apps/shop");
        browser.click("More actions");
        browser.click("Clone application");
        browser.fill("Environment", "target");
        browser.fill("Application", "copy");
        browser.click("Review");
        browser.click("Release to target");
        browser.holds("document.querySelector('dialog .form-actions').innerText.includes('shared/db.yaml')");

        assertThat(api("GET", "envs/target/apps", "").toString()).doesNotContain("copy");
        assertThat(api("GET", "envs/target/apps/copy/files/a.properties/settings", "")
                        .path("tags"))
                .isEmpty();
    }

    @Test
    void requestThatItsAuthorCloses_isNotCalledRejected() throws Exception {
        api("PUT", "envs/dropped", "{}");
        api("PUT", "envs/dropped/settings", "{\"approvals\": 1}");
        JsonNode change = api("POST", "envs/dropped/changes", """
                {"message": "spring sale", "edits": [{"application": "shop", "file": "a.yaml", "text": "a: 1"}]}""");
        browser.open("envs/dropped/changes/" + change.path("id").asString());
        browser.click("Close request");
        browser.fill("Reason", "too late");
        browser.confirm("Close request");

        browser.sees("spring sale Closed");
        browser.sees("closed by " + change.path("author").asString() + ": too late");
        browser.click("Audit log");
        browser.sees("Close change request");
        assertThat(browser.text()).doesNotContain("Reject");
    }

    @Test
    void outdatedRequest_cannotBeReleased_andItsRevisionLinksToTheRejection() throws Exception {
        // The file has no keys, so only the console can merge its lines.
        server.put("reviewed", "shop", "a.txt", "a=0\nb=1\nc=1\n");
        server.put("reviewed", "shop", "a.txt", "a=0\nb=1\n# note\nc=1\n");
        api("PUT", "envs/reviewed/settings", "{\"approvals\": 1}");
        String author = createPublisher("ci");
        String request = """
                {"message": "spring sale", "edits": [{"application": "shop", "file": "a.txt", "base": 2, "text": "# sale\\na=2\\nb=1\\n# note\\nc=1\\n"}]}""";
        String id =
                api(author, "POST", "envs/reviewed/changes", request).path("id").asString();
        api(author, "POST", "envs/reviewed/changes/" + id + "/submit", "");
        browser.open("envs/reviewed/changes/" + id);
        browser.activateByKeyboard("Approve");
        browser.sees("Ready to release");
        api("POST", "envs/reviewed/apps/shop/files/a.txt/rollback?to=1", "");
        browser.sees("spring sale Outdated");
        browser.assertBlocked("Release…", "cannot be merged");
        browser.assertBlocked("Emergency release", "cannot be merged");

        browser.click("Reject");
        browser.confirm("Reject");
        browser.click("Edit and try again");
        browser.sees("r3 was released");
        browser.page().reload();
        browser.click("Merge");
        browser.click("Review and release");
        browser.holds("document.querySelector('[name=note]').value === 'spring sale'");
        browser.fill("Reviewers", "CI, nobody");
        browser.sees("Check the spelling of nobody:");
        browser.confirm("Request approval");
        browser.sees("spring sale Pending approval");
        browser.click("#" + id);
        browser.sees("ago Rejected this request.");
    }

    @Test
    void rollbackOfAColleaguesRollback_isRequested_andTheReviewerSeesItsKeys() throws Exception {
        String file = "envs/guarded/apps/shop/files/a.properties";
        server.put("guarded", "shop", "a.properties", "size=1\npassword={secret}one\n");
        server.put("guarded", "shop", "a.properties", "size=2\npassword={secret}two\n");
        api(createPublisher("colleague"), "POST", file + "/rollback?to=1", "");
        api("PUT", "envs/guarded/settings", "{\"approvals\": 1}");
        browser.open(file + "?tab=releases");
        browser.click("Restore");
        browser.sees("undoes somebody else's undo or emergency release");
        browser.confirm("Request approval");

        browser.sees("Pending approval");
        browser.sees("size 1 2 password •••••• •••••• Secret changed");
    }

    @Test
    void rollbackOfAColleaguesEmergencyRelease_canBeAnEmergencyRelease() throws Exception {
        for (String file : List.of("a.yaml", "b.yaml")) server.put("urgent", "shop", file, "v: 1\n");
        api("PUT", "envs/urgent/settings", "{\"approvals\": 1}");
        String colleague = createEmergencyToken("first-responder");
        String request = """
                {"message": "fix", "edits": [{"application": "shop", "file": "a.yaml", "base": 1, "text": "v: 2"},
                                             {"application": "shop", "file": "b.yaml", "base": 1, "text": "v: 2"}]}""";
        String change = "envs/urgent/changes/"
                + api(colleague, "POST", "envs/urgent/changes", request)
                        .path("id")
                        .asString();
        api(colleague, "POST", change + "/release?emergency=true&message=outage", "");
        logIn(createEmergencyToken("second-responder"));
        browser.turnTo(change);
        browser.sees("Not required");
        browser.click("Undo");
        browser.sees("needs an approval or an emergency release");
        browser.click("Emergency release");
        browser.fill("Reason", "The fix made it worse");
        browser.confirm("Undo");

        for (String file : List.of("a.yaml", "b.yaml")) awaitContent("envs/urgent/apps/shop/files/" + file, "v: 1\n");
    }

    private String createEmergencyToken(String name) throws Exception {
        String token = """
                {"name": "%s", "role": "scoped", "grants": [{"environment": "urgent", "application": "*", "file": "*",
                 "verbs": ["read", "edit", "release", "rollback", "emergency"]}]}""";
        return api("POST", "tokens", token.formatted(name)).path("token").asString();
    }

    @Test
    void keys_areNotCalledUnused_ifNoInstanceReportsItsReads() {
        server.put("polled", "shop", "a.yaml", "a: 1\n");
        browser.open("envs/polled/apps/shop?tab=instances");
        browser.run(
                "window.instance = new EventSource('/api/v1/envs/polled/apps/shop/participate?instance=host1'); true");
        browser.sees("host1");
        browser.click("Unused keys");

        browser.sees("No connected instance reports which keys it reads");
    }

    @Test
    void editedGroup_keepsItsGrantsOnRawKeys() throws Exception {
        rest().call("PUT", "/api/v1/groups/team", "{\"keys\": [{\"prefix\": \"locks/\", \"write\": true}]}");
        browser.open("admin?tab=groups");
        browser.click("Edit");
        browser.click("Add grant");
        browser.fill("Environment", "dev");
        browser.confirm("Save");

        JsonNode groups = api("GET", "groups", "");
        assertThat(groups.findValuesAsString("environment")).containsExactly("dev");
        assertThat(groups.findValuesAsString("prefix")).containsExactly("locks/");
    }

    @Test
    void freezeWindow_blocksReleases() throws Exception {
        server.put("frozen", "shop", "a.yaml", "a: 1\n");
        browser.open("envs/frozen/settings");
        browser.fill("Retention (days)", "30");
        browser.click("Save");
        browser.sees("Saved");
        browser.click("Add freeze window");
        browser.fill("From", "2020-01-01T00:00");
        browser.fill("Until", "2099-01-01T00:00");
        browser.fill("Reason", "<b>sale</b>");
        browser.confirm("Save");
        browser.sees("In force");
        browser.click("Applications");

        browser.sees("Releases are frozen until 2099-01-01 00:00:00 +00:00. <b>sale</b>");
        assertThat(rest().send("PUT", "/api/v1/envs/frozen/apps/shop/files/a.yaml", "a: 2")
                        .body())
                .contains("FAILED_PRECONDITION");
        assertThat(api("GET", "envs/frozen/settings", "").path("keepDays").asInt())
                .isEqualTo(30);

        String change = "envs/frozen/changes/"
                + api("POST", "envs/frozen/changes", """
                {"message": "later", "edits": [{"application": "shop", "file": "a.yaml", "base": 1, "text": "a: 2"}]}""").path("id").asString();
        api("POST", change + "/submit", "");
        browser.turnTo(change);
        browser.click("Release…");
        browser.assertBlocked("Release to frozen", "Releases are frozen");
        browser.click("Schedule for later");
        browser.holds("document.querySelector('dialog [type=submit]:enabled') !== null");
    }

    @Test
    void lostPermission_isNotShownAsADeletion() throws Exception {
        server.put("lost", "shop", "a.yaml", "v: visible\n");
        String grants = """
                "grants": [{"environment": "lost", "application": "shop", "file": "%s", "verbs": ["read"]}]""";
        JsonNode token =
                api("POST", "tokens", "{\"name\": \"narrowed\", \"role\": \"scoped\", " + grants.formatted("*") + "}");
        logIn(token.path("token").asString());
        browser.turnTo("envs/lost/apps/shop/files/a.yaml");
        browser.sees("visible");
        api(
                "PUT",
                "tokens/" + token.path("id").asString(),
                "{\"role\": \"scoped\", " + grants.formatted("b.yaml") + "}");

        browser.sees("Requires the “read” permission.");
        assertThat(browser.text()).doesNotContain("deleted");
    }

    @Test
    void notificationChannel_deliversATestMessage() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            received.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try {
            String origin = "http://127.0.0.1:" + receiver.getAddress().getPort();
            api("PUT", "envs/notified", "{}");
            browser.open("envs/notified/notifications");
            browser.click("Permit destination");
            browser.fill("Destination", origin);
            browser.confirm("Save");
            browser.click("New channel");
            browser.fill("Name", "deployments");
            browser.fill("URL", origin + "/hook");
            browser.click("Save");
            browser.sees("whsec_");
            browser.click("Close");
            browser.click("Send test");

            browser.sees("The receiver accepted the test message");
            assertThat(received).containsExactly("/hook");
        } finally {
            receiver.stop(0);
        }
    }
}
