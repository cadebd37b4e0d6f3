package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.services.files.rules.Rule;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes a protected key in each way that Spring accepts. A new kind of rule needs a decision in {@link #protect}. */
final class ProtectedKeysTest extends SharedNodeFixture {
    private static final String SCHEMA = """
        {"$defs": {"pool": {"properties": {"max-size": {"maximum": 100}}}},
         "properties": {"db": {"properties": {"pool": {"$ref": "#/$defs/pool"}, "shards": {"items": {"$ref": "#/$defs/pool"}}}}}}
        """;

    private int applications;

    private enum Spelling {
        NESTED("a.yaml", "db: {pool: {max-size: %d}}"),
        DOTTED("a.yaml", "db.pool.max-size: %d"),
        MIXED("a.yaml", "db: {pool.max-size: %d}"),
        CAMEL_CASE("a.yaml", "db: {pool: {maxSize: %d}}"),
        UNDERSCORES("a.properties", "DB.POOL.MAX_SIZE=%d"),
        LIST("a.yaml", "db: {shards: [{maxSize: %d}]}"),
        INDEX("a.yaml", "db.shards[0].max-size: %d"),
        PROFILE("a.yaml", "db: {pool: {max-size: 1}}\n---\nspring.config.activate.on-profile: eu\ndb.pool.maxSize: %d"),
        OVERLAY("east/a.yaml", "db.pool.maxSize: %d");

        final String file;
        private final String template;

        Spelling(String file, String template) {
            this.file = file;
            this.template = template;
        }

        String render(int other, int value) {
            return "other: " + other + "\n" + template.formatted(value) + "\n";
        }

        String pattern() {
            return template.contains("shards") ? "db.shards" : "db.pool.max-size";
        }
    }

    @ParameterizedTest
    @EnumSource(Spelling.class)
    void harmfulValue_staysOutAndOthersGetIn(Spelling spelling) {
        for (Rule.Kind kind : List.of(Rule.Kind.SCHEMA, Rule.Kind.ROLLOUT_POLICY, Rule.Kind.ENVIRONMENT_KEY)) {
            String file = protect(kind, spelling);

            assertThat(node.ok(spelling.render(2, 5), "put", "live/" + file)).doesNotContain("warning");
            if (kind == Rule.Kind.ENVIRONMENT_KEY) {
                put("test/" + file, spelling.render(2, 5));
                put("test/" + file, spelling.render(3, 500));
                ok("promote test/" + file.split("/", 2)[0] + " live -y");
                assertThat(ok("get live/" + file)).contains("other: 3").doesNotContain("500");
            } else {
                assertThat(node.refused(spelling.render(2, 500), "put", "live/" + file))
                        .containsAnyOf("maximum value of 100", "rollout policy careful");
            }
        }
    }

    @Test
    void fileWithoutKeys_isCoveredByTheWildcardButNotByASchema() {
        put("live/web/nginx.conf", "workers 2;");
        put("live/web/a.schema.json", SCHEMA);
        assertThat(ok("file settings live/web/nginx.conf --schema a.schema.json"))
                .contains("matches nothing");
        assertThat(node.ok("workers 3;", "put", "live/web/nginx.conf")).contains("was not checked");
        put("live/web/a.policy", policy("web", "*", ""));

        assertThat(node.refused("workers 99;", "put", "live/web/nginx.conf")).contains("rollout policy careful");
    }

    @Test
    void importedKey_isCheckedInAnySpelling() {
        String file = "live/" + protect(Rule.Kind.SCHEMA, Spelling.NESTED);
        put("live/infra/db.yaml", "db.pool.maxSize: 5");
        ok("file settings live/infra/db.yaml --public true");

        assertThat(node.ok("attune.import: infra/db.yaml", "put", file)).doesNotContain("warning");
        assertThat(exits(2, "set live/infra/db.yaml db.pool.maxSize 500")).contains("maximum value of 100");
    }

    @ParameterizedTest
    @EnumSource(
            value = Rule.Kind.class,
            names = {"SCHEMA", "ENVIRONMENT_KEY"})
    void keyThatLeavesItsFile_isReported(Rule.Kind kind) {
        String file = "live/" + protect(kind, Spelling.NESTED);
        String other = file.replace("a.yaml", "b.yaml");

        assertThat(node.ok("other: 500", "put", other)).doesNotContain("warning");
        assertThat(ok("set " + other + " db.pool.maxSize 500"))
                .containsAnyOf("has no schema", "a promotion can copy it");
        assertThat(node.ok("other: 1", "put", file)).contains("matches nothing");
        assertThat(ok("set " + file + " more 1")).doesNotContain("warning");
        put(file, Spelling.NESTED.render(1, 5));
        assertThat(ok("file delete " + file)).contains("matches nothing: the file is deleted");
    }

    @Test
    void apply_checksItsSettingsAndAcceptsAFileThatMovesWithThem() throws IOException {
        String manifest =
                "{\"files\": [{\"file\": \"%s\", \"schema\": \"a.schema.json\", \"environmentKeys\": [\"%s\"]}]}";
        write("git/a.schema.json", SCHEMA);
        write("git/a.yaml", Spelling.DOTTED.render(1, 5));
        write("git/attune.json", manifest.formatted("a.yaml", "pool.max-size"));
        assertThat(ok("apply live/git git --dry-run")).contains("Did you mean db.pool.max-size?");
        write("git/attune.json", manifest.formatted("a.yaml", "db.pool"));
        assertThat(ok("apply live/git git")).doesNotContain("warning");

        remove("git/a.yaml");
        write("git/b.yaml", Spelling.DOTTED.render(1, 5));
        write("git/attune.json", manifest.formatted("b.yaml", "db.pool"));
        assertThat(ok("apply live/git git --prune")).doesNotContain("warning");
    }

    @Test
    void deletedGuards_areNamedAndStopTheRollout() {
        put("live/jobs/application.yaml", "workers: 5\nbatch: 1");
        put("live/jobs/tuning.policy", """
            kind: TuningPolicy
            metadata: {name: backlog, app: jobs}
            spec: {mode: recommend, key: workers, envelope: [3, 40], goal: {metric: "max(lag, 20s)", below: 500, helps: higher},
              guards: [{name: errors, counts: [failed_total, all_total]}]}
            """);
        put("live/jobs/a.policy", policy("jobs", "batch", ", guardsFrom: backlog"));

        assertThat(ok("file delete live/jobs/tuning.policy")).contains("guards-from backlog", "matches nothing");
        assertThat(exits(1, "release live --set jobs/application.yaml:batch=2")).contains("has no guards");
    }

    @Test
    void misspelledPolicyOrSchema_isReportedWhenItIsSaved() {
        put("live/typos/a.yaml", Spelling.NESTED.render(1, 5));

        assertThat(node.ok(policy("typos", "db.pol.*", ""), "put", "live/typos/a.policy"))
                .contains("Did you mean db.pool.*?");
        assertThat(node.ok(policy("typos", "db", ""), "put", "live/typos/a.policy.yaml"))
                .contains("does not end in .policy");
        assertThat(node.ok(SCHEMA.replace("maximum", "maximun"), "put", "live/typos/a.schema.json"))
                .contains("Did you mean maximum?");
    }

    @Test
    void ruleWithoutATarget_isAdviceUntilItsFileArrives() {
        ok("environment create early");
        ok("environment settings early --app-approvals later=0");
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(
                        () -> assertThat(ok("cluster doctor")).contains("approvals 0 of early/later matches nothing"));

        put("early/later/a.yaml", "a: 1");
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(ok("cluster doctor")).doesNotContain("early/later"));
    }

    private static String policy(String application, String pattern, String more) {
        return "kind: RolloutPolicy\nmetadata: {name: careful, app: " + application + "}\nspec: {match: {keys: ['"
                + pattern + "']}, stages: [1, 100%]" + more + "}";
    }

    /** Creates an application with one protected key, and returns the path of its file within the environment. */
    private String protect(Rule.Kind kind, Spelling spelling) {
        String application = "app" + ++applications;
        String folder = "live/" + application + "/";
        put(folder + spelling.file, spelling.render(1, 5));
        String saved = switch (kind) {
            case SCHEMA -> {
                put(folder + "a.schema.json", SCHEMA);
                yield ok("file settings " + folder + spelling.file + " --schema a.schema.json");
            }
            case ENVIRONMENT_KEY ->
                ok("file settings " + folder + spelling.file + " --environment-key " + spelling.pattern());
            case ROLLOUT_POLICY -> node.ok(policy(application, spelling.pattern(), ""), "put", folder + "a.policy");
            case GUARDS_FROM,
                    TUNING_POLICY,
                    POLICY_FILE,
                    PIN,
                    PAUSE,
                    KILL_SWITCH,
                    APPROVALS,
                    UNTESTED_KEY,
                    GUARD,
                    FREEZE,
                    EMERGENCY_POLICY,
                    CHANNEL,
                    GRANT -> throw new IllegalArgumentException(kind + " does not select the keys of a write");
        };
        assertThat(saved).containsPattern("covers [12] keys? in 1 file").doesNotContain("warning");
        return application + "/" + spelling.file;
    }
}
