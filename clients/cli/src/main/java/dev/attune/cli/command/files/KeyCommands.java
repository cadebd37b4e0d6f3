package dev.attune.cli.command.files;

import dev.attune.api.drafts.DraftRequest;
import dev.attune.api.drafts.DraftResponse;
import dev.attune.api.files.PublishResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.EmergencyOption;
import dev.attune.cli.command.support.ExemptionOptions;
import dev.attune.cli.command.support.ExposedReleaseOffer;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.IntendedOption;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.StrategyOption;
import dev.attune.cli.command.support.SubmitOption;
import dev.attune.cli.output.ApiResponse;
import dev.attune.config.edit.LiteralType;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change single keys of a file. */
public final class KeyCommands {
    private KeyCommands() {}

    private static ApiPath path(Coordinate file, String key, String message, @Nullable String profile) {
        ApiPath path = ApiPath.file(file).resolve("keys");
        for (String segment : key.split("/", -1)) path = path.resolve(segment);
        return path.queryUnlessEmpty("message", message).query("profile", profile);
    }

    private static int send(CommandContext context, Coordinate file, ApiRequest edit, AllOverlaysOption overlays)
            throws InterruptedException {
        ApiClient client = context.client();
        ApiResponse<PublishResponse> release = client.call(edit, PublishResponse.class);
        context.answer(
                release,
                body -> "released " + FileAddress.show(file) + " as release "
                        + body.info().release() + overlays.describe());
        // Only overlays may have changed.
        if (!release.body().created()) client.describeDelivery().ifPresent(context.terminal()::say);
        return ReleaseWarnings.of(context, client, file, release.body());
    }

    /** The command {@code attune set}. */
    @Command(description = "Set one key of a file. Preserves comments and key order.")
    public static final class SetKey extends BaseCommand {
        /** An equals sign in brackets is part of the key, as in {@code routes[a=b].weight=2}. */
        private static final Pattern PAIR = Pattern.compile("((?:[^=\\[]++|\\[[^]]*+])++)=(.*)", Pattern.DOTALL);

        @Mixin
        FileArgument argument = new FileArgument();

