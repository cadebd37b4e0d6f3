package dev.attune.spring.source;

import dev.attune.model.config.FileContent;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.Names;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Supports {@code logging.config=attune:logback-spring.xml}. Logging systems read only files and URLs, so this writes
 * the file to a private temporary directory and points the property there.
 */
final class LoggingConfigListener implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
    private static final String KEY = LoggingApplicationListener.CONFIG_PROPERTY;

    /** Created by Spring Boot. */
    LoggingConfigListener() {}

    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER - 1;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        ConfigurableEnvironment environment = event.getEnvironment();
        String location = environment.getProperty(KEY, "");
        if (!location.startsWith(AttuneConfigDataLocationResolver.PREFIX)) return;
        AttuneConnection connection = AttuneConnection.of(environment);
        // Without a connection, as with attune.enabled=false, the default logging configuration applies.
        String path = connection == null || !connection.isReading() ? "" : download(connection, location);
        environment.getPropertySources().addFirst(new MapPropertySource("attuneLoggingConfig", Map.of(KEY, path)));
    }

    private static String download(AttuneConnection connection, String location) {
        String name = location.substring(AttuneConfigDataLocationResolver.PREFIX.length());
        int slash = name.indexOf('/');
        ImportSelection selection = new ImportSelection(
                slash < 0 ? connection.application() : name.substring(0, slash), name.substring(slash + 1), null);
        connection.include(selection);
        FileContent content =
                connection.config(selection.application()).snapshot().files().get(selection.file());
        if (content == null) {
            connection.close();
            throw new AttuneImportException(
                    KEY + ": " + location + " (expected: a released file)",
                    "Release the file, or correct the name. The forms are attune:FILE and attune:APPLICATION/FILE.");
        }
        try {
            MaskedSecrets.requireNone(List.of(content));
            Path directory = Files.createTempDirectory("attune-logging");
            directory.toFile().deleteOnExit();
            Path file = Files.write(
                    directory.resolve(Names.toSegment(content.file())),
                    content.text().toArray());
            file.toFile().deleteOnExit();
            return file.toUri().toString();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not store " + location + " in a temporary directory", e);
        }
    }
}
