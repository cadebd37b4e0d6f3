package dev.attune.services.notify.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.format.SecretSyntax;
import dev.attune.rollout.record.StoredReasons;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One event, as it is stored and as a generic webhook receives it. It never contains the content of a file or a log.
 *
 * @param id the same for each retry, so that a receiver can ignore duplicates
 * @param type the word of an {@link EventType}, {@value #TEST} or {@value #EVENTS_LOST}
 * @param time in ISO 8601
 * @param summary one line for people
 * @param message the reason that the author or the server gave; may be empty
 * @param labels details that depend on the type, such as {@code author} and {@code change}
 * @param link the page of the event in the console; null if the channel has no console URL
 */
public record Notification(
        String id,
        String type,
        String environment,
        String time,
        String summary,
        String message,
        List<String> applications,
        List<ReleasedFile> files,
        Map<String, String> labels,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String link) {
    /** The type of a test message. */
    public static final String TEST = "test";

    /** The type of the message that every channel gets when history was compacted before its events were read. */
    public static final String EVENTS_LOST = "events-lost";

    /** The maximum length of a summary or a message, in characters. */
    public static final int TEXT_MAX = 1000;

    /** The maximum number of files in one notification. */
    public static final int FILES_MAX = 40;

    private static final int APPLICATIONS_MAX = 100;

    // The end of a marked value is not known in free text, so everything after the mark is masked.
    private static final Pattern SECRET = Pattern.compile("(?is)\\{secret}.*|\\{sealed:[^}]*}?");

    /**
     * A file and its release numbers.
     *
     * @param before 0 if the file did not exist
     * @param after 0 if the file is deleted
     */
    public record ReleasedFile(String file, long before, long after) {}

    public Notification {
        summary = sanitize(summary);
        message = sanitize(message);
        applications = applications.stream().distinct().toList();
        files = files.stream().limit(FILES_MAX).toList();
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /** Creates a notification without a link. */
    public Notification(
            String id,
            String type,
            String environment,
            String time,
            String summary,
            String message,
            List<String> applications,
            List<ReleasedFile> files,
            Map<String, String> labels) {
        this(id, type, environment, time, summary, message, applications, files, labels, null);
    }

    /** Returns a copy that links to the page of the event in the console at this URL, which ends with a slash. */
    public Notification withLink(String consoleUrl) {
        return new Notification(
                id,
                type,
                environment,
                time,
                summary,
                message,
                applications,
                files,
                labels,
                type.equals(EventType.PROBLEM.word()) ? consoleUrl : consoleUrl + "envs/" + environment + findPage());
    }

    private String findPage() {
        if (labels.containsKey("change")) return "/changes/" + labels.get("change");
        if (labels.containsKey("rollout")) return "/rollouts/" + labels.get("rollout");
        if (applications.size() != 1) return "";
        String application = "/apps/" + applications.get(0);
        return application + (labels.containsKey("policy") ? "/policies/" + labels.get("policy") : "/timeline");
    }

    /** Returns a notification that is about no application. */
    public static Notification of(String id, String type, String environment, Instant time, String summary) {
        return new Notification(id, type, environment, time.toString(), summary, "", List.of(), List.of(), Map.of());
    }

    /** Returns a copy for the channels of an environment. */
    public Notification withEnvironment(String name) {
        return new Notification(id, type, name, time, summary, message, applications, files, labels, link);
    }

    /** Returns a copy with another message. */
    public Notification withMessage(String text) {
        return new Notification(id, type, environment, time, summary, text, applications, files, labels, link);
    }

    private static String sanitize(String text) {
        String masked = SECRET.matcher(StoredReasons.withoutLogText(text)).replaceAll(SecretSyntax.MASK);
        return masked.codePointCount(0, masked.length()) <= TEXT_MAX
                ? masked
                : masked.substring(0, masked.offsetByCodePoints(0, TEXT_MAX - 1)) + "…";
    }

    /** Returns the notification with a list of applications that is short enough to store. Truncation retains the preferred ones. */
    public Notification limitApplications(List<String> preferred) {
        if (applications.size() <= APPLICATIONS_MAX) return this;
        List<String> listed = Stream.concat(preferred.stream().filter(applications::contains), applications.stream())
                .distinct()
                .limit(APPLICATIONS_MAX)
                .toList();
        return new Notification(id, type, environment, time, summary, message, listed, files, labels, link);
    }
}
