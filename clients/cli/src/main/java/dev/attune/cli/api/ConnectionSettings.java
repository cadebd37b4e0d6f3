package dev.attune.cli.api;

import dev.attune.model.text.OptionFile;
import dev.attune.model.text.TextFile;
import dev.attune.model.text.UrlCredentials;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the connection to use. For both the endpoints and the token, the first of these sources wins: the flag, the
 * environment ({@code ATTUNE_ENDPOINTS}, {@code ATTUNE_TOKEN}, {@code ATTUNE_TOKEN_FILE},
 * {@code ATTUNE_GITHUB_AUDIENCE}, {@code ATTUNE_CA_FILE}), a
 * login, the user's configuration file ({@code ~/.config/attune/config}: {@code endpoints=}, {@code token=},
 * {@code token-file=}, {@code ca-file=}), and the defaults of a local node. A token is never taken from the command
 * line, where every local user could read it.
 */
public final class ConnectionSettings {
    /** The default address of a node. */
    public static final String DEFAULT_ENDPOINT = "http://127.0.0.1:7420";

    private final Map<String, String> environment;
    private final Path workingDirectory;
    private final String context;

    /**
     * @param environment the process environment
     * @param workingDirectory the directory that may contain {@code attune-data}
     */
    public ConnectionSettings(Map<String, String> environment, Path workingDirectory) {
        this(environment, workingDirectory, "");
    }

    private ConnectionSettings(Map<String, String> environment, Path workingDirectory, String context) {
        this.environment = environment;
        this.workingDirectory = workingDirectory;
        this.context = context;
    }

    public ContextStore contexts() {
        return new ContextStore(userFilePath());
    }

    /**
     * Returns the settings of the context that applies. A context replaces the configuration file. One that is named for this run also replaces
     * the variables, so that no token goes to another cluster's address.
     */
    public ConnectionSettings selectContext(@Nullable String contextFlag, @Nullable String endpointsFlag) {
        if (contextFlag != null && endpointsFlag != null)
            throw new IllegalArgumentException("--context and --endpoints cannot be used together");
        if (endpointsFlag != null) return this;
        if (contextFlag != null && contextFlag.isBlank())
            throw new IllegalArgumentException("--context: empty (expected: a name from attune context list)");
        String name = contextFlag != null
                ? contextFlag
                : environment.getOrDefault("ATTUNE_CONTEXT", "").strip();
        if (name.isEmpty())
            return environment.getOrDefault("ATTUNE_ENDPOINTS", "").isBlank()
                    ? new ConnectionSettings(
                            environment, workingDirectory, contexts().current())
                    : this;
        Map<String, String> remaining = new HashMap<>(environment);
        remaining.keySet().removeIf(variable -> variable.startsWith("ATTUNE_"));
        return new ConnectionSettings(remaining, workingDirectory, name);
    }

    /** Returns the name of the selected context; empty for none. */
    public String context() {
        return context;
    }

    /**
     * Returns the connection for these flags, which are null if not given. Throws {@link IllegalArgumentException} for
     * an invalid address or file.
     */
    public Connection resolve(
            @Nullable String endpointsFlag,
            @Nullable Path tokenFileFlag,
            @Nullable Path authorityFlag,
            Duration timeout) {
        Properties file = context.isEmpty() ? userFile() : contexts().read(context);
        String endpoints = firstOf(
                endpointsFlag, environment.get("ATTUNE_ENDPOINTS"), file.getProperty("endpoints"), DEFAULT_ENDPOINT);
        List<URI> nodes = parseEndpoints(endpoints);
        Token token = token(tokenFileFlag, file, nodes);
        return new Connection(
                nodes,
                token == null ? null : token.text,
                token == null ? "" : token.origin,
                token == null ? null : token.file,
                token == null ? null : token.identity,
                authority(authorityFlag, file),
                timeout);
    }

    private @Nullable Path authority(@Nullable Path flag, Properties file) {
        if (flag != null) return flag;
        String given = environment.get("ATTUNE_CA_FILE");
        if (given != null && !given.isBlank()) return Path.of(given);
        String saved = file.getProperty("ca-file");
        return saved == null || saved.isBlank() ? null : Path.of(saved);
    }

