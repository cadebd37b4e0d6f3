package dev.attune.cli.command.files;

import dev.attune.api.drafts.DraftRequest;
import dev.attune.api.drafts.DraftResponse;
import dev.attune.api.drafts.KeyEditsRequest;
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
import dev.attune.model.config.Placeholders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change keys of a file. */
public final class KeyCommands {
    private KeyCommands() {}

    /** Returns the request for the edits. One key has a resource of its own. */
    private static ApiRequest toRequest(ApiPath keys, List<DraftRequest.Edit> edits) {
        if (edits.size() > 1) return ApiRequest.json("POST", keys, new KeyEditsRequest(edits));
        DraftRequest.Edit edit = edits.get(0);
        ApiPath path = keys.query("profile", edit.profile()).query("type", edit.type());
        for (String segment : Objects.requireNonNull(edit.key()).split("/", -1)) path = path.resolve(segment);
        String value = edit.value();
        return value == null
                ? ApiRequest.of("DELETE", path)
                : ApiRequest.raw("PUT", path, value.getBytes(StandardCharsets.UTF_8));
    }

    private static ApiPath path(Coordinate file, MessageOption message) {
        return ApiPath.file(file).resolve("keys").queryUnlessEmpty("message", message.text());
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
    @Command(description = "Set keys of a file, in one write. Preserves comments and key order.")
    public static final class SetKey extends BaseCommand {

        @Mixin
        FileArgument argument = new FileArgument();

        @Parameters(
                index = "1",
                paramLabel = "KEY",
                description =
                        "The key, as in server.port or hosts[0].name. hosts[+] appends to a list. KEY=VALUE is the same as KEY VALUE.")
        String key = "";

        @Parameters(
                index = "2..*",
                arity = "0..*",
                paramLabel = "VALUE",
                description =
                        "The new value, or after a KEY=VALUE, more of them. Put -- before a value that starts with a dash.")
        List<String> values = new ArrayList<>();

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description = "Read the value from a file, without one trailing newline; - reads standard input.")
        @Nullable String source;

        @Option(
                names = "--secret",
                description =
                        "Store the value encrypted; without a value, encrypt the current one. Existing secrets always stay encrypted.")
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
            if (secret
                    && values.isEmpty()
                    && source == null
                    && findKey(file).filter(DraftResponse.Key::secret).isPresent()) {
                context.terminal().say(key + " is a secret already");
                ExposedReleaseOffer.print(context, file);
                return 0;
            }
            List<Map.Entry<String, String>> pairs = readPairs(file);
            List<DraftRequest.Edit> keys = pairs.stream().map(this::toEdit).toList();
            if (dryRun.isGiven())
                return dryRun.run(context, file.environment(), edits -> overlays.toEdits(edits, file, keys));
            if (request.isGiven()) {
                return request.submitAll(
                        context, file, message, strategy, edits -> overlays.toEdits(edits, file, keys));
            }

            ApiPath path = exemptions.addTo(path(file, message)).query("strategy", strategy.word());

            int exit = send(context, file, toRequest(overlays.addTo(intended.addTo(path)), keys), overlays);
            for (var each : pairs) DottedNameNote.print(context, file, each.getKey());
            if (secret || pairs.stream().anyMatch(each -> each.getValue().contains(SecretSyntax.MARK)))
                ExposedReleaseOffer.print(context, file);
            return exit;
        }

        private DraftRequest.Edit toEdit(Map.Entry<String, String> pair) {
            String given = pair.getValue();
            String marked = secret && !given.startsWith(SecretSyntax.MARK) ? SecretSyntax.MARK + given : given;
            return new DraftRequest.Edit(pair.getKey(), marked, null, type == null ? null : type.word(), profile);
        }

        /** Returns each key with its new value. */
        private List<Map.Entry<String, String>> readPairs(Coordinate file) throws IOException {
            boolean startsWithPair =
                    source == null && KeyArguments.findPair(key).isPresent();
            if (values.size() > 1 || (startsWithPair && !namesExistingKey(file))) {
                if (source != null) throw new IllegalArgumentException("-f: several values (expected: one KEY)");
                return KeyArguments.readPairs(
                        Stream.concat(Stream.of(key), values.stream()).toList());
            }
            return List.of(Map.entry(
                    key, secret && values.isEmpty() && source == null ? readCurrentValue(file) : readValue()));
        }

        /** Returns whether {@code a=b c} sets a key with an equals sign. For any other key, the user has forgotten quotes or a value. */
        private boolean namesExistingKey(Coordinate file) {
            return values.size() == 1
                    && KeyArguments.findPair(values.get(0)).isEmpty()
                    && listKeys(file).stream().anyMatch(each -> each.key().equals(key));
        }

        private List<DraftResponse.Key> listKeys(Coordinate file) {
            var draft = ApiRequest.json(
                    "POST", ApiPath.file(file).resolve("draft", "edit"), new DraftRequest(null, null, null, List.of()));
            return context.client().call(draft, DraftResponse.class).body().keys();
        }

        private Optional<DraftResponse.Key> findKey(Coordinate file) {
            return listKeys(file).stream()
                    .filter(each ->
                            each.key().equals(key) && each.profile().equals(Objects.requireNonNullElse(profile, "")))
                    .reduce((earlier, later) -> later);
        }

        private String readCurrentValue(Coordinate file) {
            String value = findKey(file)
                    .orElseThrow(() -> new IllegalArgumentException(
                            key + " has no plaintext value to encrypt (expected: VALUE or -f FILE)"))
                    .value();
            if (!Placeholders.in(value).isEmpty())
                throw new IllegalArgumentException(key + " has a placeholder, which --secret would turn into text"
                        + " (expected: attune secret encrypt, or the secret in a key of its own)");
            return value;
        }

        private String readValue() throws IOException {
            if (!values.isEmpty() && source == null) return values.get(0);
            if (!values.isEmpty() || source == null)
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
    @Command(description = "Remove keys, list elements or whole maps, in one write.")
    public static final class UnsetKey extends BaseCommand {
        @Mixin
        FileArgument argument = new FileArgument();

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "KEY",
                description = "The keys, as in server.port or hosts[0].name.")
        List<String> names = new ArrayList<>();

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
            List<DraftRequest.Edit> keys = KeyArguments.orderRemovals(names).stream()
                    .map(each -> new DraftRequest.Edit(each, null, true, null, profile))
                    .toList();
            if (dryRun.isGiven())
                return dryRun.run(context, file.environment(), edits -> overlays.toEdits(edits, file, keys));
            if (request.isGiven()) {
                return request.submitAll(
                        context, file, message, strategy, edits -> overlays.toEdits(edits, file, keys));
            }
            ApiPath path = path(file, message).query("strategy", strategy.word());
            return send(
                    context, file, toRequest(overlays.addTo(emergency.addTo(intended.addTo(path))), keys), overlays);
        }
    }
}
