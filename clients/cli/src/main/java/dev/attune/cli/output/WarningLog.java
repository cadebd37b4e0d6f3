package dev.attune.cli.output;

import dev.attune.api.warnings.CodedWarning;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The warnings of one command, from the server and from the CLI itself. Each is printed once. Thread-safe. */
public final class WarningLog {
    private final Terminal terminal;
    private final Set<CodedWarning> warnings = new LinkedHashSet<>();

    public WarningLog(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Records a warning, and prints it unless it is a repetition. */
    public synchronized void add(CodedWarning warning) {
        if (record(warning)) terminal.say(describe(warning));
    }

    /** Records a warning that the caller shows as part of its result. Returns false for a repetition. */
    public synchronized boolean record(CodedWarning warning) {
        return warnings.add(warning);
    }

    public synchronized List<CodedWarning> list() {
        return List.copyOf(warnings);
    }

    /** Starts the next round of a command that runs until it is stopped. */
    public synchronized void clear() {
        warnings.clear();
    }

    /** Returns the line that shows a warning. */
    public static String describe(CodedWarning warning) {
        return "warning: " + SafeText.line(warning.message());
    }
}
