package dev.attune.cli.output;

import java.util.regex.Pattern;

/** Writes untrusted text as code, in which GitHub and GitLab interpret no markup, mention or quick action. */
public final class Markdown {
    private static final Pattern BACKTICKS = Pattern.compile("`+");

    private Markdown() {}

    /** Returns inline code, which must not start a line. */
    public static String inline(String text) {
        String ticks = "`".repeat(countBackticks(text) + 1);
        String padding = ticks.length() > 1 || text.isEmpty() ? " " : "";
        return ticks + padding + SafeText.line(text) + padding + ticks;
    }

    /** Returns a code block. It is indented, because GitLab looks for quick actions at the start of a line. */
    public static String block(String language, String text) {
        String fence = "`".repeat(Math.max(3, countBackticks(text) + 1));
        return (fence + language + "\n" + SafeText.of(text).stripTrailing() + "\n" + fence).indent(1);
    }

    private static int countBackticks(String text) {
        return BACKTICKS
                .matcher(text)
                .results()
                .mapToInt(each -> each.end() - each.start())
                .max()
                .orElse(0);
    }
}
