package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.delivery.rollouts.RolloutJson;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Random writes, repairs and verdicts in a protected environment. After each step, it checks what every instance gets. */
final class ProtectedSequence {
    private static final int STEPS = 40;
    private static final String TUNED_KEY = Key.POOL.toString();

    private final Random random;
    private final InMemoryNode node;
    private final SourceFolder source;
    private final List<String> script = new ArrayList<>();
    private final Map<ProtectedFile, Map<String, String>> current = new EnumMap<>(ProtectedFile.class);
    private final Map<App, Stage> stages = new EnumMap<>(App.class);
    private final List<Version> versions = new ArrayList<>();
    private Consumer<String> events = event -> {};
    private boolean isProtected;
    private boolean overloaded;
    private int lastValue = 1;

    /** A write that is on its canary, or between two tests. */
    private record Stage(ProtectedFile file, String key, String value, long rollout, long release, Test test) {
        Stage in(Test next) {
            return new Stage(file, key, value, rollout, release, next);
        }
    }

    private enum Test {
        FIRST,
        WITHDRAWN,
        SECOND
    }

    /** A release that was current. */
    private record Version(ProtectedFile file, long release, Map<String, String> values) {}

    ProtectedSequence(long seed, InMemoryNode node, SourceFolder source) {
        this.random = new Random(seed);
        this.node = node;
        this.source = source;
    }

    /** @param listener gets a word for each notable outcome */
    void run(Consumer<String> listener) throws IOException, InterruptedException {
        events = listener;
        for (ProtectedFile file : ProtectedFile.values()) current.put(file, new TreeMap<>(ProtectedFile.FIRST));
        send("PUT", ProtectedFile.SHOP.toPath(), ProtectedFile.SHOP.format(ProtectedFile.FIRST) + TUNED_KEY + ": 1\n")
                .requireSuccess();
        send("PUT", ProtectedFile.MAIL.toPath(), ProtectedFile.MAIL.format(ProtectedFile.FIRST))
                .requireSuccess();
        apply(ProtectedFile.FIRST).requireSuccess();
        send("PUT", "/apps/shop/files/pool.policy", SteppedPolicy.TEXT).requireSuccess();
        toggleProtection();
        for (int i = 0; i < STEPS; i++) {
            node.millis.addAndGet(1_000);
            node.reportInstances();
            for (ProtectedFile file : List.of(ProtectedFile.SHOP, ProtectedFile.MAIL))
                versions.add(new Version(file, node.readPointer(file.app).stable(), Map.copyOf(valuesOf(file))));
            runStep();
            for (ProtectedFile file : ProtectedFile.values()) checkServed(file);
        }
    }

    private void runStep() throws IOException, InterruptedException {
        ProtectedFile file = random.nextBoolean() ? ProtectedFile.SHOP : ProtectedFile.MAIL;
        String key = random.nextBoolean() ? "a" : "b";
        String value = Integer.toString(++lastValue);
        boolean flagIsOn = "true".equals(valuesOf(file).get("flag"));
        int percent = random.nextInt(100);
        if (percent < 26) write(file, key, value);
        else if (percent < 36) write(ProtectedFile.SOURCE, key, value);
        else if (percent < 44) repair(file, "flag", Boolean.toString(!flagIsOn), "");
        else if (percent < 50) repair(file, key, value, "?emergency=true&message=incident");
        else if (percent < 57) repair(file, key, value, "?strategy=immediate");
        else if (percent < 62) writeIntended(file, key, value);
        else if (percent < 68) rollBack(versions.get(random.nextInt(versions.size())));
        else if (percent < 78) judge(file.app, Judgement.PASSED);
        else if (percent < 88) doubt(file.app);
        else if (percent < 93) judge(file.app, Judgement.FAILED);
        else if (percent < 95) passDeadline();
        else if (percent < 97) tune();
        else if (percent < 98 || !isProtected) toggleProtection();
    }

