package dev.attune.autopilot.signals;

import dev.attune.config.record.Records;
import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.services.node.autopilot.PeerChannel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The peer calls with which members forward metrics and queries to the leader. A call is never forwarded twice. */
final class SignalPeers {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int TAKE = 1;
    private static final int ASK = 2;
    private static final int LIST_STORED = 3;

    private final PeerChannel channel;

    SignalPeers(PeerChannel channel) {
        this.channel = channel;
    }

    /** Handles the calls of other members. */
    interface Answers {
        /** Stores batches. They wait in encoded form, which is many times smaller. */
        CompletableFuture<IngestResult> take(Decoder batches);

        CompletableFuture<Bytes> ask(Bytes question);

        CompletableFuture<Set<String>> listStoredMetrics(SignalScope scope);
    }

    void serve(Answers answers) {
        channel.serve(message -> answer(answers, message));
    }

    private static CompletableFuture<byte[]> answer(Answers answers, byte[] message) {
        Decoder in = new Decoder(message);
        int kind = in.byteValue();
        return switch (kind) {
            case TAKE -> answers.take(in).thenApply(IngestResult::encode);
            case ASK -> answers.ask(Bytes.wrap(in.rest())).thenApply(Bytes::unsafeArray);
            case LIST_STORED ->
                answers.listStoredMetrics(new SignalScope(in.text(), in.text()))
                        .thenApply(names -> Records.write(names).unsafeArray());
            default ->
                throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "call kind: " + kind + " (expected: 1..3)");
        };
    }

    CompletableFuture<IngestResult> take(MemberId leader, byte[] batches) {
        return call(leader, TAKE, batches).thenApply(IngestResult::decode);
    }

    CompletableFuture<Bytes> ask(MemberId leader, Bytes question) {
        return call(leader, ASK, question.unsafeArray()).thenApply(Bytes::wrap);
    }

    CompletableFuture<Set<String>> listStoredMetrics(MemberId leader, SignalScope scope) {
        byte[] body = new Encoder()
                .text(scope.environment())
                .text(scope.application())
                .toArray();
        return call(leader, LIST_STORED, body)
                .thenApply(names -> Set.of(Records.read(Bytes.wrap(names), String[].class)));
    }

    private CompletableFuture<byte[]> call(MemberId leader, int kind, byte[] body) {
        byte[] request = new Encoder(body.length + 1)
                .byteValue(kind)
                .raw(body, 0, body.length)
                .toArray();
        return channel.call(leader, request, TIMEOUT);
    }
}
