package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.facades.apollo.Apollo;
import dev.attune.facades.nacos.Nacos;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.node.facade.ForeignProtocol;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command and route that writes a file, against every rule of the write pipeline. Each write replaces the secret "old" with "typed", also by rolling back. */
final class WriteRulesTest extends SharedNodeFixture {
    private static final String CONTENT = "size=1\npassword=typed\n";
    private static final String FILE = "/apps/orders/files/app.properties";
    private static final String FREEZE =
            "\"freezes\": [{\"from\": \"2020-01-01T00:00:00Z\", \"to\": \"2999-01-01T00:00:00Z\"}]";
    private static final String EDIT = "\"application\": \"orders\", \"file\": \"app.properties\"";
    private static final String TEXT = "\"text\": \"size=1\\npassword=typed\\n\"";

    private final AtomicInteger environments = new AtomicInteger();
    private final HttpClient http = HttpClient.newHttpClient();

    /** Tries to write in an environment, and returns what the caller is told. */
    @FunctionalInterface
    private interface Write {
        String run(String environment) throws Exception;
    }

    @Override
    ForeignProtocol[] protocols() {
        return new ForeignProtocol[] {new Nacos(), new Apollo()};
    }

    @BeforeAll
    void writeSources() throws IOException {
        write("source/app.properties", CONTENT);
    }

    Stream<Named<Write>> writes() {
        return Stream.of(
                command("put ENV/orders/app.properties -f source/app.properties"),
                command("set ENV/orders/app.properties password typed"),
                command("edit ENV/orders/app.properties"),
                command("file import ENV/orders/app.properties source/app.properties"),
                command("release ENV --put orders/app.properties=source/app.properties --wait"),
                command("release ENV --set orders/app.properties:password=typed --wait"),
                command("apply ENV/orders source"),
                command(
                        "canary set ENV/orders/app.properties all -f source/app.properties",
                        "canary release ENV/orders/app.properties all"),
                change("--put orders/app.properties=source/app.properties"),
                change("--set orders/app.properties:password=typed"),
                Named.of("promote", this::promote),
                route("PUT", FILE, CONTENT),
                route("PUT", FILE + "/keys/password", "typed"),
                Named.of("POST /rollouts", environment -> {
                    String started =
                            send("POST", environment + "/rollouts", "{\"files\": [{" + EDIT + ", " + TEXT + "}]}");
                    return started + send("GET", environment + "/rollouts/1?wait=60", "");
                }),
                Named.of("SDK", this::publishWithSdk),
                Named.of("Nacos", this::publishWithNacos),
                Named.of("Apollo", this::publishWithApollo),
                command("rollback ENV/orders/app.properties 1"),
                command("release ENV --rollback orders/app.properties=1 --wait"),
                route("POST", FILE + "/rollback?to=1", ""));
    }

    /** The ways to undo the last release, after {@link #prepareUndo}. */
    Stream<Named<Write>> undos() {
        return Stream.of(
                command("rollback ENV/orders/app.properties 1"),
                command("release ENV --rollback orders/app.properties=1 --wait"),
                Named.of(
                        "change rollback",
                        environment -> run(
                                node.cli(),
                                "change rollback " + environment + " "
                                        + changes(environment, "RELEASED").get(0))),
                route("POST", "/undo?rollout=1", ""));
    }

    /** A canary rule gets no vote, so its instance reports the rejection only later. */
    Stream<Named<Write>> votedWrites() {
        return writes().filter(each -> !each.getName().startsWith("canary"));
    }

    /** The writes that take {@code --emergency}. */
    Stream<String> emergencies() {
        return Stream.of(
                "put ENV/orders/app.properties -f source/app.properties",
                "set ENV/orders/app.properties password typed",
                "edit ENV/orders/app.properties",
                "canary set ENV/orders/app.properties all -f source/app.properties",
                "unset ENV/orders/app.properties password",
                "rollback ENV/orders/app.properties 1",
                "file delete ENV/orders/app.properties");
    }

    @ParameterizedTest
    @MethodSource("writes")
    void secret_staysSecret(Write write) throws Exception {
        String environment = prepare("{}");
        String told = write.run(environment);

        assertThat(reveal(environment)).as(told).contains("password=typed");
        assertThat(send("GET", environment + FILE, "")).contains("password={sealed:");
    }

