package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.http.Json;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Changes over the API of a real node. */
@Timeout(120)
final class ChangesTest extends SharedNodeFixture {

    @SuppressWarnings("NullAway.Init")
    private String author;

    @SuppressWarnings("NullAway.Init")
    private String approver;

    @BeforeAll
    void start() throws Exception {
        author = node.token("publisher");
        approver = node.administrator();
    }

    @Test
    void severalFiles_areReleasedAndRolledBackAtOneRevision() throws Exception {
        put("one", "a.yaml", "v: 1\n");
        String id = created("one", edit("a.yaml", 1, "v: 2\n"), edit("b.yaml", 0, "w: ${orders/a.yaml#v}\n"));
        step("one", id, "submit", author);

        HttpResponse<String> released = step("one", id, "release", author);

        assertThat(released.statusCode()).as(released.body()).isEqualTo(200);
        assertThat(json(released).get("state").asString()).isEqualTo("RELEASED");
        assertThat(read("one", "a.yaml")).isEqualTo("v: 2\n");
        assertThat(revision("one", "a.yaml")).isEqualTo(revision("one", "b.yaml"));
        JsonNode effective = json(node.call("GET", "/api/v1/envs/one/apps/orders/effective", author, ""));
        assertThat(effective.toString()).contains("{\"key\":\"w\",\"value\":\"2\"");

        HttpResponse<String> undone = step("one", id, "rollback", author);

        assertThat(undone.statusCode()).as(undone.body()).isEqualTo(200);
        assertThat(read("one", "a.yaml")).isEqualTo("v: 1\n");
        assertThat(node.call("GET", file("one", "b.yaml"), author, "").statusCode())
                .isEqualTo(404);
        assertThat(step("one", id, "rollback", author).statusCode()).isEqualTo(409);
    }

