package dev.attune.rollout.plan;

import dev.attune.model.rollout.RestartScope;
import java.util.List;
import java.util.TreeSet;

/**
 * What a rollout is to do.
 *
 * @param files of one environment, moved as one
 * @param author who asked for it
 * @param webhook where its end is told; empty for nowhere
 * @param lostAfterMillis how long an instance may be without connection before it counts as lost
 * @param change id of the change whose edits these files are; empty for none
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
    /** Most files of one rollout: as many as a change has. */
    public static final int FILES_MAX = 10_000;

    /** Longest author, in characters. */
    public static final int AUTHOR_MAX = 256;

    /** Longest message, in characters. */
    public static final int MESSAGE_MAX = 4096;

    /** Longest address of a webhook, in characters. */
    public static final int WEBHOOK_MAX = 2048;

    /** Longest id of a change, in characters. */
    public static final int CHANGE_MAX = 128;

    /** A plan of files that are of no change. */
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
            if ((each.before() == each.after()) != (restarts.scope() == RestartScope.PENDING))
                throw new IllegalArgumentException(
                        "after: " + each.after() + " (expected: equal to before exactly if the rollout only restarts)");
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

    /** The environment that all files lie in. */
    public String environment() {
        return files.get(0).file().environment();
    }

    /** This plan over {@code moved} files. */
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

    /** Returns whether the rollout only works through pending restarts. It neither changes nor locks its files. */
    public boolean onlyRestarts() {
        return restarts.scope() == RestartScope.PENDING;
    }

    /** Returns whether an ordinary write started the rollout; see {@link Strategy.Checked}. */
    public boolean isDirect() {
        return strategy instanceof Strategy.Checked checked && checked.direct();
    }

    /** Returns whether the files were switched before the rollout was stored; see {@link Strategy.Checked}. */
    public boolean isPublished() {
        return strategy instanceof Strategy.Checked checked && checked.published();
    }

    private static void requireLength(String what, String text, int max) {
        if (text.length() > max)
            throw new IllegalArgumentException(what + ": " + text.length() + " characters (expected: <= " + max + ")");
    }
}
