package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** What happened to an application, over the API of a real node. */
@Timeout(120)
final class TimelineTest extends SharedNodeFixture {

    @Test
    void eachRelease_saysWhatItChangedAndWhatBroughtIt() throws Exception {
        callEnvs("PUT", "prod/apps/orders/files/a.yaml", "v: 1\n");
        JsonNode rollout = callEnvs(
                "POST",
                "prod/rollouts?wait=20",
                "{\"strategy\": \"immediate\", \"files\": [{\"application\": \"orders\", \"file\": \"a.yaml\","
                        + " \"set\": {\"v\": \"2\"}}]}");
        JsonNode change = callEnvs(
                "POST",
                "prod/changes",
                "{\"edits\": [{\"application\": \"orders\", \"file\": \"b.yaml\", \"base\": 0, \"text\": \"w: 1\\n\"}]}");
        String id = change.get("id").asString();
        callEnvs("POST", "prod/changes/" + id + "/submit", "");
        callEnvs("POST", "prod/changes/" + id + "/release", "");

        JsonNode entries = callEnvs("GET", "prod/apps/orders/timeline", "").get("entries");

        assertThat(entries.findValuesAsString("file")).containsExactly("b.yaml", "a.yaml", "a.yaml");
        assertThat(entries.get(0).get("change").asString()).isEqualTo(id);
        assertThat(entries.get(1).get("rollout")).isEqualTo(rollout.get("number"));
        assertThat(entries.get(1).get("keys").toString())
                .isEqualTo("[{\"key\":\"v\",\"before\":\"1\",\"after\":\"2\"}]");
        assertThat(entries.get(2).get("keys").toString()).isEqualTo("[{\"key\":\"v\",\"after\":\"1\"}]");
    }

    @Test
    void pages_haveEveryReleaseOnceNewestFirst() throws Exception {
        for (int i = 1; i <= 45; i++) callEnvs("PUT", "long/apps/orders/files/a.yaml", "v: " + i + "\n");
        callEnvs("PUT", "long/apps/orders/files/b.yaml", "w: 1\n");

        List<String> seen = new ArrayList<>();
        String before = "";
        do {
            JsonNode page = callEnvs("GET", "long/apps/orders/timeline?limit=15" + before, "");
            for (JsonNode each : page.get("entries"))
                seen.add(each.get("file").asString() + " "
                        + each.at("/keys/0/after").asString());
            before = page.get("before").isNull()
                    ? ""
                    : "&before=" + page.get("before").asString();
        } while (!before.isEmpty());

        List<String> all = new ArrayList<>(List.of("b.yaml 1"));
        for (int i = 45; i >= 1; i--) all.add("a.yaml " + i);
        assertThat(seen).isEqualTo(all);
    }

    @Test
    void forcedPromotionOfAnOldCanary_isListedOnce_whenItBecameCurrent() throws Exception {
        String file = "canary/apps/orders/files/a.yaml";
        step("PUT", file, "v: 1");
        step("PUT", file + "/gray/g", "{\"text\": \"v: 2\", \"percent\": 1}");
        for (int i = 3; i <= 203; i++) step("PUT", file, "v: " + i);
        step("POST", file + "/gray/g/promote?force=true", "");

        assertThat(listEvents("canary", 50))
                .hasSize(203)
                .startsWith("NORMAL 203>2", "NORMAL 202>203")
                .endsWith("NORMAL 1>3", "NORMAL >1");
        assertThat(callEnvs("GET", "canary/apps/orders/timeline", "").findValues("canarySince"))
                .hasSize(1);
        assertThat(listValues("canary")).endsWith("NORMAL 203", "NORMAL 2");

        step("DELETE", file, "");
        assertThat(listEvents("canary", 50)).startsWith("DELETED 2>", "NORMAL 203>2");
    }

    @Test
    void deletion_isListed_alsoAfterTheFileIsCreatedAgain() throws Exception {
        String file = "gone/apps/orders/files/a.yaml";
        step("PUT", file, "v: 1");
        step("DELETE", file, "");

        assertThat(listEvents("gone", 1)).containsExactly("DELETED 1>", "NORMAL >1");
        assertThat(listValues("gone")).containsExactly("NORMAL 1", "DELETED removed");

        step("PUT", file, "v: 1");
        step("PUT", file, "w: 1");
        assertThat(listEvents("gone", 1)).containsExactly("NORMAL 1>", "NORMAL >1", "DELETED 1>", "NORMAL >1");
        assertThat(listValues("gone")).containsExactly("NORMAL 1", "DELETED removed", "NORMAL 1", "NORMAL removed");
    }

