package dev.attune.server;

import dev.attune.model.text.TextFile;
import dev.attune.server.node.AttuneNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.concurrent.TimeoutException;

/** Runs the first operations of a typical server once, so that the CDS archive contains their classes. */
final class CdsWarmup {
    private CdsWarmup() {}

    static void run(AttuneNode node) throws IOException, InterruptedException, TimeoutException {
        String token = TextFile.secret("token", Files.readAllBytes(node.tokenFile()));
        String api = "http://127.0.0.1:" + node.apiPort();
        write(node, token);
        call("GET", api + "/api/v1/kv/train", token, "");
        call("GET", api + "/api/v1/cluster", token, "");
        call("GET", api + "/api/v1/kv/absent", token, "");
        call("PUT", api + "/api/v1/envs/train/apps/train/files/application.properties", token, "a=1\n");
        CdsWarmupSession.run(node.apiPort(), token);
    }

    static void write(AttuneNode node, String token) throws IOException {
        call("PUT", "http://127.0.0.1:" + node.apiPort() + "/api/v1/kv/train", token, "x");
    }

    private static void call(String method, String uri, String token, String body) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(uri).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setRequestProperty("Authorization", "Bearer " + token);
        if (!body.isEmpty()) {
            connection.setDoOutput(true);
            connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        }
        connection.getResponseCode();
        connection.disconnect();
    }
}
