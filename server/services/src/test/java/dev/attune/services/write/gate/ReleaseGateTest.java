package dev.attune.services.write.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Role;
import dev.attune.http.Json;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.write.InMemoryServerFixture;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Every way to give instances a new value, against every rule of an environment. */
final class ReleaseGateTest extends InMemoryServerFixture {
    private static final String APP = "/apps/orders";
    private static final String FILE = APP + "/files/app.yaml";
    private static final String ROLLOUT = "{\"files\": [{\"application\": \"orders\", \"file\": \"app.yaml\", %s}]}";
    private static final String EDITS =
            "{\"edits\": [{\"application\": \"orders\", \"file\": \"app.yaml\", \"base\": 2, \"text\": \"size: %s\"}]}";

    /** Each gives an instance the value 99. Release 3 has that value and belongs to a gray rule for nobody. */
    private static final List<Call> WRITES = List.of(
            new Call("PUT", FILE, "size: 99\n"),
            new Call("PUT", FILE + "/keys/size", "99"),
            new Call("PUT", FILE + "/gray/all", "{\"text\": \"size: 99\", \"percent\": 100}"),
            new Call("PUT", FILE + "/gray/canary", "{\"percent\": 100}"),
            new Call("POST", FILE + "/gray/canary/promote", ""),
            new Call("POST", FILE + "/rollback?to=3", ""));

    private final AtomicInteger environments = new AtomicInteger();

    private record Call(String method, String path, String body) {}

    @Test
    void settingsOfANewFile_areProtectedWhileItsChangeIsSubmitted() throws Exception {
        String env = prepare();
        String settings = APP + "/files/n.yaml/settings";
        callOk("PUT", env + APP + "/files/s.json", "{}");
        impose(env, "approved");
        String edits = "{\"edits\": [{\"application\": \"orders\", \"file\": \"n.yaml\", \"text\": \"v: 5\"}]}";
        String change =
                "/changes/" + callOk("POST", env + "/changes", edits).path("id").asString();
        String schema = "{\"schema\": \"s.json\"%s}";
        Call asText = new Call("PUT", settings, "{\"format\": \"text\"}");
        callOk("PUT", env + settings, schema.formatted(""));
        callOk("POST", env + change + "/submit", "");

        for (String body : List.of(
                "{}", schema.formatted(", \"public\": true"), schema.formatted(", \"tags\": [\"nacos.type=text\"]")))
            assertThat(send(env, new Call("PUT", settings, body)).body())
                    .as(body)
                    .contains("requires approvals");
        assertThat(send(env, new Call("PUT", settings, schema.formatted(", \"owner\": \"ada\"")))
                        .statusCode())
                .isEqualTo(200);
        assertThat(send(env, new Call("PUT", APP + "/files/other.yaml/settings", asText.body))
                        .statusCode())
                .isEqualTo(200);

        callOk("PUT", env + settings, "{}");
        assertThat(send(env, new Call("POST", change + "/approve", "")).body()).containsIgnoringCase("\"approved\"");
        assertThat(send(env, asText).body()).contains("requires approvals");

        callOk("POST", env + change + "/reopen", "");
        assertThat(send(env, asText).statusCode()).isEqualTo(200);
    }

