package dev.attune.config.format;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** Thrown when content has invalid syntax or exceeds a limit. It gives the position. An unchanged retry fails again. */
public final class InvalidDocumentException extends AttuneException {
    /** The problem of a YAML file that a build has not filtered. Storing it in another format would not help. */
    public static final String BUILD_PLACEHOLDER =
            "@ cannot start a value (expected: the real value instead of a build placeholder such as @name@, or the value in quotes)";

    private final int line;
    private final int column;
    private final String problem;

    /**
     * Creates an exception.
     *
     * @param line 1-based; 0 if the problem has no position
     * @param column 1-based, in characters; 0 if the problem has no position
     */
    public InvalidDocumentException(int line, int column, String problem) {
        super(ErrorCode.INVALID_ARGUMENT, line > 0 ? "line " + line + ", column " + column + ": " + problem : problem);
        this.line = line;
        this.column = column;
        this.problem = problem;
    }

    /** Returns a copy with further detail appended to the message. */
    public InvalidDocumentException and(String more) {
        return new InvalidDocumentException(line, column, problem + "; " + more);
    }

    /** Returns the 1-based line, or 0 if the problem has no position. */
    public int line() {
        return line;
    }

    /** Returns the 1-based column in characters, or 0 if the problem has no position. */
    public int column() {
        return column;
    }

    /** Returns the message without the position. */
    public String problem() {
        return problem;
    }
}
