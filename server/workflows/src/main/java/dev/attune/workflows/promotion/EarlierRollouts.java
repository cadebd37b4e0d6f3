package dev.attune.workflows.promotion;

import dev.attune.access.Principal;
import dev.attune.api.apply.SourceRollout;
import dev.attune.config.layers.KeySet;
import dev.attune.model.config.Coordinate;
import dev.attune.workflows.apply.FileRollout;
import dev.attune.workflows.apply.SourceRollouts;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The running rollouts that earlier runs of a promotion have started, compared with its source. Not thread-safe; blocks. */
final class EarlierRollouts {
    private final SourceRollouts rollouts;
    private final Set<Long> compared = new TreeSet<>();

    /** @param contradicts tests whether the promotion would change a key of a rollout */
    EarlierRollouts(SourceRollouts rollouts, Predicate<Coordinate> permitted, Predicate<FileRollout> contradicts) {
        this.rollouts = rollouts;
        rollouts.listOwnFiles().stream()
                .filter(permitted)
                .flatMap(file -> rollouts.find(file).stream())
                .filter(each -> rollouts.isOwn(each.number()))
                .forEach(each -> {
                    compared.add(each.number());
                    if (contradicts.test(each)) rollouts.markObsolete(each.number());
                });
    }

    /** Stops the obsolete rollouts, and waits a few seconds for their end. */
    void stopObsolete(Principal caller) {
        rollouts.listObsolete().forEach(number -> rollouts.stop(caller, number));
        rollouts.listObsolete().forEach(rollouts::awaitEnd);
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
