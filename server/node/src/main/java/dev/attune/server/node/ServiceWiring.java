package dev.attune.server.node;

import dev.attune.autopilot.tuning.TuningWiring;
import dev.attune.centre.apply.ApplyRoutes;
import dev.attune.centre.apply.ApplyService;
import dev.attune.centre.audit.Audit;
import dev.attune.centre.audit.AuditLog;
import dev.attune.centre.audit.AuditTrail;
import dev.attune.centre.bulk.BulkFileRoutes;
import dev.attune.centre.bulk.BulkFileService;
import dev.attune.centre.catalog.CatalogRoutes;
import dev.attune.centre.catalog.CatalogService;
import dev.attune.centre.changes.ChangeRoutes;
import dev.attune.centre.changes.ChangeService;
import dev.attune.centre.changes.SecretRoutes;
import dev.attune.centre.cluster.ClusterService;
import dev.attune.centre.cluster.RebalanceService;
import dev.attune.centre.cluster.RestoreService;
import dev.attune.centre.drafts.DraftRoutes;
import dev.attune.centre.drafts.DraftService;
import dev.attune.centre.events.EventRoutes;
import dev.attune.centre.events.Notices;
import dev.attune.centre.files.FileService;
import dev.attune.centre.files.FileWrites;
import dev.attune.centre.files.GrayRoutes;
import dev.attune.centre.files.SettingsRoutes;
import dev.attune.centre.files.SettingsService;
import dev.attune.centre.instances.CheckRoutes;
import dev.attune.centre.instances.InstanceDirectory;
import dev.attune.centre.instances.InstanceRoutes;
import dev.attune.centre.instances.InstanceService;
import dev.attune.centre.instances.Instances;
import dev.attune.centre.keyspace.KeyspaceClient;
import dev.attune.centre.overview.OverviewRoutes;
import dev.attune.centre.overview.OverviewService;
import dev.attune.centre.promotion.PromotionRoutes;
import dev.attune.centre.promotion.PromotionService;
import dev.attune.centre.retention.ReleaseRetention;
import dev.attune.centre.rollouts.ParticipantRoutes;
import dev.attune.centre.rollouts.RolloutParts;
import dev.attune.centre.secrets.Secrets;
import dev.attune.centre.subscribe.EffectiveRoutes;
import dev.attune.centre.subscribe.SharedSubscriptions;
import dev.attune.centre.subscribe.SseRoutes;
import dev.attune.centre.subscribe.SubscriptionService;
import dev.attune.centre.timeline.TimelineRoutes;
import dev.attune.centre.timeline.TimelineService;
import dev.attune.http.RouteTable;
import dev.attune.http.memory.ReadAccount;
import dev.attune.server.api.AuditRoutes;
import dev.attune.server.api.ClusterRoutes;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.server.session.SessionRoutes;
import dev.attune.server.session.SessionServices;
import dev.attune.server.state.SettingsMemory;
import java.time.Clock;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Puts the services of the configuration centre together over one keyspace. */
final class ServiceWiring {
    private final NodeCore core;
    private final KeyspaceClient reads;
    private final FileWrites writes;
    private final FileService files;
    private final Secrets secrets;
    private final Audit audit;
    private final Clock clock;

    ServiceWiring(NodeCore core, FileWrites writes, Secrets secrets, Clock clock) {
        this.core = core;
        this.reads = new KeyspaceClient(core.keyspace());
        this.writes = writes;
        this.files = new FileService(writes);
        this.secrets = secrets;
        this.audit = new Audit(clock);
        this.clock = clock;
    }

    /** The result is what foreign protocols edit by. */
    ChangeService mount(
            RouteTable table,
            LeaderTasks leader,
            InstanceDirectory instances,
            RolloutParts rollouts,
            TuningWiring tuning) {
        InstanceService fleet = new InstanceService(instances, files);
        new InstanceRoutes(fleet).mount(table);
        new CheckRoutes(files, fleet, clock).mount(table);
        new ClusterRoutes(
                        new ClusterService(core.cluster(), new AuditLog(reads, audit)),
                        new RestoreService(reads, audit),
                        new RebalanceService(reads, audit))
                .mount(table);
        new GrayRoutes(files).mount(table);
        SettingsService settings = new SettingsService(reads, audit);
        new SettingsRoutes(settings).mount(table);
        new SettingsMemory(reads, core.host()).start(core.threads().timer());
        ReleaseRetention retention = new ReleaseRetention(reads, audit, clock);
        new BulkFileRoutes(new BulkFileService(files, settings, secrets, retention)).mount(table);
        leader.every(3600, retention::run);
        ChangeService changes = new ChangeService(reads, writes, rollouts.service(), audit, clock);
        new ChangeRoutes(changes).mount(table);
        new DraftRoutes(new DraftService(files, writes)).mount(table);
        new PromotionRoutes(new PromotionService(files, settings, changes, writes, secrets, clock)).mount(table);
        leader.every(1, () -> new ReadAccount(core.host().memory(), () -> false).run(changes::releaseDue));
        Executor workers = ReadAccount.propagate(core.threads().readers());
        new ApplyRoutes(new ApplyService(core.keyspace(), writes, secrets, settings, changes, audit, workers))
                .mount(table);
        new CatalogRoutes(new CatalogService(reads, files, audit, workers)).mount(table);
        OverviewService.Sources waiting = new OverviewService.Sources(
                files, settings, changes, rollouts.rollouts(), fleet, tuning.proposals(), core.cluster()::status);
        new TimelineRoutes(new TimelineService(files, changes, rollouts.rollouts(), tuning.decisions())).mount(table);
        new OverviewRoutes(new OverviewService(waiting)).mount(table);
        new SecretRoutes(files, settings, changes).mount(table);
        AuditTrail trail = new AuditTrail(reads, audit);
        new AuditRoutes(trail).mount(table);
        leader.every(1, trail::seal);
        leader.every(60, trail::trim);
        return changes;
    }

    /** Mounts the routes that deliver configuration and events to clients over HTTP. */
    static SubscriptionService mountSubscriptions(
            RouteTable table,
            NodeCore core,
            Secrets secrets,
            Instances instances,
            RolloutParts rollouts,
            FileService files) {
        SubscriptionService subscriptions = new SharedSubscriptions(
                core.keyspace(), core.threads().workers(), secrets, core.host().memory());
        new EventRoutes(new Notices(core.keyspace())).mount(table);
        new SseRoutes(subscriptions, instances::follows).mount(table);
        new ParticipantRoutes(subscriptions, instances, rollouts.voters()).mount(table);
        new EffectiveRoutes(subscriptions, files).mount(table);
        return subscriptions;
    }

    /** Mounts the SDK's sessions, and rebalances them on request. */
    static void mountSessions(RouteTable table, NodeCore core, SessionServices services, SessionRoutes.Gate gate) {
        SessionRoutes sessions = new SessionRoutes(services, gate);
        sessions.mount(table);
        SessionBalancer balancer = new SessionBalancer(new KeyspaceClient(core.keyspace()), core.cluster(), sessions);
        core.threads().timer().scheduleWithFixedDelay(balancer::runRound, 0, 1, TimeUnit.SECONDS);
    }
}
