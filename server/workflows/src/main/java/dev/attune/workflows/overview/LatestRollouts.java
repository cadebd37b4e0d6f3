package dev.attune.workflows.overview;

import dev.attune.rollout.record.RolloutRecord;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Retains the newest ended rollouts of all environments. Each can name thousands of files. Thread-safe. */
final class LatestRollouts {
    private static final int COUNT = 8;

    private List<RolloutRecord> latest = List.of();

    synchronized void addEnded(List<RolloutRecord> rollouts) {
        latest = Stream.concat(
                        latest.stream(),
                        rollouts.stream().filter(each -> each.phase().isEnd()))
                .sorted(Comparator.comparingLong(
                                (RolloutRecord each) -> each.times().createdMillis())
                        .reversed())
                .limit(COUNT)
                .toList();
    }

    synchronized List<RolloutRecord> toList() {
        return latest;
    }
}
