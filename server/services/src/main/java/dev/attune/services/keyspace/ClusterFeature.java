package dev.attune.services.keyspace;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.List;

/**
 * A feature whose data an earlier version would misread. Each member announces the level of its version in its member record, and
 * {@link Keyspace#requireFeature} refuses a feature until every member has its level. That level is also the feature's data format,
 * which earlier versions refuse to open from the first use on.
 */
public enum ClusterFeature {
    FOLDERS(1, "A file name with a folder"),
    DECLARED_FORMATS(1, "A declared format"),
    EXTENDED_SYNTAX(1, "JSON with comments or TOML 1.1"),
    TEXT_SECRETS(1, "A secret in a file without keys"),
    POLICY_FIELDS(1, "A policy or guard with preset, total, http, absentIsZero, explain, promql or alert"),
    GUARD_FIELDS(2, "failureLimit, log_messages or a rollout policy with its own guards"),
    REQUEST_METRIC(2, "A request metric in the metric settings"),
    WORK_TIMER(8, "A timer of work in the metric settings"),
    RELEASE_PLANS(1, "A change with a planned rollout or release time"),
    SETTINGS_IN_CHANGES(1, "A change with file settings"),
    LOCAL_INSTANCES(1, "Instance status outside the log"),
    KEY_GRANTS(1, "A grant on raw keys"),
    LARGE_CHANGES(1, "A change of more than 40 files or 3 MiB"),
    CHECKED_DELIVERY(2, "The strategy checked"),
    USERS(2, "A password login, a token name with @ or a changed role"),
    RESTARTS(2, "A rollout with restarts"),
    DRAINING(2, "Draining a node"),
    COMPATIBILITY_LEVEL(2, "Another compatibility level"),
    EMERGENCY_GRANTS(2, "The permission emergency"),
    CANARY_CHANGES(2, "A change with a canary rule"),
    REPEATED_KEYS(2, "A YAML key that is both dotted and nested"),
    OBSERVER_GRANTS(3, "The permission observe"),
    WORKLOAD_IDENTITY(3, "A trust rule"),
    THIRD_LEVEL(3, "Compatibility level 3"),
    DEPARTURES(3, "A rollout that drops or replaces instances"),
    VOTE_QUERIES(3, "A vote outside a rollout"),
    APPLICATION_APPROVALS(3, "An approval rule for an application"),
    WRITE_LOCKS(4, "A lock of a checked write"),
    FOURTH_LEVEL(4, "Compatibility level 4"),
    MERGED_WRITES(4, "A write during a rollout of its file"),
    COUNTED_STARTS(4, "A rollout that restarts all instances"),
    FIFTH_LEVEL(5, "Compatibility level 5"),
    SIXTH_LEVEL(6, "Compatibility level 6"),
    PROTECTED_WRITES(7, "A protected environment"),
    /** Only checked, and never recorded: earlier versions can read its data, but their leader would undo the write. */
    INTENDED_WRITES(8, "An intended write"),
    ;

    /**
     * The level of this version, and of its new features; the last released one is 7. The first feature that is added after a release
     * raises it. A member that announces none has level 0.
     */
    public static final int SUPPORTED_LEVEL = 8;

    private final int level;
    private final String subject;

    ClusterFeature(int level, String subject) {
        this.level = level;
        this.subject = subject;
    }

    public int level() {
        return level;
    }

    /** Returns the failure that names the members without this feature. */
    public AttuneException refuse(List<String> olderMembers) {
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                subject + " can be used only after all nodes are upgraded. Nodes with an earlier version: "
                        + String.join(", ", olderMembers) + ". Upgrade or remove them first.");
    }
}
