package dev.attune.centre.files;

import dev.attune.centre.policies.GuardTexts;
import dev.attune.centre.policies.PolicyFiles;
import dev.attune.centre.policies.PolicyRollout;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.release.Pointer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.tuning.policy.Policy;
import dev.attune.tuning.policy.RolloutPolicy;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Which changes go by a rollout policy: those in which a key that the policy names is another than in the release
 * before. Callable from any thread; never blocks.
 */
final class RolloutRules {
    private final FileWrites writes;
    private final PolicyFiles policies;

    RolloutRules(FileWrites writes, PolicyFiles policies) {
        this.writes = writes;
        this.policies = policies;
    }

    /**
     * Fails with {@code FAILED_PRECONDITION} when the text, or that there is none any more, changes a key that a rollout
     * policy names.
     *
     * @param text that becomes the file's; null to delete it
     */
    CompletableFuture<Void> requireNone(FileSnapshot snapshot, @Nullable Document text) {
        return (text == null ? of(snapshot, snapshot.format(), null) : of(snapshot, text.format(), text.bytes()))
                .thenAccept(found -> found.ifPresent(by -> {
                    throw new AttuneException(
                            ErrorCode.FAILED_PRECONDITION,
                            "rollout policy " + by.policy() + " does not allow to change key " + by.key() + " of "
                                    + snapshot.file() + " everywhere at once (expected: a rollout with strategy"
                                    + " \"policy\"; strategy \"immediate\" bypasses the policy)");
                }));
    }

    /** The policy that the change of a file goes by: the most careful one of those that name a key which it changes. */
    CompletableFuture<Optional<PolicyRollout>> of(FileSnapshot snapshot, Format format, @Nullable Bytes text) {
        Coordinate file = snapshot.file();
        return policies.of(file.environment(), file.application(), file.cluster(), snapshot.level())
                .thenCompose(found -> {
                    List<Policy> all =
                            found.stream().map(PolicyFiles.Found::policy).toList();
                    if (all.stream().noneMatch(RolloutPolicy.class::isInstance))
                        return CompletableFuture.completedFuture(Optional.empty());
                    Map<String, String> after = keys(file, format, text == null ? Bytes.EMPTY : text);
                    return readCurrentKeys(snapshot).thenApply(before -> byMostCareful(all, changed(before, after)));
                });
    }

    private CompletableFuture<Map<String, String>> readCurrentKeys(FileSnapshot snapshot) {
        Coordinate file = snapshot.file();
        long current = snapshot.pointer().map(Pointer::stable).orElse(0L);
        if (current == 0) return CompletableFuture.completedFuture(Map.of());
        return writes.readRelease(snapshot, current)
                .thenApply(stored -> keys(
                        file, stored.formatOf(file.file()), stored.release().text()));
    }

    private static NavigableSet<String> changed(Map<String, String> before, Map<String, String> after) {
        NavigableSet<String> changed = new TreeSet<>();
        before.forEach((key, value) -> {
            if (!Objects.equals(value, after.get(key))) changed.add(key);
        });
        after.keySet().stream().filter(key -> !before.containsKey(key)).forEach(changed::add);
        return changed;
    }

    /** With secret values in the clear: sealed anew, one is another text and the same value. */
    private Map<String, String> keys(Coordinate file, Format format, Bytes text) {
        return Documents.findKeys(file.file(), format, writes.secrets().decryptForChecks(file, format, text))
                .orElse(Map.of());
    }

    private static Optional<PolicyRollout> byMostCareful(List<Policy> all, NavigableSet<String> changed) {
        return all.stream()
                .filter(RolloutPolicy.class::isInstance)
                .map(RolloutPolicy.class::cast)
                .flatMap(policy ->
                        changed.stream()
                                .filter(policy::matches)
                                .findFirst()
                                .map(key -> rollout(policy, key, all))
                                .stream())
                .max(careful());
    }

    /** By how long the stages take at least. */
    static Comparator<PolicyRollout> careful() {
        return Comparator.comparingLong((PolicyRollout each) -> each.strategy().stages().stream()
                        .mapToLong(stage -> stage.minimumMillis())
                        .sum())
                .thenComparing(PolicyRollout::policy);
    }

    private static PolicyRollout rollout(RolloutPolicy policy, String key, List<Policy> all) {
        String guards = all.stream()
                .filter(TuningPolicy.class::isInstance)
                .map(TuningPolicy.class::cast)
                .filter(each -> each.metadata().name().equals(policy.guardsFrom()))
                .findFirst()
                .map(each -> GuardTexts.of(each.guards()))
                .orElse("");
        return new PolicyRollout(
                policy.metadata().name(), key, PolicyRollout.strategy(policy, !guards.isEmpty()), guards);
    }
}
