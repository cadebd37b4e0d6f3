package dev.attune.server.node;

import dev.attune.http.RouteTable;
import dev.attune.server.api.AuditRoutes;
import dev.attune.server.api.ClusterRoutes;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.server.session.SessionRoutes;
import dev.attune.server.session.SessionServices;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.audit.AuditLog;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.cluster.ClusterService;
import dev.attune.services.base.cluster.DrainService;
import dev.attune.services.base.cluster.RebalanceService;
import dev.attune.services.base.cluster.RestoreService;
import dev.attune.services.base.events.EventRoutes;
import dev.attune.services.base.events.Notices;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.delivery.changes.ChangeRoutes;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.changes.SecretRoutes;
import dev.attune.services.delivery.changes.TimeRollbackRoutes;
import dev.attune.services.delivery.changes.TimeRollbackService;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.delivery.votes.ParticipantRoutes;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.files.read.FileRoutes;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.retention.ReleaseRetention;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.CrashService;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceRoutes;
import dev.attune.services.instances.InstanceService;
import dev.attune.services.instances.Instances;
import dev.attune.services.instances.StartFailureService;
import dev.attune.services.instances.subscribe.SharedSubscriptions;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.subscribe.routes.EffectiveRoutes;
import dev.attune.services.instances.subscribe.routes.SseRoutes;
import dev.attune.services.instances.traffic.TrafficSource;
import dev.attune.services.node.autopilot.Autopilot;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.effect.ApprovalQuery;
import dev.attune.services.write.publish.CanaryRoutes;
import dev.attune.services.write.publish.CheckRoutes;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.PublishRoutes;
import dev.attune.services.write.settings.SettingsRoutes;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.workflows.apply.ApplyRoutes;
import dev.attune.workflows.apply.ApplyService;
import dev.attune.workflows.bake.BakeRunner;
import dev.attune.workflows.bake.HarmRoutes;
import dev.attune.workflows.bake.HarmService;
import dev.attune.workflows.bulk.BulkFileRoutes;
import dev.attune.workflows.bulk.BulkFileService;
import dev.attune.workflows.catalog.CatalogRoutes;
import dev.attune.workflows.catalog.CatalogService;
import dev.attune.workflows.catalog.ErasureService;
import dev.attune.workflows.drafts.DraftRoutes;
import dev.attune.workflows.drafts.DraftService;
import dev.attune.workflows.history.HistoryService;
import dev.attune.workflows.history.RepeatRoutes;
import dev.attune.workflows.history.RepeatService;
import dev.attune.workflows.history.UndoRoutes;
import dev.attune.workflows.history.UndoService;
import dev.attune.workflows.history.WriteFeed;
import dev.attune.workflows.history.WriteHistoryRoutes;
import dev.attune.workflows.history.WriteLabels;
import dev.attune.workflows.overview.AbandonedReleases;
import dev.attune.workflows.overview.OverviewRoutes;
import dev.attune.workflows.overview.OverviewService;
import dev.attune.workflows.overview.UnsetSecrets;
import dev.attune.workflows.promotion.PromotionRoutes;
import dev.attune.workflows.promotion.PromotionService;
import dev.attune.workflows.retries.ExpiredRequestIds;
import dev.attune.workflows.retries.RetryFilter;
import dev.attune.workflows.retries.RetryResponder;
import dev.attune.workflows.rules.RuleRoutes;
import dev.attune.workflows.rules.RuleService;
import dev.attune.workflows.timeline.KeyTimelineService;
import dev.attune.workflows.timeline.TimelineRoutes;
import dev.attune.workflows.timeline.TimelineService;
import java.time.Clock;
import java.util.function.Function;

/** Creates a node's services on top of one keyspace, and mounts their routes. */
final class ServiceWiring {
    private final NodeCore core;
    private final KeyspaceClient reads;
    private final Function<Keyspace, FileServices> createFileServices;
    private final FileServices fileServices;
    private final FileService files;
    private final Secrets secrets;
    private final Audit audit;
    private final Clock clock;

