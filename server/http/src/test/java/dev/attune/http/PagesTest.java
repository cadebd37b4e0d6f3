package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.harness.rest.RestClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pages of a document and one script. */
final class PagesTest {
    private static final Map<String, String> FILES =
            Map.of("index.html.gz", "<!doctype html>", "a/main-1.js.gz", "let a;", "secret.js.gz", "let b;");

    private final RunningListener running = new RunningListener();
    private int port;

    @BeforeEach
    void serve() {
        new Pages("shop", PagesTest::open).mount(running.table);
        port = running.listen(HttpOptions.loopback(0));
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private static @Nullable InputStream open(String file) {
        String text = FILES.get(file);
        if (text == null) return null;
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ByteArrayInputStream(packed.toByteArray());
    }

    private HttpResponse<byte[]> get(String path, String... headers) throws Exception {
        return RestClient.ofPort(port)
                .withHttp2()
                .withHeaders(headers)
                .get(path, HttpResponse.BodyHandlers.ofByteArray());
    }

    private static String header(HttpResponse<?> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }

    @Test
    void everyAddress_isAnsweredByTheDocumentUnderItsPolicy() throws Exception {
        for (String path : new String[] {"/shop/", "/shop/envs/a%2Fb/x.yaml?q=1&q=2&from", "/shop/envs/"}) {
            HttpResponse<byte[]> page = get(path, "Authorization", "Bearer nobody");

            assertThat(page.statusCode()).as(path).isEqualTo(200);
            assertThat(new String(page.body(), StandardCharsets.UTF_8)).isEqualTo("<!doctype html>");
            assertThat(header(page, "Content-Type")).isEqualTo("text/html; charset=utf-8");
            assertThat(header(page, "Cache-Control")).isEqualTo("no-cache");
            assertThat(header(page, "Content-Security-Policy"))
                    .isEqualTo("default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                            + " font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                            + " require-trusted-types-for 'script'");
        }
        assertThat(header(get("/shop"), "Location")).isEqualTo("/shop/");
    }

    @Test
    void knownDocument_isNotSentAgain() throws Exception {
        String tag = header(get("/shop/"), "ETag");

        assertThat(get("/shop/x", "If-None-Match", tag).statusCode()).isEqualTo(304);
        assertThat(get("/shop/x", "If-None-Match", "W/\"0\"").statusCode()).isEqualTo(200);
    }

    @Test
    void loadedFile_isSentAsItIsStoredAndKeptForGood() throws Exception {
        for (int i = 0; i < 2; i++) {
            HttpResponse<byte[]> file = get("/shop/a/main-1.js", "Accept-Encoding", "br, gzip");

            assertThat(header(file, "Content-Encoding")).isEqualTo("gzip");
            assertThat(header(file, "Content-Type")).isEqualTo("text/javascript; charset=utf-8");
            assertThat(header(file, "Cache-Control")).isEqualTo("public, max-age=31536000, immutable");
            assertThat(new GZIPInputStream(new ByteArrayInputStream(file.body())).readAllBytes())
                    .isEqualTo("let a;".getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void browserWithoutGzip_getsTheFileUnpacked() throws Exception {
        for (String encodings : new String[] {"identity", "gzip;q=0", "gzip; q=0.0, br"}) {
            HttpResponse<byte[]> file = get("/shop/a/main-1.js", "Accept-Encoding", encodings);

            assertThat(header(file, "Content-Encoding")).as(encodings).isEmpty();
            assertThat(file.body()).isEqualTo("let a;".getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void fileThatIsNotThere_isNotFoundAndNothingElseIsReachedByItsName() throws Exception {
        assertThat(get("/shop/a/main-2.js").statusCode()).isEqualTo(404);
        assertThat(get("/shop/a/").statusCode()).isEqualTo(404);
        assertThat(get("/shop/a/..%2Fsecret.js").statusCode()).isEqualTo(404);
        assertThat(get("/shop/a/%2e%2e/secret.js").statusCode()).isEqualTo(400);
    }

    @Test
    void pagesWithoutADocument_areABug() {
        assertThatThrownBy(() -> new Pages("none", file -> null)).hasMessageContaining("There is no such file");
    }
}
