package dev.attune.cli.command.files;

import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.drafts.DraftRequest;
import dev.attune.api.drafts.KeyEditsRequest;
import dev.attune.api.files.PublishResponse;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CreatesNames;
import dev.attune.cli.command.support.EmergencyOption;
import dev.attune.cli.command.support.EncodedContent;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.IntendedOption;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.StrategyOption;
import dev.attune.cli.command.support.SubmitOption;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.SafeText;
import dev.attune.config.flags.Flag;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.flags.FlagKeys;
import dev.attune.config.flags.FlagWords;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that reads {@code flags.json}, edits one flag, and releases the file like any other. */
abstract class FlagWriteCommand extends BaseCommand {
    @Mixin
    FlagOwnerArgument owner = new FlagOwnerArgument();

    @Parameters(index = "1", paramLabel = "FLAG", description = "The name of the flag.")
    String name = "";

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

    @Mixin
    EmergencyOption emergency = new EmergencyOption();

    abstract FlagFile edit(FlagFile flags) throws IOException;

    /** Returns whether the edit also holds against a concurrent one of the same flag. */
    boolean isKillSwitch() {
        return false;
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        Coordinate file = owner.file();
        FileApi.Content base = read(file);
        while (true)
            try {
                return write(file, base);
            } catch (AttuneException e) {
                if (e.code() != ErrorCode.CONFLICT) throw e;
                FileApi.Content current = read(file);
                boolean isSameFlag =
                        parse(current).readDefinition(name).equals(parse(base).readDefinition(name));
                if (current.release() == base.release() || !(isSameFlag || isKillSwitch())) throw e;
                base = current;
            }
    }

    private FileApi.Content read(Coordinate file) {
        var api = new FileApi(context.client());
        return this instanceof CreatesNames
                ? api.findContent(file).orElse(new FileApi.Content(0, new byte[0]))
                : api.content(file, null);
    }

    static FlagFile parse(FileApi.Content content) {
        return FlagFile.parse(Bytes.wrap(content.bytes()), ParseLimits.DEFAULT);
    }

    private int write(Coordinate file, FileApi.Content base) throws IOException, InterruptedException {
        FlagFile edited = editOrExplain(parse(base));
        byte[] content = edited.document().bytes().unsafeArray();
        EncodedContent encoded = EncodedContent.of(content);
        var change = new ChangeRequest.Edit(
                file.application(), file.cluster(), file.file(), base.release(), encoded.text(), encoded.base64());
        if (dryRun.isGiven()) return dryRun.run(context, file.environment(), edits -> List.of(change));
        if (request.isGiven()) return request.submit(context, file, message, strategy, edits -> change);
        ApiResponse<PublishResponse> release = Arrays.equals(content, base.bytes())
                ? confirm(file, edited.require(name), base.release())
                : new FileApi(context.client(), strategy, this::addOptions)
                        .put(file, content, message.text(), base.release());
        context.answer(
                release,
                body -> SafeText.line(name
                                + edited.find(name)
                                        .map(FlagWriteCommand::describe)
                                        .orElse(" was removed"))
                        + "\n" + (body.created() ? "released " : "no change of ") + FileAddress.show(file)
                        + (body.created() ? " as release " : " since release ")
                        + body.info().release());
        return ReleaseWarnings.of(context, context.client(), file, release.body());
    }

    private FlagFile editOrExplain(FlagFile flags) throws IOException {
        try {
            return edit(flags);
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.NOT_FOUND && !FlagSources.isShared(owner.file()))
                throw new AttuneException(
                        e.code(), e.getMessage() + " For a shared flag, name only the environment.", e);
            if (!String.valueOf(e.getMessage()).startsWith("variant: ")) throw e;
            throw new IllegalArgumentException("--" + e.getMessage(), e);
        }
    }

    /** A canary may have another version of the flag. A write that names one of its keys is ordered with that test, or ends it. */
    private ApiResponse<PublishResponse> confirm(Coordinate file, Flag flag, long base) {
        var key = new DraftRequest.Edit(
                FlagKeys.toKey(name) + ".state", flag.isDisabled() ? "DISABLED" : "ENABLED", null, null, null);
        ApiPath path = addOptions(ApiPath.file(file).resolve("keys"))
                .queryUnlessEmpty("message", message.text())
                .query("strategy", strategy.word());
        return context.client()
                .call(
                        ApiRequest.json("POST", path, new KeyEditsRequest(List.of(key)))
                                .with("If-Match", "\"" + base + "\""),
                        PublishResponse.class);
    }

    private ApiPath addOptions(ApiPath path) {
        return emergency.addTo(intended.addTo(path));
    }

    private static String describe(Flag flag) {
        return " serves: " + FlagWords.summarize(flag)
                + (flag.isSuspended()
                        ? " (when it is on: " + String.join("; ", FlagWords.describeRules(flag)) + ")"
                        : "");
    }
}
