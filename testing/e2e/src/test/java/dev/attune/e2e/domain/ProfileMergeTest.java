package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.KeyStatus.Effect;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** Every reader that merges the files of an application leaves out those of other environments. */
final class ProfileMergeTest extends SharedNodeFixture {
    @ParameterizedTest
    @CsvSource({"prod, live, quiet, error", "prod-eu, live, quiet, error", "dev, toy, loud, debug"})
    void filesOfOtherProfiles_haveNoEffect(String environment, String url, String mode, String level) throws Exception {
        String application = environment + "/shop";
        putProfiles(application);
        put(application + "/out.txt.attune.mustache", "{{link}} {{mode}} {{level}}");
        Map<String, String> expected = Map.of("url", url, "link", "to-" + url, "mode", mode, "level", level);
        String rendered = "to-" + url + " " + mode + " " + level;

        try (AttuneClient client = connect()) {
            Config config = client.config(InstanceSpec.of("sdk", environment, "shop"));
            assertThat(config.snapshot().keys()).containsAllEntriesOf(expected);
            assertThat(config.snapshot().keys().containsKey("trace")).isEqualTo(environment.equals("dev"));
            assertThat(config.snapshot().files()).containsKeys("db-dev.yaml", "db-prod.yaml");
        }
        assertThat(readMergedStream(environment, "")).containsAllEntriesOf(expected);
        assertThat(readMergedStream(environment, "&files=application-dev.yaml")).containsEntry("level", "debug");
        assertThat(ok("application effective " + application + " --render out.txt"))
                .contains(rendered);
        Path folder = directory.resolve(environment);
        ok("agent " + application + " --once --dir " + folder);
        assertThat(folder.resolve("out.txt")).hasContent(rendered);
    }

    @Test
    void statuses_sayWhetherTheProgramGotTheValue() {
        put("prod/told/db-prod.yaml", "url: live\n");
        try (AttuneClient client = connect()) {
            Config config = client.config(InstanceSpec.of("sdk", "prod", "told"));
            List.of("url", "noise").forEach(key -> config.onChange(key, (_, _) -> {}));

            put("prod/told/db-dev.yaml", "url: toy\nnoise: loud\n");
            assertThat(config.snapshot().keys()).isEqualTo(Map.of("url", "live"));
            assertThat(config.keyStatuses())
                    .extracting(KeyStatus::key, KeyStatus::effect)
                    .containsExactlyInAnyOrder(tuple("url", Effect.OVERRIDDEN), tuple("noise", Effect.NOT_READ));
        }
    }

    @Test
    void deletedFile_endsItsOverride() {
        put("prod/gone/a.yaml", "url: first\n");
        try (AttuneClient client = connect()) {
            Config config = client.config(InstanceSpec.of("sdk", "prod", "gone"));
            config.onChange("url", (_, _) -> {});
            put("prod/gone/b.yaml", "url: second\n");
            put("prod/gone/c.yaml", "url: third\n");
            String effective = "application effective prod/gone --instance sdk";
            await().until(() -> ok(effective).contains("by a.yaml"));

            assertThat(ok("file delete prod/gone/c.yaml")).contains("overridden");
            assertThat(ok("file delete prod/gone/a.yaml"))
                    .contains("applied on 1 of 1")
                    .doesNotContain("overridden");

            assertThat(config.getString("url", "")).isEqualTo("second");
            await().untilAsserted(
                            () -> assertThat(ok(effective)).contains("second").doesNotContain("overridden"));
        }
    }

    @Test
    void environmentWithAnotherName_keepsTheAlphabeticalOrder() {
        putProfiles("sandbox/shop");
        try (AttuneClient client = connect()) {
            Config config = client.config(InstanceSpec.of("sdk", "sandbox", "shop"));
            assertThat(config.snapshot().keys()).containsEntry("url", "toy");
        }
    }

    private void putProfiles(String application) {
        put(application + "/application-dev.yaml", "level: debug\ntrace: on\n");
        put(application + "/db-dev.yaml", "url: toy\nnoise: loud\n");
        put(application + "/db-prod.yaml", "url: live\n");
        put(application + "/application.yaml", "link: to-${url}\nmode: ${noise:quiet}\nlevel: error\n");
    }

    private AttuneClient connect() {
        return AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build();
    }

    private Map<String, String> readMergedStream(String environment, String query) throws Exception {
        record Event(long revision, Map<String, String> keys) {}
        try (Stream<String> lines = RestClient.of(node.cli().endpoints())
                .withToken(node.cli().token())
                .get("/api/v1/envs/" + environment + "/apps/shop/subscribe?merged=true" + query, BodyHandlers.ofLines())
                .body()) {
            String data =
                    lines.filter(each -> each.startsWith("data:")).findFirst().orElseThrow();
            return new ObjectMapper()
                    .readValue(data.substring("data:".length()), Event.class)
                    .keys();
        }
    }
}
