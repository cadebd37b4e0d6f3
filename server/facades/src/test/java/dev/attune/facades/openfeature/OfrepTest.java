package dev.attune.facades.openfeature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.facades.RunningFacade;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.flags.Bucketing;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The OpenFeature Remote Evaluation Protocol, as providers see it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OfrepTest {
    private static final String ALL = "/ofrep/v1/evaluate/flags";
    private static final String USER = "{\"context\": {\"targetingKey\": \"ada\"}}";
    private static final String ORIGIN = "https://shop.example.org";
    private static final String FLAG =
            "\"state\": \"ENABLED\", \"variants\": {\"on\": 1.0, \"off\": 0}, \"defaultVariant\": \"on\"";

    private RunningFacade server;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = new RunningFacade(new OpenFeature(), directory, Map.of("origins", "HTTPS://shop.example.org:443/"));
        server.release(
                "flags",
                "flags.json",
                "{\"flags\": {\"f\": {" + FLAG + "}, \"team/g\": {" + FLAG
                        + ", \"metadata\": {\"flagSetId\": \"web\"}}}}");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private HttpResponse<String> post(String path, String body, String... headers) {
        return server.send(
                        "POST",
                        path,
                        body,
                        Stream.concat(Stream.of("X-API-Key", "reader"), Stream.of(headers))
                                .toArray(String[]::new))
                .join();
    }

    private String call(String path, String body, String... headers) {
        HttpResponse<String> response = post(path, body, headers);
        return response.statusCode() + " " + response.body();
    }

    @Test
    void flags_areEvaluated() throws Exception {
        assertThat(call(ALL + "/f", USER))
                .isEqualTo(
                        "200 {\"key\":\"f\",\"value\":1.0,\"reason\":\"STATIC\",\"variant\":\"on\",\"metadata\":{}}");
        assertThat(call(ALL + "/team/g", USER)).startsWith("200 ");
        assertThat(call(ALL + "/g", USER))
                .startsWith("404 ")
                .contains("\"errorCode\":\"FLAG_NOT_FOUND\"", "no flag g in environment prod, application flags,");
        assertThat(call(ALL + "/f", USER, "Flagd-Selector", "flagSetId=web"))
                .contains("application flags or web (selector flagSetId=web)");
        assertThat(server.call("POST", ALL + "/f", USER)).startsWith("401 ").contains("errorDetails");
    }

    @Test
    void secretOfAFlag_isDecrypted_orFailsOnlyThatFlag() {
        String secret =
                "{\"state\": \"ENABLED\", \"variants\": {\"a\": {\"apiKey\": \"{secret}k3y\"}}, \"defaultVariant\": \"a\"}";
        server.release("pay", "flags.json", "{\"flags\": {\"s\": " + secret + ", \"f\": {" + FLAG + "}}}");

        assertThat(call(ALL + "/f", USER, "Flagd-Selector", "pay")).startsWith("200 ");
        assertThat(call(ALL + "/s", USER, "Flagd-Selector", "pay"))
                .contains("\"errorCode\":\"GENERAL\"", "read-secret");
        assertThat(call(ALL, USER, "Flagd-Selector", "pay"))
                .startsWith("200 ")
                .contains("\"value\":1.0", "read-secret")
                .doesNotContain("apiKey");
        assertThat(server.send("POST", ALL + "/s", USER, "X-API-Key", "admin", "Flagd-Selector", "pay")
                        .join()
                        .body())
                .contains("{\"apiKey\":\"k3y\"}");
    }

    @Test
    void textForProvidersThatEvaluateLocally_lacksTheFlagsWithAMask() {
        String masked = FLAG.replace("1.0", "\"" + MaskedSecrets.MASK + "\"");
        FlagSet flags =
                FlagSet.parse("{\"flags\": {\"s\": {" + masked + "}, \"f\": {" + FLAG + "}}}", Bucketing.CURRENT);

        assertThat(FlagSet.parse(flags.text(), Bucketing.CURRENT).names()).containsExactly("f");
    }

    @Test
    void invalidContext_isReportedWithTheKey() {
        for (String body : new String[] {"{\"context\": 7}", "{", "[]"}) {
            assertThat(call(ALL + "/f", body)).startsWith("400 {\"key\":\"f\",\"errorCode\":\"INVALID_CONTEXT\"");
            assertThat(call(ALL, body)).startsWith("400 {\"errorCode\":\"INVALID_CONTEXT\"");
        }
    }

    @Test
    void selectors_chooseAFlagSetOrAnApplication() {
        server.release("shop", "flags.json", "{\"flags\": {\"s\": {" + FLAG + "}}}");

        assertThat(call(ALL, USER, "Flagd-Selector", "flagSetId=web"))
                .contains("\"team/g\"")
                .doesNotContain("\"f\"");
        assertThat(call(ALL, USER, "Flagd-Selector", "flagSetId="))
                .contains("\"f\"")
                .doesNotContain("team/g");
        for (String selector : new String[] {"shop", "source=shop", "flagSetId=shop"})
            assertThat(call(ALL, USER, "Flagd-Selector", selector))
                    .contains("\"s\"")
                    .doesNotContain("\"f\"");
        assertThat(call(ALL, USER, "Flagd-Selector", "team=shop"))
                .startsWith("400 ")
                .contains("flagSetId=ID");
    }

    @Test
    void entityTag_changesWhenTimeChangesAResult() {
        // The flag alternates every second, so the test does not depend on when it starts.
        server.release(
                "timed",
                "flags.json",
                "{\"flags\": {\"t\": {" + FLAG
                        + ", \"targeting\": {\"if\": [{\"%\": [{\"var\": \"$flagd.timestamp\"}, 2]}, \"on\", \"off\"]}}}}");
        String timed =
                post(ALL + "?selector=timed", USER).headers().firstValue("ETag").orElseThrow();
        String constant = post(ALL, USER).headers().firstValue("ETag").orElseThrow();

        await().atMost(Duration.ofSeconds(60))
                .until(() -> post(ALL + "?selector=timed", USER, "If-None-Match", timed)
                                .statusCode()
                        == 200);
        assertThat(call(ALL, USER, "If-None-Match", "W/" + constant)).isEqualTo("304 ");
    }

    @Test
    void listedOrigin_mayCallAndReadTheEntityTag() {
        HttpResponse<String> preflight = server.send(
                        "OPTIONS",
                        ALL,
                        "",
                        "Origin",
                        ORIGIN,
                        "Access-Control-Request-Method",
                        "POST",
                        "Access-Control-Request-Headers",
                        "x-api-key")
                .join();
        HttpHeaders allowed = post(ALL, USER, "Origin", ORIGIN).headers();
        HttpHeaders refused =
                server.send("POST", ALL, USER, "Origin", ORIGIN).join().headers();
        HttpHeaders foreign = post(ALL, USER, "Origin", ORIGIN + ".example.com").headers();

        assertThat(preflight.statusCode()).isEqualTo(204);
        assertThat(preflight.headers().firstValue("Access-Control-Allow-Headers"))
                .contains("x-api-key");
        assertThat(allowed.firstValue("Access-Control-Allow-Origin")).contains(ORIGIN);
        assertThat(allowed.firstValue("Access-Control-Expose-Headers").orElseThrow())
                .contains("ETag");
        assertThat(refused.firstValue("Access-Control-Allow-Origin")).contains(ORIGIN);
        assertThat(foreign.firstValue("Access-Control-Allow-Origin")).isEmpty();
    }

    @Test
    void invalidFlagFile_isNotReleased() {
        server.release("checked", "flags.json", "{\"flags\": [\"another format\"]}");
        server.release("checked", "flags.json", "{\"flags\": {\"c\": {" + FLAG + "}}}");

        assertThatThrownBy(() -> server.release(
                        "checked", "flags.json", "{\"flags\": {\"c\": {" + FLAG.replace("ENABLED", "disabled") + "}}}"))
                .hasMessageContaining("line 1, column 18: not a valid flagd file: /flags/c/state");
        assertThatThrownBy(() -> server.release("checked", "flags.json", "{\"flags\": [\"another format\"]}"))
                .hasMessageContaining("/flags: not an object");
        assertThat(call(ALL + "/c?selector=checked", USER)).contains("\"variant\":\"on\"");
    }
}
