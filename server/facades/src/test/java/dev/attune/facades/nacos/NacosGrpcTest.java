package dev.attune.facades.nacos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.ReadingApplication;
import dev.attune.facades.RunningFacade;
import dev.attune.facades.nacos.wire.Metadata;
import dev.attune.facades.nacos.wire.Payload;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.http.HttpTimeouts;
import dev.attune.http.Json;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.auth.Callers;
import dev.attune.services.write.publish.WriteOptions;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** What no real client does, or only when something goes wrong; the real ones have tests of their own. */
final class NacosGrpcTest {
    private static final ConfigKey KEY = new ConfigKey("limits.properties", "orders", "public");

    private final BlockingQueue<String> pushed = new LinkedBlockingQueue<>();
    private RunningFacade nacos;
    private ManagedChannel channel;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        // The server closes the connection if a ping has no response by the next heartbeat.
        nacos = new RunningFacade(new Nacos(HttpTimeouts.usual().withHeartbeat(Duration.ofSeconds(3))), directory);
        channel = NettyChannelBuilder.forAddress("127.0.0.1", nacos.port(1_000))
                .usePlaintext()
                .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        nacos.close();
    }

    private static MethodDescriptor<Payload, Payload> method(String name, MethodDescriptor.MethodType type) {
        return MethodDescriptor.<Payload, Payload>newBuilder()
                .setType(type)
                .setFullMethodName(name)
                .setRequestMarshaller(ProtoUtils.marshaller(Payload.getDefaultInstance()))
                .setResponseMarshaller(ProtoUtils.marshaller(Payload.getDefaultInstance()))
                .build();
    }

    private static Payload payload(String kind, ObjectNode body) {
        return Payload.newBuilder()
                .setMetadata(Metadata.newBuilder().setType(kind).putHeaders("accessToken", "admin"))
                .setBody(Any.newBuilder()
                        .setValue(com.google.protobuf.ByteString.copyFrom(
                                Json.write(body).toArray())))
                .build();
    }

    private static String shown(Payload answer) {
        return answer.getMetadata().getType() + " "
                + answer.getBody().getValue().toStringUtf8();
    }

    private String ask(String kind, ObjectNode body) {
        return shown(ClientCalls.blockingUnaryCall(
                channel,
                method("Request/request", MethodDescriptor.MethodType.UNARY),
                CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS),
                payload(kind, body)));
    }

    private StreamObserver<Payload> connect() throws InterruptedException {
        StreamObserver<Payload> stream = ClientCalls.asyncBidiStreamingCall(
                channel.newCall(
                        method("BiRequestStream/requestBiStream", MethodDescriptor.MethodType.BIDI_STREAMING),
                        CallOptions.DEFAULT),
                new StreamObserver<>() {
                    @Override
                    public void onNext(Payload value) {
                        pushed.add(shown(value));
                    }

                    @Override
                    public void onError(Throwable failure) {
                        pushed.add("ended");
                    }

                    @Override
                    public void onCompleted() {
                        pushed.add("ended");
                    }
                });
        ObjectNode setup = Json.object().put("clientVersion", "test");
        setup.putObject("abilityTable");
        setup.putObject("labels").put("app_zone", "east").put("Vipserver-Tag", "blue");
        stream.onNext(payload("ConnectionSetupRequest", setup));
        assertThat(next()).startsWith("SetupAckRequest");
        return stream;
    }

    private String next() throws InterruptedException {
        String next = pushed.poll(60, TimeUnit.SECONDS);
        return next == null ? "nothing" : next;
    }

    private static ObjectNode names(ConfigKey key) {
        return Json.object()
                .put("dataId", key.dataId())
                .put("group", key.group())
                .put("tenant", key.tenant());
    }

    private void publish(String text) {
        nacos.files
                .publisher()
                .publish(
                        Callers.administrator("ada"),
                        new NacosAddressMapper("prod").file(KEY),
                        Bytes.utf8(text),
                        WriteOptions.because(""));
    }

    private String listen(String md5) {
        ObjectNode body = Json.object().put("listen", true);
        body.putArray("configListenContexts").add(names(KEY).put("md5", md5));
        return ask("ConfigBatchListenRequest", body);
    }

    @Test
    void callBeforeTheConnectionIsSetUp_makesTheClientConnectAgain() {
        assertThat(ask("ServerCheckRequest", Json.object())).contains("\"connectionId\":\"");
        assertThat(ask("ConfigQueryRequest", names(KEY)))
                .startsWith("ErrorResponse")
                .contains("\"errorCode\":301");
    }

    @Test
    void clientThatListens_canBeACanary() throws Exception {
        publish("a=1");
        connect();
        assertThat(nacos.listening).isEmpty();

        listen("");

        assertThat(nacos.listening).extracting(InstanceSpec::application).containsExactly("orders");
    }

    @Test
    void clientOfTheDefaultGroup_belongsToTheServiceOfItsOwnDataId() throws Exception {
        connect();

        for (String dataId : List.of("common.yml", "billing.yml")) {
            ObjectNode body = Json.object().put("listen", true);
            body.putArray("configListenContexts")
                    .add(names(new ConfigKey(dataId, "DEFAULT_GROUP", "")).put("md5", ""));
            ask("ConfigBatchListenRequest", body);
        }

        assertThat(nacos.listening).extracting(ReadingApplication::of).containsExactly("billing");
    }

    @Test
    void callThatIsNotServed_isRefusedByName() throws Exception {
        connect();

        assertThat(ask("InstanceRequest", Json.object()))
                .startsWith("ErrorResponse")
                .contains("\"errorCode\":302");
    }

    @Test
    @Tag("full")
    @DisplayName("a change is told by the names that the client uses, and again until it is confirmed")
    void unconfirmedChange_isToldAgain() throws Exception {
        publish("a=1");
        StreamObserver<Payload> stream = connect();
        assertThat(listen(""))
                .contains("\"changedConfigs\":[{\"dataId\":\"limits.properties\"", "\"tenant\":\"public\"");
        assertThat(listen(NacosConfig.md5("a=1"))).contains("\"changedConfigs\":[]");

        publish("a=2");

        String first = next();
        assertThat(first).startsWith("ConfigChangeNotifyRequest").contains("\"tenant\":\"public\"");
        String second = next();
        assertThat(second).startsWith("ConfigChangeNotifyRequest").isNotEqualTo(first);
        String id = Json.tree(Bytes.utf8(second.substring(second.indexOf('{'))))
                .path("requestId")
                .asString();
        stream.onNext(payload("ConfigChangeNotifyResponse", Json.object().put("requestId", id)));
        assertThat(listen(NacosConfig.md5("a=2"))).contains("\"changedConfigs\":[]");
        publish("a=3");
        assertThat(next()).startsWith("ConfigChangeNotifyRequest");
    }

    /** The Go and Python clients reply with the response type of the naming service. */
    @Test
    @Tag("full")
    @OnlyInLongRun
    void replyOfAnotherType_confirmsTheChange() throws Exception {
        StreamObserver<Payload> stream = connect();
        listen("");
        publish("a=1");
        String push = next();
        String id = Json.tree(Bytes.utf8(push.substring(push.indexOf('{'))))
                .path("requestId")
                .asString();

        stream.onNext(payload(
                "NotifySubscriberResponse", Json.object().put("requestId", id).put("resultCode", 200)));

        // This change stays unconfirmed, so its repetition shows that the first one would have been sent again too.
        ConfigKey other = new ConfigKey("other.properties", "orders", "public");
        ObjectNode body = Json.object().put("listen", true);
        body.putArray("configListenContexts").add(names(other).put("md5", ""));
        ask("ConfigBatchListenRequest", body);
        nacos.release("orders", other.dataId(), "b=1");
        for (int told = 0; told < 3; told++) assertThat(next()).contains(other.dataId());
    }

    @Test
    @Tag("full")
    @OnlyInLongRun
    void clientThatConfirmsNothing_isGivenUp() throws Exception {
        connect();
        listen("");

        publish("a=1");

        for (int told = 0; told < 3; told++) assertThat(next()).startsWith("ConfigChangeNotifyRequest");
        assertThat(next()).isEqualTo("ended");
    }

    @Test
    void connectionLabels_selectACanaryByTheirNacosNames() throws Exception {
        publish("a=1");
        Audience audience = new Audience(Set.of(), List.of(), Map.of("zone", "east", "tag", "blue"), Audience.EVERYONE);
        nacos.files
                .canaries()
                .put(
                        RunningFacade.ADMIN,
                        new NacosAddressMapper("prod").file(KEY),
                        new GrayDraft("canary", audience, -1, ""),
                        Bytes.utf8("a=2"),
                        WriteOptions.because(""));
        connect();

        assertThat(ask("ConfigQueryRequest", names(KEY))).contains("\"content\":\"a=2\"");
    }

    @Test
    void jsonOfACall_isCountedBeforeItIsParsed() {
        ObjectNode body = Json.object();
        for (int i = 0; i < 20_000; i++) body.withArrayProperty("padding").addObject();
        MemoryPool requests = nacos.streams.memory().requests();
        Reservation others = requests.reserve(requests.limit() - (1 << 20));

        assertThatThrownBy(() -> ask("ServerCheckRequest", body)).hasMessageContaining("memory for requests");
        others.close();
        assertThat(ask("ServerCheckRequest", body)).startsWith("ServerCheckResponse");
    }
}
