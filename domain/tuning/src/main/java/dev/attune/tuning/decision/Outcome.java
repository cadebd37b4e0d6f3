package dev.attune.tuning.decision;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.List;

/** How a tick ended. */
public enum Outcome {
    /** The change is to be made now. */
    APPLY,
    /** The change waits for approval. */
    AWAIT_APPROVAL,
    /** The change is only recommended. */
    RECOMMENDED,

    /** No change was proposed. */
    NOTHING,
    /** A safety check refused the proposal, or prevented the evaluation. */
    REFUSED,
    /** The policy is off. */
    OFF;

    /** The outcomes by their numbers in stored decisions. Number 3 was that of the mode {@code shadow}. */
    private static final List<Outcome> STORED =
            List.of(APPLY, AWAIT_APPROVAL, RECOMMENDED, RECOMMENDED, NOTHING, REFUSED, OFF);

    void write(Encoder out) {
        out.varint(STORED.indexOf(this));
    }

    static Outcome read(Decoder in) {
        return STORED.get(in.varint(STORED.size() - 1));
    }

    static Outcome of(Mode mode) {
        return switch (mode) {
            case OFF -> OFF;
            case RECOMMEND -> RECOMMENDED;
            case APPROVE -> AWAIT_APPROVAL;
            case AUTO -> APPLY;
        };
    }
}
