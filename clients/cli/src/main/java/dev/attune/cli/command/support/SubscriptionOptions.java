package dev.attune.cli.command.support;

import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.Connection;
import dev.attune.client.AttuneClient;
import dev.attune.client.HostIdentity;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.client.config.ConfigSubscriber;
import dev.attune.client.config.MissingConfigException;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the configuration that a command subscribes to as an instance. Filled by picocli. */
public final class SubscriptionOptions {
    /** Empty until {@link #place} is called, as is the application. */
    public String environment = "";

    public String application = "";

    @Option(
            names = "--overlay",
            paramLabel = "NAME",
            defaultValue = Coordinate.DEFAULT_CLUSTER,
            description = "The overlay whose files this instance reads (default: ${DEFAULT-VALUE}).")
    public String cluster = Coordinate.DEFAULT_CLUSTER;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Only this file (default: all files). Repeatable. If a key is in several files, the first"
                    + " file wins.")
    public List<String> files = new ArrayList<>();

    @Option(
            names = "--cache-dir",
            paramLabel = "DIR",
            description =
                    "The offline cache, used when no node responds (default: none; for agent, DIR/.attune/cache).")
    public @Nullable Path cache;

    @Option(
            names = "--id",
            paramLabel = "NAME",
            description = "This instance's ID in rollouts and canary rules (default: the host name).")
    @Nullable String id;

    @Option(
            names = "--ip",
            paramLabel = "ADDRESS",
            description = "This instance's address (default: the one that reaches the node).")
    @Nullable String ip;

    @Option(
            names = {"--data-center", "--data-centre"},
            paramLabel = "NAME",
            description = "This instance's data center.")
    String dataCenter = "";

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "A label of this instance. Repeatable.")
    Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--optional",
            description = "Go on without a configuration if no node responds, the token is refused or the application"
                    + " has no files.")
    public boolean optional;

    private @Nullable Connection connection;

    /** Sets the environment and the application from {@code ENV/APP}. */
    public void place(String place) {
        String[] parts = place.split("/", -1);
        if (parts.length != 2 || parts[0].isEmpty() || parts[1].isEmpty())
            throw new IllegalArgumentException("application: " + place + " (expected: ENV/APP, as in prod/orders)");
        environment = parts[0];
        application = parts[1];
    }

    /** Returns the program and its arguments, after consuming {@code ENV/APP} and {@code --} unless that is known. */
    public List<String> program(List<String> words) {
        if (!environment.isEmpty()) return words;
        place(words.get(0));
        int start = words.size() > 1 && words.get(1).equals("--") ? 2 : 1;
        if (start == words.size())
            throw new IllegalArgumentException(
                    "no program given (expected: ENV/APP -- PROGRAM, as in prod/orders -- ./run)");
        return words.subList(start, words.size());
    }

    /** Creates an SDK client, which the caller must close. */
    public AttuneClient client(Connection given) {
        connection = given;
        // The warnings of the SDK appear among the messages of the command.
        System.setProperty("java.util.logging.SimpleFormatter.format", "attune: %5$s%6$s%n");
        List<String> endpoints = given.endpoints().stream().map(URI::toString).toList();
        AttuneClient.Builder builder = AttuneClient.builder()
                .endpoints(endpoints)
                .tokenSource(given::readToken)
                .callTimeout(given.timeout())
                .snapshotDirectory(cache);
        if (given.authority() != null) builder.trustedCertificates(given.authority());
        return builder.build();
    }

    /** Subscribes without voting in rollouts. Fails if a configuration that is not optional is missing. */
    public Config observe(AttuneClient client) {
        return subscribe(client, each -> each.observe(instance(HostIdentity.hostName()), files.toArray(String[]::new)));
    }

    /** Like {@link #observe}, under a default id that no voting instance on this host has. */
    public Config watch(AttuneClient client) {
        return subscribe(
                client,
                each -> each.observe(instance(HostIdentity.hostName() + ":watch"), files.toArray(String[]::new)));
    }

    /** Reserves the id under which this command votes. The caller closes the reservation. */
    public HostIdentity.Reservation reserveId() {
        if (id != null) return new HostIdentity.Reservation(id, null);
        return HostIdentity.reserve(Path.of(System.getProperty("java.io.tmpdir")), environment + "/" + application);
    }

    /**
     * Subscribes as a voting instance. Returns when the participant has applied or vetoed the first snapshot. Fails if
     * a configuration that is not optional is missing.
     */
    public Config supervise(AttuneClient client, HostIdentity.Reservation reserved, ConfigParticipant participant) {
        return subscribe(
                client, each -> each.supervise(instance(reserved.id()), participant, files.toArray(String[]::new)));
    }

    private Config subscribe(AttuneClient client, Function<ConfigSubscriber, Config> start) {
        try {
            return start.apply(optional ? client.optional() : client);
        } catch (MissingConfigException e) {
            if (e.code() == ErrorCode.UNAVAILABLE) requireAnswer();
            throw new AttuneException(e.code(), describeMissing(e.reason()));
        }
    }

    /** Returns the error for a configuration that is missing or incomplete. */
    public String describeMissing(String reason) {
        return "No configuration for " + environment + "/" + application + ": " + reason
                + " (to go on without it, add --optional)";
    }

    /** Returns why a subscription has started with the offline cache. */
    public static String describeOffline(Config config) {
        return config.failure()
                .map(failure -> (isTokenRefused(failure) ? "the token is refused: " : "") + failure.getMessage())
                .orElse("no node responds");
    }

    /** Fails if a node has refused the token, unless the configuration is optional. */
    public void requireAcceptedToken(Config config) {
        Optional<AttuneException> refusal = config.failure().filter(SubscriptionOptions::isTokenRefused);
        if (refusal.isPresent() && !optional) throw refusal.get();
    }

    private static boolean isTokenRefused(AttuneException failure) {
        return failure.code() == ErrorCode.UNAUTHENTICATED || failure.code() == ErrorCode.PERMISSION_DENIED;
    }

    /** Returns the identity of this instance. Call {@link #client} first, which determines the default address. */
    public InstanceSpec instance(String defaultId) {
        String address = ip != null
                ? ip
                : connection == null
                        ? ""
                        : HostIdentity.addressTowards(connection.endpoints().get(0));
        return new InstanceSpec(
                id != null ? id : defaultId, environment, application, cluster, dataCenter, address, labels);
    }

    /** Declares that this instance applies a release by restarting or reloading, so that rollouts give it its turn. */
    public void markRestartable() {
        labels.put(InstanceSpec.RESTARTABLE_LABEL, "true");
    }

    /** Sends a REST request, whose error shows whether the address, the token or a permission is the problem. */
    private void requireAnswer() {
        if (connection == null) return;
        new ApiClient(connection)
                .get(ApiPath.application(environment, application)
                        .resolve("effective")
                        .query("cluster", cluster));
    }

    /** Returns a warning for each {@code --file} that is not among the received files. */
    public List<String> describeMissingFiles(Set<String> received) {
        return files.stream()
                .filter(each -> !received.contains(each))
                .map(each -> "warning: --file " + each + " matches no file.")
                .toList();
    }
}
