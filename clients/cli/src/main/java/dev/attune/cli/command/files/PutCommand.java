package dev.attune.cli.command.files;

import dev.attune.api.files.PublishResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CreatesNames;
import dev.attune.cli.command.support.ExemptionOptions;
import dev.attune.cli.command.support.ExposedReleaseOffer;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.IntendedOption;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.OverlayNote;
import dev.attune.cli.command.support.RuleReport;
import dev.attune.cli.command.support.StrategyOption;
import dev.attune.cli.command.support.SubmitOption;
import dev.attune.cli.command.tuning.PolicyPreview;
import dev.attune.cli.output.ApiResponse;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.edit.TypoFinder;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.template.TemplateRenderer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code attune put}. */
@Command(description = "Create or replace a file. Running instances check it first, and then apply it.")
public final class PutCommand extends BaseCommand implements CreatesNames {
    @Mixin
    FileArgument argument = new FileArgument();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Read the content from a local file (default: standard input).")
    @Nullable String source;

    @Option(names = "--text", paramLabel = "TEXT", description = "The content itself.")
    @Nullable String given;

    @Mixin
    MessageOption message = new MessageOption();

    @Mixin
    IntendedOption intended = new IntendedOption();

    @Mixin
    StrategyOption strategy = new StrategyOption();

    @Mixin
    SubmitOption request = new SubmitOption();

    @Mixin
    DryRunOption dryRun = new DryRunOption();

    @Option(
            names = "--if-release",
            paramLabel = "N",
            description = "Write only if release N is current; 0 requires a new file.")
    @Nullable Long base;

    @Option(names = "--secret", description = "Store the whole file encrypted. Such a file has no keys.")
    boolean secret;

    @Mixin
    ExemptionOptions exemptions = new ExemptionOptions();

    @Option(
            names = "--format",
            paramLabel = "NAME",
            description = "Also set the format: properties, yaml, json, toml, xml, text or binary.")
    @Nullable Format format;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Coordinate file = argument.file();
        if (given != null && source != null)
            throw new IllegalArgumentException("--text and -f cannot be used together");
        byte[] text = given != null
                ? given.getBytes(StandardCharsets.UTF_8)
                : InputReader.read(source == null ? "-" : source, context.terminal(), context.workingDirectory());

        // The node cannot check an encrypted template.
        Optional<AttuneException> broken =
                secret ? TemplateRenderer.findSyntaxError(file.file(), Bytes.wrap(text)) : Optional.empty();
        if (broken.isPresent()) throw broken.get();
        byte[] content = secret
                ? SecretMarks.markWholeFile(Bytes.wrap(text), format == Format.BINARY)
                        .unsafeArray()
                : text;
        if (dryRun.isGiven())
            return dryRun.run(context, file.environment(), edits -> List.of(edits.put(file, content)));
        if (request.isGiven())
            return request.submit(context, file, message, strategy, edits -> edits.put(file, content));
        ApiClient client = context.client();
        var api = new FileApi(client, strategy, path -> exemptions.addTo(intended.addTo(path)));
        ApiResponse<PublishResponse> release = api.put(file, content, message.text(), base, format);
        context.answer(
                release.json(),
                () -> "released " + FileAddress.show(file) + " as release "
                        + release.body().info().release());
        for (String warning : TypoFinder.findWarnings(
                file.file(), format == null ? Format.of(file.file()) : format, TextFile.shown(Bytes.wrap(text))))
            context.terminal().say("warning: " + warning);
        if (release.body().info().release() == 1 && argument.cluster == null) OverlayNote.print(context, file);
        PolicyPreview.print(context, file, text);
        if (file.file().endsWith(".policy")) RuleReport.printCoverage(context, file);
        if (secret || TextFile.shown(Bytes.wrap(text)).contains(SecretSyntax.MARK))
            ExposedReleaseOffer.print(context, file);
        return ReleaseWarnings.of(context, client, file, release.body());
    }
}
