package dev.attune.workflows;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.drafts.DraftRequest;
import dev.attune.api.promotion.PromoteRequest;
import dev.attune.api.tuning.KeyTimeline;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.auth.ServiceMatrix;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.changes.WriteUndoer;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.files.retention.ReleaseRetention;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.CrashService;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceService;
import dev.attune.services.node.autopilot.Decided;
import dev.attune.services.node.autopilot.Decisions;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.workflows.access.AccessReviewService;
import dev.attune.workflows.apply.ApplyService;
import dev.attune.workflows.bake.HarmService;
import dev.attune.workflows.bulk.BulkFileService;
import dev.attune.workflows.bulk.EnvironmentExporter;
import dev.attune.workflows.bulk.FileSearch;
import dev.attune.workflows.catalog.CatalogService;
import dev.attune.workflows.catalog.ErasureService;
import dev.attune.workflows.drafts.DraftService;
import dev.attune.workflows.history.HistoryQuery;
import dev.attune.workflows.history.HistoryService;
import dev.attune.workflows.history.RepeatService;
import dev.attune.workflows.history.UndoService;
import dev.attune.workflows.history.WriteLabels;
import dev.attune.workflows.history.WriteSelector;
import dev.attune.workflows.overview.AbandonedReleases;
import dev.attune.workflows.overview.OverviewService;
import dev.attune.workflows.overview.UnsetSecrets;
import dev.attune.workflows.promotion.PromotionScope;
import dev.attune.workflows.promotion.PromotionService;
import dev.attune.workflows.rules.RuleService;
import dev.attune.workflows.timeline.KeyTimelineService;
import dev.attune.workflows.timeline.TimelineService;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every method of every workflow, called by every kind of caller. A method without a row fails the test. */
final class WorkflowPermissionsTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "application.yaml");

    private final StoreKeyspace store = new StoreKeyspace();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ServiceMatrix matrix = new ServiceMatrix();

    @AfterEach
    void close() {
        timer.shutdownNow();
        store.close();
    }

    @Test
    void everyMethod_checksItsPermissions() {
        describe();

        matrix.check(
                AccessReviewService.class,
                ApplyService.class,
                BulkFileService.class,
                CatalogService.class,
                ErasureService.class,
                RuleService.class,
                DraftService.class,
                HarmService.class,
                HistoryService.class,
                OverviewService.class,
                PromotionService.class,
                RepeatService.class,
                TimelineService.class,
                KeyTimelineService.class,
                UndoService.class);
    }

    private static final class NoDecisions implements Decisions {
        @Override
        public List<Decided> newest(Principal caller, String environment, String application) {
            return List.of();
        }

        @Override
        public List<KeyTimeline.Entry> listOfKey(Principal caller, Coordinate file, String key, int limit) {
            return List.of();
        }
    }

    private void describe() {
        Clock clock = Clock.systemUTC();
        Audit audit = new Audit(clock);
        KeyspaceClient reads = new KeyspaceClient(store);
        FileServices files = FileServices.create(store, clock);
        AccessReviewService access = new AccessReviewService(reads, new TokenService(store, clock), Map.of(), clock);
        matrix.row("AccessReviewService.review/2", Permission.ADMIN, by -> access.review(by, FILE));
        InstanceDirectory instances = InstanceDirectory.ofSingleNode(store, clock);
        var given =
                new RolloutNode.Dependencies(store, Runnable::run, timer, () -> false, clock, MemoryBudget.ofHeap());
        RolloutParts rollouts =
                new RolloutParts(given, files.pipeline(), files.reader(), instances, audit, GuardCheck.NONE);
        InstanceService fleet = new InstanceService(instances, files.reader());
        ChangeService changes = new ChangeService(reads, files.pipeline(), rollouts.service(), audit, clock);

        promotions(files, new SettingsService(reads, audit), changes, rollouts.service());
        ApplyAndCatalogRows.add(matrix, store, files, changes, audit, rollouts.service());
        OverviewService overview = new OverviewService(new OverviewService.Sources(
                files.reader(),
                new SettingsService(reads, audit),
                changes,
                rollouts.rollouts(),
                fleet,
                new AbandonedReleases(reads),
                new CrashService(reads, Clock.systemUTC()),
                new UnsetSecrets(reads),
                (by, environment) -> List.of(),
                () -> {
                    throw new AttuneException(ErrorCode.UNAVAILABLE, "There is no cluster here.");
                }));
        HistoryService history = new HistoryService(
                reads, files.pipeline().rolloutIndex(), WriteLabels.createIndex(), Clock.systemUTC());
        TimelineService timeline = new TimelineService(reads, history, rollouts.rollouts(), new NoDecisions());
        KeyTimelineService keys = new KeyTimelineService(reads, history, new NoDecisions());
        matrix.row("KeyTimelineService.of/4", Set.of(Verb.READ), by -> keys.of(by, FILE, "v", 10));
        matrix.row("HistoryService.listEvents/3", Set.of(Verb.READ), by -> history.listEvents(by, FILE, 10));
        matrix.row(
                "HistoryService.listEvents/5",
                Set.of(Verb.READ),
                by -> history.listEvents(by, "prod", "orders", Long.MAX_VALUE, 10));
        Reservation memory = MemoryBudget.ofHeap().responses().reservation();
        matrix.row(
                "TimelineService.of/6",
                Set.of(Verb.READ),
                by -> timeline.of(by, "prod", "orders", Long.MAX_VALUE, 10, memory));
        matrix.row(
                "HistoryService.list/2",
                Set.of(Verb.READ),
                by -> history.list(by, new HistoryQuery("prod", "orders", "", "", 0, Long.MAX_VALUE, 10)));
        matrix.row("HarmService.list/3", Set.of(Verb.READ), by -> new HarmService(reads).list(by, "prod", "orders"));
        undo(new UndoService(reads, files.pipeline(), changes, rollouts.rollouts(), audit, WriteLabels.createIndex()));
        var repeat =
                new RepeatService(reads, files.pipeline(), changes, rollouts.rollouts(), WriteLabels.createIndex());
        matrix.row(
                "RepeatService.submit/4",
                Set.of(Verb.EDIT),
                by -> repeat.submit(by, "prod", new WriteSelector.AtRevision(1), new RepeatService.Options("", true)));
        matrix.row("OverviewService.of/1", Permission.KNOWN, overview::of);
        ReleaseRetention retention = new ReleaseRetention(
                reads, audit, Clock.systemUTC(), files.pipeline().rolloutIndex());
        bulk(new BulkFileService(files.reader(), new SettingsService(reads, audit), retention));
    }

    private void promotions(
            FileServices files, SettingsService settings, ChangeService changes, RolloutOperations rollouts) {
        DraftRequest draft = new DraftRequest("a: 1", null, null, null);
        matrix.row(
                "DraftService.edit/3",
                Set.of(Verb.READ),
                by -> new DraftService(new KeyspaceClient(store), files.reader()).edit(by, FILE, draft));
        var service = new PromotionService(
                new KeyspaceClient(store),
                files,
                settings,
                changes,
                Secrets.none(),
                new Audit(Clock.systemUTC()),
                rollouts);
        PromotionScope scope = new PromotionScope("staging", "prod", "orders", "", "");
        matrix.row("PromotionService.compare/2", Set.of(Verb.READ), by -> service.compare(by, scope));
        var request = new PromoteRequest(
                "staging", "orders", null, null, null, null, null, null, null, null, null, null, null, null, null);
        matrix.row("PromotionService.promote/3", Set.of(Verb.EDIT), by -> service.promote(by, "prod", request));
    }

    private void bulk(BulkFileService bulk) {
        FileSearch.Criteria sought = new FileSearch.Criteria(
                "a", Optional.of("prod"), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), 10);
        EnvironmentExporter.Criteria exported = new EnvironmentExporter.Criteria("prod", Optional.empty(), false);

        matrix.row("BulkFileService.search/2", Permission.KNOWN, by -> bulk.search(by, sought));
        matrix.row(
                "BulkFileService.export/3",
                Set.of(Verb.READ),
                by -> bulk.export(
                        by, exported, MemoryBudget.ofHeap().responses().reservation()));

        matrix.row("BulkFileService.purge/4", Set.of(Verb.ADMIN), by -> bulk.purge(by, FILE, 1, ""));
        matrix.row("BulkFileService.purgeRejected/4", Set.of(Verb.ADMIN), by -> {
            bulk.purgeRejected(by, FILE, "", "");
            return true;
        });

        matrix.row("BulkFileService.findExposed/4", Set.of(Verb.READ), by -> bulk.findExposed(by, FILE, "", true));
        matrix.row("BulkFileService.retain/4", Set.of(Verb.ADMIN), by -> bulk.retain(by, "prod", null, 0));
    }

    private void undo(UndoService undo) {
        WriteSelector write = new WriteSelector.AtRevision(1);
        var options = new WriteUndoer.Options("", false, null);
        matrix.row("UndoService.preview/3", Set.of(Verb.READ), by -> undo.preview(by, "prod", write));
        matrix.row("UndoService.release/4", Set.of(Verb.ROLLBACK), by -> undo.release(by, "prod", write, options));
        matrix.row("UndoService.submit/4", Set.of(Verb.EDIT), by -> undo.submit(by, "prod", write, ""));
    }
}
