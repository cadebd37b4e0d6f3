package dev.attune.client.config;

import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.session.RecentProposals;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.UpdateHeader;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.MalformedException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Decodes the updates and proposals of one subscription, and returns their flow-control credit. Thread-safe. */
final class UpdateDecoder {

    /** The bytes that a node may send before the application has processed them. */
    static final long WINDOW_BYTES = 4 << 20;

    // A credit frame for each update would double the frames that a node receives.
    private static final long CREDIT_BATCH_BYTES = WINDOW_BYTES / 8;

    private final RecentProposals<ConfigUpdate> proposals = new RecentProposals<>();
    private final AtomicLong processedBytes = new AtomicLong();
    private final LongConsumer credit;

    UpdateDecoder(LongConsumer credit) {
        this.credit = credit;
    }

    synchronized ConfigUpdate readUpdate(ServerFrame.Config frame) {
        UpdateHeader header = frame.header();
        Decoder body = new Decoder(frame.encoded());
        if (header == null || header.proposal() == 0) return ConfigCodec.readUpdate(body);
        ConfigUpdate proposal = proposals
                .find(header.proposal())
                .orElseThrow(() ->
                        new MalformedException("proposal: " + header.proposal() + " (expected: one that was sent)"));
        return RecentProposals.restore(proposal, body);
    }

    /** Returns the proposal of a directive, or null. Call it for every directive, in order. */
    synchronized @Nullable ConfigUpdate readProposal(ServerFrame.Directed frame) {
        ConfigUpdate proposal =
                frame.directive().kind().carriesUpdate() ? ConfigCodec.readUpdate(new Decoder(frame.encoded())) : null;
        proposals.record(frame.directive(), proposal);
        return proposal;
    }

    /** Records that the application is done with a frame of this size. */
    void processed(int bytes) {
        long total = processedBytes.addAndGet(bytes);
        if (total >= CREDIT_BATCH_BYTES && processedBytes.compareAndSet(total, 0)) credit.accept(total);
    }
}
