package dev.attune.services.write.effect;

import dev.attune.config.diff.FlagDiff;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.format.Document;
import dev.attune.config.release.Pointer;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ReferenceBinder;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Describes what a planned content would change. Secrets are masked. */
public final class ContentPreview {
    private static final Set<ErrorCode> PROBLEMS_OF_CONTENT =
            Set.of(ErrorCode.INVALID_ARGUMENT, ErrorCode.TOO_LARGE, ErrorCode.FAILED_PRECONDITION);

    private final FileSnapshot snapshot;
    private final Map<String, String> currentKeys;
    private final Map<String, String> baseKeys;

    /** @param base the release that the content was made from; 0 for none */
    public ContentPreview(FileSnapshot snapshot, long base) {
        this.snapshot = snapshot;
        this.currentKeys = readKeys(snapshot, snapshot.current());
        this.baseKeys = base == 0 ? currentKeys : readKeys(snapshot, base);
    }

    private static Map<String, String> readKeys(FileSnapshot snapshot, long release) {
        return release == 0
                ? Map.of()
                : snapshot.readRelease(release).keys(snapshot.file().file(), NodeLimits.parsing());
    }

    public CheckResult describe(Plan.PlannedEdit planned, Optional<PolicyRollout> policy) {
        Document next = planned.resolved().newContent().orElseThrow().parse();
        List<KeyDiff.Entry> keys =
                new ArrayList<>(KeyDiff.between(currentKeys, Objects.requireNonNullElse(next.keys(), Map.of())));
        List<KeyDiff.Entry> overwrites = keys.stream()
                .filter(each -> !Objects.equals(currentKeys.get(each.key()), baseKeys.get(each.key())))
                .toList();
        keys.addAll(KeyDiff.betweenProfiles(
                next.file(), next.format(), snapshot.readCurrentContent(), next.bytes(), NodeLimits.parsing()));
        Set<String> unresolved =
                ReferenceBinder.findUnresolved(snapshot, planned.bindings().open());
        return new CheckResult(
                snapshot.current(),
                Optional.empty(),
                mask(new FlagDiff(next.file(), snapshot.readCurrentContent(), next.bytes(), NodeLimits.parsing())
                        .summarize(keys)),
                mask(overwrites),
                unresolved,
                snapshot.allRules()
                        .requiring(ApprovalQuery.find(List.of(planned)).count()),
                policy,
                findRollout());
    }

    /** Throws the failure again unless it is about the content. */
    public CheckResult describeRefusal(AttuneException failure) {
        if (!PROBLEMS_OF_CONTENT.contains(failure.code())) throw failure;
        return new CheckResult(
                snapshot.current(),
                Optional.of(failure),
                List.of(),
                List.of(),
                Set.of(),
                snapshot.environment(),
                Optional.empty(),
                findRollout());
    }

    private long findRollout() {
        return snapshot.pointer().map(Pointer::findRollout).orElse(0L);
    }

    private List<KeyDiff.Entry> mask(List<KeyDiff.Entry> keys) {
        return keys.stream()
                .map(each -> Secrets.maskValues(snapshot.file().file(), each))
                .toList();
    }
}
