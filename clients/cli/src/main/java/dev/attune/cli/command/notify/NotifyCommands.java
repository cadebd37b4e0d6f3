package dev.attune.cli.command.notify;

import dev.attune.api.notify.ChannelListResponse;
import dev.attune.api.notify.ChannelRequest;
import dev.attune.api.notify.ChannelResponse;
import dev.attune.api.notify.DeliveryListResponse;
import dev.attune.api.notify.DeliveryResponse;
import dev.attune.api.notify.Destinations;
import dev.attune.api.notify.SavedChannelResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code attune notify}. */
public final class NotifyCommands {
    private static final ApiPath DESTINATIONS = ApiPath.of("notifications", "destinations");

    private NotifyCommands() {}

    public static CommandLine create() {
        CommandLine notify = CommandGroup.create("notify", "Send notifications of releases, approvals and rollouts.");
        notify.addSubcommand("allow", new Allow());
        notify.addSubcommand("disallow", new Disallow());
        notify.addSubcommand("set", new SetChannel());
        notify.addSubcommand("list", new ListChannels());
        notify.addSubcommand("remove", new RemoveChannel());
        notify.addSubcommand("test", new TestChannel());
        notify.addSubcommand("log", new ShowLog());
        return notify;
    }

    /** Sends a request, and prints the response as JSON or as {@code text} renders it. */
    private static <T extends Record> T send(
            CommandContext context, ApiRequest request, Class<T> type, Function<T, String> text) {
        ApiResponse<T> response = context.client().call(request, type);
        context.answer(response, text);
        return response.body();
    }

    private static ApiPath environmentPath(String environment) {
        return ApiPath.environment(environment).resolve("notifications");
    }

    private static ApiPath channelPath(String address) {
        String[] parts = address.split("/", -1);
        if (parts.length != 2 || parts[0].isEmpty() || parts[1].isEmpty())
            throw new IllegalArgumentException(
                    "channel: " + address + " (expected: ENV/NAME, for example prod/team-chat)");
        return environmentPath(parts[0]).resolve("channels", parts[1]);
    }

    private static String render(Destinations response) {
        List<String> origins = response.destinations();
        return origins == null || origins.isEmpty()
                ? "no destination is permitted, so nothing is sent"
                : String.join("\n", origins);
    }

    @Command(description = "Add destinations to the notification allowlist, and print it.")
    static final class Allow extends BaseCommand {
        @Parameters(
                paramLabel = "ORIGIN",
                arity = "0..*",
                description = "For example https://hooks.slack.com or https://*.example.com.")
        List<String> origins = List.of();

        @Override
        public Integer call() {
            ApiRequest request = origins.isEmpty()
                    ? ApiRequest.get(DESTINATIONS)
                    : ApiRequest.json("POST", DESTINATIONS, new Destinations(origins));
            send(context, request, Destinations.class, NotifyCommands::render);
            return 0;
        }
    }

    @Command(description = "Remove a destination from the notification allowlist.")
    static final class Disallow extends BaseCommand {
        @Parameters(paramLabel = "ORIGIN", description = "An origin that 'attune notify allow' lists.")
        String origin = "";

        @Override
        public Integer call() {
            ApiRequest request = ApiRequest.of("DELETE", DESTINATIONS.query("destination", origin));
            send(context, request, Destinations.class, NotifyCommands::render);
            return 0;
        }
    }

    @Command(
            description = {
                "Create or update a notification channel.",
                "An update changes only the options that you specify. The URL and the signing key are secrets, so they are"
                        + " read from files."
            })
    static final class SetChannel extends BaseCommand {
        @Parameters(paramLabel = "ENV/NAME", description = "The channel, for example prod/team-chat.")
        String address = "";

        @Option(
                names = "--type",
                paramLabel = "TYPE",
                description = "webhook, slack, teams, dingtalk, feishu, wecom or spring-cloud-bus.")
        @Nullable String type;

        @Option(
                names = "--url-file",
                paramLabel = "FILE",
                description = "The file with the URL; - reads standard input.")
        @Nullable String urlFile;

        @Option(
                names = "--signing-key-file",
                paramLabel = "FILE",
                description = "The file with the signing key; - reads standard input.")
        @Nullable String keyFile;

        @Option(
                names = "--reset-signing-key",
                description = "Remove the signing key. A webhook channel gets a new key.")
        boolean resetKey;

        @Option(
                names = "--events",
                paramLabel = "EVENT",
                split = ",",
                description =
                        "release, canary, approval-waiting, change-approved, change-rejected, emergency-release, rules-relaxed, schedule-failed, rollout-ended, release-rejected, start-failed, instances-died,"
                                + " harm, rollout-waiting, tuning-alert or problem; '' for the default.")
        @Nullable List<String> events;

        @Option(
                names = "--apps",
                paramLabel = "APP",
                split = ",",
                description = "Only events of these applications; '' for all.")
        @Nullable List<String> applications;

        @Option(
                names = "--console-url",
                paramLabel = "URL",
                description = "The console's address for links; '' for none (default: this command's endpoint).")
        @Nullable String consoleUrl;

