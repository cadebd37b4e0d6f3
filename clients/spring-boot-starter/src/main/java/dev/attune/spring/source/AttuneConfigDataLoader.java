package dev.attune.spring.source;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigSource;
import dev.attune.client.config.MissingConfigException;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.config.UnsetSecretNotes;
import dev.attune.model.text.UrlCredentials;
import java.util.Map;
import org.apache.commons.logging.Log;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.boot.logging.DeferredLogFactory;

/**
 * Waits for the server's first response or uses the offline cache, and creates property sources that receive updates.
 */
final class AttuneConfigDataLoader implements ConfigDataLoader<AttuneConfigDataResource> {
    private final Log log;

    /** Instantiated by Spring Boot. */
    AttuneConfigDataLoader(DeferredLogFactory logs) {
        this.log = logs.getLog(AttuneConfigDataLoader.class);
    }

    @Override
    public ConfigData load(ConfigDataLoaderContext context, AttuneConfigDataResource resource) {
        AttuneConnection connection = resource.connection();
        if (!connection.properties().enabled()) {
            log.info(
                    resource
                            + " is not imported, because attune.enabled is false, as it is by default in a test without @AttuneTest");
            return ConfigData.EMPTY;
        }
        OfflineCacheLogRelay relay = OfflineCacheLogRelay.open(log);
        try (relay) {
            if (connection.isReading()) await(resource);
            ImportedFiles files = connection.files(resource.selection());
            return resource.selection().profile() == null
                    ? new ConfigData(files.begin())
                    : new ConfigData(
                            files.begin(), ConfigData.PropertySourceOptions.always(ConfigData.Option.PROFILE_SPECIFIC));
        } catch (AttuneImportException e) {
            // There is no application context yet that would close the connection.
            connection.close();
            throw e;
        }
    }

    private void await(AttuneConfigDataResource resource) {
        ImportSelection selection = resource.selection();
        Config config;
        try {
            config = resource.connection().config(selection.application());
        } catch (MissingConfigException e) {
            throw refuseStart(resource, e.code(), e.reason());
        }
        if (config.source() == ConfigSource.NONE) {
            String why = describeFailure(resource.connection(), config);
            if (!resource.isOptional())
                throw refuseStart(
                        resource, config.failure().map(AttuneException::code).orElse(ErrorCode.UNAVAILABLE), why);
            if (selection.profile() == null)
                log.warn(
                        resource + " was not read: " + why + "; the application starts with its bundled configuration");
            return;
        }
        // Variants for profiles may be missing, and were logged together with the plain files.
        if (selection.profile() != null) return;
        if (config.source() == ConfigSource.SNAPSHOT)
            log.warn(describeFailure(resource.connection(), config) + "; "
                    + selection.application() + " starts with its offline cache, which is "
                    + config.age().toSeconds()
                    + " s old");
        UnsetSecretNotes.describe(config.snapshot().files().values()).ifPresent(log::warn);
        boolean missing = selection.file() != null
                && selection.of(config.snapshot().files().keySet()).isEmpty();
        if (missing && !resource.isOptional()) throw new ConfigDataResourceNotFoundException(resource);
        if (selection.file() == null && config.snapshot().isEmpty())
            log.warn("Application " + selection.application() + " has no files in environment "
                    + resource.connection().properties().environment() + ", so " + resource
                    + " imports nothing. Check spring.application.name and attune.environment.");
        Map<String, String> others =
                ProfileFiles.onlyWithProfile(config.snapshot().files().keySet());
        // This is inferred from the file names, which may surprise: order-limits.yaml next to order.yaml.
        if (selection.file() == null && !others.isEmpty())
            log.info("files of " + selection.application() + " that are read only when a profile is active: " + others);
    }

    private static AttuneImportException refuseStart(AttuneConfigDataResource resource, ErrorCode code, String why) {
        return new AttuneImportException(
                resource.selection().withoutProfile().sourceName() + " could not be read from "
                        + resource.connection().properties().endpoints().stream()
                                .map(UrlCredentials::hideInAddress)
                                .toList()
                        + ": " + code + ": " + why,
                advise(resource, code)
                        + " To let the application start without it, put optional: before the import, as in optional:attune:.");
    }

    private static String describeFailure(AttuneConnection connection, Config config) {
        return config.failure()
                .map(AttuneException::getMessage)
                .orElseGet(() -> "no node answers (" + connection.client().connectionStatus() + ")");
    }

    private static String advise(AttuneConfigDataResource resource, ErrorCode code) {
        AttuneConnection connection = resource.connection();
        if (connection.client().refusal().isPresent()) return "Set attune.token or attune.token-file to a valid token.";
        if (code == ErrorCode.NOT_FOUND || code == ErrorCode.PERMISSION_DENIED)
            return "Check the import, spring.application.name and attune.environment, and that the token, or the pod's service account, may read "
                    + connection.properties().environment() + "/"
                    + resource.selection().application() + ".";
        return "Check attune.endpoints, attune.token and attune.environment, and that a node is running.";
    }
}