    @Test
    void purgedRelease_isShownAsAGap() throws Exception {
        String file = "purged/apps/orders/files/a.yaml";
        for (int value : List.of(1, 2, 1)) step("PUT", file, "v: " + value);
        step("DELETE", file + "/releases/2", "");

        for (int limit : List.of(1, 50))
            assertThat(listEvents("purged", limit)).containsExactly("NORMAL >", "GAP >", "NORMAL >1");
        assertThat(listValues("purged")).containsExactly("NORMAL 1", "GAP ", "NORMAL 1");
    }

    @Test
    void keyTimeline_readsTheDeclaredFormat() throws Exception {
        String file = "declared/apps/orders/files/a.conf";
        callEnvs("PUT", "declared", "{}");
        step("PUT", file + "/settings", "{\"format\": \"properties\"}");
        step("PUT", file, "v=1");

        assertThat(callEnvs("GET", "declared/apps/orders/tune/timeline?file=a.conf&key=v", "")
                        .findValuesAsString("value"))
                .containsExactly("1");
    }

    @Test
    void abortedCreation_isNoDeletion_butADeletingRolloutIs() throws Exception {
        String files = "\"files\": [{\"application\": \"orders\", \"file\": \"a.yaml\", ";
        step(
                "POST",
                "undone/rollouts",
                "{\"strategy\": \"progressive\", \"stages\": [{\"count\": 1, \"seconds\": 3600}], " + files
                        + "\"text\": \"v: 1\"}]}");
        step("POST", "undone/rollouts/1/abort", "");
        step("GET", "undone/rollouts/1?wait=30", "");
        assertThat(listEvents("undone", 50)).noneMatch(each -> each.startsWith("DELETED"));

        step("PUT", "undone/apps/orders/files/a.yaml", "v: 2");
        step("POST", "undone/rollouts?wait=30", "{\"strategy\": \"immediate\", " + files + "\"delete\": true}]}");
        assertThat(listValues("undone")).containsExactly("ABORTED ", "NORMAL 2", "DELETED removed");
        assertThat(callEnvs("GET", "undone/apps/orders/timeline", "")
                        .at("/entries/0/rollout")
                        .asLong())
                .isEqualTo(2);
    }

    @Test
    void history_showsOnlyValuesThatWereCurrent() throws Exception {
        String file = "past/apps/orders/files/a.yaml";
        step("PUT", file, "v: 1");
        step("PUT", file, "v: 2");
        step("PUT", file + "/gray/canary", "{\"text\": \"v: 99\", \"percent\": 0}");
        step(
                "POST",
                "past/rollouts",
                "{\"strategy\": \"progressive\", \"stages\": [{\"count\": 1, \"seconds\": 3600}], \"files\":"
                        + " [{\"application\": \"orders\", \"file\": \"a.yaml\", \"text\": \"v: 64\"}]}");
        step("POST", "past/rollouts/1/abort", "");
        step("GET", "past/rollouts/1?wait=30", "");

        assertThat(listValues("past")).containsExactly("NORMAL 1", "NORMAL 2", "GRAY ", "ABORTED ");
        assertThat(callEnvs("GET", file + "/releases", "").findValuesAsString("outcome"))
                .containsExactly("aborted", "gray", "released", "released");
        assertThat(callEnvs("GET", "past/apps/orders/timeline", "").findValuesAsString("outcome"))
                .containsExactlyInAnyOrder("aborted", "gray", "released", "released");

        step("POST", file + "/gray/canary/promote", "");
        assertThat(listValues("past")).containsExactly("NORMAL 1", "NORMAL 2", "ABORTED ", "NORMAL 99");
    }

