package dev.attune.cli.command.tuning;

import static java.util.Objects.requireNonNullElse;

import dev.attune.api.tuning.BacktestResponse;
import dev.attune.api.tuning.KeyTimeline;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.TimeArguments;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.Table;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that report a key's history, what a policy would have done, and how a metric responds to a key. */
final class TuneReportCommands {
    private static final int CHART_WIDTH = 60;

    private TuneReportCommands() {}

    @Command(description = "Show a key's history, with the author and reason of each change.")
    static final class Timeline extends BaseCommand {
        @CommandLine.Mixin
        TuneCommands.ApplicationArgument which = new TuneCommands.ApplicationArgument();

        @Parameters(index = "1", paramLabel = "KEY", description = "The key.")
        String key = "";

        @Option(names = "--file", paramLabel = "FILE", description = "The key's file (default: application.yaml).")
        @Nullable String file;

        @Option(names = "--overlay", paramLabel = "NAME", description = "The overlay of the file (default: default).")
        @Nullable String cluster;

        @Option(
                names = "--limit",
                paramLabel = "N",
                defaultValue = "30",
                description = "Number of entries to show (default: 30).")
        int limit;

        @Override
        public Integer call() {
            ApiPath path = which.path()
                    .resolve("timeline")
                    .query("key", key)
                    .query("limit", limit)
                    .query("file", file)
                    .query("cluster", cluster);
            var response = context.client().get(path, KeyTimeline.class);
            context.answer(response, all -> text(key, all));
            return 0;
        }

        String text(String key, KeyTimeline all) {
            List<KeyChart.Point> points = new ArrayList<>();
            Table table = Table.of("TIME", "VALUE", "WHAT", "BY", "REASON");
            for (var each : all.entries()) {
                String value = each.removed() != null ? "(removed)" : each.value();
                if (value != null)
                    points.add(new KeyChart.Point(Instant.parse(each.time()).toEpochMilli(), value));
                table.row(
                        TimeFormatter.show(each.time()),
                        requireNonNullElse(value, "·"),
                        each.stopped() != null ? "STOPPED" : each.what(),
                        each.by(),
                        each.text());
            }
            String chart = KeyChart.draw(points, System.currentTimeMillis(), CHART_WIDTH);
            return (chart.isEmpty() ? "" : key + "  " + chart + "\n\n") + context.show(table);
        }
    }

    @Command(description = "Simulate tuning policies on recorded metrics. Changes nothing.")
    static final class Backtest extends BaseCommand {
        @CommandLine.Mixin
        TuneCommands.ApplicationArgument which = new TuneCommands.ApplicationArgument();

        @Parameters(index = "1", paramLabel = "FILE", description = "A policy file; - reads standard input.")
        String source = "";

        @Option(
                names = "--since",
                paramLabel = "TIME",
                defaultValue = "1h",
                description = "How far to look back (default: 1h).")
        String since = "1h";

        @Option(
                names = "--overlay",
                paramLabel = "NAME",
                description = "The overlay of the key's file (default: default).")
        @Nullable String cluster;

        @Override
        public Integer call() throws IOException {
            byte[] text = InputReader.read(source, context.terminal(), context.workingDirectory());
            ApiPath path = which.path()
                    .resolve("backtest")
                    .query("seconds", TimeArguments.of(context).readSecondsSince("--since", since))
                    .query("cluster", cluster);
            var response = context.client().call(ApiRequest.raw("POST", path, text), BacktestResponse.class);
            context.answer(response, report -> text(report));
            return 0;
        }

        private static String text(BacktestResponse report) {
            StringBuilder text = new StringBuilder();
            for (var each : report.policies()) {
                text.append(each.policy())
                        .append(": ")
                        .append(each.changes())
                        .append(" changes in ")
                        .append(each.ticks())
                        .append(" ticks");
                if (each.low() != null)
                    text.append(", range ").append(each.low()).append(" to ").append(each.high());
                text.append('\n');
                for (Map.Entry<String, Integer> code : each.refusedOrNothing().entrySet())
                    text.append("  ")
                            .append(code.getKey())
                            .append(' ')
                            .append(code.getValue())
                            .append('\n');
                for (var change : each.first())
                    text.append("  ")
                            .append(TimeFormatter.show(change.time()))
                            .append("  ")
                            .append(change.from())
                            .append(" → ")
                            .append(change.to())
                            .append("  ")
                            .append(change.reason())
                            .append('\n');
            }
            return text.isEmpty() ? "the file contains no tuning policy\n" : text.toString();
        }
    }
}
