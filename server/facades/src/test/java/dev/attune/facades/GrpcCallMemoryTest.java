package dev.attune.facades;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ListValue;
import com.google.protobuf.Value;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.http.HttpListener;
import dev.attune.http.HttpOptions;
import dev.attune.http.HttpTimeouts;
import dev.attune.http.LiveStreams;
import dev.attune.http.RouteTable;
import dev.attune.http.grpc.GrpcEndpoint;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.grpc.GrpcStatus;
import dev.attune.http.memory.MemoryPool;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the memory that unary gRPC calls reserve, with gRPC's own client. */
@Timeout(120)
final class GrpcCallMemoryTest {
    private final Vertx vertx = Vertx.vertx();
    private final LiveStreams streams = new LiveStreams();
    private final MemoryPool requests = streams.memory().requests();
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<ListValue> work = new CompletableFuture<>();
    private ManagedChannel channel;

    @BeforeEach
    void start() {
        GrpcMethod method = GrpcMethod.unary("/Test/Wait", Permission.PUBLIC, ListValue.parser(), (call, request) -> {
            started.complete(null);
            return work;
        });
        RouteTable table = new RouteTable()
                .addStreamingProtocol(new GrpcEndpoint(
                        vertx,
                        streams,
                        HttpTimeouts.usual(),
                        1 << 20,
                        failure -> GrpcStatus.of(2, String.valueOf(failure.getMessage())),
                        List.of(method)));
        int port = new HttpListener(
                        vertx, table, token -> CompletableFuture.completedFuture(Principal.ANONYMOUS), streams)
                .listen(HttpOptions.loopback(0))
                .join();
        channel = ManagedChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private Future<ListValue> call(String name, int elements) {
        var marshaller = ProtoUtils.marshaller(ListValue.getDefaultInstance());
        var method = MethodDescriptor.newBuilder(marshaller, marshaller)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name)
                .build();
        return ClientCalls.futureUnaryCall(
                channel.newCall(method, CallOptions.DEFAULT),
                ListValue.newBuilder()
                        .addAllValues(Collections.nCopies(elements, Value.getDefaultInstance()))
                        .build());
    }

    @Test
    void cancelledCall_isCountedWithItsElementsUntilItsWorkEnds() throws Exception {
        Future<ListValue> cancelled = call("Test/Wait", 1_000);
        started.get();

        cancelled.cancel(true);
        // The server handles the frames of a connection in order.
        assertThatThrownBy(() -> call("Test/Absent", 0).get()).hasMessageContaining("UNIMPLEMENTED");

        assertThat(requests.used()).isGreaterThan(100_000);
        work.complete(ListValue.getDefaultInstance());
        await().atMost(Duration.ofMinutes(1)).until(() -> requests.used() == 0);
    }

    @Test
    void messageWithTooManyElements_isRefused() {
        work.complete(ListValue.getDefaultInstance());

        assertThatThrownBy(() -> call("Test/Wait", 100_000).get()).hasMessageContaining("more than 100000");
    }
}
