package dev.attune.config.instance;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.SystemKeys;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The releases after which most instances of an application died, or one died twice.
 *
 * @param suspect the earliest of them; any of them can be the cause
 * @param times the time of each write, in epoch milliseconds
 * @param instances the number of instances at the time of the release
 * @param current the current release of the file when this was noticed, which tuning may have made since
 * @param sinceStart null unless new processes have died, and a good start is known
 * @param restarted whether their new processes run. A deployment that kills processes and reports no version looks the same
 */
public record CrashReport(
        String application,
        Suspect suspect,
        List<Long> times,
        int died,
        int instances,
        long current,
        @Nullable SinceStart sinceStart,
        boolean restarted) {
    private static final String FOLDER = "launch-crash/";

    /**
     * A release of one of the application's files, or of a file that it imports.
     *
     * @param release 0 for the deletion of the file
     * @param timeMillis the time of its write, in epoch milliseconds
     * @param created whether going back before it deletes a file
     * @param write the number of its write; 0 in the report of an earlier version
     * @param reachedMillis when the instances got it, which in a rollout is later than its write
     */
    public record Suspect(
            Coordinate file, long release, long timeMillis, boolean created, long write, long reachedMillis) {
        public Suspect {
            reachedMillis = Math.max(timeMillis, reachedMillis);
        }
    }

    /**
     * The comparison with the last good start.
     *
     * @param changes describes the changed keys and version
     * @param files the files whose keys it may name
     * @param newVersion whether the code that died has never run well, so that no undo is known to help
     * @param diedMillis the time of the last death, in epoch milliseconds
     * @param uptimeMillis how long such processes run
     */
    public record SinceStart(
            String changes, List<String> files, boolean newVersion, long diedMillis, long uptimeMillis) {}

    public boolean offersUndo() {
        return sinceStart == null || !sinceStart.newVersion;
    }

    public static Bytes key(InstanceScope application) {
        return SystemKeys.of(FOLDER + application.toPrefix());
    }

    public static CrashReport decode(Bytes stored) {
        return Records.read(stored, CrashReport.class);
    }

    /** Returns this report with the releases of a later one added. */
    public CrashReport merge(CrashReport later) {
        return new CrashReport(
                application,
                new Suspect(
                        suspect.file,
                        suspect.release,
                        suspect.timeMillis,
                        suspect.created || later.suspect.created,
                        suspect.write,
                        suspect.reachedMillis),
                Stream.concat(times.stream(), later.times.stream()).distinct().toList(),
                later.died,
                later.instances,
                current,
                later.sinceStart,
                later.restarted);
    }

    public CrashReport markRestarted() {
        return new CrashReport(application, suspect, times, died, instances, current, sinceStart, true);
    }

    public String describe() {
        if (!offersUndo())
            return died + " of " + instances + " instances of " + suspect.file.environment() + "/" + application
                    + " died with a new version of their code";
        if (suspect.release == 0)
            return died + " of " + instances + " instances of " + suspect.file.environment() + "/" + application
                    + " died after the deletion of " + suspect.file;
        if (times.size() > 1)
            return died + " of " + instances + " instances of " + suspect.file.environment() + "/" + application
                    + " died after " + times.size() + " releases, starting with release " + suspect.release + " of "
                    + suspect.file;
        return died + " of " + instances + " instances of " + suspect.file.environment() + "/" + application
                + " died after release " + suspect.release + " of " + suspect.file;
    }

    /** Returns the command that undoes the write, or after several, puts the application back before the earliest. Without an undo to offer, it lists the writes. */
    public String toUndoCommand() {
        if (!offersUndo())
            return "attune history " + suspect.file.environment() + " --since "
                    + Instant.ofEpochMilli(suspect.timeMillis);
        if (times.size() == 1 && suspect.write != 0)
            return "attune rollback " + suspect.file.environment() + " --write " + suspect.write;
        return "attune rollback " + suspect.file.environment() + "/" + application + " --to "
                + Instant.ofEpochMilli(suspect.timeMillis) + " --shared --secrets"
                + (suspect.created ? " --delete-new" : "");
    }
}
