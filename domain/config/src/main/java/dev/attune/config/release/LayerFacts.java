package dev.attune.config.release;

import dev.attune.config.layers.KeySet;
import dev.attune.config.record.Excerpts;
import dev.attune.model.config.Release;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a release records about the canary rule or rollout that it belongs to.
 *
 * @param ruleKeys the keys that its canary rule overrides. Null if it has no rule, or the rule has not stored them; they are then the keys in
 *     which it differs from the current release
 * @param mergedWith the release of the write for which this copy was made; 0 if it is no copy
 * @param copyOf the release with which its rule or rollout began; 0 if it is no copy, or that is unknown
 */
public record LayerFacts(@Nullable KeySet ruleKeys, long mergedWith, long copyOf) {
    public static final LayerFacts NONE = new LayerFacts(null, 0, 0);

    // Flattened names can be many times as large as their file.
    private static final int NAMES_LENGTH_MAX = 64 << 10;
    private static final Pattern NOTE = Pattern.compile(" ?\\(merged with release (\\d{1,18})\\)$");

    public LayerFacts {
        if (ruleKeys != null
                && ruleKeys.names().stream().mapToLong(String::length).sum() > NAMES_LENGTH_MAX) ruleKeys = null;
    }

    /** Reads a copy of format 4, which has only a note at the end of its message. */
    static LayerFacts fromMessage(String message) {
        Matcher note = NOTE.matcher(message);
        return note.find() ? new LayerFacts(null, Long.parseLong(note.group(1)), 0) : NONE;
    }

    /** Returns the message of a copy, with a note that names the write for which it was made. */
    String annotate(String message) {
        return (Excerpts.truncate(NOTE.matcher(message).replaceFirst(""), Release.MESSAGE_LENGTH_MAX / 2)
                        + " (merged with release " + mergedWith + ")")
                .strip();
    }

    void write(Encoder out) {
        out.varint(mergedWith).varint(copyOf).byteValue(ruleKeys == null ? 0 : 1);
        if (ruleKeys != null) ruleKeys.write(out);
    }

    static LayerFacts read(Decoder in) {
        long mergedWith = in.varint();
        long copyOf = in.varint();
        return new LayerFacts(in.byteValue() == 0 ? null : KeySet.read(in), mergedWith, copyOf);
    }
}
