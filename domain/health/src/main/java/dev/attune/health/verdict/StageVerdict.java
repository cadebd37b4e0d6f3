package dev.attune.health.verdict;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of evaluating a stage.
 *
 * @param verdict the worst verdict of its critical guards, or a finding about the whole stage that takes precedence
 * @param reason the explanation for users
 * @param tiles the result of each guard, in the order of the evidence
 */
public record StageVerdict(Verdict verdict, String reason, List<GuardVerdict> tiles) {
    public StageVerdict {
        tiles = List.copyOf(tiles);
    }

    /** Returns this verdict, or {@code other} with its reason if that is more serious. */
    public StageVerdict atLeast(Verdict other, String why) {
        return other.compareTo(verdict) > 0 ? new StageVerdict(other, why, tiles) : this;
    }

    /** Returns this verdict with the result of one more guard. */
    public StageVerdict with(GuardVerdict tile, boolean critical) {
        List<GuardVerdict> all = new ArrayList<>(tiles);
        all.add(tile);
        StageVerdict extended = new StageVerdict(verdict, reason, all);
        return critical ? extended.atLeast(tile.verdict(), tile.guard() + ": " + tile.reason()) : extended;
    }
}
