package dev.attune.cli.command.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.output.KeyEffectText;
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
    /** How long connected instances have to answer. */
    private static final long PATIENCE_MILLIS = 2_000;

    private static final long PAUSE_MILLIS = 100;

    private ReleaseWarnings() {}

    /**
     * Prints the warnings.
     *
     * @param release the answer to the release
     * @return the exit code: 1 when every instance rejected it
     */
    static int of(CommandContext context, Coordinate file, JsonNode release) throws InterruptedException {
        for (JsonNode each : release.path("tuned"))
            context.terminal()
                    .say("attune: " + each.path("key").asText() + " stays at "
                            + each.path("tuned").asText() + ", as tuned by policy "
                            + each.path("policy").asText() + ". To return to "
                            + each.path("declared").asText() + ", use attune set.");
        List<String> open = new ArrayList<>();
        release.path("unresolved").forEach(name -> open.add("${" + name.asText() + "}"));
        if (!open.isEmpty())
            context.terminal()
                    .say("attune: no file defines " + String.join(", ", open)
                            + ". The program has to, or give it a default, as in ${name:default}.");
        return release.path("created").asBoolean() ? rejections(context, file, FileApi.release(release)) : 0;
    }

    private static int rejections(CommandContext context, Coordinate file, long release) throws InterruptedException {
        JsonNode outcome = decided(context.client(), file, release);
        int rejected = outcome.path("rejected").asInt();
        int all = outcome.path("instances").asInt();
        describeKeys(outcome).forEach(context.terminal()::say);
        if (rejected == 0) return 0;
        List<String> reasons = new ArrayList<>();
        outcome.path("reasons").forEach(each -> reasons.add(each.asText()));
        boolean failed = outcome.path("keys").findValuesAsText("effect").contains(KeyStatus.Effect.FAILED.label());
        String what = failed
                ? "rejected or failed to apply release " + release
                : "rejected release " + release + " and keep the one they had";
        context.terminal()
                .say("attune: " + rejected + " of " + all + " instances " + what + ": " + String.join("; ", reasons));
        return rejected == all ? 1 : 0;
    }

    /** Returns one line for each effect, with the keys that have it. Returns nothing if no instance is connected. */
    static List<String> describeKeys(JsonNode outcome) {
        int all = outcome.path("instances").asInt();
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (JsonNode each : outcome.path("keys")) {
            String heading = KeyEffectText.describe(each.path("effect").asText()) + " on "
                    + each.path("instances").asInt() + " of " + all + " instances";
            groups.computeIfAbsent(heading, none -> new ArrayList<>()).add(KeyEffectText.keyWithDetail(each));
        }
        List<String> lines = new ArrayList<>();
        groups.forEach((heading, keys) -> lines.add(heading + ": " + KeyEffectText.join(keys)));
        int unknown = outcome.path("keysUnknown").asInt();
        if (unknown > 0) lines.add("effect unknown on " + unknown + " instances that do not report key statuses");
        int open =
                all - outcome.path("applied").asInt() - outcome.path("rejected").asInt();
        if (open > 0) lines.add("no report yet from " + open + " of " + all + " instances; see attune instances");
        return lines;
    }

    /** What the instances made of it, once all have decided or the time is over. */
    private static JsonNode decided(ApiClient client, Coordinate file, long release) throws InterruptedException {
        String path = FileAddress.path(file, "/outcome") + "&release=" + release;
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
        try {
            while (true) {
                JsonNode outcome = client.get(path);
                int open = outcome.path("instances").asInt()
                        - outcome.path("applied").asInt()
                        - outcome.path("rejected").asInt();
                if (open <= 0 || System.nanoTime() - end >= 0) return outcome;
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (AttuneException e) {
            // The release is made; an older node, or a token that may not read, leaves it at that.
            return MissingNode.getInstance();
        }
    }
}
