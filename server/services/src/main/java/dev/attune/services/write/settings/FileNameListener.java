package dev.attune.services.write.settings;

import dev.attune.model.config.Coordinate;

/** Receives the changes of {@link SettingsService#watchName}. Called on a server thread; must not block or throw. */
public interface FileNameListener {
    /** @param settings true if the file's settings changed, false if it was released or deleted */
    void changed(Coordinate file, boolean settings, long revision);

    /** Reports that changes may have been missed, so the listener must read the state again. */
    default void missed() {}
}
