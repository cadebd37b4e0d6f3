package dev.attune.e2e.campaign.writes;

import dev.attune.simulator.outcome.WriteResponse;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads the outcome of a write from the responses of the REST API. */
final class ResponseReader {

    private static final Pattern ABSTENTIONS = Pattern.compile("(?: and (\\d+) more)? abstained");

    private ResponseReader() {}

    /** Reads a response that leaves no rollout to follow. */
    static WriteResponse readWrite(HttpResponse<String> response, JsonNode body, WorkloadFile file) {
        String status = response.statusCode() + " from " + response.uri().getAuthority() + ": ";
        if (response.statusCode() / 100 != 2) {
            String detail = body.path("detail").asString();
            return WriteResponse.parseFailure(classify(body.path("code").asString(), detail), status + detail);
        }
        return WriteResponse.parseSuccess(body.path("release").asLong(), status + readNotes(response), file.readers());
    }

    /** Returns the summary and the warnings of a successful or open write. */
    static String readNotes(HttpResponse<String> response) {
        return Stream.of("Attune-Delivery", "Attune-Warning", "Attune-Coded-Warnings")
                .flatMap(each -> response.headers().allValues(each).stream())
                .collect(Collectors.joining("; "));
    }

    /** Returns the outcome that an error stands for. */
    static Outcome classify(String code, String detail) {
        return switch (code) {
            case "FAILED_PRECONDITION" -> {
                if (detail.contains("while this write waited")) yield Outcome.BUSY;
                if (detail.startsWith("Nothing was published")) yield Outcome.REFUSED;
                yield detail.startsWith("The write was") || detail.startsWith("Stopped ") || detail.contains("replaced")
                        ? Outcome.ROLLED_BACK
                        : Outcome.BUSY;
            }
            case "CONFLICT", "OVERLOADED", "NOT_LEADER", "UNAVAILABLE", "DEADLINE_EXCEEDED", "NO_SPACE", "COMPACTED" ->
                Outcome.BUSY;
            case "ALREADY_APPLIED" -> Outcome.RELEASED;
            case "OUTCOME_UNKNOWN" -> Outcome.UNKNOWN;
            default -> throw new IllegalStateException("a valid write failed with " + code + ": " + detail);
        };
    }

    /** Reads a rollout that has ended, after a response with these notes. */
    static WriteResponse readRollout(JsonNode rollout, String notes, WorkloadFile file) {
        String phase = rollout.path("phase").asString();
        JsonNode states = rollout.path("states");
        String text = rollout.path("strategy").asString() + " rollout " + rollout.path("number") + " " + phase + " "
                + states + "; " + rollout.path("reason").asString();
        if (!phase.equals("COMMITTED"))
            return WriteResponse.parseFailure(phase.equals("ABORTED") ? Outcome.REFUSED : Outcome.ROLLED_BACK, text);
        // An instance that abstains has the state APPLIED too, and the reason names only the first.
        Matcher abstentions = ABSTENTIONS.matcher(text);
        int abstained =
                abstentions.find() ? 1 + Integer.parseInt(Objects.requireNonNullElse(abstentions.group(1), "0")) : 0;
        int responded = states.path("APPLIED").asInt();
        String summary = "applied on " + (responded - abstained) + " of "
                + (responded + states.path("LOST").asInt());
        return WriteResponse.parseSuccess(
                rollout.path("files").path(0).path("after").asLong(),
                String.join("; ", summary, text, notes),
                file.readers());
    }
}
