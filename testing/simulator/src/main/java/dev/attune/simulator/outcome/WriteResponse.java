package dev.attune.simulator.outcome;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What Attune said of a write.
 *
 * @param release the release that it names; 0 for none
 * @param applied the number of instances that it says applied the write
 * @param missed the number of instances that it says did not respond, or abstained
 * @param unchecked the applications that it names as unchecked
 * @param blamed the instance that it says rejected the write or failed; empty for none
 * @param text the response as it arrived
 */
public record WriteResponse(
        Outcome outcome, long release, int applied, int missed, Set<String> unchecked, String blamed, String text) {
    private static final Pattern COUNT = Pattern.compile("applied on (\\d+) of (\\d+)");
    private static final Pattern INSTANCE = Pattern.compile("\\w+/[\\w-]+|and (\\d+) more");
    private static final Pattern BLAME = Pattern.compile("(\\w+/[\\w-]+) (?:rejected|could not apply) the release");
    private static final Pattern UNCHECKED = Pattern.compile(
            "unconfirmed by [^;]*|no vote from [^;(]*|no instance of [^;]* checked|\\w+/[^;]* abstained");
    private static final Pattern ALL_UNCHECKED = Pattern.compile("no instance (has )?checked");

    private static final Pattern SILENT_NODE = Pattern.compile("node \\S+ did not respond|the instances on node ");

    public WriteResponse {
        unchecked = Set.copyOf(unchecked);
    }

    /** The outcomes. A write that was too early for its turn is {@code BUSY}, and so is one that found no quorum. */
    public enum Outcome {
        RELEASED,
        REFUSED,
        BUSY,
        ROLLED_BACK,
        OPEN,
        UNKNOWN;

        boolean isFinal() {
            return this != OPEN && this != UNKNOWN;
        }

        boolean isUnpublished() {
            return this == REFUSED || this == BUSY;
        }
    }

    /** Returns whether it says that the instances of a node were left out. */
    boolean namesSilentNode() {
        return SILENT_NODE.matcher(text).find();
    }

    /** Reads the summary and the warnings of a successful write, which these applications read. */
    public static WriteResponse parseSuccess(long release, String text, List<String> readers) {
        Matcher count = COUNT.matcher(text);
        boolean counts = count.find();
        int applied = counts ? Integer.parseInt(count.group(1)) : 0;
        int missed = counts ? Integer.parseInt(count.group(2)) - applied : countNamed(text);
        Set<String> unchecked = readers.stream()
                .filter(each -> ALL_UNCHECKED.matcher(text).find()
                        || UNCHECKED
                                .matcher(text)
                                .results()
                                .anyMatch(found -> found.group().contains(each)))
                .collect(Collectors.toSet());
        return new WriteResponse(Outcome.RELEASED, release, applied, missed, unchecked, "", text);
    }

    /** An SDK writer gets no summary, but its warnings name the instances that were missed. */
    private static int countNamed(String warnings) {
        return INSTANCE.matcher(warnings)
                .results()
                .mapToInt(each -> each.group(1) == null ? 1 : Integer.parseInt(each.group(1)))
                .sum();
    }

    /** Reads the reason for which a write has failed. */
    public static WriteResponse parseFailure(Outcome outcome, String text) {
        Matcher blame = BLAME.matcher(text);
        return of(outcome, blame.find() ? blame.group(1) : "", text);
    }

    /** Returns a response that counts no instances. */
    public static WriteResponse of(Outcome outcome, String blamed, String text) {
        return new WriteResponse(outcome, 0, 0, 0, Set.of(), blamed, text);
    }
}
