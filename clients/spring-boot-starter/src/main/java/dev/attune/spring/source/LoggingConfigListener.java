package dev.attune.spring.source;

import dev.attune.model.config.FileContent;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.Names;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
        // A training run halts the JVM, which then deletes no temporary file.
        if (Launch.isTraining() && MaskedSecrets.mayHaveSecrets(content)) return "";
        try {
            MaskedSecrets.requireNone(List.of(content));
            Path directory = Files.createTempDirectory("attune-logging");
            directory.toFile().deleteOnExit();
            Path file = Files.write(directory.resolve(Names.toSegment(content.file())), fillSecrets(content));
            file.toFile().deleteOnExit();
            return file.toUri().toString();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not store " + location + " in a temporary directory", e);
        }
    }

    /** The text of a file with keys has its secrets encrypted. Their escapes are ASCII, so the file's encoding does not matter. */
    private static byte[] fillSecrets(FileContent content) {
        if (content.keys() == null || content.layers().isEmpty())
            return content.text().toArray();
        String text = new String(content.text().toArray(), StandardCharsets.ISO_8859_1);
        boolean isXml = content.file().endsWith(".xml");
        String escape = isXml ? "&#x%x;" : "\\u%04x";
        for (Map.Entry<String, String> each : content.layers().get(0).replaced().entrySet()) {
            if (!each.getKey().startsWith("{sealed:")) continue;
            String secret = each.getValue().replace("$${", "${");
            String escaped = (isXml ? secret.codePoints() : secret.chars())
                    .mapToObj(c -> c > ' ' && c <= '~' && "\"'\\<>&".indexOf(c) < 0
                            ? Character.toString(c)
                            : escape.formatted(c))
                    .collect(Collectors.joining());
            // YAML has no escapes in single quotes.
            if (content.file().matches(".*\\.ya?ml"))
                text = text.replace("'" + each.getKey() + "'", '"' + escaped + '"');
            text = text.replace(each.getKey(), escaped);
        }
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
