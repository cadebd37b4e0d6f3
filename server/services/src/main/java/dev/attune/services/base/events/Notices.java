package dev.attune.services.base.events;

import dev.attune.access.FilePermissions;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.events.Notice;
import dev.attune.config.change.Change;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutKeys.Address;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSpec;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Produces notices, which name a file, change, rollout, decision, environment settings or application's instances that
 * a user interface should reload. Callers get notices only for what they may read.
 *
 * <p>Thread-safe; never blocks.
 */
public final class Notices {
    /** The smallest key range that covers every kind of record that produces notices. */
    private static final KeyRange WATCHED = new KeyRange(
            SystemKeys.of("change/"), KeyRange.prefix(SystemKeys.of("tuned/")).end());

    private final Keyspace keyspace;

    public Notices(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Receives events on a server thread; must not block. After false, the event is offered again after the watch resumes. */
    public interface Listener {
        /** Receives the notices of one revision. */
        boolean changed(long revision, Set<Notice> notices);

        /** Reports that everything up to this revision was delivered. */
        boolean complete(long revision);

        /** Reports that the watch has ended. The client must reload whatever changed after the last revision. */
        boolean cancelled(WatchMessage.Cancelled why);
    }

    /** Watches for notices, starting at a revision. 0 means only future changes. */
    public Keyspace.Watch watch(Principal caller, long from, Listener listener) {
        caller.require(Permission.KNOWN);
        return keyspace.watch(WatchSpec.of(WATCHED, from), message -> {
            if (message instanceof WatchEvents events) {
                Set<Notice> notices = new LinkedHashSet<>();
                for (Event each : events.events())
                    readable(caller.rights(), each).ifPresent(notices::add);
                return notices.isEmpty() || listener.changed(events.revision(), notices);
            }
            if (message instanceof WatchMessage.Progress progress) return listener.complete(progress.revision());
            return listener.cancelled((WatchMessage.Cancelled) message);
        });
    }

    private static Optional<Notice> readable(FilePermissions rights, Event event) {
        try {
            return notice(rights, event);
        } catch (RuntimeException e) {
            // A newer member may write records that this one cannot decode, and all watches share this thread.
            return Optional.empty();
        }
    }

    private static Optional<Notice> notice(FilePermissions rights, Event event) {
        KeyValue changed = event.keyValue();
        String[] path = changed.key().toUtf8().split("/", -1);
        // Ignore deletions, which come from retention, unless an instance has disconnected.
        if (event.isDelete() && !path[0].startsWith("\0instance")) return Optional.empty();
        return switch (path[0].substring(1)) {
            case "file" -> file(rights, changed);
            case "change" -> change(rights, changed, path[2]);
            case "rollout" -> RolloutKeys.parse(changed.key()).flatMap(address -> rollout(rights, changed, address));
            case "instance", "instance-summary" ->
                of(rights.allows(Verb.READ, path[1], path[2], ""), () -> Notice.ofInstances(path[1], path[2]));
            case "settings" -> of(path[1].equals("env") && rights.sees(path[2]), () -> Notice.ofSettings(path[2]));
            case "tuned" ->
                of(
                        path[1].equals("decision") && rights.allows(Verb.READ, path[2], path[3], ""),
                        () -> Notice.ofDecision(path[2], path[3], path[4], Long.parseLong(path[5])));
            default -> Optional.empty();
        };
    }

    private static Optional<Notice> file(FilePermissions rights, KeyValue changed) {
        FileKeys.Address address = FileKeys.parse(changed.key());
        Coordinate file = address.file();
        return of(
                address.isPointer() && rights.allows(Verb.READ, file),
                () -> Notice.ofFile(
                        file.environment(),
                        file.application(),
                        file.cluster(),
                        file.file(),
                        Pointer.decode(changed).stable()));
    }

    private static Optional<Notice> change(FilePermissions rights, KeyValue changed, String id) {
        String environment = Change.environmentOf(changed.key());
        Change change = Change.decode(changed.value());
        boolean visible =
                change.edits().stream().allMatch(each -> rights.allows(Verb.READ, change.file(environment, each)));
        return of(visible, () -> Notice.ofChange(environment, id));
    }

    private static Optional<Notice> rollout(FilePermissions rights, KeyValue changed, Address address) {
        boolean visible;
        if (address instanceof Address.OfRecord)
            visible = RolloutRecordCodec.decodeRecord(changed.value()).plan().files().stream()
                    .allMatch(each -> rights.allows(Verb.READ, each.file()));
        else if (address instanceof Address.OfInstance one)
            visible = rights.allows(Verb.READ, one.environment(), one.instance().application(), "");
        else visible = rights.sees(address.environment());
        return of(visible, () -> Notice.ofRollout(address.environment(), address.number()));
    }

    private static Optional<Notice> of(boolean visible, Supplier<Notice> notice) {
        return visible ? Optional.of(notice.get()) : Optional.empty();
    }
}
