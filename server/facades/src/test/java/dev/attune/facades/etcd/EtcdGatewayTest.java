package dev.attune.facades.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.attune.facades.RunningFacade;
import dev.attune.facades.etcd.wire.LockRequest;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.grpc.ServerCall;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.OneLease;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EtcdGatewayTest {
    private RunningFacade etcd;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        etcd = new RunningFacade(new Etcd(), directory);
    }

    @AfterAll
    void stop() {
        etcd.close();
    }

    private String post(String path, String body) throws Exception {
        return etcd.call("POST", path, body.replace('\'', '"'), "Authorization", "admin");
    }

    /** Opens a stream over HTTP/1.1 and collects its lines until the connection is closed. */
    private Socket open(String path, String body, List<String> received) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), etcd.port(0));
        String request = "POST " + path
                + " HTTP/1.1\r\nHost: etcd\r\nAuthorization: admin\r\nGrpc-Metadata-Hasleader: true\r\nContent-Length: "
                + body.length() + "\r\n\r\n" + body.replace('\'', '"');
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        CompletableFuture.runAsync(() -> lines.lines().forEach(received::add), task -> new Thread(task).start());
        return socket;
    }

    private static void awaitText(List<String> received, String text) {
        await().pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(1))
                .until(received::toString, all -> all.contains(text));
    }

    private void awaitWatches(int count) {
        await().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1)).until(() -> etcd.keyspace.watchCount() == count);
    }

    @Test
    void leasesAndVersion_useTheSpellingOfEtcd() throws Exception {
        assertThat(post("/v3/lease/grant", "{'TTL': 300, 'ID': 4711}")).contains("\"ID\":\"4711\"", "\"TTL\":\"300\"");
        assertThat(post("/v3beta/kv/put", "{'key':'YQ==','lease':4711}")).startsWith("200");
        assertThat(post("/v3/lease/keepalive", "{'ID':4711}"))
                .startsWith("200 {\"result\":")
                .contains("\"ID\":\"4711\",\"TTL\":");
        assertThat(post("/v3/kv/lease/revoke", "{'ID':'4711'}")).startsWith("200");
        assertThat(post("/v3/kv/range", "{'key':'YQ=='}")).startsWith("200").doesNotContain("kvs");
        assertThat(etcd.call("GET", "/version", "{}")).startsWith("200").contains("etcdserver");
    }

    @Test
    void unknownPathsAndBadBodies_areRefused() throws Exception {
        assertThat(post("/v3/auth/user/add", "{}")).startsWith("404").contains("does not serve");
        for (String body : List.of("{", "null", "7", "{'create_request':{'filters':['NONE']}}"))
            assertThat(post("/v3/watch", body)).as(body).startsWith("400");
        assertThat(post("/v3/lock/lock", "{}")).startsWith("400");
        assertThat(etcd.call("POST", "/v3/watch", "{}")).startsWith("401");
    }

    @Test
    void memberList_hasTheAddressThatTheClientUsed() throws Exception {
        assertThat(post("/v3/cluster/member/list", ""))
                .contains("\"clientURLs\":[\"http://127.0.0.1:" + etcd.port(0) + "\"]");
    }

    @Test
    void watch_streamsEventsUntilTheClientDisconnects() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        Socket watch = open("/v3/watch", "{'create_request':{'key':'dw==','filters':['NOPUT']}}", received);
        try (watch) {
            awaitText(received, "\"created\":true");
            post("/v3/kv/put", "{'key':'dw==','value':'cHV0'}");
            post("/v3/kv/deleterange", "{'key':'dw=='}");

            awaitText(received, "\"events\":[{\"type\":\"DELETE\"");
            assertThat(received.toString()).contains("{\"result\":").doesNotContain("cHV0");
        }
        awaitWatches(0);
    }

    @Test
    void lock_withoutALease_excludesOthers() throws Exception {
        String key = post("/v3/lock/lock", "{'name':'bA=='}").replaceAll(".*\"key\":\"([^\"]+)\".*", "$1");
        Socket leaving = open("/v3/lock/lock", "{'name':'bA=='}", new CopyOnWriteArrayList<>());
        try (leaving) {
            awaitWatches(1);
        }
        awaitWatches(0);
        CompletableFuture<HttpResponse<String>> second =
                etcd.send("POST", "/v3/lock/lock", "{\"name\":\"bA==\"}", "Authorization", "admin");
        awaitWatches(1);
        assertThat(second).isNotDone();

        post("/v3/lock/unlock", "{'key':'" + key + "'}");

        assertThat(second.get(60, TimeUnit.SECONDS).body()).contains("\"key\":").doesNotContain(key);
        awaitWatches(0);
    }

    @Test
    void election_isObserved() throws Exception {
        String leader = post("/v3/election/campaign", "{'name':'ZQ==','value':'b25l'}")
                .replaceAll(".*(\"leader\":\\{[^}]+}).*", "$1");
        List<String> received = new CopyOnWriteArrayList<>();
        Socket observer = open("/v3/election/observe", "{'name':'ZQ=='}", received);
        try (observer) {
            awaitText(received, "b25l");
            post("/v3/election/proclaim", "{" + leader + ",'value':'dHdv'}");
            awaitText(received, "dHdv");
            assertThat(post("/v3/election/leader", "{'name':'ZQ=='}")).contains("dHdv");
            post("/v3/election/resign", "{" + leader + "}");
            assertThat(post("/v3/election/leader", "{'name':'ZQ=='}")).contains("election: no leader");
        }
        awaitWatches(0);
    }

    @Test
    void nodeWithoutAMajority_isUnhealthyAndEndsItsWatches() throws Exception {
        assertThat(etcd.call("GET", "/health", "")).isEqualTo("200 {\"health\":\"true\"}");
        List<String> received = new CopyOnWriteArrayList<>();
        Socket watch = open("/v3/watch", "{'create_request':{'key':'bg=='}}", received);
        try (watch) {
            awaitText(received, "\"created\":true");

            etcd.setLeaderKnown(false);

            assertThat(etcd.call("GET", "/health", "")).isEqualTo("503 {\"health\":\"false\"}");
            assertThat(post("/v3/maintenance/status", "")).contains("no leader").doesNotContain("\"leader\"");
            awaitText(received, "etcdserver: no leader");
        } finally {
            etcd.setLeaderKnown(true);
        }
        awaitWatches(0);
    }

    @Test
    void nestedTransactions_shareALimitOnRanges() throws Exception {
        String inner =
                "{'request_txn':{'compare':" + Collections.nCopies(30, "{'key':'YQ==','range_end':'eg=='}") + "}}";
        assertThat(post("/v3/kv/txn", "{'success':" + Collections.nCopies(30, inner) + "}"))
                .contains("too many operations", "expected: <= ");
    }

    @Test
    void observe_takesOneRequest() throws Exception {
        assertThat(post("/v3/election/observe", "{'name':'b25l'}".repeat(2))).contains("several requests");
        awaitWatches(0);
    }

    @Test
    void lockAndCampaign_takeOneRequest() {
        KeyService keys = new KeyService(etcd.keyspace, new OneLease(), new Audit(Clock.systemUTC()));
        ServerCall call = (ServerCall) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ServerCall.class},
                (proxy, method, arguments) -> RunningFacade.ADMIN);
        for (EtcdStream each : new LockCalls(keys).streams(etcd.streams.memory().requests())) {
            if (each.kind() != EtcdStream.Kind.WAITING) continue;
            byte[] request = LockRequest.newBuilder()
                    .setName(ByteString.copyFromUtf8(each.path()))
                    .build()
                    .toByteArray();
            GrpcMethod.Inbound inbound = each.start().apply(call);
            inbound.message(request);
            assertThatThrownBy(() -> inbound.message(request)).hasMessageContaining("several requests");
            inbound.over();
        }
    }

    @Test
    void watchThatDoesNotFitInMemory_isCancelledWithAReason() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        Runnable free = RunningFacade.fill(etcd.streams.memory().subscriptions());
        Socket watch = open("/v3/watch", "{'create_request':{'key':'dw=='}}", received);
        try (watch) {
            awaitText(received, "\"cancel_reason\":\"etcdserver: too many requests\"");
        } finally {
            free.run();
        }
    }

    @Test
    void bodyWithTooManyTokens_isRefused() throws Exception {
        assertThat(post("/v3/kv/txn", "{'compare':[" + "{},".repeat(100_000) + "{}]}"))
                .contains("\"message\":\"etcdserver: request is too large\"", "<= 200000 tokens");
    }
}
