package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.rest.RecordingReceiver;
import dev.attune.http.Json;
import dev.attune.http.Route;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Every route that changes something, carried out once over a real node, and what each leaves in the audit trail. */
@Timeout(120)
@Tag("full")
final class AuditedRoutesTest {
    private static final String ORDERS = "/api/v1/envs/prod/apps/orders/files/";
    private static final String CHANGES = "/api/v1/envs/prod/changes";

    /** What each route that is no GET records; a route without a line fails the build. */
    private static final Map<String, String> RECORDS = new TreeMap<>(Map.ofEntries(
            Map.entry("putFile", "file.publish"),
            Map.entry("setKey", "file.publish"),
            Map.entry("removeKey", "file.publish"),
            Map.entry("editKeys", "file.publish"),
            Map.entry("rotateSecrets", "file.publish"),
            Map.entry("encryptCredentials", "file.publish"),
            Map.entry("deleteFile", "file.delete"),
            Map.entry("rollbackFile", "file.rollback"),
            Map.entry("putFileSettings", "file.settings"),
            Map.entry("putEnvironmentSettings", "environment.settings"),
            Map.entry("purgeRelease", "release.purge"),
            Map.entry("purgeRejectedChanges", "release.purge"),
            Map.entry("runRetention", "release.remove"),
            Map.entry("putGrayRule", "gray.publish"),
            Map.entry("promoteGrayRule", "gray.promote"),
            Map.entry("dropGrayRule", "gray.drop"),
            Map.entry("createChange", "change.create"),
            Map.entry("promoteEnvironment", "change.create"),
            Map.entry("submitSourceChange", "change.create"),
            Map.entry("updateSource", "source.update"),
            Map.entry("recordSourceCommit", "source.commit"),
            Map.entry("recordSourceStatus", "source.status"),
            Map.entry("stopSourceRollout", "rollout.rolling-back"),
            Map.entry("putEnvironment", "environment.put"),
            Map.entry("deleteEnvironment", "environment.delete"),
            Map.entry("putApplication", "application.put"),
            Map.entry("deleteApplication", "application.delete"),
            Map.entry("eraseApplication", "application.erase"),
            Map.entry("eraseEnvironment", "environment.erase"),
            Map.entry("copyEnvironmentRules", "rules.copy"),
            Map.entry("copyApplicationRules", "rules.copy"),
            Map.entry("putCatalogSettings", "catalog.settings"),
            Map.entry("editChange", "change.edit"),
            Map.entry("submitChange", "change.submit"),
            Map.entry("approveChange", "change.approve"),
            Map.entry("rejectChange", "change.reject"),
            Map.entry("closeChange", "change.close"),
            Map.entry("reopenChange", "change.reopen"),
            Map.entry("scheduleChange", "change.schedule"),
            Map.entry("scheduleChangeRollout", "change.schedule"),
            Map.entry("commentOnChange", "change.comment"),
            Map.entry("releaseChange", "change.release"),
            Map.entry("rollOutChange", "change.release"),
            Map.entry("rollbackChange", "change.rollback"),
            Map.entry("rollbackToTime", "change.rollback"),
            Map.entry("submitRollbackToTime", "change.submit"),
            Map.entry("undoWrite", "change.rollback"),
            Map.entry("submitUndo", "change.submit"),
            Map.entry("repeatWrite", "change.submit"),
            Map.entry("allowNotificationDestinations", "notify.allow"),
            Map.entry("disallowNotificationDestination", "notify.disallow"),
            Map.entry("putNotificationChannel", "notify.set"),
            Map.entry("testNotificationChannel", "notify.test"),
            Map.entry("deleteNotificationChannel", "notify.remove"),
            Map.entry("tokenCreate", "token.create"),
            Map.entry("tokenKeep", "token.keep"),
            Map.entry("tokenRevoke", "token.revoke"),
            Map.entry("sessionOpen", "session.open"),
            Map.entry("sessionLink", "session.link"),
            Map.entry("sessionEnd", "session.end"),
            Map.entry("tokenUpdate", "token.update"),
            Map.entry("userCreate", "user.create"),
            Map.entry("userUpdate", "user.update"),
            Map.entry("userResetPassword", "user.reset-password"),
            Map.entry("userRevoke", "user.delete"),
            Map.entry("trustRulePut", "trust.put"),
            Map.entry("trustRuleRemove", "trust.remove"),
            Map.entry("userDelete", "user.delete"),
            Map.entry("groupPut", "group.put"),
            Map.entry("groupRemove", "group.remove"),
            Map.entry("memberAdd", "member.add"),
            Map.entry("memberPromote", "member.promote"),
            Map.entry("memberRemove", "member.remove"),
            Map.entry("upgradeAccept", "upgrade.accept"),
            Map.entry("clusterRebalance", "cluster.rebalance"),
            Map.entry("leaderTransfer", "leader.transfer"),
            Map.entry("putAuditSettings", "audit.settings"),
            Map.entry("putHistorySettings", "history.settings"),
            Map.entry("clusterCompact", "keys.compact"),
            Map.entry("putSignalSettings", "signal.settings"),
            Map.entry("kvPut", "key.put"),
            Map.entry("kvDelete", "key.delete"),
            Map.entry("kvDeletePrefix", "key.delete"),
            Map.entry("kvTxn", "key.txn"),
            Map.entry("kvCompact", "keys.compact"),
            Map.entry("leaseGrant", "lease.grant"),
            Map.entry("leaseRevoke", "lease.revoke"),
            Map.entry("startRollout", "rollout.start"),
            Map.entry("restartInstances", "rollout.restart"),
            Map.entry("pauseRollout", "rollout.pause"),
            Map.entry("resumeRollout", "rollout.resume"),
            Map.entry("promoteRollout", "rollout.stage"),
            Map.entry("abortRollout", "rollout.rolling-back"),
            Map.entry("cancelRollout", "rollout.rolling-back"),
            Map.entry("pausePolicy", "tune.pause"),
            Map.entry("resumePolicy", "tune.resume"),
            Map.entry("pinKey", "tune.pin"),
            Map.entry("unpinKey", "tune.unpin"),
            Map.entry("switchTuningOff", "tune.switch-off"),
            Map.entry("switchTuningOn", "tune.switch-on"),
            Map.entry("switchEnvironmentTuningOff", "tune.switch-off"),
            Map.entry("switchEnvironmentTuningOn", "tune.switch-on"),
            Map.entry("switchApplicationTuningOff", "tune.switch-off"),
            Map.entry("switchApplicationTuningOn", "tune.switch-on")));

