package dev.attune.services.write.edits;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.release.FileKeys;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.auth.holders.CoveringTokens;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.catalog.CatalogEntry;
import dev.attune.services.files.catalog.CatalogReader;
import dev.attune.services.files.outcomes.ErasedName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handles the deleted and erased names that one request uses again. Not thread-safe; blocks. */
public final class ReusedNames {
    private final StoreView view;
    private final long nowMillis;
    private final Map<Bytes, Long> lastReleases = new HashMap<>();

    public ReusedNames(StoreView view, long nowMillis) {
        this.view = view;
        this.nowMillis = nowMillis;
    }

    /** Returns the snapshot on which to plan an edit. Reads only if the edit creates a file. */
    public FileSnapshot prepare(FileEdit edit, FileSnapshot stored) {
        boolean creates = edit instanceof FileEdit.Put
                || edit instanceof FileEdit.PutEncrypted
                || edit instanceof FileEdit.EditKeys;
        if (!creates || stored.current() > 0) return stored;
        Coordinate file = stored.file();
        long last = Math.max(check(file.environment(), ""), check(file.environment(), file.application()));
        return last > 0 && stored.pointer().isEmpty() ? stored.continueAfter(last) : stored;
    }

    /** Warns of what a name inherits, and returns its last erased release or 0. An empty application stands for the environment. */
    public long check(String environment, String application) {
        return lastReleases.computeIfAbsent(ErasedName.key(environment, application), key -> {
            List<@Nullable KeyValue> found = view.getAll(List.of(CatalogEntry.key(environment, application), key));
            boolean deleted = CatalogEntry.decode(found.get(0)).deleted();
            KeyValue end = found.get(deleted ? 0 : 1);
            if (end != null && !new CatalogReader(view.store()).exists(environment, application, view.level()))
                warn(environment, application, end.modRevision());
            return ErasedName.readLastRelease(found.get(1));
        });
    }

    /** Only counts the tokens, because the writer may not list them. A pattern such as {@code preview-*} is meant to cover successors. */
    private void warn(String environment, String application, long endRevision) {
        boolean whole = application.isEmpty();
        String name = whole ? environment : environment + "/" + application;
        if (view.firstKey(
                        whole ? FileKeys.ofEnvironment(environment) : FileKeys.ofApplication(environment, application))
                .isPresent())
            RequestWarnings.add(
                    WarningCode.NAME_REUSED,
                    name + " was deleted but not erased, so it inherits the earlier releases, secrets and rules.");
        int tokens = CoveringTokens.list(
                        view,
                        grant -> grant.covers(environment, application, "")
                                && (whole
                                        ? grant.environment().equals(environment)
                                        : grant.application().equals(application)),
                        endRevision,
                        nowMillis)
                .size();
        if (tokens > 0)
            RequestWarnings.add(
                    WarningCode.NAME_REUSED,
                    "Tokens of the earlier " + name + " that still cover it: " + tokens
                            + ". An administrator can revoke them.");
    }
}
