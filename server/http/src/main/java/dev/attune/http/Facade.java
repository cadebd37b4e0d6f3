package dev.attune.http;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The conventions of one entry point: the native API, a compatibility API, or pages for browsers. It defines how
 * requests below its prefix are parsed and refused. Their routes and permissions are in the {@link RouteTable}, like
 * all others.
 *
 * @param name the name in the log
 * @param prefix starts and ends with a slash; the longest matching prefix wins. {@code /} is the native API, or the
 *     only facade of a dedicated listener
 * @param exact whether unknown query parameters and trailing slashes are refused. Clients of other servers send both.
 *     If false, such parameters are ignored, and a trailing slash gives an empty last segment
 * @param credential how callers authenticate
 * @param failures the format of error responses
 */
public record Facade(String name, String prefix, boolean exact, Credential credential, FailureForm failures) {
    /** The format of a facade's error responses. */
    @FunctionalInterface
    public interface FailureForm {
        /** Problem documents, as the native API returns them. */
        FailureForm PROBLEM = (problem, contentType) -> problem;

        /** Converts a problem document for a request with this content type, keeping its status and headers. */
        Reply translateProblem(Reply problem, @Nullable String contentType);
    }

    public Facade {
        if (!prefix.startsWith("/") || !prefix.endsWith("/"))
            throw new IllegalArgumentException("prefix: " + prefix + " (expected: begins and ends with /)");
    }

    /** Returns the facade of the native API, with this way to authenticate. */
    public static Facade api(Credential credential) {
        return new Facade("api", "/", true, credential, FailureForm.PROBLEM);
    }

    /** Returns the undecoded segments of a path. */
    List<String> segments(String path) {
        if (exact || path.equals("/") || path.endsWith("//") || !path.endsWith("/")) return Percent.segments(path);
        List<String> segments = new ArrayList<>(Percent.segments(path.substring(0, path.length() - 1)));
        segments.add("");
        return segments;
    }

    /** Returns the undecoded parameters of a query. */
    Map<String, String> query(String query) {
        if (exact || query.isEmpty()) return Percent.query(query);
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String pair : query.split("&", -1)) {
            int equals = pair.indexOf('=');
            parameters.putIfAbsent(
                    equals < 0 ? pair : pair.substring(0, equals), equals < 0 ? "" : pair.substring(equals + 1));
        }
        return parameters;
    }
}
