package dev.attune.http;

import dev.attune.access.Permission;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Serves a single-page application below {@code /NAME/}. Every address returns {@code index.html}, which renders the
 * requested page. Its assets are below {@code /NAME/a/}, with content hashes in their names, so that browsers can cache
 * them forever. Both are public, because pages get their data from the API.
 */
public final class Pages implements Routes {
    private static final String SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                    + " require-trusted-types-for 'script'";
    private static final Pattern FILE = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]*(/[A-Za-z0-9_-][A-Za-z0-9._-]*)*");
    private static final Pattern PREFIX = Pattern.compile("(/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)+");
    private static final int PATH_LENGTH_MAX = 256;
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "json", "application/json",
            "svg", "image/svg+xml",
            "png", "image/png",
            "woff2", "font/woff2");

    private final String name;
    private final Function<String, @Nullable InputStream> files;
    private final Map<String, Bytes> read = new ConcurrentHashMap<>();
    private final Bytes document;

    /** @param files opens {@code FILE.gz}, such as {@code a/main-1f3b.js.gz}, or returns null if it does not exist */
    public Pages(String name, Function<String, @Nullable InputStream> files) {
        this.name = name;
        this.files = files;
        this.document = packed("index.html");
    }

    @Override
    public void mount(RouteTable table) {
        String prefix = "/" + name + "/";
        mountPrefix(table, name);
        table.add(Route.get(prefix + "{page*}", Permission.PUBLIC, name + "Page", this::page)
                .returns(200, "text/html")
                .headers(ApiHeader.ETAG)
                .summary("A page, for browsers"));
        table.add(Route.get(prefix + "a/{file*}", Permission.PUBLIC, name + "File", this::file)
                .returns(200, "*/*")
                .summary("What the pages load"));
    }

    /** Lets browsers request anything below {@code /NAME/}, and redirects {@code /NAME} there. */
    static void mountPrefix(RouteTable table, String name) {
        String prefix = "/" + name + "/";
        table.facade(new Facade(name, prefix, false, Credential.NONE, Facade.FailureForm.PROBLEM));
        table.add(Route.get(
                        "/" + name,
                        Permission.PUBLIC,
                        name,
                        request -> Reply.empty(308).header("Location", proxyPrefix(request) + prefix))
                .returns(308)
                .summary("Leads to " + prefix));
    }

    /** Returns whether a path is relative, and cannot lead out of its folder. */
    static boolean isPlainPath(String file) {
        return file.length() <= PATH_LENGTH_MAX && FILE.matcher(file).matches();
    }

    static String findType(String file, String fallback) {
        return TYPES.getOrDefault(file.substring(file.lastIndexOf('.') + 1), fallback);
    }

    static String computeTag(Bytes content) {
        CRC32 sum = new CRC32();
        sum.update(content.unsafeArray());
        return "W/\"" + Long.toHexString(sum.getValue()) + '"';
    }

    private Reply page(Request request) {
        Bytes linked = withLinksBelow(proxyPrefix(request));
        return reply(request, "index.html", linked)
                .header("Cache-Control", "no-cache")
                .header("ETag", computeTag(linked));
    }

    /** Returns the path prefix that a reverse proxy has removed from the request, or an empty string. */
    public static String proxyPrefix(Request request) {
        String prefix = request.header("X-Forwarded-Prefix").orElse("").replaceFirst("/$", "");
        if (prefix.isEmpty()
                || prefix.length() <= PATH_LENGTH_MAX && PREFIX.matcher(prefix).matches()) return prefix;
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT, "X-Forwarded-Prefix: malformed (expected: a path such as /attune)");
    }

    /** Returns the compressed document, with the prefix before each of its links. */
    private Bytes withLinksBelow(String prefix) {
        if (prefix.isEmpty()) return document;
        String html = new String(unpacked(document).unsafeArray(), StandardCharsets.UTF_8);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(html.replace("\"/" + name + "/", "\"" + prefix + "/" + name + "/")
                    .getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.wrap(packed.toByteArray());
    }

    private Reply file(Request request) {
        String file = "a/" + request.path("file");
        if (!isPlainPath(file)) throw absent();
        return reply(request, file, read.computeIfAbsent(file, this::packed))
                .header("Cache-Control", "public, max-age=31536000, immutable");
    }

    private static Reply reply(Request request, String file, Bytes packed) {
        String type = findType(file, "application/octet-stream");
        boolean asIs = takesGzip(request.header("Accept-Encoding").orElse(""));
        Reply reply = Reply.bytes(200, type, asIs ? packed : unpacked(packed))
                .header("Vary", "Accept-Encoding")
                .header("Content-Security-Policy", SECURITY_POLICY)
                .header("Referrer-Policy", "no-referrer");
        return asIs ? reply.header("Content-Encoding", "gzip") : reply;
    }

    private static boolean takesGzip(String encodings) {
        for (String each : encodings.split(",", -1))
            if (each.strip().matches("(?i)gzip(\\s*;\\s*q=(1|0\\.0*[1-9]).*)?")) return true;
        return false;
    }

    private Bytes packed(String file) {
        try (InputStream in = files.apply(file + ".gz")) {
            if (in == null) throw absent();
            return Bytes.wrap(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Bytes unpacked(Bytes packed) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed.unsafeArray()))) {
            return Bytes.wrap(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static AttuneException absent() {
        return new AttuneException(ErrorCode.NOT_FOUND, "There is no such file; load the page again.");
    }
}
