package dev.attune.cli.api;

import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The path and query of a REST resource. Immutable. It percent-encodes every segment and value, so callers pass plain text. */
public final class ApiPath {
    private static final ApiPath ROOT = new ApiPath("/api/v1", "");

    private final String path;
    private final String query;

    private ApiPath(String path, String query) {
        this.path = path;
        this.query = query;
    }

    /** Returns the resource with these segments below {@code /api/v1}. */
    public static ApiPath of(Object... segments) {
        return ROOT.resolve(segments);
    }

    /** Returns the resource of an environment. */
    public static ApiPath environment(String environment) {
        return of("envs", environment);
    }

    /** Returns the resource of an application. */
    public static ApiPath application(String environment, String application) {
        return environment(environment).resolve("apps", application);
    }

    /** Returns the resource of a file, with its overlay in the query. */
    public static ApiPath file(Coordinate file) {
        return fileInAllOverlays(file).query("cluster", file.cluster());
    }

    /** Returns the resource that all overlays of a file share. */
    public static ApiPath fileInAllOverlays(Coordinate file) {
        return application(file.environment(), file.application()).resolve("files", Names.toSegment(file.file()));
    }

    /** Returns a resource below this one, with the same query. */
    public ApiPath resolve(Object... segments) {
        var longer = new StringBuilder(path);
        for (Object segment : segments) longer.append('/').append(encode(segment));
        return new ApiPath(longer.toString(), query);
    }

    /** Adds a query parameter, unless its value is null. */
    public ApiPath query(String name, @Nullable Object value) {
        if (value == null) return this;
        return new ApiPath(path, query + (query.isEmpty() ? "?" : "&") + name + "=" + encode(value));
    }

    /** Adds a query parameter, unless its value is empty. */
    public ApiPath queryUnlessEmpty(String name, String value) {
        return value.isEmpty() ? this : query(name, value);
    }

    /** Adds the query parameter {@code name=true} if the flag is set. */
    public ApiPath flag(String name, boolean set) {
        return set ? query(name, true) : this;
    }

    /** Returns whether the server may work on thousands of files, or check a password, before it responds. */
    boolean isBulk() {
        return path.matches("/api/v1/envs/[^/]+/(sources/|changes/|promote|compare).*")
                || path.matches("/api/v1/(users|login/password).*");
    }

    /** Returns the environment that the resource belongs to, if any. */
    Optional<String> findEnvironment() {
        String[] segments = path.split("/", -1);
        return segments.length > 5 && segments[3].equals("envs") ? Optional.of(segments[4]) : Optional.empty();
    }

    /** Returns whether the body of the response may name a new rollout. */
    boolean mayStartRollout() {
        return path.matches("/api/v1/envs/[^/]+/(rollouts|promote|changes/[^/]+/rollout)");
    }

    /** Returns whether a write to this resource may wait for the vote of the instances. */
    boolean isVotedOn() {
        return path.matches("/api/v1/envs/[^/]+/apps/[^/]+/(files/|tun).*");
    }

    private static String encode(Object part) {
        return URLEncoder.encode(part.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns the encoded path and query. */
    @Override
    public String toString() {
        return path + query;
    }
}
