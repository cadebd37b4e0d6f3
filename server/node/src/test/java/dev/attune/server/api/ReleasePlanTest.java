package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.http.Json;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The rollout and time that the author of a change requests, scheduled rollouts, and comments. */
@Timeout(180)
final class ReleasePlanTest extends OrdersOnNode {
    private static final String STAGED = "{\"strategy\":\"progressive\",\"stages\":[{\"count\":2,\"seconds\":0.1}]}";
    private static final String FUTURE = "2999-01-01T00:00:00Z";

    @ParameterizedTest
    @CsvSource({
        "plain,release,'',progressive",
        "empty,rollout,{},progressive",
        "repeated,rollout,{\"strategy\":\"progressive\"},progressive"
    })
    void requestedRollout_isUsed(String environment, String step, String body, String strategy) throws Exception {
        String change = submit(environment, "edit", "\"rollout\":" + STAGED);
        call("POST", change + "/approve", "");

        call("POST", change + "/" + step, body);

        assertThat(ended(environment, 1).path("strategy").asString()).isEqualTo(strategy);
    }

    @ParameterizedTest
    @CsvSource({"now,rollout", "scheduled,schedule/rollout?at=" + FUTURE})
    void approvedRollout_cannotBeReplaced(String environment, String step) throws Exception {
        String change = submit(environment, "edit", "\"rollout\":" + STAGED);
        call("POST", change + "/approve", "");

        assertThat(call("POST", change + "/" + step, "{\"strategy\":\"immediate\"}")
                        .statusCode())
                .isEqualTo(412);
    }

    @Test
    void requestedReviewers_findTheChange_andOthersMayApprove() throws Exception {
        String change = submit("asked", "edit", "\"reviewers\":[\"SRE\",\" dba \",\"dba\"]");
        String changes = "/api/v1/envs/asked/changes";

        assertThat(json(call("GET", change, "")).path("reviewers")).hasToString("[\"SRE\",\"dba\"]");
        assertThat(json(call("GET", changes + "?reviewer=sre", "")).path("changes"))
                .hasSize(1);
        assertThat(json(call("GET", changes + "?reviewer=db", "")).path("changes"))
                .isEmpty();
        assertThat(json(call("POST", change + "/approve", "")).path("state").asString())
                .isEqualTo("APPROVED");
        for (String malformed : List.of("null", "\" \"", "\"a\\nb\"", "\"a\",".repeat(20) + "\"a\""))
            assertThat(node().call("POST", changes, createToken("edit"), draft("\"reviewers\":[" + malformed + "]"))
                            .statusCode())
                    .isEqualTo(400);
    }

    @Test
    void planEditedAfterTheReview_isNotApproved() throws Exception {
        call("PUT", "/api/v1/envs/swap", "{}");
        call("PUT", "/api/v1/envs/swap/settings", "{\"approvals\":1}");
        String changes = "/api/v1/envs/swap/changes";
        String change = changes + "/"
                + json(call("POST", changes, draft("\"rollout\":" + STAGED)))
                        .path("id")
                        .asString();
        String reviewed = json(call("GET", change, "")).path("digest").asString();

        call("PUT", change, draft("\"rollout\":{\"strategy\":\"immediate\"}"));
        call("POST", change + "/submit", "");

        assertThat(node().call("POST", change + "/approve?digest=" + reviewed, createToken("approve"), "")
                        .statusCode())
                .isEqualTo(409);
    }

    @ParameterizedTest
    @CsvSource({
        "author,edit release,approve,2999,''",
        "approver,edit,approve release,2999,''",
        "neither,edit,approve,2999,release permission",
        "late,edit release,approve,2001,time passed"
    })
    void requestedTime_isScheduledOnlyWithPermissionAndInTime(
            String environment, String author, String approver, int year, String note) throws Exception {
        String change = submit(environment, author, "\"releaseAt\":\"" + year + "-01-01T00:00:00Z\"");

        JsonNode approved = json(node().call("POST", change + "/approve", createToken(approver), ""));

        assertThat(approved.path("due").asString()).isEqualTo(note.isEmpty() ? FUTURE : "");
        assertThat(approved.path("note").asString()).contains(note);
    }

