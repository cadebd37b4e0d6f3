package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.services.base.memory.NodeLimits;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Lists that a node reads as a whole stay readable, and can be cleaned up if they were written with a larger heap. */
final class StoredListLimitTest extends SharedNodeFixture {
    // Lists are readable up to 16 KiB.
    private static final long SMALL_HEAP = 64 << 10;
    private static final long LARGE_HEAP = 1 << 30;
    private static final String TEXT = "x".repeat(120);
    private static final String TAGS = "'tags': [" + join(50, "'#" + TEXT + "'") + "]";

    @BeforeEach
    void useLargeHeap() {
        setHeapBytes(LARGE_HEAP);
    }

    @AfterEach
    void resetHeap() {
        System.clearProperty(NodeLimits.HEAP_PROPERTY);
    }

    private static void setHeapBytes(long bytes) {
        System.setProperty(NodeLimits.HEAP_PROPERTY, Long.toString(bytes));
    }

    static Stream<Arguments> lists() {
        String grants = "'grants': ["
                + join(20, "{'environment': '#" + TEXT + "', 'application': 'a', 'file': 'f', 'verbs': ['read']}")
                + "]";
        String description = "{'description': '" + TEXT.repeat(8) + "', 'owner': '" + TEXT.repeat(8) + "'}";
        String freeze = "{'freezes': [{'from': '2020-01-01T00:00:00Z', 'to': '2020-01-02T00:00:00Z', 'reason': '"
                + TEXT.repeat(30) + "'}]}";
        String channel = "{'type': 'webhook', 'url': 'ORIGIN', 'applications': [" + join(30, "'#" + TEXT + "'") + "]}";
        String tuning = "pins, kill switches and policy states";
        String message = "?message=" + TEXT.repeat(4);
        return Stream.of(
                arguments("tokens", "POST /tokens", "{'name': 't', 'role': 'scoped', " + grants + "}", "/tokens"),
                arguments("groups", "PUT /groups/g#", "{" + grants + "}", "/groups"),
                arguments(
                        "notification channels",
                        "PUT /envs/quiet/notifications/channels/c#",
                        channel,
                        "/envs/quiet/notifications/channels"),
                arguments(
                        "file settings",
                        "PUT /envs/e/apps/a/files/#.txt/settings",
                        "{" + TAGS + "}",
                        "/envs/e/export?settings=true"),
                arguments("environment settings", "PUT /envs/f#/settings", freeze, ""),
                arguments(
                        "metric settings",
                        "PUT /envs/e/apps/a#/signals/settings",
                        "{'keep': [" + join(3, "'m#" + TEXT + "'") + "]}",
                        ""),
                arguments("environment descriptions", "PUT /envs/d#", description, "/envs"),
                arguments("application descriptions", "PUT /envs/e/apps/d#", description, "/envs/e/apps"),
                arguments(
                        "paths of managed files",
                        "POST /envs/e/sources/git",
                        "{'adopt': [{'path': 'a/default/#.txt', 'origin': '" + TEXT.repeat(8)
                                + "'}], 'forget': [], 'keepChanges': []}",
                        "/envs/e/sources/git"),
                arguments(tuning, "PUT /envs/e/apps/a/tune/pins/k#" + message, "", "/envs/e/tune"),
                // The pins above have filled the list, but have left space for kill switches.
                arguments(tuning, "PUT /envs/e/apps/a#/tune/kill-switch" + message, "", "/envs/e/tune"));
    }

