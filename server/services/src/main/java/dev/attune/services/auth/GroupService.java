package dev.attune.services.auth;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.KeyGrant;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.api.warnings.WarningCode;
import dev.attune.http.Accidents;
import dev.attune.http.RequestWarnings;
import dev.attune.http.memory.MappedList;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages groups: named sets of grants that scoped tokens share. A change to a group applies from the next request of
 * each of its tokens.
 */
public final class GroupService {
    private static final int MEMBERS_SHOWN_MAX = 20;

    private final KeyspaceClient reads;
    private final Audit audit;

    public GroupService(KeyspaceClient reads, Audit audit) {
        this.reads = reads;
        this.audit = audit;
    }

    /** Returns all groups. */
    public List<Map.Entry<String, Scope>> list(Principal caller) {
        caller.require(Permission.ADMIN);
        List<KeyValue> all = reads.range(Scope.allGroups(), ReadLevel.LINEARIZABLE);
        return MappedList.of(all, each -> Map.entry(Scope.groupOf(each.key()), Scope.decode(each.value())));
    }

    /** Returns the users, tokens and trust rules that name each group, such as {@code user ann}. */
    public Map<String, List<String>> listMembers(Principal caller) {
        caller.require(Permission.ADMIN);
        Map<String, List<String>> members = new HashMap<>();
        StoredGrants.forEach(
                reads,
                audit.millis(),
                each -> each.groups()
                        .forEach(group -> members.computeIfAbsent(group, none -> new ArrayList<>())
                                .add(each.holder())));
        return members;
    }

    /** Creates a group or replaces its grants. A new group is refused if it would get the members of a removed one, which earlier versions left behind. */
    public long put(Principal caller, String name, List<Grant> grants, List<KeyGrant> keys) {
        caller.require(Permission.ADMIN);
        Scope group = new Scope(grants, List.of(), keys);
        Bytes key = Scope.groupKey(name);
        group.checkGrants(reads, caller);
        return new Transactions(reads).run(view -> {
            EditedValue<Scope> stored = EditedValue.read(view, key, Scope::decode);
            List<String> members =
                    stored.find().isPresent() ? null : listMembers(caller).get(name);
            if (members != null && mayHaveExisted(caller, name))
                Accidents.refuse(
                        WarningCode.NAME_REUSED,
                        "The new group would already have these members: "
                                + members.stream().limit(MEMBERS_SHOWN_MAX).collect(Collectors.joining(", "))
                                + ". To start without members, first run: attune group remove " + name + ".");
            String after = AccessDetails.describe(group);
            String detail =
                    stored.find().map(each -> describeChange(after, each)).orElse(after);
            return stored.commit(
                    Operation.Put.of(key, group.encode()), audit.record(caller.name(), "group.put", name, detail));
        });
    }

    /** Returns false if the complete audit log has no removal of the group, so that its members have only named it in advance. */
    private boolean mayHaveExisted(Principal caller, String name) {
        AuditTrail trail = new AuditTrail(reads, audit);
        var removals = new AuditTrail.Criteria("", "group.remove", name, List.of(), 0, Long.MAX_VALUE);
        AuditTrail.Page page = new AuditTrail.Page(List.of(), 0, 0);
        do {
            page = trail.list(caller, removals, page.before(), 1);
            if (page.links().stream().anyMatch(each -> each.record().target().equals(name))) return true;
        } while (page.before() > 0);
        return page.retainedSinceMillis() > 0;
    }

    /** Removes a group, and then its memberships. Fails with {@code NOT_FOUND} if neither exists. */
    public long remove(Principal caller, String name) {
        caller.require(Permission.ADMIN);
        long revision = removeGrants(caller, name);
        StoredGrants.remove(reads, audit, caller.name(), grant -> false, name::equals);
        return revision;
    }

    private long removeGrants(Principal caller, String name) {
        return new Transactions(reads).run(view -> {
            EditedValue<Scope> stored = EditedValue.read(view, Scope.groupKey(name), Scope::decode);
            if (stored.find().isEmpty() && !listMembers(caller).containsKey(name))
                throw new AttuneException(ErrorCode.NOT_FOUND, "There is no group of this name.");
            if (stored.find().isEmpty())
                RequestWarnings.add(
                        WarningCode.MATCHES_NOTHING,
                        "There is no group " + name + ", so only the memberships that named it have ended.");
            Scope before = stored.find().orElse(Scope.NONE);
            return stored.commit(
                    Operation.Delete.of(Scope.groupKey(name)),
                    audit.record(caller.name(), "group.remove", name, describeChange(AccessDetails.NONE, before)));
        });
    }

    private static String describeChange(String after, Scope before) {
        return AccessDetails.appendBefore(after, AccessDetails.describe(before));
    }

    /** The grants of a scope together with those of its groups. */
    record Resolved(FilePermissions files, List<KeyGrant> keys) {
        private Resolved with(Scope more) {
            return new Resolved(
                    files.with(more.grants()),
                    Stream.concat(keys.stream(), more.keys().stream()).toList());
        }
    }

    CompletableFuture<Resolved> resolve(Scope scope) {
        return resolve(List.of(scope));
    }

    CompletableFuture<Resolved> resolve(Collection<Scope> scopes) {
        Resolved direct = new Resolved(FilePermissions.NONE, List.of());
        Set<String> names = new LinkedHashSet<>();
        for (Scope each : scopes) {
            direct = direct.with(each);
            names.addAll(each.groups());
        }
        Resolved own = direct;
        if (names.isEmpty()) return CompletableFuture.completedFuture(own);
        return reads.async()
                .keys(names.stream().map(Scope::groupKey).toList(), ReadLevel.STALE)
                .thenApply(found -> {
                    Resolved all = own;
                    for (KeyValue each : found) if (each != null) all = all.with(Scope.decode(each.value()));
                    return all;
                });
    }
}
