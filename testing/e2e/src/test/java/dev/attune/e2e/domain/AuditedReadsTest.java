package dev.attune.e2e.domain;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.facades.apollo.Apollo;
import dev.attune.facades.nacos.Nacos;
import dev.attune.facades.openfeature.OpenFeature;
import dev.attune.facades.spring.SpringConfig;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.node.facade.ForeignProtocol;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The audit log answers who has read a secret, with the default settings. */
final class AuditedReadsTest extends SharedNodeFixture {
    private static final String SECRET = "Sesame-17";
    private static final String READS = "prod/*/*:read,read-secret,report";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private String login = "";
    private String application = "";
    private int number;

    @Override
    ForeignProtocol[] protocols() {
        return new ForeignProtocol[] {new SpringConfig(), new Nacos(), new Apollo(), new OpenFeature()};
    }

    /** The person has the same grants as the application. */
    @BeforeAll
    void createCallers() throws Exception {
        node.ok("a long first password", "user", "create", "ann", "--grant", READS, "--password-stdin");
        login = api("").json("POST", "/api/v1/login/password", """
                        {"name": "ann", "password": "a long first password"}""")
                .path("token")
                .asString();
        application = issue("orders", "--grant " + READS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            own      | cli get prod/APP/application.properties --reveal
            own      | cli get prod/APP/application.properties db.word --reveal
            own      | cli application effective prod/APP --reveal
            own      | cli application variables prod/APP --reveal
            own      | exec
            own      | sdk
            own      | api files/application.properties
            own      | api effective
            own      | spring /APP/default
            own      | spring /APP-default.properties
            own      | spring /APP/default/main/application.properties
            own      | decrypt
            own      | nacos /nacos/v1/cs/configs?tenant=prod&group=APP&dataId=application.properties
            own      | apollo /openapi/v1/envs/PRO/apps/APP/clusters/default/namespaces/application
            dotenv   | cli get prod/APP/.env --reveal
            dotenv   | cli application variables prod/APP --reveal
            dotenv   | exec
            dotenv   | nacos /nacos/v1/cs/configs?tenant=prod&group=APP&dataId=.env
            profile  | cli get prod/APP/application.yaml --reveal
            profile  | cli application effective prod/APP --profile eu --reveal
            profile  | spring /APP/eu
            imported | cli application effective prod/APP --reveal
            imported | exec
            imported | spring /APP/default
            flag     | ofrep /ofrep/v1/evaluate/flags/pay
            renamed  | sdk
            renamed  | api effective
            """)
    void readOfAPerson_isFoundByTheFileAndKeyOfTheSecret(String layout, String way) throws Exception {
        String app = "a" + ++number;
        String search = store(layout, app);

        assertThat(read(way, app, login)).contains(SECRET);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(listReaders(search)).contains("ann"));
    }

    @Test
    void onlyTokensOfApplications_areNotRecorded_andEqualReadsOnce() throws Exception {
        String search = store("own", "kinds");
        List<String> others = List.of(
                issue("sam", "--role admin"),
                issue("lena", "--grant prod/kinds/*:admin"),
                issue("pipeline", "--grant prod/*/*:edit,release,read-secret"),
                issue("laptops", "--grant prod/*/*:observe,read-secret"));
        for (String way : List.of("sdk", "api effective", "api files/application.properties", "spring /APP/default"))
            assertThat(read(way, "kinds", application)).contains(SECRET);
        for (String way : List.of(
                "cli get prod/APP/application.properties -o json",
                "cli application effective prod/APP",
                "api effective?secrets=mask"))
            assertThat(read(way, "kinds", login)).doesNotContain(SECRET);

        // The hour can end between two reads.
        for (String token : others) for (int i = 0; i < 5; i++) read("api effective", "kinds", token);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(listReaders(search))
                        .containsOnly("sam", "lena", "pipeline", "laptops")
                        .hasSizeLessThanOrEqualTo(others.size() + 1));
    }

    @Test
    void reveal_isRecordedEachTime_beforeItsResponse_whoeverAsks() throws Exception {
        String search = store("own", "reveal");

        for (String token : List.of(application, login, login)) {
            read("cli application effective prod/APP --reveal", "reveal", token);
            read("cli get prod/APP/application.properties --reveal", "reveal", token);
        }

        assertThat(listReaders(search)).containsExactly("ann", "ann", "ann", "ann", "orders", "orders");
    }

    @Test
    void readAfterARotation_isRecordedAgain() throws Exception {
        String search = store("own", "rotated");
        read("api files/application.properties", "rotated", login);
        ok("set prod/rotated/application.properties db.word next");

        read("api files/application.properties", "rotated", login);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(listReaders(search)).hasSize(2));
    }

    @Test
    void everyKeyOfALargeFile_isNamed_alsoInACopy() {
        put(
                "large/a/a.properties",
                IntStream.range(100, 350)
                        .mapToObj(i -> "k" + i + "={secret}v\n")
                        .collect(joining()));

        ok("get large/a/a.properties --reveal");
        ok("promote large/a copy --copy-secrets");

        for (String key : List.of("k100", "k349"))
            assertThat(ok("audit list --action secret.read --target large/a/a.properties --text " + key)
                            .lines()
                            .filter(line -> line.contains(key)))
                    .hasSize(2);
        assertThat(ok("audit list --target large/a --text k350")).doesNotContain("secret.read");
    }

    /** Stores a secret that the application gets, and returns the words that an auditor searches for. */
    private String store(String layout, String app) {
        String own = "prod/" + app + "/";
        String secret = "db.word={secret}" + SECRET + "\n";
        switch (layout) {
            case "own" -> put(own + "application.properties", secret);
            case "dotenv" -> {
                put(own + ".env", "DB_WORD={secret}" + SECRET + "\n");
                return own + ".env+DB_WORD";
            }
            case "profile" -> {
                put(
                        own + "application.yaml",
                        "size: 1\n---\nspring.config.activate.on-profile: eu\ndb.word: '{secret}" + SECRET + "'\n");
                return own + "application.yaml+db.word";
            }
            case "flag" -> {
                put(own + "flags.json", """
                        {"flags": {"pay": {"state": "ENABLED", "variants": {"on": "{secret}%s"}, "defaultVariant": "on"}}}
                        """.formatted(SECRET));
                return own + "flags.json+flags.pay";
            }
            default -> {
                String shared = app + "-shared/db.properties";
                put("prod/" + shared, secret);
                ok("file settings prod/" + shared + " --public true");
                put(
                        own + "application.properties",
                        layout.equals("imported") ? "attune.import=" + shared : "pw=${" + shared + "#db.word}");
                return "prod/" + shared + "+db.word";
            }
        }
        return own + "application.properties+db.word";
    }

    private String read(String way, String app, String token) throws Exception {
        String[] parts = way.replace("APP", app).split(" ", 2);
        InProcessCli cli = new InProcessCli(directory, node.cli().endpoints(), token);
        RestClient api = api(token);
        return switch (parts[0]) {
            case "cli" -> ok(cli, parts[1]);
            case "api" ->
                api.withHeader("Accept", "application/json")
                        .call("GET", "/api/v1/envs/prod/apps/" + app + "/" + parts[1], "");
            case "spring" -> api.at(node.facade(0)).call("GET", parts[1], "");
            case "nacos" -> api.at(node.facade(1)).call("GET", parts[1] + "&accessToken=" + token, "");
            case "apollo" -> api.at(node.facade(2)).call("GET", parts[1], "");
            case "ofrep" ->
                api.at(node.facade(3)).withHeader("Flagd-Selector", app).call("POST", parts[1], "{\"context\": {}}");
            case "decrypt" -> {
                String line = ok("get prod/" + app + "/application.properties").strip();
                yield api.at(node.facade(0)).call("POST", "/decrypt/" + app + "/default", line.split("=", 2)[1]);
            }
            case "exec" -> {
                String output = directory.resolve(app + ".out").toString();
                cli.ok("", "exec", "prod/" + app, "--once", "--", "sh", "-c", "printenv DB_WORD > \"$0\"", output);
                yield Files.readString(directory.resolve(output));
            }
            case "sdk" -> {
                try (AttuneClient client = AttuneClient.builder()
                        .endpoints(cli.endpoints())
                        .token(token)
                        .snapshotDirectory(null)
                        .build()) {
                    var config = client.config(InstanceSpec.of("i1", "prod", app));
                    yield config.getString("db.word", "") + config.getString("pw", "");
                }
            }
            default -> throw new IllegalArgumentException(way);
        };
    }

    private List<String> listReaders(String words) throws Exception {
        JsonNode page = api(node.cli().token()).json("GET", "/api/v1/audit?action=secret.read&text=" + words, "");
        return page.findValuesAsString("who");
    }

    private String issue(String name, String options) throws Exception {
        ok("token create " + name + " " + options + " --to " + name + ".token");
        return Files.readString(directory.resolve(name + ".token")).strip();
    }

    private RestClient api(String token) {
        return RestClient.of(node.cli().endpoints()).withToken(token);
    }
}
