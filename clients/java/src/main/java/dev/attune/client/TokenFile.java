package dev.attune.client;

import dev.attune.model.text.TextFile;
import dev.attune.model.text.UnreadableTextException;
import dev.attune.model.text.UrlCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Supplies a token from a file that may be replaced at run time, such as a secret mounted into a container. While the
 * file cannot be read, supplies the last token that was read. Thread-safe.
 */
final class TokenFile implements Supplier<String> {
    private static final System.Logger LOG = System.getLogger(TokenFile.class.getName());

    private final Path path;
    private volatile String last;

    /**
     * Reads the token for the first time.
     *
     * @throws UncheckedIOException if the file is missing or cannot be read
     * @throws UnreadableTextException if it contains no token
     */
    TokenFile(Path path) {
        this.path = path;
        try {
            last = read();
        } catch (IOException e) {
            // The caller may have passed the token instead of its path. The cause would repeat it.
            String shown = UrlCredentials.hide(path.toString());
            throw new UncheckedIOException(
                    "token file " + shown + ": cannot be read",
                    shown.equals(path.toString()) ? e : new IOException(shown));
        }
    }

    private String read() throws IOException {
        return TextFile.secret(path.toString(), Files.readAllBytes(path));
    }

    @Override
    public String get() {
        try {
            last = read();
        } catch (IOException | UnreadableTextException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the token file cannot be read, its former token is used: {0}",
                    e.getMessage());
        }
        return last;
    }
}
