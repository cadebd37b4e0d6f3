package dev.attune.facades.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.facades.RunningFacade;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.store.Command;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConsulTest {
    private static final String KV = "/v1/kv/";

    private RunningFacade consul;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        consul = new RunningFacade(new Consul(), directory);
    }

    @AfterEach
    void stop() {
        consul.close();
    }

    private String call(String method, String path, String body) throws Exception {
        return consul.call(method, path, body, "X-Consul-Token", "admin");
    }

    private long index(String path) throws Exception {
        return index(consul.send("GET", path, "", "X-Consul-Token", "admin").get(60, TimeUnit.SECONDS));
    }

    private static long index(HttpResponse<String> answer) {
        return answer.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
    }

    @Test
    void keys_areReadAsConsulShowsThem() throws Exception {
        assertThat(call("GET", KV + "app/a", "")).isEqualTo("404 ");

        assertThat(call("PUT", KV + "app/a?flags=42", "one")).isEqualTo("200 true");
        assertThat(call("PUT", KV + "app/b/c", "")).isEqualTo("200 true");

        assertThat(call("GET", KV + "app/a", ""))
                .contains(
                        "\"Key\":\"app/a\"",
                        "\"Flags\":42",
                        "\"Value\":\"b25l\"",
                        "\"ModifyIndex\":" + index(KV + "app/a"));
        assertThat(call("GET", KV + "app/a?raw", "")).isEqualTo("200 one");
        assertThat(call("GET", KV + "app/?keys&separator=/", "")).isEqualTo("200 [\"app/a\",\"app/b/\"]");
        assertThat(call("GET", KV + "app/?recurse", "")).contains("\"Value\":null");
        assertThat(call("DELETE", KV + "app/?recurse", "")).isEqualTo("200 true");
        assertThat(call("GET", KV + "?recurse", "")).isEqualTo("404 ");
    }

    @Test
    void compareAndSet_takesTheIndexThatIsShown() throws Exception {
        assertThat(call("PUT", KV + "a?cas=0", "1")).isEqualTo("200 true");
        assertThat(call("PUT", KV + "a?cas=0", "2")).isEqualTo("200 false");
        long index = index(KV + "a");
        assertThat(call("PUT", KV + "a?cas=" + index, "2")).isEqualTo("200 true");
        assertThat(call("DELETE", KV + "a?cas=" + index, "")).isEqualTo("200 false");
        assertThat(call("DELETE", KV + "missing?cas=" + index, "")).isEqualTo("200 true");
        assertThat(call("GET", KV + "a?raw", "")).isEqualTo("200 2");
    }

    @Test
    @DisplayName("writing the same value again is no change")
    void sameValueAgain_keepsTheIndex() throws Exception {
        call("PUT", KV + "a", "1");
        long index = index(KV + "a");

        call("PUT", KV + "a", "1");

        assertThat(index(KV + "a")).isEqualTo(index);
        call("PUT", KV + "a?flags=1", "1");
        assertThat(index(KV + "a")).isGreaterThan(index);
    }

    @Test
    void blockingQuery_isAnsweredByAChangeBelowItsPrefix() throws Exception {
        call("PUT", KV + "app/a", "1");
        call("PUT", KV + "app/b", "1");
        long index = index(KV + "app/?recurse");
        CompletableFuture<HttpResponse<String>> parked =
                consul.send("GET", KV + "app/?recurse&wait=20s&index=" + index, "", "X-Consul-Token", "admin");

        call("PUT", KV + "other", "1");
        call("DELETE", KV + "app/b", "");

        HttpResponse<String> answer = parked.get(20, TimeUnit.SECONDS);
        assertThat(answer.body()).contains("app/a").doesNotContain("app/b");
        assertThat(index(answer)).isGreaterThan(index + 1);
        assertThat(index(KV + "app/?recurse&wait=10ms&index=" + index(answer))).isEqualTo(index(answer));
    }

    @Test
    @DisplayName("a query for what is not there is answered by any change, with that change's index")
    void blockingQueryForNothing_isAnsweredByAnyChange() throws Exception {
        call("PUT", KV + "a", "1");
        long index = index(KV + "missing/?recurse");
        CompletableFuture<HttpResponse<String>> parked =
                consul.send("GET", KV + "missing/?recurse&wait=20s&index=" + index, "", "X-Consul-Token", "admin");

        call("PUT", KV + "a", "2");

        HttpResponse<String> answer = parked.get(20, TimeUnit.SECONDS);
        assertThat(answer.statusCode()).isEqualTo(404);
        assertThat(index(answer)).isEqualTo(index(KV + "a"));
    }

    @Test
    void lock_isHeldByOneSession() throws Exception {
        String first = session();
        String second = session();

        assertThat(call("PUT", KV + "lock?acquire=" + first, "one")).isEqualTo("200 true");
        assertThat(call("PUT", KV + "lock?acquire=" + second, "two")).isEqualTo("200 false");
        assertThat(call("PUT", KV + "lock?acquire=" + first, "again")).isEqualTo("200 true");
        assertThat(call("PUT", KV + "lock?release=" + second, "")).isEqualTo("200 false");
        assertThat(call("GET", KV + "lock", "")).contains("\"Session\":\"" + first + "\"", "\"LockIndex\":1");

        assertThat(call("PUT", "/v1/session/destroy/" + first, "")).isEqualTo("200 true");
        assertThat(call("GET", KV + "lock", "")).doesNotContain("Session");
        assertThat(call("PUT", KV + "lock?acquire=" + second, "two")).isEqualTo("200 true");
        assertThat(call("PUT", KV + "lock?acquire=" + first, "one")).startsWith("500 invalid session");
    }

    private String session() throws Exception {
        Matcher id = Pattern.compile("[0-9a-f-]{36}")
                .matcher(call("PUT", "/v1/session/create", "{\"TTL\":\"10s\",\"LockDelay\":0}"));
        assertThat(id.find()).isTrue();
        return id.group();
    }

    @Test
    void transaction_isDoneWholeOrNotAtAll() throws Exception {
        String set = "{\"KV\":{\"Verb\":\"set\",\"Key\":\"a\",\"Value\":\"MQ==\"}}";
        String isNew = "{\"KV\":{\"Verb\":\"cas\",\"Key\":\"b\",\"Value\":\"MQ==\",\"Index\":0}}";

        assertThat(call("PUT", "/v1/txn", "[" + set + "," + isNew + "]"))
                .startsWith("200")
                .contains("\"Key\":\"b\"");
        String get = "{\"KV\":{\"Verb\":\"get\",\"Key\":\"a\"}}";
        assertThat(call("PUT", "/v1/txn", "[" + get + "]")).contains("\"Value\":\"MQ==\"");
        assertThat(call("PUT", "/v1/txn", "[" + set.replace("MQ==", "Mg==") + "," + isNew + "]"))
                .startsWith("409")
                .contains("\"OpIndex\":1", "index is stale");
        assertThat(call("GET", KV + "a?raw", "")).isEqualTo("200 1");
    }

    @Test
    void oddInput_isRefusedWithItsReason() throws Exception {
        assertThat(call("GET", KV, "")).isEqualTo("400 Missing key name");
        assertThat(call("GET", KV + "a?index=x", "")).isEqualTo("400 Invalid index");
        assertThat(call("GET", KV + "a?index=1&wait=soon", "")).startsWith("400 Invalid wait");
        assertThat(call("PUT", KV + "a?cas=1&acquire=x", "")).startsWith("400 Conflicting flags");
        assertThat(call("PUT", KV + "a?acquire=x", "")).isEqualTo("400 Invalid session");
        assertThat(call("PUT", KV + "a", "x".repeat(ConsulKvRoutes.VALUE_BYTES_MAX + 1)))
                .startsWith("413");
        assertThat(call("PUT", "/v1/txn", "[{\"KV\":{\"Verb\":\"fly\"}}]")).startsWith("400 unknown");
        assertThat(call("GET", "/v1/catalog/services", "")).isEqualTo("404 Attune does not serve this call.");
        assertThat(consul.call("GET", KV + "a", "")).startsWith("403 Permission denied");
        assertThat(consul.call("PUT", KV + "a?token=reader", "1")).startsWith("403 Permission denied");
    }

    @Test
    void parametersThatCannotBeApplied_areRefused() throws Exception {
        assertThat(call("PUT", KV + "a?dc=dc1&ns=default", "1")).isEqualTo("200 true");

        assertThat(call("PUT", KV + "a?dc=staging", "2")).startsWith("500 No path to datacenter");
        assertThat(call("PUT", "/v1/session/create?dc=staging", "")).startsWith("500 No path");
        assertThat(call("PUT", "/v1/txn?dc=staging", steps("delete a"))).startsWith("500 No path");
        for (String query : List.of("ns=team", "partition=p", "peer=p", "recurse&cas=1"))
            assertThat(call("DELETE", KV + "a?" + query, "")).startsWith("400");
        assertThat(call("GET", KV + "a?stale&consistent", "")).startsWith("400");
        assertThat(call("PUT", KV + "a%00holder", "")).startsWith("400");
        assertThat(call("PUT", "/v1/session/create", "{\"Checks\":[\"web\"]}")).startsWith("400");
        assertThat(call("GET", KV + "a?raw", "")).isEqualTo("200 1");
    }

    @Test
    void prefixIndex_risesWithADeleteAndSurvivesATimeout() throws Exception {
        for (String key : List.of("app/a", "app/b", "app/c")) call("PUT", KV + key, "1");
        for (String key : List.of("app/a", "app/c")) {
            long before = index(KV + "app/?recurse");
            call("DELETE", KV + key, "");
            assertThat(index(KV + "app/?keys")).isGreaterThan(before);
        }
        long index = index(KV + "app/?recurse");
        for (String value : List.of("1", "2", "3")) call("PUT", KV + "other", value);
        assertThat(index(KV + "app/?recurse")).isEqualTo(index);

        consul.keyspace.write(new Command.Compact(consul.keyspace.revision())).join();

        assertThat(index(KV + "app/?recurse&wait=50ms&index=" + index)).isEqualTo(index);
    }

    @Test
    void blockingQuery_endsWhenItsTokenIsRevoked() throws Exception {
        call("PUT", KV + "a", "1");
        CompletableFuture<HttpResponse<String>> parked =
                consul.send("GET", KV + "a?token=reader&index=" + index(KV + "a"), "");
        await().atMost(Duration.ofMinutes(1)).until(() -> consul.streams.count() == 1);

        consul.streams.closeForToken("reader", consul.keyspace.revision());

        assertThat(parked.get(60, TimeUnit.SECONDS).statusCode()).isEqualTo(503);
    }

    @Test
    void endOfASession_raisesTheIndexThatCasCompares() throws Exception {
        String session = session();
        call("PUT", KV + "lock?acquire=" + session, "1");
        long held = index(KV + "lock");

        call("PUT", "/v1/session/destroy/" + session, "");

        long released = index(KV + "lock");
        assertThat(released).isGreaterThan(held);
        assertThat(call("GET", KV + "lock", "")).contains("\"ModifyIndex\":" + released);
        assertThat(call("PUT", KV + "lock?cas=" + held, "2")).isEqualTo("200 false");
        assertThat(call("PUT", KV + "lock?cas=" + released, "3")).isEqualTo("200 true");
        assertThat(call("PUT", "/v1/session/destroy/" + session, "")).isEqualTo("200 true");
        assertThat(call("PUT", KV + "lock?acquire=" + session, "4")).startsWith("500 invalid session");
        assertThat(call("PUT", "/v1/txn", steps("lock lock " + session))).startsWith("409");
        assertThat(call("GET", KV + "lock?raw", "")).isEqualTo("200 3");
    }

    @Test
    void writeToALockedKey_leavesItToBeDeletedWithTheSession() throws Exception {
        String id = call("PUT", "/v1/session/create", "{\"Behavior\":\"delete\"}")
                .replaceAll(".*\"([0-9a-f-]{36})\".*", "$1");
        for (String key : List.of("a", "b", "c")) call("PUT", KV + key + "?acquire=" + id, "1");

        assertThat(call("PUT", KV + "a", "2")).isEqualTo("200 true");
        assertThat(call("PUT", KV + "b?cas=" + index(KV + "b"), "2")).isEqualTo("200 true");
        assertThat(call("PUT", "/v1/txn", steps("set c", "lock d " + id))).startsWith("200");
        call("PUT", "/v1/session/destroy/" + id, "");

        assertThat(call("GET", KV + "?keys", "")).isEqualTo("200 []");
    }

    /** Returns a transaction from steps of the form "verb key [session]". */
    private static String steps(String... steps) {
        List<String> operations = new ArrayList<>();
        for (String each : steps) {
            String[] words = (each + " ").split(" ", -1);
            operations.add("{\"KV\":{\"Verb\":\"%s\",\"Key\":\"%s\",\"Session\":\"%s\",\"Value\":\"Mg==\"}}"
                    .formatted(words[0], words[1], words[2]));
        }
        return operations.toString();
    }

    @Test
    void transactionSteps_seeTheWritesBeforeThem() throws Exception {
        for (String key : List.of("t/a", "t/b", "t/c", "u")) call("PUT", KV + key + "?flags=7", "1");

        assertThat(call(
                        "PUT",
                        "/v1/txn",
                        steps("delete-tree t/", "set t/b", "get t/b", "get-tree t/", "get-or-empty x")))
                .startsWith("200")
                .contains("\"Value\":\"Mg==\"", "\"Key\":\"x\"", "\"ModifyIndex\":" + index(KV + "t/b"))
                .doesNotContain("t/a", "t/c");

        assertThat(call("GET", KV + "?keys", "")).isEqualTo("200 [\"t/b\",\"u\"]");
        assertThat(call("GET", KV + "t/b", "")).contains("\"Flags\":0", "Mg==");
        assertThat(call("PUT", "/v1/txn", steps("check-index missing", "delete u")))
                .startsWith("409");
        assertThat(consul.call("PUT", "/v1/txn?token=reader", steps("get u"))).startsWith("200");
        assertThat(consul.call("PUT", "/v1/txn?token=reader", steps("delete u")))
                .startsWith("403");
        String[] most = new String[64];
        Arrays.setAll(most, i -> i == 0 ? "delete-tree " : "set k" + i);
        assertThat(call("PUT", "/v1/txn", steps(most))).startsWith("200");
        assertThat(call("GET", KV + "?keys", "")).contains("k1", "k63").doesNotContain("t/b", "u");
        assertThat(call("PUT", "/v1/txn", steps("delete-tree k"))).startsWith("200");
        assertThat(call("GET", KV + "?keys", "")).isEqualTo("200 []");
    }

    @Test
    void transaction_locksAndChecksSessions() throws Exception {
        String first = session();
        String second = session();

        assertThat(call("PUT", "/v1/txn", steps("lock a " + first, "check-session a " + first)))
                .startsWith("200");

        assertThat(call("PUT", KV + "a?acquire=" + second, "")).isEqualTo("200 false");
        for (String verb : List.of("lock", "unlock", "check-session"))
            assertThat(call("PUT", "/v1/txn", steps(verb + " a " + second))).startsWith("409");
        assertThat(call("PUT", "/v1/txn", steps("unlock a " + first))).startsWith("200");
        assertThat(call("PUT", KV + "a?acquire=" + second, "")).isEqualTo("200 true");
    }

    @Test
    void nodeWithoutAMajority_reportsNoLeader() throws Exception {
        assertThat(call("GET", "/v1/status/leader", "")).isEqualTo("200 \"n2:7421\"");
        assertThat(call("GET", "/v1/status/peers", "")).isEqualTo("200 [\"n1:7421\",\"n2:7421\"]");
        assertThat(call("GET", "/v1/agent/self", ""))
                .contains("\"NodeName\":\"n1\"", "\"Addr\":\"127.0.0.1\"", "\"Datacenter\":\"dc1\"");
        call("PUT", KV + "a", "1");
        long index = index(KV + "a");

        consul.setLeaderKnown(false);

        assertThat(call("GET", "/v1/status/leader", "")).isEqualTo("200 \"\"");
        HttpResponse<String> stale =
                consul.send("GET", KV + "a?stale&token=admin", "").get(60, TimeUnit.SECONDS);
        assertThat(stale.headers().firstValue("X-Consul-KnownLeader")).contains("false");
        assertThat(stale.headers().firstValueAsLong("X-Consul-LastContact").orElseThrow())
                .isPositive();
        assertThat(call("GET", KV + "a?wait=10ms&index=" + index, "")).startsWith("503");
    }

    @Test
    void fieldNames_matchInAnyLetterCase() throws Exception {
        String created = call("PUT", "/v1/session/create", "{\"ttl\":\"10s\",\"behavior\":\"delete\"}");
        String id = created.replaceAll(".*\"([0-9a-f-]{36})\".*", "$1");
        assertThat(call("PUT", KV + "lock?acquire=" + id, "")).isEqualTo("200 true");
        call("PUT", "/v1/session/destroy/" + id, "");

        assertThat(call("GET", KV + "lock", "")).isEqualTo("404 ");
        assertThat(call("PUT", "/v1/session/create", "{\"ttl\":\"5s\"}")).startsWith("400 Invalid Session TTL");
        assertThat(call("PUT", "/v1/session/create", "{\"behavior\":\"drop\"}")).startsWith("400 Invalid Behavior");
        call("PUT", "/v1/txn", "[{\"kv\":{\"verb\":\"set\",\"key\":\"a\",\"value\":\"MQ==\"}}]");
        assertThat(call("GET", KV + "a?raw", "")).isEqualTo("200 1");
    }

    private String createSession(String body) throws Exception {
        return call("PUT", "/v1/session/create", body).replaceAll(".*\"([0-9a-f-]{36})\".*", "$1");
    }

    @Test
    void lockDelay_followsTheEndOfASessionButNotARelease() throws Exception {
        String slow = createSession("{\"LockDelay\":\"60s\",\"Behavior\":\"delete\"}");
        String quick = createSession("{\"LockDelay\":\"20ms\"}");
        String next = session();
        call("PUT", "/v1/txn", steps("lock held " + slow, "lock released " + slow, "lock brief " + quick));
        call("PUT", KV + "released?release=" + slow, "");

        for (String each : List.of(quick, slow)) call("PUT", "/v1/session/destroy/" + each, "");

        assertThat(call("PUT", KV + "held?acquire=" + next, "")).isEqualTo("200 false");
        assertThat(call("PUT", "/v1/txn", steps("lock held " + next))).contains("due to lock delay");
        assertThat(call("PUT", KV + "released?acquire=" + next, "")).isEqualTo("200 true");
        await().atMost(Duration.ofSeconds(50))
                .until(() -> call("PUT", KV + "brief?acquire=" + next, ""), "200 true"::equals);
    }

    @Test
    void blockingQueryOfSessions_returnsWhenOneEnds() throws Exception {
        String id = session();
        for (String path : List.of("/v1/session/info/" + id, "/v1/session/list")) {
            long index = index(path);
            CompletableFuture<HttpResponse<String>> parked =
                    consul.send("GET", path + "?token=reader&index=" + index, "");
            await().atMost(Duration.ofMinutes(1)).until(() -> consul.streams.count() == 1);

            call("PUT", "/v1/session/destroy/" + id, "");

            HttpResponse<String> response = parked.get(60, TimeUnit.SECONDS);
            assertThat(response.body()).isEqualTo("[]");
            assertThat(index(response)).isGreaterThan(index);
            id = session();
        }
    }

    @Test
    void storedSessionsAndLocks_ofThisAndEarlierVersions_areRead() throws Exception {
        String settings = """
        "Name":"job","Node":"n1","LockDelay":15000000000,"Behavior":"delete","TTL":"30s","NodeChecks":[]""";
        long lease = 0x580a_0300_0000_0001L;
        consul.keyspace.write(new Command.GrantLease(lease, 60_000)).join();
        consul.keyspace.write(new Command.GrantLease(7, 5_000)).join();
        store("\0lease-description/580a030000000001", "{" + settings + "}", lease);
        for (String key : List.of("old", "old\0locked", "old\0locked")) store(key, "", 0);
        String earlier = "00000000-0000-4000-0000-000000000007";

        assertThat(call("GET", "/v1/session/info/00000001-0000-4000-580a-030000000001", ""))
                .contains(settings);
        assertThat(call("PUT", "/v1/session/renew/" + earlier, "")).contains("\"TTL\":\"5s\"");
        assertThat(call("PUT", KV + "old?acquire=" + earlier, "")).isEqualTo("200 true");
        assertThat(call("GET", KV + "old", "")).contains("\"LockIndex\":3", earlier);
    }

    private void store(String key, String value, long lease) {
        consul.keyspace
                .write(new Command.Mutate(
                        null,
                        Operation.Put.of(Bytes.utf8(key), Bytes.utf8(value)).withLease(lease)))
                .join();
    }

    @Test
    void writeThatWouldChangeNothing_needsThePermission() throws Exception {
        call("PUT", KV + "a", "2");

        assertThat(consul.call("PUT", "/v1/txn?token=reader", steps("set a"))).startsWith("403");
    }

    @Test
    void pretty_indentsJsonButNoRawValue() throws Exception {
        call("PUT", KV + "a", "{");

        assertThat(call("GET", KV + "a?pretty", "")).contains("\n  \"Key\"");
        assertThat(call("GET", KV + "a?pretty&raw", "")).isEqualTo("200 {");
    }

    @Test
    void queriesWokenTogether_getTheirOwnShapeAndNoOldResponse() throws Exception {
        call("PUT", KV + "other", "0");
        String wait = "&index=" + index(KV + "a/b");
        List<CompletableFuture<HttpResponse<String>>> parked = Stream.of(
                        "a/b?raw", "a/b?raw", "a?keys", "a?keys&separator=/", "a?raw")
                .map(query -> consul.send("GET", KV + query + wait, "", "X-Consul-Token", "admin"))
                .toList();
        await().atMost(Duration.ofMinutes(1)).until(() -> consul.streams.count() == parked.size());

        call("PUT", KV + "a/b", "1");
        assertThat(parked.stream().map(each -> each.join().body()))
                .containsExactly("1", "1", "[\"a/b\"]", "[\"a/\"]", "");

        call("DELETE", KV + "a/b", "");
        assertThat(call("GET", KV + "a/b?raw" + wait, "")).isEqualTo("404 ");
    }

    @Test
    void repeatedTreesOfTinyKeys_countTowardsTheResultLimit() throws Exception {
        for (int from = 0; from < 1_100; from += 50)
            call(
                    "PUT",
                    "/v1/txn",
                    IntStream.range(from, from + 50)
                            .mapToObj(key -> "{\"KV\":{\"Verb\":\"set\",\"Key\":\"" + key + "\"}}")
                            .toList()
                            .toString());
        String trees =
                Collections.nCopies(64, "{\"KV\":{\"Verb\":\"get-tree\"}}").toString();
        assertThat(call("PUT", "/v1/txn", trees).substring(0, 3)).isEqualTo("413");
    }
}
