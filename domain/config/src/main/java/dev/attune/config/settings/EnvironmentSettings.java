package dev.attune.config.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Records;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rules of an environment.
 *
 * @param approvals how many people other than its author must approve a change; with 0, anybody with the release
 *     permission can release
 * @param freezes the freeze windows
 * @param keepReleases the minimum number of releases to retain per file; 0 retains all
 * @param keepDays the minimum number of days to retain a release; applies only with {@code keepReleases}
 * @param tuning the limits on automatic changes
 * @param restart whether rollouts restart the instances on which a changed key is not live
 * @param delivery how ordinary writes reach the instances
 * @param emergencyPolicies the tuning policies, as {@code application/name}, that may turn their flag off despite
 *     approvals and freeze windows
 * @param applicationApprovals the approvals of the applications that need another number; see {@link #approvalsOf}
 * @param bake null for the defaults
 */
public record EnvironmentSettings(
        int approvals,
        List<Freeze> freezes,
        int keepReleases,
        int keepDays,
        TuningBudgets tuning,
        boolean restart,
        DeliveryDefaults delivery,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> emergencyPolicies,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> applicationApprovals,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BakeSettings bake) {
    /** The default settings. */
    public static final EnvironmentSettings NONE = new EnvironmentSettings(0, List.of(), 0, 0);

    private static final int FREEZES_MAX = 64;

    private static final String FOLDER = "settings/env/";

    /**
     * A freeze window, during which releases are refused. Rolling back the last release is still allowed.
     *
     * @param fromMillis the start in epoch milliseconds, inclusive
     * @param toMillis the end in epoch milliseconds, exclusive
     * @param reason shown when a release is refused
     */
    public record Freeze(long fromMillis, long toMillis, String reason) {
        public Freeze {
            if (toMillis <= fromMillis) throw new IllegalArgumentException("freeze: ends before it begins");
        }
    }

    /** Creates settings with the default tuning budgets. */
    public EnvironmentSettings(int approvals, List<Freeze> freezes, int keepReleases, int keepDays) {
        this(approvals, freezes, keepReleases, keepDays, TuningBudgets.DEFAULT);
    }

    /** Creates settings without restarts, and with the default delivery. */
    public EnvironmentSettings(
            int approvals, List<Freeze> freezes, int keepReleases, int keepDays, TuningBudgets tuning) {
        this(approvals, freezes, keepReleases, keepDays, tuning, false, null, null, null, null);
    }

    public EnvironmentSettings(
            int approvals,
            @Nullable List<Freeze> freezes,
            int keepReleases,
            int keepDays,
            @Nullable TuningBudgets tuning,
            boolean restart,
            @Nullable DeliveryDefaults delivery,
            @Nullable List<String> emergencyPolicies,
            @Nullable Map<String, Integer> applicationApprovals,
            @Nullable BakeSettings bake) {
        requireCount(approvals);
        this.applicationApprovals = Collections.unmodifiableMap(
                new TreeMap<>(applicationApprovals == null ? Map.of() : applicationApprovals));
        this.applicationApprovals.forEach((application, count) -> {
            Names.require("application", application);
            requireCount(count);
        });
        if (keepReleases < 0 || keepDays < 0)
            throw new IllegalArgumentException("keepReleases, keepDays: negative (expected: >= 0)");
        this.approvals = approvals;
        this.freezes = freezes == null ? List.of() : List.copyOf(freezes);
        this.keepReleases = keepReleases;
        this.keepDays = keepDays;
        this.restart = restart;
        this.bake = BakeSettings.DEFAULT.equals(bake) ? null : bake;
        this.delivery = delivery == null ? DeliveryDefaults.DEFAULT : delivery;
        this.emergencyPolicies = emergencyPolicies == null ? List.of() : List.copyOf(emergencyPolicies);
        this.tuning = tuning == null ? TuningBudgets.DEFAULT : tuning;
        if (this.delivery.protect() && bake != null && bake.seconds() == 0)
            throw new IllegalArgumentException("bakeSeconds: 0 in a protected environment (expected: a bake time)");
        if (this.freezes.size() > FREEZES_MAX) throw new IllegalArgumentException("freezes: more than " + FREEZES_MAX);
    }

    private static void requireCount(@Nullable Integer approvals) {
        if (approvals == null || approvals < 0 || approvals > 16)
            throw new IllegalArgumentException("approvals: " + approvals + " (expected: 0..16)");
    }

    /** Returns the settings of the bake time, or else their defaults. */
    public BakeSettings bakeOrDefault() {
        return bake == null ? BakeSettings.DEFAULT : bake;
    }

    /** Returns whether the bake time undoes a write after which an application is clearly worse. */
    public boolean undoesHarm() {
        return delivery.protect() || bakeOrDefault().undo();
    }

    /** Returns the approvals that a change of an application's values needs. */
    public int approvalsOf(String application) {
        return applicationApprovals.getOrDefault(application, approvals);
    }

    /** Returns these settings as they apply to one write, which needs this number of approvals. */
    public EnvironmentSettings requiring(int needed) {
        if (needed == approvals && applicationApprovals.isEmpty()) return this;
        return new EnvironmentSettings(
                needed, freezes, keepReleases, keepDays, tuning, restart, delivery, emergencyPolicies, null, bake);
    }

    /** Returns these settings with another number of approvals for one application. */
    public EnvironmentSettings withApprovals(String application, int count) {
        Map<String, Integer> next = new TreeMap<>(applicationApprovals);
        next.put(application, count);
        return new EnvironmentSettings(
                approvals, freezes, keepReleases, keepDays, tuning, restart, delivery, emergencyPolicies, next, bake);
    }

    /** Returns these settings with another delivery. */
    public EnvironmentSettings withDelivery(DeliveryDefaults next) {
        return new EnvironmentSettings(
                approvals,
                freezes,
                keepReleases,
                keepDays,
                tuning,
                restart,
                next,
                emergencyPolicies,
                applicationApprovals,
                bake);
    }

    /** Returns these settings without the approvals, untested keys, guards and emergency policies of an application. */
    public EnvironmentSettings withoutApplication(String application) {
        Map<String, Integer> next = new TreeMap<>(applicationApprovals);
        next.remove(application);
        List<String> policies = emergencyPolicies.stream()
                .filter(each -> !each.startsWith(application + "/"))
                .toList();
        DeliveryDefaults rest = delivery.withUntestedKeys(application, List.of())
                .withGuards(delivery.guards().stream()
                        .filter(each -> !each.application().equals(application))
                        .toList());
        return new EnvironmentSettings(
                approvals, freezes, keepReleases, keepDays, tuning, restart, rest, policies, next, bake);
    }

    /** Describes the approvals, the protection, the bake time and the present or future freezes that these settings have and the next ones lack. */
    public List<String> listRelaxedBy(EnvironmentSettings next, long nowMillis) {
        List<String> relaxed = new ArrayList<>();
        if (next.approvals < approvals) relaxed.add("approvals lowered from " + approvals + " to " + next.approvals);
        Set<String> named = new TreeSet<>(applicationApprovals.keySet());
        named.addAll(next.applicationApprovals.keySet());
        for (String application : named) {
            int before = approvalsOf(application);
            int after = next.approvalsOf(application);
            if (after < before) relaxed.add("approvals of " + application + " lowered from " + before + " to " + after);
        }
        if (bakeOrDefault().seconds() > 0 && next.bakeOrDefault().seconds() == 0) relaxed.add("bake time turned off");
        if (delivery.protect() && !next.delivery.protect()) relaxed.add("protection turned off");
        else if (undoesHarm() && !next.undoesHarm()) relaxed.add("automatic undo turned off");
        next.delivery.untestedKeys().forEach((application, patterns) -> {
            List<String> added = new ArrayList<>(patterns);
            added.removeAll(delivery.findUntestedKeys(application).patterns());
            if (delivery.protect() && !added.isEmpty())
                relaxed.add("no test for " + String.join(", ", added)
                        + (application.equals(DeliveryDefaults.ALL_APPLICATIONS) ? "" : " in " + application));
        });
        for (ProtectionGuard each : delivery.guards())
            if (delivery.protect() && !next.delivery.guards().contains(each))
                relaxed.add("guard " + each.name() + " removed or changed");
        for (Freeze each : freezes) {
            long from = Math.max(each.fromMillis, nowMillis);
            if (from < each.toMillis
                    && next.freezes.stream()
                            .noneMatch(kept -> kept.fromMillis <= from && kept.toMillis >= each.toMillis))
                relaxed.add("freeze until " + Instant.ofEpochMilli(each.toMillis) + " removed or shortened");
        }
        return relaxed;
    }

    /**
     * Checks that no freeze window is active.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} with the reason and the end of the freeze
     */
    public void requireNotFrozen(long nowMillis) {
        freeze(nowMillis).ifPresent(now -> {
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "releases are frozen until " + Instant.ofEpochMilli(now.toMillis) + ": "
                            + ("".equals(now.reason) ? "no reason given" : now.reason)
                            + " (expected: wait, undo the last release, or release with --emergency)");
        });
    }

    /** Returns a sentence for the approvals that a release needs, and one for the active freeze window. */
    public List<String> describeConditions(long nowMillis) {
        List<String> conditions = new ArrayList<>();
        if (approvals > 0)
            conditions.add(
                    "The release needs " + approvals + (approvals == 1 ? " approval" : " approvals") + " in Attune.");
        freeze(nowMillis)
                .ifPresent(
                        freeze -> conditions.add("Releases are frozen until " + Instant.ofEpochMilli(freeze.toMillis())
                                + (freeze.reason().isEmpty() ? "." : ": " + freeze.reason())));
        return conditions;
    }

    /** Returns the active freeze window, if any. */
    public Optional<Freeze> freeze(long nowMillis) {
        for (Freeze each : freezes)
            if (nowMillis >= each.fromMillis && nowMillis < each.toMillis) return Optional.of(each);
        return Optional.empty();
    }

    /** Returns the store key of an environment's settings. */
    public static Bytes key(String environment) {
        return SystemKeys.join(FOLDER, Names.require("environment", environment));
    }

    /** Returns the key range of the settings of all environments. */
    public static KeyRange all() {
        return KeyRange.prefix(SystemKeys.of(FOLDER));
    }

    /** Returns the environment in a store key of {@link #all}. */
    public static String environmentOf(Bytes key) {
        return key.toUtf8().substring(1 + FOLDER.length());
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static EnvironmentSettings decode(Bytes stored) {
        return Records.read(stored, EnvironmentSettings.class);
    }
}
