package dev.attune.cli.command.tuning;

import static dev.attune.api.ApiValues.orEmpty;
import static java.util.Objects.requireNonNullElse;

import dev.attune.api.tuning.DecisionActionResponse;
import dev.attune.api.tuning.DecisionExplanation;
import dev.attune.api.tuning.DecisionInfo;
import dev.attune.api.tuning.DecisionList;
import dev.attune.api.tuning.PolicyInfo;
import dev.attune.api.tuning.PolicyList;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.Table;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for tuning policies and their decisions. */
public final class TuneCommands {
    private TuneCommands() {}

    public static CommandLine create() {
        CommandLine tune = CommandGroup.create("tune", "Monitor and control automatic tuning.");
        tune.getCommandSpec()
                .usageMessage()
                .footer(
                        "",
                        "Getting started:",
                        "  attune tune suggest prod/orders          see which policies would help",
                        "  attune tune suggest prod/orders --save   release them, as recommendations only",
                        "  attune tune status prod/orders           watch the metric, the goal and the value",
                        "",
                        "Presets: connection-pool, web-threads, executor, cache-size, flag-off, debug-logging, schedule.",
                        "Your own policies: a goal holds a metric (goal), and a threshold reacts to a condition (steps).",
                        "The guide is docs/use/tuning.md, and every field is in docs/reference/policies.md.");
        tune.addSubcommand("suggest", new TuneSuggestCommand());
        tune.addSubcommand("status", new TuneStatusCommand());
        tune.addSubcommand("list", new ListAll());
        tune.addSubcommand("describe", new TuneDescribeCommand());
        tune.addSubcommand("explain", new Explain());
        tune.addSubcommand("timeline", new TuneReportCommands.Timeline());
        tune.addSubcommand("backtest", new TuneReportCommands.Backtest());
        tune.addSubcommand("approve", step("approve", "Approve a value that a tuning policy proposes."));
        tune.addSubcommand(
                "reject",
                step("reject", "Reject a tuning policy's proposal, and block that value for at least 10 minutes."));
        tune.addSubcommand(
                "revert", step("revert", "Undo a tuning policy's change, and block it for at least 10 minutes."));
        tune.addSubcommand("pin", new TuneControlCommands.Pin());
        tune.addSubcommand("unpin", new TuneControlCommands.Unpin());
        tune.addSubcommand("pins", new TuneControlCommands.Pins());
        tune.addSubcommand("pause", new TuneControlCommands.Pause());
        tune.addSubcommand("resume", new TuneControlCommands.Resume());
        tune.addSubcommand("kill-switch", TuneControlCommands.killSwitch());
        return tune;
    }

    private static CommandLine step(String word, String description) {
        CommandLine command = new CommandLine(new Step(word));
        command.getCommandSpec().usageMessage().description(description);
        return command;
    }

    /** The argument that identifies a policy: {@code env/app/policy}. */
    static final class PolicyArgument {
        @Parameters(
                index = "0",
                paramLabel = "ENV/APP/POLICY",
                description = "The policy, for example prod/orders/queue.")
        String address = "";

        ApiPath path() {
            String[] parts = address.split("/", -1);
            if (parts.length != 3)
                throw new IllegalArgumentException("policy: " + address + " (expected: env/app/policy)");
            return application(parts[0], parts[1]).resolve("policies", parts[2]);
        }
    }

    /** The argument that identifies an application: {@code env/app}. */
    static final class ApplicationArgument {
        @Parameters(index = "0", paramLabel = "ENV/APP", description = "The application, for example prod/orders.")
        String address = "";

        /** Returns the environment and the application. */
        String[] parts() {
            String[] parts = address.split("/", -1);
            if (parts.length != 2)
                throw new IllegalArgumentException("application: " + address + " (expected: env/app)");
            return parts;
        }

        ApiPath path() {
            String[] parts = parts();
            return application(parts[0], parts[1]);
        }
    }

    static ApiPath application(String environment, String application) {
        return ApiPath.application(environment, application).resolve("tune");
    }

    @Command(description = "List an environment's tuning policies.")
    static final class ListAll extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Override
        public Integer call() {
            var response = context.client().get(ApiPath.environment(environment).resolve("tune"), PolicyList.class);
            context.answer(response, all -> {
                Table table = Table.of("POLICY", "MODE", "KEY", "VALUE", "DECISIONS", "LAST", "STATE");
                for (var each : all.policies())
                    table.row(
                            each.application() + "/" + each.policy(),
                            each.definition().mode(),
                            each.definition().key(),
                            requireNonNullElse(each.state().value(), "-"),
                            requireNonNullElse(each.state().decisions(), 0L),
                            last(each.state().last()),
                            addGoalTime(state(each), each.state().withinGoal()));
                StringBuilder text = new StringBuilder(context.show(table));
                for (var each : all.problems())
                    text.append("problem: ").append(each).append('\n');
                return text.toString();
            });
            return 0;
        }

        private static String addGoalTime(String state, @Nullable Double share) {
            if (share == null) return state;
            return (state.isEmpty() ? "" : state + "; ") + "within its goal " + (int) (100 * share) + "% of the time";
        }

        private static String last(PolicyInfo.@Nullable Last last) {
            if (last == null) return "-";
            String code = last.result().code();
            return code.isEmpty() ? last.result().outcome() : code;
        }

