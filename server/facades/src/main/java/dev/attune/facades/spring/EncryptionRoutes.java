package dev.attune.facades.spring;

import dev.attune.access.Permission;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.read.FileService;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Spring's routes that encrypt and decrypt the values which files mark with {@code {cipher}}. */
final class EncryptionRoutes implements Routes {
    /** Matches the prefixes with which Spring selects an encryption key. */
    static final String SELECTORS = "(?:\\{(?:key|secret|name|profiles):[^{}]*+})*+";

    private static final Pattern CIPHER = Pattern.compile("^(?:\\{cipher})?" + SELECTORS);
    private static final Pattern PLAIN = Pattern.compile("^" + SELECTORS + "(?:\\{plain})?");
    private static final String FILE = "application.yml";
    private static final Pattern URL_ENCODED = Pattern.compile("(?:[\\w.~*+-]|%\\p{XDigit}{2})++");

    private final String environment;
    private final FileService files;

    EncryptionRoutes(String environment, FileService files) {
        this.environment = environment;
        this.files = files;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.post("/encrypt", Permission.KNOWN, "encrypt", request -> encrypt(request, everybody())));
        table.add(Route.post(
                "/encrypt/{name}/{profiles}",
                Permission.KNOWN,
                "encryptFor",
                request -> encrypt(request, file(request.path("name")))));
        table.add(Route.post("/decrypt", Permission.KNOWN, "decrypt", request -> decrypt(request, everybody())));
        table.add(Route.post(
                "/decrypt/{name}/{profiles}",
                Permission.KNOWN,
                "decryptFor",
                request -> decrypt(request, file(request.path("name")))));
        table.add(Route.get(
                "/encrypt/status",
                Permission.PUBLIC,
                "encryptStatus",
                request -> Reply.json(200, Json.object().put("status", "OK"))));
        // Only the nodes have keys.
        table.add(Route.get(
                "/key",
                Permission.PUBLIC,
                "key",
                request -> Reply.json(
                        404,
                        Json.object()
                                .put("description", "No public key available")
                                .put("status", "NOT_FOUND"))));
    }

    private Coordinate everybody() {
        return file(PropertySources.SHARED);
    }

    private Coordinate file(String application) {
        try {
            return new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, FILE);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
        }
    }

    private Reply encrypt(Request request, Coordinate file) {
        return changed(request, text -> files.sealed(request.principal(), file, stripPrefixes(text)));
    }

    /** As in Spring, the path takes precedence over the prefixes {@code name} and {@code profiles}. */
    private static String stripPrefixes(String text) {
        String value = PLAIN.matcher(text).replaceFirst("");
        String prefixes = text.substring(0, text.length() - value.length());
        if (prefixes.contains("{key:") || prefixes.contains("{secret:"))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "Attune encrypts with its current key, so {key:...} and {secret:...} are not supported."
                            + " Remove the prefix, or write {plain} before it if it belongs to the value.");
        return value;
    }

    private Reply decrypt(Request request, Coordinate file) {
        try {
            return changed(
                    request,
                    text -> files.opened(
                            request.principal(), file, CIPHER.matcher(text).replaceFirst("")));
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.INVALID_ARGUMENT) throw e;
            return Reply.json(
                    400,
                    Json.object()
                            .put("description", "Text not encrypted with this key")
                            .put("status", "INVALID"));
        }
    }

    /** Decodes what {@code curl --data-urlencode} sends. With {@code -d}, curl sends plain text under the same content type. */
    private static String readValue(Request request) {
        String body = request.body().toUtf8();
        boolean form = request.header("Content-Type")
                .orElse("")
                .toLowerCase(Locale.ROOT)
                .startsWith("application/x-www-form-urlencoded");
        if (!form || !body.contains("%") || !URL_ENCODED.matcher(body).matches()) return body;
        String decoded = URLDecoder.decode(body, StandardCharsets.UTF_8);
        return decoded.contains("\uFFFD") ? body : decoded; // replacement character: not UTF-8
    }

    private static Reply changed(Request request, Function<String, String> change) {
        String text = readValue(request);
        if (text.isEmpty()) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "body: empty (expected: a value)");
        return Reply.bytes(200, "text/plain;charset=UTF-8", Bytes.utf8(change.apply(text)));
    }
}
