package dev.attune.cli.output;

import dev.attune.api.warnings.CodedWarning;
import java.util.LinkedHashSet;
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
        if (warnings.add(warning)) terminal.say(describe(warning));
    }

    /** Returns the line that shows a warning. */
    public static String describe(CodedWarning warning) {
        return "warning: " + SafeText.line(warning.message());
    }
}
