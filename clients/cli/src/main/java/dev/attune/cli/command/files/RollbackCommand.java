package dev.attune.cli.command.files;

import dev.attune.api.files.PublishResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.RollbackOptions;
import dev.attune.cli.command.support.RollbackRunner;
import dev.attune.cli.command.support.TimeArguments;
import dev.attune.cli.output.ApiResponse;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code rollback} command. */
@Command(
        description = {
            "Undo one write, or go back to an earlier release or time.",
            "With only a file, it undoes the last write of that file that was not tuning, in all files of that write. It stops if that write was already undone or changed another application. Unless you pass RELEASE, the command shows the diff first."
        })
public final class RollbackCommand extends BaseCommand {
    @Parameters(
            index = "0",
            paramLabel = "ENV[/APP[/FILE]]",
            description =
                    "The file, for example prod/orders/application.yaml. With --write, an environment. With --to, an environment or application.")
    String address = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "RELEASE", description = "The release to go back to.")
    @Nullable String release;

    @Option(names = "--overlay", paramLabel = "NAME", description = "The overlay of the file (default: default).")
    @Nullable String overlay;

    @Option(names = "--write", paramLabel = "N", description = "Undo only this write, from attune history ENV.")
    @Nullable Long write;

    @Option(
            names = "--to",
            paramLabel = "TIME",
            description = "Undo what was released since this time: " + TimeArguments.EXAMPLES + ".")
    @Nullable String to;

    @Option(names = "--shared", description = "With ENV/APP and --to, include files shared with other applications.")
    boolean shared;

    @Option(names = "--secrets", description = "With --to, also restore secrets rotated since.")
    boolean secrets;

    @Option(
            names = "--keep-secrets",
            description = "With --to, keep the secrets that changed together with other keys, and their user names.")
    boolean keepSecrets;

    @Option(names = "--delete-new", description = "With --to, also delete files created since.")
    boolean deleteNew;

    @Option(names = "--force", description = "Undo even if an imported file was deleted.")
    boolean force;

    @Mixin
    RollbackOptions options = new RollbackOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (Stream.of(release, write, to).filter(Objects::nonNull).count() > 1)
            throw new IllegalArgumentException("RELEASE, --write and --to cannot be used together");
        if (force && release == null) throw new IllegalArgumentException("--force needs RELEASE");
        if (to != null) return rollBackToTime(to);
        if (shared || secrets || keepSecrets || deleteNew)
            throw new IllegalArgumentException("--shared, --secrets, --keep-secrets and --delete-new need --to");
        if (write != null) return undoWrite(write);
        if (release == null) return undoLastWrite();

        if (!release.matches("[r+-]?\\d{1,18}"))
            throw new IllegalArgumentException(
                    "RELEASE: " + release + " (expected: a file and a release number, or ENV[/APP] --to TIME)");
        if (options.dryRun)
            throw new IllegalArgumentException("--dry-run takes no RELEASE. To compare releases, use attune diff");
        return rollBackFile(FileAddress.parse(address, overlay), Long.parseLong(release.replace("r", "")));
    }

    private int undoWrite(long number) throws IOException, InterruptedException {
        if (number < 1) throw new IllegalArgumentException("--write: " + number + " (expected: >= 1)");
        if (address.contains("/") || overlay != null)
            throw new IllegalArgumentException("--write takes only ENV, because it undoes the write in all its files");
        return new RollbackRunner(context, options, Names.require("environment", address))
                .undo(path -> path.query("write", number));
    }

    private int undoLastWrite() throws IOException, InterruptedException {
        if (address.split("/", -1).length < 3)
            throw new IllegalArgumentException(
                    address + ": not a file (expected: ENV/APP/FILE, ENV --write N, or ENV[/APP] --to TIME)");
        Coordinate file = FileAddress.parse(address, overlay);
        return new RollbackRunner(context, options, file.environment())
                .undo(path -> path.query("app", file.application())
                        .query("cluster", file.cluster())
                        .query("file", file.file()));
    }

    private int rollBackToTime(String text) throws IOException, InterruptedException {
        String[] names = address.split("/", -1);
        if (names.length > 2 || List.of(names).contains("") || overlay != null)
            throw new IllegalArgumentException(
                    "--to takes ENV or ENV/APP, without --overlay. For one file, run: attune rollback FILE RELEASE");
        if (secrets && keepSecrets)
            throw new IllegalArgumentException("--secrets and --keep-secrets cannot be used together");

        TimeArguments times = TimeArguments.of(context);
        Instant time = times.readPast("--to", text);
        RollbackRunner runner = new RollbackRunner(context, options, names[0]);
        context.terminal().say("Undo of " + address + " back to " + times.describe(time));
        return runner.goBack(path -> path.query("to", time.toString())
                .queryUnlessEmpty("app", names.length == 2 ? names[1] : "")
                .flag("shared", shared)
                .flag("secrets", secrets)
                .flag("keepSecrets", keepSecrets)
                .flag("deleteNew", deleteNew));
    }

    private int rollBackFile(Coordinate file, long target) throws InterruptedException {
        ApiClient client = context.client();
        if (options.request.isGiven()) {
            byte[] content = new FileApi(client).content(file, target).bytes();
            return options.request.submit(
                    context,
                    file,
                    options.message,
                    options.strategy,
                    edits -> edits.put(file, content).asRollback(target));
        }
        ApiResponse<PublishResponse> release = new FileApi(client, options.strategy, options.emergency::addTo)
                .rollback(file, target, options.message.text(), force);
        context.answer(
                release.json(),
                () -> "undone: " + FileAddress.show(file) + " has release " + target + " again, as release "
                        + release.body().info().release());
        return ReleaseWarnings.of(context, client, file, release.body());
    }
}
