package dev.attune.cli.command.files;

import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.files.PublishResponse;
import dev.attune.api.settings.EnvironmentSettingsResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.ApiWords;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.ChangeSubmitter;
import dev.attune.cli.command.support.EmergencyOption;
import dev.attune.cli.command.support.EncodedContent;
import dev.attune.cli.command.support.ExposedReleaseOffer;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.IntendedOption;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.StrategyOption;
import dev.attune.cli.command.support.UnifiedDiff;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.process.Editor;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.SpringScalars;
import dev.attune.config.layers.KeyMerge;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.os.PrivatePaths;
import dev.attune.model.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code attune edit}. */
@Command(
        description = {
            "Edit a file in your editor and release it.",
            "The environment variable VISUAL or EDITOR selects the editor (default: vi, or Notepad on Windows). If the environment requires"
                    + " approvals, a change request is submitted. If the server rejects the edit, your version is saved in a local file."
        })
public final class EditCommand extends BaseCommand {
    @Mixin
    FileArgument argument = new FileArgument();

    @Mixin
    MessageOption message = new MessageOption();

    @Mixin
    IntendedOption intended = new IntendedOption();

    @Mixin
    StrategyOption strategy = new StrategyOption();

    @Mixin
    EmergencyOption emergency = new EmergencyOption();

    @Option(
            names = "--convert-scalars",
            description =
                    "Open no editor, and write unquoted YAML values as Spring reads them: false for no, 1.1 for 1.10.")
    boolean convertScalars;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Coordinate file = argument.file();
        FileApi.Content original = new FileApi(context.client()).content(file, null);
        if (convertScalars) return convert(file, original);
        // The edit may contain new secrets.
        Path directory = PrivatePaths.createTempDirectory(
                        Path.of(context.environment().getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir"))),
                        "attune-edit-")
                .toAbsolutePath();
        Path local = Files.write(directory.resolve(Names.toSegment(file.file())), original.bytes());
        int exit;
        try {
            exit = editUntilValid(file, original, local);
        } catch (IOException | RuntimeException e) {
            context.terminal().say("Your edit of release " + original.release() + " is saved in " + local);
            throw e;
        }
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path each : paths.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
        }
        return exit;
    }

    private int convert(Coordinate file, FileApi.Content original) throws IOException, InterruptedException {
        byte[] converted = SpringScalars.convert(parse(file, original.bytes())).unsafeArray();
        if (Arrays.equals(converted, original.bytes())) return reportUnchanged(original);
        showDiff(file, original, converted);
        return release(file, converted, original.release());
    }

    private int reportUnchanged(FileApi.Content original) {
        context.answer(CliJson.object().put("release", original.release()).put("created", false), () -> "no changes");
        return 0;
    }

    private void showDiff(Coordinate file, FileApi.Content current, byte[] edited) {
        UnifiedDiff.ofFile(
                        file.file(),
                        "release " + current.release(),
                        InputReader.describe(current.bytes()),
                        "your edit",
                        InputReader.describe(edited))
                .lines()
                .forEach(context.terminal()::say);
    }

    private int editUntilValid(Coordinate file, FileApi.Content original, Path local)
            throws IOException, InterruptedException {
        while (true) {
            runEditor(local);
            byte[] edited = InputReader.read(local.toString(), context.terminal(), context.workingDirectory());
            if (Arrays.equals(edited, original.bytes())) return reportUnchanged(original);
            if (TextFile.shown(Bytes.wrap(edited)).isBlank())
                throw new IllegalArgumentException(
                        "the edited file is empty (expected: a content; attune put --text '' empties a file)");
            try {
                return releaseOrMerge(file, original, edited);
            } catch (AttuneException e) {

                if (e.code() != ErrorCode.INVALID_ARGUMENT
                        || !context.terminal().interactive()) throw e;
                context.terminal().say("attune: " + ApiWords.describeError(String.valueOf(e.getMessage())));
                if (!context.terminal().confirm("Edit again?")) throw e;
            }
        }
    }

    /** Keeps the edits of other keys that somebody has released meanwhile, and shows both values of a conflict. */
    private int releaseOrMerge(Coordinate file, FileApi.Content original, byte[] edited)
            throws IOException, InterruptedException {
        try {
            return release(file, edited, original.release());
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.CONFLICT) throw e;
            FileApi.Content current =
                    new FileApi(context.client()).findContent(file).orElse(original);
            if (current.release() == original.release()) throw e;
            Optional<Bytes> merged =
                    KeyMerge.merge(parse(file, original.bytes()), parse(file, edited), parse(file, current.bytes()));
            if (merged.isPresent())
                return releaseOrMerge(file, current, merged.get().unsafeArray());
            showDiff(file, current, edited);
            throw e;
        }
    }

    private static Document parse(Coordinate file, byte[] content) {
        return Document.storedOrBinary(file.file(), Format.of(file.file()), Bytes.wrap(content), ParseLimits.DEFAULT);
    }

    private void runEditor(Path local) throws IOException, InterruptedException {
        int exit = Editor.run(local, context.environment(), context.workingDirectory());
        if (exit != 0) throw new IOException("the editor exited with code " + exit + ", so nothing was released");
    }

    private int release(Coordinate file, byte[] edited, long base) throws IOException, InterruptedException {
        ApiClient client = context.client();
        ApiPath environment = ApiPath.environment(file.environment());
        if (emergency.isGiven()
                || client.get(environment.resolve("settings"), EnvironmentSettingsResponse.class)
                                .body()
                                .approvals()
                        == 0) {
            ApiResponse<PublishResponse> released = new FileApi(
                            client, strategy, path -> emergency.addTo(intended.addTo(path)))
                    .put(file, edited, message.text(), base);
            context.answer(
                    released,
                    body -> "released " + FileAddress.show(file) + " as release "
                            + body.info().release());
            if (TextFile.shown(Bytes.wrap(edited)).contains(SecretSyntax.MARK))
                ExposedReleaseOffer.print(context, file);
            return ReleaseWarnings.of(context, client, file, released.body());
        }
        EncodedContent content = EncodedContent.of(edited);
        var edit = new ChangeRequest.Edit(
                file.application(), file.cluster(), file.file(), base, content.text(), content.base64());
        ChangeSubmitter.submit(
                context,
                file.environment(),
                new ChangeRequest(message.text(), List.of(edit)).withIntent(intended.isGiven()));
        return 0;
    }
}
