package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule and a value are in different files of a Spring repository, and only the import of the shared application joins them. */
final class SharedRulesTest extends SharedNodeFixture {
    private int environments;
    private String live = "";

    @BeforeEach
    void importRepository() throws IOException {
        live = "live" + ++environments;
        write(live + "/application.yml", "db: {max-size: 5}");
        assertThat(apply("vets.yml", "other: 1")).doesNotContain("warning");
    }

    @ParameterizedTest
    @ValueSource(strings = {"application-prod.yml", "application.yml"})
    void sharedProfile_followsThePolicyOfAService(String file) throws IOException {
        addPolicy("vets", "db.max-size");
        String start = file.contains("prod") ? "" : "db: {max-size: 5}\n---\nspring.config.activate.on-profile: prod\n";

        assertThat(plan(file, start + "more: 1")).doesNotContain("careful", "warning");
        assertThat(plan(file, start + "db.max-size: 6")).contains("Rollout policy careful applies");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    spring: {Data_Source: {url: x}} | 1
                    {"spring.d\\u0061tasource.url": x} | 1
                    {spring: datasource} | 0
                    {other: 1} | 0
                    {secret}other: 1 | 2
                    """)
    void environmentKey_alsoCoversTheKeyOfAnotherEnvironment(String content, int covered) {
        String application = "/of-" + live;
        put(live + application + "/a.yaml", "x: 1");
        put("source" + application + "/a.yaml", content);
        ok("file settings " + live + application + "/a.yaml --environment-key spring.datasource --environment-key y");

        assertThat(ok("application rules " + live + application)
                        .lines()
                        .filter(each -> each.contains("keys in source")))
                .hasSize(covered);
    }

    @ParameterizedTest
    @ValueSource(strings = {"db2.hosts[1].ipv6", "db*.hosts", "*2.hosts"})
    void environmentKeyWithDigits_coversTheKeyOfAnotherEnvironment(String pattern) {
        String application = "/of-" + live;
        put(live + application + "/a.yaml", "x: 1");
        put("source" + application + "/a.yaml", "db-2: {hosts: [a, {ipV6: b}]}");
        ok("file settings " + live + application + "/a.yaml --environment-key " + pattern);

        assertThat(ok("application rules " + live + application)).contains("keys in source");
    }

    @Test
    void sharedFile_isComparedWithTheSchemaOfAServicesOtherFile() throws IOException {
        addSchema("vets");
        String shared = live + "/application/more.yml";
        put(shared, "other: 1");
        ok("file settings " + shared + " --public true");
        put(live + "/vets/more.yml", "attune.import: application/more.yml");

        assertThat(ok("set " + shared + " db.maxSize 500"))
                .contains("would refuse")
                .doesNotContain("vets");
    }

    @Test
    void sharedProfile_isComparedWithTheSchemaOfAService() throws IOException {
        addSchema("vets");

        write(live + "/application-prod.yml", "db.maxSize: 500");
        assertThat(exits(2, "apply " + live + " " + live + " --from spring --profile prod"))
                .contains("does not match its schema");
        assertThat(apply("application-prod.yml", "db.maxSize: 6")).doesNotContain("warning");
        assertThat(exits(2, "set " + live + "/application/application-prod.yml db.maxSize 500"))
                .contains("does not match its schema");
        assertThat(apply("vets-prod.yml", "db: {max-size: 7}")).doesNotContain("warning");
        assertThat(apply("application-prod.yml", "db.maxSize: 600")).doesNotContain("warning");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vets.yml", "vets-prod.yml"})
    void override_isComparedWithTheSharedSchema(String file) throws IOException {
        addSchema("application");

        assertThat(apply(file, "db.maxSize: 6")).doesNotContain("warning");
        assertThat(apply(file, "db.maxSize: 500")).contains("application/application.yml would refuse");
        assertThat(apply(file, "db.maxSize: 500\nmore: 1")).doesNotContain("warning");
    }

    @Test
    void override_isComparedWithTheSharedPolicy() throws IOException {
        addPolicy("application", "*");

        assertThat(apply("vets.yml", "more: 1")).doesNotContain("warning");
        assertThat(plan("vets.yml", "db.maxSize: 6"))
                .contains("A rollout policy covers db.maxSize")
                .doesNotContain("careful");
        addPolicy("vets", "db");
        assertThat(plan("vets.yml", "db.maxSize: 6")).doesNotContain("warning");
    }

    @Test
    void sharedEnvironmentKey_needsTheSettingInBothFiles() throws IOException {
        String mark = "file settings " + live + "/%s/application.yml --environment-key ";
        assertThat(ok(mark.formatted("vets") + "db")).contains("comes from application/application.yml");
        ok(mark.formatted("application") + "db");
        assertThat(apply("visits.yml", "other: 1")).doesNotContain("warning");
        assertThat(ok(mark.formatted("visits") + "db")).contains("covers 1 key").doesNotContain("warning");
        apply("pets.yml", "other: 1");
        ok("apply test " + live + " --from spring");
        write(live + "/visits.yml", "other: 2\ndb.max-size: 500");
        write(live + "/pets.yml", "other: 2\ndb.max-size: 500");
        ok("apply test " + live + " --from spring");

        assertThat(ok("promote test/visits " + live + " -y")).doesNotContain("promotion can copy");
        assertThat(ok("get " + live + "/visits/application.yml")).doesNotContain("500");
        assertThat(ok("promote test/pets " + live + " -y")).contains("promotion can copy");
    }

    private String plan(String file, String text) throws IOException {
        write(live + "/" + file, text);
        return ok("apply " + live + " " + live + " --from spring --profile prod --dry-run");
    }

    private String apply(String file, String text) throws IOException {
        write(live + "/" + file, text);
        return ok("apply " + live + " " + live + " --from spring --profile prod");
    }

    private void addSchema(String application) {
        String folder = live + "/" + application + "/";
        put(
                folder + "a.schema.json",
                "{\"properties\": {\"db\": {\"properties\": {\"max-size\": {\"maximum\": 100}}}}}");
        ok("file settings " + folder + "application.yml --schema a.schema.json");
    }

    private void addPolicy(String application, String pattern) {
        put(
                live + "/" + application + "/a.policy",
                "{kind: RolloutPolicy, metadata: {name: careful, app: %s}, spec: {match: {keys: ['%s']}, stages: [1, 100%%]}}"
                        .formatted(application, pattern));
    }
}
