package dev.attune.workflows.bulk;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.files.ExposedReleases;
import dev.attune.api.files.PurgeResponse;
import dev.attune.api.files.RetentionResponse;
import dev.attune.api.transfer.SearchResponse;
import dev.attune.http.Reply;
import dev.attune.http.memory.Reservation;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.retention.ReleaseRetention;
import dev.attune.services.write.settings.SettingsService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs operations on many files for callers. What a caller may not read is refused or omitted. Thread-safe; blocks. */
public final class BulkFileService {
    private final FileSearch search;
    private final EnvironmentExporter export;

    private final ReleaseRetention retention;

    public BulkFileService(FileService files, SettingsService settings, ReleaseRetention retention) {

        this.search = new FileSearch(files, settings);
        this.export = new EnvironmentExporter(files, settings);

        this.retention = retention;
    }

    /** Finds keys and values in the current files that the caller may see. */
    public SearchResponse search(Principal caller, FileSearch.Criteria criteria) {
        caller.require(Permission.KNOWN);
        return search.run(caller, criteria);
    }

    /** Returns the current files that the caller may see, as a zip. Fails with {@code TOO_LARGE}. */
    public Reply export(Principal caller, EnvironmentExporter.Criteria criteria, Reservation memory) {
        caller.require(List.of(Verb.READ), criteria.environment(), "", "");
        return export.of(caller, criteria, memory);
    }

    /** Applies an environment's retention settings now. See {@link ReleaseRetention#run(String, Coordinate, long)}. */
    public RetentionResponse retain(Principal caller, String environment, @Nullable Coordinate from, long millisMax) {
        caller.require(List.of(Verb.ADMIN), environment, "", "");
        return retention.run(environment, from, millisMax);
    }

    /** Deletes one release that no instance gets; returns the revision. */
    public PurgeResponse purge(Principal caller, Coordinate file, long release, String reason) {
        caller.require(file, Verb.ADMIN);
        return retention.purge(caller.name(), file, release, reason);
    }

    /** Deletes the contents of the rejected changes that {@link #findExposed} names. */
    public void purgeRejected(Principal caller, Coordinate file, String key, String reason) {
        caller.require(file, Verb.ADMIN);
        retention.purgeRejected(caller.name(), file, key, reason);
    }

    /** Returns the releases of a file that have a secret in plaintext: this key, or for an empty key a current secret. */
    public ExposedReleases findExposed(Principal caller, Coordinate file, String key, boolean withCopies) {
        caller.require(file, Verb.READ);
        return retention.findExposed(file, key, withCopies ? caller.rights() : null);
    }
}
