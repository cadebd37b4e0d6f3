package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.transfer.ImportCheckRequest;
import dev.attune.api.transfer.ImportCheckResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.Connection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the checks before a release say about unusual input. */
final class InputReportsTest extends SharedNodeFixture {
    @Test
    void importCheck_usesTheStoredOrDeclaredFormat() {
        node.ok("a: {{ b }}", "put", "imports/shop/stored.yaml", "--format", "text");
        String content = Base64.getEncoder().encodeToString("a: {{ c }}".getBytes(StandardCharsets.UTF_8));
        var request = new ImportCheckRequest(
                null,
                List.of(
                        new ImportCheckRequest.Entry("shop", null, "stored.yaml", content, null, null),
                        new ImportCheckRequest.Entry("shop", null, "declared.yaml", content, null, "text"),
                        new ImportCheckRequest.Entry("shop", null, "plain.yaml", content, null, null)));
        var client = new ApiClient(new Connection(
                List.of(URI.create(node.cli().endpoints())), node.cli().token(), "", null, Duration.ofMinutes(2)));

        var response = client.call(
                ApiRequest.json("POST", ApiPath.environment("imports").resolve("import", "check"), request),
                ImportCheckResponse.class);

        assertThat(response.body().files())
                .extracting(ImportCheckResponse.Entry::state)
                .containsExactly("changed", "new", "refused");
    }

    @Test
    void messageThatExceedsTheUrl_namesTheLimit() {
        assertThat(exits(2, "put long/shop/a.txt --text a -m " + "改".repeat(1_000)))
                .contains("8192 bytes, including a message");
    }

    @Test
    void markdownOfAFailedDryRun_namesTheFile_andFitsAComment() throws Exception {
        write("broken/a.yaml", "a: [");
        write("broken/large.txt", "line\n".repeat(15_000));

        exits(2, "apply broken/shop broken --dry-run --markdown report.md");

        assertThat(Files.readString(directory.resolve("report.md")))
                .contains("`broken`: invalid", "a.yaml: line 1", "only in the job's log: 1")
                .hasSizeLessThan(65_536);
    }
}