        /** Returns the most important fact about a policy's state. */
        static String state(PolicyInfo policy) {
            PolicyInfo.State state = policy.state();
            if (!policy.problem().isEmpty()) return "problem: " + policy.problem();
            if (!policy.off().isEmpty()) return "off: " + policy.off();
            if (!orEmpty(state.tripped()).isEmpty()) return "only recommends: " + state.tripped();
            if (state.waiting() != null)
                return "decision " + state.waiting().decision() + " proposes "
                        + state.waiting().to() + ": attune tune approve";

            if (state.rollout() != null)
                return "changing to " + state.rollout().to() + " (rollout "
                        + state.rollout().rollout() + ")";
            if (!policy.pinned().isEmpty()) return "pinned: " + policy.pinned();
            if (Boolean.TRUE.equals(state.goalLost())) return "the goal cannot be held";
            return state.verifying() != null ? "checking its last change" : "";
        }
    }

    @Command(
            description = {
                "List a tuning policy's decisions and their reasons, newest first.",
                "Pass a decision number to see the details of that decision."
            })
    static final class Explain extends BaseCommand {
        @CommandLine.Mixin
        PolicyArgument which = new PolicyArgument();

        @Parameters(index = "1", arity = "0..1", paramLabel = "DECISION", description = "The number of a decision.")
        @Nullable Long decision;

        @Option(
                names = "--limit",
                paramLabel = "N",
                defaultValue = "10",
                description = "Number of decisions to show (default: 10).")
        int limit;

        @Option(names = "--all", description = "Also show decisions that changed nothing.")
        boolean all;

        @Override
        public Integer call() {
            if (decision != null) {
                var response =
                        context.client().get(which.path().resolve("decisions", decision), DecisionExplanation.class);
                context.answer(response, Explain::text);
                return 0;
            }
            context.answer(list(), many -> {
                StringBuilder text = new StringBuilder();
                for (var each : many.decisions()) sentence(text, each);
                return text.isEmpty()
                        ? "No decision yet that changed something; --all shows every one.\n"
                        : text.toString();
            });
            return 0;
        }

        private ApiResponse<DecisionList> list() {
            ApiPath path =
                    which.path().resolve("decisions").query("limit", limit).query("all", all);
            return context.client().get(context.json() ? path : path.query("fold", true), DecisionList.class);
        }

        private static void sentence(StringBuilder text, DecisionList.Entry entry) {
            DecisionInfo decision = entry.info();
            text.append(decision.decision())
                    .append("  ")
                    .append(TimeFormatter.localizeSentence(decision.result().sentence()));
            int repeats = requireNonNullElse(entry.repeats(), 1);
            if (repeats > 1)
                text.append(" (")
                        .append(repeats)
                        .append(" times since ")
                        .append(TimeFormatter.show(orEmpty(entry.since())))
                        .append(')');
            text.append('\n');
            for (var each : decision.then())
                text.append("     → ")
                        .append(each.what())
                        .append("  ")
                        .append(TimeFormatter.localizeSentence(each.sentence()))
                        .append('\n');
        }

        private static String text(DecisionExplanation decision) {
            StringBuilder text = new StringBuilder();
            sentence(text, new DecisionList.Entry(decision.info(), null, null));
            text.append("  policy    ")
                    .append(decision.info().policy())
                    .append(' ')
                    .append(decision.reasoning().version())
                    .append(", mode ")
                    .append(decision.reasoning().mode())
                    .append(", term ")
                    .append(decision.term())
                    .append('\n');
            text.append("  checked   ")
                    .append(String.join(",", decision.reasoning().passed()))
                    .append('\n');
            for (var each : decision.inputs().evidence().entrySet())
                text.append("  evidence  ")
                        .append(each.getKey())
                        .append(" = ")
                        .append(Objects.toString(each.getValue(), "unknown"))
                        .append('\n');
            for (var signal : decision.inputs().signals()) {
                text.append("  signal    ")
                        .append(signal.name())
                        .append(" = ")
                        .append(value(signal.value(), signal.missing()))
                        .append('\n');
                for (var input : signal.inputs())
                    text.append("            ")
                            .append(input.question())
                            .append(" = ")
                            .append(value(input.value(), input.missing()))
                            .append(", on ")
                            .append(input.instances())
                            .append(" instances, ")
                            .append(Math.round(requireNonNullElse(input.coverage(), 0.0) * 100))
                            .append(" % covered\n");
            }
            if (decision.model() != null) text.append(ModelText.describe(decision.model()));
            Boolean replays = decision.replays();
            text.append("  replay    ")
                    .append(
                            replays == null
                                    ? "not possible: the policy was deleted, or an earlier version of Attune decided"
                                    : replays ? "gives the same decision" : "gives ANOTHER decision")
                    .append('\n');
            return text.toString();
        }

        private static String value(@Nullable Double value, String missing) {
            return missing.isEmpty() ? String.valueOf(value) : "missing (" + missing + ")";
        }
    }

    static final class Step extends BaseCommand {
        private final String word;

        @CommandLine.Mixin
        PolicyArgument which = new PolicyArgument();

        @Parameters(index = "1", paramLabel = "DECISION", description = "The number of the decision.")
        long decision;

        @Option(
                names = {"-m", "--message"},
                paramLabel = "TEXT",
                description = "The reason, shown in the history.")
        String message = "";

        Step(String word) {
            this.word = word;
        }

        @Override
        public Integer call() {
            ApiPath path = which.path().resolve("decisions", decision, word).queryUnlessEmpty("message", message);
            var response = context.client().call(ApiRequest.of("POST", path), DecisionActionResponse.class);
            context.answer(response, this::describeResult);
            return 0;
        }

        private String describeResult(DecisionActionResponse done) {
            long release = requireNonNullElse(done.release(), 0L);
            long rollout = requireNonNullElse(done.rollout(), 0L);
            if (release > 0) return "done: release " + release;
            if (rollout > 0) return "done: rollout " + rollout + " releases it";
            if (done.needed() != null && done.approvals() != null && done.needed() > done.approvals())
                return done.approvals() + " of " + done.needed() + " approvals";
            return word.equals("revert") ? "its rollout is stopping" : "done";
        }
    }
}
