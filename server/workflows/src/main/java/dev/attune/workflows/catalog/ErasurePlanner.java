package dev.attune.workflows.catalog;

import dev.attune.api.catalog.ErasureSummary;
import dev.attune.config.change.Change;
import dev.attune.config.record.Records;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.catalog.CatalogEntry;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.outcomes.ErasedName;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.notify.channel.Channel;
import dev.attune.services.notify.delivery.NotificationDelivery;
import dev.attune.services.notify.delivery.NotificationKeys;
import dev.attune.services.notify.event.EmergencyRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Lists everything that a deleted name owns. A record is deleted after the keys that are found through it, so that an interrupted erasure can
 * be repeated. An empty application stands for the environment. Not thread-safe; blocks.
 */
final class ErasurePlanner {
    /** The folders whose keys continue with {@code ENV/APP}. Instances and problems are missing, because their keys end with their cause. */
    private static final List<String> APPLICATION_FOLDERS = List.of(
            "alerts",
            "apply/file",
            "bake",
            "emergency",
            "flag-evaluated",
            "flag-harm",
            "file-use",
            "harm",
            "hiding-rule",
            "launch-crash",
            "launch-failure",
            "launch-success",
            "notify/alert",
            "promotion",
            "rejection",
            "secret-key",
            "settings/file",
            "signals",
            "stopped-write",
            "token-cut-off",
            "tune/budget",
            "tune/pause",
            "tune/pin",
            "tune/profile",
            "tune/source",
            "tune/state",
            "tune/switch",
            "tuned/decision",
            "tuned/declared",
            "tuned/manual",
            "tuned/outcome");
    /** The other folders whose keys continue with {@code ENV}. */
    private static final List<String> ENVIRONMENT_FOLDERS = List.of(
            "apply/commit",
            "apply/failure",
            "audit/request",
            "notify/channel",
            "notify/emergency",
            "notify/log",
            "notify/queue",
            "notify/rules",
            "settings/env");
    /** The folders whose keys continue with {@code ENV/CHANGE}. */
    private static final List<String> CHANGE_FOLDERS =
            List.of("change-comment", "change-plan", "change-read", "change-text", "change");
    /** The folders whose keys continue with {@code ENV}, and end with the id of a change. */
    private static final List<String> TRACKING_FOLDERS = List.of("apply/change", "promote/change", "promote/source");
    /** The folders of {@link RolloutKeys}. The counter stays, so that no number is used again. */
    private static final List<String> ROLLOUT_FOLDERS =
            List.of("evidence", "guards", "instance", "verdict", "write", "record");

    private final StoreView view;
    private final ErasureWriter writer;
    private final String environment;
    private final String application;
    private final List<String> rules = new ArrayList<>();

    ErasurePlanner(StoreView view, ErasureWriter writer, String environment, String application) {
        this.view = view;
        this.writer = writer;
        this.environment = environment;
        this.application = application;
    }

    /** Returns the ranges in which a write brings the name back. */
    List<KeyRange> listGuarded() {
        return List.of(below("file/" + name()), KeyRange.key(CatalogEntry.key(environment, application)));
    }

    /** Passes the writes to the writer. Fails with {@code FAILED_PRECONDITION} for an unfinished change or rollout. */
    ErasureSummary plan(List<String> grantHolders, List<String> removedGrants, List<String> referrers) {
        List<String> applications = ImportGraph.listApplications(view, below("file/" + name())).stream()
                .map(Coordinate::application)
                .toList();
        writer.put(
                ErasedName.key(environment, application), Records.write(new ErasedName(findLastRelease(applications))));
        int rollouts = planRollouts();
        int changes = planChanges();
        APPLICATION_FOLDERS.forEach(each -> deleteTree(each + "/" + name()));
        if (application.isEmpty()) ENVIRONMENT_FOLDERS.forEach(each -> deleteTree(each + "/" + environment));
        else {
            planEnvironmentEdits();
            planNotifications();
        }
        int releases = 0;
        int files = 0;
        for (String each : applications) {
            releases += writer.delete(below("file/" + environment + "/" + each + "/release"));
            files += writer.delete(FileKeys.pointers(environment, each));
        }
        writer.delete(below("erased/" + name()));
        writer.delete(below("catalog/app/" + name()));
        writer.delete(CatalogEntry.key(environment, application));
        return new ErasureSummary(
                name(),
                files,
                releases,
                changes,
                rollouts,
                writer.countKeys(),
                rules,
                grantHolders,
                removedGrants,
                referrers);
    }

