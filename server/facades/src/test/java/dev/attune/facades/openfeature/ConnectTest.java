package dev.attune.facades.openfeature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.facades.RunningFacade;
import dev.attune.facades.openfeature.wire.ResolveRequest;
import dev.attune.facades.openfeature.wire.StringResponse;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.memory.MemoryPool;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** flagd's evaluation service over the Connect protocol and HTTP/1.1, as its Go and web providers call it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ConnectTest {
    private static final String FLAGS = """
            {"flags": {
              "colour": {"state": "ENABLED", "variants": {"red": "#f00"}, "defaultVariant": "red"},
              "broken": {"state": "ENABLED", "variants": {"red": "#f00"}, "targeting": {"$ref": "loop"}}},
             "$evaluators": {"loop": {"!": {"$ref": "loop"}}}}
            """;
    private static final byte[] EMPTY_ENVELOPE = {0, 0, 0, 0, 2, '{', '}'};

    private RunningFacade server;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = new RunningFacade(new OpenFeature(), directory);
        server.release("flags", "flags.json", FLAGS);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private HttpResponse<InputStream> post(String method, String type, byte[] body, String token, String selector)
            throws Exception {
        return RestClient.ofPort(server.port(-3))
                .withHeaders("Content-Type", type, "X-API-Key", token, "Flagd-Selector", selector)
                .send(
                        "POST",
                        "/flagd.evaluation.v1.Service/" + method,
                        body,
                        HttpResponse.BodyHandlers.ofInputStream());
    }

    private String call(String method, String flag, String token) throws Exception {
        byte[] request = ("{\"flagKey\": \"" + flag + "\"}").getBytes(StandardCharsets.UTF_8);
        HttpResponse<InputStream> response = post(method, "application/json", request, token, "flags");
        try (InputStream body = response.body()) {
            return response.statusCode() + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private DataInputStream openStream(String token, String selector) throws Exception {
        return new DataInputStream(post("EventStream", "application/connect+json", EMPTY_ENVELOPE, token, selector)
                .body());
    }

    private static String readFrame(DataInputStream stream) throws IOException {
        String frame =
                stream.readByte() + " " + new String(stream.readNBytes(stream.readInt()), StandardCharsets.UTF_8);
        return frame.contains("keep_alive") ? readFrame(stream) : frame;
    }

    @Test
    void unaryCalls_takeJsonAndProtobuf() throws Exception {
        byte[] request =
                ResolveRequest.newBuilder().setFlagKey("colour").build().toByteArray();
        try (InputStream body = post("ResolveString", "application/proto", request, "reader", "flags")
                .body()) {
            assertThat(StringResponse.parseFrom(body).getValue()).isEqualTo("#f00");
        }
        assertThat(call("ResolveString", "colour", "reader"))
                .isEqualTo("200 {\"value\":\"#f00\",\"reason\":\"STATIC\",\"variant\":\"red\",\"metadata\":{}}");
    }

    @Test
    void failures_haveFlagdsCodes() throws Exception {
        assertThat(call("ResolveString", "absent", "reader")).startsWith("404 {\"code\":\"not_found\"");
        assertThat(call("ResolveInt", "colour", "reader")).startsWith("400 {\"code\":\"invalid_argument\"");
        assertThat(call("ResolveString", "broken", "reader")).startsWith("500 {\"code\":\"data_loss\"");
        assertThat(call("ResolveString", "colour", "guessed")).startsWith("401 {\"code\":\"unauthenticated\"");
        assertThat(call("ResolveDate", "colour", "reader")).startsWith("404 {\"code\":\"unimplemented\"");
        try (DataInputStream stream = openStream("guessed", "flags")) {
            assertThat(readFrame(stream)).startsWith("2 {\"error\":{\"code\":\"unauthenticated\"");
        }
    }

    @Test
    void eventStream_reportsTheFirstFileOfAFlagSet() throws Exception {
        try (DataInputStream stream = openStream("reader", "flagSetId=later")) {
            assertThat(readFrame(stream)).isEqualTo("0 {\"type\":\"provider_ready\"}");

            server.release("later", "flags.json", FLAGS);

            assertThat(readFrame(stream)).contains("configuration_change", "\"colour\":{\"type\":\"write\"}");
        }
    }

    @Test
    void longSelector_isRefused() throws Exception {
        try (DataInputStream stream = openStream("reader", "flagSetId=" + "x".repeat(247))) {
            assertThat(readFrame(stream)).contains("invalid_argument", "256 characters");
        }
    }

    @Test
    void largeEvent_waitsForTheResponsesShare() throws Exception {
        String prefix = "x".repeat(1_000);
        String flags = IntStream.range(0, 20)
                .mapToObj(i -> "\"" + prefix + i + "\": {}")
                .collect(Collectors.joining(",", "{\"flags\": {", "}}"));
        MemoryPool responses = server.streams.memory().responses();
        try (DataInputStream stream = openStream("reader", "large")) {
            assertThat(readFrame(stream)).contains("provider_ready");
            Runnable free = RunningFacade.fill(responses);
            try {
                server.release("large", "flags.json", flags);
                await().atMost(Duration.ofMinutes(1)).until(responses::hasWaiters);
            } finally {
                free.run();
            }

            assertThat(readFrame(stream)).contains(prefix + 19);
        }
    }

    @Test
    void contextThatExpandsTooMuch_isRefused() throws Exception {
        String request = "{\"context\": {\"a\": [" + "{},".repeat(30_000) + "{}]}}";

        assertThat(server.call("POST", "/ofrep/v1/evaluate/flags", request, "X-API-Key", "reader"))
                .contains("when parsed");
        try (InputStream body = post(
                        "ResolveAll", "application/json", request.getBytes(StandardCharsets.UTF_8), "reader", "flags")
                .body()) {
            assertThat(body).asString(StandardCharsets.UTF_8).contains("when parsed");
        }
    }
}
