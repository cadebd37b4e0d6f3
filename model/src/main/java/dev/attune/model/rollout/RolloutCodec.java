package dev.attune.model.rollout;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;

/**
 * Encodes and decodes rollout directives and responses. The wire format is stable.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class RolloutCodec {
    // The restart scope is in the upper half of the kind's byte, which is 0 for clients that do not know it.
    private static final int KIND_BITS = 4;

    private RolloutCodec() {}

    public static Encoder write(Encoder out, Directive directive) {
        out.byteValue(directive.kind().ordinal() | (directive.restarts().ordinal() << KIND_BITS))
                .varint(directive.rollout())
                .varint(directive.step())
                .varint(directive.revision());
        // Earlier clients ignore what follows a directive that carries no update.
        return directive.baseline().isEmpty() ? out : out.text(directive.baseline());
    }

    public static Directive readDirective(Decoder in) {
        int head = in.byteValue();
        int kind = head & ((1 << KIND_BITS) - 1);
        int scope = head >>> KIND_BITS;
        if (kind >= Directive.Kind.values().length || scope >= RestartScope.values().length)
            throw new MalformedException("directive: " + head + " (expected: a known kind and restart scope)");
        try {
            Directive read = new Directive(
                    Directive.Kind.values()[kind], in.varint(), in.varint(), in.varint(), RestartScope.values()[scope]);
            return read.kind() == Directive.Kind.RESTART && in.remaining() > 0 ? read.withBaseline(in.text()) : read;
        } catch (IllegalArgumentException e) {
            throw new MalformedException(String.valueOf(e.getMessage()), e);
        }
    }

    public static Encoder write(Encoder out, Answer answer) {
        return out.byteValue(answer.kind().ordinal())
                .varint(answer.rollout())
                .varint(answer.step())
                .text(answer.reason());
    }

    public static Answer readAnswer(Decoder in) {
        try {
            return new Answer(in.enumValue(Answer.Kind.values()), in.varint(), in.varint(), in.text());
        } catch (IllegalArgumentException e) {
            throw new MalformedException(String.valueOf(e.getMessage()), e);
        }
    }
}