    @Test
    void scheduledRollout_isDroppedWithItsSchedule_andStartsWhenDue() throws Exception {
        String change = submit("later", "edit", "\"message\":\"later\"");
        call("POST", change + "/approve", "");
        assertThat(call("POST", change + "/schedule/rollout?at=" + FUTURE, STAGED)
                        .body())
                .contains("approved with another rollout");
        call("PUT", "/api/v1/envs/later/settings", "{}");
        call("POST", change + "/schedule/rollout?at=" + FUTURE, STAGED);
        assertThat(json(call("GET", change, "")).path("scheduledRollout")).hasToString(STAGED);
        call("POST", change + "/schedule?at=" + FUTURE, "");
        assertThat(json(call("GET", change, "")).has("scheduledRollout")).isFalse();

        call("POST", change + "/schedule/rollout?at=2001-01-01T00:00:00Z", STAGED);

        await().atMost(Duration.ofMinutes(1))
                .until(() -> call("GET", change, "").body().contains("RELEASED"));
        assertThat(ended("later", 1).at("/stages/0/count").asInt()).isEqualTo(2);
    }

    @Test
    void confirmedSchedule_keepsItsRollout() throws Exception {
        String change = submit("held", "edit", "\"message\":\"held\"");
        call("POST", change + "/approve", "");
        call("PUT", "/api/v1/envs/held/settings", "{}");
        String leaver = json(call("POST", "/api/v1/tokens", "{\"name\":\"leaver\",\"role\":\"publisher\"}"))
                .get("token")
                .asString();
        node().call("POST", change + "/schedule/rollout?at=" + FUTURE, leaver, STAGED);
        call("DELETE", "/api/v1/users/leaver/access", "");

        assertThat(call("POST", change + "/schedule?at=" + FUTURE, "").statusCode())
                .isEqualTo(200);

        assertThat(json(call("GET", change, "")).path("scheduledRollout")).hasToString(STAGED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"releaseAt\":\"tomorrow\"",
                "\"rollout\":{\"strategy\":\"fast\"}",
                "\"rollout\":{\"strategy\":\"progressive\",\"guards\":\"guards: [{name: a, expr: 'avg('}]\"}"
            })
    void invalidPlan_isRefusedBeforeTheReview(String plan) throws Exception {
        assertThat(call("POST", "/api/v1/envs/invalid/changes", draft(plan)).statusCode())
                .isEqualTo(400);
    }

    @Test
    void comments_keepTheirOrder_andNeedMoreThanRead() throws Exception {
        String change = submit("talk", "edit", "\"message\":\"talk\"");

        assertThat(comment(change, "edit", "use {secret}hunter2")).isEqualTo(400);
        assertThat(comment(change, "approve", "为什么?")).isEqualTo(201);
        assertThat(comment(change, "edit", "a\\nb")).isEqualTo(201);
        assertThat(comment(change, "report", "no")).isEqualTo(403);
        assertThat(comment(change, "edit", " ")).isEqualTo(400);
        assertThat(comment(change, "edit", "x".repeat(4_001))).isEqualTo(400);

        assertThat(json(call("GET", change, "")).path("comments").findValuesAsString("text"))
                .containsExactly("为什么?", "a\nb");
    }

    private int comment(String change, String verb, String text) throws Exception {
        return node().call("POST", change + "/comments", createToken(verb), "{\"text\":\"" + text + "\"}")
                .statusCode();
    }

    private String submit(String environment, String verbs, String fields) throws Exception {
        String base = "/api/v1/envs/" + environment;
        call("PUT", base, "{}");
        call("PUT", base + "/settings", "{\"approvals\":1}");
        String author = createToken(verbs);
        HttpResponse<String> created = node().call("POST", base + "/changes", author, draft(fields));
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        String change = base + "/changes/" + json(created).path("id").asString();
        node().call("POST", change + "/submit", author, "");
        return change;
    }

    private static String draft(String fields) {
        return "{" + fields + ",\"edits\":[{\"application\":\"orders\",\"file\":\"a.yaml\",\"text\":\"v: 1\"}]}";
    }

    private String createToken(String verbs) throws Exception {
        var grant = Map.of("environment", "*", "verbs", ("read " + verbs).split(" ", -1));
        var body = Map.of("name", "t" + UUID.randomUUID(), "role", "scoped", "grants", List.of(grant));
        return json(call("POST", "/api/v1/tokens", Json.write(body).toUtf8()))
                .path("token")
                .asString();
    }
}