    @Test
    void schema_coversImportedKeys_whicheverFileChanges() throws Exception {
        String env = prepare();
        String own = APP + "/files/own.yaml";
        String shared = "/apps/common/files/c.properties";
        String importing = "attune:\n  import: common/c.properties\n";
        callOk("PUT", env + shared, "pool.max=1\nunlisted=1");
        callOk("PUT", env + shared + "/settings", "{\"public\": true}");
        callOk("PUT", env + own, importing);
        callOk("PUT", env + APP + "/files/s.json", """
                {"additionalProperties": false, "required": ["pool"],
                 "properties": {"attune": {}, "pool": {"properties": {"max": {"type": "integer", "maximum": 10}}}}}""");
        callOk("PUT", env + own + "/settings", "{\"schema\": \"s.json\"}");
        String tooHigh = "{\"application\": \"common\", \"file\": \"c.properties\", \"text\": \"pool.max=99\"}";
        String override = "{\"application\": \"orders\", \"file\": \"own.yaml\", \"set\": {\"pool.max\": \"5\"}}";

        for (Call write : List.of(
                new Call("PUT", shared, "pool.max=99"),
                new Call("PUT", shared, "other=1"),
                new Call("PUT", shared + "?cluster=east", "pool.max=99"),
                new Call("PUT", shared + "/gray/g", "{\"text\": \"pool.max=99\"}"),
                new Call("POST", "/rollouts", "{\"files\": [" + tooHigh + "]}")))
            assertThat(send(env, write).body()).as("%s", write).contains("own.yaml does not match its schema");
        callOk("PUT", env + shared, "pool.max=2\nunlisted=2");
        callOk("PUT", env + own, importing + "# the required key is imported\n");
        callOk("POST", env + "/rollouts?wait=60", "{\"files\": [" + tooHigh + ", " + override + "]}");
        assertThat(send(env, new Call("PUT", own, importing)).body()).contains("/pool/max", "10");

        callOk("PUT", env + shared, "pool.max=3");
        callOk("PUT", env + shared + "/gray/g", "{\"text\": \"pool.max=99\"}");
        assertThat(send(env, new Call("PUT", own, importing)).body()).contains("/pool/max", "with canary rule g");
    }