    @BeforeAll
    void createEnvironment() throws Exception {
        ok("PUT /envs/e/apps/a/files/a.txt", "1");
        ok("POST /notifications/destinations", "{'destinations': ['ORIGIN']}");
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("lists")
    void fullList_refusesAdditions_andStaysReadable(String name, String write, String body, String list)
            throws Exception {
        setHeapBytes(SMALL_HEAP);
        HttpResponse<String> response;
        int count = 0;
        do response = send(number(write, count), number(body, count));
        while (response.statusCode() < 300 && ++count < 30);

        assertThat(response.body()).contains("FAILED_PRECONDITION", "The stored " + name + " have reached");
        assertThat(count).isPositive();
        if (!list.isEmpty()) assertThat(send("GET " + list, "").statusCode()).isEqualTo(200);

        setHeapBytes(SMALL_HEAP / 4);
        if (write.startsWith("PUT")) ok(number(write, 0), number(body, 0));
    }

    @Test
    void largeCanaryRules_areLimitedAcrossEnvironments_andSmallOnesStayPossible() throws Exception {
        String file = "/envs/canary#/apps/a/files/a.txt";
        String large = "{'text': '2', 'labels': {" + join(20, "'l#': 'v'") + "}}";
        for (int i = 0; i < 2; i++) ok("PUT " + number(file, i), "1");
        setHeapBytes(SMALL_HEAP);
        String first = number(file, 0) + "/gray/r";
        String second = number(file, 1) + "/gray/r";
        ok("PUT " + first, large);

        assertThat(send("PUT " + second, large).body()).contains("The stored canary rules have reached");
        ok("PUT " + second, "{'text': '2', 'percent': 10}");
        assertThat(send("PUT " + second, large.replace("'text': '2', ", "")).body())
                .contains("The stored canary rules have reached");
        ok("PUT " + first, large);
        ok("DELETE " + first, "");
        ok("PUT " + second, large);
    }

    @Test
    void listAboveTheReadLimit_isNamed_andCanBeCleanedUp() throws Exception {
        String env = "/envs/large";
        String file = env + "/apps/a/files/#.txt";
        ok("PUT " + number(file, 0), "1");
        // Reads of up to 128 KiB are never refused.
        for (int i = 0; i < 3; i++)
            ok(
                    "PUT " + number(file, i) + "/settings",
                    "{'environmentKeys': [" + join(250, "'#" + TEXT + TEXT + "'") + "]}");
        ok(
                "POST " + env + "/sources/git",
                "{'forget': [], 'keepChanges': [], 'adopt': ["
                        + join(150, "{'path': 'a/default/#.txt', 'origin': '" + TEXT.repeat(8) + "'}") + "]}");
        setHeapBytes(SMALL_HEAP);

        assertThat(send("GET " + env + "/export?settings=true", "").body()).contains("attune.json", "a/default/");
        assertThat(send("GET " + env + "/sources/git", "").body())
                .contains("TOO_LARGE", "The stored paths of managed files exceed");

        for (int i = 0; i < 3; i++) ok("PUT " + number(file, i) + "/settings", "{'environmentKeys': []}");
        ok(
                "POST " + env + "/sources/git",
                "{'adopt': [], 'keepChanges': [], 'forget': [" + join(150, "'a/default/#.txt'") + "]}");
        assertThat(send("GET " + env + "/export?settings=true", "").statusCode())
                .isEqualTo(200);
        ok("GET " + env + "/sources/git", "");
    }

    @Test
    void settingsInAChange_areLimited_whenItIsReleasedOrRolledOut() throws Exception {
        String change = submitForReview(
                "reviewed",
                join(3, "{'path': 'a/default/#.txt', 'base64': 'MQ==', 'settings': {'public': true, " + TAGS + "}}"));
        String approver = node.token("publisher");
        setHeapBytes(SMALL_HEAP);
        assertThat(node.call("POST", "/api/v1" + change + "/approve", approver, "")
                        .body())
                .contains("APPROVED");

        assertThat(send("POST " + change + "/rollout", "{}").body()).contains("The stored file settings have reached");
        assertThat(send("POST " + change + "/release", "").body()).contains("The stored file settings have reached");

        setHeapBytes(LARGE_HEAP);
        ok("POST " + change + "/release", "");
    }

    @Test
    void sourceWhoseChangesAreTooLargeToList_canBeReadAndCleanedUp() throws Exception {
        for (String app : List.of("a", "b"))
            submitForReview("busy", join(25, "{'path': '" + app + "/default/#.txt', 'base64': 'MQ=='}"));
        setHeapBytes(SMALL_HEAP);

        assertThat(send("GET /envs/busy/changes", "").body()).contains("TOO_LARGE", "These changes name more than");
        assertThat(ok("GET /envs/busy/sources/git", "").path("changes")).hasSize(2);
        ok("POST /envs/busy/sources/git", "{'adopt': [], 'forget': [], 'keepChanges': []}");
        assertThat(ok("GET /envs/busy/sources/git", "").path("changes")).isEmpty();
    }

    @Test
    void overview_showsAnEnvironmentWithoutReleases_whileItsChangeIsOpen() throws Exception {
        String change = submitForReview("unreleased", "{'path': 'a/default/a.txt', 'base64': 'MQ=='}");
        assertThat(ok("GET /attention", "").toString())
                .contains("unreleased", change.substring(change.lastIndexOf('/') + 1));

        ok("POST /envs/unreleased/sources/git", "{'adopt': [], 'forget': [], 'keepChanges': []}");
        assertThat(ok("GET /attention", "").toString()).doesNotContain("unreleased");
    }

    @Test
    void storedPoliciesAboveTheLimit_areReportedAsNotRunning_andCanBeDeleted() throws Exception {
        String app = "/envs/tuned/apps/a";
        ok("PUT " + app + "/files/application.yaml", "k: 1");
        for (String name : List.of("old", "new"))
            ok(
                    "PUT " + app + "/files/" + name + ".policy",
                    "kind: TuningPolicy\nmetadata: {name: " + name + ", app: a}\n"
                            + "spec: {key: k, envelope: [1, 9], steps: {when: 'avg(m, 30s) > 1', set: 2}}\n#"
                            + "x".repeat(25_000));
        setHeapBytes(8 << 20);

        JsonNode list = ok("GET /envs/tuned/tune", "");
        assertThat(list.path("policies")).hasSize(1);
        assertThat(list.path("problems").toString()).contains("new.policy are not running", "ATTUNE_HEAP");
        assertThat(send("GET " + app + "/tune/policies/new", "").body()).contains("are not running");
        assertThat(send("PUT " + app + "/files/application.yaml", "k: 2").body())
                .contains("TOO_LARGE", "policy files");

        ok("DELETE " + app + "/files/old.policy", "");
        ok("GET " + app + "/tune/policies/new", "");
        ok("PUT " + app + "/files/application.yaml", "k: 2");
        setHeapBytes(SMALL_HEAP);
        assertThat(send(
                                "PUT /envs/tuned/apps/b/files/third.policy",
                                "kind: RolloutPolicy\nmetadata: {name: r, app: b}\nspec: {match: {keys: [k]}, stages: [1, 100%]}")
                        .body())
                .contains("more than 2 policy files, including deleted ones");
    }

    private String submitForReview(String environment, String files) throws Exception {
        String path = "/envs/" + environment;
        ok("PUT " + path + "/settings", "{'approvals': 1}");
        return path + "/changes/"
                + ok(
                                "POST " + path + "/sources/git/changes",
                                "{'message': 'm', 'release': false, 'retry': false, 'files': [" + files + "]}")
                        .path("id")
                        .asString();
    }

    private HttpResponse<String> send(String request, String body) throws Exception {
        String[] parts = request.split(" ", 2);
        // Creating each environment would fill another list.
        return node.call(
                parts[0],
                "/api/v1" + parts[1],
                node.administrator(),
                body.replace('\'', '"').replace("ORIGIN", "http://127.0.0.1:" + node.port()),
                CodedWarning.ACCEPT_HEADER,
                "unknown-environment");
    }

    private JsonNode ok(String request, String body) throws Exception {
        HttpResponse<String> response = send(request, body);
        assertThat(response.statusCode()).as("%s: %s", request, response.body()).isBetween(200, 299);
        return json(response);
    }

    private static String number(String template, int number) {
        return template.replace("#", Integer.toString(number));
    }

    private static String join(int count, String template) {
        return IntStream.range(0, count).mapToObj(i -> number(template, i)).collect(Collectors.joining(","));
    }
}
