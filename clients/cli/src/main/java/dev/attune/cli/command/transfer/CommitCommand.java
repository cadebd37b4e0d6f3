package dev.attune.cli.command.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.migration.FolderManifest;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.repository.GitBranch;
import dev.attune.cli.repository.GitBranch.Commit;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes an environment to a branch. */
@Command(
        description = {
            "Commit an environment's current files to a Git branch.",
            "Secret values stay encrypted. Files deleted in the environment are also deleted from the branch. No other files are deleted."
        })
public final class CommitCommand extends BaseCommand {
    private static final String SETTINGS = "attune.json";

    @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
    String environment = "";

    @Parameters(index = "1", paramLabel = "REPOSITORY", description = "The address, as for git clone.")
    String address = "";

    @Mixin
    GitOptions git = new GitOptions();

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The commit's message.")
    String message = "";

    @Option(
            names = "--author",
            paramLabel = "PERSON",
            description = "As in git commit --author (default: GIT_AUTHOR_NAME and GIT_AUTHOR_EMAIL, or Attune).")
    @Nullable String author;

    @Override
    public Integer call() throws IOException {
        ApiClient client = context.client();
        ImportedEnvironment exported = ExportDownload.read(client, environment, "");
        Map<Coordinate, byte[]> files = exported.files();
        if (files.isEmpty())
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "Environment " + environment
                            + " does not exist, or has no files that you may read. Nothing was committed.");
        try (GitBranch branch = git.open(context, environment, address)) {
            Commit parent = branch.fetch().orElse(null);
            List<String> present =
                    parent == null ? List.of() : branch.tree(parent).list(git.prefix());
            Map<String, byte[]> contents = new TreeMap<>();
            files.forEach((file, content) -> contents.put(git.prefix() + PlannedFile.pathOf(file), content));
            Map<String, DesiredSettings> settings = Objects.requireNonNull(exported.settings());
            if (!settings.isEmpty() || present.contains(SETTINGS))
                contents.put(git.prefix() + SETTINGS, writeSettings(settings));
            Set<String> removed = present.stream()
                    .filter(path -> !contents.containsKey(git.prefix() + path) && wasDeleted(client, path))
                    .map(path -> git.prefix() + path)
                    .collect(Collectors.toSet());
            String why = message.isEmpty() ? "Environment " + environment + " as released" : message;
            Optional<Commit> made =
                    branch.commit(parent, contents, removed, author == null ? defaultAuthor() : author, why);
            context.answer(
                    CliJson.object()
                            .put("commit", made.map(Commit::id).orElse(""))
                            .put("files", files.size()),
                    () -> made.map(each -> "committed " + files.size() + " files as " + each.id())
                            .orElse("the branch has these files already"));
        }
        return 0;
    }

    private String defaultAuthor() {
        Map<String, String> variables = context.environment();
        return variables.getOrDefault("GIT_AUTHOR_NAME", "Attune") + " <"
                + variables.getOrDefault("GIT_AUTHOR_EMAIL", "attune@localhost") + ">";
    }

    private byte[] writeSettings(Map<String, DesiredSettings> settings) {
        List<FolderManifest.Entry> files = new ArrayList<>();
        new TreeMap<>(settings).forEach((name, own) -> {
            String[] parts = name.split("/", 2);
            files.add(FolderManifest.Entry.of(parts[0], parts[1], own));
        });
        var manifest = new FolderManifest(null, environment, null, files, null);
        return (CliJson.pretty(CliJson.tree(manifest)) + "\n").getBytes(UTF_8);
    }

    /** Returns whether a path that is not in the export has a history in the environment. */
    private boolean wasDeleted(ApiClient client, String path) {
        String[] parts = path.split("/", 3);
        if (parts.length < 3) return false;
        try {
            new FileApi(client).history(new Coordinate(environment, parts[0], parts[1], parts[2]), 1);
            return true;
        } catch (IllegalArgumentException e) {
            // No file can have this name.
            return false;
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.NOT_FOUND) return false;
            throw e;
        }
    }
}
