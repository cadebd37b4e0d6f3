package dev.attune.cli.command.files;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.files.PublishResponse;
import dev.attune.api.instances.OutcomeResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.output.KeyEffectText;
import dev.attune.cli.output.UnreachableNodeText;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Warns of what may be wrong with a release that was made: placeholders without a value, and instances that reject it.
 */
final class ReleaseWarnings {
    /** How long to wait for the reports of connected instances. */
    private static final long REPORT_TIMEOUT_MILLIS = 2_000;

    // After a vote, only the reports that are in flight are missing.
    private static final long AFTER_VOTE_MILLIS = 500;
    private static final long PAUSE_MILLIS = 100;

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
        OutcomeResponse outcome = decided(client, file, release);
        int rejected = outcome.rejected();
        int all = outcome.instances();
        List<String> effects = describeKeys(outcome);
        effects.forEach(context.terminal()::say);
        // For example, only importers read the file.
        if (effects.isEmpty()) client.describeDelivery().ifPresent(context.terminal()::say);
        UnreachableNodeText.describe(outcome.unreachable()).forEach(context.terminal()::say);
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
                .say("attune: to roll back, find the last good release with 'attune history " + address
                        + "' and run 'attune rollback " + address + " RELEASE'.");
        return rejected == all ? 1 : 0;
    }

    /** Returns one line for each effect, with the keys that have it. Returns nothing if no instance is connected. */
    static List<String> describeKeys(OutcomeResponse outcome) {
        int all = outcome.instances();
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (var each : outcome.keys()) {
            String heading =
                    KeyEffectText.describe(each.effect()) + " on " + each.instances() + " of " + all + " instances";
            groups.computeIfAbsent(heading, none -> new ArrayList<>()).add(KeyEffectText.keyWithDetail(each));
        }
        List<String> lines = new ArrayList<>();
        groups.forEach((heading, keys) -> lines.add(heading + ": " + KeyEffectText.join(keys)));

        int unknown = outcome.keysUnknown();
        if (unknown > 0) lines.add("effect unknown on " + unknown + " of " + all + " instances: no key statuses");
        int open = all - outcome.applied() - outcome.rejected();
        if (open > 0) lines.add("no report yet from " + open + " of " + all + " instances; see attune instances");
        return lines;
    }

    /** Polls the outcome of a release until all instances have applied or rejected it, or the timeout has passed. */
    private static OutcomeResponse decided(ApiClient client, Coordinate file, long release)
            throws InterruptedException {
        ApiPath path = ApiPath.file(file).resolve("outcome").query("release", release);
        long end = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(
                        client.delivery().isPresent() ? AFTER_VOTE_MILLIS : REPORT_TIMEOUT_MILLIS);
        try {
            while (true) {
                OutcomeResponse outcome =
                        client.get(path, OutcomeResponse.class).body();
                int open = outcome.instances() - outcome.applied() - outcome.rejected();
                if (open <= 0 || System.nanoTime() - end >= 0) return outcome;
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (AttuneException e) {
            // The release has succeeded. The node may be older, or the token may not read the outcome.
            return new OutcomeResponse(release, 0, 0, 0, List.of(), 0, List.of(), null, null);
        }
    }
}
