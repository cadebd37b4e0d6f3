package dev.attune.services.write.edits;

import dev.attune.access.Permission;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.release.FileKeys;
import dev.attune.http.Accidents;
import dev.attune.http.CallContext;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.auth.holders.CoveringTokens;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.catalog.CatalogEntry;
import dev.attune.services.files.catalog.CatalogReader;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.outcomes.ErasedName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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

    /** Warns of the tokens that an erased name inherits, and returns its last release or 0. An empty application stands for the environment. */
    public long check(String environment, String application) {
        return lastReleases.computeIfAbsent(ErasedName.key(environment, application), key -> {
            KeyValue erased = view.get(key).orElse(null);
            int tokens =
                    erased == null || new CatalogReader(view.store()).exists(environment, application, view.level())
                            ? 0
                            : countTokens(environment, application, erased.modRevision());
            if (tokens > 0)
                RequestWarnings.add(
                        WarningCode.NAME_REUSED,
                        "Tokens of the earlier " + toName(environment, application) + " that still cover it: " + tokens
                                + ". An administrator can revoke them.");
            return ErasedName.readLastRelease(erased);
        });
    }

    /** Refuses a deleted name as an accident, if it has releases or tokens to pass on. A write that has brought it back ends that. */
    public void refuseDeleted(String environment, String application) {
        KeyValue stored = view.get(CatalogEntry.key(environment, application)).orElse(null);
        if (stored == null || !CatalogEntry.decode(stored).deleted() || isOwnDeletion(CatalogEntry.decode(stored)))
            return;
        boolean whole = application.isEmpty();
        KeyRange files = whole ? FileKeys.ofEnvironment(environment) : FileKeys.ofApplication(environment, application);
        long lastWrite = view.computeOnce(
                List.of(WarningCode.NAME_REUSED, files),
                Long.class,
                () -> ImportGraph.listApplications(view, files).stream()
                        .flatMap(each -> view.range(FileKeys.pointers(environment, each.application())).stream())
                        .mapToLong(KeyValue::modRevision)
                        .max()
                        .orElse(0));
        if (lastWrite > stored.modRevision()
                || (lastWrite == 0 && countTokens(environment, application, stored.modRevision()) == 0)) return;
        String name = toName(environment, application);
        Accidents.refuse(
                WarningCode.NAME_REUSED,
                name
                        + " was deleted, and this would bring it back with its releases, secrets and grants. For a clean start, an administrator runs: attune "
                        + (whole ? "environment" : "application") + " erase " + name + ".");
    }

    /** Returns whether the caller is the pipeline that deleted a name. An administrator token counts as one only while it applies a source. */
    private static boolean isOwnDeletion(CatalogEntry entry) {
        boolean applies = CallContext.findRequest()
                .filter(request -> request.route().path().contains("{source}"))
                .isPresent();
        return Accidents.findCaller()
                .filter(caller -> caller.name().equals(entry.deletedBy())
                        && !caller.login()
                        && (applies || !caller.may(Permission.ADMIN)))
                .isPresent();
    }

    private static String toName(String environment, String application) {
        return application.isEmpty() ? environment : environment + "/" + application;
    }

    /** Only counts the tokens, because the writer may not list them. A pattern such as {@code preview-*} is meant to cover successors. */
    private int countTokens(String environment, String application, long endRevision) {
        return CoveringTokens.list(
                        view,
                        grant -> grant.covers(environment, application, "")
                                && (application.isEmpty()
                                        ? grant.environment().equals(environment)
                                        : grant.application().equals(application)),
                        endRevision,
                        nowMillis)
                .size();
    }
}
