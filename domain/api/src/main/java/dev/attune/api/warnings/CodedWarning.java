package dev.attune.api.warnings;

/**
 * A doubt about a write or a rule, which does not stop it.
 *
 * @param code the word of a {@link WarningCode}, or a code of a newer version
 * @param message names the file, key or rule. It contains no secret, and may change between versions
 */
public record CodedWarning(String code, String message) {
    /** The response header with a JSON array of warnings. */
    public static final String HEADER = "Attune-Coded-Warnings";

    /** The request header with the codes of the accidents that the sender intends, separated by commas. */
    public static final String ACCEPT_HEADER = "Attune-Accept-Warning";

    /** Returns this warning with its file before the message. */
    public CodedWarning about(String path) {
        return new CodedWarning(code, path + ": " + message);
    }
}
