package dev.attune.bench;

import static dev.attune.bench.PlainGrpc.OPENING;
import static dev.attune.bench.PlainGrpc.field;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.attune.bench.PlainGrpc.Call;
import dev.attune.harness.rest.LoadConnection;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.concurrent.Callable;

/** How the clients of another centre read one value of 1 KB, and wait for its change. */
enum Dialect {
    APOLLO("apollo", 0),
    CONSUL("consul", 0),
    ETCD("etcd", 0),
    NACOS_HTTP("nacos", 0),
    NACOS_GRPC("nacos", 1_000),
    OFREP("openfeature", 0),
    FLAGD("openfeature", -1),
    SPRING_CONFIG("spring-config", 0);

    static final String PADDING = "x".repeat(1_000);

    private static final String FILES = "/api/v1/envs/prod/apps/fleet/files/";
    private static final String ANSWERED = "HTTP/1.1 200";
    private static final Bytes ETCD_KEY = field(1, Bytes.utf8("fleet"));
    private static final String NACOS_KEY = "\"dataId\": \"application.properties\", \"group\": \"fleet\"";

    final String facade;
    final int portsAbove;

    Dialect(String facade, int portsAbove) {
        this.facade = facade;
        this.portsAbove = portsAbove;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the value is written at the port that it is read from; otherwise it is a file of the node. */
    boolean writesItself() {
        return this == CONSUL || this == ETCD;
    }

    /** Asks, or takes an answer. */
    interface Step {
        void run() throws IOException;
    }

    /** A connection that reads; {@code answer} fails unless the value came. */
    record Reader(Step ask, Step answer, Closeable connection) {}

    Reader reader(InetSocketAddress address, String token) throws IOException {
        return switch (this) {
            case APOLLO -> http(address, token, "GET", "/configs/fleet/default/application");
            case CONSUL -> http(address, token, "GET", "/v1/kv/fleet");
            case ETCD -> grpc(address, OPENING, Call.of("/etcdserverpb.KV/Range", ETCD_KEY));
            case NACOS_HTTP ->
                http(address, token, "GET", "/nacos/v1/cs/configs?dataId=application.properties&group=fleet");
            case NACOS_GRPC -> grpc(address, nacosOpening(), nacosCall("ConfigQueryRequest", NACOS_KEY));
            case OFREP -> http(address, token, "POST", "/ofrep/v1/evaluate/flags/v");
            case FLAGD -> grpc(address, OPENING, Call.of("/flagd.sync.v1.FlagSyncService/FetchAllFlags", Bytes.EMPTY));
            case SPRING_CONFIG -> http(address, token, "GET", "/fleet/default");
        };
    }

    private static Reader http(InetSocketAddress address, String token, String method, String path) throws IOException {
        LoadConnection http =
                new LoadConnection(address.getHostString() + ":" + address.getPort(), Duration.ofSeconds(30));
        byte[] request = http.encode(method, path, "Authorization: Bearer " + token, "Content-Length: 0");
        Step answer = () -> {
            int status = http.receive();
            if (status != 200) throw new IOException(path + ": " + status);
        };
        return new Reader(() -> http.send(request), answer, http::close);
    }

    private static Reader grpc(InetSocketAddress address, Bytes opening, Call call) throws IOException {
        PlainGrpc grpc = new PlainGrpc(address, opening);
        Step answer = () -> {
            int bytes = grpc.answer();
            if (bytes < PADDING.length()) throw new IOException("answer: " + bytes + " bytes (expected: the value)");
        };
        return new Reader(() -> grpc.ask(call), answer, grpc);
    }

    /**
     * A change that was made.
     *
     * @param sign stands in what those who waited for it are sent
     * @param waitForNext makes what a new connection sends to wait for the next one
     */
    record Change(String sign, Callable<Bytes> waitForNext) {}

    /** @param api of the node, or of the protocol's port when it {@link #writesItself} */
    Change change(RestClient api) throws IOException, InterruptedException {
        String mark = Long.toString(System.nanoTime());
        String value = mark + PADDING;
        String text = "v=" + value + "\n";
        long revision = write(api, value, text);
        return switch (this) {
            case APOLLO ->
                new Change(
                        ANSWERED,
                        () -> get("/notifications/v2?appId=fleet&notifications="
                                + URLEncoder.encode(
                                        "[{\"namespaceName\":\"application\",\"notificationId\":" + revision + "}]",
                                        UTF_8)));
            case CONSUL ->
                new Change(
                        ANSWERED,
                        () -> get("/v1/kv/fleet?index="
                                + api.json("GET", "/v1/kv/fleet", "").path(0).path("ModifyIndex")));
            case ETCD ->
                new Change(
                        mark,
                        () -> OPENING.concat(Call.of("/etcdserverpb.Watch/Watch", field(1, ETCD_KEY))
                                .on(1, false)));
            case NACOS_HTTP -> new Change(ANSWERED, () -> nacosPoll(md5(text)));
            case NACOS_GRPC ->
                new Change(
                        "ConfigChangeNotifyRequest",
                        () -> nacosOpening()
                                .concat(nacosCall(
                                                "ConfigBatchListenRequest",
                                                "\"configListenContexts\": [{" + NACOS_KEY + ", \"md5\": \"" + md5(text)
                                                        + "\"}]")
                                        .on(3, true)));
            case OFREP -> new Change("data:", () -> get("/ofrep/v1/events"));
            case FLAGD ->
                new Change(
                        mark,
                        () -> OPENING.concat(Call.of("/flagd.sync.v1.FlagSyncService/SyncFlags", Bytes.EMPTY)
                                .on(1, true)));
            case SPRING_CONFIG -> new Change("", () -> Bytes.EMPTY);
        };
    }

    /** The revision of a file's release; 0 for a key. */
    private long write(RestClient api, String value, String text) throws IOException, InterruptedException {
        Base64.Encoder base64 = Base64.getEncoder();
        return (switch (this) {
                    case CONSUL -> api.json("PUT", "/v1/kv/fleet", value);
                    case ETCD ->
                        api.json(
                                "POST",
                                "/v3/kv/put",
                                "{\"key\": \"" + base64.encodeToString("fleet".getBytes(UTF_8)) + "\", \"value\": \""
                                        + base64.encodeToString(value.getBytes(UTF_8)) + "\"}");
                    case OFREP, FLAGD ->
                        api.json(
                                "PUT",
                                FILES + "flags.json",
                                "{\"flags\": {\"v\": {\"defaultVariant\": \"a\", \"variants\": {\"a\": \"" + value
                                        + "\"}}}}");
                    default -> api.json("PUT", FILES + "application.properties", text);
                })
                .path("revision")
                .asLong();
    }

    private static Bytes get(String target) {
        return Bytes.utf8("GET " + target + " HTTP/1.1\r\nHost: node\r\n\r\n");
    }

    private static Bytes nacosPoll(String md5) {
        String form = "Listening-Configs=application.properties%02fleet%02" + md5 + "%01";
        return Bytes.utf8("POST /nacos/v1/cs/configs/listener HTTP/1.1\r\nHost: node\r\nLong-Pulling-Timeout: 60000\r\n"
                + "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: " + form.length() + "\r\n\r\n"
                + form);
    }

    private static Bytes nacosOpening() {
        return OPENING.concat(Call.of(
                        "/BiRequestStream/requestBiStream",
                        nacosMessage("ConnectionSetupRequest", "\"clientVersion\": \"load\""))
                .on(1, false));
    }

    private static Call nacosCall(String kind, String fields) {
        return Call.of("/Request/request", nacosMessage(kind, fields));
    }

    private static Bytes nacosMessage(String kind, String fields) {
        return field(2, field(3, Bytes.utf8(kind))).concat(field(3, field(2, Bytes.utf8("{" + fields + "}"))));
    }

    private static String md5(String text) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(text.getBytes(UTF_8)));
    }
}
