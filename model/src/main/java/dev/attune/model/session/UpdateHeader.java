package dev.attune.model.session;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.ArrayList;
import java.util.List;

/**
 * The facts that a client with receipts gets with each update.
 *
 * @param openWrites the ids of the undecided writes that the configuration contains after this update
 * @param partial whether further steps follow at once, so that the update's revision is not reached yet
 * @param proposal the number of the write whose proposal has the update's content; 0 if the content follows. See {@link RecentProposals}
 */
public record UpdateHeader(List<Long> openWrites, boolean partial, long proposal) {

    public UpdateHeader {
        openWrites = List.copyOf(openWrites);
    }

    Encoder write(Encoder out) {
        return writeIds(out, openWrites).bool(partial).varint(proposal);
    }

    static UpdateHeader read(Decoder in) {
        return new UpdateHeader(readIds(in), in.bool(), in.varint());
    }

    static Encoder writeIds(Encoder out, List<Long> ids) {
        out.varint(ids.size());
        ids.forEach(out::fixed64);
        return out;
    }

    static List<Long> readIds(Decoder in) {
        List<Long> ids = new ArrayList<>();
        for (int left = in.addObjects(in.count(Long.BYTES)); left > 0; left--) ids.add(in.fixed64());
        return ids;
    }
}
