package dev.attune.health.guards;

import dev.attune.health.guards.GuardSampler.GroupValues;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.model.rollout.Judgement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The verdict on a stage after the comparison of its routes and its fleet.
 *
 * @param concern why a stage that neither passes nor fails needs a person; {@code WAITING} if it does not
 * @param charts what decided, by the name of each guard that this comparison has overruled
 */
public record StageReview(StageVerdict stage, Judgement concern, Map<String, Chart> charts) {

    /** The mean duration of a route in seconds, or else its successes per second and instance. */
    public record Chart(String route, boolean isDuration, List<GroupValues> points) {}

    public StageReview {
        charts = Collections.unmodifiableMap(new TreeMap<>(charts));
    }

    /** Returns a verdict to which the comparison adds nothing. */
    public static StageReview of(StageVerdict stage) {
        return new StageReview(stage, Judgement.WAITING, Map.of());
    }

    /** Returns this review with another verdict. */
    public StageReview with(StageVerdict other) {
        return new StageReview(other, concern, charts);
    }

    /** Replaces the result of a guard by a worse one. */
    StageReview overrule(GuardVerdict tile, Judgement other, Chart chart, boolean isEnforced) {
        List<GuardVerdict> tiles = stage.tiles().stream()
                .map(each -> each.guard().equals(tile.guard()) ? tile.withEvidence(each.evidence()) : each)
                .toList();
        Map<String, Chart> all = new TreeMap<>(charts);
        all.put(tile.guard(), chart);
        int order = tile.verdict().compareTo(stage.verdict());
        return isEnforced && (order > 0 || (order == 0 && other.compareTo(concern) > 0))
                ? new StageReview(
                        new StageVerdict(tile.verdict(), tile.guard() + ": " + tile.reason(), tiles), other, all)
                : new StageReview(new StageVerdict(stage.verdict(), stage.reason(), tiles), concern, all);
    }
}
