package dev.attune.spring.source;

import dev.attune.client.config.ConfigSnapshot;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import java.util.List;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/** Checks the versions and settings of a starting application, logs its releases, and closes connections that nothing will use. */
final class StartupListener implements ApplicationListener<SpringApplicationEvent> {
    private static final Log LOG = LogFactory.getLog(StartupListener.class);
    private static final int LOGGED_FILES_MAX = 20;

    /** Created by Spring Boot. */
    StartupListener() {}

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationStartingEvent) BootVersions.rejectOlder(SpringBootVersion.getVersion());
        if (event instanceof ApplicationPreparedEvent prepared) prepare(prepared.getApplicationContext());
        if (event instanceof ApplicationFailedEvent failed) close(failed.getApplicationContext());
        // The main application imports again. A second connection would be a second instance that never votes.
        if (event instanceof ApplicationStartedEvent started && isBootstrap(started.getApplicationContext()))
            close(started.getApplicationContext());
    }

    /** Returns whether this is Spring Cloud's bootstrap context, and the main application will see its import. */
    private static boolean isBootstrap(ConfigurableApplicationContext context) {
        if (!context.getEnvironment().getPropertySources().contains("bootstrap")
                || context.getBeanNamesForType(AttuneConnection.class, false, false).length > 0) return false;
        return Binder.get(context.getEnvironment())
                .bind("spring.config.import", Bindable.listOf(String.class))
                .orElse(List.of())
                .stream()
                .anyMatch(location -> location.contains(AttuneConfigDataLocationResolver.PREFIX));
    }

    private static void close(@Nullable ConfigurableApplicationContext context) {
        if (context != null) AttuneConnection.allOf(context.getEnvironment()).forEach(AttuneConnection::close);
    }

    private static void prepare(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        AttuneConnection connection = AttuneConnection.of(environment);
        if (connection == null) {
            new LateSettingsChecker(environment).checkSkippedImport().ifPresent(LOG::warn);
            return;
        }
        BootVersions.warnIfNewer(SpringBootVersion.getVersion()).ifPresent(LOG::warn);
        // The bootstrap context of Spring Cloud is the parent, and Spring copies the property sources of a parent.
        for (AttuneConnection other : AttuneConnection.allOf(environment))
            if (other != connection && other.isClosed())
                other.sources(environment)
                        .forEach(source -> environment.getPropertySources().remove(source.getName()));
        if (connection.isReading()) requireSameEnvironment(connection.properties(), environment);
        if (connection.isReading() && !context.isActive())
            connection
                    .reads()
                    .runAs(
                            KeyReadLog.KeyReader.IGNORED,
                            () -> new LateSettingsChecker(environment)
                                    .compareWith(connection)
                                    .forEach(LOG::warn));
        connection.reads().attributeOtherReadsTo(KeyReadLog.KeyReader.STARTUP);
        // Spring Cloud repeats the event after the refresh.
        if (connection.isReading() && !connection.isClosed() && !context.isActive())
            for (String application : connection.applications())
                LOG.info("Configuration of " + connection.properties().environment() + "/" + application
                        + describe(connection.config(application).snapshot()));
    }

    private static String describe(ConfigSnapshot snapshot) {
        List<String> files = snapshot.files().values().stream()
                .limit(LOGGED_FILES_MAX)
                .map(StartupListener::describe)
                .toList();
        int more = snapshot.files().size() - files.size();
        String list =
                files.isEmpty() ? "no files" : String.join(", ", files) + (more > 0 ? " and " + more + " more" : "");
        return switch (snapshot.source()) {
            case CENTRE -> " from the server: " + list;
            case SNAPSHOT -> " from the offline cache: " + list;
            case NONE -> ": none";
        };
    }

    private static String describe(FileContent file) {
        String overlay = file.cluster().equals(Coordinate.DEFAULT_CLUSTER) ? "" : " of overlay " + file.cluster();
        return file.file() + " (release " + file.release() + overlay + ")";
    }

    /** Fails if a local file, such as that of a profile which the import has activated, names another environment than the import has used. */
    private static void requireSameEnvironment(AttuneProperties used, ConfigurableEnvironment environment) {
        Binder local = new Binder(
                ConfigurationPropertySources.from(environment.getPropertySources().stream()
                        .filter(source -> !(source.getSource() instanceof AttuneConnection))
                        .toList()),
                new PropertySourcesPlaceholdersResolver(environment));
        AttuneProperties wanted = AttuneProperties.bind(local);
        if (wanted.environment() != null && !wanted.environment().equals(used.environment()))
            throw new AttuneImportException(
                    "attune.environment is " + wanted.environment() + ", but the import ran before Spring read that"
                            + " value and used the environment " + used.environment(),
                    LateSettingsChecker.REMEDY);
    }
}
