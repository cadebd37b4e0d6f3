package dev.attune.config.release;

import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ReleaseKind;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The author, message, time and options of a release.
 *
 * @param author the name of the principal
 * @param message the author's reason; may be empty
 * @param timeMillis epoch milliseconds, by the clock of the serving node
 * @param baseRelease the release that must be current; 0 for no file; {@link #ANY_BASE} to skip the check
 * @param rollout the number of the rollout that delivers the release; {@link #WAITING} if that rollout has not locked
 *     the file yet; 0 to make the release current at once
 * @param kind the kind of the release, if new content is published
 * @param mayReadSecrets whether the author is known to have the permission to read the secrets of the file
 * @param exemptions the rules that the author skips, and has the permission to skip
 * @param permissions null if the contents are not from a request, or were checked when they were stored in a change
 */
public record ReleaseMetadata(
        String author,
        String message,
        long timeMillis,
        long baseRelease,
        long rollout,
        ReleaseKind kind,
        boolean mayReadSecrets,
        Set<Exemption> exemptions,
        @Nullable AuthorPermissions permissions) {
    /** Accepts any current release as the base. */
    public static final long ANY_BASE = -1;

    /**
     * The release is written, but not served until its rollout gets the file's lock, which another rollout may hold.
     */
    public static final long WAITING = -1;

    /** Creates the metadata of a release that becomes current at once. */
    public ReleaseMetadata(String author, String message, long timeMillis, long baseRelease) {
        this(author, message, timeMillis, baseRelease, 0, ReleaseKind.NORMAL);
    }

    /** Creates the metadata of a normal release that a rollout delivers. */
    public ReleaseMetadata(String author, String message, long timeMillis, long baseRelease, long rollout) {
        this(author, message, timeMillis, baseRelease, rollout, ReleaseKind.NORMAL);
    }

    public ReleaseMetadata(
            String author, String message, long timeMillis, long baseRelease, long rollout, ReleaseKind kind) {
        this(author, message, timeMillis, baseRelease, rollout, kind, false, Set.of(), null);
    }

    public ReleaseMetadata withMayReadSecrets(boolean allowed) {
        return new ReleaseMetadata(
                author, message, timeMillis, baseRelease, rollout, kind, allowed, exemptions, permissions);
    }

    public ReleaseMetadata withExemptions(Set<Exemption> granted) {
        if (granted.isEmpty() && exemptions.isEmpty()) return this;
        return new ReleaseMetadata(
                author, message, timeMillis, baseRelease, rollout, kind, mayReadSecrets, granted, permissions);
    }

    public ReleaseMetadata withPermissions(@Nullable AuthorPermissions held) {
        return new ReleaseMetadata(
                author, message, timeMillis, baseRelease, rollout, kind, mayReadSecrets, exemptions, held);
    }

    /** Returns whether the author is known to have the permission to read the secrets of the file's whole application. */
    public boolean mayReadAllSecrets(Coordinate file) {
        return mayReadSecrets && permissions != null && permissions.readsAllSecrets(file);
    }

    public boolean has(Exemption exemption) {
        return exemptions.contains(exemption);
    }

    /** Returns a copy for delivery by this rollout. */
    public ReleaseMetadata by(long number) {
        return new ReleaseMetadata(
                author, message, timeMillis, baseRelease, number, kind, mayReadSecrets, exemptions, permissions);
    }

    /** Returns a copy that marks the release as made by a tuning policy. */
    public ReleaseMetadata byPolicy() {
        return new ReleaseMetadata(
                author,
                message,
                timeMillis,
                baseRelease,
                rollout,
                ReleaseKind.TUNING,
                mayReadSecrets,
                exemptions,
                permissions);
    }

    /** Returns a copy that marks all edits as parts of a rollback, including deletions and whole contents. */
    public ReleaseMetadata asRollback() {
        return new ReleaseMetadata(
                author,
                message,
                timeMillis,
                baseRelease,
                rollout,
                ReleaseKind.ROLLBACK,
                mayReadSecrets,
                exemptions,
                permissions);
    }

    public ReleaseMetadata {
        exemptions =
                exemptions.isEmpty() ? Collections.emptySet() : Collections.unmodifiableSet(EnumSet.copyOf(exemptions));
        if (rollout < WAITING) throw new IllegalArgumentException("rollout: " + rollout + " (expected: >= -1)");
        if (baseRelease < ANY_BASE)
            throw new IllegalArgumentException("baseRelease: " + baseRelease + " (expected: >= -1)");
    }
}
