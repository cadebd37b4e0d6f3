package dev.attune.rollout.plan;

import dev.attune.model.rollout.RestartScope;
import java.util.List;
import java.util.TreeSet;

/**
 * The files, strategy and settings of a rollout.
 *
 * @param files files of one environment, which are switched atomically
 * @param author who requested the rollout
 * @param webhook the URL to notify when it ends; empty for none
 * @param lostAfterMillis how long an instance may be disconnected before it counts as lost
 * @param change the id of the change that these files belong to; empty for none
 */
public record RolloutPlan(
        List<FileMove> files,
        Strategy strategy,
        String author,
        String message,
        String webhook,
        long lostAfterMillis,
        String change,
        RestartPlan restarts) {
    /** The maximum number of files in a rollout, which is also the limit for a change. */
    public static final int FILES_MAX = 10_000;

    /** The maximum length of the author, in characters. */
    public static final int AUTHOR_MAX = 256;

    /** The maximum length of the message, in characters. */
    public static final int MESSAGE_MAX = 4096;

    /** The maximum length of the webhook URL, in characters. */
    public static final int WEBHOOK_MAX = 2048;

    /** The maximum length of a change id, in characters. */
    public static final int CHANGE_MAX = 128;

    /** Creates a plan whose files do not belong to a change. */
    public RolloutPlan(
            List<FileMove> files,
            Strategy strategy,
            String author,
            String message,
            String webhook,
            long lostAfterMillis) {
        this(files, strategy, author, message, webhook, lostAfterMillis, "");
    }

    /** Creates a plan that requests no restarts. */
    public RolloutPlan(
            List<FileMove> files,
            Strategy strategy,
            String author,
            String message,
            String webhook,
            long lostAfterMillis,
            String change) {
        this(files, strategy, author, message, webhook, lostAfterMillis, change, RestartPlan.DEFAULT);
    }

    public RolloutPlan {
        files = List.copyOf(files);
        if (files.isEmpty() || files.size() > FILES_MAX)
            throw new IllegalArgumentException("files: " + files.size() + " (expected: 1.." + FILES_MAX + ")");
        TreeSet<String> names = new TreeSet<>();
        for (FileMove each : files) {
            if (each.before() == each.after()
                    ? files.size() > 1 && !onlyRestarts(files, restarts)
                    : onlyRestarts(files, restarts))
                throw new IllegalArgumentException("after: " + each.after()
                        + " (expected: equal to before exactly if the rollout only restarts or edits a canary rule)");
            if (!names.add(each.file().toString()))
                throw new IllegalArgumentException("files: " + each.file() + " twice (expected: once)");
            if (!each.file().environment().equals(files.get(0).file().environment()))
                throw new IllegalArgumentException("files: of several environments (expected: one)");
        }
        requireLength("author", author, AUTHOR_MAX);
        requireLength("message", message, MESSAGE_MAX);
        requireLength("webhook", webhook, WEBHOOK_MAX);
        requireLength("change", change, CHANGE_MAX);
        Deadlines.requireMillis("lostAfterMillis", 1, lostAfterMillis);
    }

    /** Returns the environment of all the files. */
    public String environment() {
        return files.get(0).file().environment();
    }

    public RolloutPlan withFiles(List<FileMove> moved) {
        return new RolloutPlan(moved, strategy, author, message, webhook, lostAfterMillis, change, restarts);
    }

    public RolloutPlan withStrategy(Strategy other) {
        return new RolloutPlan(files, other, author, message, webhook, lostAfterMillis, change, restarts);
    }

    /** Returns this plan with other restarts. */
    public RolloutPlan withRestarts(RestartPlan other) {
        return new RolloutPlan(files, strategy, author, message, webhook, lostAfterMillis, change, other);
    }

    public RolloutKind kind() {
        if (onlyRestarts(files, restarts)) return RolloutKind.RESTART;
        if (strategy instanceof Strategy.Checked checked && checked.direct())
            return checked.published() ? RolloutKind.PUBLISHED_WRITE : RolloutKind.CHECKED_WRITE;
        return strategy instanceof Strategy.Progressive staged
                        && staged.undecided() == Strategy.Progressive.Undecided.PROCEED
                ? RolloutKind.PROTECTED_WRITE
                : RolloutKind.RELEASE;
    }

    /** Returns whether the rollout sets, changes or drops a canary rule. Only the lock of its file has the rules. */
    public boolean changesOnlyRules() {
        return files.get(0).before() == files.get(0).after() && !onlyRestarts(files, restarts);
    }

    private static boolean onlyRestarts(List<FileMove> files, RestartPlan restarts) {
        return restarts.scope() == RestartScope.PENDING
                || (restarts.scope() == RestartScope.ALL
                        && files.get(0).before() == files.get(0).after());
    }

    private static void requireLength(String what, String text, int max) {
        if (text.length() > max)
            throw new IllegalArgumentException(what + ": " + text.length() + " characters (expected: <= " + max + ")");
    }
}