        @Parameters(
                index = "1",
                paramLabel = "KEY",
                description =
                        "The key, as in server.port or hosts[0].name. hosts[+] appends to a list. KEY=VALUE is the same as KEY VALUE.")
        String key = "";

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "VALUE",
                description = "The new value. Put -- before a value that starts with a dash.")
        @Nullable String value;

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description = "Read the value from a local file, or from standard input for -. One trailing newline is"
                        + " removed.")
        @Nullable String source;

        @Option(
                names = "--secret",
                description =
                        "Store the value encrypted; without a value, encrypt the current one. An existing secret stays encrypted even without this option.")
        boolean secret;

        @Mixin
        ExemptionOptions exemptions = new ExemptionOptions();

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
        AllOverlaysOption overlays = new AllOverlaysOption();

        @Option(
                names = "--type",
                paramLabel = "TYPE",
                description = "string, number, boolean, null, date or list (default: the type of the old value).")
        @Nullable LiteralType type;

        @Option(
                names = "--profile",
                paramLabel = "NAME",
                description = "In a multi-document file, use the document of this Spring profile.")
        @Nullable String profile;

        @Override
        public Integer call() throws IOException, InterruptedException {
            Coordinate file = argument.file();
            splitPair();
            String given = secret && value == null && source == null ? readCurrentValue(file) : readValue();
            boolean mark = secret && !given.startsWith(SecretSyntax.MARK);
            String marked = mark ? SecretSyntax.MARK + given : given;
            var edit = new DraftRequest.Edit(key, marked, null, type == null ? null : type.word(), profile);
            if (dryRun.isGiven())
                return dryRun.run(context, file.environment(), edits -> overlays.toEdits(edits, file, edit));
            if (request.isGiven()) {
                return request.submitAll(
                        context, file, message, strategy, edits -> overlays.toEdits(edits, file, edit));
            }
            byte[] body = marked.getBytes(StandardCharsets.UTF_8);
            ApiPath path = exemptions
                    .addTo(path(file, key, message.text(), profile))
                    .query("type", type == null ? null : type.word())
                    .query("strategy", strategy.word());
            int exit = send(context, file, ApiRequest.raw("PUT", overlays.addTo(intended.addTo(path)), body), overlays);
            DottedNameNote.print(context, file, key);
            if (secret || given.contains(SecretSyntax.MARK)) ExposedReleaseOffer.print(context, file);
            return exit;
        }

        /** Reads {@code KEY=VALUE}. If a value is given in another way, the equals sign belongs to the key. */
        private void splitPair() {
            Matcher pair = PAIR.matcher(key);
            if (source != null || !pair.matches()) return;
            if (value == null) {
                key = pair.group(1);
                value = pair.group(2);
            } else if (PAIR.matcher(value).matches()) {
                throw new IllegalArgumentException(
                        "set takes one KEY=VALUE, and reads a second one as the value. To set several keys, run: attune release ENV --set APP/FILE:KEY=VALUE --set ...");
            }
        }

        private String readCurrentValue(Coordinate file) {
            var draft = ApiRequest.json(
                    "POST", ApiPath.file(file).resolve("draft", "edit"), new DraftRequest(null, null, null, List.of()));
            return context.client().call(draft, DraftResponse.class).body().keys().stream()
                    .filter(each ->
                            each.key().equals(key) && each.profile().equals(Objects.requireNonNullElse(profile, "")))
                    .reduce((earlier, later) -> later)
                    .filter(each -> !each.secret())
                    .orElseThrow(() -> new IllegalArgumentException(
                            key + " has no plaintext value to encrypt (expected: VALUE or -f FILE)"))
                    .value();
        }

        private String readValue() throws IOException {
            if (value != null && source == null) return value;
            if (value != null || source == null)
                throw new IllegalArgumentException(
                        "give exactly one of KEY VALUE, KEY=VALUE and KEY -f FILE (-f - reads standard input)");
            String read = InputReader.text(
                            InputReader.read(source, context.terminal(), context.workingDirectory()), source)
                    .replaceFirst("\\r?\\n\\z", "");
            // The command before a pipe may have failed.
            if (read.isEmpty())
                throw new IllegalArgumentException(
                        "-f " + source + ": empty (expected: a value; pass '' as VALUE for an empty one)");
            return read;
        }
    }

    /** The command {@code attune unset}. */
    @Command(description = "Remove a key, a list element or a whole map from a file.")
    public static final class UnsetKey extends BaseCommand {
        @Mixin
        FileArgument argument = new FileArgument();

        @Parameters(index = "1", paramLabel = "KEY", description = "The key, as in server.port or hosts[0].name.")
        String key = "";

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
        AllOverlaysOption overlays = new AllOverlaysOption();

        @Option(
                names = "--profile",
                paramLabel = "NAME",
                description = "In a multi-document file, use the document of this Spring profile.")
        @Nullable String profile;

        @Mixin
        EmergencyOption emergency = new EmergencyOption();

        @Override
        public Integer call() throws InterruptedException {
            Coordinate file = argument.file();
            var edit = new DraftRequest.Edit(key, null, true, null, profile);
            if (dryRun.isGiven())
                return dryRun.run(context, file.environment(), edits -> overlays.toEdits(edits, file, edit));
            if (request.isGiven()) {
                return request.submitAll(
                        context, file, message, strategy, edits -> overlays.toEdits(edits, file, edit));
            }
            ApiPath path = path(file, key, message.text(), profile).query("strategy", strategy.word());
            return send(
                    context,
                    file,
                    ApiRequest.of("DELETE", overlays.addTo(emergency.addTo(intended.addTo(path)))),
                    overlays);
        }
    }
}
