package dev.attune.cli.api;

import dev.attune.model.os.PrivatePaths;
import dev.attune.model.text.OptionFile;
import dev.attune.model.text.TextFile;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The user's contexts: one file for each server cluster, with the options of the configuration file. */
public final class ContextStore {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private final Path folder;
    private final Path current;

    ContextStore(Path configFile) {
        this.folder = configFile.resolveSibling("contexts");
        this.current = configFile.resolveSibling("current-context");
    }

    public List<String> list() throws IOException {
        if (!Files.isDirectory(folder)) return List.of();
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(each -> String.valueOf(each.getFileName()))
                    .filter(NAME.asMatchPredicate())
                    .sorted()
                    .toList();
        }
    }

    /** Returns the name that {@link #use} stored; empty for none. */
    public String current() {
        return Files.exists(current)
                ? TextFile.read(current.toString(), load(current)).strip()
                : "";
    }

    /** Selects the context for later commands; an empty name selects none. */
    public void use(String name) throws IOException {
        if (!name.isEmpty()) read(name);
        replace(current, name + "\n");
    }

    /** Returns the options of a context. Throws if it does not exist or has no address. */
    public Properties read(String name) {
        Properties options = OptionFile.read(file(name).toString(), load(existingFile(name)));
        if (options.getProperty("endpoints", "").isBlank())
            throw new IllegalArgumentException(file(name) + ": no address (expected: a line endpoints=URL)");
        return options;
    }

    public void save(String name, Properties options) throws IOException {
        ConnectionSettings.parseEndpoints(options.getProperty("endpoints", ""));
        StringWriter text = new StringWriter();
        options.store(text, null);
        replace(file(name), text.toString());
    }

    /** Deletes a context. The selected one is refused, because commands would then go to another cluster. */
    public void delete(String name) throws IOException {
        if (current().equals(name))
            throw new IllegalArgumentException(
                    "context " + name + " is selected (expected: attune context use NAME, or attune context unset)");
        Files.delete(existingFile(name));
    }

    Path file(String name) {
        if (!NAME.matcher(name).matches())
            throw new IllegalArgumentException("context: " + name + " (expected: letters, digits and . _ -)");
        return folder.resolve(name);
    }

    private Path existingFile(String name) {
        if (!Files.exists(file(name)))
            throw new IllegalArgumentException(
                    "there is no context " + name + " (expected: a name from attune context list)");
        return file(name);
    }

    private static byte[] load(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + ": cannot be read", e);
        }
    }

    private void replace(Path file, String text) throws IOException {
        Path part = PrivatePaths.createTempFile(Files.createDirectories(folder), ".", ".part");
        Files.move(Files.writeString(part, text), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
