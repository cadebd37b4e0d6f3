package dev.attune.http;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A path with parameters, matched on the undecoded path so that no encoding trick reaches another route. */
final class PathTemplate implements Comparable<PathTemplate> {
    private final List<String> segments;
    private final List<String> names;
    private final boolean rest;
    private final int[] ranks;

    PathTemplate(String template) {
        segments = List.of(template.substring(1).split("/", -1));
        rest = segments.get(segments.size() - 1).endsWith("*}");
        names = segments.stream()
                .map(each -> isParameter(each) ? name(each) : "")
                .toList();
        ranks = new int[segments.size()];
        for (int i = 0; i < ranks.length; i++) ranks[i] = rank(segments.get(i));
    }

    /** Returns the raw (still encoded) parameters, or null if {@code path} does not match. */
    @Nullable Map<String, String> match(List<String> path) {
        if (rest ? path.size() < segments.size() : path.size() != segments.size()) return null;
        for (int i = 0; i < ranks.length; i++)
            if (ranks[i] == 0 && !segments.get(i).equals(path.get(i))) return null;
        Map<String, String> parameters = new TreeMap<>();
        for (int i = 0; i < ranks.length; i++)
            if (ranks[i] > 0) parameters.put(names.get(i), rest && i == ranks.length - 1 ? tail(path, i) : path.get(i));
        return parameters;
    }

    List<String> parameterNames() {
        return names.stream().filter(each -> !each.isEmpty()).toList();
    }

    /** Orders literal segments before parameters, and those before wildcards, so that the most specific route wins. */
    @Override
    public int compareTo(PathTemplate other) {
        return Arrays.compare(ranks, other.ranks);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PathTemplate that && segments.equals(that.segments);
    }

    @Override
    public int hashCode() {
        return segments.hashCode();
    }

    private static String tail(List<String> path, int from) {
        return String.join("/", path.subList(from, path.size()));
    }

    private static int rank(String segment) {
        return !isParameter(segment) ? 0 : segment.endsWith("*}") ? 2 : 1;
    }

    private static boolean isParameter(String segment) {
        return segment.startsWith("{");
    }

    private static String name(String segment) {
        return segment.substring(1, segment.length() - (segment.endsWith("*}") ? 2 : 1));
    }
}
