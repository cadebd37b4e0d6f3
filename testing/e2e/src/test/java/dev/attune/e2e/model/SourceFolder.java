package dev.attune.e2e.model;

import dev.attune.cli.api.ApiClient;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.command.transfer.ApplyCommand;
import dev.attune.cli.output.Terminal;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import picocli.CommandLine;

/** A source on disk, and the real {@code attune apply} for it. The command is built once, because that takes longer than a run. */
final class SourceFolder {
    private final CommandLine apply = new CommandLine(new ApplyCommand());
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Path directory;
    private Path folder;
    private boolean inGit;

    SourceFolder(Path directory) {
        this.directory = directory;
        this.folder = directory;
    }

    /** Starts the source of another sequence, as a Git repository or a plain folder. */
    void reset(InMemoryNode node, boolean git) throws IOException, GitAPIException {
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        BaseCommand.bind(
                apply,
                new CommandContext(
                        new GlobalOptions(),
                        new Terminal(InputStream.nullInputStream(), stream, stream, false),
                        Map.of(
                                "ATTUNE_ENDPOINTS",
                                "http://node.invalid",
                                "ATTUNE_TOKEN",
                                "unused",
                                "HOME",
                                directory.toString()),
                        directory,
                        (connection, messages) ->
                                new ApiClient(connection, messages, new NodeTransport(node, "pipeline"))));
        inGit = git;
        folder = git ? Files.createTempDirectory(directory, "repository") : directory.resolve("folder");
        for (App app : App.values()) Files.createDirectories(folder.resolve(app + "/default"));
        if (git)
            Git.init()
                    .setDirectory(folder.toFile())
                    .setInitialBranch("main")
                    .call()
                    .close();
        commit(Content.FIRST);
    }

    void commit(Content content) throws IOException, GitAPIException {
        for (App app : App.values())
            Files.writeString(folder.resolve(app + "/default/" + app.file), content.format(app, "\"{secret}\""));
        if (!inGit) return;
        try (Git git = Git.open(folder.toFile())) {
            git.add().addFilepattern(".").call();
            git.commit()
                    .setMessage("Edit")
                    .setAuthor("developer", "developer@example.org")
                    .setSign(false)
                    .call();
        }
    }

    Response applyPreviousCommit(Step step) throws IOException, GitAPIException, InterruptedException {
        try (Git git = Git.open(folder.toFile())) {
            git.checkout().setName(git.getRepository().resolve("main~1").name()).call();
            Response response = apply(step);
            git.checkout().setName("main").call();
            return response;
        }
    }

    /** Applies a source that has only this file, and prunes the source's other files. */
    Response applyOnly(String path, String text, Set<Flag> flags, boolean selfHeal)
            throws IOException, InterruptedException {
        Path only = directory.resolve("single");
        Path file = only.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        try {
            return apply(flags::contains, only.toString(), "--prune", "--self-heal=" + selfHeal);
        } finally {
            Files.delete(file);
        }
    }

    /** Lets the source take over the files, which have its content. */
    void adopt() throws IOException, InterruptedException {
        apply(flag -> false, folder.toString()).requireSuccess();
    }

    Response apply(Step step) throws IOException, InterruptedException {
        return apply(step::has, folder.toString(), "-m", step.message());
    }

    private Response apply(Predicate<Flag> flags, String... more) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(InMemoryNode.ENVIRONMENT, "--no-diff"));
        arguments.addAll(List.of(more));
        if (flags.test(Flag.STAGED))
            arguments.addAll(
                    List.of("--strategy=staged", "--stage=1:" + ProductDriver.STAGE_SECONDS, "--guard=default"));
        if (flags.test(Flag.OVERRULE)) arguments.add("--undo-rollback=*");
        output.reset();
        apply.parseArgs(arguments.toArray(String[]::new));
        try {
            return new Response(apply.<ApplyCommand>getCommand().call() == 0, output.toString(StandardCharsets.UTF_8));
        } catch (AttuneException | IllegalArgumentException e) {
            if (e instanceof AttuneException known && known.code() == ErrorCode.INTERNAL) throw e;
            return new Response(false, String.valueOf(e.getMessage()));
        }
    }
}
