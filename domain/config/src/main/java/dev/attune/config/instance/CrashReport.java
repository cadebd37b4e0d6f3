package dev.attune.config.instance;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.SystemKeys;
import java.time.Instant;

/**
 * The latest release after which most instances of an application died.
 *
 * @param instances the number of instances at the time of the release
 * @param current the current release of the file when this was noticed, which tuning may have made since
 */
public record CrashReport(String application, Suspect suspect, int died, int instances, long current) {
    private static final String FOLDER = "launch-crash/";

    /**
     * A release of one of the application's files, or of a file that it imports.
     *
     * @param timeMillis epoch milliseconds
     * @param created whether the file did not exist before
     */
    public record Suspect(Coordinate file, long release, long timeMillis, boolean created) {}

    public static Bytes key(InstanceScope application) {
        return SystemKeys.of(FOLDER + application.toPrefix());
    }

    public static CrashReport decode(Bytes stored) {
        return Records.read(stored, CrashReport.class);
    }

    public String describe() {
        return died + " of " + instances + " instances of " + suspect.file.environment() + "/" + application
                + " died after release " + suspect.release + " of " + suspect.file;
    }

    /** Returns the command that undoes the release, with the application's other files of the same write. */
    public String toUndoCommand() {
        return "attune rollback " + suspect.file.environment() + "/" + application + " --to "
                + Instant.ofEpochMilli(suspect.timeMillis) + " --shared" + (suspect.created ? " --delete-new" : "");
    }
}
