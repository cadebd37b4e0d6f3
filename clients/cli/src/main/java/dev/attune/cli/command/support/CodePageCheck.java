package dev.attune.cli.command.support;

import dev.attune.cli.output.Terminal;
import dev.attune.model.os.OperatingSystem;

/** Warns about text that Windows may have damaged. It replaces the characters that a code page lacks with question marks. */
public final class CodePageCheck {
    private CodePageCheck() {}

    /** @param source names the text in the warning, which must not show it, because it may be a secret */
    public static void warn(Terminal terminal, String source, String text) {
        if (OperatingSystem.isWindows() && text.contains("??"))
            terminal.say("warning: " + source + " contains ??, which may be characters that the code page lacks."
                    + " If so, write it again from a UTF-8 file.");
    }
}
