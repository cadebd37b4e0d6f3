package dev.attune.config.edit;

/** Operations on texts and flattened keys that the editors share. */
final class Splice {
    private Splice() {}

    /** Returns the text with {@code [from, to)} replaced. */
    static String replace(String text, int from, int to, String by) {
        return text.substring(0, from) + by + text.substring(to);
    }

    /** Returns the start of the line that contains {@code at}. */
    static int lineStart(String text, int at) {
        return text.lastIndexOf('\n', at - 1) + 1;
    }

    /** Returns the offset after the line feed of the line that contains {@code at}, or the end of the text. */
    static int lineEnd(String text, int at) {
        int feed = text.indexOf('\n', at);
        return feed < 0 ? text.length() : feed + 1;
    }

    /** Returns the text with a trailing line feed, unless it is empty. */
    static String closed(String text) {
        return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    }

    /** Returns the indentation of the line that contains {@code at}. */
    static String indent(String text, int at) {
        int start = lineStart(text, at);
        return text.substring(start, skipBlanks(text, start));
    }

    static String insert(String text, int at, String inserted) {
        return replace(text, at, at, inserted);
    }

    /** Inserts whole lines after the line of {@code at}. */
    static String insertLines(String text, int at, String lines) {
        int end = lineEnd(text, at);
        return closed(text.substring(0, end)) + lines + text.substring(end);
    }

    /** Removes the lines from that of {@code from} to that of {@code to}. */
    static String removeLines(String text, int from, int to) {
        return replace(text, lineStart(text, from), lineEnd(text, to), "");
    }

    /** Returns the offset of the next line break, or the end of the text. */
    static int contentEnd(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') at++;
        return at;
    }

    /** Returns the offset after spaces and tabs. */
    static int skipBlanks(String text, int from) {
        int at = from;
        while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) at++;
        return at;
    }

    /** Returns the offset after white space and comments that start with {@code #}. */
    static int skipComments(String text, int from) {
        int at = from;
        while (at < text.length() && " \t\r\n#".indexOf(text.charAt(at)) >= 0)
            at = text.charAt(at) == '#' ? contentEnd(text, at) : at + 1;
        return at;
    }

    /** Returns whether only blanks precede {@code at} in its line. */
    static boolean startsLine(String text, int at) {
        int before = at - 1;
        while (before >= 0 && (text.charAt(before) == ' ' || text.charAt(before) == '\t')) before--;
        return before < 0 || text.charAt(before) == '\n';
    }

    /** Returns the key of {@code name} below {@code parent}. */
    static String join(String parent, String name) {
        return parent.isEmpty() || name.startsWith("[") ? parent + name : parent + "." + name;
    }

    /** Reverses {@link #join}. */
    static String relativize(String key, String parent) {
        return key.substring(parent.length() + (!parent.isEmpty() && key.startsWith(".", parent.length()) ? 1 : 0));
    }

    /** Returns whether {@code key} is {@code parent} or is below it. */
    static boolean isWithin(String key, String parent) {
        return key.startsWith(parent) && (key.length() == parent.length() || isSeparator(key.charAt(parent.length())));
    }

    static boolean isSeparator(char c) {
        return c == '.' || c == '[' || c == '@';
    }

    static boolean isIndex(String name) {
        return name.matches("\\[[0-9]{1,9}]");
    }
}
