package dev.attune.model.rollout;

import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes rollout directives and responses. The wire format is stable.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class RolloutCodec {
    // The restart scope is in the upper half of the kind's byte.
    private static final int KIND_BITS = 4;

    private RolloutCodec() {}

    public static Encoder write(Encoder out, Directive directive) {
        out.byteValue(directive.kind().ordinal() | (directive.restarts().ordinal() << KIND_BITS))
                .varint(directive.rollout())
                .varint(directive.step())
                .varint(directive.revision());
        Directive.Subject subject = directive.subject();
        if (subject != null)
            return out.text(directive.baseline()).fixed64(subject.write()).bool(subject.needsSwitch());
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
            if (!read.kind().requestsResult() || in.remaining() == 0) return read;
            read = read.withBaseline(in.text());
            return in.remaining() == 0 ? read : read.about(new Directive.Subject(in.fixed64(), in.bool()));
        } catch (IllegalArgumentException e) {
            throw new MalformedException(String.valueOf(e.getMessage()), e);
        }
    }

    public static Encoder write(Encoder out, Answer answer) {
        out.byteValue(answer.kind().ordinal())
                .varint(answer.rollout())
                .varint(answer.step())
                .text(answer.detail())
                .bool(answer.abstains())
                .text(answer.baseline())
                .text(answer.unchecked());
        return writeForecast(out, answer.forecast());
    }

    private static Encoder writeForecast(Encoder out, @Nullable ChangeForecast forecast) {
        if (forecast == null) return out;
        out.varint(forecast.entries().size());
        for (ChangeForecast.Entry each : forecast.entries()) {
            KeyStatus status = each.status();
            out.text(status.key())
                    .byteValue(status.effect().ordinal())
                    .text(status.detail())
                    .byteValue(each.warning().ordinal());
        }
        return out.varint(forecast.omitted());
    }

    private static ChangeForecast readForecast(Decoder in) {
        int count = in.varint(ChangeForecast.ENTRIES_MAX);
        List<ChangeForecast.Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
            entries.add(new ChangeForecast.Entry(
                    new KeyStatus(in.text(), in.enumValue(KeyStatus.Effect.values()), in.text()),
                    in.enumValue(ChangeForecast.Warning.values())));
        return new ChangeForecast(entries, in.varint(Integer.MAX_VALUE));
    }

    public static Answer readAnswer(Decoder in) {

        try {
            Answer.Kind kind = in.enumValue(Answer.Kind.values());
            Answer read = new Answer(kind, in.varint(), in.varint(), in.text(), in.bool(), in.text(), in.text(), null);
            return read.kind() == Answer.Kind.ACCEPTED && in.remaining() > 0
                    ? read.withForecast(readForecast(in))
                    : read;
        } catch (IllegalArgumentException e) {
            throw new MalformedException(String.valueOf(e.getMessage()), e);
        }
    }
}
