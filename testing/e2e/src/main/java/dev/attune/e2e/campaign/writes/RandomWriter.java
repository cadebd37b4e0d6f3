package dev.attune.e2e.campaign.writes;

import dev.attune.harness.rest.RestClient;
import dev.attune.simulator.outcome.RecordedWrite;
import dev.attune.simulator.outcome.RecordedWrite.Mode;
import dev.attune.simulator.outcome.ValueEffect;
import dev.attune.simulator.outcome.WriteResponse;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import dev.attune.simulator.outcome.WriteWorkload;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** One user who writes the files of an environment with default options, and waits for each outcome. Not thread-safe. */
final class RandomWriter {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String AWAITS_CANARY = "An earlier write is being tested on a canary";
    private static final long RETRY_MILLIS = 300;

    private final WorkloadContext context;
    private final EnvironmentLog log;
    private final Random random;

    RandomWriter(WorkloadContext context, EnvironmentLog log, Random random) {
        this.context = context;
        this.log = log;
        this.random = random;
    }

    private record Request(String method, String path, String body) {}

    /** Creates a file. */
    void create(WorkloadFile file) throws InterruptedException {
        while (put(file, createValue(ValueEffect.GOOD)) != Outcome.RELEASED)
            if (context.nowMillis() > WorkloadContext.RECOVERY.toMillis())
                throw new IllegalStateException(file.address() + " cannot be created");
    }

    /** Writes these files until the faults stop. */
    void run(List<WorkloadFile> files) throws InterruptedException {
        try (SdkWriter sdk = new SdkWriter(context, log)) {
            while (!context.isHealing()) {
                WorkloadFile file = files.get(random.nextInt(files.size()));
                try {
                    if (context.workload() == WriteWorkload.DEPLOYMENTS) writeGood(file, sdk);
                    else writeAny(file, sdk);
                } catch (IOException e) {
                    // A request before the write has failed, so there is no outcome to record.
                    context.pause(RETRY_MILLIS);
                }
                context.pause(random.nextLong(200));
            }
        }
    }

