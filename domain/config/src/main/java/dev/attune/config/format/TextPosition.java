package dev.attune.config.format;

/**
 * A position in a text for messages.
 *
 * @param line 1-based
 * @param column 1-based, in characters
 */
public record TextPosition(int line, int column) {
    /** Returns the position of the character at {@code offset}. */
    public static TextPosition of(CharSequence text, int offset) {
        int line = 1;
        int lineStart = 0;
        for (int i = 0; i < offset; i++) {
            if (text.charAt(i) == '\n') {
                line++;
                lineStart = i + 1;
            }
        }
        return new TextPosition(line, offset - lineStart + 1);
    }

    /** Returns an exception for a problem at this position. */
    public InvalidDocumentException invalid(String problem) {
        return new InvalidDocumentException(line, column, problem);
    }
}