    @ParameterizedTest
    @MethodSource("writes")
    void approval_holdsTheWriteBack_andTheNextCommandIsNamed(Write write) throws Exception {
        String environment = prepare("{\"approvals\": 1}");

        assertThat(write.run(environment)).containsPattern("attune (change \\w+|.* --submit)|approve change \\w+");
        assertUnchanged(environment);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void freeze_refusesTheWrite(Write write) throws Exception {
        String environment = prepare("{" + FREEZE + "}");

        assertThat(write.run(environment)).contains("frozen");
        assertUnchanged(environment);
    }

    @ParameterizedTest
    @MethodSource("votedWrites")
    void rejectingInstance_refusesTheWrite(Write write) throws Exception {
        String environment = prepare("{\"voteSeconds\": 60}");
        try (AttuneClient client = connect()) {
            rejectTypedPassword(client, environment);

            assertThat(write.run(environment)).contains("orders/i1 rejected");

            assertUnchanged(environment);
        }
    }

    @ParameterizedTest
    @MethodSource("undos")
    void undo_passesApprovalsAndFreezes_andNamesTheSecret(Write undo) throws Exception {
        String environment = prepareUndo("{\"approvals\": 1, " + FREEZE + "}");

        assertThat(undo.run(environment))
                .contains("changes a secret of " + environment + "/orders/default/app.properties: password.");
        assertThat(reveal(environment)).contains("password=typed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rollback FILE 2",
                "set FILE size 2 --emergency -m outage",
                "file delete FILE --emergency -m outage"
            })
    void undoOfARollbackOrEmergency_passesAFreezeOnlyForItsAuthor(String decision) throws Exception {
        String environment = prepare("{" + FREEZE + "}");
        String file = environment + "/orders/app.properties";
        ok(decision.replace("FILE", file));
        InProcessCli developer = node.as("developer-" + environment, "publisher");

        for (String undo :
                List.of("rollback " + file + " 3", "release " + environment + " --rollback orders/app.properties=3"))
            assertThat(run(developer, undo)).contains("somebody else's undo or emergency release", "frozen");

        ok("rollback " + file + " 3");
        assertThat(ok("audit list --target " + environment + "/orders"))
                .containsPattern("file.rollback .* to release 3");
    }

    @Test
    void changeRollback_ofSomebodyElsesEmergency_needsApproval() throws Exception {
        String environment = prepare("{\"approvals\": 1}");
        ok("change create " + environment + " --submit --put orders/new.properties=source/app.properties");
        String change = environment + " " + changes(environment, "REVIEW").get(0);
        ok("change release " + change + " --emergency -m outage");

        assertThat(run(node.as("developer-" + environment, "publisher"), "change rollback " + change))
                .contains("somebody else's undo or emergency release", "To request approval");
    }

    @ParameterizedTest
    @MethodSource("undos")
    void rejectingInstance_refusesTheUndo(Write undo) throws Exception {
        String environment = prepareUndo("{\"voteSeconds\": 60}");
        try (AttuneClient client = connect()) {
            rejectTypedPassword(client, environment);

            assertThat(undo.run(environment)).contains("orders/i1 rejected the release");

            assertUnchanged(environment);
        }
    }

    @Test
    void canaryThatItsInstanceRejects_isNotReleasedToAll() throws Exception {
        String environment = prepare("{}");
        String file = environment + "/orders/app.properties";
        try (AttuneClient client = connect()) {
            rejectTypedPassword(client, environment);
            ok("canary set " + file + " all -f source/app.properties --strategy immediate");
            await().until(() -> ok("instances " + environment + "/orders").contains("rejected"));

            assertThat(exits(1, "canary release " + file + " all")).contains("orders/i1 rejected the release");
        }
    }

    private static void rejectTypedPassword(AttuneClient client, String environment) {
        client.config(InstanceSpec.of("i1", environment, "orders"))
                .guard(change ->
                        change.newValue("password").filter("typed"::equals).map(value -> "too short"));
    }

    private AttuneClient connect() {
        return AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build();
    }

    @ParameterizedTest
    @MethodSource("emergencies")
    void emergency_passesBoth_withPermissionAndReason(String line) throws Exception {
        String environment = prepare("{\"approvals\": 1, " + FREEZE + "}");
        String command = line.replace("ENV", environment) + " --emergency";
        ok("token create " + environment + " --role scoped --grant " + environment + "/*/*:admin --to " + environment
                + ".token");
        String token =
                Files.readString(directory.resolve(environment + ".token")).strip();

        assertThat(run(new InProcessCli(directory, node.cli().endpoints(), token), command + " -m outage"))
                .contains("needed: emergency");
        assertThat(run(node.cli(), command)).contains("needs a reason");
        assertUnchanged(environment);
        String told = run(node.cli(), command + " -m outage");

        assertThat(ok("audit list --target " + environment + "/orders"))
                .as(told)
                .contains("file.emergency", "outage");
    }

    /** Release 1 has the secret "typed", and lies two releases back. */
    private String prepare(String settings) throws Exception {
        String environment = "e" + environments.incrementAndGet();
        for (String password : List.of("typed", "older", "old"))
            send("PUT", environment + FILE, "size=1\npassword={secret}" + password + "\n");
        send("PUT", environment + "/settings", settings);
        return environment;
    }

    /** The last release has replaced "typed" with "old", as a change and by rollout 1. */
    private String prepareUndo(String settings) throws Exception {
        String environment = "e" + environments.incrementAndGet();
        send("PUT", environment + FILE, "size=1\npassword={secret}typed\n");
        String id = ok("set " + environment + "/orders/app.properties password old --submit")
                .split(" ", -1)[1];
        ok("change release " + environment + " " + id + " --strategy atomic --wait");
        send("PUT", environment + "/settings", settings);
        return environment;
    }

    private String publishWithNacos(String environment) throws Exception {
        return sendTo(
                "POST",
                node.facade(0) + "/nacos/v1/cs/configs?group=orders&dataId=app.properties&tenant=" + environment
                        + "&accessToken=" + node.cli().token() + "&content="
                        + URLEncoder.encode(CONTENT, StandardCharsets.UTF_8),
                "");
    }

    private String publishWithApollo(String environment) throws Exception {
        String namespace =
                node.facade(1) + "/openapi/v1/envs/" + environment + "/apps/orders/clusters/default/namespaces/app";
        sendTo("PUT", namespace + "/items/password", "{\"value\": \"typed\"}");
        return sendTo("POST", namespace + "/releases", "{\"releaseTitle\": \"new\"}");
    }

    private void assertUnchanged(String environment) throws Exception {
        assertThat(reveal(environment)).contains("password=old");
        assertThat(send("GET", environment + FILE + "/gray", "")).contains("\"rules\":[]");
    }

    private String reveal(String environment) throws Exception {
        return send("GET", environment + FILE + "?secrets=reveal", "");
    }

    private Named<Write> command(String... lines) {
        return Named.of(
                lines[0],
                environment -> Stream.of(lines)
                        .map(line -> run(node.cli(), line.replace("ENV", environment)))
                        .collect(Collectors.joining()));
    }

    private Named<Write> change(String edit) {
        return Named.of("change create " + edit, environment -> {
            String submitted = run(node.cli(), "change create " + environment + " --submit " + edit);
            return submitted
                    + run(
                            node.cli(),
                            "change release " + environment + " " + submitted.split(" ", -1)[1]);
        });
    }

    private Named<Write> route(String method, String path, String body) {
        return Named.of(method + " " + path, environment -> send(method, environment + path, body));
    }

    private String promote(String environment) throws Exception {
        send("PUT", environment + "-from" + FILE, CONTENT);
        return run(
                node.cli(),
                "promote " + environment + "-from/orders/app.properties " + environment + " --key password --yes");
    }

    private String publishWithSdk(String environment) {
        try (AttuneClient client = connect()) {
            return client.files()
                    .publish(
                            new Coordinate(environment, "orders", Coordinate.DEFAULT_CLUSTER, "app.properties"),
                            Bytes.utf8(CONTENT),
                            "")
                    .handle((done, failure) -> String.valueOf(failure))
                    .join();
        }
    }

    private static String run(InProcessCli cli, String line) {
        return cli.runWith(Map.of("EDITOR", "cp source/app.properties", "VISUAL", ""), "", line.split(" ", -1))
                .text();
    }

    private String send(String method, String path, String body) throws Exception {
        return sendTo(method, node.cli().endpoints() + "/api/v1/envs/" + path, body);
    }

    /** Returns the warnings and the body of the response. */
    private String sendTo(String method, String url, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .header("Authorization", "Bearer " + node.cli().token())
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return String.join(" ", response.headers().allValues("Attune-Warning")) + response.body();
    }
}