    /** An ordinary write waits for the stage of its application, or after the protection is turned off, for that of its key. */
    private void write(ProtectedFile file, String key, String value) throws IOException, InterruptedException {
        script.add("write " + file + " " + key + "=" + value);
        // A pipeline stops the rollout of its own earlier commit.
        Stage obsolete = file == ProtectedFile.SOURCE && hasStage(file) ? stages.get(file.app) : null;
        boolean waits = obsolete == null && (isProtected ? stages.containsKey(file.app) : isOnCanary(file, key));
        Response response = file == ProtectedFile.SOURCE
                ? apply(with(valuesOf(file), key, value))
                : send("PUT", file.toPath() + "/keys/" + key, value);
        if (waits) {
            requireWaiting(response);
            return;
        }
        response.requireSuccess();
        if (obsolete != null) end(obsolete, Phase.ROLLED_BACK);
        if (!isProtected) {
            valuesOf(file).put(key, value);
            return;
        }
        JsonNode rollout = read("/rollouts?limit=1").at("/rollouts/0");
        assertThat(rollout.path("phase").asString()).as("the newest rollout").isEqualTo("STAGE");
        stages.put(
                file.app,
                new Stage(
                        file,
                        key,
                        value,
                        rollout.path("number").asLong(),
                        rollout.at("/files/0/after").asLong(),
                        Test.FIRST));
        events.accept("staged");
    }

    /** An intended write gets no stage. It is not urgent, so it waits for a stage of the same key. */
    private void writeIntended(ProtectedFile file, String key, String value) {
        script.add("intended " + file + " " + key + "=" + value);
        Response response = send("PUT", file.toPath() + "/keys/" + key + "?intended=true", value);
        if (isOnCanary(file, key)) {
            requireWaiting(response);
            return;
        }
        response.requireSuccess();
        valuesOf(file).put(key, value);
    }

    private void requireWaiting(Response response) {
        assertThat(response.text())
                .as("the response")
                .contains(isProtected ? ProtectedWrites.WAITS : "is still being delivered");
        // The writer gives up.
        node.protection.forgetRenewals();
        node.protection.expireTickets(InMemoryNode.ENVIRONMENT);
        events.accept("waited");
    }

    private void repair(ProtectedFile file, String key, String value, String options) {
        // Without protection, a write of a listed key is an ordinary write.
        if (options.isEmpty() && !isProtected) return;
        script.add("repair " + file + " " + key + "=" + value + options);
        send("PUT", file.toPath() + "/keys/" + key + options, value).requireSuccess();
        valuesOf(file).put(key, value);
        followRepair(file, Set.of(key));
    }

    private void rollBack(Version target) {
        Map<String, String> values = valuesOf(target.file);
        if (values.equals(target.values)) return;
        script.add("rollback " + target.file + " " + target.values);
        send("POST", target.file.toPath() + "/rollback?to=" + target.release, "")
                .requireSuccess();
        Map<String, String> changed = new TreeMap<>(target.values);
        changed.entrySet().removeAll(values.entrySet());
        values.putAll(changed);
        followRepair(target.file, changed.keySet());
    }

    /** A repair must end the stage of its own key. It may end that of another key of its file, or be merged into it. */
    private void followRepair(ProtectedFile file, Set<String> keys) {
        Stage stage = stages.get(file.app);
        if (stage == null || stage.file != file) return;
        boolean replaced = keys.contains(stage.key) || readRecord(stage).phase().isEnd();
        events.accept(replaced ? "replaced" : "merged");
        if (replaced) end(stage, Phase.ROLLED_BACK);
    }

    private void judge(App app, Judgement judgement) throws IOException, InterruptedException {
        Stage stage = stages.get(app);
        if (stage == null) return;
        script.add(judgement + " " + app);
        if (stage.test == Test.WITHDRAWN && judgement == Judgement.PASSED) {
            say(stage, Judgement.WELL);
            stages.put(app, stage.in(Test.SECOND));
            events.accept("tested again");
            return;
        }
        node.rollouts.judge(InMemoryNode.ENVIRONMENT, stage.rollout, judgement, "the test's verdict");
        node.settle();
        boolean passed = judgement == Judgement.PASSED;
        events.accept(passed ? "passed" : "failed");
        end(stage, passed ? Phase.COMMITTED : Phase.ROLLED_BACK);
        if (passed || stage.file != ProtectedFile.SOURCE) return;
        script.add("rerun");
        Response rerun = apply(with(valuesOf(stage.file), stage.key, stage.value));
        assertThat(rerun.succeeded()).as("the pipeline repeats a stopped edit").isFalse();
        assertThat(rerun.text()).contains("rollout " + stage.rollout);
        events.accept("refused again");
    }

    /** The first doubt takes the value back, and the second stops the write. */
    private void doubt(App app) {
        Stage stage = stages.get(app);
        if (stage == null || stage.test == Test.WITHDRAWN) return;
        script.add("doubt " + app);
        say(stage, Judgement.DOUBT);
        if (stage.test == Test.FIRST) stages.put(app, stage.in(Test.WITHDRAWN));
        else end(stage, Phase.ROLLED_BACK);
        events.accept("doubted");
    }

