package dev.attune.cli.command.support;

import dev.attune.cli.output.Terminal;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.text.TextFile;
import dev.attune.model.text.UnreadableTextException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads the input of a command from a file, or from standard input for {@code -}. */
public final class InputReader {
    /** The maximum input size. The server's own limits are lower. */
    static final int BYTES_MAX = 16 * 1024 * 1024;

    private InputReader() {}

    public static byte[] read(String source, Terminal terminal, Path workingDirectory) throws IOException {
        byte[] bytes;
        if (source.equals("-")) {
            bytes = terminal.in().readNBytes(BYTES_MAX + 1);
        } else {
            Path path = workingDirectory.resolve(source);
            try (var in = Files.newInputStream(path)) {
                bytes = in.readNBytes(BYTES_MAX + 1);
            } catch (NoSuchFileException e) {
                throw new IllegalArgumentException(source + ": no such file", e);
            }
        }
        if (bytes.length > BYTES_MAX) {
            throw new IllegalArgumentException(source + ": too large (expected: at most " + BYTES_MAX + " bytes)");
        }
        return bytes;
    }

    /** Reads a credential. An error names the option instead of {@code source}, which may be the credential itself. */
    public static String readCredential(String option, String source, CommandContext context) throws IOException {
        if (!source.equals("-") && !Files.isReadable(context.workingDirectory().resolve(source)))
            throw new IllegalArgumentException(
                    option + ": no readable file (expected: a path, or - for standard input)");
        return text(read(source, context.terminal(), context.workingDirectory()), option)
                .strip();
    }

    /** Returns a content as text, or one line with its size and digest if it is not text. */
    public static String describe(byte[] bytes) {
        try {
            return TextFile.of(Bytes.wrap(bytes)).text();
        } catch (UnreadableTextException e) {
            return "binary, " + bytes.length + " bytes, SHA-256 " + Digests.sha256(Bytes.wrap(bytes)) + "\n";
        }
    }

    /** Decodes bytes as text. Fails if their encoding is unknown. */
    public static String text(byte[] bytes, String what) {
        return TextFile.read(what, bytes);
    }
}
