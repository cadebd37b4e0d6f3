package dev.attune.bench;

import dev.attune.client.session.Connector;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ClientFrameCodec;
import dev.attune.model.session.FrameBatch;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.session.SessionProtocol;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Many instances on one session. Like the SDK, each decodes its updates and reports its release, a key status and the keys that it has read. */
final class SimulatedInstances implements Connector.Receiver {
    private static final long CREDIT_BYTES = 1 << 20;
    private static final KeyReport KEYS =
            new KeyReport(List.of(new KeyStatus("v", KeyStatus.Effect.LIVE)), List.of(), 0);

    private volatile String failure = "";
    private CompletableFuture<Connector.Connection> idle = new CompletableFuture<>();

    /** Subscribes instances with consecutive numbers. */
    void connect(Connector connector, String endpoint, String application, int first, int count) {
        idle.complete(connector
                .connect(URI.create("ws://" + endpoint + SessionProtocol.PATH), this)
                .join());
        List<ClientFrame> frames = new ArrayList<>();
        for (int i = first; i < first + count; i++) {
            String ip = "10." + (i >> 16) + "." + (i >> 8 & 255) + "." + (i & 255);
            InstanceSpec spec = new InstanceSpec(
                    application + "-7c9f8d6b54-" + i,
                    LaunchedCluster.ENVIRONMENT,
                    application,
                    "default",
                    "",
                    ip,
                    Map.of("zone", "zone-" + i % 3));
            frames.add(new ClientFrame.Subscribe(i + 1L, spec, List.of(), 0, CREDIT_BYTES, true, null));
        }
        send(frames);
    }

    void ping() {
        send(List.of(new ClientFrame.Ping(0)));
    }

    private synchronized void send(List<ClientFrame> frames) {
        Encoder message = new Encoder();
        for (ClientFrame each : frames) FrameBatch.append(message, ClientFrameCodec.encode(each));
        idle = idle.thenCompose(
                open -> open.send(ByteBuffer.wrap(message.toArray())).thenApply(sent -> open));
    }

    @Override
    public boolean mayBlock() {
        return false;
    }

    @Override
    public void message(byte[] bytes, int offset, int length) {
        List<ClientFrame> reports = new ArrayList<>();
        FrameBatch.read(bytes, offset, length, in -> {
            ServerFrame frame = ServerFrameCodec.decode(in);
            if (frame instanceof ServerFrame.Config config) reports.add(apply(config));
            else if (frame instanceof ServerFrame.Cancelled cancelled) closed(cancelled.message());
        });
        if (!reports.isEmpty()) send(reports);
    }

    /** Decodes an update, and returns the report that it was applied. */
    private static ClientFrame apply(ServerFrame.Config frame) {
        ConfigUpdate update = ConfigCodec.readUpdate(new Decoder(frame.encoded().unsafeArray()));
        FileContent file = update.files().get(0);
        List<String> read = update.complete()
                ? List.copyOf(Objects.requireNonNull(file.keys()).keySet())
                : List.of();
        return new ClientFrame.Report(
                frame.id(), List.of(new ClientFrame.FileState(file.file(), file.release(), true, "", KEYS)), read);
    }

    @Override
    public void closed(String reason) {
        failure = reason;
    }

    void requireOpen() {
        if (!failure.isEmpty()) throw new IllegalStateException("a session ended: " + failure);
    }
}
