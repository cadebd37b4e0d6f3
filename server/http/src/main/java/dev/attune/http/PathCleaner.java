package dev.attune.http;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Normalizes paths as Go's HTTP server does, for compatibility APIs whose clients rely on that. */
final class PathCleaner {
    private PathCleaner() {}

    /** Encodes semicolons, which Go treats as ordinary characters. */
    static String encodeSemicolons(String path) {
        return path.replace(";", "%3B");
    }

    /** Returns a redirect if the path has empty or dot segments, or else null. */
    static @Nullable Reply findRedirect(String path, @Nullable String query) {
        if (!path.contains("//") && !path.contains("/.")) return null;
        Deque<String> segments = new ArrayDeque<>();
        for (String each : path.split("/", -1)) {
            if (each.equals("..")) segments.pollLast();
            else if (!each.isEmpty() && !each.equals(".")) segments.add(each);
        }
        // Percent refuses backslashes, with which a path could redirect to another host.
        String clean = "/" + String.join("/", Percent.segments("/" + String.join("/", segments)));
        if (path.endsWith("/") && !segments.isEmpty()) clean += "/";
        if (clean.equals(path)) return null;
        if (query != null && query.chars().anyMatch(Character::isISOControl)) return null;
        return Reply.empty(301).header("Location", query == null ? clean : clean + "?" + query);
    }
}
