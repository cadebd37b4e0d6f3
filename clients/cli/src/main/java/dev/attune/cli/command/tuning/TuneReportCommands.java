package dev.attune.cli.command.tuning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.Durations;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.Table;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a key was, what a policy would have done, how a metric answers. */
final class TuneReportCommands {
    private static final int CHART_WIDTH = 60;

    private TuneReportCommands() {}

    @Command(mixinStandardHelpOptions = true, description = "Show how a key changed over time, by whom and why.")
    static final class Timeline implements Callable<Integer> {
        private final CommandContext context;

        @CommandLine.Mixin
        TuneCommands.WhichApplication which = new TuneCommands.WhichApplication();

        @Parameters(index = "1", paramLabel = "KEY", description = "The key.")
        String key = "";

        @Option(
                names = "--file",
                paramLabel = "FILE",
                description = "The file that contains it (default: application.yaml).")
        @Nullable String file;

        @Option(
                names = "--cluster",
                paramLabel = "CLUSTER",
                description = "The cluster of the file (default: default).")
        @Nullable String cluster;

        @Option(
                names = "--limit",
                paramLabel = "N",
                defaultValue = "30",
                description = "Number of entries to show (default: 30).")
        int limit;

        Timeline(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            String query = "?key=" + ApiRequest.encode(key) + "&limit=" + limit;
            if (file != null) query += "&file=" + ApiRequest.encode(file);
            if (cluster != null) query += "&cluster=" + ApiRequest.encode(cluster);
            JsonNode all = context.client().get(which.path("/timeline" + query));
            context.answer(all, () -> text(key, all));
            return 0;
        }

        String text(String key, JsonNode all) {
            List<KeyChart.Point> points = new ArrayList<>();
            Table table = Table.of("TIME", "VALUE", "WHAT", "BY", "REASON");
            for (JsonNode each : all.path("entries")) {
                String value = each.path("value").asText();
                if (!value.isEmpty())
                    points.add(new KeyChart.Point(
                            Instant.parse(each.path("time").asText()).toEpochMilli(), value));
                table.row(
                        TimeFormatter.show(each.path("time").asText()),
                        value.isEmpty() ? "·" : value,
                        each.path("what").asText(),
                        each.path("by").asText(),
                        each.path("text").asText());
            }
            String chart = KeyChart.draw(points, System.currentTimeMillis(), CHART_WIDTH);
            return (chart.isEmpty() ? "" : key + "  " + chart + "\n\n") + context.show(table);
        }
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Show what policies would have done with past measurements. Changes nothing.")
    static final class Backtest implements Callable<Integer> {
        private final CommandContext context;

        @CommandLine.Mixin
        TuneCommands.WhichApplication which = new TuneCommands.WhichApplication();

        @Parameters(index = "1", paramLabel = "FILE", description = "A policy file; - reads standard input.")
        String source = "";

        @Option(
                names = "--since",
                paramLabel = "TIME",
                defaultValue = "1h",
                description = "How far to look back (default: 1h).")
        String since = "1h";

        @Option(
                names = "--cluster",
                paramLabel = "CLUSTER",
                description = "The cluster of the file that contains the key (default: default).")
        @Nullable String cluster;

        Backtest(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            byte[] text = InputReader.read(source, context.terminal(), context.workingDirectory());
            String query = "?seconds=" + Durations.seconds("--since", since);
            if (cluster != null) query += "&cluster=" + ApiRequest.encode(cluster);
            JsonNode report = context.client().call(ApiRequest.raw("POST", which.path("/backtest" + query), text));
            context.answer(report, () -> text(report));
            return 0;
        }

        private static String text(JsonNode report) {
            StringBuilder text = new StringBuilder();
            for (JsonNode each : report.path("policies")) {
                text.append(each.path("policy").asText())
                        .append(": ")
                        .append(each.path("changes").asInt())
                        .append(" changes in ")
                        .append(each.path("ticks").asInt())
                        .append(" ticks");
                if (each.path("low").isNumber())
                    text.append(", range ")
                            .append(each.path("low").asText())
                            .append(" to ")
                            .append(each.path("high").asText());
                text.append('\n');
                for (Map.Entry<String, JsonNode> code :
                        each.path("refusedOrNothing").properties())
                    text.append("  ")
                            .append(code.getKey())
                            .append(' ')
                            .append(code.getValue().asInt())
                            .append('\n');
                for (JsonNode change : each.path("first"))
                    text.append("  ")
                            .append(TimeFormatter.show(change.path("time").asText()))
                            .append("  ")
                            .append(change.path("from").asText())
                            .append(" → ")
                            .append(change.path("to").asText())
                            .append("  ")
                            .append(change.path("reason").asText())
                            .append('\n');
            }
            return text.isEmpty() ? "the file contains no tuning policy\n" : text.toString();
        }
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = {
                "Measure how a policy's metric depends on its key, for gain: auto.",
                "Uses the values that the key has had so far. With --cohort, it first tries other values on a few"
                        + " instances, which get the present one back afterwards."
            })
    static final class Profile implements Callable<Integer> {
        private final CommandContext context;

        @CommandLine.Mixin
        TuneCommands.Which which = new TuneCommands.Which();

        @CommandLine.Mixin
        TrialOptions trial = new TrialOptions();

        Profile(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws InterruptedException {
            ApiRequest learn = ApiRequest.of("POST", which.path("/profile"));
            if (trial.cohort > 0) {
                JsonNode policy = context.client().get(which.path(""));
                learn = ApiRequest.json(
                        "POST", which.path("/profile"), new ProfileTrials(context, policy, trial).run());
            }
            JsonNode found = context.client().call(learn);
            context.answer(
                    found,
                    () -> found.has("knee")
                            ? "the metric has a knee: the goal is missed at "
                                    + MetricChart.format(
                                            found.at("/knee/missed").asDouble()) + " and met at "
                                    + MetricChart.format(found.at("/knee/met").asDouble())
                                    + ", and further values change little. No gain fits; a policy without a gain finds the value by measuring."
                            : String.format(
                                    Locale.ROOT,
                                    "gain %s from %d values, R² %.2f, noise %.1f %%, delay %d ticks",
                                    found.path("gain").asText(),
                                    found.path("settings").asInt(),
                                    found.path("r2").asDouble(),
                                    found.path("noise").asDouble() * 100,
                                    found.path("delayTicks").asInt()));
            return 0;
        }
    }
}