    private long findLastRelease(List<String> applications) {
        LongStream erased = Stream.concat(
                        view.get(ErasedName.key(environment, application)).stream(),
                        view.range(below("erased/" + name())).stream())
                .mapToLong(ErasedName::readLastRelease);
        LongStream stored = applications.stream()
                .flatMap(each -> view.range(FileKeys.pointers(environment, each)).stream())
                .mapToLong(each -> Pointer.decode(each).latest());
        return LongStream.concat(erased, stored).max().orElse(0);
    }

    /** A rollout that also has files of other applications stays. */
    private int planRollouts() {
        int count = 0;
        for (Bytes key : view.firstKeys(RolloutKeys.records(environment), 0)) {
            RolloutRecord rollout = RolloutRecordCodec.decodeRecord(read(key));
            List<FileMove> files = rollout.plan().files();
            long own = files.stream()
                    .filter(each -> owns(each.file().application()))
                    .count();
            if (own > 0 && !rollout.phase().isEnd())
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        name() + " has an unfinished rollout (expected: attune rollout abort " + environment + " "
                                + rollout.number() + ")");
            if (own < files.size()) continue;
            ROLLOUT_FOLDERS.forEach(each -> deleteTree("rollout/" + environment + "/" + each + "/" + lastSegment(key)));
            count++;
        }
        return count;
    }

    /** A change that also edits other applications loses only the contents of this one, as after a purge. */
    private int planChanges() {
        Set<String> ids = new TreeSet<>();
        for (Bytes key : view.firstKeys(Change.all(environment), 0)) {
            Change change = Change.decode(read(key));
            int[] own = IntStream.range(0, change.edits().size())
                    .filter(i -> owns(change.edits().get(i).application()))
                    .toArray();
            if (own.length == 0 && !application.isEmpty()) continue;
            if (change.state().isOpen())
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        name() + " has an open change request (expected: attune change close " + environment + " "
                                + change.id() + ")");
            if (own.length == change.edits().size()) ids.add(change.id());
            else for (int edit : own) writer.delete(Change.textKey(environment, change.id(), edit));
        }
        for (String folder : TRACKING_FOLDERS)
            for (Bytes key : view.firstKeys(below(folder + "/" + environment), 0))
                if (application.isEmpty() || ids.contains(lastSegment(key))) writer.delete(key);
        for (String id : ids) CHANGE_FOLDERS.forEach(each -> deleteTree(each + "/" + environment + "/" + id));
        return ids.size();
    }

    private void planEnvironmentEdits() {
        EnvironmentSettings settings = RuleChecker.readSettings(view, environment);
        EnvironmentSettings next = settings.withoutApplication(application);
        if (!next.applicationApprovals().equals(settings.applicationApprovals())) rules.add("approvals");
        if (!next.delivery().equals(settings.delivery())) rules.add("untested keys");
        if (!next.emergencyPolicies().equals(settings.emergencyPolicies())) rules.add("emergency policies");
        if (!next.equals(settings)) writer.put(EnvironmentSettings.key(environment), next.encode());
        // An environment without an entry would vanish with the last of its files.
        Bytes entry = CatalogEntry.key(environment, "");
        if (view.get(entry).isEmpty()) writer.put(entry, Records.write(CatalogEntry.NONE));
    }

    private void planNotifications() {
        for (KeyValue stored : view.range(NotificationKeys.channels(environment))) {
            Channel channel = Records.read(stored.value(), Channel.class);
            if (!channel.applications().contains(application)) continue;
            rules.add("channel " + channel.name());
            channel.withoutApplication(application)
                    .ifPresentOrElse(rest -> writer.put(stored.key(), Records.write(rest)), () -> {
                        writer.delete(NotificationKeys.queue(environment, channel.name()));
                        writer.delete(stored.key());
                    });
        }
        List<String> only = List.of(application);
        for (Bytes key : view.firstKeys(below("notify/log/" + environment), 0))
            if (Records.read(read(key), NotificationDelivery.class)
                    .notification()
                    .applications()
                    .equals(only)) writer.delete(key);
        view.get(SystemKeys.of("notify/emergency/" + environment))
                .filter(each -> Records.read(each.value(), EmergencyRelease.class)
                        .applications()
                        .equals(only))
                .ifPresent(each -> writer.delete(each.key()));
    }

    private void deleteTree(String path) {
        writer.delete(below(path));
        writer.delete(SystemKeys.of(path));
    }

    private Bytes read(Bytes key) {
        return view.get(key).orElseThrow().value();
    }

    private boolean owns(String other) {
        return application.isEmpty() || application.equals(other);
    }

    private String name() {
        return CatalogService.name(environment, application);
    }

    private static KeyRange below(String path) {
        return KeyRange.prefix(SystemKeys.of(path + "/"));
    }

    private static String lastSegment(Bytes key) {
        String path = key.toUtf8();
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
