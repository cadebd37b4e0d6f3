package dev.attune.spring.dryrun;

import java.util.regex.Pattern;

/** Matches class names against a regular expression, once for each class. Thread-safe. */
final class ClassNamePattern extends ClassValue<Boolean> {
    private final Pattern names;

    ClassNamePattern(String regex) {
        this.names = Pattern.compile(regex);
    }

    boolean matches(Class<?> type) {
        return get(type);
    }

    @Override
    protected Boolean computeValue(Class<?> type) {
        return names.matcher(type.getName()).matches();
    }
}
