package dev.attune.server;

import dev.attune.model.text.OptionFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Gives options that are not on the command line the values of the properties file that {@code --config} names. */
final class ConfigFile implements IDefaultValueProvider {
    private final @Nullable String otherwise;
    private @Nullable Properties properties;

    /** @param otherwise the file to read if the command line names none */
    ConfigFile(@Nullable String otherwise) {
        this.otherwise = otherwise;
    }

    @Override
    public @Nullable String defaultValue(ArgSpec argument) throws IOException {
        if (!(argument instanceof OptionSpec option)) return null;
        if (option.longestName().equals("--config")) return null;
        for (String name : option.names()) {
            String value = properties(option.command()).getProperty(name.substring(2));
            if (value != null) return value;
        }
        return null;
    }

    private Properties properties(CommandSpec command) throws IOException {
        Properties known = properties;
        if (known != null) return known;
        Properties read = new Properties();
        CommandLine line = command.commandLine();
        String file = option(
                line.getParseResult() == null ? null : line.getParseResult().originalArgs());
        if (file == null) file = otherwise;
        if (file != null) {
            read = OptionFile.read(file, Files.readAllBytes(Path.of(file)), Set.of("facade"));
            for (String name : read.stringPropertyNames())
                if (command.findOption("--" + name) == null)
                    throw new IOException(file + ": " + name + " is no option (see attune server --help)");
        }
        requireNotQuoted(read.getProperty("data-dir"));
        properties = read;
        return read;
    }

    /**
     * Earlier versions treated quotes as part of the name. Starting in an empty directory would create a new cluster.
     */
    private static void requireNotQuoted(@Nullable String directory) throws IOException {
        if (directory == null || directory.isEmpty() || Files.exists(Path.of(directory))) return;
        for (String quote : new String[] {"\"", "'"}) {
            Path quoted = Path.of(quote + directory + quote);
            if (Files.exists(quoted))
                throw new IOException("data-dir: the data lies in a folder whose name has the quotes in it, " + quoted
                        + " (expected: move it to " + directory + ")");
        }
    }

    private static @Nullable String option(java.util.@Nullable List<String> arguments) {
        if (arguments == null) return null;
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i).startsWith("--config="))
                return arguments.get(i).substring("--config=".length());
            if (arguments.get(i).equals("--config") && i + 1 < arguments.size()) return arguments.get(i + 1);
        }
        return null;
    }
}
