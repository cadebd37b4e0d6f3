package dev.attune.api.warnings;

import dev.attune.api.ApiValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A doubt about a write or a rule, which does not stop it.
 *
 * @param code the word of a {@link WarningCode}, or a code of a newer version
 * @param message names the file, key or rule. It contains no secret, and may change between versions
 */
public record CodedWarning(String code, String message) {
    /** The response header with a JSON array of warnings. */
    public static final String HEADER = "Attune-Coded-Warnings";

    /** Returns the warning with this message, from a field that has only messages. An earlier node sends no codes. */
    public static CodedWarning find(@Nullable List<CodedWarning> coded, String message) {
        return ApiValues.orEmpty(coded).stream()
                .filter(each -> each.message.equals(message))
                .findFirst()
                .orElseGet(() -> WarningCode.OTHER.with(message));
    }

    /** Returns this warning with its file before the message. */
    public CodedWarning about(String path) {
        return new CodedWarning(code, path + ": " + message);
    }
}
