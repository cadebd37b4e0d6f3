package dev.attune.facades.apollo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.config.format.Document;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.facades.RunningFacade;
import dev.attune.http.Json;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.write.publish.WriteOptions;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ApolloHttpTest {
    private RunningFacade server;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = new RunningFacade(new Apollo(), directory, Map.of("anonymous", "reader"));
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private void setPublic(String file, boolean shared) {
        server.fileSettings.update(
                RunningFacade.ADMIN,
                new Coordinate("prod", "platform", "default", file),
                old -> new FileSettings(shared, "", List.of(), ""));
    }

    private CompletableFuture<HttpResponse<String>> poll(String namespace, long known) {
        String notifications = "[{\"namespaceName\":\"" + namespace + "\",\"notificationId\":" + known + "}]";
        return server.send(
                "GET",
                "/notifications/v2?" + RunningFacade.form("appId", "orders", "notifications", notifications),
                "");
    }

    private static long awaitNotification(CompletableFuture<HttpResponse<String>> poll) {
        HttpResponse<String> response = poll.join();
        assertThat(response.statusCode()).isEqualTo(200);
        return Json.tree(Bytes.utf8(response.body()))
                .get(0)
                .get("notificationId")
                .asLong();
    }

    private String manage(String method, String path, String body) throws Exception {
        return server.call(
                method,
                "/openapi/v1/envs/PRO/apps/tools/clusters/default/namespaces" + path,
                body,
                "Authorization",
                "admin");
    }

    @Test
    void hold_isShorterThanTheUsualTimeoutOfHaproxy() {
        assertThat(Apollo.HOLD).isPositive().isLessThan(Duration.ofSeconds(50));
    }

    @Test
    void poll_endsWhenTheApplicationOverridesAPublicNamespace() {
        server.release("platform", "db.properties", "a=1");
        setPublic("db.properties", true);
        long known = awaitNotification(poll("db", -1));
        CompletableFuture<HttpResponse<String>> parked = poll("db", known);

        server.release("orders", "DB.properties", "a=2");

        assertThat(awaitNotification(parked)).isGreaterThan(known);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, poll blue poll, blue",
        "10.0.0.2, blue poll, blue",
        "10.0.0.3, none poll blue poll, none blue"
    })
    void clientWhosePollsOmitItsLabel_isListedOnce(String ip, String requests, String labels) throws Exception {
        server.release("labeled", "application.properties", "a=1");
        String notifications = "[{\"namespaceName\":\"application\",\"notificationId\":-1}]";
        Map<String, String> paths = Map.of(
                "poll", "/notifications/v2?" + RunningFacade.form("appId", "labeled", "notifications", notifications),
                "blue", "/configs/labeled/default/application?label=blue",
                "none", "/configs/labeled/default/application?label=");

        for (String each : requests.split(" ", -1))
            assertThat(server.call("GET", paths.get(each) + "&ip=" + ip, "")).startsWith("200");

        assertThat(server.listed)
                .filteredOn(instance -> instance.ip().equals(ip))
                .map(instance -> instance.labels().getOrDefault("label", "none"))
                .containsExactlyInAnyOrder(labels.split(" ", -1));
    }

    @Test
    void poll_endsWhenAFileBecomesPublicOrPrivate() {
        server.release("platform", "mq.properties", "a=1");
        CompletableFuture<HttpResponse<String>> parked = poll("mq", -1);

        setPublic("mq.properties", true);
        long known = awaitNotification(parked);
        setPublic("mq.properties", false);

        assertThat(awaitNotification(poll("mq", known))).isGreaterThan(known);
    }

    @Test
    void management_refusedReleaseRepeatedWithAnotherTitle_isNotReportedAsReleased() throws Exception {
        server.release("tools", "reviewed.properties", "a=1\n");
        assertThat(manage("PUT", "/reviewed/items/a", "{\"value\":\"2\"}")).startsWith("200");
        requireApprovals(1);
        try {
            assertThat(manage("POST", "/reviewed/releases", "{\"releaseTitle\":\"first\"}"))
                    .contains("has to approve");
            assertThat(manage("POST", "/reviewed/releases", "{\"releaseTitle\":\"second\"}"))
                    .contains("Nothing was released");
        } finally {
            requireApprovals(0);
        }
    }

    @Test
    void blankContent_isRefused_butTheLastItemCanBeDeleted() throws Exception {
        server.release("tools", "last.yaml", "a: 1\n");
        server.release("tools", "final.properties", "a=1\n");

        assertThat(manage("PUT", "/last.yaml/items/content", "{\"value\":\"\\n\"}"))
                .contains("attune put prod/tools/default/last.yaml --accept-warning empty-content");
        for (String item : List.of("/last.yaml/items/content", "/final/items/a")) {
            assertThat(manage("DELETE", item, "")).startsWith("200");
            assertThat(manage("POST", item.replaceFirst("items/.*", "releases"), "{\"releaseTitle\":\"none\"}"))
                    .startsWith("200");
        }
        for (String namespace : List.of("last.yaml", "final"))
            assertThat(server.call("GET", "/configfiles/raw/tools/default/" + namespace, "")
                            .strip())
                    .isEqualTo("200");
    }

    @Test
    void cluster_startsWithItsFirstItem() throws Exception {
        server.release("split", "application.properties", "a=1\nb=2\n");
        String namespace = "/openapi/v1/envs/PRO/apps/split/clusters/sh/namespaces/application";
        String[] admin = {"Authorization", "admin"};

        assertThat(server.call("POST", namespace + "/items", "{\"key\":\"a\",\"value\":\"3\"}", admin))
                .startsWith("200");
        assertThat(server.call("POST", namespace + "/releases", "{\"releaseTitle\":\"sh\"}", admin))
                .startsWith("200");
        assertThat(server.call("GET", "/configs/split/sh/application", "")).contains("{\"a\":\"3\"}");
    }

    private void requireApprovals(int count) {
        server.fileSettings.updateEnvironment(
                RunningFacade.ADMIN, "prod", old -> new EnvironmentSettings(count, List.of(), 0, 0));
    }

    @Test
    void management_listsItemsAndChecksTheirPresence() throws Exception {
        server.release("tools", "application.properties", "a=1\nb=2\n");

        assertThat(manage("GET", "", "")).contains("\"items\":[{\"key\":\"a\",\"value\":\"1\"");
        assertThat(manage("GET", "/application/items?page=1&size=1", ""))
                .contains("\"key\":\"b\"")
                .doesNotContain("\"key\":\"a\"");
        assertThat(manage("POST", "/application/items", "{\"key\":\"a\",\"value\":\"3\"}"))
                .startsWith("400");
        assertThat(manage("PUT", "/application/items/c", "{\"value\":\"3\"}")).startsWith("404");
        assertThat(manage("PUT", "/application/items/c?createIfNotExists=true", "{\"value\":\"3\"}"))
                .startsWith("200");
    }

    @Test
    void rawProperties_withAKeyNamedContent_haveAllKeys() throws Exception {
        server.release("pages", "home.properties", "content=text\ntitle=Home\n");

        assertThat(server.call("GET", "/configfiles/raw/pages/default/home", ""))
                .contains("content=text", "title=Home");
    }

    @Test
    void secretWithADollarBrace_arrivesUnchanged(@TempDir Path directory) throws Exception {
        try (RunningFacade open = new RunningFacade(new Apollo(), directory, Map.of("anonymous", "admin"))) {
            open.release("vault", "application.properties", "p={secret}ab${x}cd\nq=$${y}");

            assertThat(open.call("GET", "/configs/vault/default/application", ""))
                    .contains("ab${x}cd", "$${y}");
        }
    }

    @Test
    void updateOfAWholeText_keepsItsSecrets_andAReleaseMessageHasNone() throws Exception {
        String all = "/openapi/v1/envs/PRO/apps/whole/clusters/default/namespaces/";
        String[] admin = {"Authorization", "admin"};
        server.release("whole", "a.yaml", "pw: '{secret}old'");
        server.release("whole", "a.txt", "{secret}old");

        for (String file : List.of("a.yaml", "a.txt")) {
            server.call("PUT", all + file + "/items/content", "{\"value\":\"pw: hunter2\"}", admin);
            for (String field : List.of("releaseComment", "releaseTitle", "releasedBy"))
                assertThat(server.call(
                                "POST", all + file + "/releases", "{\"" + field + "\":\"{secret}hunter2\"}", admin))
                        .startsWith("400")
                        .doesNotContain("hunter2");
            assertThat(server.call("POST", all + file + "/releases", "{}", admin))
                    .contains("release 2", "{sealed:")
                    .doesNotContain("hunter2");
        }
    }

    private void releaseOverlay(String content) {
        server.files
                .publisher()
                .publish(
                        RunningFacade.ADMIN,
                        new Coordinate("prod", "zoned", "sh", "zone.properties"),
                        Bytes.utf8(content),
                        WriteOptions.because(""));
    }

    @Test
    void clusterAndDataCenter_matchInAnyLetterCase() throws Exception {
        server.release("zoned", "zone.properties", "k=default");
        for (String content : List.of("k=created", "k=changed")) {
            String known = "[{\"namespaceName\":\"zone\",\"notificationId\":" + server.keyspace.revision() + "}]";
            CompletableFuture<HttpResponse<String>> poll = server.send(
                    "GET",
                    "/notifications/v2?"
                            + RunningFacade.form("appId", "zoned", "cluster", "SH", "notifications", known),
                    "");
            assertThat(server.call("GET", "/configfiles/zoned/bj/zone", "")).contains("k=default");

            releaseOverlay(content);

            assertThat(awaitNotification(poll)).isPositive();
            for (String place : List.of("SH/zone", "default/zone?dataCenter=Sh"))
                assertThat(server.call("GET", "/configfiles/zoned/" + place, ""))
                        .contains(content);
        }
    }

    @Test
    void commentAndType_areReleasedAndRemovedWithTheItem() throws Exception {
        server.release("tools", "notes.properties", "# by hand\r\nx=1\r\ny=2");
        String item = "{\"key\":\"x\",\"value\":\"1\",\"comment\":\"上限 {secret} $1\\nz=3\\\\\",\"type\":1}";

        assertThat(manage("PUT", "/notes/items/x", item)).isEqualTo("200 " + item);
        assertThat(manage("POST", "/notes/releases", "{}")).contains("release 2", "{\"x\":\"1\",\"y\":\"2\"}");
        assertThat(manage("GET", "/notes", "")).contains(item);
        assertThat(manage("GET", "/notes?fillItemDetail=false", "")).contains("\"items\":[]");

        manage("DELETE", "/notes/items/x", "");
        manage("POST", "/notes/releases", "{}");
        Coordinate file = new Coordinate("prod", "tools", "default", "notes.properties");
        assertThat(server.files
                        .reader()
                        .read(RunningFacade.ADMIN, file, ReadLevel.LINEARIZABLE)
                        .release()
                        .text()
                        .toUtf8())
                .isEqualTo("# by hand\r\ny=2\r\n");
    }

    @Test
    void itemNote_thatOutgrowsTheFileWhenEscaped_isRefused() {
        assertThatThrownBy(() -> new ItemNote("{".repeat(400_000), 0).writeTo("a.properties", Bytes.utf8("a=1"), "a"))
                .hasMessageContaining("too large after the edit");
    }

    @Test
    void itemNote_keepsAnyCommentAndEveryValue() {
        Random random = new Random(1);
        for (String text : List.of("a=1", "a=1\\", "a=1\n#---\n", "# apollo-item {\na=1\r"))
            for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16))
                for (int limit : List.of(0x80, 0x100, 0xd000)) {
                    ItemNote note =
                            new ItemNote(new String(random.ints(200, 0, limit).toArray(), 0, 200), 3);

                    Bytes written = note.writeTo("a.properties", Bytes.wrap(text.getBytes(charset)), "a");

                    assertThat(ItemNote.readAll(written)).containsEntry("a", note);
                    assertThat(Document.stored("a.properties", written).keys()).isEqualTo(Map.of("a", "1"));
                }
    }

    @Test
    void notification_omitsThePropertiesSuffix() {
        server.release("orders", "cache.properties", "a=1");

        assertThat(poll("Cache.properties", -1).join().body())
                .contains("\"namespaceName\":\"Cache\"")
                .doesNotContain(".properties");
    }

    @Test
    void release_keepsTitleCommentAndOperatorButNotAsTheAuthor() throws Exception {
        manage("POST", "/titled/items", "{\"key\":\"a\",\"value\":\"1\"}");
        manage(
                "POST",
                "/titled/releases",
                "{\"releaseTitle\":\"2.1\",\"releaseComment\":\"Sale\",\"releasedBy\":\"ci\"}");

        assertThat(manage("GET", "/titled/releases/latest", ""))
                .contains("\"name\":\"2.1\",\"comment\":\"Sale\",\"dataChangeCreatedBy\":\"ci\"");
        Coordinate file = new Coordinate("prod", "tools", "default", "titled.properties");
        assertThat(server.files
                        .reader()
                        .read(RunningFacade.ADMIN, file, ReadLevel.LINEARIZABLE)
                        .release()
                        .author())
                .isEqualTo("admin");
    }

    @Test
    void extendInfo_comparesTheDraftWithTheRelease() throws Exception {
        server.release("tools", "draft.properties", "same=1\nchanged=2\ngone=3\n");
        manage("PUT", "/draft/items/changed", "{\"value\":\"4\"}");
        manage("POST", "/draft/items", "{\"key\":\"added\",\"value\":\"5\"}");
        manage("DELETE", "/draft/items/gone", "");

        assertThat(manage("GET", "/draft?extendInfo=true", ""))
                .containsSubsequence(
                        "\"itemModifiedCnt\":3",
                        "same",
                        "\"isModified\":false",
                        "changed",
                        "\"oldValue\":\"2\",\"newValue\":\"4\"",
                        "added",
                        "\"isNewlyAdded\":true",
                        "gone",
                        "\"isDeleted\":true");
        assertThat(manage("GET", "/draft", "")).doesNotContain("extendInfo", "gone");
    }

    @Test
    void itemOfAYamlFile_keepsItsNoteUntilItIsDeleted() throws Exception {
        String item = "{\"key\":\"content\",\"value\":\"a: 1\",\"comment\":\"" + "c".repeat(256) + "\",\"type\":3}";
        manage("POST", "/pool.yaml/items", item);
        manage("POST", "/pool.yaml/releases", "{}");

        assertThat(manage("GET", "/pool.yaml/items/content", "")).isEqualTo("200 " + item);
        assertThat(server.call("GET", "/configfiles/raw/tools/default/pool.yaml", ""))
                .isEqualTo("200 a: 1");
        manage("DELETE", "/pool.yaml/items/content", "");
        assertThat(manage("GET", "/pool.yaml", "")).startsWith("200").doesNotContain("a: 1", "ccc");
    }

    @Test
    void applications_includeOtherEnvironments() throws Exception {
        server.files
                .publisher()
                .publish(
                        RunningFacade.ADMIN,
                        new Coordinate("dev", "young", "sh", "a.properties"),
                        Bytes.utf8("a=1"),
                        WriteOptions.because(""));

        assertThat(server.call("GET", "/openapi/v1/apps?appIds=absent,%20young", "", "Authorization", "admin"))
                .isEqualTo("200 [{\"appId\":\"young\",\"name\":\"young\"}]");
        assertThat(server.call("GET", "/openapi/v1/apps/young/envclusters", "", "Authorization", "admin"))
                .isEqualTo("200 [{\"env\":\"PRO\",\"clusters\":[]},{\"env\":\"dev\",\"clusters\":[\"sh\"]}]");
    }

    @Test
    void namespaceList_isLimitedByTheHeap() throws Exception {
        for (int i = 0; i < 4; i++) server.release("wide", i + ".txt", "x".repeat(300_000));
        String all = "/openapi/v1/envs/PRO/apps/wide/clusters/default/namespaces";
        assertThat(server.call("GET", all, "", "Authorization", "admin")).startsWith("200");
        System.setProperty(NodeLimits.HEAP_PROPERTY, "20000000");
        try {
            assertThat(server.call("GET", all, "", "Authorization", "admin"))
                    .startsWith("413")
                    .contains("more than 1000000 characters");
        } finally {
            System.clearProperty(NodeLimits.HEAP_PROPERTY);
        }
    }

    @Test
    void concurrentItemEdits_areAllReleased() throws Exception {
        String namespace = "/openapi/v1/envs/PRO/apps/busy/clusters/default/namespaces/application";
        List<FutureTask<String>> edits = IntStream.range(0, 8)
                .mapToObj(i -> new FutureTask<>(() -> server.call(
                        "POST",
                        namespace + "/items",
                        "{\"key\":\"k" + i + "\",\"value\":\"1\"}",
                        "Authorization",
                        "admin")))
                .toList();

        edits.forEach(each -> new Thread(each).start());

        for (FutureTask<String> each : edits) assertThat(each.get()).startsWith("200");
        assertThat(server.call("POST", namespace + "/releases", "{}", "Authorization", "admin"))
                .contains("k0", "k1", "k2", "k3", "k4", "k5", "k6", "k7");

        server.call("DELETE", namespace + "/items/k0", "", "Authorization", "admin");
        server.release("busy", "application.properties", "other=1");
        assertThat(server.call("POST", namespace + "/releases", "{}", "Authorization", "admin"))
                .startsWith("409")
                .contains("attune change reject");
    }

    @Test
    void managementToken_mayHaveTheBearerScheme() throws Exception {
        assertThat(server.call("GET", "/openapi/v1/apps", "", "Authorization", "Bearer admin"))
                .startsWith("200");
    }

    @Test
    void secretThatTheTokenMayNotRead_isNeverReturnedAsAMask() throws Exception {
        server.release("safe", "db.properties", "hint=••••••••\npw=db?p={secret}hunter2\n");
        String all = "/openapi/v1/envs/PRO/apps/safe/clusters/default/namespaces";
        String[] publisher = {"Authorization", "publisher"};

        for (String path : List.of("", "/db", "/db/items", "/db/items/pw", "/db/releases/latest")) {
            assertThat(server.call("GET", all + path, "", publisher))
                    .startsWith("403")
                    .contains("pw in db.properties", "read-secret");
            assertThat(server.call("GET", all + path, "", "Authorization", "admin"))
                    .contains("hunter2");
        }
        for (String path : List.of("?fillItemDetail=false", "/db/items/hint", "/db/items?size=1"))
            assertThat(server.call("GET", all + path, "", publisher)).startsWith("200");
        server.call("PUT", all + "/db/items/hint", "{\"value\":\"x\"}", publisher);
        assertThat(server.call("POST", all + "/db/releases", "{}", publisher))
                .startsWith("200")
                .contains("{\"hint\":\"x\"}");

        server.call("DELETE", all + "/db/items/pw", "", publisher);
        server.call("POST", all + "/db/items", "{\"key\":\"pw\",\"value\":\"plain\"}", publisher);
        assertThat(server.call("GET", all + "/db", "", publisher))
                .as("a key that is added again stays secret")
                .startsWith("403");
        server.call("DELETE", all + "/db/items/pw", "", publisher);
        assertThat(server.call("GET", all + "/db", "", publisher)).startsWith("200");
        assertThat(server.call("GET", all + "/db?extendInfo=true", "", publisher))
                .startsWith("403");
    }

    @Test
    void parkedPoll_reservesMemoryForEachNamespace() {
        MemoryPool memory = server.streams.memory().subscriptions();
        String known = IntStream.range(0, 60)
                .mapToObj(i -> "{\"namespaceName\":\"n" + i + "\",\"notificationId\":-1}")
                .collect(Collectors.joining(",", "[", "]"));
        var poll = server.send(
                "GET", "/notifications/v2?" + RunningFacade.form("appId", "many", "notifications", known), "");
        await().until(() -> memory.used() > 48_000);

        server.release("many", "n0.properties", "a=1");

        assertThat(awaitNotification(poll)).isPositive();
        await().until(() -> memory.used() < 48_000);
    }
}
