package dev.attune.facades;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.resolve.ExpansionLimit;
import dev.attune.services.base.memory.NodeLimits;
import java.util.HexFormat;
import java.util.Map;

/** Writes keys as a Java properties file, preserving their order. */
public final class PropertiesText {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int ESCAPE_LENGTH = 6;

    private PropertiesText() {}

    public static String of(Map<String, String> keys) {
        DerivedMemoryLimit limit = ExpansionLimit.forResolvedValues(NodeLimits.parsing());
        // The text is ASCII, and exists twice while it is copied.
        keys.forEach((key, value) -> limit.count(2 * (estimateLength(key) + estimateLength(value))));
        StringBuilder text = new StringBuilder();
        keys.forEach((key, value) -> {
            escaped(text, key, " :=#!");
            text.append('=');
            if (value.startsWith(" ")) text.append('\\');
            escaped(text, value, "");
            text.append('\n');
        });
        return text.toString();
    }

    private static void escaped(StringBuilder text, String written, String special) {
        for (int i = 0; i < written.length(); i++) {
            char c = written.charAt(i);
            if (c == '\n') text.append("\\n");
            else if (c == '\r') text.append("\\r");
            else if (c == '\t') text.append("\\t");
            else if (c < 0x20 || c > 0x7e) text.append("\\u").append(HEX.toHexDigits(c));
            else if (c == '\\' || special.indexOf(c) >= 0) text.append('\\').append(c);
            else text.append(c);
        }
    }

    private static long estimateLength(String written) {
        return written.chars()
                .mapToLong(c -> c < 0x20 || c > 0x7e ? ESCAPE_LENGTH : 1)
                .sum();
    }
}
