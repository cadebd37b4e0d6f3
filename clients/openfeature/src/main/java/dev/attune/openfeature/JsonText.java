package dev.attune.openfeature;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses strict JSON into plain Java values, because an application may have any JSON library or none. Not thread-safe. */
final class JsonText {
    private static final int DEPTH_MAX = 256;
    private static final int LONG_LENGTH_MAX = 20;
    private static final Pattern NUMBER = Pattern.compile("-?(?:0|[1-9][0-9]*+)((?:\\.[0-9]++)?(?:[eE][+-]?[0-9]++)?)");
    private static final Pattern ESCAPE = Pattern.compile("u([0-9a-fA-F]{4})|[\"\\\\/bfnrt]");

    private final String text;
    private int at;

    private JsonText(String text) {
        this.text = text;
    }

    /** Throws {@link IllegalArgumentException} with the line of the first error. The message quotes nothing. */
    static @Nullable Object parse(String text) {
        JsonText parser = new JsonText(text);
        Object value = parser.readValue(0);
        parser.skipSpace();
        if (parser.at < text.length()) throw parser.expected("the end");
        return value;
    }

    private @Nullable Object readValue(int depth) {
        if (depth > DEPTH_MAX) throw expected("at most " + DEPTH_MAX + " levels");
        if (accept("{")) return readObject(depth);
        if (accept("[")) return readArray(depth);
        if (accept("\"")) return readString();
        if (accept("true")) return true;
        if (accept("false")) return false;
        return accept("null") ? null : readNumber();
    }

    private Map<String, ?> readObject(int depth) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        if (accept("}")) return members;
        do {
            require("\"");
            String name = readString();
            if (members.containsKey(name)) throw expected("each name once");
            require(":");
            members.put(name, readValue(depth + 1));
        } while (accept(","));
        require("}");
        return members;
    }

    private List<?> readArray(int depth) {
        List<@Nullable Object> elements = new ArrayList<>();
        if (accept("]")) return elements;
        do elements.add(readValue(depth + 1));
        while (accept(","));
        require("]");
        return elements;
    }

    private String readString() {
        StringBuilder read = new StringBuilder();
        while (at < text.length() && text.charAt(at) >= ' ') {
            char next = text.charAt(at++);
            if (next == '"') return read.toString();
            read.append(next == '\\' ? readEscape() : next);
        }
        throw expected("the end of a string");
    }

    private char readEscape() {
        Matcher escape = match(ESCAPE, "an escape sequence");
        if (escape.group(1) != null) return (char) Integer.parseInt(escape.group(1), 16);
        return "\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(escape.group()));
    }

    /** Returns an Integer or a Long if the number is written as an integer and fits, and else a Double. */
    private Number readNumber() {
        Matcher number = match(NUMBER, "a value");
        if (number.group(1).isEmpty() && number.group().length() <= LONG_LENGTH_MAX) {
            BigInteger whole = new BigInteger(number.group());
            if (whole.bitLength() < Integer.SIZE) return whole.intValue();
            if (whole.bitLength() < Long.SIZE) return whole.longValue();
        }
        return Double.parseDouble(number.group());
    }

    private Matcher match(Pattern pattern, String what) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) throw expected(what);
        at = matcher.end();
        return matcher;
    }

    private void skipSpace() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) at++;
    }

    private boolean accept(String token) {
        skipSpace();
        if (!text.startsWith(token, at)) return false;
        at += token.length();
        return true;
    }

    private void require(String token) {
        if (!accept(token)) throw expected(token);
    }

    private IllegalArgumentException expected(String what) {
        long line = 1 + text.chars().limit(at).filter(each -> each == '\n').count();
        return new IllegalArgumentException("invalid JSON in line " + line + " (expected: " + what + ")");
    }
}
