package dev.attune.cli;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Supplies the variable {@code HOME}, which Windows does not set. */
final class UserHome {
    private UserHome() {}

    /**
     * Returns the environment with {@code HOME}. Without it, the user's files are in the working directory. That remains so if they exist
     * there, or if the account has no writable folder.
     */
    static Map<String, String> addTo(Map<String, String> environment, String accountFolder, Path workingDirectory) {
        if (environment.containsKey("HOME")
                || Files.isDirectory(workingDirectory.resolve(".config/attune"))
                // Unlike a Path, a File accepts a name that the locale cannot encode.
                || !new File(accountFolder).canWrite()) return environment;
        Map<String, String> completed = new HashMap<>(environment);
        completed.put("HOME", accountFolder);
        return completed;
    }
}
