package dev.attune.spring.source;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.Profiles;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Resolves {@code spring.config.import} locations: {@code attune:} for all files of the application,
 * {@code attune:db.yaml} for one of them, {@code attune:shared/common.yaml} for a file of another application, and
 * {@code attune:shared/} for all of its files. Spring Boot creates one resolver for each start of an application, so
 * the resolver creates the application's only connection. It comes first, so that it can keep the other resolvers out of a {@link LocalFilePreview}.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class AttuneConfigDataLocationResolver implements ConfigDataLocationResolver<AttuneConfigDataResource> {
    static final String PREFIX = "attune:";

    private final Binder initial;
    private final boolean previewing;
    private final Set<ConfigDataLocation> seen = new HashSet<>();
    private final Set<ConfigDataLocation> resolved = new HashSet<>();
    private @Nullable AttuneConnection connection;

    /** Instantiated by Spring Boot. */
    AttuneConfigDataLocationResolver(Binder initial) {
        this.initial = initial;
        this.previewing = LocalFilePreview.isRunning(initial);
    }

    @Override
    public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return previewing ? LocalFilePreview.skips(location) : location.hasPrefix(PREFIX);
    }

    @Override
    public List<AttuneConfigDataResource> resolve(
            ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        if (previewing) return List.of();
        // An import on the command line is resolved before the bundled files, which may have the missing settings.
        // Spring Boot resolves it again once it knows the profiles, so its files cannot activate any.
        if (seen.add(location) && missing(connection(context.getBinder(), null), location) != null) return List.of();
        AttuneConnection open = connection(context.getBinder(), List.of());
        if (missing(open, location) != null) return List.of();
        connection = open;
        resolved.add(location);
        return List.of(new AttuneConfigDataResource(open, selection(open, location), location.isOptional()));
    }

    @Override
    public List<AttuneConfigDataResource> resolveProfileSpecific(
            ConfigDataLocationResolverContext context, ConfigDataLocation location, Profiles profiles) {
        if (previewing) return List.of();
        AttuneConnection open = connection(context.getBinder(), profiles.getActive());
        AttuneImportException missing = missing(open, location);
        if (missing != null) {
            open.close();
            throw missing;
        }
        connection = open;
        if (!open.properties().enabled()) return List.of();
        ImportSelection plain = selection(open, location);
        List<AttuneConfigDataResource> all = new ArrayList<>();
        if (resolved.add(location)) all.add(new AttuneConfigDataResource(open, plain, location.isOptional()));
        for (String profile : profiles)
            all.add(new AttuneConfigDataResource(open, plain.forProfile(profile), location.isOptional()));
        return all;
    }

    /**
     * Returns the connection. Until a resource uses it, it is recreated on each call, because more settings may have
     * been loaded.
     *
     * @param profiles the profiles of the {@link LocalFilePreview}; null to use only the files that Spring Boot has read
     */
    private AttuneConnection connection(Binder known, @Nullable List<String> profiles) {
        AttuneConnection open = connection;
        if (open != null && !open.application().isEmpty()) return open;
        Binder binder = profiles == null ? known : new LocalFilePreview(initial, profiles).complete(known);
        if (open == null) {
            open = new AttuneConnection(ImportSettings.bind(binder), InstanceIdentity.readLabels(binder));
            if (binder.bind("attune.start.timeout", Duration.class).isBound()) open.markStartTimeoutSet();
        }
        // A profile that renames the application, as for its logs, still reads the same configuration.
        for (Binder each : List.of(known, binder))
            open.name(each.bind("spring.application.name", String.class).orElse(""));
        return open;
    }

    /** Returns the error for a missing setting that the location needs, or null if none is missing. */
    private static @Nullable AttuneImportException missing(AttuneConnection open, ConfigDataLocation location) {
        if (!open.properties().enabled()) return null;
        boolean names = location.getNonPrefixedValue(PREFIX).contains("/");
        if (!names && open.application().isEmpty())
            return new AttuneImportException(
                    "spring.application.name: none (expected: the application whose configuration " + location
                            + " reads)",
                    "Set spring.application.name, for instance to orders, or name the application in the import:"
                            + " attune:orders/.");
        String environment = open.properties().environment();
        if (open.isReading() && (environment == null || environment.isEmpty()))
            return new AttuneImportException(
                    "attune.environment: none (expected: the environment whose configuration is read)",
                    "Set attune.environment, for instance to prod, or the variable ATTUNE_ENVIRONMENT.");
        return null;
    }

    private static ImportSelection selection(AttuneConnection open, ConfigDataLocation location) {
        String text = location.getNonPrefixedValue(PREFIX);
        int slash = text.indexOf('/');
        String application = slash < 0 ? open.application() : text.substring(0, slash);
        String file = text.substring(slash + 1);
        if (slash == 0 || file.contains("/"))
            throw new AttuneImportException(
                    "spring.config.import: " + location + " (expected: attune:, attune:FILE, attune:APPLICATION/FILE or"
                            + " attune:APPLICATION/)",
                    "Correct the location. Environment and cluster are no part of it: set attune.environment and"
                            + " attune.instance.cluster.");
        return new ImportSelection(application, file.isEmpty() ? null : file, null);
    }
}
