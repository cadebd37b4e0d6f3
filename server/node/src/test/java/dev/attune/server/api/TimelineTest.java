package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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
        String id = change.get("id").asText();
        callEnvs("POST", "prod/changes/" + id + "/submit", "");
        callEnvs("POST", "prod/changes/" + id + "/release", "");

        JsonNode entries = callEnvs("GET", "prod/apps/orders/timeline", "").get("entries");

        assertThat(entries.findValuesAsText("file")).containsExactly("b.yaml", "a.yaml", "a.yaml");
        assertThat(entries.get(0).get("change").asText()).isEqualTo(id);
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
                seen.add(each.get("file").asText() + " "
                        + each.at("/keys/0/after").asText());
            before = page.get("before").isNull()
                    ? ""
                    : "&before=" + page.get("before").asText();
        } while (!before.isEmpty());

        List<String> all = new ArrayList<>(List.of("b.yaml 1"));
        for (int i = 45; i >= 1; i--) all.add("a.yaml " + i);
        assertThat(seen).isEqualTo(all);
    }

    private JsonNode callEnvs(String method, String path, String body) throws Exception {
        return callOk(method, "/api/v1/envs/" + path, body);
    }
}
