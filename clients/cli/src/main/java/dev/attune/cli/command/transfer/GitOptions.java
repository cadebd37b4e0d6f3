package dev.attune.cli.command.transfer;

import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.repository.GitBranch;
import dev.attune.cli.repository.GitRemote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The branch and the folder of a Git repository. Filled by picocli. */
final class GitOptions {
    private static final String DEFAULT_BRANCH = "main";

    @Option(names = "--branch", paramLabel = "NAME", description = "Git: the branch (default: ${DEFAULT-VALUE}).")
    String branch = DEFAULT_BRANCH;

    @Option(
            names = "--clone",
            paramLabel = "DIR",
            description = "Git: where to cache a clone (default: below ~/.cache/attune/git).")
    @Nullable Path folder;

    @Option(
            names = "--path",
            paramLabel = "FOLDER",
            description = "Git: the folder with the files (default: the root).")
    String path = "";

    boolean isGiven() {
        return !branch.equals(DEFAULT_BRANCH) || folder != null || !path.isEmpty();
    }

    /** Returns the folder in the repository: empty, or with a final slash. */
    String prefix() {
        return Stream.of(path.split("/", -1))
                .filter(each -> !each.isEmpty() && !each.equals("."))
                .map(each -> each + "/")
                .collect(Collectors.joining());
    }

    /** Each environment has a clone of its own. */
    GitBranch open(CommandContext context, String environment, String address) throws IOException {
        String home = context.environment().getOrDefault("HOME", System.getProperty("user.home"));
        Path clone = folder;
        if (clone == null) {
            String name = UUID.nameUUIDFromBytes((environment + " " + address).getBytes(StandardCharsets.UTF_8))
                    .toString();
            clone = Path.of(home, ".cache", "attune", "git", environment + "-" + name);
        }
        Files.createDirectories(context.workingDirectory().resolve(clone));
        return GitBranch.open(
                context.workingDirectory().resolve(clone),
                new GitRemote(address, Path.of(home), context.environment()),
                branch);
    }
}
