package dev.attune.cli.command.tuning;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.tuning.KillSwitchList;
import dev.attune.api.tuning.OverrideEntry;
import dev.attune.api.tuning.OverrideInfo;
import dev.attune.api.tuning.PinList;
import dev.attune.api.tuning.PinResponse;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.Durations;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that stop automatic tuning: pins, pauses and kill switches. */
final class TuneControlCommands {
    private TuneControlCommands() {}

    /** The duration and the reason of an override. */
    static final class OverrideOptions {
        @Option(
                names = "--for",
                paramLabel = "TIME",
                description = "How long this override lasts, for example 2h (default: until somebody ends it).")
        @Nullable String length;

        @Option(
                names = {"-m", "--message"},
                paramLabel = "TEXT",
                description = "The reason, shown in the history.")
        String why = "";

        ApiPath addTo(ApiPath path) {
            return path.query("seconds", length == null ? null : Durations.seconds("--for", length))
                    .queryUnlessEmpty("message", why);
        }
    }

    private static String words(OverrideInfo hold) {
        String until = hold.until();
        return "by " + hold.by() + (until == null ? " until somebody ends it" : " until " + TimeFormatter.show(until));
    }

    private static String holds(CommandContext context, List<OverrideEntry> overrides, String heading) {
        Table table = Table.of(heading, "BY", "SINCE", "UNTIL", "REASON");
        for (var each : overrides)
            table.row(
                    each.at(),
                    each.info().by(),
                    TimeFormatter.show(each.info().since()),
                    TimeFormatter.show(orEmpty(each.info().until())),
                    each.info().why());
        return context.show(table);
    }

    @Command(description = "Pin a key so that tuning policies cannot change it.")
    static final class Pin extends BaseCommand {
        @CommandLine.Mixin
        TuneCommands.ApplicationArgument which = new TuneCommands.ApplicationArgument();

        @Parameters(
                index = "1",
                paramLabel = "KEY[=VALUE]",
                description = "The key, and optionally a value to set first.")
        String key = "";

        @CommandLine.Mixin
        OverrideOptions terms = new OverrideOptions();

        @Option(names = "--file", paramLabel = "FILE", description = "The key's file (default: application.yaml).")
        @Nullable String file;

        @Option(names = "--overlay", paramLabel = "NAME", description = "The overlay of the file (default: default).")
        @Nullable String cluster;

        @Override
        public Integer call() {
            int sign = key.indexOf('=');

            String name = sign < 0 ? key : key.substring(0, sign);
            ApiPath path = terms.addTo(which.path()
                    .resolve("pins", name)
                    .query("value", sign < 0 ? null : key.substring(sign + 1))
                    .query("file", file)
                    .query("cluster", cluster));
            var response = context.client().call(ApiRequest.of("PUT", path), PinResponse.class);
            context.answer(
                    response,
                    done -> name + " is pinned " + words(done.info())
                            + (done.release() != null ? ", release " + done.release() : ""));
            return 0;
        }
    }

    @Command(description = "Unpin a key so that tuning policies can change it again.")
    static final class Unpin extends BaseCommand {
        @CommandLine.Mixin
        TuneCommands.ApplicationArgument which = new TuneCommands.ApplicationArgument();

        @Parameters(index = "1", paramLabel = "KEY", description = "The key.")
        String key = "";

        @Override
        public Integer call() {
            context.client().call(ApiRequest.of("DELETE", which.path().resolve("pins", key)));
            context.answer(CliJson.object().put("unpinned", key), () -> key + " is no longer pinned");
            return 0;
        }
    }

    @Command(description = "List pinned keys, which tuning policies cannot change.")
    static final class Pins extends BaseCommand {
        @CommandLine.Mixin
        TuneCommands.ApplicationArgument which = new TuneCommands.ApplicationArgument();

        @Override
        public Integer call() {
            var response = context.client().get(which.path().resolve("pins"), PinList.class);
            context.answer(response, all -> holds(context, all.pins(), "KEY"));
            return 0;
        }
    }

    @Command(description = "Pause a policy. Its key keeps its value.")
    static final class Pause extends BaseCommand {
        @CommandLine.Mixin
        TuneCommands.PolicyArgument which = new TuneCommands.PolicyArgument();

        @CommandLine.Mixin
        OverrideOptions terms = new OverrideOptions();

        @Override
        public Integer call() {
            var response = context.client()
                    .call(ApiRequest.of("POST", terms.addTo(which.path().resolve("pause"))), OverrideInfo.class);
            context.answer(response, done -> "paused " + which.address + ", " + words(done));
            return 0;
        }
    }

    @Command(description = "Resume a tuning policy that was paused, or stopped after failed changes.")
    static final class Resume extends BaseCommand {
        @CommandLine.Mixin
        TuneCommands.PolicyArgument which = new TuneCommands.PolicyArgument();

        @Override
        public Integer call() {
            context.client().call(ApiRequest.of("POST", which.path().resolve("resume")));
            context.answer(CliJson.object().put("resumed", which.address), () -> "resumed " + which.address);
            return 0;
        }
    }

    static CommandLine killSwitch() {
        CommandLine group = CommandGroup.create("kill-switch", "Switch automatic tuning off and on.");
        group.addSubcommand("show", new Show());
        group.addSubcommand("set", new SetSwitch());
        group.addSubcommand("clear", new ClearSwitch());
        return group;
    }

    /** The scope of a kill switch. */
    static final class KillSwitchScope {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "ENV[/APP]",
                description = "Only in this environment or application (default: everywhere).")
        @Nullable String address;

        ApiPath path() {
            if (address == null) return ApiPath.of("tune", "kill-switch");
            String[] parts = address.split("/", -1);
            if (parts.length == 1) return ApiPath.environment(parts[0]).resolve("tune", "kill-switch");
            if (parts.length == 2)
                return TuneCommands.application(parts[0], parts[1]).resolve("kill-switch");
            throw new IllegalArgumentException("place: " + address + " (expected: env or env/app)");
        }

        String words() {
            return address == null ? "the whole cluster" : address;
        }
    }

    @Command(description = "Show where automatic tuning is switched off.")
    static final class Show extends BaseCommand {
        @Override
        public Integer call() {
            var response = context.client().get(ApiPath.of("tune", "kill-switch"), KillSwitchList.class);
            context.answer(
                    response,
                    all -> all.off().isEmpty()
                            ? "automatic tuning is on everywhere"
                            : holds(context, all.off(), "OFF IN"));
            return 0;
        }
    }

    @Command(
            description = {
                "Switch automatic tuning off.",
                "Tuned keys return to their declared values, but flags stay off."
            })
    static final class SetSwitch extends BaseCommand {
        @CommandLine.Mixin
        KillSwitchScope scope = new KillSwitchScope();

        @CommandLine.Mixin
        OverrideOptions terms = new OverrideOptions();

        @Override
        public Integer call() {
            var response = context.client().call(ApiRequest.of("PUT", terms.addTo(scope.path())), OverrideInfo.class);
            context.answer(response, done -> "automatic tuning is off in " + scope.words() + ", " + words(done));
            return 0;
        }
    }

    @Command(description = "Switch automatic tuning on again.")
    static final class ClearSwitch extends BaseCommand {
        @CommandLine.Mixin
        KillSwitchScope scope = new KillSwitchScope();

        @Override
        public Integer call() {
            context.client().call(ApiRequest.of("DELETE", scope.path()));
            context.answer(
                    CliJson.object().put("on", scope.words()),
                    () -> "automatic tuning is on again in " + scope.words());
            return 0;
        }
    }
}
