package dev.attune.services.auth;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.access.Grant;
import dev.attune.access.KeyGrant;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.record.Records;
import dev.attune.config.settings.PackedStrings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.catalog.UnknownName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of a scoped token or of a group.
 *
 * @param grants the direct grants on files
 * @param groups the groups whose grants are inherited; empty for a group
 * @param keys the grants on raw keys
 */
public record Scope(
        List<Grant> grants,
        List<String> groups,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<KeyGrant> keys) {
    /** The scope without permissions. */
    public static final Scope NONE = new Scope(List.of(), List.of());

    public static final int GROUPS_MAX = 32;

    public static final int GRANTS_MAX = 64;

    private static final String FOLDER = "group/";
    private static final Bytes NONE_STORED = NONE.encode();

    /** Creates a scope without grants on raw keys. */
    public Scope(@Nullable List<Grant> grants, @Nullable List<String> groups) {
        this(grants, groups, List.of());
    }

    public Scope(@Nullable List<Grant> grants, @Nullable List<String> groups, @Nullable List<KeyGrant> keys) {
        this.keys = keys == null ? List.of() : List.copyOf(keys);
        this.grants = grants == null ? List.of() : List.copyOf(grants);
        this.groups = groups == null ? List.of() : PackedStrings.copyOf(groups);
        this.groups.forEach(each -> Names.require("group", each));
        if (this.grants.size() + this.keys.size() > GRANTS_MAX || this.groups.size() > GROUPS_MAX)
            throw new IllegalArgumentException("grants, groups: too many (expected: <= 64 and <= 32)");
    }

    /** Returns the key under which a group is stored. */
    public static Bytes groupKey(String name) {
        return SystemKeys.of(FOLDER + Names.require("group", name));
    }

    public static KeyRange allGroups() {
        return KeyRange.prefix(SystemKeys.of(FOLDER));
    }

    public static String groupOf(Bytes key) {
        return key.toUtf8().substring(1 + FOLDER.length());
    }

    /** Returns the tag by which an update names the permissions of a token or a user. */
    public String tagWith(Role role) {
        return EditedValue.tagOf(List.of(role, this));
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static Scope decode(Bytes stored) {
        return stored.equals(NONE_STORED) ? NONE : Records.read(stored, Scope.class);
    }

    /** Warns of unknown groups. A grant often precedes its files, so its name is reported only if it resembles another. */
    void checkGrants(KeyspaceClient store, Principal caller) {
        checkGrants(store, caller, grants, groups);
    }

    /** Skips patterns, and the names into which a trust rule inserts a claim. */
    static void checkGrants(KeyspaceClient store, Principal caller, List<Grant> grants, List<String> groups) {
        for (String group : groups)
            if (UnknownName.isWellFormed(group)
                    && store.one(groupKey(group), ReadLevel.LINEARIZABLE).isEmpty())
                UnknownName.find(
                                "group",
                                group,
                                store
                                        .found(
                                                Operation.Range.of(allGroups()).withView(Operation.View.KEYS_ONLY),
                                                ReadLevel.STALE)
                                        .keyValues()
                                        .stream()
                                        .map(each -> groupOf(each.key()))
                                        .toList())
                        .ifPresent(name -> name.warn("A group membership"));
        for (Grant each : grants)
            if (UnknownName.isWellFormed(each.environment()))
                UnknownName.find(
                                store,
                                caller.rights(),
                                each.environment(),
                                UnknownName.isWellFormed(each.application()) ? each.application() : "")
                        .filter(name -> name.meant().isPresent())
                        .ifPresent(name -> name.warn("A grant"));
    }
}
