package dev.attune.services.auth;

import dev.attune.access.Permission;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.api.events.Notice;
import dev.attune.api.notify.ChannelRequest;
import dev.attune.config.audit.AuditSettings;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.format.Format;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.consensus.MemberId;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.auth.departures.DepartureService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditLog;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.cluster.ClusterOperations;
import dev.attune.services.base.cluster.ClusterService;
import dev.attune.services.base.cluster.DrainService;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.RebalanceService;
import dev.attune.services.base.cluster.RestoreService;
import dev.attune.services.base.compaction.HistoryCompactor;
import dev.attune.services.base.compaction.HistorySettings;
import dev.attune.services.base.events.Notices;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.LeaseTracker;
import dev.attune.services.base.keyspace.OneLease;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.changes.TimeRollbackService;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.delivery.rollouts.RestartService;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.RolloutRequest;
import dev.attune.services.delivery.rollouts.RolloutService;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.CrashService;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstancePage;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.InstanceService;
import dev.attune.services.instances.StartFailureService;
import dev.attune.services.instances.subscribe.SharedSubscriptions;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.node.upgrade.UpgradeService;
import dev.attune.services.notify.NotificationService;
import dev.attune.services.notify.delivery.NotificationSender;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.CanaryService;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PublishResult;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSpec;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every method of every service, called by every kind of caller. A method without a row fails the test. */
final class ServicesTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "application.yaml");
    private static final InstanceSpec INSTANCE = InstanceSpec.of("i1", "prod", "orders");
    private static final ReadLevel NOW = ReadLevel.LINEARIZABLE;
    private static final Bytes KEY = Bytes.utf8("limit");
    private static final Bytes TEXT = Bytes.utf8("a: 1\n");
    private static final String TOKEN = "attune_" + "a".repeat(43);
    private static final WriteOptions WHY = WriteOptions.because("");
    private static final GrayDraft RULE =
            new GrayDraft("canary", new Audience(Set.of(), List.of(), Map.of(), 1_000), -1, "salt");

    private static final RolloutRequest HOW =
            new RolloutRequest(new Strategy.Immediate(1_000, 1_000), "", "", 20_000, RolloutRequest.Taken.REFUSE, "");

    private final StoreKeyspace store = new StoreKeyspace();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ServiceMatrix matrix = new ServiceMatrix(
            "TokenService.authenticate",
            "TokenService.isAdministrator",
            "TokenService.acceptIdentityTokens",
            "TokenService.admit",
            "TrustService.read",
            "TrustService.refresh",
            "LoginService.logIn",
            "LoginService.update",
            "LoginService.listNames",
            "LoginService.listGroups",
            "UserService.logIn",
            "UserService.exists",
            "UserService.hasUsers",
            "TokenService.groups",
            "TokenService.activity",
            "AccessKeys.signer",
            "TokenService.onChanged",
            "BrowserSessions.follow",
            "BrowserSessions.caller",
            "AuditTrail.seal",
            "AuditTrail.trim",
            "ChangeService.releaseDue",
            "HistoryCompactor.trim");

    @AfterEach
    void close() {
        timer.shutdownNow();
        store.close();
    }

    @Test
    void everyMethod_asksForItsRights() {
        describe();
        notifications();

        matrix.check(
                BrowserSessions.class,
                LoginService.class,
                UserService.class,
                PeopleService.class,
                DepartureService.class,
                TrustService.class,
                Notices.class,
                RestartService.class,
                StartFailureService.class,
                CrashService.class,
                KeyService.class,
                FileService.class,
                PublishService.class,
                CanaryService.class,
                SettingsService.class,
                SubscriptionService.class,
                InstanceService.class,
                InstanceRegistry.class,
                ChangeService.class,
                TimeRollbackService.class,
                ClusterService.class,
                RestoreService.class,
                RebalanceService.class,
                DrainService.class,
                UpgradeService.class,
                RolloutService.class,
                TokenService.class,
                AccessKeys.class,
                GroupService.class,
                NotificationService.class,
                AuditTrail.class,
                HistoryCompactor.class);
    }

    private void notifications() {
        NotificationSender sender = new NotificationSender(Secrets.none(), Clock.systemUTC(), Duration.ofSeconds(10));
        NotificationService service =
                new NotificationService(new KeyspaceClient(store), Secrets.none(), sender, Clock.systemUTC());
        ChannelRequest empty = new ChannelRequest(null, null, null, null, null);
        matrix.row(
                "NotificationService.saveChannel/5",
                Set.of(Verb.ADMIN),
                by -> service.saveChannel(by, "prod", "c", empty, ""));
        Set<Verb> admin = Set.of(Verb.ADMIN);
        matrix.row("NotificationService.listDestinations/1", Permission.ADMIN, service::listDestinations);
        matrix.row("NotificationService.allow/2", Permission.ADMIN, by -> service.allow(by, List.of("a.example")));
        matrix.row("NotificationService.disallow/2", Permission.ADMIN, by -> service.disallow(by, "a.example"));
        matrix.row("NotificationService.listChannels/2", admin, by -> service.listChannels(by, "prod"));
        matrix.row("NotificationService.saveChannel/4", admin, by -> service.saveChannel(by, "prod", "a", empty));
        matrix.row(
                "NotificationService.removeChannel/3",
                admin,
                ServiceMatrix.run(by -> service.removeChannel(by, "prod", "a")));
        matrix.row("NotificationService.sendTest/3", admin, by -> service.sendTest(by, "prod", "a"));
        matrix.row("NotificationService.listDeliveries/2", admin, by -> service.listDeliveries(by, "prod"));
    }

    private void describe() {
        Audit audit = new Audit(Clock.systemUTC());
        KeyspaceClient reads = new KeyspaceClient(store);
        FileServices files = FileServices.create(store, Clock.systemUTC());

        InstanceDirectory instances = InstanceDirectory.ofSingleNode(store, Clock.systemUTC());
        MemoryBudget memory = MemoryBudget.ofHeap();
        var given = new RolloutNode.Dependencies(store, Runnable::run, timer, () -> false, Clock.systemUTC(), memory);
        RolloutParts rollouts =
                new RolloutParts(given, files.pipeline(), files.reader(), instances, audit, GuardCheck.NONE);
        rollouts(rollouts.rollouts());
        cluster(new ClusterService(willing(), new AuditLog(reads, audit)));
        DrainService drains = new DrainService(reads, withoutMembers(), audit);
        MemberId drained = new MemberId("n2");
        matrix.row("DrainService.drain/2", Permission.ADMIN, ServiceMatrix.run(by -> drains.drain(by, drained)));
        matrix.row("DrainService.undo/2", Permission.ADMIN, ServiceMatrix.run(by -> drains.undo(by, drained)));
        matrix.row(
                "RebalanceService.start/1",
                Permission.ADMIN,
                ServiceMatrix.run(new RebalanceService(reads, audit)::start));
        matrix.row(
                "RestoreService.accept/1",
                Permission.ADMIN,
                ServiceMatrix.run(new RestoreService(reads, audit)::accept));
        keys(new KeyService(store, new OneLease(), audit));
        UserRows.add(matrix, reads, new TokenService(store, Clock.systemUTC()), audit);
        files(files);
        settings(new SettingsService(reads, audit));
        subscriptions(new SharedSubscriptions(store, timer));
        Set<Verb> read = Set.of(Verb.READ);
        matrix.row("InstanceRegistry.joined/4", read, by -> instances.local().joined(by, INSTANCE, Set.of(), true));
        matrix.row(
                "InstanceRegistry.joined/5",
                read,
                by -> instances.local().joined(by, INSTANCE, Set.of(), true, "192.0.2.1"));
        matrix.row(
                "InstanceRegistry.followsFor/4",
                read,
                by -> instances.local().followsFor(by, INSTANCE, Set.of(), "192.0.2.1"));
        matrix.row("InstanceRegistry.follows/3", read, by -> instances.local().follows(by, INSTANCE, Set.of()));
        matrix.row(
                "InstanceRegistry.follows/4",
                read,
                by -> instances.local().follows(by, INSTANCE, Set.of(), "192.0.2.1"));
        InstanceService fleet = new InstanceService(instances, files.reader());
        fleet(fleet);
        RestartRows.addTo(matrix, reads, files.reader(), audit);
        ChangeService changes =
                new ChangeService(reads, files.pipeline(), rollouts.service(), audit, Clock.systemUTC());
        ChangeRows.addTo(matrix, changes);
        ChangeRows.addTo(matrix, new TimeRollbackService(reads, files.pipeline(), changes, audit));
        matrix.row(
                "FileService.findRejection/3",
                Set.of(Verb.READ),
                by -> files.reader().findRejection(by, FILE, 1));
        matrix.row(
                "FileService.countCopies/3",
                Set.of(Verb.READ),
                by -> files.reader().countCopies(by, FILE, 1));
        matrix.row(
                "FileService.listOlderCanaries/3",
                Set.of(Verb.READ),
                by -> files.reader().listOlderCanaries(by, FILE, 1));
        matrix.row(
                "FileService.summarize/2",
                Permission.KNOWN,
                by -> files.reader().summarize(by, "prod"));
        administration(
                new TokenService(store, Clock.systemUTC()),
                new AuditTrail(reads, audit),
                new HistoryCompactor(store, () -> 0, audit, Clock.systemUTC()));
        BrowserSessions sessions =
                new BrowserSessions(store, new TokenService(store, Clock.systemUTC()), audit, Clock.systemUTC());
        matrix.row("BrowserSessions.open/1", Permission.KNOWN, sessions::open);
        matrix.row("BrowserSessions.link/1", Permission.KNOWN, sessions::link);
        matrix.row("BrowserSessions.end/1", Permission.KNOWN, ServiceMatrix.run(sessions::end));
        Notices notices = new Notices(store);
        matrix.row("Notices.watch/3", Permission.KNOWN, by -> notices.watch(by, 0, new Unheard()));
    }

    private static final class Unheard implements Notices.Listener {
        @Override
        public boolean changed(long revision, Set<Notice> notices) {
            return true;
        }

        @Override
        public boolean complete(long revision) {
            return true;
        }

        @Override
        public boolean cancelled(WatchMessage.Cancelled why) {
            return true;
        }
    }

    private void keys(KeyService keys) {
        Operation.Range range = Operation.Range.of(KeyRange.key(KEY));
        matrix.row("KeyService.readPage/3", Permission.READ, by -> keys.readPage(by, range, NOW));
        matrix.row("KeyService.read/3", Permission.READ, by -> keys.read(by, range, NOW));
        matrix.row("KeyService.write/3", Permission.PUBLISH, by -> keys.write(by, null, Operation.Put.of(KEY, TEXT)));
        matrix.row("KeyService.watch/2", Permission.READ, by -> keys.watch(by, WatchSpec.of(KeyRange.key(KEY), 0)));
        matrix.row("KeyService.compact/2", Permission.ADMIN, by -> keys.compact(by, 1));
        matrix.row("KeyService.grantLease/3", Permission.PUBLISH, by -> keys.grantLease(by, 7, 5_000));
        matrix.row("KeyService.grantLease/4", Permission.PUBLISH, by -> keys.grantLease(by, 8, 5_000, TEXT));
        matrix.row(
                "KeyService.readLeaseDescriptions/4", Permission.READ, by -> keys.readLeaseDescriptions(by, 8, 0, NOW));
        matrix.row("KeyService.lastLeaseChange/3", Permission.READ, by -> keys.lastLeaseChange(by, 8, 1));
        matrix.row("KeyService.watchLeaseDescriptions/3", Permission.READ, by -> keys.watchLeaseDescriptions(by, 8, 0));
        matrix.row("KeyService.revokeLease/2", Permission.PUBLISH, by -> keys.revokeLease(by, 7));
        matrix.row("KeyService.keepAlive/2", Permission.PUBLISH, by -> keys.keepAlive(by, 7));
        matrix.row("KeyService.lease/2", Permission.READ, by -> keys.lease(by, 7));
        matrix.row("KeyService.listKeys/2", Permission.READ, by -> keys.listKeys(by, new LeaseTracker.Lease(7, 1, 1)));
        matrix.row("KeyService.revision/1", Permission.READ, keys::revision);
        matrix.row(
                "KeyService.lastChanges/3", Permission.READ, by -> keys.lastChanges(by, List.of(KeyRange.key(KEY)), 1));
        matrix.row("KeyService.measure/2", Permission.READ, by -> keys.measure(by, List.of(KeyRange.key(KEY))));
        matrix.row("KeyService.leases/1", Permission.READ, keys::leases);
    }

    private void files(FileServices files) {
        Set<Verb> release = Set.of(Verb.EDIT, Verb.RELEASE);
        matrix.row("PublishService.publish/4", release, by -> files.publisher().publish(by, FILE, TEXT, WHY));
        matrix.row("PublishService.set/5", release, by -> files.publisher().set(by, FILE, "a", "2", WHY));
        matrix.row(
                "PublishService.rollback/4",
                Set.of(Verb.ROLLBACK),
                by -> files.publisher().rollback(by, FILE, 1, WHY));
        matrix.row(
                "PublishService.editKeys/4",
                release,
                by -> files.publisher().editKeys(by, FILE, List.of(KeyEdit.set("a", "1")), WHY));
        matrix.row("PublishService.delete/4", release, by -> files.publisher().delete(by, FILE, false, WHY));
        matrix.row("CanaryService.put/5", release, by -> files.canaries().put(by, FILE, RULE, TEXT, WHY));
        matrix.row(
                "CanaryService.setAudience/4", release, by -> files.canaries().setAudience(by, FILE, RULE, WHY));
        matrix.row(
                "CanaryService.drop/4",
                Set.of(Verb.RELEASE),
                by -> files.canaries().drop(by, FILE, "canary", WHY));
        matrix.row(
                "CanaryService.release/5",
                Set.of(Verb.RELEASE),
                by -> files.canaries().release(by, FILE, "canary", false, WHY));
        matrix.row(
                "PublishService.planRotation/5",
                Set.of(Verb.ADMIN),
                ServiceMatrix.run(by -> files.publisher().planRotation(by, "prod", "orders", false, each -> {})));
        Release stored = new Release(1, ReleaseKind.NORMAL, "ada", "", 0, 0, 0, "0".repeat(64), "0".repeat(32), TEXT);
        matrix.row(
                "PublishService.planRollback/3",
                Set.of(Verb.ROLLBACK),
                by -> files.publisher().planRollback(by, FILE, 1));
        PublishResult published = new PublishResult(stored, true, 1, Set.of(), List.of(), DeliveryStatus.NONE);
        matrix.row(
                "PublishService.checkContent/3",
                Permission.KNOWN,
                ServiceMatrix.run(by -> files.publisher().checkContent(by, FILE, published)));
        matrix.row(
                "FileService.reveal/5",
                Set.of(Verb.READ_SECRET),
                by -> files.reader()
                        .reveal(
                                by,
                                FILE,
                                new FileView(
                                        stored, Format.YAML, new Pointer(1, 1, stored.sha256(), "a", 0, 0), 1, false),
                                "",
                                ""));
        matrix.row(
                "PublishService.rotate/5",
                Set.of(Verb.ADMIN),
                by -> files.publisher().rotate(by, "prod", "orders", false, WHY));
        matrix.row(
                "FileService.nextFormat/2",
                Set.of(Verb.READ),
                by -> files.reader().nextFormat(by, FILE));
        matrix.row(
                "FileService.listPublic/3",
                Permission.KNOWN,
                by -> files.reader().listPublic(by, "prod", "orders"));
        matrix.row("FileService.read/3", Set.of(Verb.READ), by -> files.reader().read(by, FILE, NOW));
        matrix.row("FileService.read/4", Set.of(Verb.READ), by -> files.reader().read(by, FILE, 1, NOW));
        matrix.row(
                "FileService.sealed/3", Set.of(Verb.EDIT), by -> files.reader().sealed(by, FILE, "a"));
        matrix.row(
                "FileService.opened/3",
                Set.of(Verb.READ_SECRET),
                by -> files.reader().opened(by, FILE, "a"));
        matrix.row(
                "FileService.keys/3",
                Set.of(Verb.READ),
                by -> files.reader().keys(by, FILE, files.reader().read(by, FILE, NOW)));
        matrix.row(
                "FileService.keys/4",
                Set.of(Verb.READ),
                by -> files.reader().keys(by, FILE, Format.of(FILE.file()), TEXT));
        matrix.row(
                "FileService.difference/5",
                Set.of(Verb.READ),
                by -> files.reader().difference(by, FILE, 0, 0, NOW));
        matrix.row(
                "FileService.history/6",
                Set.of(Verb.READ),
                by -> files.reader().history(by, FILE, 0, 10, NOW, whole -> whole));
        matrix.row(
                "FileService.tunedKeys/2",
                Set.of(Verb.READ),
                by -> files.reader().tunedKeys(by, FILE));
        matrix.row(
                "PublishService.previewMissed/3",
                Set.of(Verb.READ),
                by -> files.publisher().previewMissed(by, FILE, TEXT));
        matrix.row(
                "PublishService.check/4",
                Set.of(Verb.EDIT),
                by -> files.publisher().check(by, FILE, TEXT, 0));
        matrix.row("FileService.list/5", Permission.KNOWN, by -> files.reader().list(by, "prod", null, 10, NOW));
        matrix.row(
                "FileService.listDeleted/4",
                Permission.KNOWN,
                by -> files.reader().listDeleted(by, "prod", "orders", NOW));
        matrix.row("FileService.list/4", Permission.KNOWN, by -> files.reader().list(by, "prod", "orders", NOW));
        matrix.row(
                "FileService.environments/2",
                Permission.KNOWN,
                by -> files.reader().environments(by, NOW));
        matrix.row(
                "FileService.applications/3",
                Permission.KNOWN,
                by -> files.reader().applications(by, "prod", NOW));
    }

    private void settings(SettingsService settings) {
        matrix.row("SettingsService.file/4", Set.of(Verb.READ), by -> settings.file(by, "prod", "orders", "a"));
        matrix.row("SettingsService.publicFile/4", Permission.KNOWN, by -> settings.publicFile(by, "prod", "a", NOW));
        matrix.row(
                "SettingsService.filesStartingWith/3",
                Permission.KNOWN,
                by -> settings.filesStartingWith(by, FILE, NOW));
        matrix.row(
                "SettingsService.watchName/4",
                Permission.KNOWN,
                by -> settings.watchName(by, "prod", "unused", (file, changed, revision) -> {}));
        matrix.row("SettingsService.file/5", Set.of(Verb.READ), by -> settings.file(by, "prod", "orders", "a", NOW));
        matrix.row("SettingsService.files/4", Permission.KNOWN, by -> settings.files(by, "prod", "orders", NOW));
        matrix.row(
                "SettingsService.update/3",
                Set.of(Verb.EDIT, Verb.RELEASE),
                by -> settings.update(by, FILE, old -> old));
        matrix.row(
                "SettingsService.requireAllowed/3",
                Set.of(Verb.EDIT, Verb.RELEASE),
                by -> settings.requireAllowed(by, FILE, FileSettings.NONE));
        matrix.row("SettingsService.environment/2", Set.of(Verb.READ), by -> settings.environment(by, "prod"));
        matrix.row(
                "SettingsService.updateEnvironment/3",
                Set.of(Verb.ADMIN),
                by -> settings.updateEnvironment(by, "prod", old -> EnvironmentSettings.NONE));
    }

    private void subscriptions(SubscriptionService subscriptions) {
        SubscriptionService.Criteria criteria = new SubscriptionService.Criteria(INSTANCE, Set.of(), false, 0);
        matrix.row("SubscriptionService.subscribe/2", Set.of(Verb.READ), by -> subscriptions.subscribe(by, criteria));
        matrix.row("SubscriptionService.findCached/2", Set.of(Verb.READ), by -> subscriptions.findCached(by, criteria));
        matrix.row("SubscriptionService.asOf/3", Set.of(Verb.READ), by -> subscriptions.asOf(by, INSTANCE, 1));
        matrix.row(
                "SubscriptionService.effective/5",
                Set.of(Verb.READ),
                by -> subscriptions.effective(by, INSTANCE, false, false, CompletableFuture::completedFuture));
        matrix.row(
                "SubscriptionService.findDeniedSecrets/3",
                Set.of(Verb.READ),
                by -> subscriptions.findDeniedSecrets(by, INSTANCE, Set.of()));
    }

    private void fleet(InstanceService fleet) {
        matrix.row("InstanceService.countTouched/2", Set.of(Verb.READ), by -> fleet.countTouched(by, FILE));
        InstancePage.Criteria criteria = InstancePage.Criteria.unfiltered("orders", "", 10);
        matrix.row("InstanceService.find/3", Set.of(Verb.READ), by -> fleet.find(by, "prod", criteria));
        matrix.row("InstanceService.touched/2", Set.of(Verb.READ), by -> fleet.touched(by, FILE));
        GrayDraft rule = new GrayDraft("trial", new Audience(Set.of(), List.of(), Map.of(), 1), -1, "");
        matrix.row("InstanceService.previewCanary/3", Set.of(Verb.READ), by -> fleet.previewCanary(by, FILE, rule));
        matrix.row("InstanceService.outcome/3", Set.of(Verb.READ), by -> fleet.outcome(by, FILE, 1));
        matrix.row("InstanceService.unused/3", Set.of(Verb.READ), by -> fleet.unused(by, "prod", "orders"));
    }

    private void administration(TokenService tokens, AuditTrail trail, HistoryCompactor history) {
        Permission admin = Permission.ADMIN;
        GroupService groups = tokens.groups();
        AccessKeys keys = new AccessKeys(new KeyspaceClient(store), Secrets.none(), tokens);
        var made = new TokenService.Created("", TokenService.record(TOKEN, "ci", Role.READER, 0, 0));
        matrix.row("AccessKeys.keep/4", admin, by -> keys.keep(by, "prod", "orders", () -> made));
        matrix.row(
                "TokenService.create/5",
                admin,
                by -> tokens.create(by, "ci", Role.READER, Optional.empty(), Scope.NONE));
        matrix.row("TokenService.list/1", admin, tokens::list);
        matrix.row("TokenService.listPermissions/1", admin, tokens::listPermissions);
        UpgradeService upgrades = new UpgradeService(new KeyspaceClient(store), new Audit(Clock.systemUTC()));
        matrix.row("UpgradeService.accept/1", admin, by -> {
            upgrades.accept(by);
            return true;
        });
        matrix.row(
                "TokenService.revoke/2",
                Permission.ISSUE_TOKENS,
                ServiceMatrix.run(by -> tokens.revoke(by, "0123456789abcdef")));
        matrix.row(
                "TokenService.update/4",
                admin,
                ServiceMatrix.run(by -> tokens.update(by, "0123456789abcdef", Role.READER, Scope.NONE)));
        matrix.row("GroupService.list/1", admin, groups::list);
        matrix.row("GroupService.put/4", admin, by -> groups.put(by, "team", List.of(), List.of()));
        matrix.row("GroupService.remove/2", admin, by -> groups.remove(by, "team"));
        matrix.row("AuditTrail.settings/1", admin, trail::settings);
        matrix.row("AuditTrail.update/2", admin, by -> trail.update(by, old -> AuditSettings.DEFAULT));
        matrix.row("AuditTrail.list/4", admin, by -> trail.list(by, AuditTrail.Criteria.ALL, 0, 10));
        matrix.row("AuditTrail.verify/1", admin, trail::verify);
        matrix.row("HistoryCompactor.settings/1", admin, history::settings);
        matrix.row("HistoryCompactor.update/2", admin, by -> history.update(by, old -> HistorySettings.DEFAULT));
        matrix.row("HistoryCompactor.forget/1", admin, history::forget);
    }

    private void rollouts(RolloutService rollouts) {
        RolloutRecord record = RolloutRecord.created(
                1,
                new RolloutPlan(List.of(new FileMove(FILE, 1, 2)), HOW.strategy(), "ada", "", "", 20_000, ""),
                Phase.PENDING,
                0);
        Set<Verb> read = Set.of(Verb.READ);
        matrix.row(
                "RolloutService.start/5",
                Set.of(Verb.EDIT, Verb.RELEASE),
                by -> rollouts.start(by, "prod", HOW, List.of(new FileEdit.Put(FILE, 0, TEXT)), false));
        matrix.row("RolloutService.list/2", read, by -> rollouts.list(by, "prod"));
        matrix.row("RolloutService.get/3", read, by -> rollouts.get(by, "prod", 1));
        matrix.row("RolloutService.awaitStep/5", read, by -> rollouts.awaitStep(by, "prod", 1, 0, 1));
        matrix.row("RolloutService.evidence/2", read, by -> rollouts.evidence(by, record));
        matrix.row("RolloutService.silent/2", read, by -> rollouts.silent(by, record));
        matrix.row(
                "RolloutService.command/5",
                Set.of(Verb.RELEASE),
                by -> rollouts.command(by, "prod", 1, RolloutControl.Kind.PAUSE, ""));
    }

    private void cluster(ClusterService cluster) {
        Permission admin = Permission.ADMIN;
        MemberId id = new MemberId("n2");
        matrix.row("ClusterService.status/1", Permission.READ, cluster::status);
        matrix.row("ClusterService.health/1", Permission.READ, cluster::health);
        matrix.row(
                "ClusterService.add/3",
                admin,
                ServiceMatrix.run(by -> cluster.add(by, new Member(id, "host:7421", ""), false)));
        matrix.row("ClusterService.promote/2", admin, ServiceMatrix.run(by -> cluster.promote(by, id)));
        matrix.row("ClusterService.remove/3", admin, ServiceMatrix.run(by -> cluster.remove(by, id, true)));
        matrix.row(
                "ClusterService.transferLeadership/2",
                admin,
                ServiceMatrix.run(by -> cluster.transferLeadership(by, id)));
        matrix.row("ClusterService.backup/2", admin, by -> cluster.backup(by, false));
    }

    private static ClusterOperations withoutMembers() {
        return (ClusterOperations) Proxy.newProxyInstance(
                ClusterOperations.class.getClassLoader(),
                new Class<?>[] {ClusterOperations.class},
                (proxy, method, given) -> {
                    throw new AttuneException(ErrorCode.UNAVAILABLE, "No members are known.");
                });
    }

    /** A cluster that does whatever it is asked. */
    private static ClusterOperations willing() {
        return (ClusterOperations) Proxy.newProxyInstance(
                ClusterOperations.class.getClassLoader(),
                new Class<?>[] {ClusterOperations.class},
                (proxy, method, given) -> null);
    }
}
