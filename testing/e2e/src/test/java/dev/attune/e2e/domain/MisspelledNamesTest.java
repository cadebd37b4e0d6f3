package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.attune.cli.command.CommandTree;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.output.Terminal;
import dev.attune.harness.process.ProcessResult;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Misspells each name and pattern of each command, and expects a refusal or a warning. The cases are in {@code misspelled-names.txt}. */
final class MisspelledNamesTest extends SharedNodeFixture {
    private static final Pattern MARK = Pattern.compile("\\{([^}]+)}");
    private static final Pattern NAME_LABEL = Pattern.compile("\\b(ENV|APP|NAME|KEY|PATTERN|GLOB|RULE|GROUP|OLD)\\b");
    private static final Pattern NOTICE = Pattern.compile("(?i)warning:|did you mean|matches no");

    @Test
    void everyNameAndPattern_hasARow() throws IOException {
        Set<String> decided = new HashSet<>();
        for (String row : readRows()) {
            if (row.startsWith("- ")) {
                decided.addAll(List.of(row.substring(2, row.indexOf(':')).split(", ", -1)));
                continue;
            }
            String[] arguments = spell(row, -1).split(" ", -1);
            ParseResult parsed = createCommandTree(arguments).parseArgs(arguments);
            while (parsed.hasSubcommand()) parsed = parsed.subcommand();
            parsed.matchedArgs().forEach(each -> decided.add(nameOf(each.command()) + " " + nameOf(each)));
        }

        List<String> missing = new ArrayList<>();
        collectMissing(createCommandTree().getCommandSpec(), decided, missing);
        assertThat(missing)
                .as("arguments without a row in misspelled-names.txt")
                .isEmpty();
    }

    @Test
    void misspelledName_isRefusedOrReported() throws IOException {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try {
            createNames("http://127.0.0.1:" + receiver.getAddress().getPort());
            List<String> failures = new ArrayList<>();
            for (String row : readRows()) if (!row.startsWith("- ")) check(row, failures);
            assertThat(String.join("\n", failures)).isEmpty();
        } finally {
            receiver.stop(0);
        }
    }

    @Test
    void freezeInThePast_isRefused() {
        ok("environment create winter");
        assertThat(exits(2, "environment settings winter --freeze 2020-12-24..2020-12-27"))
                .contains("is in the past");
        assertThat(ok("environment settings winter --freeze 2100-12-24..2100-12-27"))
                .doesNotContain("matches nothing");
    }

    private void check(String row, List<String> failures) throws IOException {
        Map<String, ProcessResult> misspelled = new LinkedHashMap<>();
        for (String line : MARK.matcher(row)
                .results()
                .map(mark -> spell(row, mark.start()))
                .toList()) misspelled.put(line, run(line));
        ProcessResult correct = run(spell(row, -1));
        boolean expected = row.startsWith("?") ? correct.code() != 0 && correct.code() != 2 : correct.code() == 0;
        if (!expected || correct.text().contains("matches no"))
            failures.add("correct, but exits with " + correct.code() + ": " + row + "\n" + correct.text());
        misspelled.forEach((line, result) -> {
            boolean noticed = result.text()
                    .lines()
                    .anyMatch(each ->
                            NOTICE.matcher(each).find() && !correct.text().contains(each));
            if (result.code() == 0 && !noticed) failures.add("silent: " + line);
        });
    }

    private ProcessResult run(String line) throws IOException {
        Files.deleteIfExists(directory.resolve("export.zip"));
        return node.cli()
                .run(
                        "",
                        Stream.of(line.split(" ", -1))
                                .map(word -> word.replace("TEMPORARY", directory.toString()))
                                .toArray(String[]::new));
    }

    /** Returns the command line of a row. The name at this offset loses its third letter. */
    private static String spell(String row, int offset) {
        return MARK.matcher(row)
                .replaceAll(mark -> mark.start() == offset
                        ? new StringBuilder(mark.group(1)).deleteCharAt(2).toString()
                        : mark.group(1))
                .replaceFirst("^\\? ", "");
    }

    private void createNames(String receiver) throws IOException {
        put("live/orders/application.yaml", "workers: 5\nbatch: 9\n");
        put("stage/orders/application.yaml", "workers: 5\nbatch: 1\n");
        put("stage/orders/east/application.yaml", "workers: 5\nbatch: 1\n");
        put("stage/orders/app.schema.json", "{\"properties\": {\"workers\": {\"maximum\": 100}}}");
        put("stage/orders/notes.txt", "a");
        put("stage/orders/unwanted.txt", "a");
        put("stage/orders/tuning.policy", """
            kind: TuningPolicy
            metadata: {name: backlog, app: orders}
            spec: {mode: recommend, key: workers, envelope: [3, 40], goal: {metric: "max(lag, 20s)", below: 500, helps: higher}}
            """);
        write("source/notes.txt", "a");
        write("source/other.txt", "a");
        write("canary.yaml", "workers: 5\nbatch: 4\n");
        write("url.txt", receiver);
        ok("notify allow " + receiver);
        ok("user create alice --role reader");
    }

    private static void collectMissing(CommandSpec command, Set<String> decided, List<String> missing) {
        if (command.usageMessage().hidden() || decided.contains(nameOf(command))) return;
        for (ArgSpec each : command.args()) {
            String name = nameOf(command) + " " + nameOf(each);
            if (!each.hidden()
                    && NAME_LABEL.matcher(each.paramLabel()).find()
                    && !decided.contains(nameOf(each))
                    && !decided.contains(name)) missing.add(name);
        }
        command.subcommands().values().stream()
                .distinct()
                .forEach(each -> collectMissing(each.getCommandSpec(), decided, missing));
    }

    private static String nameOf(CommandSpec command) {
        return command.qualifiedName().replaceFirst("^attune ", "");
    }

    private static String nameOf(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.names()[0] : argument.paramLabel();
    }

    /** Without arguments, the tree has all commands. */
    private static CommandLine createCommandTree(String... arguments) {
        var options = new GlobalOptions();
        var context = new CommandContext(options, Terminal.system(), Map.of(), Path.of(""));
        return CommandTree.createFor(arguments, context, options);
    }

    private static List<String> readRows() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(MisspelledNamesTest.class.getResourceAsStream("misspelled-names.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }
}
