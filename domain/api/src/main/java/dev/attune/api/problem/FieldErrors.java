package dev.attune.api.problem;

import java.util.Collection;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes a field or parameter that does not fit its declaration. Values are never quoted, because they may be secrets. */
public final class FieldErrors {
    private static final int NAME_LENGTH_MAX = 100;

    private FieldErrors() {}

    /** Returns a name that a caller sent, shortened and without markup or control characters. */
    public static String showName(String name) {
        return name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)).replaceAll("[^\\p{L}\\w.$\\[\\]-]", "?");
    }

    /** Returns the accepted names in alphabetical order. */
    public static String listNames(Collection<?> names) {
        return names.isEmpty()
                ? "none"
                : names.stream().map(String::valueOf).sorted().collect(Collectors.joining(", "));
    }

    /** Extends a path such as {@code files[0]} by a field, or by an index if the field is null. */
    public static String extendPath(String path, @Nullable String field, int index) {
        if (field == null) return path + "[" + index + "]";
        return path.isEmpty() ? showName(field) : path + "." + showName(field);
    }

    public static String describeUnknown(String path, Collection<?> known) {
        return "an unknown property " + path + " (expected: " + listNames(known) + ")";
    }

    public static String describeWrongType(String path, Class<?> type) {
        return (path.isEmpty() ? "the document" : path) + " has the wrong type (expected: " + describeType(type) + ")";
    }

    public static String describeMissing(String path, Class<?> type) {
        return path + " is missing (expected: " + describeType(type) + ")";
    }

    private static String describeType(Class<?> type) {
        if (Collection.class.isAssignableFrom(type)) return "an array";
        return switch (type.getSimpleName()) {
            case "String" -> "a string";
            case "boolean", "Boolean" -> "true or false";
            case "int", "Integer", "long", "Long" -> "a whole number";
            case "double", "Double" -> "a number";
            default -> "an object";
        };
    }
}
