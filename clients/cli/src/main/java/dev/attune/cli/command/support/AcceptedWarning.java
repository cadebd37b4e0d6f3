package dev.attune.cli.command.support;

import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.output.ForecastText;
import java.util.Arrays;

/**
 * One value of {@code --accept-warning}.
 *
 * @param key the key or prefix to which it is limited; empty for all warnings with the code
 */
record AcceptedWarning(String code, String key) {
    /** Parses {@code CODE} or {@code CODE:KEY}. A prefix may end in a dot or in {@code .*}. */
    static AcceptedWarning parse(String text) {
        String[] parts = text.split(":", 2);
        if (parts.length == 1) return new AcceptedWarning(text, "");
        String key = parts[1].replaceFirst("\\.\\*?$", "");
        if (key.isEmpty())
            throw new IllegalArgumentException("--accept-warning: " + text + " (expected: CODE or CODE:KEY)");
        if (Arrays.stream(WarningCode.values())
                .anyMatch(each -> each.word().equals(parts[0]) && !ForecastText.isAboutOneKey(each)))
            throw new IllegalArgumentException("--accept-warning: " + text + " (expected: " + parts[0]
                    + " alone, because that warning names no key of a forecast)");
        return new AcceptedWarning(parts[0], key);
    }

    /** @param warnedKey empty for a warning that is not about one key */
    boolean covers(String warnedCode, String warnedKey) {
        return code.equals(warnedCode)
                && (key.isEmpty()
                        || warnedKey.equals(key)
                        || warnedKey.startsWith(key + ".")
                        || warnedKey.startsWith(key + "["));
    }
}
