package dev.attune.services.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Which file an instance gets, and what is refused because others would lose something. */
final class FileRulesTest extends InMemoryServerFixture {

    @Test
    void overlayOfADataCentre_standsForTheDefaultFile() throws Exception {
        put("centres", "orders", "a.properties", "v=all\nw=1\n");
        putAccepting("hides-keys", file("centres", "orders", "a.properties") + "?cluster=east", "v=east\n");

        assertThat(effective("centres", "?dataCenter=east").toString())
                .contains("\"east\"")
                .doesNotContain("\"w\"");
        assertThat(effective("centres", "?dataCenter=west").toString()).contains("\"all\"");
        assertThat(effective("centres", "").toString()).contains("\"all\"");
    }

    @Test
    void promotionThatWouldUndoALaterRelease_isRefusedUnlessForced() throws Exception {
        String file = file("late", "orders", "app.yaml");
        put("late", "orders", "app.yaml", "v: 1\n");
        call("PUT", file + "/gray/canary", "{\"text\":\"v: 2\\n\",\"percent\":10}");
        put("late", "orders", "app.yaml", "v: 4\nfix: 1\n");

        HttpResponse<String> refused = call("POST", file + "/gray/canary/promote", "");

        assertThat(refused.statusCode()).isEqualTo(412);
        assertThat(refused.body())
                .contains("release 3")
                .contains("would be undone")
                .contains("set the rule again");
        assertThat(call("GET", file, "").body()).isEqualTo("v: 4\nfix: 1\n");
        call("PUT", file + "/gray/canary", "{\"text\":\"v: 2\\nfix: 1\\n\",\"percent\":10}");
        assertThat(call("POST", file + "/gray/canary/promote", "").statusCode()).isEqualTo(204);
        call("PUT", file + "/gray/other", "{\"text\":\"v: 5\\n\",\"percent\":10}");
        put("late", "orders", "app.yaml", "v: 3\n");
        assertThat(call("POST", file + "/gray/other/promote?force=true", "").statusCode())
                .isEqualTo(204);
        assertThat(call("GET", file, "").body()).isEqualTo("v: 5\n");
    }

    @Test
    void history_saysWhichReleaseIsCurrentAndWhichWentToARuleOnly() throws Exception {
        String file = file("past", "orders", "app.yaml");
        put("past", "orders", "app.yaml", "v: 1\n");
        call("PUT", file + "/gray/canary", "{\"text\":\"v: 2\\n\",\"percent\":10}");
        JsonNode during = json(call("GET", file + "/releases", ""));
        call("DELETE", file + "/gray/canary", "");
        JsonNode after = json(call("GET", file + "/releases", ""));

        assertThat(during.at("/releases/0/rule").asString()).isEqualTo("canary");
        assertThat(after.at("/current").asLong()).isEqualTo(1);
        assertThat(after.at("/releases/0/gray").asBoolean()).isTrue();
        assertThat(after.at("/releases/0").has("rule")).isFalse();
        assertThat(after.at("/releases/1/gray").asBoolean()).isFalse();
    }

    @Test
    void importedFile_isDeletedOnlyWithItsImportersOrByForce() throws Exception {
        String common = file("keep", "shared", "common.yaml");
        put("keep", "shared", "common.yaml", "a: 1\n");
        call("PUT", common + "/settings", "{\"public\":true}");
        put("keep", "orders", "app.yaml", "attune:\n  import:\n  - shared/common.yaml\n");
        put("keep", "orders", "other.yaml", "about: shared/common.yaml\n");

        HttpResponse<String> refused = call("DELETE", common, "");

        assertThat(refused.statusCode()).isEqualTo(412);
        assertThat(refused.body())
                .contains("imported by keep/orders/default/app.yaml (")
                .contains("force");
        assertThat(call("GET", common, "").statusCode()).isEqualTo(200);
        String both = "{\"message\":\"why\",\"edits\":[{\"application\":\"shared\",\"file\":\"common.yaml\",\"base\":1,"
                + "\"text\":null},{\"application\":\"orders\",\"file\":\"app.yaml\",\"base\":1,\"text\":\"b: 1\\n\"}]}";
        JsonNode change = json(call("POST", "/api/v1/envs/keep/changes", both));
        String id = "/api/v1/envs/keep/changes/" + change.path("id").asString();
        call("POST", id + "/submit", "");
        HttpResponse<String> released = call("POST", id + "/release", "");
        assertThat(released.statusCode()).as(released.body()).isEqualTo(200);

        put("keep", "orders", "base.yaml", "a: 1\n");
        put("keep", "orders", "top.yaml", "attune.import: base.yaml\n");
        assertThat(call("DELETE", file("keep", "orders", "base.yaml"), "").statusCode())
                .isEqualTo(412);
        assertThat(call("DELETE", file("keep", "orders", "base.yaml") + "?force=true", "")
                        .statusCode())
                .isEqualTo(204);
    }

    @Test
    void placeholderThatNothingHereGives_isReleasedAndNamed() throws Exception {
        put("open", "orders", "other.yaml", "host: db\n");

        HttpResponse<String> made = put(
                "open",
                "orders",
                "app.yaml",
                "a: ${host}/${A:1}\nb: ${nowhere}\nc: $${x}\nd: ${random.uuid}${spring.application.name}${DB_HOST}\n");

        assertThat(made.statusCode()).isEqualTo(201);
        assertThat(json(made).path("unresolved").toString()).isEqualTo("[\"nowhere\"]");
        JsonNode keys = effective("open", "");
        assertThat(keys.toString())
                .contains("{\"key\":\"a\",\"value\":\"db/1\",\"layer\":\"open/orders/default/app.yaml@1\"}")
                .contains(
                        "\"value\":\"${nowhere}\",\"layer\":\"open/orders/default/app.yaml@1\",\"unresolved\":[\"nowhere\"]");
    }

    private JsonNode effective(String environment, String query) throws Exception {
        return json(call("GET", "/api/v1/envs/" + environment + "/apps/orders/effective" + query, ""))
                .at("/files/0/keys");
    }

    private HttpResponse<String> put(String environment, String application, String name, String text)
            throws Exception {
        return call("PUT", file(environment, application, name), text);
    }

    private static String file(String environment, String application, String name) {
        return "/api/v1/envs/" + environment + "/apps/" + application + "/files/" + name;
    }
}
