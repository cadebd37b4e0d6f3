package dev.attune.simulator.outcome;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.WriteHistory.ListedRelease;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Replays the released writes of a file, and compares the result with each release and with the current values. */
final class ContentRules {
    private final FileWrites writes;
    private final Map<String, RecordedWrite> byId = new HashMap<>();
    // A key has two possible values after a whole content that may have been merged into its rollout.
    private final Map<String, Set<String>> expected = new TreeMap<>();
    private final List<RolledOutKey> rolledOut = new ArrayList<>();
    private final Map<String, RecordedWrite> lastWriters = new HashMap<>();

    /** While a rollout runs, other releases can have either side of its key. */
    private record RolledOutKey(RecordedWrite rollout, String key, Set<String> sides) {}

    ContentRules(FileWrites writes) {
        this.writes = writes;
        writes.all().forEach(each -> byId.put(each.id(), each));
    }

    void check() {
        // A write of the values that are current already succeeds with the release of another.
        Map<Long, List<RecordedWrite>> released = new HashMap<>();
        for (RecordedWrite each : writes.all()) {
            boolean succeeded = writes.findOutcome(each) == Outcome.RELEASED;
            long number = writes.findRelease(each)
                    .map(ListedRelease::number)
                    .orElse(each.response().release());
            boolean listed = writes.file().releases().stream()
                    .anyMatch(release -> release.number() == number && release.released());
            if (succeeded != listed && !writes.isForced(each))
                writes.report(Violation.Kind.VIEWS_DIFFER, each, "the history shows another outcome than the response");
            if (succeeded)
                released.computeIfAbsent(number, none -> new ArrayList<>()).add(each);
        }
        for (ListedRelease release : writes.file().releases()) {
            List<RecordedWrite> authors = released.getOrDefault(release.number(), List.of());
            RecordedWrite creator = byId.get(release.write());
            if (creator != null && creator.mode().isRollout()) addRollout(creator);
            authors.forEach(this::replay);
            if (!authors.isEmpty()) compare(release.values(), authors, "release " + release.number());
        }
        compare(writes.file().values(), List.of(), "the current release");
    }

    private void addRollout(RecordedWrite rollout) {
        rollout.values().forEach((key, value) -> {
            Set<String> sides = new HashSet<>(expected.getOrDefault(key, Set.of()));
            sides.add(value);
            rolledOut.add(new RolledOutKey(rollout, key, sides));
        });
    }

    private void replay(RecordedWrite write) {
        write.values().forEach((key, value) -> {
            Set<String> possible = new HashSet<>(Set.of(value));
            if (write.values().size() > 1 && isSideOfRollout(write, key, value))
                possible.addAll(expected.getOrDefault(key, Set.of()));
            expected.put(key, possible);
            lastWriters.put(key, write);
        });
    }

    private boolean isSideOfRollout(RecordedWrite write, String key, String value) {
        return rolledOut.stream()
                .anyMatch(each -> each.key.equals(key)
                        && each.sides.contains(value)
                        && !each.rollout.equals(write)
                        && each.rollout.overlaps(write));
    }

    private void compare(Map<String, String> actual, List<RecordedWrite> authors, String where) {
        lastWriters.forEach((key, last) -> {
            String value = actual.getOrDefault(key, "");
            Set<String> possible = Objects.requireNonNull(expected.get(key));
            if (authors.stream().anyMatch(each -> isSideOfRollout(each, key, value))) {
                if (!possible.contains(value)) writes.counts().count(Excuse.MERGED_WITH_ROLLOUT);
                return;
            }
            expected.put(key, Set.of(value));
            if (possible.contains(value)) return;
            if (mayBeSetSilently(key, value)) {
                writes.counts().count(Excuse.LOST_RESPONSE);
                return;
            }
            RecordedWrite source = byId.get(value);
            if (source != null && writes.findOutcome(source) != Outcome.RELEASED)
                writes.report(Violation.Kind.FAILED_VALUE_KEPT, source, where + " has the value of a failed write");
            else writes.report(Violation.Kind.SUCCESS_UNDONE, last, where + " has " + key + "=" + value);
        });
    }

    /** An urgent write of the value in flight needs no release of its own, so it leaves no trace if its response is lost. */
    private boolean mayBeSetSilently(String key, String value) {
        return writes.all().stream()
                .anyMatch(each -> each.mode().mayBeUrgent()
                        && !each.response().outcome().isFinal()
                        && writes.findRelease(each).isEmpty()
                        && value.equals(each.values().get(key)));
    }
}