    ServiceWiring(NodeCore core, Function<Keyspace, FileServices> createFileServices, Secrets secrets, Clock clock) {
        this.core = core;
        this.reads = new KeyspaceClient(core.keyspace());
        this.createFileServices = createFileServices;
        this.fileServices = createFileServices.apply(core.keyspace());
        this.files = fileServices.reader();
        this.secrets = secrets;
        this.audit = new Audit(clock);
        this.clock = clock;
    }

    FileServices mountFiles(RouteTable table) {
        new PublishRoutes(fileServices.publisher(), files).mount(table);
        new FileRoutes(files).mount(table);
        new CanaryRoutes(fileServices.canaries(), files).mount(table);
        return fileServices;
    }

    RolloutParts createRollouts(InstanceDirectory instances, Autopilot autopilot) {
        RolloutNode.Dependencies dependencies = new RolloutNode.Dependencies(
                core.keyspace(),
                core.threads().background(),
                core.threads().timer(),
                () -> core.status().isLeader(),
                clock,
                core.host().memory(),
                autopilot.measuredInstances(),
                System::nanoTime);
        return new RolloutParts(dependencies, fileServices.pipeline(), files, instances, audit, autopilot.guardCheck());
    }

    /** Mounts the routes of the services and workflows. Returns the service for changes, which the compatibility APIs share. */
    ChangeService mount(
            RouteTable table,
            LeaderTasks leader,
            InstanceDirectory instances,
            RolloutParts rollouts,
            Autopilot.Engine tuning,
            Autopilot autopilot) {
        InstanceService fleet = new InstanceService(instances, files);
        CrashService crashes = new CrashService(reads, clock);
        new InstanceRoutes(fleet, new StartFailureService(reads, instances.local(), clock), crashes).mount(table);
        new CheckRoutes(fileServices.publisher(), fleet, clock).mount(table);
        new ClusterRoutes(
                        new ClusterService(core.cluster(), new AuditLog(reads, audit)),
                        new RestoreService(reads, audit),
                        new RebalanceService(reads, audit),
                        new DrainService(reads, core.cluster(), audit))
                .mount(table);

        SettingsService settings = new SettingsService(reads, audit);
        new SettingsRoutes(settings, fileServices.pipeline().rules(), autopilot.guardProbe()).mount(table);
        new RuleRoutes(new RuleService(
                        reads,
                        fileServices.pipeline().rules(),
                        audit,
                        autopilot.survey(),
                        instances,
                        autopilot.guardProbe()))
                .mount(table);
        ReleaseRetention retention = new ReleaseRetention(
                reads, audit, clock, fileServices.pipeline().rolloutIndex());
        new BulkFileRoutes(new BulkFileService(files, settings, retention)).mount(table);
        leader.every(3600, "release-retention", retention::run);
        ChangeService changes = new ChangeService(reads, fileServices.pipeline(), rollouts.service(), audit, clock);
        new ChangeRoutes(changes).mount(table);
        new TimeRollbackRoutes(new TimeRollbackService(reads, fileServices.pipeline(), changes, audit)).mount(table);
        new DraftRoutes(new DraftService(reads, files)).mount(table);
        new PromotionRoutes(new PromotionService(
                        reads, fileServices, settings, changes, secrets, audit, rollouts.service()))
                .mount(table);
        leader.every(1, "scheduled-releases", changes::releaseDue);

        new ApplyRoutes(new ApplyService(
                        core.keyspace(),
                        keyspace -> createFileServices.apply(keyspace).pipeline(),
                        fileServices.declared(),
                        secrets,
                        settings,
                        changes,
                        audit,
                        rollouts.service()))
                .mount(table);
        new CatalogRoutes(new CatalogService(reads, files, audit), new ErasureService(reads, audit)).mount(table);
        OverviewService.Sources waiting = new OverviewService.Sources(
                files,
                settings,
                changes,
                rollouts.rollouts(),
                fleet,
                new AbandonedReleases(reads),
                crashes,
                new UnsetSecrets(reads),
                tuning.proposals(),
                core.cluster()::status);
        mountAuditLog(table, leader, changes, rollouts, autopilot.traffic(), tuning);
        new OverviewRoutes(new OverviewService(waiting)).mount(table);
        new SecretRoutes(new ApprovalQuery(reads), fileServices.publisher(), settings, changes).mount(table);
        return changes;
    }

