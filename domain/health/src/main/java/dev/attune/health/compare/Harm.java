package dev.attune.health.compare;

import dev.attune.health.work.Symptom;
import dev.attune.health.work.WorkKind;
import java.util.List;
import java.util.Locale;

/**
 * A way in which an application does worse than before.
 *
 * @param subject the route, the id of the log template or the name of the guard; empty for all requests
 * @param instances the instances that it is limited to; empty for the whole application
 * @param before a share of the responses, a mean duration in seconds, or else a count that was expected
 * @param count the requests, lines or instances that the figures come from
 * @param sure whether it affects most of the application, and is clear after one minute
 * @param kind the work that is harmed
 * @param mayBeRetries whether failures were added while no successes were clearly lost, as by a poison message. That is never undone
 */
public record Harm(
        Symptom symptom,
        String subject,
        List<String> instances,
        double before,
        double after,
        long count,
        boolean sure,
        WorkKind kind,
        boolean mayBeRetries) {
    private static final int NAMES_SHOWN = 3;

    public Harm {
        instances = List.copyOf(instances);
    }

    /** Creates harm that retries cannot explain. */
    public Harm(
            Symptom symptom,
            String subject,
            List<String> instances,
            double before,
            double after,
            long count,
            boolean sure,
            WorkKind kind) {
        this(symptom, subject, instances, before, after, count, sure, kind, false);
    }

    /** Creates harm to requests, or to the application as a whole. */
    public Harm(
            Symptom symptom,
            String subject,
            List<String> instances,
            double before,
            double after,
            long count,
            boolean sure) {
        this(symptom, subject, instances, before, after, count, sure, WorkKind.REQUESTS);
    }

    /** Returns the harm of a report of deaths. */
    public static Harm ofDeaths(int died, int instances, boolean sure) {
        return new Harm(Symptom.DIES, "", List.of(), instances, died, instances, sure);
    }

    /** Returns the harm of a guard that a team has added to the protection. */
    public static Harm ofGuard(String name) {
        return new Harm(Symptom.GUARD, name, List.of(), 0, 1, 1, true);
    }

    /** Returns whether this harm should replace an open finding: it is clearer, or it is sure and the other is of a lesser kind. */
    public boolean exceeds(Harm open) {
        if (!sure) return isUndoable() && !open.isUndoable();
        return !open.sure || symptom.compareTo(open.symptom) < 0;
    }

    /** Returns whether it is of a kind for an automatic undo. 4xx responses and redirects must be sure, because clients cause waves of them. */
    public boolean isUndoable() {
        return switch (symptom) {
            case FAILS, ABANDONED, SILENT, SLOWS -> instances.isEmpty() && !mayBeHarmless();
            case DIES, UNREADY, REJECTS, REDIRECTS, GUARD -> sure;
            case NEW_ERROR, MULTIPLIES -> false;
        };
    }

    /** Returns whether work has stopped that may just not arrive, as when a queue is empty. That is reported, but never undone. */
    public boolean mayBeIdleness() {
        return symptom == Symptom.SILENT && kind != WorkKind.REQUESTS;
    }

    /** Returns whether an empty queue, a poison message or the outage of another service would look the same. */
    public boolean mayBeHarmless() {
        return mayBeIdleness() || mayBeRetries || !kind.isOwn();
    }

    Harm markRetries() {
        return new Harm(symptom, subject, instances, before, after, count, false, kind, true);
    }

    public Harm limitTo(List<String> names) {
        return new Harm(symptom, subject, names, before, after, count, false, kind, mayBeRetries);
    }

    /** Returns the harm in words, with its figures. It quotes no log line, because that may contain a value. */
    public String describe() {
        String figures = kind == WorkKind.REQUESTS || symptom == Symptom.SLOWS || symptom == Symptom.MULTIPLIES
                ? describeRequests()
                : describeOtherWork();
        if (mayBeRetries)
            figures = kind == WorkKind.MESSAGES
                    ? figures + ", but this may be one message that is being retried"
                    : figures + ", but this may be one operation that is being retried";
        return instances.isEmpty() ? figures : "on " + describeInstances() + ", " + figures;
    }

    /** Works like {@link #describe}, for harm whose reference is the instances without the change. */
    public String describeBeside() {
        return describe().replace(" (before: ", " (baseline: ");
    }

    private String describeOtherWork() {
        if (symptom == Symptom.SILENT)
            return "the " + kind.describe(subject) + " have stopped: none instead of about " + Math.round(before);
        String outcome = switch (symptom) {
            case REJECTS -> "were refused";
            case ABANDONED -> "were canceled";
            default -> "failed";
        };
        return Math.round(after * count) + " of " + count + " " + kind.describe(subject) + " " + outcome + " (before: "
                + formatShare(before) + ")";
    }

    private String describeRequests() {
        String requests = count + " " + kind.describe(subject);
        String shares = " (before: " + formatShare(before) + ")";
        return switch (symptom) {
            case DIES -> Math.round(after) + " of " + count + " instances died";
            case UNREADY -> Math.round(after) + " of " + count + " instances are not ready";
            case ABANDONED -> formatShare(after) + " of " + requests + " were abandoned by their clients" + shares;
            case FAILS -> formatShare(after) + " of " + requests + " got 5xx responses" + shares;
            case REJECTS -> formatShare(after) + " of " + requests + " got 4xx responses" + shares;
            case REDIRECTS -> formatShare(after) + " of " + requests + " were redirected" + shares;
            case SILENT ->
                after > 0
                        ? "only " + Math.round(after) + " " + kind.describe(subject) + " completed, instead of about "
                                + Math.round(before)
                        : subject.isEmpty()
                                ? "no request completed, instead of about " + Math.round(before)
                                : "no request to " + subject + " completed, instead of about " + Math.round(before);
            case SLOWS ->
                requests + " took " + formatDuration(after) + " on average (before: " + formatDuration(before) + ")";
            case MULTIPLIES ->
                "there were " + requests + ", instead of about " + Math.round(before) + " for the same work";
            case GUARD -> "guard " + subject + " is firing";
            case NEW_ERROR -> "the log has " + count + " lines of a new error, template " + subject;
        };
    }

    /** Returns the names of the first instances. */
    public String describeInstances() {
        int more = instances.size() - NAMES_SHOWN;
        return String.join(", ", instances.subList(0, Math.min(NAMES_SHOWN, instances.size())))
                + (more > 0 ? " and " + more + " more" : "");
    }

    public static String formatShare(double share) {
        return String.format(Locale.ROOT, share > 0 && share < 0.095 ? "%.1f%%" : "%.0f%%", 100 * share);
    }

    public static String formatDuration(double seconds) {
        return String.format(Locale.ROOT, seconds < 0.01 ? "%.1f ms" : "%.0f ms", 1_000 * seconds);
    }
}
