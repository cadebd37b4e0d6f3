package dev.attune.server.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers across a restart that another cluster has replaced that of a read replica. One thread sets it, and any may read it. */
final class ReplacedMarker {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacedMarker.class);

    private final Path file;
    private volatile boolean set;

    ReplacedMarker(Path dataDirectory) {
        this.file = dataDirectory.resolve("replica-replaced");
        this.set = Files.exists(file);
    }

    boolean isSet() {
        return set;
    }

    void set(boolean replaced) {
        if (set == replaced) return;
        set = replaced;
        try {
            if (replaced) Files.write(file, new byte[0]);
            else Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("event=replica-marker-not-saved", e);
        }
    }
}
