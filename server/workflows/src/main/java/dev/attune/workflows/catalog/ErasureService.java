package dev.attune.workflows.catalog;

import dev.attune.access.Grant;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.api.catalog.ErasureSummary;
import dev.attune.config.release.FileKeys;
import dev.attune.config.resolve.References;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.StoredGrants;
import dev.attune.services.auth.holders.GrantHolders;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.catalog.CatalogEntry;
import dev.attune.services.files.catalog.CatalogReader;
import dev.attune.services.files.imports.StaleReferences;
import dev.attune.services.files.outcomes.ErasedName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Permanently removes a deleted environment or application. An empty application stands for the environment. Thread-safe; blocks. */
public final class ErasureService {
    private final KeyspaceClient store;
    private final Audit audit;

    public ErasureService(KeyspaceClient store, Audit audit) {
        this.store = store;
        this.audit = audit;
    }

    /** Returns what {@link #erase} would do, and fails as it would. */
    public ErasureSummary preview(Principal caller, String environment, String application) {
        return run(caller, environment, application, false);
    }

    /** Erases the name; idempotent. Fails with {@code FAILED_PRECONDITION} if it is in use, and stops if it comes into use meanwhile. */
    public ErasureSummary erase(Principal caller, String environment, String application) {
        return run(caller, environment, application, true);
    }

    private ErasureSummary run(Principal caller, String environment, String application, boolean commits) {
        caller.require(Permission.ADMIN);
        return new Transactions(store).run(view -> {
            requireErasable(view, environment, application);
            ErasureWriter writer = new ErasureWriter(view);
            ErasurePlanner planner = new ErasurePlanner(view, writer, environment, application);
            Predicate<Grant> own = grant -> grant.environment().equals(environment)
                    && (application.isEmpty() || grant.application().equals(application));
            ErasureSummary summary = planner.plan(
                    listGrantHolders(view, environment, application, own),
                    StoredGrants.list(store, audit.millis(), own, group -> false).stream()
                            .flatMap(each -> each.grants().stream()
                                    .filter(own)
                                    .map(grant -> each.holder() + ": " + grant.describe()))
                            .toList(),
                    listReferrers(view, environment, application));
            if (!commits) return summary;
            // The grants go first, because the name is free once the writer has finished.
            StoredGrants.remove(store, audit, caller.name(), own, group -> false);
            writer.commit(
                    planner.listGuarded(),
                    audit.record(
                            caller.name(),
                            CatalogService.kind(application) + ".erase",
                            summary.name(),
                            "releases: " + summary.releases()));
            return summary;
        });
    }

    private void requireErasable(StoreView view, String environment, String application) {
        String kind = CatalogService.kind(application);
        String name = CatalogService.name(environment, application);
        boolean known = view.get(CatalogEntry.key(environment, application))
                .or(() -> view.get(ErasedName.key(environment, application)))
                .isPresent();
        if (new CatalogReader(store).exists(environment, application, view.level()))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    name + " is not deleted (expected: attune " + kind + " delete " + name + ")");
        if (!known) throw new AttuneException(ErrorCode.NOT_FOUND, "There is no " + kind + " " + name + ".");
    }

    /** Returns the holders of the patterns that stay. Omits roles, and grants for all names. */
    private List<String> listGrantHolders(
            StoreView view, String environment, String application, Predicate<Grant> own) {
        Function<Grant, String> pattern = application.isEmpty() ? Grant::environment : Grant::application;
        Set<String> holders = new TreeSet<>();
        GrantHolders.forEach(view, audit.millis(), (holder, grant) -> {
            if (grant.covers(environment, application, "")
                    && !own.test(grant)
                    && !pattern.apply(grant).equals("*"))
                holders.add(holder + " (pattern " + grant.describeFiles() + ")");
        });
        return List.copyOf(holders);
    }

    private static List<String> listReferrers(StoreView view, String environment, String application) {
        if (application.isEmpty()) return List.of();
        List<String> files = new ArrayList<>();
        StaleReferences.forEachReferrer(view, FileKeys.ofEnvironment(environment), (file, release) -> {
            if (References.foreign(release.bindings()).keySet().stream()
                    .anyMatch(each -> each.startsWith(application + "/"))) files.add(file.toString());
        });
        return files;
    }
}
