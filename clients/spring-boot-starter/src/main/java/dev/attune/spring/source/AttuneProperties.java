package dev.attune.spring.source;

import dev.attune.model.config.Coordinate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The application's connection settings and identity. Read once, at the first {@code attune:} import, from the command
 * line, system properties, environment variables, local files and earlier imports.
 *
 * @param enabled Whether to import the configuration from Attune. When false, the application uses its bundled files
 *     only. Defaults to false in a Spring test without @AttuneTest.
 * @param endpoints Addresses of nodes: host:port, http://host:port or https://host:port.
 * @param token Token to authenticate with. Prefer token-file or the environment variable ATTUNE_TOKEN.
 * @param tokenFile File that holds the token. When it is replaced, the new token is used without a restart.
 * @param caFile PEM file with the certificate authorities to trust for https endpoints.
 * @param environment Environment whose configuration is read, for example prod.
 * @param application Application whose configuration is read. Defaults to spring.application.name.
 * @param instance Identity of this process.
 * @param start Startup settings for when no node responds.
 * @param live Settings for live updates of the running application.
 */
@ConfigurationProperties("attune")
public record AttuneProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("127.0.0.1:7420") List<String> endpoints,
        @Nullable String token,
        @Nullable Path tokenFile,
        @Nullable Path caFile,
        @Nullable String environment,
        @Nullable String application,
        @DefaultValue Instance instance,
        @DefaultValue Start start,
        @DefaultValue Live live) {
    /** Binds key by key, like {@link ImportSettings#bind}. {@code attune.instance.data-center} is used unless {@code data-centre} is set. */
    static AttuneProperties bind(Binder binder) {
        String dataCentre =
                binder.bind("attune.instance.data-centre", String.class).orElse("");
        return new AttuneProperties(
                binder.bind("attune.enabled", boolean.class).orElseGet(() -> !Launch.isSpringTest()),
                binder.bind("attune.endpoints", Bindable.listOf(String.class)).orElse(List.of("127.0.0.1:7420")),
                binder.bind("attune.token", String.class).orElse(null),
                binder.bind("attune.token-file", Path.class).orElse(null),
                binder.bind("attune.ca-file", Path.class).orElse(null),
                binder.bind("attune.environment", String.class).orElse(null),
                binder.bind("attune.application", String.class).orElse(null),
                new Instance(
                        binder.bind("attune.instance.id", String.class).orElse(null),
                        binder.bind("attune.instance.cluster", String.class).orElse(Coordinate.DEFAULT_CLUSTER),
                        dataCentre.isEmpty()
                                ? binder.bind("attune.instance.data-center", String.class)
                                        .orElse("")
                                : dataCentre,
                        binder.bind("attune.instance.ip", String.class).orElse(""),
                        binder.bind("attune.instance.labels", Bindable.mapOf(String.class, String.class))
                                .orElse(Map.of())),
                new Start(
                        binder.bind("attune.start.timeout", Duration.class).orElse(Duration.ofSeconds(5)),
                        binder.bind("attune.start.local-copies", boolean.class).orElse(true),
                        binder.bind("attune.start.directory", Path.class).orElse(null)),
                new Live(
                        binder.bind("attune.live.values", boolean.class).orElse(true),
                        binder.bind("attune.live.properties", boolean.class).orElse(true),
                        binder.bind("attune.live.excluded", Bindable.listOf(String.class))
                                .orElse(List.of())));
    }

    /**
     * Identity of this process.
     *
     * @param id Name that no other running instance has. Defaults to the host name and process id.
     * @param cluster Overlay whose files take precedence over those of the data center and of "default".
     * @param dataCentre Data center whose files take precedence over those of the overlay "default".
     * @param ip IP address by which canary (gray) rules can select this instance.
     * @param labels Labels by which canary (gray) rules can select this instance.
     */
    public record Instance(
            @Nullable String id,
            @DefaultValue(Coordinate.DEFAULT_CLUSTER) String cluster,
            @DefaultValue("") String dataCentre,
            @DefaultValue("") String ip,
            Map<String, String> labels) {
        /** The first versions of Spring Boot 2.7 refuse an empty default value for a map or a list. */
        public Instance {
            labels = Objects.requireNonNullElse(labels, Map.of());
        }
    }

    /**
     * Startup settings for when no node responds.
     *
     * @param timeout How long to wait for a node that is connected, or when there is no offline cache. If it is not set, a start without a cache waits up to 30 seconds for a node that is catching up, and for a slow one unless the import is optional.
     * @param localCopies Whether to keep an offline cache, which is used when no node responds at startup.
     * @param directory Directory of the offline cache. Defaults to .attune/snapshots in the home directory.
     */
    public record Start(
            @DefaultValue("5s") Duration timeout,
            @DefaultValue("true") boolean localCopies,
            @Nullable Path directory) {}

    /**
     * Settings for live updates of the running application.
     *
     * @param values Whether releases update fields and methods with @Value.
     * @param properties Whether releases update beans with @ConfigurationProperties.
     * @param excluded Prefixes of @ConfigurationProperties beans that keep the values they started with.
     */
    public record Live(
            @DefaultValue("true") boolean values,
            @DefaultValue("true") boolean properties,
            List<String> excluded) {
        /** Takes a missing list as empty. */
        public Live {
            excluded = Objects.requireNonNullElse(excluded, List.of());
        }
    }
}
