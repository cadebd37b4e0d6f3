package dev.attune.cli.command.transfer;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.DesiredSettings;
import dev.attune.cli.apply.ApplyPlanner;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SourceSystem;
import dev.attune.cli.output.CliJson;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes the manual edits of an environment into the folder that is applied to it. */
@Command(
        description = {
            "Write an environment's manual edits into its source folder.",
            "Changes only the edited keys, in the folder's own files. A secret is written as {secret}, without its value."
        })
public final class PullCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "ENV[/APP]", description = "The target, as for attune apply.")
    String target = "";

    @Parameters(index = "1", paramLabel = "FOLDER", description = "The source, such as a Git checkout.")
    String location = "";

    @Mixin
    ImportSource options = new ImportSource();

    /** @param keys the edited keys by the path of their file in the folder. The name of a whole file is empty */
    record Report(Map<String, List<String>> keys) {}

    @Override
    public Integer call() throws IOException {
        Path folder = context.workingDirectory().resolve(location);
        if (!Files.isDirectory(folder))
            throw new IllegalArgumentException(location + ": not a folder (expected: a checkout of the source)");
        if (options.form != SourceSystem.ATTUNE && options.form != SourceSystem.SPRING)
            throw new IllegalArgumentException("--from: an export cannot be edited (expected: attune or spring)");
        String[] names = target.replaceFirst("/$", "").split("/", 2);
        String environment = Names.require("environment", names[0]);
        String application = names.length == 2 ? names[1] : null;
        FolderSource source = new FolderSource(context, folder, environment, application, options);
        ImportedEnvironment imported = source.readFiles();
        ImportedEnvironment current =
                ExportDownload.read(context.client(), environment, ApiValues.orEmpty(application));
        List<String> leftOut = new ArrayList<>();
        List<ApplyPlanner.Edit> edits = new ApplyPlanner(
                        options.connect(context, environment, source.locate()), imported, context.terminal())
                .findManualEdits(leftOut::add);
        Map<String, List<String>> written = new LinkedHashMap<>();
        Map<Path, Bytes> contents = new LinkedHashMap<>();
        for (ApplyPlanner.Edit each : edits) {
            String path = findPath(imported, each.target());
            Path local = folder.resolve(path);
            Document edited = parse(current, each.file());
            Document shown = edited.withContent(hideSecrets(edited));
            Document before = edited.withContent(contents.getOrDefault(
                    local, Files.exists(local) ? Bytes.wrap(Files.readAllBytes(local)) : Bytes.EMPTY));
            KeySet keys = KeySet.between(before, shown).retainNames(each.keys());
            if (keys.isEmpty()) continue;
            // With the edited content as the base, the merge takes nothing else from it.
            KeyMerge.combine(shown, before, shown, keys)
                    .ifPresentOrElse(
                            merged -> {
                                contents.put(local, merged.content().bytes());
                                written.put(path, keys.names());
                            },
                            () -> leftOut.add(path + ": the edit of " + keys + " does not fit, so copy it by hand"));
        }
        for (Map.Entry<Path, Bytes> each : contents.entrySet())
            Files.write(each.getKey(), each.getValue().unsafeArray());
        if (leftOut.isEmpty() || !written.isEmpty())
            context.answer(CliJson.tree(new Report(written)), () -> describe(written));
        if (!leftOut.isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "These files were left out:\n" + String.join("\n", leftOut));
        return 0;
    }

    /** An application without a file of its own in a Spring repository has the shared file as its origin, and gets a new one beside that. */
    private static String findPath(ImportedEnvironment imported, Coordinate file) {
        String origin = Objects.requireNonNull(imported.origins().get(file));
        DesiredSettings settings =
                imported.settings() == null ? null : imported.settings().get(ImportedEnvironment.settingsKey(file));
        boolean borrowed = Collections.frequency(imported.origins().values(), origin) > 1
                && (settings == null || !Boolean.TRUE.equals(settings.shared()));
        return borrowed
                ? origin.substring(0, origin.lastIndexOf('/') + 1)
                        + file.application()
                        + file.file().substring("application".length())
                : origin;
    }

    private static Document parse(ImportedEnvironment current, Coordinate file) {
        byte[] content = current.files().get(file);
        if (content == null)
            throw new AttuneException(ErrorCode.NOT_FOUND, "No file was changed. The token may not read " + file + ".");
        DesiredSettings settings =
                Objects.requireNonNull(current.settings()).get(ImportedEnvironment.settingsKey(file));
        String declared = settings == null ? null : settings.format();
        Format format = new FileSettings(false, "", List.of(), "", declared, null).formatOf(file.file());
        return Document.storedOrBinary(file.file(), format, Bytes.wrap(content), ParseLimits.DEFAULT);
    }

    private static Bytes hideSecrets(Document content) {
        if (SecretSyntax.isOneEncryptedValue(content.bytes())) return Bytes.utf8(SecretSyntax.MARK);
        if (content.format() == Format.BINARY || !SecretSyntax.mayHaveEncrypted(content.bytes()))
            return content.bytes();
        if (content.keys() != null)
            return KeyEdits.mapped(content, (key, value) -> SecretMarks.isSecret(value) ? SecretSyntax.MARK : value);
        return Documents.read(content.bytes())
                .encoded(SecretSyntax.ENCRYPTED.matcher(content.text()).replaceAll(SecretSyntax.MARK));
    }

    private static String describe(Map<String, List<String>> written) {
        if (written.isEmpty()) return "The folder lacks no manual edit.";
        return written.entrySet().stream()
                .map(each -> "edited " + each.getKey()
                        + (each.getValue().contains("") ? "" : ": " + String.join(", ", each.getValue())))
                .collect(Collectors.joining("\n"));
    }
}
