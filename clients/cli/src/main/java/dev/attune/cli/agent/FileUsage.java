package dev.attune.cli.agent;

import dev.attune.cli.process.ShellCommand;
import dev.attune.model.config.KeyStatus.Effect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Asks a preset which files its program reads. The command writes their paths to the file {@code $ATTUNE_REPORT}, one
 * per line. If a setting in the file is overridden, a tab and an explanation follow the path.
 */
final class FileUsage {
    private FileUsage() {}

    /** Returns the effect of each of these files on a program that has reloaded. */
    static Map<String, ProgramEffect> inspect(ShellCommand command, String program, Path directory, Set<String> files) {
        Map<Path, String> overrides = new HashMap<>();
        String unread = "written, but the configuration of " + program + " does not name this file";
        try {
            for (String line : readReport(command, directory)) {
                String[] fields = line.split("\t", 2);
                if (!isAbsolutePath(fields[0])) continue;
                overrides.merge(
                        toRealPath(Path.of(fields[0])),
                        fields.length == 1 ? "" : fields[1],
                        (one, other) -> one.isEmpty() || other.isEmpty() ? one + other : one + "; " + other);
            }
        } catch (IOException e) {
            unread = "written, but the agent cannot list the files that " + program + " reads";
        }
        Map<String, ProgramEffect> effects = new HashMap<>();
        for (String file : files) {
            String override = overrides.get(toRealPath(directory.resolve(file)));
            if (override == null) effects.put(file, new ProgramEffect(Effect.UNKNOWN, unread));
            else effects.put(file, new ProgramEffect(override.isEmpty() ? Effect.LIVE : Effect.OVERRIDDEN, override));
        }
        return effects;
    }

    private static List<String> readReport(ShellCommand command, Path directory) throws IOException {
        Path report = Files.createTempFile("attune-files", ".txt");
        try {
            var variables = Map.of("ATTUNE_DIR", directory.toString(), "ATTUNE_REPORT", report.toString());
            if (command.run(directory, variables).isPresent()) throw new IOException("the command has failed");
            return new String(Files.readAllBytes(report), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } finally {
            Files.deleteIfExists(report);
        }
    }

    /** In an ASCII locale, some names are invalid, such as one in Debian's folder of CA certificates. */
    private static boolean isAbsolutePath(String text) {
        try {
            return Path.of(text).isAbsolute();
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static Path toRealPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path;
        }
    }
}
