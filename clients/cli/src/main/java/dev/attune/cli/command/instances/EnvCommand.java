package dev.attune.cli.command.instances;

import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.StartsApplication;
import dev.attune.cli.command.support.SubscriptionOptions;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.process.DotenvLine;
import dev.attune.cli.process.ProcessVariables;
import dev.attune.cli.process.VariableSources;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigSnapshot;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.MaskedSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code attune application variables}. */
@Command(description = "Print an application's configuration as environment variables.")
public final class EnvCommand extends BaseCommand implements StartsApplication {
    @Parameters(paramLabel = "ENV/APP", description = "The application, for example prod/orders.")
    String place = "";

    @Mixin
    SubscriptionOptions subscription = new SubscriptionOptions();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "shell",
            description = "Syntax: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    Syntax syntax = Syntax.shell;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Add this prefix to every variable name.")
    String prefix = "";

    @Option(names = "--reveal", description = "Print secrets in plaintext, as a shell or a .env file needs them.")
    boolean reveal;

    /** The formats of the output. */
    enum Syntax {
        shell,
        dotenv,
        json
    }

    @Override
    public Integer call() {
        subscription.place(place);
        ConfigSnapshot snapshot;
        try (AttuneClient client = subscription.client(context.connection());
                Config config = subscription.observe(client)) {
            snapshot = config.snapshot();
        }
        VariableSources sources = VariableSources.of(snapshot, subscription.environment, subscription.files);
        if (sources.masked().isPresent())
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED, sources.masked().get());
        if (!subscription.optional && !sources.unreadable().isEmpty())
            throw new IllegalArgumentException(subscription.describeMissing(VariableSources.describeUnreadable(
                    sources.unreadable().iterator().next())));
        if (!subscription.optional && !sources.foreign().isEmpty())
            throw new IllegalArgumentException(
                    subscription.describeMissing(sources.foreign().getFirst()));
        subscription.describeMissingFiles(snapshot.files().keySet()).forEach(context.terminal()::say);
        sources.warnings().forEach(context.terminal()::say);
        ProcessVariables mapped = ProcessVariables.of(sources, prefix);
        mapped.warnings().forEach(context.terminal()::say);
        Map<String, String> variables = mapped.values();
        Set<String> masked = reveal ? Set.of() : chooseMasked(snapshot, sources, variables);
        if (context.json() || syntax == Syntax.json) {
            var object = CliJson.object();
            variables.forEach((name, value) -> object.put(name, masked.contains(name) ? MaskedSecrets.MASK : value));
            context.terminal().print(CliJson.pretty(object));
        } else {
            printLines(variables, masked);
        }
        if (!masked.isEmpty())
            context.terminal().say("attune: masked " + String.join(", ", masked) + ". To print secrets, add --reveal.");
        if (snapshot.files().isEmpty()) context.markNothingFound();
        return 0;
    }

    /** Returns the names of the variables that have a secret. */
    private Set<String> chooseMasked(ConfigSnapshot snapshot, VariableSources sources, Map<String, String> variables) {
        if (snapshot.files().values().stream().noneMatch(MaskedSecrets::mayHaveSecrets)) return Set.of();
        var detector = new SecretDetector(snapshot);
        sources.dotenv()
                .forEach((file, own) -> detector.addDotenv(
                        new FileApi(context.client()),
                        Objects.requireNonNull(snapshot.files().get(file)),
                        own));
        Set<String> secret = new TreeSet<>();
        variables.forEach((name, value) -> {
            if (detector.isSecret(value)) secret.add(name);
        });
        return secret;
    }

    private void printLines(Map<String, String> variables, Set<String> masked) {
        var text = new StringBuilder();
        List<String> unclear = new ArrayList<>();
        variables.forEach((name, value) -> {
            if (masked.contains(name)) return;
            if (syntax == Syntax.shell) {
                text.append("export ").append(name).append("='");
                text.append(value.replace("'", "'\\''")).append("'\n");
            } else {
                text.append(DotenvLine.of(name, value));
                if (!DotenvLine.isPortable(value)) unclear.add(name);
            }
        });
        // As comments, so that no program takes a mask for the value. They come last, because an unquoted $(...) joins
        // the lines.
        masked.forEach(name -> text.append("# " + name + "=" + MaskedSecrets.MASK + "\n"));
        // Control characters stay, because the shell needs the exact values.
        context.terminal().out().print(text);
        context.terminal().out().flush();
        if (!unclear.isEmpty())
            context.terminal()
                    .say("attune: " + String.join(", ", unclear) + ": not every reader of .env files understands the"
                            + " quotes and backslashes in this value. Use --format shell or json if yours does not.");
    }
}