    @Test
    void changes_comeByStateAndPageNewestFirst() throws Exception {
        String first = created("paged", edit("a.yaml", 0, "v: 1\n"));
        String second = created("paged", edit("b.yaml", 0, "v: 1\n"));
        String third = created("paged", edit("c.yaml", 0, "v: 1\n"));
        step("paged", second, "submit", author);

        JsonNode page = json(node.call("GET", "/api/v1/envs/paged/changes?state=draft&limit=1", author, ""));
        String next = "/api/v1/envs/paged/changes?state=DRAFT,REJECTED&before="
                + page.get("before").asString();
        JsonNode last = json(node.call("GET", next, author, ""));

        assertThat(page.findValuesAsString("id")).containsExactly(third);
        assertThat(last.findValuesAsString("id")).containsExactly(first);
        assertThat(last.get("before").isNull()).isTrue();
        assertThat(node.call("GET", "/api/v1/envs/paged/changes?state=new", author, "")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void editedDraft_hasItsNewTextsAndNoneOfTheOld() throws Exception {
        String id = created("edited", edit("a.yaml", 0, "v: 1\n"), edit("b.yaml", 0, "v: 1\n"));
        ObjectNode body = Json.object().put("message", "second thoughts");
        body.putArray("edits").add(edit("c.yaml", 0, "v: 3\n"));

        HttpResponse<String> edited = node.call(
                "PUT",
                "/api/v1/envs/edited/changes/" + id,
                author,
                Json.write(body).toUtf8());

        assertThat(edited.statusCode()).as(edited.body()).isEqualTo(200);
        step("edited", id, "submit", author);
        assertThat(step("edited", id, "release", author).statusCode()).isEqualTo(200);
        assertThat(read("edited", "c.yaml")).isEqualTo("v: 3\n");
        assertThat(node.call("GET", file("edited", "a.yaml"), author, "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void changeOnAnOldBase_isRefusedAndLosesNobodysUpdate() throws Exception {
        put("base", "a.yaml", "v: 1\n");
        put("base", "b.yaml", "v: 1\n");
        String id = created("base", edit("a.yaml", 1, "v: 2\n"), edit("b.yaml", 1, "v: 2\n"));
        step("base", id, "submit", author);
        put("base", "b.yaml", "v: 7\n");

        HttpResponse<String> refused = step("base", id, "release", author);

        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.body()).contains("b.yaml").contains("base release: 1 (current: 2)");
        assertThat(read("base", "a.yaml")).isEqualTo("v: 1\n");
    }

    @Test
    void environmentThatAsksForApproval_takesItFromSomebodyElseOnly() throws Exception {
        node.call("PUT", "/api/v1/envs/strict", node.administrator(), "{}");
        node.call("PUT", "/api/v1/envs/strict/settings", approver, "{\"approvals\":1}");
        assertThat(node.call("PUT", file("strict", "a.yaml"), author, "v: 1\n").statusCode())
                .isEqualTo(412);
        String id = created("strict", edit("a.yaml", 0, "v: 1\n"));

        assertThat(json(step("strict", id, "submit", author)).get("state").asString())
                .isEqualTo("REVIEW");
        assertThat(step("strict", id, "approve", author).statusCode()).isEqualTo(403);
        assertThat(step("strict", id, "release", author).statusCode()).isEqualTo(412);
        assertThat(json(step("strict", id, "approve", approver)).get("state").asString())
                .isEqualTo("APPROVED");
        assertThat(step("strict", id, "release", author).statusCode()).isEqualTo(200);
        assertThat(read("strict", "a.yaml")).isEqualTo("v: 1\n");
    }

    @Test
    void textThatCannotBeReleased_isRefusedWhenTheDraftIsSaved() throws Exception {
        HttpResponse<String> refused = node.call(
                "POST",
                "/api/v1/envs/bad/changes",
                author,
                body(edit("ok.yaml", 0, "a: 1\n"), edit("a.yaml", 0, "a: 1\na: 2\n")));

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("bad/orders/default/a.yaml: line 2, column 1");
    }

    @Test
    void scheduledChange_isReleasedWhenItIsDue() throws Exception {
        String id = created("later", edit("a.yaml", 0, "v: 1\n"));
        step("later", id, "submit", author);
        AtomicReference<Instant> due = new AtomicReference<>(Instant.MAX);

        // A request that arrives after its due time is refused, and is sent again with a later one.
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            due.set(Instant.now().plusMillis(2_500).truncatedTo(ChronoUnit.MILLIS));
            assertThat(step("later", id, "schedule?at=" + due.get(), author).statusCode())
                    .isEqualTo(200);
        });

        await().atMost(Duration.ofSeconds(30))
                .until(() ->
                        node.call("GET", file("later", "a.yaml"), author, "").statusCode() == 200);
        assertThat(Instant.now()).as("not released before it was due").isAfterOrEqualTo(due.get());
        assertThat(json(node.call("GET", "/api/v1/envs/later/changes/" + id, author, ""))
                        .get("state")
                        .asString())
                .isEqualTo("RELEASED");
    }

    private void put(String environment, String name, String text) throws Exception {
        assertThat(node.call("PUT", file(environment, name), author, text).statusCode())
                .isEqualTo(201);
    }

    private String created(String environment, ObjectNode... edits) throws Exception {
        HttpResponse<String> made = node.call("POST", "/api/v1/envs/" + environment + "/changes", author, body(edits));
        assertThat(made.statusCode()).as(made.body()).isEqualTo(201);
        return json(made).get("id").asString();
    }

    private static String body(ObjectNode... edits) {
        ObjectNode body = Json.object().put("message", "why");
        ArrayNode all = body.putArray("edits");
        for (ObjectNode each : edits) all.add(each);
        return Json.write(body).toUtf8();
    }

    private static ObjectNode edit(String name, long base, @Nullable String text) {
        return Json.object()
                .put("application", "orders")
                .put("file", name)
                .put("base", base)
                .put("text", text);
    }

    private HttpResponse<String> step(String environment, String id, String step, String token) throws Exception {
        return node.call("POST", "/api/v1/envs/" + environment + "/changes/" + id + "/" + step, token, "");
    }

    private String read(String environment, String name) throws Exception {
        return node.call("GET", file(environment, name), author, "").body();
    }

    private long revision(String environment, String name) throws Exception {
        JsonNode files = json(node.call("GET", "/api/v1/envs/" + environment + "/apps/orders/files", author, ""));
        for (JsonNode each : files.get("files"))
            if (each.get("file").asString().equals(name))
                return each.get("revision").asLong();
        throw new AssertionError("no file " + name);
    }

    private static String file(String environment, String name) {
        return "/api/v1/envs/" + environment + "/apps/orders/files/" + name;
    }
}
