package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.RunScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random writes without {@code --plaintext} through every door. Once a key is marked, no file of its application may get another
 * plaintext value for it, and no other key may be encrypted. No name or value here looks like a credential.
 */
@Tag("full")
class SecrecyModelTest {
    private static final int STEPS = 30;
    private static final String MAIN = "default/application.properties";
    private static final String SHARED = "prod/base/default/base.properties";
    private static final String PROFILE = "spring.config.activate.on-profile";
    private static final List<String> FILES =
            List.of(MAIN, "default/application-eu.properties", "east/application.properties");

    /** The spellings of each key, and then the name that it gets in a rename. */
    private enum Setting {
        PAY("pay.apiHandle", "pay.api-handle", "pay.api_handle", "billing.phrase"),
        MAIL("mail.relayWord", "mail.relay-word", "MAIL.RELAYWORD", "mail.motto"),
        IMPORTED("bus.doorCode", "bus.door-code", "bus.doorcode", "bus.entry"),
        POOL("pool.maxSize", "pool.max-size", "pool.max_size", "pool.limit"),
        HOST("mail.hostName", "mail.host-name", "mail.hostname", "mail.server");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        final List<String> names;

        Setting(String... names) {
            this.names = List.of(names);
        }

        static Setting of(String name) {
            return Stream.of(values())
                    .filter(each -> each.names.contains(name))
                    .findFirst()
                    .orElseThrow();
        }

        String renamed() {
            return names.get(3);
        }
    }

    private enum Action {
        MARK,
        SET,
        SET_IN_PROFILE,
        SET_IN_ALL_OVERLAYS,
        UNSET,
        REPLACE,
        RENAME,
        PROMOTE,
        ROLL_BACK,
        UNDO,
        ROLL_BACK_TO_TIME,
        DELETE
    }

    private enum Door {
        PUT,
        CHANGE,
        APPLY,
        CANARY
    }

    @Test
    void secretKeysStaySecret_andOthersStayPlaintext(@TempDir Path directory) throws IOException {
        Map<String, String> faults = new TreeMap<>();
        Set<Action> succeeded = EnumSet.noneOf(Action.class);
        try (SequenceRunner runner = new SequenceRunner(directory)) {
            for (int seed = 0; seed < Integer.getInteger("attune.tries", RunScope.choose(25, 200)); seed++)
                new Sequence(runner.createNode(), Files.createTempDirectory(directory, "run"), seed)
                        .run(faults, succeeded);
        }

        assertThat(faults.keySet())
                .as("%s", faults.values().stream().findFirst())
                .isEmpty();
        assertThat(succeeded).containsExactlyInAnyOrder(Action.values());
    }

    private static final class Sequence {
        private final InMemoryNode node;
        private final Path directory;
        private final Random random;
        private final List<String> log = new ArrayList<>();
        private final List<Instant> times = new ArrayList<>();
        private final Set<String> secretNames = new TreeSet<>();

        private String way = "";
        private int values;

        Sequence(InMemoryNode node, Path directory, int seed) {
            this.node = node;
            // The overlay gets random keys, and so need not have all of its default file.
            node.accept("hides-keys,empty-content");
            this.directory = directory;
            this.random = new Random(seed);
            log.add("seed " + seed);
        }

        void run(Map<String, String> faults, Set<Action> succeeded) throws IOException {
            execute("put " + SHARED + " --text bus.doorCode={secret}" + createValue(Setting.IMPORTED))
                    .requireSuccess();
            node.send("ann", "PUT", "/apps/base/files/base.properties/settings", "{\"public\": true}")
                    .requireSuccess();
            write(
                            Door.PUT,
                            MAIN,
                            Map.of(
                                    "pay.apiHandle",
                                    createValue(Setting.PAY),
                                    "mail.relayWord",
                                    createValue(Setting.MAIL)))
                    .requireSuccess();
            for (int i = 0; i < STEPS; i++) {
                times.add(Instant.ofEpochMilli(node.millis.addAndGet(1000)));
                node.millis.addAndGet(1000);
                Map<String, Set<String>> before = readLines();
                Action action = i == 1 ? Action.MARK : pick(List.of(Action.values()));
                way = action.toString();
                if (perform(action).succeeded()) succeeded.add(action);
                String fault = check(before, readLines());
                if (fault.isEmpty()) continue;
                faults.putIfAbsent(way + ": " + fault, String.join("\n", log));
                return;
            }
        }

        private String check(Map<String, Set<String>> before, Map<String, Set<String>> after) {
            for (String file : FILES)
                for (String line : after.get(file)) {
                    if (before.get(file).contains(line)) continue;
                    String name = line.substring(0, line.indexOf('='));
                    Setting setting = Setting.of(name);
                    boolean encrypted = line.contains("{sealed:");
                    // A new overlay may copy what its default file has.
                    boolean copied =
                            before.get(file).isEmpty() && before.get(MAIN).contains(line);
                    log.add(file + " gets " + line);
                    if (!encrypted && !copied && (setting == Setting.IMPORTED || secretNames.contains(name)))
                        return "plaintext in " + describe(file, setting);
                    if (encrypted && (setting == Setting.POOL || setting == Setting.HOST))
                        return "encrypted in " + describe(file, setting);
                }
            return "";
        }

        private static String describe(String file, Setting setting) {
            return setting == Setting.IMPORTED ? "an importer" : file;
        }

