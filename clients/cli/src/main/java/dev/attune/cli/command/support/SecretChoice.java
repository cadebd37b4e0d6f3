package dev.attune.cli.command.support;

import dev.attune.api.changes.RollbackPlan;
import dev.attune.cli.output.SafeText;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Asks what a rollback to a time does with the secrets that changed together with other keys. */
final class SecretChoice {
    private SecretChoice() {}

    /** Returns the query flag of the answer. In a dry run, or without a terminal or an answer, it names both options and returns nothing. */
    static Optional<String> ask(CommandContext context, List<RollbackPlan.Kept> undecided, boolean dryRun)
            throws IOException {
        context.terminal()
                .say(SafeText.line(
                        "These secrets changed together with other keys, and their earlier values may not work any more: "
                                + undecided.stream()
                                        .flatMap(each -> each.names().stream())
                                        .distinct()
                                        .collect(Collectors.joining(", "))));
        String answer = context.terminal().interactive() && !context.json() && !dryRun
                ? context.terminal()
                        .ask(
                                "Keep the current secrets and their user names, or restore all earlier ones? [keep/restore]")
                : "";
        return switch (answer.toLowerCase(Locale.ROOT)) {
            case "k", "keep" -> Optional.of("keepSecrets");
            case "r", "restore" -> Optional.of("secrets");
            default -> {
                context.terminal()
                        .say(
                                "Nothing was changed. Add --keep-secrets to keep them with their user names, or --secrets to restore all earlier secrets.");
                yield Optional.empty();
            }
        };
    }
}
