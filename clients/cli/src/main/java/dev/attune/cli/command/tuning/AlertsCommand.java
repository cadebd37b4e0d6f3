package dev.attune.cli.command.tuning;

import dev.attune.api.signals.AlertList;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.Table;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code attune metrics alerts}. */
@Command(description = "List the firing alerts from Alertmanager.")
final class AlertsCommand extends BaseCommand {
    @Mixin
    TuneCommands.ApplicationArgument which = new TuneCommands.ApplicationArgument();

    @Override
    public Integer call() {
        String[] parts = which.parts();
        var response =
                context.client().get(ApiPath.application(parts[0], parts[1]).resolve("alerts"), AlertList.class);
        if (response.body().alerts().isEmpty()) context.markNothingFound();
        context.answer(response, firing -> {
            Table table = Table.of("ALERT", "LAST REPORTED");
            for (var alert : firing.alerts())
                table.row(
                        alert.name(),
                        TimeFormatter.show(
                                Instant.ofEpochMilli(alert.receivedMillis()).toString()));
            return firing.alerts().isEmpty() ? "no alert is firing" : context.show(table);
        });
        return 0;
    }
}
