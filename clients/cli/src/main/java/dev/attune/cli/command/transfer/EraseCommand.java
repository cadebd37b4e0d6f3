package dev.attune.cli.command.transfer;

import dev.attune.api.ApiValues;
import dev.attune.api.catalog.ErasureSummary;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.SafeText;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The commands {@code attune application erase} and {@code attune environment erase}. */
final class EraseCommand extends CatalogCommands.NamedCommand {
    @Option(names = "--dry-run", description = "Only show what would be erased, and what stays.")
    boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation. Required without a terminal.")
    boolean yes;

    EraseCommand(boolean isApplication) {
        super(isApplication);
    }

    @Override
    public Integer call() throws IOException {
        ApiPath path = name().path().resolve("erasure");
        if (dryRun || !yes) {
            ApiResponse<ErasureSummary> preview = context.client().get(path, ErasureSummary.class);
            String text = "would erase " + count(preview.body()) + describeEffects(preview.body());
            if (dryRun) {
                context.answer(preview, any -> text);
                return 0;
            }
            context.terminal().say(text);
            if (!context.terminal().interactive())
                throw new IllegalArgumentException("nothing was erased (expected: --yes)");
            if (!context.terminal().confirm("Erase " + name() + " permanently?")) {
                context.terminal().say("Nothing was changed.");
                return 1;
            }
        }
        context.answer(
                context.client().call(ApiRequest.of("POST", path), ErasureSummary.class),
                done -> "erased " + count(done) + (yes ? describeEffects(done) : ""));
        return 0;
    }

    private static String count(ErasureSummary summary) {
        return summary.name() + " (files: " + summary.files() + ", releases: " + summary.releases()
                + ", change requests: " + summary.changes() + ", rollouts: " + summary.rollouts() + ")";
    }

    private static String describeEffects(ErasureSummary summary) {
        return list("It is removed from these rules of the environment:", summary.rules())
                + list("These grants are removed:", ApiValues.orEmpty(summary.removedGrants()))
                + list(
                        "These still cover the name, so a process that still runs with one gets the files of a successor:",
                        summary.grantHolders())
                + list("These files keep values that they refer to:", summary.referrers())
                + "\nBackups and audit records stay. Earlier revisions keep the data until: attune cluster compact";
    }

    private static String list(String heading, List<String> items) {
        return items.isEmpty()
                ? ""
                : items.stream().map(SafeText::line).collect(Collectors.joining("\n  ", "\n" + heading + "\n  ", ""));
    }
}
