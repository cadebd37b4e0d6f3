package dev.attune.tuning.decision;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.List;

/** How much a policy may do automatically, in ascending order. */
public enum Mode {
    /** Not evaluated. */
    OFF,

    /** Recommends changes. */
    RECOMMEND,
    /** Applies changes after a user approves them. */
    APPROVE,
    /** Applies changes automatically. */
    AUTO;

    /** The modes by their numbers in stored decisions. Number 1 was the mode {@code shadow}. */
    private static final List<Mode> STORED = List.of(OFF, RECOMMEND, RECOMMEND, APPROVE, AUTO);

    void write(Encoder out) {
        out.varint(STORED.lastIndexOf(this));
    }

    static Mode read(Decoder in) {
        return STORED.get(in.varint(STORED.size() - 1));
    }
}
