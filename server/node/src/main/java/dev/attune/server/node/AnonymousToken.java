package dev.attune.server.node;

import dev.attune.server.datadir.FailureMessages;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.services.auth.TokenService;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The token whose permissions apply to anonymous callers of a compatibility API. Its file is replaced to renew it. */
public final class AnonymousToken {
    private static final Logger LOG = LoggerFactory.getLogger(AnonymousToken.class);

    private final Path file;
    private volatile String text;
    private boolean unreadable;

    /** @param text the initial content of the file */
    public AnonymousToken(Path file, String text) {
        this.file = file;
        this.text = text;
    }

    String text() {
        return text;
    }

    /** Reloads the file. If it contains no token, the previous one stays in use. */
    synchronized void readAgain() {
        try {
            String found = PrivateFile.readPrivate(file);
            if (!TokenService.isToken(found)) throw new IOException(file + " holds no token");
            if (!found.equals(text)) LOG.info("event=token-renewed file={}", file);
            text = found;
            unreadable = false;
        } catch (IOException | RuntimeException e) {
            if (!unreadable)
                LOG.warn(
                        "event=token-refused reason=\"{}\" next=\"the former one stays in use\"",
                        FailureMessages.text(e));
            unreadable = true;
        }
    }
}
