package dev.attune.cli.process;

import dev.attune.model.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the user's text editor. As in Git, its variable holds a shell command, and the file is appended as an argument. */
public final class Editor {
    private static final String WINDOWS_COMMAND = "_ATTUNE_EDITOR_COMMAND";

    private Editor() {}

    /** Opens the file, and returns the editor's exit code. */
    public static int run(Path file, Map<String, String> environment, Path workingDirectory)
            throws IOException, InterruptedException {
        String editor = Stream.of("VISUAL", "EDITOR")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(value -> !value.isBlank())
                .findFirst()
                .orElse(OperatingSystem.isWindows() ? "notepad" : "vi");
        ProcessBuilder builder = new ProcessBuilder().directory(workingDirectory.toFile());
        if (OperatingSystem.isWindows()) {
            // In an argument, Java and cmd would each change the quotes.
            builder.environment().put(WINDOWS_COMMAND, editor + " \"" + file + "\"");
            builder.command("cmd.exe", "/d", "/c", "%" + WINDOWS_COMMAND + "%");
        } else {
            builder.command("sh", "-c", editor + " \"$1\"", "sh", file.toString());
        }
        return builder.inheritIO().start().waitFor();
    }
}