    @Test
    void stoppedWrite_hasTheSameAuthorAndOutcome_inTheHistoryAndBothTimelines() throws Exception {
        step("PUT", "stopped/apps/orders/files/a.yaml", "v: 1");
        String token = callOk("POST", "/api/v1/tokens", "{\"name\": \"ana\", \"role\": \"admin\"}")
                .get("token")
                .asString();
        String edits =
                "{\"edits\": [{\"application\": \"orders\", \"file\": \"a.yaml\", \"base\": 1, \"text\": \"v: 2\"}]}";
        String change = "stopped/changes/"
                + json(node.call("POST", "/api/v1/envs/stopped/changes", token, edits))
                        .get("id")
                        .asString();
        step("POST", change + "/submit", "");
        step(
                "POST",
                change + "/rollout",
                "{\"strategy\": \"progressive\", \"stages\": [{\"count\": 1, \"seconds\": 3600}]}");
        step("POST", "stopped/rollouts/1/abort", "");
        step("GET", "stopped/rollouts/1?wait=30", "");

        JsonNode write = callEnvs("GET", "stopped/history", "").at("/writes/0");
        JsonNode ofKey = callEnvs("GET", "stopped/apps/orders/tune/timeline?file=a.yaml&key=v", "")
                .at("/entries/1");
        JsonNode ofApplication =
                callEnvs("GET", "stopped/apps/orders/timeline?limit=2", "").get("entries");

        assertThat(write.path("author").asString()).isEqualTo("ana");
        assertThat(write.path("stopped").asBoolean()).isTrue();
        assertThat(ofKey.get("by")).isEqualTo(write.get("author"));
        assertThat(ofKey.get("outcome")).isEqualTo(write.get("outcome"));
        assertThat(ofKey.get("stopped")).isEqualTo(write.get("stopped"));
        assertThat(ofApplication.findValuesAsString("by")).containsExactly("ana", "ana");
    }

    @Test
    void writeDuringARolloutOfAnotherKey_isListedOnce_andTheRolloutWithTheReleaseThatBecameCurrent() throws Exception {
        String file = "merged/apps/orders/files/a.yaml";
        step("PUT", file, "v: 1\nw: 1\n");
        step(
                "POST",
                "merged/rollouts",
                "{\"strategy\": \"progressive\", \"stages\": [{\"count\": 1, \"seconds\": 3600}], \"files\":"
                        + " [{\"application\": \"orders\", \"file\": \"a.yaml\", \"set\": {\"w\": \"9\"}}]}");
        step("PUT", file, "v: 2\nw: 1\n");
        assertThat(listValues("merged")).containsExactly("NORMAL 1", "NORMAL 2");

        step("POST", "merged/rollouts/1/promote", "");
        step("GET", "merged/rollouts/1?wait=30", "");

        assertThat(listValues("merged")).containsExactly("NORMAL 1", "NORMAL 2");
        assertThat(listEvents("merged", 1)).containsExactly("NORMAL 1>9", "NORMAL 1>2", "NORMAL >1");
        assertThat(callEnvs("GET", "merged/apps/orders/timeline", "").at("/entries/0/release"))
                .isEqualTo(callEnvs("GET", file + "/releases", "").get("current"));
    }

    /** Sends a request, and lets its millisecond pass so that the order of events is defined. */
    private void step(String method, String path, String body) throws Exception {
        callEnvs(method, path, body);
        long now = System.currentTimeMillis();
        while (System.currentTimeMillis() == now) Thread.onSpinWait();
    }

    private List<String> listEvents(String environment, int limit) throws Exception {
        List<String> events = new ArrayList<>();
        for (String before = ""; ; ) {
            JsonNode page = callEnvs("GET", environment + "/apps/orders/timeline?limit=" + limit + before, "");
            for (JsonNode each : page.get("entries"))
                events.add(each.get("what").asString() + " "
                        + each.at("/keys/0/before").asString() + ">"
                        + each.at("/keys/0/after").asString());
            if (page.get("before").isNull()) return events;
            before = "&before=" + page.get("before").asString();
        }
    }

    private List<String> listValues(String environment) throws Exception {
        return callEnvs("GET", environment + "/apps/orders/tune/timeline?file=a.yaml&key=v", "")
                .get("entries")
                .valueStream()
                .map(each -> each.get("what").asString() + " "
                        + (each.has("removed") ? "removed" : each.path("value").asString()))
                .toList();
    }

    private JsonNode callEnvs(String method, String path, String body) throws Exception {
        return callOk(method, "/api/v1/envs/" + path, body);
    }
}
