package dev.attune.workflows.promotion;

import dev.attune.access.Principal;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.layers.KeySet;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.workflows.apply.FileRollout;
import dev.attune.workflows.apply.SourceRollouts;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The running rollouts that earlier runs of a promotion have started, compared with its source. Not thread-safe; blocks. */
final class EarlierRollouts {
    private final SourceRollouts rollouts;
    private final SourceRollouts ofSource;
    private final Set<Long> compared = new TreeSet<>();

    /**
     * @param rollouts those of the same selection of files and keys
     * @param ofSource those of any selection from the same environment. They can be stopped, but are not waited for
     * @param contradicted selects the rollouts that deliver values which the source does not have
     */
    EarlierRollouts(
            SourceRollouts rollouts,
            SourceRollouts ofSource,
            Predicate<Coordinate> permitted,
            Predicate<FileRollout> contradicted) {
        this.rollouts = rollouts;
        this.ofSource = ofSource;
        listOwn(rollouts, permitted).forEach(each -> {
            compared.add(each.number());
            if (contradicted.test(each)) rollouts.markObsolete(each.number());
        });
        listOwn(ofSource, permitted)
                .filter(each -> !rollouts.isOwn(each.number()) && isContradicted(each, contradicted))
                .forEach(each -> {
                    compared.add(each.number());
                    rollouts.markObsolete(each.number());
                });
    }

    private static Stream<FileRollout> listOwn(SourceRollouts rollouts, Predicate<Coordinate> permitted) {
        return rollouts.listOwnFiles().stream()
                .filter(permitted)
                .flatMap(file -> rollouts.find(file).stream())
                .filter(each -> rollouts.isOwn(each.number()));
    }

    /** The rollout of another selection must not fail this promotion. */
    private static boolean isContradicted(FileRollout rollout, Predicate<FileRollout> contradicted) {
        try {
            return contradicted.test(rollout);
        } catch (AttuneException e) {
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED,
                    "Rollout " + rollout.number() + " was not compared with the source: " + e.getMessage());
            return false;
        }
    }

    /** Stops the obsolete rollouts, and waits a few seconds for their end. */
    void stopObsolete(Principal caller) {
        rollouts.listObsolete().forEach(number -> findOwner(number).stop(caller, number));
        rollouts.listObsolete().forEach(number -> findOwner(number).awaitEnd(number));
    }

    private SourceRollouts findOwner(long number) {
        return rollouts.isOwn(number) ? rollouts : ofSource;
    }

    /** Returns the keys of a file whose values are on their way already. */
    KeySet findKeys(Coordinate file) {
        return rollouts.find(file).stream()
                .filter(each -> compared.contains(each.number())
                        && !rollouts.listObsolete().contains(each.number()))
                .map(FileRollout::findKeys)
                .reduce(KeySet.NONE, KeySet::union);
    }

    List<SourceRollout> describe() {
        return compared.stream()
                .map(number -> new SourceRollout(number, rollouts.listObsolete().contains(number)))
                .toList();
    }
}