    private void say(Stage stage, Judgement judgement) {
        node.rollouts.judge(
                InMemoryNode.ENVIRONMENT,
                stage.rollout,
                judgement,
                judgement == Judgement.WELL ? ": " + readRecord(stage).targets() + " connected" : "in the test");
        node.settle();
        assertThat(Boolean.TRUE.equals(
                        RolloutJson.record(readRecord(stage)).progress().withdrawn()))
                .as("whether a client sees that the value is withdrawn")
                .isEqualTo(readRecord(stage).isWithdrawn());
    }

    /** A stage that gets no verdict does not pause. It goes on, unless a test has failed. */
    private void passDeadline() {
        script.add("deadline");
        node.millis.addAndGet(Duration.ofMinutes(8).toMillis());
        node.settle();
        for (Stage each : List.copyOf(stages.values())) {
            end(each, each.test == Test.FIRST ? Phase.COMMITTED : Phase.ROLLED_BACK);
            events.accept("timed out");
        }
    }

    /** The policy needs an hour, which no stage outlasts. */
    private void tune() {
        passDeadline();
        script.add("tune");
        overloaded = !overloaded;
        node.reportInstances();
        node.policy.run(overloaded ? 1 : 0, () -> {
            node.settle();
            node.reportInstances();
            assertThat(ProtectedFile.SHOP.readServed(node).stream()
                            .map(each -> each.get(TUNED_KEY))
                            .distinct())
                    .as("the tuned values of the instances")
                    .hasSize(1);
        });
        if (Integer.toString(Key.TUNED)
                .equals(ProtectedFile.SHOP.readServed(node).get(0).get(TUNED_KEY))) events.accept("tuned");
    }

    private void toggleProtection() {
        isProtected = !isProtected;
        script.add("protect " + isProtected);
        send("PUT", "/settings", "{\"protect\": " + isProtected + ", \"untestedKeys\": {\"*\": [\"flag\"]}}")
                .requireSuccess();
    }

    private void end(Stage stage, Phase expected) {
        assertThat(readRecord(stage).phase()).as("the end of %s", stage).isEqualTo(expected);
        stages.remove(stage.file.app);
        if (expected == Phase.COMMITTED) valuesOf(stage.file).put(stage.key, stage.value);
        JsonNode listed = read(stage.file.toPath() + "/releases?limit=1&before=" + (stage.release + 1))
                .at("/releases/0");
        assertThat(listed.path("outcome").asString().equals("released"))
                .as("whether the history shows %s as released: %s", stage, listed)
                .isEqualTo(expected == Phase.COMMITTED);
    }

    private void checkServed(ProtectedFile file) {
        List<Map<String, String>> served = file.readServed(node);
        served.forEach(each -> each.remove(TUNED_KEY));
        List<Map<String, String>> others =
                served.stream().filter(each -> !each.equals(valuesOf(file))).toList();
        Stage stage = stages.get(file.app);
        assertThat(others)
                .as("the instances that do not get %s of %s", valuesOf(file), file)
                .isEqualTo(
                        stage == null || stage.file != file || stage.test == Test.WITHDRAWN
                                ? List.of()
                                : List.of(with(valuesOf(file), stage.key, stage.value)));
        if (stage != null) assertThat(readRecord(stage).paused()).as("paused").isFalse();
    }

    private boolean hasStage(ProtectedFile file) {
        return stages.values().stream().anyMatch(each -> each.file == file);
    }

    private boolean isOnCanary(ProtectedFile file, String key) {
        return stages.values().stream().anyMatch(each -> each.file == file && each.key.equals(key));
    }

    private Map<String, String> valuesOf(ProtectedFile file) {
        return Objects.requireNonNull(current.get(file));
    }

    private static Map<String, String> with(Map<String, String> values, String key, String value) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.put(key, value);
        return changed;
    }

    private RolloutRecord readRecord(Stage stage) {
        return node.rollouts.record(InMemoryNode.ENVIRONMENT, stage.rollout);
    }

    private Response apply(Map<String, String> values) throws IOException, InterruptedException {
        ProtectedFile file = ProtectedFile.SOURCE;
        return source.applyOnly(file.app + "/default/" + file.fileName, file.format(values), Set.of(), false);
    }

    private JsonNode read(String path) {
        Response response = send("GET", path, "");
        response.requireSuccess();
        return Json.tree(Bytes.utf8(response.text()));
    }

    private Response send(String method, String path, String body) {
        return node.send(InMemoryNode.OPERATOR.name(), method, path, body);
    }

    /** Returns the steps so far. */
    @Override
    public String toString() {
        return String.join("; ", script);
    }
}
