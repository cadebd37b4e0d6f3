package dev.attune.cli.command.files;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.files.PublishResponse;
import dev.attune.api.instances.OutcomeResponse;
import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.KeyStatusReport;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns of what may be wrong with a release that was made: placeholders without a value, and instances that reject it.
 */
final class ReleaseWarnings {

    private ReleaseWarnings() {}

    /**
     * Prints the warnings.
     *
     * @return the exit code: 1 when every instance rejected it
     */
    static int of(CommandContext context, ApiClient client, Coordinate file, PublishResponse release)
            throws InterruptedException {
        for (var each : orEmpty(release.tuned()))
            context.terminal()
                    .say("attune: " + each.key() + " stays at "
                            + each.tuned() + ", as tuned by policy "
                            + each.policy() + ". To return to "
                            + each.declared() + ", use attune set.");
        List<String> open = new ArrayList<>();
        orEmpty(release.unresolved()).forEach(name -> open.add("${" + name + "}"));
        if (!open.isEmpty())
            context.terminal()
                    .say("attune: no file defines " + String.join(", ", open)
                            + ". Define it in the application, or add a default, as in ${name:default}.");
        return release.created()
                ? rejections(context, client, file, release.info().release())
                : 0;
    }

    private static int rejections(CommandContext context, ApiClient client, Coordinate file, long release)
            throws InterruptedException {
        KeyStatusReport report = new KeyStatusReport(client);
        OutcomeResponse outcome = report.awaitOutcome(file, release);
        int rejected = outcome.rejected();
        int all = outcome.instances();
        List<String> effects = describeKeys(outcome, client.delivery());
        // The lines for the keys count the instances of this file, but the write may also reach overlays and importers.
        if (!effects.isEmpty() && client.countVotes() > all)
            client.delivery()
                    .filter(total -> !effects.contains(total))
                    .ifPresent(total -> context.terminal().say("with overlays and importers, " + total));
        effects.forEach(context.terminal()::say);
        // For example, only importers read the file. No instance reads a policy.
        if (effects.isEmpty() && !file.file().endsWith(".policy"))
            client.describeDelivery().ifPresent(context.terminal()::say);
        report.describeImporters(file, outcome).forEach(context.terminal()::say);
        if (rejected == 0) return 0;
        boolean failed =
                outcome.keys().stream().anyMatch(each -> each.effect().equals(KeyStatus.Effect.FAILED.label()));
        String what = failed
                ? "rejected or failed to apply release " + release
                : "rejected release " + release + " and keep the one they had";
        context.terminal()
                .say("attune: " + rejected + " of " + all + " instances " + what + ": "
                        + String.join("; ", outcome.reasons()));
        String address = FileAddress.show(file);
        context.terminal()
                .say(
                        "attune: release " + release
                                + " is still published. New and restarted instances load it, and fail to start if it is invalid.");
        context.terminal()
                .say("attune: to undo it, find the last good release with 'attune history " + address
                        + "' and run 'attune rollback " + address + " RELEASE'.");
        return rejected == all ? 1 : 0;
    }

    /** Returns one line for each effect, with the keys that have it. Returns nothing if no instance is connected. */
    private static List<String> describeKeys(OutcomeResponse outcome, Optional<String> delivery) {
        int all = outcome.instances();
        List<String> lines = new ArrayList<>(KeyStatusReport.describeEffects(outcome));

        int unknown = outcome.keysUnknown();
        Optional<String> unconfirmed = delivery.filter(each -> each.endsWith(ProtectedWrites.UNCONFIRMED));
        unconfirmed.ifPresent(lines::add);
        // Observers count as unknown, but not as instances.
        if (unknown > 0 && unconfirmed.isEmpty())
            lines.add("effect unknown on " + unknown + (unknown > all ? "" : " of " + all)
                    + " instances: no key statuses");
        int open = all - outcome.applied() - outcome.rejected();
        // Instances report only their newest release, so after a later write, only the response knows about this one.
        if (open > 0 && unconfirmed.isEmpty())
            lines.add(delivery.filter(any -> open == all)
                    .orElse("no report yet from " + open + " of " + all + " instances; see attune instances"));
        return lines;
    }
}
