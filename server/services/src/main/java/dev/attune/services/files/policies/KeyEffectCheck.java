package dev.attune.services.files.policies;

import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.KeyStatus;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses a policy that would change a key which no instance applies. Thread-safe; blocks. */
public final class KeyEffectCheck {
    private KeyEffectCheck() {}

    /**
     * Fails with {@code FAILED_PRECONDITION} if every instance reports that a key of the policy has no effect. An instance
     * that reports nothing about the key may apply it.
     *
     * @param target the file that holds the keys
     */
    public static void check(InstanceReader fleet, Coordinate target, TuningPolicy policy, ReadLevel level) {
        if (policy.mode() != Mode.AUTO && policy.mode() != Mode.APPROVE) return;
        FleetView<List<InstanceRecord>> found = fleet.list(target.environment(), target.application(), level);
        if (found.unknown() > 0) return;
        List<InstanceRecord> instances =
                found.value().stream().filter(each -> receives(each, target)).toList();
        for (String key : policy.keys()) requireEffect(policy, key, instances);
    }

    /** Returns a warning for each key that some instance would not apply, and that no instance is known to apply. */
    public static List<String> findUnconfirmed(TuningPolicy policy, List<InstanceRecord> instances) {
        return policy.keys().stream()
                .filter(key -> instances.stream()
                        .anyMatch(each -> findIneffective(each, policy.action().file(), key)
                                .isPresent()))
                .filter(key -> instances.stream()
                        .flatMap(each -> statuses(each, policy.action().file(), key))
                        .noneMatch(status -> status.effect() == KeyStatus.Effect.LIVE))
                .map(key -> "no instance has confirmed that it applies " + key
                        + " while it runs; the first change checks this, and stops the policy if none does")
                .toList();
    }

    private static Stream<KeyStatus> statuses(InstanceRecord instance, String file, String key) {
        return Optional.ofNullable(instance.states().get(file)).map(InstanceRecord.State::keys).stream()
                .flatMap(report -> report.all().stream())
                .filter(status -> status.key().equals(key));
    }

    private static boolean receives(InstanceRecord instance, Coordinate file) {
        return !instance.follower()
                && (instance.files().isEmpty() || instance.files().contains(file.file()))
                && List.of(
                                Coordinate.DEFAULT_CLUSTER,
                                instance.spec().cluster(),
                                instance.spec().dataCentre())
                        .contains(file.cluster());
    }

    private static void requireEffect(TuningPolicy policy, String key, List<InstanceRecord> instances) {
        List<KeyStatus> ineffective = instances.stream()
                .flatMap(each -> findIneffective(each, policy.action().file(), key).stream())
                .toList();
        if (instances.isEmpty() || ineffective.size() < instances.size()) return;
        KeyStatus example = ineffective.get(0);
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "policy " + policy.metadata().name() + ": no instance applies " + key + " while it runs; "
                        + instances.get(0).spec().id() + " reports "
                        + example.effect().label()
                        + (example.detail().isEmpty() ? "" : " (" + example.detail() + ")")
                        + ". Make the application apply the key, or use mode: recommend.");
    }

    private static Optional<KeyStatus> findIneffective(InstanceRecord instance, String file, String key) {
        return statuses(instance, file, key)
                .findFirst()
                .or(() -> Optional.ofNullable(instance.states().get(file))
                        .map(InstanceRecord.State::keys)
                        .map(report -> report.forecast().effectOf(key))
                        .map(effect -> new KeyStatus(
                                key,
                                effect,
                                effect == KeyStatus.Effect.NOT_READ
                                        ? "so far; if a request reads the key, send one first"
                                        : "")))
                .filter(status -> status.effect().isIneffective());
    }
}
