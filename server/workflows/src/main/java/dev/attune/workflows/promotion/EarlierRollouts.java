package dev.attune.workflows.promotion;

import dev.attune.access.Principal;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.layers.KeySet;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.workflows.apply.FileRollout;
import dev.attune.workflows.apply.SourceRollouts;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The running rollouts that earlier runs of a promotion have started, compared with its source. Not thread-safe; blocks. */
final class EarlierRollouts {
    private final SourceRollouts rollouts;
    private final SourceRollouts ofSource;
    private final Set<Long> compared = new TreeSet<>();

    /** How the source relates to the keys of a rollout. */
    enum Agreement {
        AGREES,
        OTHER_VALUE,
        KEY_REMOVED
    }

    /**
     * @param rollouts those of the same selection of files and keys
     * @param ofSource those of any selection from the same environment. They can be stopped, but are not waited for
     */
    EarlierRollouts(
            SourceRollouts rollouts,
            SourceRollouts ofSource,
            CompatibilityLevel level,
            Predicate<Coordinate> permitted,
            Function<FileRollout, Agreement> compare) {
        this.rollouts = rollouts;
        this.ofSource = ofSource;
        boolean follows = level.enables(CompatibilityLevel.Behavior.PROMOTION_FOLLOWS_SOURCE);
        listOwn(rollouts, permitted).forEach(each -> {
            compared.add(each.number());
            Agreement found = compare.apply(each);
            if (found != Agreement.AGREES) stopOrWarn(each, follows || found == Agreement.OTHER_VALUE);
        });
        listOwn(ofSource, permitted)
                .filter(each -> !rollouts.isOwn(each.number()) && isContradicted(each, compare))
                .forEach(each -> stopOrWarn(each, follows));
    }

    private static Stream<FileRollout> listOwn(SourceRollouts rollouts, Predicate<Coordinate> permitted) {
        return rollouts.listOwnFiles().stream()
                .filter(permitted)
                .flatMap(file -> rollouts.find(file).stream())
                .filter(each -> rollouts.isOwn(each.number()));
    }

    /** The rollout of another selection must not fail this promotion. */
    private static boolean isContradicted(FileRollout rollout, Function<FileRollout, Agreement> compare) {
        try {
            return compare.apply(rollout) != Agreement.AGREES;
        } catch (AttuneException e) {
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED,
                    "Rollout " + rollout.number() + " was not compared with the source: " + e.getMessage());
            return false;
        }
    }

    private void stopOrWarn(FileRollout rollout, boolean stops) {
        if (stops) {
            compared.add(rollout.number());
            rollouts.markObsolete(rollout.number());
        } else {
            RequestWarnings.add(
                    WarningCode.ROLLOUT_OBSOLETE,
                    "Rollout " + rollout.number()
                            + " delivers values that the source does not have. To stop it, run: attune rollout abort "
                            + rollout.file().environment() + " " + rollout.number());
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