        private Response perform(Action action) throws IOException {
            String file = pick(FILES);
            String address = "prod/shop/" + file;
            Setting setting = pick(List.of(Setting.values()));
            String name = setting.names.get(random.nextInt(3));
            String assignment = name + " " + createValue(setting);
            return switch (action) {
                case MARK -> mark(pick(List.of(Setting.PAY, Setting.MAIL)));
                case SET -> execute("set " + address + " " + assignment);
                case SET_IN_PROFILE -> execute("set " + address + " " + assignment + " --profile eu");
                case SET_IN_ALL_OVERLAYS -> execute("set prod/shop/" + MAIN + " " + assignment + " --all-overlays");
                case UNSET -> execute("unset " + address + " " + name);
                case REPLACE -> {
                    Map<String, String> keys = readKeys(file);
                    keys.keySet().removeAll(setting.names.subList(0, 3));
                    keys.put(name, createValue(setting));
                    yield write(pick(List.of(Door.values())), file, keys);
                }
                case RENAME -> rename(file);
                case PROMOTE -> {
                    execute("put test/shop/" + file + " --text " + assignment.replace(' ', '='))
                            .requireSuccess();
                    yield read(file).isEmpty()
                            ? new Response(false, "")
                            : execute("promote test/shop/" + file + " prod -y --key " + name);
                }
                case ROLL_BACK -> execute("rollback " + address + " " + (1 + random.nextInt(3)));
                case UNDO -> execute("rollback " + address + " -y");
                case ROLL_BACK_TO_TIME ->
                    send(
                            "POST",
                            "/rollback?app=shop&to=" + pick(times)
                                    + pick(List.of("&secrets=true", "&keepSecrets=true")));
                case DELETE -> file.equals(MAIN) ? new Response(false, "") : send("DELETE", toPath(file));
            };
        }

        private Response mark(Setting setting) {
            String name = setting.names.get(0);
            Response response = execute("set prod/shop/" + MAIN + " " + name + " {secret}" + createValue(setting));
            if (response.succeeded()) secretNames.addAll(setting.names.subList(0, 3));
            return response;
        }

        /** The author types the value of a secret under another name. */
        private Response rename(String file) throws IOException {
            Map<String, String> keys = readKeys(file);
            for (String name : List.copyOf(keys.keySet())) {
                String value = keys.getOrDefault(name, "");
                String renamed = Setting.of(name).renamed();
                if (!value.startsWith("{sealed:") || read(file).contains(renamed)) continue;
                keys.keySet().removeAll(Setting.of(name).names);
                keys.put(renamed, node.decrypt(value));
                Response response = write(pick(List.of(Door.values())), file, keys);
                if (response.succeeded()) secretNames.add(renamed);
                return response;
            }
            return new Response(false, "");
        }

        private Response write(Door door, String file, Map<String, String> keys) throws IOException {
            way += " by " + door;
            String text = keys.entrySet().stream()
                    .map(each -> each.getKey() + "=" + each.getValue() + "\n")
                    .collect(Collectors.joining("", "attune.import=base/base.properties\n", ""));
            String folder = "source" + log.size();
            String local = folder + "/shop/" + file;
            Files.createDirectories(directory.resolve(local).getParent());
            Files.writeString(directory.resolve(local), text);
            log.add(text);
            String address = "prod/shop/" + file;
            return switch (door) {
                case PUT -> execute("put " + address + " -f " + local);
                case CHANGE -> execute("release prod -m m --put shop/" + file + "=" + local);
                case APPLY ->
                    execute("apply prod " + folder
                            + Stream.of(Setting.values())
                                    .flatMap(each -> each.names.stream())
                                    .map(name -> " --delete-secret " + name)
                                    .collect(Collectors.joining()));
                case CANARY -> {
                    Response response = execute("canary set " + address + " trial --percent 10 -f " + local);
                    yield response.succeeded() ? execute("canary release " + address + " trial") : response;
                }
            };
        }

        /** Values of different settings differ in length. */
        private String createValue(Setting setting) {
            return "v" + "x".repeat(setting.ordinal() + 1) + (1000 + ++values);
        }

        private Map<String, Set<String>> readLines() {
            return FILES.stream()
                    .collect(Collectors.toMap(
                            file -> file, file -> listAssignments(read(file)).collect(Collectors.toSet())));
        }

        /** Returns the keys for all profiles. */
        private Map<String, String> readKeys(String file) {
            Map<String, String> keys = new LinkedHashMap<>();
            listAssignments(read(file).split("#---", -1)[0])
                    .map(line -> line.split("=", 2))
                    .forEach(pair -> keys.put(pair[0], pair[1]));
            return keys;
        }

        private static Stream<String> listAssignments(String text) {
            return text.lines()
                    .filter(line -> line.contains("=") && !line.startsWith(PROFILE) && !line.startsWith("attune."));
        }

        private String read(String file) {
            Response response = node.send("ann", "GET", toPath(file), "");
            return response.succeeded() ? response.text() : "";
        }

        private static String toPath(String file) {
            String[] names = file.split("/", -1);
            return "/apps/shop/files/" + names[1] + "?cluster=" + names[0];
        }

        private Response send(String method, String path) {
            Response response = node.send("ann", method, path, "");
            log.add(method + " " + path + " -> " + response.summarize());
            return response;
        }

        private Response execute(String command) {
            Response response = NodeTransport.runCommand(node, directory, "ann", command);
            log.add(command + " -> " + response.summarize());

            return response;
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
