package dev.attune.workflows;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.apply.AppliedCommit;
import dev.attune.api.apply.DriftRequest;
import dev.attune.api.apply.DryRunRequest;
import dev.attune.api.apply.SourceChangeRequest;
import dev.attune.api.apply.SourceStatusRequest;
import dev.attune.api.apply.SourceStopRequest;
import dev.attune.api.apply.SourceUpdate;
import dev.attune.api.catalog.CatalogRequest;
import dev.attune.api.catalog.CatalogSettings;
import dev.attune.api.transfer.ImportCheckRequest;
import dev.attune.model.config.Coordinate;
import dev.attune.services.auth.ServiceMatrix;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.guards.GuardProbe;
import dev.attune.services.node.autopilot.FixedSurvey;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.workflows.apply.ApplyService;
import dev.attune.workflows.apply.SourceRef;
import dev.attune.workflows.catalog.CatalogService;
import dev.attune.workflows.catalog.ErasureService;
import dev.attune.workflows.rules.RuleService;
import java.time.Clock;
import java.util.List;
import java.util.Set;

/** The rows of {@link ApplyService} and {@link CatalogService} in the permission matrix. */
final class ApplyAndCatalogRows {
    private ApplyAndCatalogRows() {}

    static void add(
            ServiceMatrix matrix,
            Keyspace store,
            FileServices files,
            ChangeService changes,
            Audit audit,
            RolloutOperations rollouts) {
        KeyspaceClient reads = new KeyspaceClient(store);
        ApplyService apply = new ApplyService(
                store,
                keyspace -> FileServices.create(keyspace, Clock.systemUTC()).pipeline(),
                files.declared(),
                Secrets.none(),
                new SettingsService(reads, audit),
                changes,
                audit,
                rollouts);
        SourceRef source = new SourceRef("prod", "git");
        Set<Verb> edit = Set.of(Verb.EDIT);
        matrix.row(
                "ApplyService.findSource/2",
                Set.of(Verb.READ),
                by -> apply.findSource(by, new Coordinate("prod", "orders", "default", "a.yaml")));
        matrix.row(
                "ApplyService.checkImport/3",
                edit,
                by -> apply.checkImport(by, "prod", new ImportCheckRequest(null, List.of())));
        matrix.row("ApplyService.read/2", Set.of(Verb.READ), by -> apply.read(by, source));
        matrix.row("ApplyService.compare/3", edit, by -> apply.compare(by, source, new DriftRequest(null, List.of())));
        matrix.row(
                "ApplyService.dryRun/3",
                edit,
                by -> apply.dryRun(by, source, new DryRunRequest(null, false, List.of())));
        matrix.row(
                "ApplyService.vote/3", edit, by -> apply.vote(by, source, new DryRunRequest(null, false, List.of())));
        matrix.row(
                "ApplyService.submit/3",
                edit,
                by -> apply.submit(by, source, new SourceChangeRequest(null, "", false, false, List.of())));
        matrix.row(
                "ApplyService.update/3",
                edit,
                by -> apply.update(by, source, new SourceUpdate(List.of(), List.of(), List.of())));

        matrix.row("ApplyService.stop/3", Set.of(Verb.RELEASE), by -> apply.stop(by, source, new SourceStopRequest(1)));
        matrix.row(
                "ApplyService.recordCommit/3",
                edit,
                by -> apply.recordCommit(by, source, new AppliedCommit("0".repeat(40), "", List.of())));
        matrix.row(
                "ApplyService.recordStatus/3",
                Set.of(Verb.EDIT),
                by -> apply.recordStatus(by, source, new SourceStatusRequest("ok", 1L, null)));
        RuleService rules = new RuleService(
                reads,
                files.pipeline().rules(),
                audit,
                new FixedSurvey(),
                InstanceDirectory.ofSingleNode(store, Clock.systemUTC()),
                GuardProbe.NONE);
        matrix.row("RuleService.list/3", Set.of(Verb.READ), by -> rules.list(by, "prod", "orders"));
        matrix.row(
                "RuleService.copy/4",
                Set.of(Verb.ADMIN),
                ServiceMatrix.run(by -> rules.copy(by, "prod", "orders", "renamed")));
        CatalogService catalog = new CatalogService(reads, files.reader(), audit);
        matrix.row("CatalogService.describe/3", Set.of(Verb.READ), by -> catalog.describe(by, "prod", "orders"));
        matrix.row(
                "CatalogService.put/4",
                Set.of(Verb.ADMIN),
                by -> catalog.put(by, "prod", "", new CatalogRequest(null, null, null)));
        matrix.row(
                "CatalogService.delete/3",
                Set.of(Verb.ADMIN),
                ServiceMatrix.run(by -> catalog.delete(by, "prod", "empty")));
        ErasureService erasure = new ErasureService(reads, audit);
        matrix.row("ErasureService.preview/3", Permission.ADMIN, by -> erasure.preview(by, "prod", "empty"));
        matrix.row("ErasureService.erase/3", Permission.ADMIN, by -> erasure.erase(by, "prod", "empty"));
        matrix.row("CatalogService.readSettings/1", Permission.KNOWN, catalog::readSettings);
        matrix.row(
                "CatalogService.putSettings/2",
                Permission.ADMIN,
                by -> catalog.putSettings(by, new CatalogSettings(false)));
    }
}
