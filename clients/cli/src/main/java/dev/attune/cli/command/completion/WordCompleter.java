package dev.attune.cli.command.completion;

import dev.attune.api.files.ApplicationList;
import dev.attune.api.files.EnvironmentList;
import dev.attune.api.files.FileList;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ConnectionSettings;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Completes the last word of a command line. The label of a parameter, such as {@code ENV/APP}, says which names it takes. */
final class WordCompleter {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    // Shells insert a completion without quoting it.
    private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9._:/-]+");

    private final CommandContext context;
    private final Map<String, String> options = new HashMap<>();

    WordCompleter(CommandContext context) {
        this.context = context;
    }

    List<String> complete(CommandSpec root, String line) throws IOException {
        String[] words = line.stripLeading().split("\\s+", -1);
        String typed = words[words.length - 1];
        CommandSpec command = root;
        OptionSpec awaitsValue = null;
        int position = 0;
        for (int i = 1; i < words.length - 1; i++) {
            String[] parts = words[i].split("=", 2);
            OptionSpec option = command.optionsMap().get(parts[0]);
            CommandLine below = command.subcommands().get(words[i]);
            if (awaitsValue != null) {
                options.put(awaitsValue.longestName(), words[i]);
                awaitsValue = null;
            } else if (option != null && parts.length == 2) options.put(option.longestName(), parts[1]);
            else if (option != null) awaitsValue = option.arity().min() > 0 ? option : null;
            else if (below != null) command = below.getCommandSpec();
            else position++;
        }
        Stream<String> candidates =
                awaitsValue != null ? listValues(awaitsValue, typed) : listWords(command, position, typed);
        return candidates
                .filter(each -> each.startsWith(typed))
                .filter(SAFE.asMatchPredicate())
                .distinct()
                .sorted()
                .toList();
    }

    private Stream<String> listWords(CommandSpec command, int position, String typed) throws IOException {
        if (typed.startsWith("-"))
            return command.options().stream()
                    .filter(each -> !each.hidden())
                    .flatMap(each -> Stream.of(each.names()))
                    .filter(name -> name.startsWith("--"));
        if (!command.subcommands().isEmpty())
            return command.subcommands().values().stream()
                    .map(CommandLine::getCommandSpec)
                    .filter(each -> !each.usageMessage().hidden())
                    .map(CommandSpec::name);
        for (var each : command.positionalParameters())
            if (each.index().contains(position)) return listValues(each, typed);
        return Stream.empty();
    }

    private Stream<String> listValues(ArgSpec parameter, String typed) throws IOException {
        if (parameter.completionCandidates() != null)
            return StreamSupport.stream(parameter.completionCandidates().spliterator(), false);
        ConnectionSettings settings = new ConnectionSettings(context.environment(), context.workingDirectory());
        String label = parameter.paramLabel();
        if (label.equals("CONTEXT")) return settings.contexts().list().stream();
        if (!label.startsWith("ENV")) return Stream.empty();
        String endpoints = options.get("--endpoints");
        Duration timeout = options.containsKey("--timeout")
                ? Duration.ofSeconds(Long.parseLong(options.get("--timeout")))
                : TIMEOUT;
        return listNames(
                new ApiClient(settings.selectContext(options.get("--context"), endpoints)
                        .resolve(endpoints, path("--token-file"), path("--ca"), timeout)),
                label,
                typed.split("/", -1));
    }

    private static Stream<String> listNames(ApiClient client, String label, String[] parts) {
        if (parts.length == 1)
            return client.get(ApiPath.of("envs"), EnvironmentList.class).body().environments().stream()
                    .map(name -> label.startsWith("ENV/") ? name + "/" : name);
        ApiPath applications = ApiPath.environment(parts[0]).resolve("apps");
        if (parts.length == 2 && label.contains("APP")) {
            boolean continues = label.matches("ENV/APP(\\[/OVERLAY])?/.*");
            return client.get(applications, ApplicationList.class).body().applications().stream()
                    .map(name -> parts[0] + "/" + name + (continues ? "/" : ""));
        }
        if (!label.contains("FILE")) return Stream.empty();
        return client.get(applications.resolve(parts[1], "files"), FileList.class).body().files().stream()
                .map(each -> FileAddress.show(new Coordinate(
                        parts[0],
                        parts[1],
                        each.location().cluster(),
                        each.location().file())));
    }

    private @Nullable Path path(String option) {
        String value = options.get(option);
        if (value == null) return null;
        return value.startsWith("~/")
                ? Path.of(context.environment().getOrDefault("HOME", "."), value.substring(2))
                : context.workingDirectory().resolve(value);
    }
}
