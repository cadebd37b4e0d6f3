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
 * A credential in a file that may be replaced while the program runs, as secrets that are mounted into containers are.
 * One that cannot be read for a moment leaves the last that could. Safe to share.
 */
final class TokenFile implements Supplier<String> {
    private static final System.Logger LOG = System.getLogger(TokenFile.class.getName());

    private final Path path;
    private volatile String last;

    /**
     * @throws UncheckedIOException when there is no such file, or it cannot be read
     * @throws UnreadableTextException when it holds no credential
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
