package dev.attune.server.datadir;

import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the data format from the replicated state to the data directory, where a version checks it before it starts. Thread-safe. */
public final class FormatMarker {
    private static final Logger LOG = LoggerFactory.getLogger(FormatMarker.class);

    private final DataDirectory data;
    private final IntSupplier storedFormat;
    private final Consumer<Throwable> onFatal;
    private int marked;

    /** @param onFatal is called if the state belongs to a later version, as after joining a cluster of that version */
    public FormatMarker(DataDirectory data, IntSupplier storedFormat, Consumer<Throwable> onFatal) {
        this.data = data;
        this.storedFormat = storedFormat;
        this.onFatal = onFatal;
    }

    /** Marks the directory if the format has risen. Blocks. */
    public synchronized void update() {
        int format;
        try {
            format = storedFormat.getAsInt();
            if (format <= marked) return;
            data.raiseFormat(format);
        } catch (IOException | RuntimeException e) {
            // The disk is full, or the state is being replaced. The next call tries again.
            LOG.debug("event=format-not-marked", e);
            return;
        }
        marked = format;
        try {
            NodeIdentity.requireSupported("The cluster", format);
        } catch (IOException e) {
            LOG.error("event=fatal reason=\"{}\"", e.getMessage());
            onFatal.accept(e);
        }
    }
}