    /** A token and where it was found. */
    private record Token(
            String text,
            String origin,
            @Nullable Path file,
            @Nullable GitHubIdentity identity) {
        static Token of(String text, String origin) {
            return new Token(TextFile.secret("the token in " + origin, text), origin, null, null);
        }
    }

    private @Nullable Token token(@Nullable Path flag, Properties file, List<URI> nodes) {
        if (flag != null) return readToken(flag);
        String given = environment.get("ATTUNE_TOKEN");
        if (given != null && !given.isBlank()) return Token.of(given, "the variable ATTUNE_TOKEN");
        String path = environment.get("ATTUNE_TOKEN_FILE");
        if (path != null && !path.isBlank()) return readToken(Path.of(path));
        if (!environment.getOrDefault(GitHubIdentity.AUDIENCE, "").isBlank()) {
            GitHubIdentity job = new GitHubIdentity(environment);
            return new Token(job.readToken(), "this GitHub Actions job", null, job);
        }
        if (Files.isReadable(loginFile(nodes))) return readToken(loginFile(nodes));
        String saved = file.getProperty("token");
        if (saved != null && !saved.isBlank())
            return Token.of(
                    saved, (context.isEmpty() ? userFilePath() : contexts().file(context)).toString());
        String savedPath = file.getProperty("token-file");
        if (savedPath != null && !savedPath.isBlank()) return readToken(Path.of(savedPath));
        Path local = workingDirectory.resolve("attune-data").resolve("admin-token");
        return context.isEmpty() && Files.isReadable(local) ? readToken(local) : null;
    }

    /** Returns the file that stores the login token for these nodes. The token is sent to no other nodes. */
    public Path loginFile(List<URI> nodes) {
        String all = nodes.stream().map(URI::toString).sorted().collect(Collectors.joining(","));
        return userFilePath()
                .resolveSibling("logins")
                .resolve(UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)) + ".token");
    }

    private Path userFilePath() {
        String base = environment.get("XDG_CONFIG_HOME");
        String home = environment.getOrDefault("HOME", ".");
        return (base == null || base.isBlank() ? Path.of(home, ".config") : Path.of(base)).resolve("attune/config");
    }

    private Properties userFile() {
        Path path = userFilePath();
        if (!Files.isReadable(path)) return new Properties();
        try {
            return OptionFile.read(path.toString(), Files.readAllBytes(path));
        } catch (IOException e) {
            throw new IllegalArgumentException(path + ": cannot be read (expected: lines name=value)", e);
        }
    }

    private static Token readToken(Path path) {
        try {
            return new Token(
                    TextFile.secret("token file: " + path, Files.readAllBytes(path)), "the file " + path, path, null);
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("token file: there is no file " + path, e);
        } catch (IOException e) {
            throw new IllegalArgumentException("token file: " + path + " cannot be read (" + e.getMessage() + ")", e);
        }
    }

    static List<URI> parseEndpoints(String text) {
        var endpoints = new ArrayList<URI>();
        for (String part : text.split(",", -1)) {
            if (part.isBlank()) continue;
            String address = part.strip();
            if (!address.contains("://")) address = "http://" + address;
            while (address.endsWith("/")) address = address.substring(0, address.length() - 1);
            URI uri;
            try {
                uri = URI.create(address);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "endpoint: " + UrlCredentials.hideInAddress(part) + " (expected: http://host:port)", e);
            }
            boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (!web || uri.getHost() == null) {
                throw new IllegalArgumentException(
                        "endpoint: " + UrlCredentials.hideInAddress(part) + " (expected: http://host:port)");
            }
            // Add the port explicitly, because not every client defaults to 443.
            if ("https".equals(uri.getScheme()) && uri.getPort() < 0)
                uri = URI.create("https://" + uri.getHost() + ":443" + uri.getRawPath());
            endpoints.add(uri);
        }
        if (endpoints.isEmpty()) throw new IllegalArgumentException("endpoints: none in '" + text + "'");
        return endpoints;
    }

    private static String firstOf(@Nullable String... candidates) {
        for (String candidate : candidates) {
            if (candidate != null && !candidate.isBlank()) return candidate;
        }
        throw new IllegalStateException("no default among the candidates");
    }
}
