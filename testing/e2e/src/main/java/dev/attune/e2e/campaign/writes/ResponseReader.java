package dev.attune.e2e.campaign.writes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.attune.simulator.outcome.WriteResponse;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the outcome of a write from the responses of the REST API. */
final class ResponseReader {
    private static final Pattern COUNT = Pattern.compile("applied on (\\d+) of (\\d+)");
    private static final Pattern BLAME = Pattern.compile("(\\w+/[\\w-]+) (?:rejected|could not apply) the release");
    private static final Pattern ABSTENTIONS = Pattern.compile("(?: and (\\d+) more)? abstained");
    private static final Pattern UNCHECKED = Pattern.compile("(?:no vote from|not checked by) [^;(]*|[^;]* abstained");

    private ResponseReader() {}

    /** Reads a response that leaves no rollout to follow. */
    static WriteResponse readWrite(HttpResponse<String> response, JsonNode body, WorkloadFile file) {
        String status = response.statusCode() + " from " + response.uri().getAuthority() + ": ";
        if (response.statusCode() / 100 != 2) {
            String detail = body.path("detail").asText();
            return toFailure(classify(body.path("code").asText(), detail), status + detail);
        }
        String text = status
                + Stream.of("Attune-Delivery", "Attune-Warning")
                        .flatMap(each -> response.headers().allValues(each).stream())
                        .collect(Collectors.joining("; "));
        Matcher count = COUNT.matcher(text);
        boolean counts = count.find();
        int applied = counts ? Integer.parseInt(count.group(1)) : 0;
        int missed = counts ? Integer.parseInt(count.group(2)) - applied : 0;
        return new WriteResponse(
                Outcome.RELEASED, body.path("release").asLong(), applied, missed, listUnchecked(text, file), "", text);
    }

    private static Outcome classify(String code, String detail) {
        return switch (code) {
            case "FAILED_PRECONDITION" -> {
                if (detail.startsWith("Nothing was published")) yield Outcome.REFUSED;
                yield detail.contains("was rolled back") || detail.contains("replaced")
                        ? Outcome.ROLLED_BACK
                        : Outcome.BUSY;
            }
            case "CONFLICT", "OVERLOADED", "NOT_LEADER", "UNAVAILABLE", "DEADLINE_EXCEEDED", "NO_SPACE", "COMPACTED" ->
                Outcome.BUSY;
            case "OUTCOME_UNKNOWN" -> Outcome.UNKNOWN;
            default -> throw new IllegalStateException("a valid write failed with " + code + ": " + detail);
        };
    }

    /** Reads a rollout that has ended. */
    static WriteResponse readRollout(JsonNode rollout, WorkloadFile file) {
        String phase = rollout.path("phase").asText();
        JsonNode states = rollout.path("states");
        String text = rollout.path("strategy").asText() + " rollout " + rollout.path("number") + " " + phase + " "
                + states + "; " + rollout.path("reason").asText();
        if (!phase.equals("COMMITTED"))
            return toFailure(phase.equals("ABORTED") ? Outcome.REFUSED : Outcome.ROLLED_BACK, text);
        // An instance that abstains has the state APPLIED too, and the reason names only the first.
        Matcher abstentions = ABSTENTIONS.matcher(text);
        int abstained =
                abstentions.find() ? 1 + Integer.parseInt(Objects.requireNonNullElse(abstentions.group(1), "0")) : 0;
        return new WriteResponse(
                Outcome.RELEASED,
                rollout.path("files").path(0).path("after").asLong(),
                states.path("APPLIED").asInt() - abstained,
                states.path("LOST").asInt() + abstained,
                listUnchecked(text, file),
                "",
                text);
    }

    private static WriteResponse toFailure(Outcome outcome, String text) {
        Matcher blame = BLAME.matcher(text);
        return WriteResponse.of(outcome, blame.find() ? blame.group(1) : "", text);
    }

    private static Set<String> listUnchecked(String text, WorkloadFile file) {
        return file.readers().stream()
                .filter(each -> UNCHECKED.matcher(text).results().anyMatch(found -> found.group()
                        .contains(each)))
                .collect(Collectors.toSet());
    }
}
