package dev.attune.testkit.bridge;

import dev.attune.api.instances.OutcomeResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.config.record.JsonFactories;
import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.text.TextFile;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.NodeOptions;
import dev.attune.testkit.internal.ServerRuntime;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A single node on free loopback ports. */
final class EmbeddedNode implements ServerRuntime.Node {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final ObjectMapper JSON = JsonFactories.mapper().build();

    private final AttuneNode node;
    private final String token;

    private EmbeddedNode(AttuneNode node, String token) {
        this.node = node;
        this.token = token;
    }

    static EmbeddedNode start(Path directory) throws IOException, InterruptedException {
        // The consensus engine identifies the members in one process by name, so each needs a unique one.
        String name =
                "test-" + Long.toUnsignedString(ThreadLocalRandom.current().nextLong(), 36);
        NodeOptions options = NodeOptions.single(new MemberId(name), directory, 0, 0);
        AttuneNode node = AttuneNode.start(options, cause -> {});
        try {
            node.ready().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            return new EmbeddedNode(node, TextFile.secret("token", Files.readAllBytes(node.tokenFile())));
        } catch (ExecutionException | TimeoutException e) {
            node.close();
            throw new IOException("the server did not start", e);
        }
    }

    @Override
    public String endpoint() {
        return "127.0.0.1:" + node.apiPort();
    }

    @Override
    public String token() {
        return token;
    }

    @Override
    public long putAcceptingAccidents(Coordinate file, Bytes text) throws IOException {
        HttpURLConnection connection = open(file, "?message=test");
        connection.setRequestMethod("PUT");
        connection.setRequestProperty(CodedWarning.ACCEPT_HEADER, "breaks-files,empty-content,flag-in-use,hides-keys");
        connection.setRequestProperty("Content-Type", "application/octet-stream");
        connection.setDoOutput(true);
        try (OutputStream body = connection.getOutputStream()) {
            body.write(text.unsafeArray());
        }
        boolean failed = connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
        try (InputStream body = failed ? connection.getErrorStream() : connection.getInputStream()) {
            JsonNode response = JSON.readTree(body);
            if (!failed) return response.path("release").asLong();
            throw new CompletionException(new AttuneException(
                    ErrorCode.valueOf(response.path("code").asString()),
                    response.path("detail").asString()));
        }
    }

    @Override
    public ServerRuntime.Progress readProgress(Coordinate file, long release) throws IOException {
        try (InputStream body = open(file, "/outcome?release=" + release).getInputStream()) {
            OutcomeResponse outcome =
                    JSON.readValue(new String(body.readAllBytes(), StandardCharsets.UTF_8), OutcomeResponse.class);
            List<String> failures = new ArrayList<>(outcome.reasons());
            for (OutcomeResponse.Key each : outcome.keys())
                if (each.effect().equals(KeyStatus.Effect.FAILED.label()))
                    failures.add(each.key() + ": " + each.detail());
            return new ServerRuntime.Progress(outcome.instances(), outcome.applied(), failures);
        }
    }

    private HttpURLConnection open(Coordinate file, String suffix) throws IOException {
        URI address = URI.create("http://" + endpoint() + "/api/v1/envs/" + encode(file.environment()) + "/apps/"
                + encode(file.application()) + "/files/" + encode(file.file()) + suffix);
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("Authorization", "Bearer " + token);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        return connection;
    }

    private static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public void close() throws IOException {
        node.close();
    }
}
