package dev.attune.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.junit.RunScope;
import dev.attune.harness.rest.RawHttp;
import dev.attune.model.Bytes;
import dev.attune.ports.Ports;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** Every port of every facade, on one node with a small heap, given what broken clients and lines give. */
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BadInputIT {
    private static final long SEED = Long.getLong("attune.seed", 1);
    private static final int TRIES = Integer.getInteger("attune.tries", RunScope.choose(40, 150));
    private static final List<String> ODD = List.of(
            "",
            "%",
            "%zz",
            "%00",
            "%ff",
            "%0d%0a",
            "%2f",
            "..",
            "-1",
            "0",
            "9223372036854775807",
            "99999999999999999999",
            "1e999",
            "null",
            "[]",
            "{}",
            "\"",
            "\\",
            "&",
            "=",
            ",",
            "%01",
            "%02",
            "é",
            "a".repeat(300),
            "[".repeat(200));
    private static final Pattern PART = Pattern.compile("\"[^\"]*\"|\\w+|.");
    private static final Map<String, Integer> PORTS = new TreeMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;

    private static FacadeCluster centre;
    private final Random random = new Random(SEED);

    private static boolean atRest;

    @BeforeAll
    static void start() throws Exception {
        System.out.println("-Dattune.seed=" + SEED);
        for (String name : List.of("apollo", "consul", "etcd", "nacos", "openfeature", "spring-config"))
            PORTS.put(name, Ports.freeWith(-3, -1, 1_000));
        centre = FacadeCluster.start(directory, PORTS);
        centre.release("orders", "application.properties", "a=1\n");
        centre.release(
                "flags", "flags.json", "{\"flags\": {\"f\": {\"variants\": {\"on\": 1}, \"defaultVariant\": \"on\"}}}");
    }

    @AfterAll
    static void stop() {
        centre.close();
    }

    @AfterEach
    void nothingIsLost() {
        assertThat(centre.text("prod", "orders", "application.properties")).isEqualTo("a=1\n");
    }

    private static String address(String facade, int above) {
        return "127.0.0.1:" + (Objects.requireNonNull(PORTS.get(facade)) + above);
    }

    @ParameterizedTest
    @CsvFileSource(resources = "requests.txt", delimiter = '|', quoteCharacter = '`')
    void requestWithAPartReplaced_isAnsweredInItsProtocol(
            String facade, String method, String target, @Nullable String given) throws IOException {
        String body = given == null ? "" : given;
        assertThat(send(facade, method, target, body)).startsWith("HTTP/1.1 200");
        for (int i = 0; i < TRIES; i++) {
            boolean inBody = !body.isEmpty() && random.nextInt(4) > 0;
            String otherTarget = inBody ? target : "/" + damaged(target.substring(1));
            String otherBody = inBody ? damaged(body) : body;
            assertThat(send(facade, method, otherTarget, otherBody))
                    .as("%s %s", otherTarget, otherBody)
                    .startsWith("HTTP/1.")
                    .doesNotContain("The server failed", "urn:attune:problem");
        }
    }

    private static String send(String facade, String method, String target, String body) throws IOException {
        String request = RawHttp.request(method, target, body);
        return RawHttp.send(
                address(facade, 0),
                target.startsWith("/openapi")
                        ? request.replaceFirst("\r\n", "\r\nAuthorization: " + centre.token() + "\r\n")
                        : request);
    }

    private String damaged(String text) {
        List<String> parts = new ArrayList<>(
                PART.matcher(text).results().map(MatchResult::group).toList());
        int at = random.nextInt(parts.size());
        String odd = ODD.get(random.nextInt(ODD.size()));
        parts.set(at, parts.get(at).startsWith("\"") && random.nextBoolean() ? '"' + odd + '"' : odd);
        return String.join("", parts);
    }

    @ParameterizedTest
    @CsvSource({
        "apollo, 0",
        "consul, 0",
        "etcd, 0",
        "nacos, 0",
        "nacos, 1000",
        "openfeature, 0",
        "openfeature, -1",
        "openfeature, -3",
        "spring-config, 0"
    })
    void noiseAndRequestsThatBreakOff_leaveThePortServing(String facade, int above) throws IOException {
        String address = address(facade, above);
        String whole = RawHttp.request(
                "POST", "/nacos/v1/cs/configs", "dataId=application.properties&group=orders&content=a%3D2222222222");
        for (int i = 0; i < TRIES; i++) {
            String noise = new String(bytes(random.nextInt(200)), StandardCharsets.ISO_8859_1);
            for (String each : List.of(
                    noise,
                    "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + noise,
                    whole.substring(0, whole.length() - 1 - i % whole.length())))
                try (Socket socket = RawHttp.open(address, each)) {
                    socket.setSoLinger(i % 2 == 0, 0);
                }
        }
        try (Socket huge = RawHttp.open(address, whole.replaceFirst("Length: \\d+", "Length: 9000000000"))) {
            assertThat(new String(huge.getInputStream().readNBytes(10), StandardCharsets.ISO_8859_1))
                    .isEqualTo("HTTP/1.1 4");
        }
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, 0, etcdserverpb.KV/Range",
        "etcd, 0, etcdserverpb.KV/Txn",
        "etcd, 0, etcdserverpb.Lease/LeaseGrant",
        "nacos, 1000, Request/request",
        "openfeature, -1, flagd.sync.v1.FlagSyncService/FetchAllFlags",
        "openfeature, -3, flagd.evaluation.v1.Service/ResolveInt"
    })
    void grpcMessageThatIsNoneOrTooLarge_getsAStatus(String facade, int above, String method) {
        ManagedChannel channel = NettyChannelBuilder.forTarget(address(facade, above))
                .usePlaintext()
                .build();
        try {
            assertThat(status(channel, method, new byte[9 << 20]))
                    .isIn(Status.Code.RESOURCE_EXHAUSTED, Status.Code.INVALID_ARGUMENT);
            for (int i = 0; i < TRIES; i++)
                assertThat(status(channel, method, bytes(random.nextInt(8))))
                        .isIn(
                                Status.Code.OK,
                                Status.Code.INVALID_ARGUMENT,
                                Status.Code.NOT_FOUND,
                                Status.Code.OUT_OF_RANGE);
        } finally {
            channel.shutdownNow();
        }
    }

    private static Status.Code status(ManagedChannel channel, String method, byte[] message) {
        var asItIs = new MethodDescriptor.Marshaller<InputStream>() {
            @Override
            public InputStream stream(InputStream value) {
                return value;
            }

            @Override
            public InputStream parse(InputStream stream) {
                return InputStream.nullInputStream();
            }
        };
        var call = MethodDescriptor.newBuilder(asItIs, asItIs)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(method)
                .build();
        try {
            var unused = ClientCalls.blockingUnaryCall(
                    channel,
                    call,
                    CallOptions.DEFAULT.withDeadlineAfter(30, TimeUnit.SECONDS),
                    new ByteArrayInputStream(message));
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nacos       | POST | /nacos/v1/cs/configs/listener | Listening-Configs=absent%02waiting%02%01
            apollo      | GET  | /notifications/v2?appId=waiting&notifications=[{"namespaceName":"absent"}] | ''
            consul      | GET  | /v1/kv/quiet?index=REVISION | ''
            openfeature | GET  | /ofrep/v1/events?selector=waiting | ''
            """)
    void waitWhoseConnectionIsLost_holdsNothing(String facade, String method, String target, String body)
            throws Exception {
        long revision = centre.administrator().kv().blocking().put(Bytes.utf8("quiet"), Bytes.utf8("unchanged"));
        long before = watchersAtRest();
        String request = RawHttp.request(method, target.replace("REVISION", Long.toString(revision)), body)
                .replaceFirst("\r\n", "\r\nLong-Pulling-Timeout: 60000\r\n");

        try (Socket waiting = RawHttp.open(address(facade, 0), request)) {
            await().until(BadInputIT::watchers, open -> open > before);
            waiting.setSoLinger(true, 0);
        }

        await().atMost(15, TimeUnit.SECONDS).until(BadInputIT::watchers, open -> open <= before);
    }

    /** Applications that the tests before have read are followed for five seconds more. */
    private static long watchersAtRest() throws Exception {
        if (!atRest) {
            // The first poll starts two watches that all later polls share and that stay open.
            String poll = RawHttp.request(
                    "POST", "/nacos/v1/cs/configs/listener", "Listening-Configs=absent%02first%02stale%01");
            try (Socket first = RawHttp.open(address("nacos", 0), poll)) {
                assertThat(first.getInputStream().read()).isNotNegative();
            }
            AtomicLong last = new AtomicLong(watchers());
            await().during(6, TimeUnit.SECONDS)
                    .atMost(30, TimeUnit.SECONDS)
                    .until(() -> last.getAndSet(watchers()) == last.get());
            atRest = true;
        }
        return watchers();
    }

    private static long watchers() throws Exception {
        return Long.parseLong(centre.call("GET", "/metrics", "").replaceAll("(?s).*\nattune_watchers (\\d+).*", "$1"));
    }
}
