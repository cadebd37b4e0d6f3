package dev.attune.cli;

import dev.attune.cli.command.CommandTree;
import dev.attune.cli.command.instances.ExecCommand;
import dev.attune.cli.command.support.ApiWords;
import dev.attune.cli.command.support.ArgumentErrors;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.command.support.HelpLayout;
import dev.attune.cli.command.support.NameAdvisor;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Terminal;
import dev.attune.model.AttuneException;
import dev.attune.model.text.UrlCredentials;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CancellationException;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParseResult;

/** The {@code attune} command. */
public final class AttuneCli {
    private static final String ORIGINS = "%nThe address and the token are taken from the first of these that is set:%n"
            + "  address  --endpoints, ATTUNE_ENDPOINTS, endpoints= in ~/.config/attune/config,%n"
            + "           http://127.0.0.1:7420%n"
            + "  token    --token-file, ATTUNE_TOKEN, ATTUNE_TOKEN_FILE, token= or token-file=%n"
            + "           in ~/.config/attune/config, ./attune-data/admin-token%n"
            + "A context replaces the file, and with --context also the variables.%n";

    static {
        // Otherwise picocli searches every jar of the class path for Groovy.
        System.setProperty("picocli.disable.closures", "true");
    }

    private AttuneCli() {}

    /** Runs one command and exits with its {@link ExitCode}. */
    public static void main(String[] arguments) {
        runAndExit(arguments, Terminal.system());
    }

    static void runAndExit(String[] arguments, Terminal terminal) {
        Path here = Path.of("").toAbsolutePath();
        int exit =
                run(arguments, terminal, UserHome.addTo(System.getenv(), System.getProperty("user.home"), here), here);
        stopHttpClients();
        System.exit(exit);
    }

    /** An exiting JVM waits 300 ms for a thread in native code, such as the selector of an HTTP client. Java 17 cannot close the client. */
    private static void stopHttpClients() {
        Thread[] threads = new Thread[Thread.activeCount()];
        int count = Thread.enumerate(threads);
        for (int i = 0; i < count; i++) if (threads[i].getName().endsWith("-SelectorManager")) threads[i].interrupt();
    }

    /** Runs one command; returns the process's exit code. */
    public static int run(
            String[] arguments, Terminal terminal, Map<String, String> environment, Path workingDirectory) {
        for (int i = 0; i < arguments.length; i++) {
            // Java substitutes U+FFFD for bytes that it cannot decode. Releasing that would lose the original text.
            if (arguments[i].indexOf('\uFFFD') < 0) continue;
            terminal.say("attune: argument " + (i + 1) + " has characters that cannot be read in this locale.\n"
                    + "Set a UTF-8 locale, as in LC_ALL=C.UTF-8, or give the text in a file (-f).");
            return ExitCode.USAGE.number();
        }
        var options = new GlobalOptions();
        var context = new CommandContext(options, terminal, environment, workingDirectory);
        CommandLine commands = CommandTree.createFor(arguments, context, options);
        commands.setExecutionStrategy(new NameAdvisor(context));
        CommandLine globalOptions = commands.getSubcommands().get(HelpLayout.GLOBAL_OPTIONS);
        if (globalOptions != null) globalOptions.getCommandSpec().usageMessage().footer(describeOriginsAndExitCodes());
        configure(commands, terminal);
        commands.setExecutionExceptionHandler((failure, command, parsed) -> fail(failure, terminal, parsed));
        commands.setExpandAtFiles(false);
        int exit = commands.execute(ArgumentFiles.expand(commands, arguments, terminal::say));
        terminal.out().flush();
        return exit;
    }

    /** Avoids {@code String.format}, which would load the locale data for every command. */
    private static String describeOriginsAndExitCodes() {
        StringBuilder text = new StringBuilder(ORIGINS + "%nExit codes:");
        for (ExitCode code : ExitCode.values()) {
            String number = Integer.toString(code.number());
            text.append("%n" + " ".repeat(5 - number.length()) + number + "  " + code.meaning());
        }
        return text.toString();
    }

    private static void configure(CommandLine commands, Terminal terminal) {
        commands.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8));
        commands.setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8));
        commands.setColorScheme(CommandLine.Help.defaultColorScheme(terminal.interactive() ? Ansi.AUTO : Ansi.OFF));
        commands.setCaseInsensitiveEnumValuesAllowed(true);
        HelpLayout.apply(commands);
        commands.setParameterExceptionHandler(new ArgumentErrors(terminal, ExitCode.USAGE.number()));
        CommandLine exec = commands.getSubcommands().get("exec");
        if (exec != null) ExecCommand.configureParser(exec);
    }

    private static int fail(Exception failure, Terminal terminal, ParseResult parsed) {
        ExitCode exit;
        String code;
        if (failure instanceof AttuneException known) {
            exit = ExitCode.of(known.code());
            code = known.code().name();
        } else if (failure instanceof IllegalArgumentException) {
            exit = ExitCode.USAGE;
            code = "INVALID_ARGUMENT";
        } else if (failure instanceof InterruptedException || failure instanceof CancellationException) {
            exit = ExitCode.INTERRUPTED;
            code = "INTERRUPTED";
        } else {
            exit = ExitCode.FAILED;
            code = "FAILED";
        }
        String message = describe(failure);
        if (isJson(parsed)) {
            terminal.err()
                    .println(CliJson.line(
                            CliJson.object().put("code", code).put("message", UrlCredentials.hide(message))));
        } else {
            terminal.say("attune: " + ApiWords.describeError(message) + adviseSubmission(message, parsed));
        }
        if (System.getenv("ATTUNE_DEBUG") != null) {
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            terminal.say(trace.toString());
        }
        return exit.number();
    }

    /** A token that may only edit can still request the change. */
    private static String adviseSubmission(String message, ParseResult parsed) {
        ParseResult command = parsed.asCommandLineList().getLast().getParseResult();
        return message.contains("(needed: release)")
                        && command.commandSpec().findOption("--submit") != null
                        && !command.hasMatchedOption("--submit")
                ? " To request the change instead, add --submit."
                : "";
    }

    /** Java's message for a common file error is only the path. */
    private static String describe(Throwable failure) {
        if (failure instanceof UncheckedIOException && failure.getCause() != null) return describe(failure.getCause());
        if (failure instanceof FileSystemException file && file.getReason() == null) {
            if (file instanceof FileAlreadyExistsException) return file.getMessage() + ": already exists";
            if (file instanceof NoSuchFileException) return file.getMessage() + ": no such file or directory";
            if (file instanceof AccessDeniedException) return file.getMessage() + ": permission denied";
            if (file instanceof NotDirectoryException) return file.getMessage() + ": not a directory";
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    private static boolean isJson(ParseResult parsed) {
        for (ParseResult at = parsed; at != null; at = at.hasSubcommand() ? at.subcommand() : null) {
            if (at.hasMatchedOption("-o") && "json".equals(String.valueOf(at.matchedOptionValue("-o", ""))))
                return true;
        }
        return false;
    }
}
