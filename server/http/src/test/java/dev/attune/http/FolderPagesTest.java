package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderPagesTest {
    private final RunningListener running = new RunningListener();
    private int port;

    @BeforeEach
    void serve(@TempDir Path directory) throws IOException {
        Path folder = directory.resolve("guide");
        Files.createDirectories(folder.resolve("zh"));
        Files.writeString(folder.resolve("index.html"), "<p>Start");
        Files.writeString(folder.resolve("zh/index.html"), "<p>开始");
        Files.writeString(folder.resolve("values.yaml"), "size: 1");
        Files.writeString(directory.resolve("outside.txt"), "private");
        new FolderPages("guide", () -> Optional.of(folder)).mount(running.table);
        new FolderPages("absent", Optional::empty).mount(running.table);
        port = running.listen(HttpOptions.loopback(0));
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private HttpResponse<String> get(String path, String... headers) throws Exception {
        return RestClient.ofPort(port).withHeaders(headers).get(path);
    }

    @Test
    void folder_isServedAsItsIndex_withoutATokenAndWithoutScripts() throws Exception {
        HttpResponse<String> page = get("/guide/");

        assertThat(page.body()).isEqualTo("<p>Start");
        assertThat(page.headers().firstValue("Content-Type")).contains("text/html; charset=utf-8");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElse(""))
                .startsWith("default-src 'none';")
                .doesNotContain("script");
        assertThat(get("/guide/zh/").body()).isEqualTo("<p>开始");
        assertThat(get("/guide", "X-Forwarded-Prefix", "/attune").headers().firstValue("Location"))
                .contains("/attune/guide/");
    }

    @Test
    void fileOfAnotherType_isText() throws Exception {
        assertThat(get("/guide/values.yaml").headers().firstValue("Content-Type"))
                .contains("text/plain; charset=utf-8");
    }

    @Test
    void knownFile_isNotSentAgain() throws Exception {
        String tag = get("/guide/").headers().firstValue("ETag").orElseThrow();

        assertThat(get("/guide/", "If-None-Match", tag).statusCode()).isEqualTo(304);
        assertThat(get("/guide/zh/", "If-None-Match", tag).statusCode()).isEqualTo(200);
    }

    @Test
    void pathOfNoFileInTheFolder_isRefused() throws Exception {
        for (String path :
                new String[] {"none.html", "zh", "..%2Foutside.txt", "..%5Coutside.txt", "%2e%2e/outside.txt"})
            assertThat(get("/guide/" + path).statusCode()).as(path).isIn(400, 404);
    }

    @Test
    void pagesThatAreNotInstalled_saySo() throws Exception {
        HttpResponse<String> page = get("/absent/");

        assertThat(page.statusCode()).isEqualTo(404);
        assertThat(page.body()).contains("This installation has no absent.");
    }
}