    /** What needs decisions of a policy, for which signals must come in for a while: DecisionCommandsTest looks at it. */
    private static final Set<String> OF_DECISIONS = Set.of("approveDecision", "rejectDecision", "revertDecision");

    /** Routes that need a login. LoginIT and PasswordLoginIT check their records. */
    private static final Set<String> OF_LOGINS = Set.of("logIn", "logOut", "logInWithPassword", "changePassword");

    /** Routes that need a restored cluster. OperatorRecoveryTest checks their records. */
    private static final Set<String> OF_RESTORES = Set.of("restoreAccept");

    /** Routes that need several nodes. RefusedClientsIT checks their records. */
    private static final Set<String> OF_CLUSTERS = Set.of("memberDrain", "memberUndrain");

    /** What changes nothing that is kept. */
    private static final Set<String> NOTHING = Set.of(
            "leaseKeepAlive",
            "reportAsParticipant",
            "snapshotRestore",
            "exportMetrics",
            "exportLogs",
            "sendLogLines",
            "noteDeployment",
            "receiveAlerts",
            "listDraftKeys",
            "compareDraft",
            "maskDraft",
            "editDraft",
            "editFlagDraft",
            "editPolicyDraft",
            "backtestPolicies",
            "compareSource",
            "dryRunSource",
            "voteOnSource",
            "voteOnEdits",
            "checkGrayRule",
            "checkImport",
            "checkFile");

