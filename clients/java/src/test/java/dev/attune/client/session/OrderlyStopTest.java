package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ServerFrame;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class OrderlyStopTest {
    private final Members members = new Members();
    private final Session session =
            new Session(SessionOptions.of(List.of(URI.create("ws://a:1/s"))), members, () -> 1, () -> 0);

    @BeforeEach
    void openStream() {
        session.tick();
        members.greet();
        session.open(new Stream() {
            @Override
            protected ClientFrame open(long streamId) {
                return new ClientFrame.Credit(streamId, 1);
            }

            @Override
            protected void received(ServerFrame frame) {}

            @Override
            protected void ended(ServerFrame.Cancelled frame) {}
        });
        members.sent.clear();
    }

    @Test
    void stopWhileAnotherThreadHoldsBackFrames_endsOnlyWhenTheNodeHasSeenIt() {
        Members.Open node = members.open.get(0);
        AtomicReference<CompletableFuture<Void>> stop = new AtomicReference<>();
        Link.sendTogether((Link) node.receiver(), () -> {
            stop.set(session.closeStreams());
            assertThat(members.sent).isEmpty();
        });
        assertThat(members.sent).as("the stream's end and a ping").hasSize(2);

        node.say(new ServerFrame.Pong(0));
        assertThat(stop.get()).as("after a heartbeat").isNotDone();
        node.say(new ServerFrame.Pong(1));
        assertThat(stop.get()).isDone();
    }

    @Test
    void lostConnection_endsTheStop() {
        CompletableFuture<Void> stop = session.closeStreams();
        members.open.get(0).receiver().closed("reset");
        assertThat(stop).isDone();
    }
}
