package dev.attune.cli.command.instances;

import dev.attune.cli.agent.ProcessAgent;
import dev.attune.cli.agent.StartVerifier;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.SubscriptionOptions;
import dev.attune.cli.command.support.UnixRequirement;
import dev.attune.cli.output.Terminal;
import dev.attune.cli.process.SignalForwarder;
import dev.attune.cli.process.SupervisedProcess;
import dev.attune.cli.process.TerminationSignal;
import dev.attune.client.AttuneClient;
import dev.attune.client.HostIdentity;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigSource;
import dev.attune.client.config.RejectedUpdate;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a program with the configuration of an application in its environment. */
@Command(
        customSynopsis = "attune exec [OPTIONS] ENV/APP -- PROGRAM [ARGUMENT...]",
        description = {
            "Run a program with the configuration as environment variables.",
            "When the configuration changes, the program is restarted; in a rollout, one instance at a time. It is back when it passes --health, or else listens on its ports again, and has then stayed up. Otherwise Attune rolls the release back and starts the program with the previous values.",
            "Exits with the exit code of the program, or with 127 if there is no such program."
        })
public final class ExecCommand extends BaseCommand {

    @Mixin
    SubscriptionOptions subscription = new SubscriptionOptions();

    @Option(names = "--pristine", description = "Pass only PATH and the configuration, no other variables.")
    boolean pristine;

    @Option(
            names = "--signal",
            paramLabel = "NAME",
            description = "On a change, send this signal, such as HUP, instead of restarting.")
    @Nullable String signal;

    @Option(names = "--once", description = "Do not restart on a change.")
    boolean once;

    @Option(
            names = "--splay",
            paramLabel = "SECONDS",
            defaultValue = "0",
            description = "Spread the instances' restarts randomly over this time.")
    int splaySeconds;

    @Option(
            names = "--grace",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "How long the program may take to stop before it is killed (default: ${DEFAULT-VALUE}).")
    int graceSeconds = 10;

    @Option(
            names = "--settle",
            paramLabel = "SECONDS",
            description =
                    "How long a restarted program must stay up once ready (default: 10, or 30 without --health or a port).")
    @Nullable Integer settleSeconds;

    @Option(
            names = "--restart-timeout",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "How long a restarted program may take to become ready (default: ${DEFAULT-VALUE}).")
    int restartTimeoutSeconds = 300;

    @Mixin
    VerificationOptions verification = new VerificationOptions();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Add this prefix to every variable name.")
    String prefix = "";

    @Parameters(
            arity = "1..*",
            paramLabel = "PROGRAM",
            description = "The program and its arguments, as in: attune exec prod/orders -- ./run.sh")
    List<String> command = new ArrayList<>();

    /** Returns whether the first argument of the command is {@code ENV/APP}. */
    public static boolean isAddress(String first) {
        return first.matches("[^-/.][^/]*/[^/]+");
    }

    /** Makes everything from the first positional argument on belong to the program. Options may still follow a leading {@code ENV/APP}. */
    public static void configureParser(CommandLine exec) {
        exec.setStopAtPositional(true);
        exec.getCommandSpec().preprocessor((arguments, command, argument, info) -> {
            if (!arguments.isEmpty() && isAddress(arguments.peek()))
                exec.<ExecCommand>getCommand().subscription.place(arguments.pop());
            return false;
        });
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        UnixRequirement.check("exec");
        Terminal terminal = context.terminal();
        var program = new SupervisedProcess(subscription.program(command), pristine, Duration.ofSeconds(graceSeconds));
        var agent = new ProcessAgent(
                program, subscription.environment, subscription.files, settings(program, terminal), terminal::say);
        if (restartsOnChange()) subscription.markRestartable();
        TerminationSignal.accept(terminal);
        SignalForwarder.install(program, terminal);
        // The program must not outlive this command.
        Runtime.getRuntime().addShutdownHook(new Thread(program::shutDown, "attune-exec-stop"));
        try (HostIdentity.Reservation id = subscription.reserveId();
                AttuneClient client = subscription.client(context.connection());
                Config config = subscription.supervise(client, id, agent)) {
            agent.onStartFailure(config::reportStartFailure);
            if (config.source() == ConfigSource.NONE) {
                Optional<RejectedUpdate> rejected = config.rejectedUpdate();
                if (rejected.isPresent())
                    throw new IllegalArgumentException(
                            "configuration rejected: " + rejected.get().reason());
                if (subscription.optional) agent.startUnconfigured();
            } else
                subscription
                        .describeMissingFiles(config.snapshot().files().keySet())
                        .forEach(terminal::say);
            if (config.source() == ConfigSource.SNAPSHOT)
                terminal.say(config.rejectedUpdate()
                        .map(update -> "attune: running the last working configuration; the current one is rejected: "
                                + update.reason())
                        .orElse("attune: " + SubscriptionOptions.describeOffline(config)
                                + "; starting with the offline cache"));
            int exitCode = awaitExit(agent, config);
            // A program that succeeds may have started a daemon on purpose.
            if (exitCode == 0) program.release();
            else agent.findStartFailure().ifPresent(config::reportStartFailure);
            return exitCode;
        }
    }

    /** Returns the program's exit code. Until then, reports when the subscription fails. */
    private int awaitExit(ProcessAgent agent, Config config) throws InterruptedException, ExecutionException {
        boolean failed = false;
        while (true) {
            try {
                return agent.exitCode().get(1, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                Optional<String> warning = config.failure()
                        .map(failure -> "the program keeps running, but gets no updates: " + failure.getMessage());
                if (warning.isPresent() && !failed) context.terminal().say("attune: " + warning.get());
                failed = warning.isPresent();
            }
        }
    }

    private boolean restartsOnChange() {
        return !once && signal == null;
    }

    private ProcessAgent.Settings settings(SupervisedProcess program, Terminal terminal) {
        if (restartTimeoutSeconds < 1)
            throw new IllegalArgumentException(
                    "--restart-timeout: " + restartTimeoutSeconds + " (expected: 1 or more seconds)");
        return new ProcessAgent.Settings(
                prefix,
                subscription.optional,
                restartsOnChange(),
                once ? null : signal,
                Duration.ofSeconds(Math.max(0, splaySeconds)),
                verification.command("check", verification.check, terminal),
                new StartVerifier(
                        program,
                        verification.command("health", verification.health, terminal),
                        Duration.ofSeconds(restartTimeoutSeconds),
                        settleSeconds == null ? null : Duration.ofSeconds(Math.max(0, settleSeconds))));
    }
}
