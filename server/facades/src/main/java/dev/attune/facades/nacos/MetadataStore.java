package dev.attune.facades.nacos;

import dev.attune.access.Principal;
import dev.attune.config.settings.FileSettings;
import dev.attune.facades.TagAttributes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.write.settings.FileNameListener;
import dev.attune.services.write.settings.SettingsService;
import java.util.Map;
import java.util.Optional;

/** Reads and writes {@link ConfigMetadata}. Thread-safe; blocks, apart from {@link #watchRenamed}. */
final class MetadataStore {

    private final SettingsService settings;

    MetadataStore(SettingsService settings) {
        this.settings = settings;
    }

    ConfigMetadata read(Principal caller, Coordinate file, ReadLevel level) {
        Map<String, FileSettings> all = settings.filesStartingWith(caller, file, level);
        return ConfigMetadata.of(all.getOrDefault(file.file(), FileSettings.NONE));
    }

    Map<String, FileSettings> readAll(Principal caller, String environment, String application, ReadLevel level) {
        return settings.files(caller, environment, application, level);
    }

    /** Returns the file that an import made of this dataId by adding a suffix. */
    Optional<Coordinate> findRenamed(Principal caller, Coordinate original, ReadLevel level) {
        return settings.filesStartingWith(caller, original, level).entrySet().stream()
                .filter(each -> !each.getKey().equals(original.file())
                        && ConfigMetadata.of(each.getValue())
                                .dataId(each.getKey())
                                .equals(original.file()))
                .findFirst()
                .map(each -> new Coordinate(
                        original.environment(), original.application(), original.cluster(), each.getKey()));
    }

    /** Watches the files that {@link #findRenamed} considers, and returns the action that ends the watch. */
    Runnable watchRenamed(Principal caller, Coordinate original, FileNameListener listener) {
        return settings.watchName(caller, original.environment(), original.file(), listener);
    }

    /** Validates the metadata, runs the release, and then stores the metadata if it has changed. */
    void storeAfter(Principal caller, Coordinate file, ConfigMetadata metadata, Runnable release) {
        // Invalid metadata fails before the release.
        metadata.applyTo(FileSettings.NONE);
        release.run();
        if (!metadata.equals(ConfigMetadata.NONE)) TagAttributes.update(settings, caller, file, metadata::applyTo);
    }
}
