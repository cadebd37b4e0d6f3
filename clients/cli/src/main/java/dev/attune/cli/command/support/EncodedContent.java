package dev.attune.cli.command.support;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** A content in a JSON request, byte for byte: as text if it is UTF-8, and otherwise in Base64. */
public record EncodedContent(
        @Nullable String text, @Nullable String base64) {
    /** Encodes a content. For null, both components are null. */
    public static EncodedContent of(byte @Nullable [] content) {
        if (content == null) return new EncodedContent(null, null);
        String text = new String(content, StandardCharsets.UTF_8);
        return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), content)
                ? new EncodedContent(text, null)
                : new EncodedContent(null, Base64.getEncoder().encodeToString(content));
    }
}
