package dev.attune.cli.command.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;

/** The example command lines of the help, which are in the resource {@code examples.txt}. */
public final class HelpExamples {
    private HelpExamples() {}

    /** Returns the examples of a command. */
    public static List<String> find(CommandSpec command) {
        String prefix = command.qualifiedName() + " ";
        return readAll().stream()
                .filter(line -> (line + " ").startsWith(prefix))
                .limit(command.subcommands().isEmpty() ? Long.MAX_VALUE : 1)
                .toList();
    }

    /** Returns all examples. */
    public static List<String> readAll() {
        try (InputStream in = Objects.requireNonNull(HelpExamples.class.getResourceAsStream("examples.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("attune "))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
