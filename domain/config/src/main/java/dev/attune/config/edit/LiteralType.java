package dev.attune.config.edit;

import java.util.Locale;
import java.util.regex.Pattern;

/** The type of a value as its file spells it. Properties and XML have only strings. */
public enum LiteralType {
    STRING,
    NUMBER,
    BOOLEAN,
    NULL,
    DATE,
    /** A whole list, given as a JSON array of scalars. Among the keys of a file, only an empty list has this type. */
    LIST,
    /** An empty map, which has no key. */
    MAP;

    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?");

    /** Returns the type that a word such as {@code number} names, in any letter case. */
    public static LiteralType parse(String word) {
        for (LiteralType each : values()) if (each.name().equalsIgnoreCase(word)) return each;
        throw new IllegalArgumentException("type: unknown (expected: string, number, boolean, null, date or list)");
    }

    /** Returns the name in the API. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the type of a new value. Only spellings that mean the same in all formats are not strings. */
    static LiteralType infer(String value) {
        if (value.equals("true") || value.equals("false")) return BOOLEAN;
        return DECIMAL.matcher(value).matches() ? NUMBER : STRING;
    }
}
