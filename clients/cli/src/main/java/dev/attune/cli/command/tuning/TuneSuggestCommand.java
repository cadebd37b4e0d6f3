package dev.attune.cli.command.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.api.files.PublishResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.config.format.Documents;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code attune tune suggest}. */
@Command(
        description = {
            "Suggest tuning policies based on the live metrics.",
            "Prints a policy file with comments that describe the observed metrics. Saves the policies only if you pass --save."
        })
final class TuneSuggestCommand extends BaseCommand {
    private static final String USUAL_FILE = "application.yaml";
    private static final String MESSAGE = "attune tune suggest";
    private static final String POOL_PRESET = "connection-pool";

    /** Leaves room for other clients within the 100 connections that PostgreSQL allows by default. */
    private static final int USUAL_TOTAL = 80;

    @Mixin
    TuneCommands.ApplicationArgument which = new TuneCommands.ApplicationArgument();

    @Option(names = "--save", description = "Release each policy as NAME.policy. Adds the tuned key if it is missing.")
    boolean save;

    @Option(names = "--mode", paramLabel = "MODE", description = "recommend, approve or auto (default: recommend).")
    String mode = "recommend";

    @Option(
            names = "--total",
            paramLabel = "N",
            description =
                    "The maximum number of database connections across all instances (default: 80, or the present number if higher).")
    @Nullable Integer total;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "The file with the keys (default: application.yaml, .yml or .properties).")
    @Nullable String file;

    @Override
    public Integer call() {
        if (!List.of("recommend", "approve", "auto").contains(mode))
            throw new IllegalArgumentException("--mode: " + mode + " (expected: recommend, approve or auto)");
        String[] parts = which.parts();
        ApiClient client = context.client();
        LiveMetrics metrics = new LiveMetrics(client, parts[0], parts[1]);
        int instances = metrics.list().instances();
        if (instances == 0)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "No instance of " + which.address
                            + " is connected, so there are no metrics. Start the application and send it some load.");
        FileApi files = new FileApi(client);
        Coordinate target = findTarget(files, parts[0], parts[1]);
        Map<String, String> keys = Objects.requireNonNullElse(
                Documents.keys(
                        target.file(), Bytes.wrap(files.content(target, null).bytes())),
                Map.of());
        PresetAdvisor advisor = new PresetAdvisor(metrics::evaluate, keys);
        List<Proposal> policies = new ArrayList<>();
        for (PresetAdvisor.Suggestion each : advisor.suggestions()) {
            String key = advisor.findSpelling(each.target().key());
            boolean missing = !keys.containsKey(key);
            policies.add(new Proposal(
                    each.target().name(),
                    toYaml(each, key, target, instances),
                    missing ? key : null,
                    missing ? each.current() : null));
        }
        var result = new Result(instances, advisor.observations(), policies);
        context.answer(CliJson.tree(result), () -> toText(result, target));
        if (save) policies.forEach(policy -> release(client, target, policy));
        return 0;
    }

    private record Result(int instances, List<String> observations, List<Proposal> policies) {}

    /** A suggested policy. It has a key and the value in use if the file lacks that key. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Proposal(
            String name,
            String yaml,
            @Nullable String missingKey,
            @Nullable Integer current) {}

    private Coordinate findTarget(FileApi files, String environment, String application) {
        String name = file;
        if (name == null) {
            List<String> present =
                    files.list(environment, application, Coordinate.DEFAULT_CLUSTER).body().files().stream()
                            .map(entry -> entry.location().file())
                            .toList();
            name = Stream.of(USUAL_FILE, "application.yml", "application.properties")
                    .filter(present::contains)
                    .findFirst()
                    .orElseThrow(() -> new AttuneException(
                            ErrorCode.NOT_FOUND,
                            which.address + " has no " + USUAL_FILE + ". Release one, or name the file with --file."));
        }
        return new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, name);
    }

    private String toYaml(PresetAdvisor.Suggestion suggestion, String key, Coordinate target, int instances) {
        PresetAdvisor.Target policy = suggestion.target();
        List<String> fields = new ArrayList<>(List.of(
                "preset: " + policy.preset(),
                "mode: " + mode,
                "envelope: [" + suggestion.low() + ", " + suggestion.high() + "]"));
        if (!key.equals(policy.key())) fields.add("key: " + key);
        if (!policy.parameter().isEmpty()) fields.add(policy.parameter());
        if (policy.preset().equals(POOL_PRESET))
            fields.add("total: "
                    + Objects.requireNonNullElse(total, Math.max(USUAL_TOTAL, instances * suggestion.current())));
        if (!target.file().equals(USUAL_FILE)) fields.add("file: " + quoteName(target.file()));
        return "kind: TuningPolicy\nmetadata: {name: " + policy.name() + ", app: " + quoteName(target.application())
                + "}\nspec: {" + String.join(", ", fields) + "}\n";
    }

    private static String quoteName(String name) {
        return name.matches("\\w[\\w.-]*") ? name : "'" + name + "'";
    }

    private String toText(Result result, Coordinate target) {
        int instances = result.instances();
        StringBuilder text = new StringBuilder(
                "# " + which.address + " has " + instances + (instances == 1 ? " instance.\n" : " instances.\n"));
        result.observations().forEach(each -> text.append("# ").append(each).append('\n'));
        if (result.observations().isEmpty())
            text.append(
                    "# No pool, web server, executor or cache has reported for 30 seconds. See attune metrics list.\n");
        List<String> documents = new ArrayList<>();
        for (var policy : result.policies()) {
            documents.add(policy.yaml());
            if (policy.missingKey() != null && !save)
                text.append("# First run: attune set ")
                        .append(FileAddress.show(target))
                        .append(' ')
                        .append(policy.missingKey())
                        .append(' ')
                        .append(policy.current())
                        .append('\n');
        }
        if (!documents.isEmpty())
            text.append(
                    "# Check that every value in an envelope is safe, and that your database allows a pool's total.\n");
        return text + String.join("---\n", documents);
    }

    private void release(ApiClient client, Coordinate target, Proposal policy) {
        Coordinate saved =
                new Coordinate(target.environment(), target.application(), target.cluster(), policy.name() + ".policy");
        FileApi files = new FileApi(client);
        if (files.list(saved.environment(), saved.application(), saved.cluster()).body().files().stream()
                .map(entry -> entry.location().file())
                .toList()
                .contains(saved.file())) {
            context.terminal().say(FileAddress.show(saved) + " exists and was not changed");
            return;
        }
        if (policy.missingKey() != null) {
            String key = policy.missingKey();
            String value = String.valueOf(policy.current());
            client.call(ApiRequest.raw(
                    "PUT",
                    ApiPath.file(target).resolve("keys", key).query("message", MESSAGE),
                    value.getBytes(StandardCharsets.UTF_8)));
            context.terminal()
                    .say("set " + key + " to " + value + " in " + FileAddress.show(target)
                            + "; if a pipeline deploys this file, add the key there too");
        }
        byte[] text = policy.yaml().getBytes(StandardCharsets.UTF_8);
        ApiResponse<PublishResponse> release = files.put(saved, text, MESSAGE, 0L);
        context.terminal()
                .say("released " + FileAddress.show(saved) + " as release "
                        + release.body().info().release());
        PolicyPreview.print(context, saved, text);
    }
}
