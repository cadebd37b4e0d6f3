package dev.attune.e2e.campaign.writes;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.RecordedWrite;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Checks the rollouts that take the writes of one protected environment through a canary. Thread-safe. */
final class CanaryStages {
    private final Set<String> stagedWrites = new HashSet<>();
    private final Set<Long> secondTests = new HashSet<>();
    private final Set<Violation> violations = new LinkedHashSet<>();

    private static boolean isStage(JsonNode rollout) {
        return rollout.path("onInconclusive").asString().equals("proceed");
    }

    /** Checks the state of any rollout. */
    synchronized void observe(JsonNode rollout) {
        if (!isStage(rollout)) return;
        stagedWrites.add(rollout.path("message").asString());
        if (rollout.path("stage").asInt() > 1) observeSecondTest(rollout);
        if (rollout.path("paused").asBoolean())
            violations.add(new Violation(
                    Violation.Kind.WRITE_PAUSED,
                    describe(rollout) + " waits for a person: "
                            + rollout.path("reason").asString()));
    }

    private void observeSecondTest(JsonNode rollout) {
        String reason = rollout.path("reason").asString();
        secondTests.add(rollout.path("number").asLong());
        boolean isEarly = reason.startsWith("the first test failed")
                && rollout.path("states").has("APPLIED");
        boolean isUnsettled =
                rollout.path("phase").asString().equals("COMMITTED") && reason.contains("could not judge the release");
        if (isEarly || isUnsettled)
            violations.add(new Violation(
                    Violation.Kind.DOUBT_IGNORED, describe(rollout) + " went on after a failed test: " + reason));
    }

    synchronized int countSecondTests() {
        return secondTests.size();
    }

    /** Checks the rollouts of one response, which were all read at the same revision. */
    synchronized void observeAll(JsonNode rollouts) {
        Map<String, JsonNode> running = new HashMap<>();
        for (JsonNode each : rollouts) {
            observe(each);
            if (!isStage(each) || each.path("ended").asBoolean()) continue;
            for (String application : listReaders(each)) {
                JsonNode other = running.put(application, each);
                if (other != null)
                    violations.add(new Violation(
                            Violation.Kind.CANARIES_OVERLAP,
                            describe(other) + " and " + describe(each) + " test " + application + " at the same time"));
            }
        }
    }

    private static List<String> listReaders(JsonNode rollout) {
        String owner = rollout.at("/files/0/application").asString();
        return owner.equals(WorkloadFile.SHARED.application()) ? WorkloadFile.SHARED.readers() : List.of(owner);
    }

    private static String describe(JsonNode rollout) {
        return "rollout " + rollout.path("number") + " of "
                + rollout.path("message").asString();
    }

    /** Returns a write with the mode in which the server has delivered it. */
    synchronized RecordedWrite classify(RecordedWrite write) {
        if (!stagedWrites.contains(write.id())) return write;
        return new RecordedWrite(
                write.id(),
                RecordedWrite.Mode.PROTECTED,
                write.file(),
                write.values(),
                write.startMillis(),
                write.endMillis(),
                write.response(),
                write.retry());
    }

    synchronized List<Violation> listViolations() {
        return List.copyOf(violations);
    }
}
