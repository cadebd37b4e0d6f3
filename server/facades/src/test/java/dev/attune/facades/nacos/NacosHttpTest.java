package dev.attune.facades.nacos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.config.settings.FileSettings;
import dev.attune.facades.RunningFacade;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.http.Json;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What clients of other languages and scripts send; the real 1.x client has a test of its own. */
final class NacosHttpTest {
    private static final String CONFIGS = "/nacos/v1/cs/configs";
    private static final String LISTENER = CONFIGS + "/listener";
    private static final String[] FORM = {"Content-Type", "application/x-www-form-urlencoded"};
    private static final String[] ONLY_LOOK = {
        "Content-Type", "application/x-www-form-urlencoded", "Long-Pulling-Timeout-No-Hangup", "true"
    };
    private static final String ONE = "?accessToken=admin&dataId=limits.properties&group=orders";

    private RunningFacade nacos;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        nacos = new RunningFacade(new Nacos(), directory);
    }

    @AfterEach
    void stop() {
        nacos.close();
    }

    private String publish(String dataId, String content, String... headers) throws Exception {
        String form = RunningFacade.form(
                "accessToken", "admin", "dataId", dataId, "group", "orders", "content", content, "desc", "more room");
        return nacos.call("POST", CONFIGS, form, headers.length == 0 ? FORM : headers);
    }

    private static String listens(String dataId, String content) {
        String line = dataId + '\2' + "orders" + '\2' + (content.isEmpty() ? "" : NacosConfig.md5(content)) + '\1';
        return RunningFacade.form("accessToken", "admin", "Listening-Configs", line);
    }

    @Test
    void publishedContent_isAReleaseThatTheClientReadsBack() throws Exception {
        assertThat(nacos.call("GET", CONFIGS + ONE, "")).isEqualTo("404 config data not exist");

        assertThat(publish("limits.properties", "größe=1\nurl=${home}/x\n")).isEqualTo("200 true");

        HttpResponse<String> read =
                nacos.send("GET", CONFIGS + ONE + "&tenant=public", "").get(60, TimeUnit.SECONDS);
        assertThat(read.body()).isEqualTo("größe=1\nurl=${home}/x\n");
        assertThat(read.headers().firstValue("Content-MD5")).contains(NacosConfig.md5(read.body()));
        assertThat(read.headers().firstValue("Config-Type")).contains("properties");
        assertThat(nacos.files
                        .reader()
                        .read(
                                dev.attune.services.auth.Callers.administrator("ada"),
                                new NacosAddressMapper("prod").file(new ConfigKey("limits.properties", "orders", "")),
                                ReadLevel.LINEARIZABLE)
                        .release()
                        .message())
                .isEqualTo("more room");
        assertThat(nacos.call("DELETE", CONFIGS + ONE, "")).isEqualTo("200 true");
        assertThat(nacos.call("DELETE", CONFIGS + ONE, "")).isEqualTo("200 true");
        assertThat(nacos.call("GET", CONFIGS + ONE, "")).startsWith("404");
    }

    @Test
    void blankContent_isRefusedWithTheCommandThatAcceptsIt() throws Exception {
        publish("limits.properties", "a=1");

        assertThat(publish("limits.properties", "\n"))
                .contains("attune put prod/orders/default/limits.properties --accept-warning empty-content");
        assertThat(nacos.call("POST", CONFIGS + ONE + "&betaIps=10.0.0.1", "content=%0A", FORM))
                .contains("attune canary set prod/orders/default/limits.properties nacos-beta --accept-warning");
        assertThat(nacos.call("GET", CONFIGS + ONE, "")).isEqualTo("200 a=1");
    }

    @Test
    void dataIdsWithRelatedNames_areIndependent() throws Exception {
        for (String dataId : List.of("limits-dev.yaml", "limits.properties", "limits.yaml", "limits.yml"))
            assertThat(publish(dataId, "a: 1")).isEqualTo("200 true");
        for (String dataId : List.of("limits.properties", "limits.yaml", "limits.yml"))
            assertThat(nacos.call("DELETE", CONFIGS + ONE.replace("limits.properties", dataId), ""))
                    .isEqualTo("200 true");
        assertThat(nacos.call("POST", CONFIGS + ONE + "&tenant=prdo", "content=a", FORM))
                .isEqualTo("200 true");
    }

    @Test
    void clientWithAnotherContent_isAnsweredAtOnce() throws Exception {
        publish("limits.properties", "a=1");

        assertThat(nacos.call("POST", LISTENER, listens("limits.properties", "a=0"), FORM))
                .isEqualTo("200 limits.properties%02orders%01");
        assertThat(nacos.call("POST", LISTENER, listens("limits.properties", "a=1"), ONLY_LOOK))
                .isEqualTo("200 ");
        assertThat(nacos.call("POST", LISTENER, listens("other.yaml", ""), ONLY_LOOK))
                .isEqualTo("200 ");
    }

    @Test
    void longPoll_endsWhenItsTokenIsRevoked() throws Exception {
        var parked = nacos.send("POST", LISTENER, listens("limits.properties", ""), FORM);
        await().until(() -> nacos.streams.count() == 1);

        nacos.streams.closeForToken("admin", nacos.keyspace.revision() + 1);

        assertThat(parked.get(20, TimeUnit.SECONDS).body()).contains("revoked");
    }

    @Test
    void clientWithTheSameContent_isAnsweredWhenItChanges() throws Exception {
        publish("limits.properties", "a=1");

        CompletableFuture<HttpResponse<String>> parked =
                nacos.send("POST", LISTENER, listens("limits.properties", "a=1"), FORM);
        publish("other.properties", "b=1");
        publish("limits.properties", "a=2");

        assertThat(parked.get(20, TimeUnit.SECONDS).body()).isEqualTo("limits.properties%02orders%01");
    }

    @Test
    void publicationOnAnotherContent_isRefused() throws Exception {
        publish("limits.properties", "a=1");
        String[] first = {FORM[0], FORM[1], "casMd5", NacosConfig.md5("a=1")};

        assertThat(publish("limits.properties", "a=2", first)).isEqualTo("200 true");

        assertThat(publish("limits.properties", "a=3", first)).startsWith("409 Cas publish fail");
        assertThat(nacos.call("GET", CONFIGS + ONE, "")).isEqualTo("200 a=2");
    }

    @Test
    @DisplayName("a beta release goes to the addresses it names, until it is ended")
    void betaRelease_isAGrayRule() throws Exception {
        publish("limits.properties", "a=1");

        publish("limits.properties", "a=2", FORM[0], FORM[1], "betaIps", "10.0.0.9");
        assertThat(nacos.call("GET", CONFIGS + ONE, "")).isEqualTo("200 a=1");

        publish("limits.properties", "a=3", FORM[0], FORM[1], "betaIps", "10.0.0.9, 127.0.0.1");
        assertThat(nacos.call("GET", CONFIGS + ONE, "")).isEqualTo("200 a=3");
        assertThat(nacos.call("POST", LISTENER, listens("limits.properties", "a=1"), ONLY_LOOK))
                .contains("limits");

        assertThat(nacos.call("DELETE", CONFIGS + ONE + "&beta=true", "")).isEqualTo("200 true");
        assertThat(nacos.call("GET", CONFIGS + ONE, "")).isEqualTo("200 a=1");
    }

    @Test
    @DisplayName("secret values are shown to those who may read them, and the MD5 is that of what is shown")
    void secretValue_isShownByRights() throws Exception {
        publish("db.yaml", "db:\n  password: '{secret}hunter2' # note\n");
        String query = "&dataId=db.yaml&group=orders";

        assertThat(nacos.call("GET", CONFIGS + "?accessToken=admin" + query, ""))
                .contains("password: 'hunter2' # note");
        assertThat(nacos.call("GET", CONFIGS + "?accessToken=reader" + query, ""))
                .startsWith("403")
                .contains("db.password", "read-secret");
        for (String view : List.of("?show=all", "?search=blur"))
            assertThat(nacos.call("GET", CONFIGS + view + "&accessToken=reader" + query, ""))
                    .matches("(?s)(200|403) .*")
                    .doesNotContain("•", "hunter2");
        assertThat(nacos.call("GET", "/nacos/v1/cs/history?nid=1&accessToken=reader" + query, ""))
                .contains("{sealed:");
        assertThat(nacos.call("POST", LISTENER, listens("db.yaml", "db:\n  password: 'hunter2' # note\n"), ONLY_LOOK))
                .isEqualTo("200 ");
    }

    @Test
    void fileWithoutKeys_isServedWithItsSecret() throws Exception {
        publish("pin.txt", "pin = {secret}x:7");

        assertThat(nacos.call("GET", CONFIGS + "?accessToken=admin&dataId=pin.txt&group=orders", ""))
                .isEqualTo("200 pin = x:7");
    }

    @Test
    void callerWithoutRights_isRefusedAsTheClientsExpect() throws Exception {
        assertThat(nacos.call("GET", CONFIGS + "?dataId=a.yaml&group=orders", ""))
                .startsWith("403");
        assertThat(nacos.call("GET", CONFIGS + "?dataId=a.yaml&group=orders&accessToken=guess", ""))
                .startsWith("403");
        assertThat(nacos.call(
                        "POST",
                        CONFIGS,
                        RunningFacade.form(
                                "accessToken", "reader", "dataId", "a.yaml", "group", "orders", "content", "a: 1"),
                        FORM))
                .startsWith("403");
        String login = "/nacos/v1/auth/users/login?username=me";
        assertThat(nacos.call("POST", login, "password=guess", FORM)).startsWith("403");
        assertThat(nacos.call("POST", login, "password=admin", FORM))
                .isEqualTo(
                        "200 {\"accessToken\":\"admin\",\"tokenTtl\":18000,\"globalAdmin\":true,\"username\":\"me\"}");
    }

    @Test
    void oddInput_isRefusedWithItsReason() throws Exception {
        assertThat(nacos.call("GET", CONFIGS + "?accessToken=admin&dataId=a%3Fb&group=orders", ""))
                .startsWith("400")
                .contains("file: character 2 is not allowed");
        assertThat(nacos.call("GET", CONFIGS + "?accessToken=admin&dataId=a", ""))
                .contains("'group' is not present");
        assertThat(publish("a.json", "{"))
                .startsWith("400 line 1")
                .contains("attune file settings prod/orders/a.json --format text");
        assertThat(nacos.call("POST", LISTENER, "accessToken=admin&Listening-Configs=a%02b", FORM))
                .startsWith("400");
        assertThat(nacos.call("POST", LISTENER, "Listening-Configs=%zz", FORM)).startsWith("400");
        assertThat(nacos.call("GET", "/nacos/v1/ns/instance/list", ""))
                .startsWith("404 Attune does not serve this call. GET /nacos/v1/ns/instance/list is service discovery.")
                .contains("spring.cloud.nacos.discovery.server-addr");
    }

    @Test
    @Tag("full")
    @OnlyInLongRun
    void pageOfLargeFiles_isRefusedBeforeItFillsMemory() throws Exception {
        for (int i = 0; i < 13; i++) publish(i + ".txt", "x".repeat(2 << 20));
        String page = CONFIGS + "?accessToken=admin&search=blur&dataId=*.txt&group=&pageNo=";

        assertThat(nacos.call("GET", page + "1&pageSize=13", "")).contains("expected: a smaller page");
        assertThat(nacos.call("GET", page + "13&pageSize=1", "")).contains("\"dataId\":\"9.txt\"");
    }

    @Test
    void toolsFindConfigurations_byNameAndPage() throws Exception {
        for (String each : new String[] {"a.yaml", "b.yaml", "c.json"}) publish(each, "{}");

        assertThat(nacos.call(
                        "GET", CONFIGS + "?accessToken=admin&search=blur&dataId=*.yaml&group=&pageNo=2&pageSize=1", ""))
                .contains("\"totalCount\":2", "\"pagesAvailable\":2", "\"dataId\":\"b.yaml\"")
                .doesNotContain("a.yaml");
        assertThat(nacos.call(
                        "GET", "/nacos/v1/cs/history?accessToken=admin&search=accurate&dataId=c.json&group=orders", ""))
                .contains("\"totalCount\":1", "\"opType\":\"I\"");
        assertThat(nacos.call("GET", "/nacos/v1/console/namespaces?accessToken=admin", ""))
                .contains("\"namespaceShowName\":\"public\"");
    }

    @Test
    void password_isAcceptedAtEveryLoginAndAsAParameter() throws Exception {
        publish("limits.properties", "a=1");
        String read = CONFIGS + "?dataId=limits.properties&group=orders";

        assertThat(nacos.call("POST", "/nacos/v1/auth/login", "username=me&password=reader", FORM))
                .contains("\"accessToken\":\"reader\"");
        assertThat(nacos.call("GET", read + "&username=me&password=reader", "")).isEqualTo("200 a=1");
        assertThat(nacos.call("GET", read, "", "Authorization", "Bearer reader"))
                .isEqualTo("200 a=1");
        assertThat(nacos.call("GET", read + "&username=me&password=guess", "")).startsWith("403");
    }

    @Test
    void v2AndV3_useTheirNamesAndEnvelope() throws Exception {
        String v2 = "/nacos/v2/cs/config?accessToken=admin&dataId=a.yaml&group=orders&namespaceId=test";
        String v3 = "/cs/config?accessToken=admin&dataId=a.yaml&groupName=orders&namespaceId=test";

        assertThat(nacos.call("POST", v2, "content=a%3A+1", FORM))
                .isEqualTo("200 {\"code\":0,\"message\":\"success\",\"data\":true}");
        assertThat(nacos.call("GET", v2, "")).endsWith("\"data\":\"a: 1\"}");
        assertThat(nacos.call("GET", "/nacos/v3/client" + v3, ""))
                .contains("\"content\":\"a: 1\"", "\"beta\":false")
                .containsPattern("\"lastModified\":[1-9]");
        assertThat(nacos.call("GET", "/nacos/v3/admin" + v3.replace("config?", "config/list?"), ""))
                .contains("\"totalCount\":1", "\"groupName\":\"orders\"");
        assertThat(nacos.call("GET", v2.replace("config?", "history?nid=1&"), ""))
                .contains("\"content\":\"a: 1\"");
        assertThat(nacos.call("GET", "/nacos/v2/console/namespace/list?accessToken=admin", ""))
                .contains("\"configCount\":1");
        assertThat(nacos.call("GET", v2.replace("namespaceId", "tenant"), "")).startsWith("400 {\"code\":20002");
        assertThat(nacos.call("DELETE", "/nacos/v3/admin" + v3, "")).endsWith("\"data\":true}");
        assertThat(nacos.call("GET", v2, "")).startsWith("404 {\"code\":20004");
        assertThat(nacos.call("GET", "/nacos/v3/client" + v3, "")).startsWith("200 {\"code\":20004");
    }

    @Test
    void metadata_isStoredAndSearchable() throws Exception {
        String rules = CONFIGS + "?accessToken=admin&dataId=rules&group=orders";
        String search = CONFIGS + "?accessToken=admin&search=accurate&dataId=&group=&pageSize=1000&";
        publish("other.yaml", "a: 1");

        assertThat(nacos.call("POST", rules, "content=[]&type=json&appName=shop&config_tags=a,b", FORM))
                .isEqualTo("200 true");

        assertThat(nacos.send("GET", rules, "").join().headers().firstValue("Config-Type"))
                .contains("json");
        for (String filter : new String[] {"appName=shop", "config_tags=b", "types=json"})
            assertThat(nacos.call("GET", search + filter, "")).contains("\"totalCount\":1", "\"dataId\":\"rules\"");
    }

    @Test
    void unsupportedParameters_areRefused() throws Exception {
        for (String name : UnsupportedFields.names())
            assertThat(nacos.call("POST", CONFIGS + ONE, "content=a%3D1&" + name + "=true", FORM))
                    .startsWith("400 " + name + ": not supported");
        assertThat(nacos.call("GET", CONFIGS + ONE, "")).startsWith("404");
    }

    @Test
    void emptyFile_matchesAnEmptyMd5() throws Exception {
        nacos.release("orders", "empty.properties", "");

        assertThat(nacos.call("POST", LISTENER, listens("empty.properties", ""), ONLY_LOOK))
                .isEqualTo("200 ");
    }

    @Test
    void importedFileWithAnAddedSuffix_isServedUnderItsDataId() throws Exception {
        String rules = CONFIGS + "?accessToken=admin&dataId=rules&group=orders";
        nacos.release("orders", "rules.json", "[1]");
        assertThat(nacos.call("GET", rules, "")).startsWith("404");
        CompletableFuture<HttpResponse<String>> parked = nacos.send("POST", LISTENER, listens("rules", ""), FORM);

        nacos.fileSettings.update(
                RunningFacade.ADMIN,
                new Coordinate("prod", "orders", "default", "rules.json"),
                old -> new FileSettings(false, "", List.of("nacos.dataId=rules"), ""));

        assertThat(parked.get(60, TimeUnit.SECONDS).body()).isEqualTo("rules%02orders%01");
        assertThat(nacos.call("GET", rules, "")).isEqualTo("200 [1]");
        assertThat(publish("rules", "[2]")).isEqualTo("200 true");
        assertThat(nacos.call("GET", rules.replace("rules", "rules.json"), "")).isEqualTo("200 [2]");
    }

    @Test
    void nodeWithoutAMajority_isAliveButNotReady() throws Exception {
        for (String path :
                List.of("/nacos/v1/console/health/", "/nacos/v2/console/health/", "/nacos/v3/admin/core/state/")) {
            assertThat(nacos.call("GET", path + "readiness", "")).startsWith("200");
            nacos.setLeaderKnown(false);
            try {
                assertThat(nacos.call("GET", path + "readiness", "")).startsWith("503");
                assertThat(nacos.call("GET", path + "liveness", "")).startsWith("200");
            } finally {
                nacos.setLeaderKnown(true);
            }
        }
    }

    @Test
    void binaryFile_isNotServedAsText() throws Exception {
        nacos.release("site", "logo.png", Bytes.wrap(new byte[] {(byte) 0x89, 0, (byte) 0xff}));

        assertThat(nacos.call("GET", CONFIGS + "?accessToken=admin&dataId=logo.png&group=site", ""))
                .startsWith("404");
    }

    private JsonNode publishAndInspect(String form) throws Exception {
        assertThat(nacos.call("POST", CONFIGS + ONE, form, FORM)).isEqualTo("200 true");
        return Json.tree(Bytes.utf8(
                nacos.send("GET", CONFIGS + ONE + "&show=all", "").join().body()));
    }

    @Test
    void description_changesWithoutTheContent() throws Exception {
        String tooLongForATag = "x".repeat(300);
        publishAndInspect("content=a&desc=old");

        assertThat(publishAndInspect("content=a&desc=new").path("desc").asString())
                .isEqualTo("new");
        assertThat(publishAndInspect("content=a&desc=" + tooLongForATag)
                        .path("desc")
                        .asString())
                .isEqualTo(tooLongForATag);
    }

    @Test
    void laterReleases_keepTheIdentityAndMarkABeta() throws Exception {
        JsonNode created = publishAndInspect("content=a&desc=limits");
        publishAndInspect("content=b");

        JsonNode changed = publishAndInspect("content=c&desc=trial&betaIps=10.0.0.9");

        for (String field : List.of("id", "createTime", "desc"))
            assertThat(changed.path(field).asString())
                    .isNotEmpty()
                    .isEqualTo(created.path(field).asString());
        assertThat(nacos.call("GET", "/nacos/v1/cs/history" + ONE, ""))
                .containsSubsequence("\"publishType\":\"gray\"", "formal", "formal");
        nacos.call("DELETE", CONFIGS + ONE, "");
        assertThat(nacos.call("GET", "/nacos/v1/cs/history" + ONE + "&nid=3", ""))
                .contains("\"publishType\":\"gray\"");
    }

    @Test
    void history_hasTheNamedUserAndTheContentBeforeEachChange() throws Exception {
        String history = "/nacos/v2/cs/history";
        assertThat(publishAndInspect("content=a&src_user=ci").toString())
                .contains("\"createUser\":\"ci\"", "\"desc\":\"\"");
        publishAndInspect("content=b&srcUser=cd");
        publishAndInspect("content=c&betaIps=10.0.0.9");
        nacos.call("DELETE", CONFIGS + ONE, "");

        assertThat(nacos.call("GET", history + "/list" + ONE + "&pageSize=2", ""))
                .containsSubsequence("\"totalCount\":4", "1000000003", "\"D\"", "gray")
                .doesNotContain("\"cd\"");
        assertThat(nacos.call("GET", history + "/list" + ONE + "&pageSize=2&pageNo=2", ""))
                .containsSubsequence("\"cd\"", "\"U\"", "\"ci\"", "\"I\"")
                .doesNotContain("gray");
        for (var each : Map.of(1, "a", 2, "a", 3, "c", 1_000_000_003, "b").entrySet())
            assertThat(nacos.call("GET", history + ONE + "&nid=" + each.getKey(), ""))
                    .contains("\"content\":\"" + each.getValue() + "\"");
        for (int absent : List.of(4, 1_000_000_002))
            assertThat(nacos.call("GET", history + ONE + "&nid=" + absent, "")).startsWith("404");
    }

    @Test
    void historyPage_mayExceedAPageOfReleases() throws Exception {
        for (int i = 1; i <= 103; i++) nacos.release("orders", "limits.properties", "a=" + i);

        assertThat(nacos.call("GET", "/nacos/v1/cs/history" + ONE + "&pageSize=102", ""))
                .containsSubsequence("\"id\":\"103\"", "\"id\":\"4\"", "\"id\":\"3\"", "\"id\":\"2\"")
                .doesNotContain("\"id\":\"1\"");
    }

    @Test
    void oneNamespace_isReadByItsId() throws Exception {
        nacos.call("POST", CONFIGS + ONE + "&tenant=test", "content=a", FORM);

        for (String route :
                List.of("v1/console/namespaces?show=all&", "v2/console/namespace?", "v3/admin/core/namespace?")) {
            String path = "/nacos/" + route + "accessToken=admin&namespaceId=";
            assertThat(nacos.call("GET", path + "test", ""))
                    .contains("\"configCount\":1")
                    .doesNotContain("public");
            assertThat(nacos.call("GET", path + "absent", "")).startsWith("404");
        }
    }

    @Test
    void parkedPoll_reservesMemoryForEachConfiguration() throws Exception {
        MemoryPool memory = nacos.streams.memory().subscriptions();

        String lines =
                IntStream.range(0, 500).mapToObj(i -> i + ".txt\2orders\2\1").collect(Collectors.joining());
        var poll = nacos.send(
                "POST", LISTENER, RunningFacade.form("accessToken", "admin", "Listening-Configs", lines), FORM);
        await().until(() -> memory.used() > 400_000);

        publish("0.txt", "a");

        assertThat(poll.join().body()).contains("0.txt");
        // The connections and the client's entry in the list of instances stay in the same pool.
        await().untilAsserted(() -> assertThat(memory.used()).isLessThan(200_000));
    }

    @Test
    void formOrListWithTooManyEntries_isRefused() throws Exception {
        assertThat(nacos.call("POST", CONFIGS, "a&".repeat(1_001), FORM)).contains("form: more than 1000");
        for (String list : new String[] {"config_tags", "betaIps"})
            assertThat(nacos.call("POST", CONFIGS + ONE, "content=a&" + list + "=" + "a,".repeat(1_001), FORM))
                    .as(list)
                    .contains("more than 1000");
    }
}