    /** Mounts the routes that read the audit log, and starts its background tasks. */
    private void mountAuditLog(
            RouteTable table,
            LeaderTasks leader,
            ChangeService changes,
            RolloutParts rollouts,
            TrafficSource traffic,
            Autopilot.Engine tuning) {
        AuditIndex index = WriteLabels.createIndex();
        WritePipeline pipeline = fileServices.pipeline();
        HistoryService history = new HistoryService(reads, pipeline.rolloutIndex(), index, clock);
        new WriteHistoryRoutes(history).mount(table);
        new TimelineRoutes(
                        new TimelineService(reads, history, rollouts.rollouts(), tuning.decisions()),
                        new KeyTimelineService(reads, history, tuning.decisions()))
                .mount(table);
        UndoService undo = new UndoService(reads, pipeline, changes, rollouts.rollouts(), audit, index);
        new UndoRoutes(undo).mount(table);
        new RepeatRoutes(new RepeatService(reads, pipeline, changes, rollouts.rollouts(), index)).mount(table);
        new HarmRoutes(new HarmService(reads)).mount(table);
        leader.every(
                1,
                "bake-time",
                new BakeRunner(
                                reads,
                                traffic,
                                new WriteFeed(pipeline.rolloutIndex()),
                                undo,
                                tuning.tuningSteps(),
                                clock)::runRound);
        AuditTrail trail = new AuditTrail(reads, audit, index);
        new AuditRoutes(trail).mount(table);
        leader.every(1, "audit-sealing", trail::seal);
        leader.every(60, "audit-retention", trail::trim);
        // Every node has its own index.
        new LeaderTasks(core.threads(), core::hasCaughtUp).every(10, "audit-indexing", () -> index.runRound(reads));
    }

    /** Makes the retries of file writes idempotent. Call it after their routes are mounted. */
    void guardRetries(RouteTable table, LeaderTasks leader, ChangeService changes, RolloutParts rollouts) {
        RetryResponder responder =
                new RetryResponder(reads, fileServices.pipeline().rolloutIndex(), changes, rollouts.rollouts());
        new RetryFilter(reads.async(), responder).guard(table);
        leader.every(600, "expired-request-ids", new ExpiredRequestIds(reads, clock)::delete);
    }

    /** Mounts the routes that deliver configuration and events to clients over HTTP. */
    static SubscriptionService mountSubscriptions(
            RouteTable table,
            NodeCore core,
            Secrets secrets,
            Instances instances,
            Voters voters,
            FileService files,
            Clock clock) {
        SubscriptionService subscriptions = new GatedSubscriptions(
                new SharedSubscriptions(
                        core.keyspace(),
                        core.threads().workers(),
                        secrets,
                        core.host().memory()),
                core::findClientRefusal);
        new EventRoutes(new Notices(core.keyspace())).mount(table);
        new SseRoutes(subscriptions, instances::follows).mount(table);
        new ParticipantRoutes(subscriptions, instances, voters).mount(table);
        new EffectiveRoutes(subscriptions, files).mount(table);
        return subscriptions;
    }

    /** Mounts the SDK's sessions, and rebalances them on request. */
    static void mountSessions(RouteTable table, NodeCore core, SessionServices services, SessionRoutes.Gate gate) {
        SessionRoutes sessions = new SessionRoutes(services, gate);
        sessions.mount(table);
        SessionBalancer balancer = new SessionBalancer(new KeyspaceClient(core.keyspace()), core.cluster(), sessions);
        LeaderTasks.onEveryNode(core.threads()).repeat(1_000, "session-balancing", balancer::runRound);
    }
}