        @Override
        public Integer call() throws IOException {
            ApiPath path = channelPath(address);
            if (resetKey && keyFile != null)
                throw new IllegalArgumentException("--reset-signing-key and --signing-key-file cannot be combined");
            String url = readLine("--url-file", urlFile);
            String key = resetKey ? "" : readLine("--signing-key-file", keyFile);
            String links = chooseConsoleUrl();
            try {
                save(path, url, key, links);
            } catch (AttuneException e) {
                // Not every endpoint is valid in a link.
                if (e.code() != ErrorCode.INVALID_ARGUMENT || Objects.equals(links, consoleUrl)) throw e;
                save(path, url, key, null);
            }
            return 0;
        }

        private void save(ApiPath path, @Nullable String url, @Nullable String key, @Nullable String links) {
            ChannelRequest request =
                    new ChannelRequest(type, url, key, withoutBlanks(events), withoutBlanks(applications), links);
            send(
                    context,
                    ApiRequest.json("PUT", path, request),
                    SavedChannelResponse.class,
                    saved -> "saved " + address + ": " + saved.channel().type() + " at "
                            + saved.channel().destination()
                            + (saved.signingKey() == null
                                    ? ""
                                    : "\nsigning key, shown only once: " + saved.signingKey()));
        }

        /** Behind a proxy, the node does not know its public address. An existing channel keeps its links. */
        private @Nullable String chooseConsoleUrl() {
            if (consoleUrl != null || type == null) return consoleUrl;
            String[] parts = address.split("/", -1);
            ApiClient client = context.client();
            try {
                boolean exists = client
                        .get(environmentPath(parts[0]).resolve("channels"), ChannelListResponse.class)
                        .body()
                        .channels()
                        .stream()
                        .anyMatch(each -> each.name().equals(parts[1]));
                return exists ? null : client.base().toString();
            } catch (AttuneException e) {
                // The write explains this error.
                if (e.code() != ErrorCode.NOT_FOUND) throw e;
                return null;
            }
        }

        private @Nullable String readLine(String option, @Nullable String file) throws IOException {
            if (file == null) return null;
            if (file.contains("://"))
                throw new IllegalArgumentException(
                        option + ": a URL (expected: a file that contains it, or - for standard input)");
            String text = InputReader.readCredential(option, file, context);
            if (text.lines().count() != 1)
                throw new IllegalArgumentException(
                        option + ": " + text.lines().count() + " lines (expected: one line)");
            return text;
        }

        private static @Nullable List<String> withoutBlanks(@Nullable List<String> values) {
            return values == null
                    ? null
                    : values.stream().filter(value -> !value.isBlank()).toList();
        }
    }

    @Command(description = "List an environment's notification channels.")
    static final class ListChannels extends BaseCommand {
        @Parameters(paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Override
        public Integer call() {
            send(
                    context,
                    ApiRequest.get(environmentPath(environment).resolve("channels")),
                    ChannelListResponse.class,
                    response -> {
                        Table table = Table.of("NAME", "TYPE", "DESTINATION", "SIGNED", "APPS", "EVENTS");
                        for (ChannelResponse each : response.channels())
                            table.row(
                                    each.name(),
                                    each.type(),
                                    each.destination() + (each.permitted() ? "" : " (not permitted)"),
                                    each.signed() ? "yes" : "no",
                                    each.applications().isEmpty() ? "all" : String.join(",", each.applications()),
                                    String.join(",", each.events()));
                        return context.show(table);
                    });
            return 0;
        }
    }

    @Command(description = "Remove a notification channel and its pending deliveries.")
    static final class RemoveChannel extends BaseCommand {
        @Parameters(paramLabel = "ENV/NAME", description = "The channel.")
        String address = "";

        @Override
        public Integer call() {
            context.client().call(ApiRequest.of("DELETE", channelPath(address)));
            context.answer(CliJson.object().put("removed", address), () -> "removed " + address);
            return 0;
        }
    }

    @Command(description = "Send a test notification, and fail unless it is accepted.")
    static final class TestChannel extends BaseCommand {
        @Parameters(paramLabel = "ENV/NAME", description = "The channel.")
        String address = "";

        @Override
        public Integer call() {
            // The server has its own timeout for the receiver, and reports it as the result.
            ApiRequest request = ApiRequest.of("POST", channelPath(address).resolve("test")).stream();
            DeliveryResponse result = send(
                    context,
                    request,
                    DeliveryResponse.class,
                    each -> each.error().isEmpty() ? "delivered to " + each.destination() : "");
            if (!result.error().isEmpty())
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "not delivered to " + result.destination() + ": " + result.error());
            return 0;
        }
    }

    @Command(description = "List pending and recently completed notification deliveries.")
    static final class ShowLog extends BaseCommand {
        @Parameters(paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Override
        public Integer call() {
            send(
                    context,
                    ApiRequest.get(environmentPath(environment).resolve("deliveries")),
                    DeliveryListResponse.class,
                    response -> {
                        Table table = Table.of("TIME", "CHANNEL", "STATE", "ATTEMPTS", "EVENT", "ERROR");
                        for (DeliveryResponse each : response.deliveries())
                            table.row(
                                    TimeFormatter.show(each.time()),
                                    each.channel().isEmpty() ? each.destination() : each.channel(),
                                    each.state(),
                                    each.attempts(),
                                    each.summary(),
                                    each.error());
                        return context.show(table);
                    });
            return 0;
        }
    }
}
