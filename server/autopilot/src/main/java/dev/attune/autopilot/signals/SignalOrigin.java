package dev.attune.autopilot.signals;

import dev.attune.model.config.FreeText;
import dev.attune.model.signal.SignalCodec;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The sender of a report, as far as the receiving node knows. That node has already checked the caller's permission for
 * the application.
 *
 * @param instance the id that the sender reports; empty if it reports none
 * @param attributes identify the sender if no instance has that id, such as {@code host.name}
 * @param door the protocol: {@code sdk}, {@code otlp}, {@code jsonl} or {@code scrape}
 */
public record SignalOrigin(SignalScope scope, String instance, SortedMap<String, String> attributes, String door) {
    /** The maximum number of attributes. Further ones are dropped. */
    public static final int ATTRIBUTES_MAX = 32;

    private static final int LENGTH_MAX = 256;

    public SignalOrigin {
        if (instance.length() > LENGTH_MAX) instance = instance.substring(0, LENGTH_MAX);
        SortedMap<String, String> kept = new TreeMap<>();
        for (Map.Entry<String, String> each : attributes.entrySet())
            if (kept.size() < ATTRIBUTES_MAX
                    && each.getKey().length() <= LENGTH_MAX
                    && each.getValue().length() <= LENGTH_MAX) kept.put(each.getKey(), each.getValue());
        attributes = Collections.unmodifiableSortedMap(FreeText.redactLabels(kept));
    }

    void write(Encoder out) {
        out.text(scope.environment()).text(scope.application()).text(instance);
        SignalCodec.writeLabels(out, attributes);
        out.text(door);
    }

    static SignalOrigin read(Decoder in) {
        return new SignalOrigin(
                new SignalScope(in.text(), in.text()), in.text(), SignalCodec.readLabels(in), in.text());
    }
}
