package dev.attune.cli.command.instances;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.instances.ImpactResponse;
import dev.attune.api.instances.UnusedKeyList;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.KeyEffectText;
import dev.attune.cli.output.Table;
import dev.attune.model.config.Coordinate;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that list connected instances, the impact of a change, and unused keys. */
public final class InstanceCommands {
    private InstanceCommands() {}

    private static ApiPath path(String address, String what) {
        String[] parts = address.split("/", -1);
        if (parts.length != 2) throw new IllegalArgumentException("application: " + address + " (expected: env/app)");
        return ApiPath.application(parts[0], parts[1]).resolve(what);
    }

    /** The {@code instances} command. */
    @Command(description = "List an application's running instances and their releases.")
    public static final class Instances extends BaseCommand {
        @Parameters(
                index = "0",
                paramLabel = "ENV/APP",
                description =
                        "The application, for example prod/orders. With --restart-required, ENV alone means all applications.")
        String address = "";

        @Option(names = "--restart-required", description = "Only instances that need a restart, and for which keys.")
        boolean restartRequired;

        @Override
        public Integer call() {
            if (restartRequired) return PendingRestarts.show(context, address);
            var response = InstancePager.readApplication(context, path(address, "instances"));
            if (response.body().instances().isEmpty()) context.markNothingFound();
            context.answer(response, answer -> {
                Table table = Table.of(
                        "INSTANCE",
                        "NODE",
                        "OVERLAY",
                        "SINCE",
                        "FILE",
                        "OFFERED",
                        "RUNNING",
                        "STATE",
                        "REASON",
                        "KEYS");
                for (var each : answer.instances())
                    for (var file : each.files())
                        table.row(
                                each.info().id(),
                                each.info().node(),
                                each.info().cluster(),
                                TimeFormatter.show(each.info().connected()),
                                file.file(),
                                Objects.toString(file.offered(), ""),
                                file.state().equals("applied")
                                        ? Long.toString(file.release())
                                        : Objects.toString(file.running(), "unknown"),
                                each.info().follower() ? "not reported" : file.state(),
                                orEmpty(file.reason()),
                                KeyEffectText.summarize(file));
                return context.show(table.omitIfAll("OVERLAY", Coordinate.DEFAULT_CLUSTER));
            });
            return 0;
        }
    }

    /** The {@code impact} command. */
    @Command(description = "List the running instances that a file's change would affect.")
    public static final class Impact extends BaseCommand {
        @Mixin
        FileArgument argument = new FileArgument();

        @Override
        public Integer call() {
            var response = context.client().get(ApiPath.file(argument.file()).resolve("blast"), ImpactResponse.class);
            context.answer(response, answer -> {
                Table table = Table.of("INSTANCE", "APPLICATION", "OVERLAY", "IP", "NODE");
                for (var each : answer.instances())
                    table.row(each.id(), each.application(), each.cluster(), each.ip(), each.node());
                return context.show(table);
            });
            return 0;
        }
    }

    /** The {@code unused} command. */
    @Command(description = "List keys that no running instance has read.")
    public static final class Unused extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV/APP", description = "The application, for example prod/orders.")
        String address = "";

        @Override
        public Integer call() {
            var response = context.client().get(path(address, "unused-keys"), UnusedKeyList.class);

            if (response.body().instances() == 0 && !response.body().keys().isEmpty())
                context.warnings()
                        .add(WarningCode.NOT_CHECKED.with(
                                "No running instance reports which keys it reads, so every key is listed."));
            context.answer(response, answer -> {
                Table table = Table.of("FILE", "OVERLAY", "KEY");
                for (var each : answer.keys()) table.row(each.file(), each.cluster(), each.key());
                return context.show(table) + answer.instances() + " running instances report which keys they read\n";
            });
            return 0;
        }
    }
}