    /** Returns whether the file accepts a good value again. That write also waits for all earlier ones. */
    boolean writeLast(WorkloadFile file) throws InterruptedException {
        while (set(file, file.keys().get(0), createValue(ValueEffect.GOOD), log.isProtected()) != Outcome.RELEASED) {
            if (context.isOverdue()) return false;
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
        return true;
    }

    private void writeGood(WorkloadFile file, SdkWriter sdk) throws IOException, InterruptedException {
        String value = createValue(random.nextInt(20) == 0 ? ValueEffect.SLOW : ValueEffect.GOOD);
        if (random.nextInt(4) == 0) sdk.publish(file, value);
        else set(file, file.keys().get(random.nextInt(file.keys().size())), value);
    }

    private void writeAny(WorkloadFile file, SdkWriter sdk) throws IOException, InterruptedException {
        String key = file.keys().get(random.nextInt(file.keys().size()));
        String value = createValue(ValueEffect.draw(random.nextInt(1_000)));
        int percent = random.nextInt(100);
        if (percent < 56) set(file, key, value);
        else if (percent < 71) sdk.publish(file, value);
        else if (percent < 75) put(file, value);
        else if (percent < 85) force(file, value, key, value);
        else if (percent < 87) forceLastEdit(file);
        else if (percent < 91) rollBack(file);
        else if (percent < 94) releaseCanary(file, value);
        else rollOut(file, key, value);
    }

    private String createValue(ValueEffect effect) {
        return effect.toValue(log.nextNumber());
    }

    private String toPath(WorkloadFile file, String rest, String id) {
        return file.toPath(log.environment()) + rest + "?message=" + id;
    }

    private Outcome set(WorkloadFile file, String key, String value) throws InterruptedException {
        return set(file, key, value, false);
    }

    private Outcome set(WorkloadFile file, String key, String value, boolean skipsCanary) throws InterruptedException {
        log.recordEdit(file, key, value);
        return write(
                value,
                Mode.CHECKED,
                file,
                Map.of(key, value),
                new Request(
                        "PUT", toPath(file, "/keys/" + key, value) + (skipsCanary ? "&strategy=checked" : ""), value));
    }

    private Outcome put(WorkloadFile file, String value) throws InterruptedException {
        return write(
                value,
                Mode.CHECKED,
                file,
                file.fill(value),
                new Request("PUT", toPath(file, "", value), file.toContent(value)));
    }

    /** Writes without a vote. If that breaks the instances, a checked write repairs them a little later. */
    private void force(WorkloadFile file, String id, String key, String value) throws InterruptedException {
        write(
                id,
                Mode.IMMEDIATE,
                file,
                Map.of(key, value),
                new Request("PUT", toPath(file, "/keys/" + key, id) + "&strategy=immediate", value));
        if (ValueEffect.of(value) == ValueEffect.GOOD) return;
        context.pause(random.nextLong(2_000));
        String repair = createValue(ValueEffect.GOOD);
        // Instances that die at each start cannot vote.
        if (ValueEffect.of(value) == ValueEffect.CRASHES) force(file, repair, key, repair);
        else set(file, key, repair);
    }

    private void forceLastEdit(WorkloadFile file) throws InterruptedException {
        var edit = log.findLastEdit(file);
        if (edit.isPresent())
            force(
                    file,
                    "forced-" + log.nextNumber(),
                    edit.get().getKey(),
                    edit.get().getValue());
    }

    private void rollBack(WorkloadFile file) throws IOException, InterruptedException {
        long release = log.findRelease(file, random.nextInt(3));
        JsonNode target = context.drawNode(random)
                .withHeader("Accept", "application/json")
                .json("GET", file.toPath(log.environment()) + "?release=" + release, "");
        String id = "rollback-" + log.nextNumber();
        write(
                id,
                Mode.ROLLBACK,
                file,
                file.readValues(target),
                new Request("POST", toPath(file, "/rollback", id) + "&to=" + release, ""));
    }

    /** The rule matches no instance, so none runs the value before its release. */
    private void releaseCanary(WorkloadFile file, String value) throws IOException, InterruptedException {
        ObjectNode body = JSON.createObjectNode().put("text", file.toContent(value));
        body.putObject("labels").put("canary", "true");
        String rule = "/gray/rule-" + log.nextNumber();
        context.drawNode(random).call("PUT", toPath(file, rule, value), body.toString());
        Outcome outcome = write(
                value,
                Mode.CANARY_RELEASE,
                file,
                file.fill(value),
                new Request("POST", toPath(file, rule + "/promote", value), ""));
        if (outcome != Outcome.RELEASED) context.drawNode(random).call("DELETE", toPath(file, rule, value), "");
    }

    private void rollOut(WorkloadFile file, String key, String value) throws InterruptedException {
        ObjectNode body = JSON.createObjectNode().put("message", value);
        body.putArray("files")
                .addObject()
                .put("application", file.application())
                .put("file", file.fileName())
                .putObject("set")
                .put(key, value);
        if (random.nextInt(4) > 0)
            body.put("strategy", "progressive")
                    .putArray("stages")
                    .addObject()
                    .put("count", 1)
                    .put("seconds", 1 + random.nextInt(3));
        write(value, Mode.ROLLOUT, file, Map.of(key, value), new Request("POST", toRolloutsPath(), body.toString()));
    }

    private String toRolloutsPath() {
        return "/api/v1/envs/" + log.environment() + "/rollouts";
    }

    private Outcome write(String id, Mode mode, WorkloadFile file, Map<String, String> values, Request request)
            throws InterruptedException {
        RestClient node = drawNode(id);
        long startMillis = context.nowMillis();
        WriteResponse response = send(node, mode, file, request);
        // The CLI waits for its turn in this way. In the other workload, a busy write is no failure.
        while (context.workload() == WriteWorkload.DEPLOYMENTS
                && response.text().contains(AWAITS_CANARY)
                && !context.isOverdue()) response = send(node, mode, file, request);
        long endMillis = context.nowMillis();
        boolean isUnknown = response.outcome() == Outcome.UNKNOWN;
        // Faults lose too few responses, so some writers act as if theirs was lost.
        WriteResponse retry =
                isUnknown || (isStored(response) && random.nextInt(8) == 0) ? retry(id, mode, file, request) : null;
        log.add(new RecordedWrite(
                id,
                mode,
                file.address(),
                values,
                startMillis,
                isUnknown ? context.nowMillis() : endMillis,
                response,
                retry));
        if (response.outcome() == Outcome.BUSY) TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        return response.outcome();
    }

    private RestClient drawNode(String requestId) throws InterruptedException {
        return context.drawNode(random).withHeader("Attune-Request-Id", requestId);
    }

    /** Status 200 means that the content was current already. */
    private static boolean isStored(WriteResponse response) {
        return response.outcome() == Outcome.ROLLED_BACK
                || (response.outcome() == Outcome.RELEASED && !response.text().startsWith("200 "));
    }

    /** Sends the request to any node, until the response is about the write and not only about this attempt. */
    private WriteResponse retry(String id, Mode mode, WorkloadFile file, Request request) throws InterruptedException {
        while (!context.isOverdue()) {
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            WriteResponse response = send(drawNode(id), mode, file, request);
            boolean asksForRetry = response.outcome() == Outcome.UNKNOWN
                    || (response.outcome() == Outcome.BUSY && !response.text().matches("(?s)(409|412) .*"));
            if (asksForRetry) continue;
            // Without the first response, nobody may have seen that the write had a canary.
            if (log.isProtected()) observeRollouts();
            return response;
        }
        return WriteResponse.of(Outcome.UNKNOWN, "", "no retry has got an outcome");
    }

    private WriteResponse send(RestClient node, Mode mode, WorkloadFile file, Request request)
            throws InterruptedException {
        try {
            HttpResponse<String> response = context.sendWrite(node, request.method(), request.path(), request.body());
            JsonNode body = JSON.readTree(response.body());
            if (mode == Mode.ROLLOUT && response.statusCode() / 100 == 2)
                return follow(body.path("number").asString(), "", file);
            if (response.statusCode() != 202) return ResponseReader.readWrite(response, body, file);
            String rollout = response.headers().firstValue("Attune-Rollout").orElseThrow();
            if (log.isProtected()) observeRollouts();
            return follow(rollout.substring(rollout.indexOf('/') + 1), ResponseReader.readNotes(response), file);
        } catch (ConnectException e) {
            return WriteResponse.of(Outcome.BUSY, "", "the node is down");
        } catch (IOException e) {
            return WriteResponse.of(Outcome.UNKNOWN, "", e.toString());
        }
    }

    private void observeRollouts() throws InterruptedException {
        try {
            JsonNode list = context.drawNode(random)
                    .withTimeout(Duration.ofSeconds(2))
                    .json("GET", toRolloutsPath() + "?limit=10", "");
            log.stages().observeAll(list.path("rollouts"));
        } catch (IOException e) {
            // The write's own outcome does not depend on this request.
        }
    }

    private WriteResponse follow(String number, String notes, WorkloadFile file) throws InterruptedException {
        String path = toRolloutsPath() + "/" + number;
        String last = "";
        while (!context.isOverdue()) {
            try {
                HttpResponse<String> response = context.drawNode(random)
                        .withTimeout(Duration.ofSeconds(10))
                        .get(path + "?wait=5");
                // Only the last few successful writes keep their rollouts.
                if (response.statusCode() == 404)
                    return WriteResponse.of(Outcome.UNKNOWN, "", "rollout " + number + " is deleted");
                last = response.body();
                JsonNode rollout = JSON.readTree(last);
                log.stages().observe(rollout);
                if (rollout.path("ended").asBoolean()) return ResponseReader.readRollout(rollout, notes, file);
                // A stage whose canaries keep stopping waits for its operator.
                if (rollout.path("paused").asBoolean()) context.drawNode(random).call("POST", path + "/abort", "");
            } catch (IOException e) {
                last = e.toString();
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
        return WriteResponse.of(Outcome.OPEN, "", "rollout " + number + ": " + last);
    }
}
