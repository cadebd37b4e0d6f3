package dev.attune.cli.command.transfer;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.migration.ImportOptions;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SkippedFile;
import dev.attune.cli.migration.SourceFiles;
import dev.attune.cli.migration.SourceSystem;
import dev.attune.cli.output.CliJson;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.validation.OfflineValidator;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code attune file validate}. */
@Command(
        description = {
            "Validate local files without a server, for example in CI.",
            "Checks syntax, schemas, feature flags and the use of the {secret} prefix. For a folder, it also checks imports and"
                    + " references. Without --from, --application NAME means that the folder holds the files of that application."
                    + " Exits with code 2 if a file is not valid."
        })
public final class ValidateCommand extends BaseCommand {
    /** The environment and application of files that name none. */
    private static final String LOCAL = "local";

    private final List<Finding> findings = new ArrayList<>();
    private int checked;

    @Parameters(
            arity = "1..*",
            paramLabel = "PATH",
            description = "A file, or a folder or zip file that attune apply takes.")
    List<String> paths = new ArrayList<>();

    @Mixin
    SourceOptions.Offline options = new SourceOptions.Offline();

    @Option(
            names = "--format",
            paramLabel = "NAME",
            description = "The format of single files: properties, yaml, json, toml, xml, text or binary.")
    @Nullable Format format;

    @Option(names = "--schema", paramLabel = "FILE", description = "Check single files against this local JSON Schema.")
    @Nullable String schema;

    /** An error or a warning. The line and the column are 0 if it has no position. */
    record Finding(String path, String severity, int line, int column, String message) {}

    /** The result as {@code -o json} prints it. */
    record Report(int files, long errors, List<Finding> findings) {}

    @Override
    public Integer call() throws IOException {
        for (String path : paths)
            if (isSource(path)) validateFolder(path);
            else validateFile(path);
        long errors =
                findings.stream().filter(each -> each.severity.equals("error")).count();
        context.answer(
                CliJson.tree(new Report(checked, errors, findings)),
                () -> findings.stream()
                                .map(each -> each.path + (each.line > 0 ? ":" + each.line + ":" + each.column : "")
                                        + ": " + each.severity + ": " + each.message + "\n")
                                .collect(Collectors.joining())
                        + "Files: " + checked + " checked, " + errors + " not valid");
        return errors == 0 ? 0 : CommandLine.ExitCode.USAGE;
    }

    private boolean isSource(String path) {
        boolean archive = paths.size() == 1
                && format == null
                && path.toLowerCase(Locale.ROOT).endsWith(".zip");
        return archive
                || options.form != SourceSystem.ATTUNE
                || Files.isDirectory(context.workingDirectory().resolve(path));
    }

    private void validateFile(String path) throws IOException {
        // The local name only selects the format, so it need not be a valid name.
        String name = String.valueOf(Path.of(path).getFileName()).replaceAll("[^A-Za-z0-9._-]", "_");
        Coordinate file = new Coordinate(LOCAL, LOCAL, Coordinate.DEFAULT_CLUSTER, name);
        Coordinate schemaFile = new Coordinate(LOCAL, LOCAL, Coordinate.DEFAULT_CLUSTER, "given/schema.json");
        FileSettings settings = new FileSettings(false, "", List.of(), schema == null ? "" : schemaFile.file())
                .withFormat(format == null ? "" : format.word());
        Map<Coordinate, OfflineValidator.Input> inputs = new HashMap<>();
        inputs.put(file, new OfflineValidator.Input(read(path), settings));
        if (schema != null) inputs.put(schemaFile, new OfflineValidator.Input(read(schema), FileSettings.NONE));
        report(path, new OfflineValidator(inputs, Set.of()).validate(file));
    }

    private Bytes read(String path) throws IOException {
        return Bytes.wrap(InputReader.read(path, context.terminal(), context.workingDirectory()));
    }

    private void validateFolder(String path) throws IOException {
        if (format != null || schema != null)
            throw new IllegalArgumentException(
                    "--format and --schema are for single files (expected: the settings in attune.json)");
        SourceFiles source = SourceFiles.read(context.workingDirectory().resolve(path));
        ImportOptions chosen = options.options(LOCAL);
        ImportedEnvironment folder = options.form == SourceSystem.ATTUNE && !options.applications.isEmpty()
                ? SourceSystem.readApplication(
                        chosen, source, options.applications.iterator().next())
                : options.form.read(chosen, source);
        if (folder.files().isEmpty())
            throw new IllegalArgumentException(
                    path + ": no files (expected: APPLICATION/OVERLAY/FILE, or --application NAME)");
        Map<Coordinate, OfflineValidator.Input> inputs = new LinkedHashMap<>();
        folder.files()
                .forEach((file, content) ->
                        inputs.put(file, new OfflineValidator.Input(Bytes.wrap(content), readSettings(folder, file))));
        var validator = new OfflineValidator(
                inputs, inputs.keySet().stream().map(Coordinate::application).collect(Collectors.toSet()));
        for (Coordinate file : inputs.keySet())
            report(
                    Path.of(path, folder.origins().getOrDefault(file, file.file()))
                            .toString(),
                    validator.validate(file));
        for (SkippedFile each : folder.skipped())
            findings.add(new Finding(
                    Path.of(path, each.path()).toString(), "warning", 0, 0, "not checked: " + each.reason()));
        for (String note : folder.notes()) findings.add(new Finding(path, "warning", 0, 0, note));
        folder.warnings().forEach(each -> findings.add(new Finding(path, "warning", 0, 0, each.message())));
    }

    private static FileSettings readSettings(ImportedEnvironment folder, Coordinate file) {
        var all = folder.settings();
        DesiredSettings given = all == null ? null : all.get(ImportedEnvironment.settingsKey(file));
        // Without settings in the folder, only the server knows whether a file is public.
        if (given == null || given.equals(DesiredSettings.UNCHANGED)) return new FileSettings(true, "", List.of(), "");
        try {

            return new FileSettings(
                    Boolean.TRUE.equals(given.shared()),
                    given.owner(),
                    given.tags(),
                    given.schema(),
                    given.format(),
                    given.environmentKeys());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "attune.json: " + ImportedEnvironment.settingsKey(file) + ": " + e.getMessage(), e);
        }
    }

    private void report(String path, OfflineValidator.Result result) {
        checked++;
        AttuneException error = result.error();
        if (error instanceof InvalidDocumentException placed)
            findings.add(new Finding(path, "error", placed.line(), placed.column(), placed.problem()));
        else if (error != null) findings.add(new Finding(path, "error", 0, 0, String.valueOf(error.getMessage())));
        for (String warning : result.warnings()) findings.add(new Finding(path, "warning", 0, 0, warning));
    }
}
