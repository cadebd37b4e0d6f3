package dev.attune.e2e.differential;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One side of a comparison over HTTP. Two servers choose different revisions and ids, so each such value is replaced by a label that names
 * the step in which it first appeared, such as {@code <revision 7>}. Requests use the same labels. Not thread-safe.
 */
final class ComparedServer {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LABEL = Pattern.compile("<(revision|session) \\d+>");
    private static final Pattern SESSION = Pattern.compile("\\p{XDigit}{8}-[-\\p{XDigit}]{27}");
    private static final Set<String> REVISION_FIELDS =
            Set.of("CreateIndex", "ModifyIndex", "create_revision", "mod_revision", "rev");

    private final String url;
    private final String authorization;
    private final Map<String, String> labels = new HashMap<>(Map.of("0", "0"));
    private final Map<String, String> values = new HashMap<>();
    private int step;

    /** A request. Single quotes in its body stand for double quotes. */
    record Call(String method, String path, String body) {}

    record Response(int statusCode, String body, Optional<String> index, Optional<String> location) {}

    ComparedServer(String url, String authorization) {
        this.url = url;
        this.authorization = authorization;
    }

    void beginStep() {
        step++;
    }

    Response send(Call call) throws IOException {
        HttpURLConnection connection = open(call);
        int status = connection.getResponseCode();
        try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Response(
                    status,
                    body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8),
                    Optional.ofNullable(connection.getHeaderField("X-Consul-Index")),
                    Optional.ofNullable(connection.getHeaderField("Location")));
        }
    }

    /** Returns the lines of an endless response. The caller closes the stream. */
    Stream<String> stream(Call call) throws IOException {
        HttpURLConnection connection = open(call);
        return new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))
                .lines()
                .onClose(connection::disconnect);
    }

    // RestClient cannot read the trailers of etcd's errors.
    private HttpURLConnection open(Call call) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create(url + resolve(call.path())).toURL().openConnection();
        connection.setRequestMethod(call.method());
        connection.setInstanceFollowRedirects(false);
        connection.setReadTimeout((int) TimeUnit.MINUTES.toMillis(1));
        if (!authorization.isEmpty()) connection.setRequestProperty("Authorization", authorization);
        if (!call.body().isEmpty()) {
            connection.setDoOutput(true);
            connection
                    .getOutputStream()
                    .write(resolve(call.body()).replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        }
        return connection;
    }

    private String resolve(String text) {
        return LABEL.matcher(text)
                .replaceAll(label -> Objects.requireNonNull(values.get(label.group()), label.group()));
    }

    /** Returns a body with labels in place of revisions and session ids. Plain text becomes a JSON string. */
    JsonNode parse(String body) throws IOException {
        String text = SESSION.matcher(body)
                .replaceAll(id -> label("session", id.group()))
                .strip();
        if (!text.startsWith("{") && !text.startsWith("[")) return new TextNode(text);
        JsonNode json = JSON.readTree(text);
        for (String field : REVISION_FIELDS)
            for (JsonNode parent : json.findParents(field))
                ((ObjectNode) parent)
                        .put(field, label("revision", parent.path(field).asText()));
        return json;
    }

    String label(String kind, String value) {
        return labels.computeIfAbsent(value, unseen -> {
            String label = "<" + kind + " " + step + ">";
            return values.putIfAbsent(label, value) == null ? label : "another " + label;
        });
    }
}
