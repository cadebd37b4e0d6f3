package dev.attune.cli.command.support;

import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * Runs a command, and points out misspelled names in its arguments: it suggests a name when nothing is found, and reports an environment or
 * application that a write has created. It recognizes addresses by the labels of their parameters, such as {@code ENV/APP}.
 */
public final class NameAdvisor implements IExecutionStrategy {
    /** A release can name thousands of files, and each name takes requests. */
    private static final int ADDRESSES_MAX = 10;

    private final CommandContext context;

    public NameAdvisor(CommandContext context) {
        this.context = context;
    }

    @Override
    public int execute(ParseResult parsed) {
        ParseResult command = parsed;
        while (command.hasSubcommand()) command = command.subcommand();
        List<List<String>> addresses = readAddresses(command);
        boolean creates = command.commandSpec().userObject() instanceof CreatesNames
                && !command.isUsageHelpRequested()
                && !context.json();
        List<List<String>> missing = creates ? findMissingNames(addresses) : List.of();
        int exit;
        try {
            exit = new RunLast().execute(parsed);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof AttuneException failure) || failure.code() != ErrorCode.NOT_FOUND) throw e;
            String message = String.valueOf(failure.getMessage()).replaceFirst("\\.?$", ". ");
            if (message.contains("Did you mean")) throw e;
            String suggestion = suggest(addresses).orElseThrow(() -> e);
            throw new ExecutionException(
                    e.getCommandLine(), message, new AttuneException(failure.code(), message + suggestion, failure));
        }
        if (!missing.isEmpty()) reportCreated(missing);
        else if (context.hasFoundNothing()) explainEmptyResult(command, addresses);
        return exit;
    }

    /** Fails if the result is empty because its environment does not exist. */
    private void explainEmptyResult(ParseResult command, List<List<String>> addresses) {
        Optional<String> suggestion = suggest(addresses);
        boolean mayBeNew = command.commandSpec().userObject() instanceof CreatesNames
                || command.commandSpec().userObject() instanceof StartsApplication
                || context.options().acceptedWarnings.contains(WarningCode.UNKNOWN_ENVIRONMENT.word());
        Optional<String> unknown = mayBeNew ? Optional.empty() : findUnknownEnvironment(addresses);
        if (unknown.isEmpty()) {
            suggestion.ifPresent(context.terminal()::say);
            return;
        }
        String message = "There is no environment " + unknown.get() + "."
                + suggestion.map(text -> " " + text).orElse("");
        throw new ExecutionException(
                command.commandSpec().commandLine(), message, new AttuneException(ErrorCode.NOT_FOUND, message));
    }

    private Optional<String> findUnknownEnvironment(List<List<String>> addresses) {
        if (addresses.isEmpty()) return Optional.empty();
        try {
            ApiClient client = context.client().withoutRetries();
            return addresses.stream()
                    .filter(address -> !exists(client, address.subList(0, 1)))
                    .map(address -> address.get(0))
                    .findFirst();
        } catch (AttuneException | IllegalArgumentException e) {
            // The caller may have permissions for only a part of the environment.
            return Optional.empty();
        }
    }

    private Optional<String> suggest(List<List<String>> addresses) {
        for (List<String> address : addresses) {
            Optional<String> meant = new NameSuggester(context).suggest(address);
            if (meant.isPresent()) return Optional.of("Did you mean " + meant.get() + "?");
        }
        return Optional.empty();
    }

    /** Returns the environments that do not exist, and the missing applications of those that do. */
    private List<List<String>> findMissingNames(List<List<String>> addresses) {
        try {
            ApiClient client = context.client().withoutRetries();
            return addresses.stream()
                    .map(address -> address.subList(0, Math.min(address.size(), 2)))
                    .distinct()
                    .filter(name -> !exists(client, name))
                    .map(name -> name.size() == 1 || exists(client, name.subList(0, 1)) ? name : name.subList(0, 1))
                    .distinct()
                    .toList();
        } catch (AttuneException | IllegalArgumentException e) {
            // The command reports the failure, if it meets it too.
            return List.of();
        }
    }

    private void reportCreated(List<List<String>> missing) {
        try {
            ApiClient client = context.client().withoutRetries();
            var suggester = new NameSuggester(context);
            for (List<String> name : missing)
                if (exists(client, name))
                    context.terminal()
                            .say("created " + (name.size() == 1 ? "environment " : "application ")
                                    + String.join("/", name)
                                    + suggester
                                            .findSimilar(name)
                                            .map(other -> " (did you mean " + other + "?)")
                                            .orElse(""));
                else
                    suggester
                            .findSimilar(name)
                            .ifPresent(other -> context.terminal()
                                    .say(String.join("/", name) + " does not exist yet (did you mean " + other + "?)"));
        } catch (AttuneException e) {
            // The write has succeeded, and must not fail because of a note.
        }
    }

    private static boolean exists(ApiClient client, List<String> name) {
        try {
            client.get(
                    name.size() == 1
                            ? ApiPath.environment(name.get(0))
                            : ApiPath.application(name.get(0), name.get(1)));
            return true;
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.NOT_FOUND) return false;
            throw e;
        }
    }

    /** Returns the files in options such as {@code --put APP/FILE=LOCAL}, and then the addresses in parameters. */
    private static List<List<String>> readAddresses(ParseResult command) {
        List<List<String>> addresses = new ArrayList<>();
        String first = command.matchedPositionals().stream()
                .flatMap(each -> each.stringValues().stream())
                .findFirst()
                .orElse("");
        for (ArgSpec option : command.matchedOptionsSet())
            if (option.paramLabel().startsWith("APP[/OVERLAY]/FILE"))
                for (String value : option.stringValues())
                    addresses.add(parse(first + "/" + value.split("[=:]", 2)[0], option.paramLabel(), command));
        for (ArgSpec parameter : command.matchedArgs())
            if ((parameter.paramLabel().startsWith("ENV")
                            && !parameter.paramLabel().contains(":"))
                    || parameter.paramLabel().equals("TARGET"))
                for (String value : parameter.stringValues())
                    addresses.add(parse(value, parameter.paramLabel(), command));
        return addresses.stream()
                .filter(address -> !address.isEmpty())
                .distinct()
                .limit(ADDRESSES_MAX)
                .toList();
    }

    /** Returns no parts for an invalid address, which the command reports. */
    private static List<String> parse(String text, String label, ParseResult command) {
        List<String> parts =
                Stream.of(text.split("/", -1)).filter(part -> !part.isEmpty()).toList();
        if (parts.size() < 3 || !label.contains("FILE"))
            return parts.subList(0, Math.min(parts.size(), label.contains("APP") ? 2 : 1));
        try {
            Object overlay = command.matchedOptionValue("--overlay", null);
            return NameSuggester.split(FileAddress.parse(text, Objects.toString(overlay, null)));
        } catch (AttuneException | IllegalArgumentException e) {
            return List.of();
        }
    }
}
