package dev.attune.access;

import dev.attune.model.config.Coordinate;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Allows a set of verbs on the files that match three patterns. Patterns match whole names; {@code *} stands for any
 * characters.
 *
 * @param environment pattern of environments
 * @param application pattern of applications
 * @param file pattern of files in every overlay. In {@code east/*}, the first segment is a folder or an overlay
 */
public record Grant(String environment, String application, String file, Set<Verb> verbs) {
    private static final int PATTERN_MAX = 128;
    private static final String ANY = "*";

    public Grant {
        for (String pattern : new String[] {environment, application, file})
            if (pattern.isEmpty() || pattern.length() > PATTERN_MAX)
                throw new IllegalArgumentException("pattern: " + pattern.length() + " characters (expected: 1..128)");
        if (verbs.isEmpty()) throw new IllegalArgumentException("verbs: none (expected: at least one)");
        verbs = java.util.Collections.unmodifiableSet(EnumSet.copyOf(verbs));
    }

    /** Returns a grant of these verbs on all files. */
    public static Grant everywhere(Set<Verb> verbs) {
        return new Grant(ANY, ANY, ANY, verbs);
    }

    boolean includes(Verb verb) {
        if (verbs.contains(verb)) return true;
        if (verb == Verb.ISSUE_TOKEN) return false;
        if (verbs.contains(Verb.ADMIN) && verb != Verb.EMERGENCY && verb != Verb.OBSERVE) return true;
        return verb == Verb.READ
                && verbs.stream()
                        .anyMatch(each -> each != Verb.READ_SECRET && each != Verb.REPORT && each != Verb.ISSUE_TOKEN);
    }

    /** Returns whether this grant covers the file. An empty argument matches any pattern. */
    public boolean covers(String env, String app, String name) {
        return (env.isEmpty() || matches(environment, env))
                && (app.isEmpty() || matches(application, app))
                && (name.isEmpty() || matches(file, name));
    }

    /** Returns whether the file pattern starts with the file's overlay, and its rest matches the file's name. */
    boolean coversByOverlay(Coordinate address) {
        String overlay = address.cluster();
        return file.startsWith(overlay)
                && file.indexOf('/') == overlay.length()
                && coversInSomeOverlay(address.environment(), address.application(), address.file());
    }

    /** Returns whether the file pattern may start with an overlay, and its rest matches the name. */
    boolean coversInSomeOverlay(String env, String app, String name) {
        int slash = file.indexOf('/');
        return slash > 0
                && file.lastIndexOf('*', slash) < 0
                && covers(env, app, "")
                && matches(file.substring(slash + 1), name);
    }

    /** Returns whether this grant covers everything in the environment. */
    boolean coversAllOf(String env) {
        return matches(environment, env) && application.equals(ANY) && file.equals(ANY);
    }

    /** Returns whether this grant covers every file of the application. */
    boolean coversAllOf(String env, String app) {
        return matches(environment, env) && matches(application, app) && file.equals(ANY);
    }

    /** Returns whether this grant covers every file that another one can cover. In doubt, it returns false. */
    boolean contains(Grant other) {
        // Only a star matches a star of the other pattern. But e* does not contain east/*, which may name an overlay.
        boolean containsFiles = file.equals(ANY)
                || file.equals(other.file)
                || (!other.file.contains("/") && !other.file.equals(ANY) && matches(file, other.file));
        return containsFiles && matches(environment, other.environment) && matches(application, other.application);
    }

    /** Returns the patterns, as in {@code prod/orders/app.yaml}. */
    public String describeFiles() {
        return environment + "/" + application + "/" + file;
    }

    /** Returns this grant as it is written on the command line. */
    public String describe() {
        return verbs.stream().map(Verb::word).collect(Collectors.joining(",", describeFiles() + ":", ""));
    }

    static boolean matches(String pattern, String text) {
        int p = 0;
        int t = 0;
        int star = -1;
        int mark = 0;
        while (t < text.length()) {
            if (p < pattern.length() && pattern.charAt(p) == '*') {
                star = p++;
                mark = t;
            } else if (p < pattern.length() && pattern.charAt(p) == text.charAt(t)) {
                p++;
                t++;
            } else if (star >= 0) {
                p = star + 1;
                t = ++mark;
            } else {
                return false;
            }
        }
        while (p < pattern.length() && pattern.charAt(p) == '*') p++;
        return p == pattern.length();
    }
}
