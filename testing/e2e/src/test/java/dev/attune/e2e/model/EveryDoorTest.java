package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.cli.command.CommandTree;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.output.Terminal;
import dev.attune.consensus.MemberId;
import dev.attune.e2e.manual.Page;
import dev.attune.e2e.model.ReactingFleet.Effect;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.services.write.course.RequiredChecks;
import dev.attune.workflows.history.HistoryQuery;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Sends a refused, a harmful and a good value through every {@link Door}, and compares what happens with the manual's table of checks. Approvals,
 * freezes, schemas and accidents include the doors that need a socket; see {@code WriteRulesTest}, {@code EveryDoorEffectTest} and {@code AccidentsTest}.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EveryDoorTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|[^|]+\\| (yes|no)[^|]*\\| (yes|no)");
    private static final Pattern CHANGE = Pattern.compile("\\b[0-9a-f]{12}\\b");
    private static final long LATER_MILLIS = InMemoryNode.START_MILLIS + 3_600_000;
    private static final String FIRST = "pool: 200\ntext: a\n";
    private static final String POLICY =
            "kind: RolloutPolicy\nmetadata: {name: fast, app: shop}\nspec: {match: {keys: [pool]}, stages: [100%], stage: {minTime: 1s}, bake: 0s}";
    private static final String FLAGS =
            "{'flags': {'sale': {'state': 'ENABLED', 'variants': {'on': true, 'off': false}, 'defaultVariant': 'on'}}}";

    private final Path directory;
    private final SequenceRunner runner;
    private final Map<String, Row> table = new TreeMap<>();
    private final Set<String> served = new TreeSet<>();

    private record Row(boolean hasVote, boolean hasTest) {}

    EveryDoorTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        runner = new SequenceRunner(directory);
        Path source = Files.createDirectories(directory.resolve("source/shop/default"));
        Files.writeString(source.resolve("app.yaml"), "pool: 500\ntext: a\n");
        Files.copy(source.resolve("app.yaml"), directory.resolve("new.yaml"));
        Files.writeString(directory.resolve("pinned.yaml"), "pool: 200.0\ntext: a\n");
        Matcher row = ROW.matcher(Files.readString(Page.root().resolve("docs/reference/rollouts.md")));
        while (row.find())
            table.put(
                    row.group(1),
                    new Row(row.group(2).equals("yes"), row.group(3).equals("yes")));
    }

    @AfterAll
    void close() {
        runner.close();
    }

    @TestFactory
    Stream<DynamicTest> everyDoor_getsTheChecksOfItsRow() {
        Stream<DynamicTest> doors = Door.listAll().stream()
                .flatMap(door -> Stream.of(Effect.values())
                        .map(effect -> dynamicTest(effect + ": " + door, () -> new Trial().check(door, effect))));
        return Stream.concat(
                doors, Stream.of(dynamicTest("every route is a door, or has a reason", this::checkRoutes)));
    }

    @Test
    void tableOfTheManual_hasEveryAnswer_andEachHasADoor() {
        assertThat(table)
                .isEqualTo(Stream.of(RequiredChecks.values())
                        .collect(Collectors.toMap(
                                RequiredChecks::word, each -> new Row(each.hasVote(), each.hasTest()))));
        assertThat(Door.listAll()).extracting(Door::checks).hasSameElementsAs(table.keySet());
    }

    @Test
    void everyCommand_isADoor_orHasAReason() {
        GlobalOptions options = new GlobalOptions();
        CommandLine root =
                CommandTree.create(new CommandContext(options, Terminal.system(), Map.of(), directory), options);
        List<String> known = new ArrayList<>(split(Door.OTHER_COMMANDS));
        Door.listAll().forEach(each -> known.add(each.steps()));

        assertThat(listCommands(root, ""))
                .filteredOn(command -> known.stream()
                        .noneMatch(each -> (each + " ").startsWith(command) || command.startsWith(each + " ")))
                .isEmpty();
    }

    private static Stream<String> listCommands(CommandLine parent, String prefix) {
        if (parent.getSubcommands().isEmpty()) return Stream.of(prefix);
        return parent.getSubcommands().values().stream()
                .distinct()
                .flatMap(each -> listCommands(each, prefix + each.getCommandName() + " "));
    }

    private void checkRoutes() throws Exception {
        Set<String> open = new TreeSet<>();
        NodeOptions options = NodeOptions.single(new MemberId("n1"), directory.resolve("node"), 0, 0);
        try (AttuneNode node = AttuneNode.start(options, cause -> {});
                InputStream in = URI.create("http://127.0.0.1:" + node.apiPort() + "/openapi.json")
                        .toURL()
                        .openStream()) {
            for (JsonNode path : new ObjectMapper().readTree(in).path("paths"))
                for (String method : List.of("put", "post", "patch", "delete"))
                    if (path.has(method))
                        open.add(path.path(method).path("operationId").asString());
        }
        assertThat(open).contains("putFile");
        open.removeAll(served);
        for (String pattern : split(Door.OTHER_ROUTES)) open.removeIf(each -> each.matches(pattern));

        assertThat(open).isEmpty();
    }

    private static List<String> split(Map<String, String> byReason) {
        return byReason.values().stream()
                .flatMap(each -> Stream.of(each.split(",\\s+")))
                .toList();
    }

    /** One value at one door of a new node. */
    private final class Trial {
        private final InMemoryNode node = runner.createProtectingNode();
        private final ReactingFleet fleet = new ReactingFleet(node);
        private final StringBuilder log = new StringBuilder();
        private String change = "";

        void check(Door door, Effect effect) {
            node.send("ann", "PUT", "/apps/shop/files/app.yaml", FIRST).requireSuccess();
            node.send("ann", "PUT", "/apps/mail/files/app.properties", "a=1").requireSuccess();
            node.reportInstances();
            node.send("ann", "PUT", "/settings", "{\"protect\": true}").requireSuccess();
            run(door.before()).requireSuccess();
            assertThat(fleet.countServed()).as("before the write").isZero();
            fleet.expect(effect);
            node.beforeEachRequest(operation -> {
                served.add(operation);
                if (operation.equals("getRollout")) fleet.finishRollouts();
            });

            Response response = run(door.steps());
            if (response.text().contains(ProtectedWrites.WAITS)) response = run("@finish; " + door.steps());
            fleet.finishRollouts();

            Row row = table.getOrDefault(door.checks(), new Row(true, true));
            int all = ReactingFleet.SHOP.size();
            boolean isRefused = effect == Effect.REFUSED && row.hasVote;
            boolean isStopped = effect == Effect.HARMFUL && row.hasTest;
            String output = effect + ": " + door + "\n" + log;
            assertThat(fleet.countReached()).as("reached; %s", output).isEqualTo(isRefused ? 0 : isStopped ? 1 : all);
            assertThat(fleet.countServed()).as("in the end; %s", output).isEqualTo(isRefused || isStopped ? 0 : all);
            if (effect == Effect.GOOD)
                assertThat(response.succeeded()).as(output).isTrue();
            if (door.checks().equals("canary") && door.steps().startsWith("release "))
                assertThat(response.succeeded()).as(output).isEqualTo(effect == Effect.GOOD);
        }

        private Response run(String steps) {
            Response response = Response.OK;
            for (String step : steps.split("; ", -1)) {
                if (step.isEmpty() || !response.succeeded()) continue;
                response = runStep(step.replace('\'', '"')
                        .replace("$CHANGE", change)
                        .replace("$LATER", Instant.ofEpochMilli(LATER_MILLIS).toString())
                        .replace("$WRITE", step.contains("$WRITE") ? findLastWrite() : ""));
                log.append(response.text()).append('\n');
                Matcher id = CHANGE.matcher(response.text());
                if (id.find()) change = id.group();
            }
            return response;
        }

        private String findLastWrite() {
            HistoryQuery query = new HistoryQuery(InMemoryNode.ENVIRONMENT, "", "", "", 0, Long.MAX_VALUE, 1);
            return Long.toString(node.history
                    .list(InMemoryNode.OPERATOR, query)
                    .writes()
                    .get(0)
                    .revision());
        }

        private Response runStep(String step) {
            String[] request = step.split(" ", 3);
            if (Character.isUpperCase(step.charAt(0)))
                return node.send("ann", request[0], request[1], request.length > 2 ? request[2] : "");
            switch (step) {
                case "@policy" -> {
                    return runStep("PUT /apps/shop/files/fast.policy?strategy=immediate " + POLICY);
                }
                case "@flags" -> {
                    return run("PUT /apps/shop/files/flags.json?strategy=immediate " + FLAGS);
                }
                case "@pin" -> {
                    return node.pin(500, "sale");
                }
                case "@incident" -> node.protection.incidents.put("shop", new TrafficSurvey.Failure("all fail"));
                case "@later" -> {
                    node.millis.set(LATER_MILLIS + 1_000);
                    node.changes.releaseDue();
                    node.settle();
                }
                case "@stop" -> {
                    fleet.expect(Effect.HARMFUL);
                    fleet.finishRollouts();
                }
                case "@finish" -> {
                    fleet.finishRollouts();
                    node.protection.forgetRenewals();
                    node.protection.expireTickets(InMemoryNode.ENVIRONMENT);
                }
                default -> {
                    return NodeTransport.runCommand(node, directory, "ann", step);
                }
            }
            return Response.OK;
        }
    }
}