    @Test
    void withoutRules_everyWriteReachesInstances() throws Exception {
        for (Call write : WRITES) {
            String env = prepare();
            send(env, write);
            assertThat(value(env)).as("%s", write).isEqualTo("99");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"approved", "frozen", "schema", "policy"})
    void rule_stopsEveryWrite_butNotTheWayBack(String rule) throws Exception {
        String env = prepare();
        impose(env, rule);
        List<Call> writes = new ArrayList<>(WRITES);
        // A rollout is what a rollout policy asks for.
        if (!rule.equals("policy"))
            for (String what : List.of("\"release\": 3", "\"text\": \"size: 99\"", "\"set\": {\"size\": \"99\"}"))
                writes.add(new Call("POST", "/rollouts", ROLLOUT.formatted(what)));

        for (Call write : writes) {
            HttpResponse<String> response = send(env, write);
            assertThat(response.statusCode()).as("%s", write).isIn(400, 412);
            assertThat(response.body()).as("%s", write).contains(rule);
            assertThat(value(env)).as("%s", write).isEqualTo("2");
        }
        assertThat(send(env, new Call("PUT", FILE + "/gray/canary", "{\"percent\": 0}"))
                        .statusCode())
                .isEqualTo(204);
        assertThat(send(env, new Call("DELETE", FILE + "/gray/canary", "")).statusCode())
                .isEqualTo(204);
        assertThat(send(env, new Call("POST", FILE + "/rollback?to=3", "")).body())
                .contains("never current");
        send(env, new Call("POST", FILE + "/rollback?to=1", ""));
        assertThat(value(env)).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"approved", "frozen"})
    void schemaAndPublicFlag_areProtectedFromPublishers(String rule) throws Exception {
        String env = prepare();
        impose(env, "schema");
        impose(env, rule);
        String settings = FILE + "/settings";

        assertThat(send(env, new Call("PUT", settings, "{}")).statusCode()).isEqualTo(412);
        assertThat(send(env, new Call("PUT", settings, "{\"schema\": \"s.schema.json\", \"public\": true}"))
                        .statusCode())
                .isEqualTo(412);
        assertThat(send(env, new Call("PUT", settings, "{\"schema\": \"s.schema.json\", \"owner\": \"ada\"}"))
                        .statusCode())
                .isEqualTo(200);
        callOk("PUT", env + settings, "{}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"approved", "frozen"})
    void tagsThatChangeWhatClientsGet_areProtectedFromPublishers(String rule) throws Exception {
        String env = prepare();
        String ignored = "nacos.dataId=other";
        String alias = "nacos.dataId=app";
        assertThat(putTags(env, FILE, ignored, alias)).isEqualTo(200);
        impose(env, rule);

        assertThat(putTags(env, FILE)).isEqualTo(412);
        assertThat(putTags(env, FILE, alias, ignored)).isEqualTo(412);
        assertThat(putTags(env, FILE, alias, "nacos.dataId+2=x")).isEqualTo(412);
        assertThat(putTags(env, FILE, alias, "nacos.type=json")).isEqualTo(412);
        assertThat(putTags(env, APP + "/files/app.json", alias)).isEqualTo(412);
        assertThat(putTags(env, APP + "/files/new", "nacos.type=json")).isEqualTo(200);
        assertThat(putTags(env, FILE, "team", "nacos.desc=x", "apollo.comment.default=x", alias))
                .isEqualTo(200);
        callOk("PUT", env + FILE + "/settings", "{}");
    }

    private int putTags(String env, String file, String... tags) throws Exception {
        String body = Json.write(Map.of("tags", List.of(tags))).toUtf8();
        return send(env, new Call("PUT", file + "/settings", body)).statusCode();
    }

    @ParameterizedTest
    @ValueSource(strings = {"approved", "frozen"})
    void unreleasedFile_cannotTakeTheNameOfAPublicFile(String rule) throws Exception {
        String env = prepare();
        String older = "/apps/other/files/App.yaml/settings";
        String shared = "{\"public\": true}";
        callOk("PUT", env + older, "{\"owner\": \"ada\"}");
        callOk("PUT", env + FILE + "/settings", shared);
        impose(env, rule);

        assertThat(send(env, new Call("PUT", older, shared)).statusCode()).isEqualTo(412);
        for (String body : List.of(shared, "{}"))
            assertThat(send(env, new Call("PUT", APP + "/files/new.yaml/settings", body))
                            .statusCode())
                    .isEqualTo(200);
    }

    @Test
    void removingARule_doesNotExposeALaterRuleDuringAFreeze() throws Exception {
        String env = prepare();
        callOk("PUT", env + FILE + "/gray/canary", "{\"percent\": 100}");
        callOk("PUT", env + FILE + "/gray/hidden", "{\"text\": \"size: 77\", \"position\": 1}");
        impose(env, "frozen");

        for (Call write : List.of(
                new Call("DELETE", FILE + "/gray/canary", ""),
                new Call("PUT", FILE + "/gray/canary", "{\"percent\": 0}"))) {
            assertThat(send(env, write).body()).contains("rule hidden", "frozen");
            assertThat(value(env)).isEqualTo("99");
        }
        send(env, new Call("DELETE", FILE + "/gray/hidden", ""));
        send(env, new Call("DELETE", FILE + "/gray/canary", ""));
        assertThat(value(env)).isEqualTo("2");
    }

    @Test
    void rollback_restoresADeletedFileWithoutApproval() throws Exception {
        String env = prepare();
        callOk("DELETE", env + FILE + "/gray/canary", "");
        callOk("DELETE", env + FILE, "");
        impose(env, "approved");

        assertThat(call("POST", env + FILE + "/rollback?to=1", "").body())
                .contains("undoes more than the last release");
        send(env, new Call("POST", FILE + "/rollback?to=2", ""));

        assertThat(value(env)).isEqualTo("2");
    }

    @Test
    void approval_isRefusedWhenTheContentIsNotWhatWasReviewed() throws Exception {
        String env = prepare();
        impose(env, "approved");
        String change = createChange(env);
        send(env, new Call("POST", change + "/submit", ""));
        String reviewed = callOk("GET", env + change, "").path("digest").asString();

        send(env, new Call("POST", change + "/reopen", ""));
        send(env, new Call("PUT", change, EDITS.formatted(500)));
        send(env, new Call("POST", change + "/submit", ""));

        String approve = env + change + "/approve?digest=";
        assertThat(call("POST", approve + reviewed, "").statusCode()).isEqualTo(409);
        JsonNode edited = callOk("GET", env + change, "");
        assertThat(edited.path("approvers")).isEmpty();
        callOk("POST", approve + edited.path("digest").asString(), "");
        callOk("POST", env + change + "/release", "");
        assertThat(value(env)).isEqualTo("500");
        assertThat(audit(env))
                .contains("file.approve " + name(env) + "/orders/default/app.yaml")
                .contains("file.change " + name(env) + "/orders/default/app.yaml release 4");
    }

    @Test
    void approvalWithoutDigest_isBoundToWhatTheApproverLastRead() throws Exception {
        String env = prepare();
        impose(env, "approved");
        String change = createChange(env);
        callOk("GET", env + change, "");
        send(env, new Call("PUT", change, EDITS.formatted(500)));
        send(env, new Call("POST", change + "/submit", ""));

        assertThat(approve(env, change)).isEqualTo(409);
        assertThat(approve(env, change)).isEqualTo(409);
        callOk("GET", env + change, "");
        assertThat(approve(env, change)).isEqualTo(200);
    }

    @Test
    void approvalWithoutDigestOrRead_isBoundToTheFirstSubmission() throws Exception {
        String env = prepare();
        impose(env, "approved");
        String change = createChange(env);
        send(env, new Call("PUT", change, EDITS.formatted(6)));
        send(env, new Call("POST", change + "/submit", ""));
        assertThat(approve(env, change)).isEqualTo(200);

        for (int round = 0; round < 2; round++) {
            send(env, new Call("POST", change + "/reopen", ""));
            send(env, new Call("PUT", change, EDITS.formatted(500)));
            send(env, new Call("POST", change + "/submit", ""));
            assertThat(approve(env, change)).isEqualTo(409);
        }
        callOk("GET", env + change, "");
        assertThat(approve(env, change)).isEqualTo(200);
    }

    private String createChange(String env) throws Exception {
        return "/changes/"
                + json(send(env, new Call("POST", "/changes", EDITS.formatted(5))))
                        .path("id")
                        .asString();
    }

    private int approve(String env, String change) throws Exception {
        return call("POST", env + change + "/approve", "").statusCode();
    }

    @Test
    void rollback_toAnAbortedRelease_needsApproval_butNotToAPromotedOne() throws Exception {
        String env = prepare();
        String rollout = "{\"strategy\": \"progressive\", \"stages\": [{\"count\": 1, \"seconds\": 3600}], \"files\":"
                + " [{\"application\": \"orders\", \"file\": \"app.yaml\", \"text\": \"size: 64\"}]}";
        callOk("POST", env + "/rollouts", rollout);
        callOk("POST", env + "/rollouts/1/abort", "");
        assertThat(callOk("GET", env + "/rollouts/1?wait=30", "").path("ended").asBoolean())
                .isTrue();
        assertThat(value(env)).isEqualTo("2");
        assertThat(audit(env)).contains("file.rollout " + name(env) + "/orders/default/app.yaml release 4");
        callOk("POST", env + FILE + "/gray/canary/promote", "");

        impose(env, "approved");
        assertThat(send(env, new Call("POST", FILE + "/rollback?to=4", "")).statusCode())
                .isEqualTo(412);
        callOk("POST", env + FILE + "/rollback?to=2", "");
        callOk("POST", env + FILE + "/rollback?to=3", "");
        assertThat(value(env)).isEqualTo("99");
    }

    @ParameterizedTest
    @ValueSource(strings = {"approved", "frozen"})
    void emergency_passesWithPermissionAndReason_andOthersCannotUndoIt(String rule) throws Exception {
        String env = prepare();
        impose(env, rule);
        String emergency = FILE + "?emergency=true";

        assertThat(send(env, new Call("PUT", emergency + "&message=outage", "size: 5"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(call("PUT", env + emergency, "size: 5").body()).contains("needs a reason");
        callOk("PUT", env + emergency + "&message=outage", "size: 5");
        assertThat(audit(env)).contains("file.emergency " + name(env) + "/orders/default/app.yaml");

        assertThat(send(env, new Call("POST", FILE + "/rollback?to=2", "")).body())
                .contains("somebody else's undo or emergency release", rule);
        assertThat(value(env)).isEqualTo("5");
        callOk("POST", env + FILE + "/rollback?to=2", "");
        assertThat(value(env)).isEqualTo("2");
    }

    private List<String> audit(String env) {
        return new AuditTrail(new KeyspaceClient(keyspace), new Audit(Clock.systemUTC()))
                        .list(
                                Callers.administrator("ada"),
                                new AuditTrail.Criteria("", name(env) + "/orders", 0, Long.MAX_VALUE),
                                0,
                                50)
                        .links()
                        .stream()
                        .map(link ->
                                link.record().action() + " " + link.record().target())
                        .toList();
    }

    private static String name(String env) {
        return env.substring(env.lastIndexOf('/') + 1);
    }

    private String prepare() throws Exception {
        String env = "/api/v1/envs/e" + environments.incrementAndGet();
        callOk("PUT", env + FILE, "size: 1\n");
        callOk("PUT", env + FILE, "size: 2\n");
        callOk("PUT", env + FILE + "/gray/canary", "{\"text\": \"size: 99\", \"percent\": 0}");
        return env;
    }

    private void impose(String env, String rule) throws Exception {
        switch (rule) {
            case "approved" -> callOk("PUT", env + "/settings", "{\"approvals\": 1}");
            case "frozen" -> {
                var freeze = Map.of("from", "2020-01-01T00:00:00Z", "to", "2999-01-01T00:00:00Z");
                callOk(
                        "PUT",
                        env + "/settings",
                        Json.write(Map.of("freezes", List.of(freeze))).toUtf8());
            }
            case "schema" -> {
                callOk("PUT", env + APP + "/files/s.schema.json", "{\"properties\": {\"size\": {\"maximum\": 10}}}");
                callOk("PUT", env + FILE + "/settings", "{\"schema\": \"s.schema.json\"}");
            }
            default ->
                callOk(
                        "PUT",
                        env + APP + "/files/careful.policy",
                        "kind: RolloutPolicy\nmetadata: {name: careful, app: orders}\nspec: {match: {keys: [size]}, stages: [1, 100%]}\n");
        }
    }

    @Test
    void rolloutPolicy_coversOverlaysProfilesImportsAndPlaceholders() throws Exception {
        String env = prepare();
        String shared = "/apps/shared/files/common.properties";
        String user = APP + "/files/user.properties";
        callOk("PUT", env + shared, "size=1\n");
        callOk("PUT", env + shared + "/settings", "{\"public\": true}");
        callOk("PUT", env + user, "attune.import=shared/common.properties\n");
        callOk("PUT", env + APP + "/files/derived.properties", "size=${base}\n");
        callOk("PUT", env + APP + "/files/base.properties", "base=1\n");
        putAccepting("breaks-files", env + shared + "/settings", "{}");
        impose(env, "policy");

        for (Call write : List.of(
                new Call("PUT", FILE + "?cluster=east", "size: 99\n"),
                new Call("PUT", FILE, "size: 2\n---\nspring.config.activate.on-profile: prod\nsize: 99\n"),
                new Call("PUT", shared, "size=99\n"),
                new Call("PUT", shared + "?cluster=east", "size=99\n"),
                new Call("PUT", user, "attune.import=app.yaml\n"),
                new Call("PUT", APP + "/files/base.properties/keys/base", "99"),
                new Call("DELETE", APP + "/files/base.properties", "")))
            assertThat(send(env, write).body()).as("%s", write).contains("rollout policy careful");

        callOk("PUT", env + FILE + "?cluster=east", "size: 2\nother: 99\n");
        callOk("PUT", env + shared, "size=1\nother=99\n");
    }

    private String value(String env) throws Exception {
        return callOk("GET", env + APP + "/effective?instance=i1", "")
                .findValue("value")
                .asString();
    }

    private HttpResponse<String> send(String env, Call call) throws Exception {
        return callAs(Role.PUBLISHER, call.method, env + call.path, call.body);
    }
}