    @Test
    @DisplayName("every route that changes something has a line here, and leaves that record")
    void everyRoute_leavesItsRecord(@TempDir Path directory) throws Exception {
        Path data = Files.createDirectories(directory.resolve("data"));
        Path keys = data.resolve("secret-keys");
        Files.createFile(keys, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(keys, "k1 " + Base64.getEncoder().encodeToString(new byte[32]) + "\n");
        try (RunningNode node = RunningNode.start(data)) {
            Set<String> changing = new TreeSet<>();
            for (Route route : node.routes())
                if (!route.method().equals("GET") && !NOTHING.contains(route.operationId()))
                    changing.add(route.operationId());
            assertThat(changing).containsAll(OF_DECISIONS);
            changing.removeAll(OF_DECISIONS);
            changing.removeAll(OF_LOGINS);
            changing.removeAll(OF_RESTORES);
            changing.removeAll(OF_CLUSTERS);
            assertThat(changing).isEqualTo(RECORDS.keySet());

            Caller as = new Caller(node);
            files(as);
            tuning(as);
            changes(as);
            rollouts(as);
            rest(as);
            notifications(as);
            sourcesAndCatalog(as);

            Set<String> seen = new HashSet<>();
            JsonNode records = as.json("GET", "/api/v1/audit?limit=500", "").get("records");
            records.forEach(each -> seen.add(each.get("action").asString()));
            assertThat(seen).containsAll(RECORDS.values());
            assertThat(as.json("GET", "/api/v1/audit/verify", "").get("intact").asBoolean())
                    .isTrue();
        }
    }

    private static void files(Caller as) throws Exception {
        as.done("PUT", ORDERS + "app.yaml", "a: 1\nb: 2\n");
        as.done("PUT", ORDERS + "app.yaml/keys/a", "2");
        as.done("POST", ORDERS + "app.yaml/keys", "{\"edits\":[{\"key\":\"a\",\"value\":\"3\"}]}");
        as.done("DELETE", ORDERS + "app.yaml/keys/b", "");
        as.done("POST", ORDERS + "app.yaml/rollback?to=1", "");
        as.done("PUT", ORDERS + "app.yaml/settings", "{\"owner\":\"ada\"}");
        as.done("PUT", ORDERS + "app.yaml/gray/one", "{\"text\":\"a: 5\\n\",\"percent\":10}");
        as.done("POST", ORDERS + "app.yaml/gray/one/promote", "");
        as.done("PUT", ORDERS + "app.yaml/gray/two", "{\"text\":\"a: 6\\n\",\"percent\":10}");
        as.done("DELETE", ORDERS + "app.yaml/gray/two", "");
        as.done("POST", "/api/v1/envs/prod/apps/orders/secrets/rotate", "");
        as.done("PUT", "/api/v1/envs/prod/apps/orders/files/db.properties?plaintext=true", "password=old");
        as.done("POST", "/api/v1/envs/prod/apps/orders/secrets/encrypt", "");
        as.done("PUT", "/api/v1/envs/prod/apps/orders/signals/settings", "{\"keep\":[\"orders_total\"]}");
        as.done("DELETE", ORDERS + "app.yaml/releases/2", "");
        as.done("POST", "/api/v1/envs/copy/promote", "{\"from\":\"prod\",\"copySecrets\":true}");
        as.done("PUT", ORDERS + "gone.yaml", "a: 1\n");
        as.done("DELETE", ORDERS + "gone.yaml", "");
        as.done("PUT", "/api/v1/envs/prod/settings", "{\"keepReleases\":1,\"keepDays\":0}");
        as.done("POST", "/api/v1/envs/prod/retention", "");
    }

    private static void sourcesAndCatalog(Caller as) throws Exception {
        String source = "/api/v1/envs/applied/sources/git";
        String files = "[{\"path\":\"a/default/a.txt\",\"origin\":\"a\",\"base64\":\"YQ==\"}]";
        as.done("POST", "/api/v1/envs/applied/vote", body("voted.txt", "a"));
        as.done("POST", source + "/commit", "{\"id\":\"" + "0".repeat(40) + "\",\"branch\":\"\",\"ancestors\":[]}");
        as.done("POST", source + "/status", "{\"result\":\"invalid\"}");
        as.done("POST", source + "/stop", "{\"rollout\":1}");
        as.done("POST", source + "/compare", "{\"files\":" + files + "}");
        as.done("POST", source + "/vote", "{\"release\":false,\"changes\":[" + files + "]}");
        as.done("POST", source + "/dry-run", "{\"release\":true,\"changes\":[" + files + "]}");
        as.done(
                "POST",
                source + "/changes",
                "{\"message\":\"\",\"release\":true,\"retry\":true,\"files\":" + files + "}");
        as.done("GET", source, "");
        as.done("POST", source, "{\"adopt\":[],\"forget\":[\"a/default/a.txt\"],\"keepChanges\":[]}");

        for (String path : List.of("/api/v1/envs/empty", "/api/v1/envs/applied/apps/empty")) {
            as.done("PUT", path, "{}");
            as.done("GET", path + "/rules", "");
            as.done("POST", path + "/rules/copy?to=renamed", "");
            as.done("GET", path, "");
            as.done("DELETE", path, "");
            as.done("GET", path + "/erasure", "");
            as.done("POST", path + "/erasure", "");
        }
        as.done("PUT", "/api/v1/catalog/settings", "{\"strict\":false}");
        as.done("GET", "/api/v1/catalog/settings", "");
    }

    private static void notifications(Caller as) throws Exception {
        try (RecordingReceiver receiver = new RecordingReceiver()) {
            String destinations = "/api/v1/notifications/destinations";
            String channel = "/api/v1/envs/quiet/notifications/channels/hook";
            as.done("POST", destinations, "{\"destinations\":[\"" + receiver.origin() + "\"]}");
            as.done("PUT", "/api/v1/envs/quiet", "{}");
            as.done("PUT", channel, "{\"type\":\"webhook\",\"url\":\"" + receiver.origin() + "\"}");
            as.done("POST", channel + "/test", "");
            as.done("DELETE", channel, "");
            as.done("DELETE", destinations + "?destination=" + receiver.origin(), "");
        }
    }

    private static void changes(Caller as) throws Exception {
        String one = change(as, "x.yaml");
        as.done("PUT", CHANGES + "/" + one, body("x.yaml", "v: 2\\n"));
        as.done("POST", CHANGES + "/" + one + "/submit", "");
        as.done("POST", CHANGES + "/" + one + "/reopen", "");
        as.done("PUT", "/api/v1/envs/prod/settings", "{\"approvals\":1}");
        as.done("POST", CHANGES + "/" + one + "/submit", "");
        String other = as.node.token("publisher");
        assertThat(as.node
                        .call("POST", CHANGES + "/" + one + "/approve", other, "")
                        .statusCode())
                .isEqualTo(200);
        as.done("POST", CHANGES + "/" + one + "/comments", "{\"text\":\"ok\"}");
        as.done("POST", CHANGES + "/" + one + "/schedule/rollout?at=2999-01-01T00:00:00Z", "{}");
        as.done("POST", CHANGES + "/" + one + "/schedule?at=2999-01-01T00:00:00Z", "");
        as.done("POST", CHANGES + "/" + one + "/release", "");
        String undo = CHANGES.replace("changes", "undo");
        as.done("POST", undo + "/submit?change=" + one, "");
        String back =
                as.json("POST", CHANGES + "/" + one + "/rollback", "").get("id").asString();
        as.done("POST", undo + "?change=" + back, "");
        String file = "/api/v1/envs/repeated/apps/orders/files/a.yaml";
        as.done("PUT", file, "a: 1");
        long write = as.json("PUT", file, "a: 2").get("revision").asLong();
        as.done("PUT", file, "a: 1");
        as.done("POST", "/api/v1/envs/repeated/repeat?intended=true&write=" + write, "");
        String two = change(as, "y.yaml");
        as.done("POST", CHANGES + "/" + two + "/submit", "");
        as.done("POST", CHANGES + "/" + two + "/reject", "");
        as.done("POST", CHANGES + "/" + change(as, "w.yaml") + "/close", "");
        String three = change(as, "z.yaml");
        as.done("POST", CHANGES + "/" + three + "/submit", "");
        assertThat(as.node
                        .call("POST", CHANGES + "/" + three + "/approve", other, "")
                        .statusCode())
                .isEqualTo(200);
        as.done("POST", CHANGES + "/" + three + "/rollout", "{}");
    }

    private static void rollouts(Caller as) throws Exception {
        try (AttuneClient client = AttuneClient.builder()
                        .endpoints("127.0.0.1:" + as.node.port())
                        .token(as.node.administrator())
                        .snapshotDirectory(null)
                        .build();
                Config instance = client.optional().config(InstanceSpec.of("i1", "staged", "orders"))) {
            assertThat(instance.awaitServer(Duration.ofSeconds(30))).isTrue();
            await().until(() -> as.json("GET", "/api/v1/envs/staged/instances", "")
                            .get("count")
                            .asInt()
                    == 1);
            String all = "/api/v1/envs/staged/rollouts";
            String body = "{\"strategy\":\"progressive\",\"stages\":[{\"count\":1,\"seconds\":3600},"
                    + "{\"count\":2,\"seconds\":3600}],\"files\":[{\"application\":\"orders\",\"file\":\"app.yaml\","
                    + "\"text\":\"a: 1\\n\"}]}";
            String one = all + "/" + as.json("POST", all, body).get("number").asString();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> as.json("GET", one, "").get("phase").asString().equals("STAGE"));
            for (String command : List.of("pause", "resume", "promote", "abort"))
                as.done("POST", one + "/" + command, "");
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> as.json("GET", one, "").get("ended").asBoolean());
            String next = all + "/" + as.json("POST", all, body).get("number").asString();
            await().atMost(Duration.ofSeconds(30))
                    .until(() ->
                            as.json("GET", next, "").get("phase").asString().equals("STAGE"));
            as.done("POST", next + "/cancel", "");
            as.done("PUT", "/api/v1/envs/staged/apps/stock/files/app.yaml", "a: 1\n");
            as.done("POST", "/api/v1/envs/staged/apps/stock/restart", "{}");
        }
    }

    private static void tuning(Caller as) throws Exception {
        String policy = """
                kind: TuningPolicy
                metadata: {name: queue, app: orders}
                spec:
                  mode: recommend
                  key: queue.size
                  file: queue.yaml
                  range: {min: 8, max: 4096, relief: down}
                  goal: {metric: 'avg(heap, 30s)', below: 0.80, kind: hard, gain: 0.0005}
                """;
        as.done("PUT", ORDERS + "queue.yaml", "queue:\n  size: 256\n");
        as.done("PUT", ORDERS + "queue.policy", policy);
        String tune = "/api/v1/envs/prod/apps/orders/tune/";
        as.done("POST", tune + "policies/queue/pause", "");
        as.done("POST", tune + "policies/queue/resume", "");
        as.done("PUT", tune + "pins/queue.size", "");
        as.done("DELETE", tune + "pins/queue.size", "");
        for (String place : List.of("", "envs/prod/", "envs/prod/apps/orders/")) {
            as.done("PUT", "/api/v1/" + place + "tune/kill-switch", "");
            as.done("DELETE", "/api/v1/" + place + "tune/kill-switch", "");
        }
    }

    private static void rest(Caller as) throws Exception {
        as.done("PUT", "/api/v1/groups/team", "{\"grants\":[]}");
        as.done("DELETE", "/api/v1/groups/team", "");
        String id = as.json("POST", "/api/v1/tokens", "{\"name\":\"x\",\"role\":\"reader\"}")
                .get("id")
                .asString();
        as.done("PUT", "/api/v1/tokens/" + id, "{\"role\":\"publisher\"}");
        as.done("POST", "/api/v1/tokens/" + id + "/keep", "");
        as.done("DELETE", "/api/v1/tokens/" + id, "");
        as.done("POST", "/api/v1/users", "{\"name\":\"ann\",\"role\":\"reader\"}");
        as.done("PUT", "/api/v1/users/ann", "{\"role\":\"publisher\"}");
        as.done("PUT", "/api/v1/users/ann/password", "{}");
        as.done("DELETE", "/api/v1/users/ann", "");
        as.done("POST", "/api/v1/users", "{\"name\":\"bob\",\"role\":\"reader\"}");
        as.done("DELETE", "/api/v1/users/bob/access", "");
        try (TestIssuer issuer = new TestIssuer()) {
            as.done(
                    "PUT",
                    "/api/v1/trust-rules/ci",
                    "{\"issuer\":\"" + issuer.url() + "\",\"subject\":\"job\",\"groups\":[\"team\"]}");
        }
        as.done("DELETE", "/api/v1/trust-rules/ci", "");
        as.done("POST", "/api/v1/session/links", "");
        CookieClient browser = new CookieClient(as.node);
        browser.open(as.node.administrator(), "");
        browser.send("DELETE", "/api/v1/session", "");
        as.done("PUT", "/api/v1/audit/settings", "{\"keys\":true}");
        as.done("PUT", "/api/v1/kv/a", "1");
        as.done("DELETE", "/api/v1/kv/a", "");
        as.done("DELETE", "/api/v1/kv?prefix=a", "");
        as.done("POST", "/api/v1/kv/txn", "{\"then\":[{\"put\":{\"key\":\"b\",\"value\":\"1\"}}]}");
        as.done("POST", "/api/v1/kv/compact", "{\"revision\":1}");
        as.done("PUT", "/api/v1/cluster/history", "{\"keepMinutes\":30}");
        as.done("POST", "/api/v1/cluster/compact", "");
        String lease = as.json("POST", "/api/v1/leases", "{\"ttlMillis\":60000}")
                .get("id")
                .asString();
        as.done("DELETE", "/api/v1/leases/" + lease, "");
        // Recorded although each is refused: there is only one member.
        as.call("POST", "/api/v1/cluster/members/n7/promote", "");
        as.call("DELETE", "/api/v1/cluster/members/n7", "");
        as.done("POST", "/api/v1/cluster/rebalance", "");
        as.done("POST", "/api/v1/cluster/accept-upgrade", "");
        as.call("POST", "/api/v1/cluster/transfer", "{\"to\":\"n7\"}");
        as.call("POST", "/api/v1/cluster/members", "{\"id\":\"n8\",\"peerAddress\":\"127.0.0.1:1\"}");
    }

    private static String change(Caller as, String file) throws Exception {
        return as.json("POST", CHANGES, body(file, "v: 1\\n")).get("id").asString();
    }

    private static String body(String file, String text) {
        return "{\"message\":\"m\",\"edits\":[{\"application\":\"orders\",\"file\":\"" + file
                + "\",\"base\":0,\"text\":\"" + text + "\"}]}";
    }

    /** The administrator. */
    private record Caller(RunningNode node) {
        HttpResponse<String> call(String method, String path, String body) throws Exception {
            return node.call(method, path, node.administrator(), body);
        }

        void done(String method, String path, String body) throws Exception {
            HttpResponse<String> answer = call(method, path, body);
            assertThat(answer.statusCode())
                    .as("%s %s: %s", method, path, answer.body())
                    .isBetween(200, 299);
        }

        JsonNode json(String method, String path, String body) throws Exception {
            HttpResponse<String> answer = call(method, path, body);
            assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
            return Json.tree(Bytes.utf8(answer.body()));
        }
    }
}
