package dev.attune.simulator.outcome;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.WriteHistory.FinalFile;
import dev.attune.simulator.outcome.WriteHistory.ListedRelease;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The writes of one file, joined with its history. */
final class FileWrites {
    private static final int LINES_MAX = 40;

    private final FinalFile file;
    private final List<RecordedWrite> writes;
    private final Map<String, ListedRelease> releases = new HashMap<>();
    private final InstanceEvidence evidence;
    private final Consumer<Violation> violations;
    private final OutcomeCounts counts;

    FileWrites(
            FinalFile file,
            List<RecordedWrite> all,
            InstanceEvidence evidence,
            Consumer<Violation> violations,
            OutcomeCounts counts) {
        this.counts = counts;
        this.file = file;
        this.writes =
                all.stream().filter(each -> each.file().equals(file.name())).toList();
        this.evidence = evidence;
        this.violations = violations;
        file.releases().forEach(each -> releases.put(each.write(), each));
        // A canary rule that is released as a merged copy has a note after its message.
        for (RecordedWrite write : writes)
            if (write.mode() == RecordedWrite.Mode.CANARY_RELEASE)
                for (ListedRelease each : file.releases())
                    if (each.released() && each.write().startsWith(write.id() + " (merged"))
                        releases.put(write.id(), each);
    }

    FinalFile file() {
        return file;
    }

    List<RecordedWrite> all() {
        return writes;
    }

    Optional<ListedRelease> findRelease(RecordedWrite write) {
        return Optional.ofNullable(releases.get(write.id()));
    }

    /** Returns how a write has ended. If its writer was not told, the history says it. */
    Outcome findOutcome(RecordedWrite write) {
        if (write.response().outcome().isFinal()) return write.response().outcome();
        return findRelease(write)
                .map(each -> each.released() ? Outcome.RELEASED : Outcome.ROLLED_BACK)
                .orElse(Outcome.REFUSED);
    }

    /** Returns the other writes that may have been published. */
    Stream<RecordedWrite> listOthers(RecordedWrite write) {
        return writes.stream()
                .filter(each -> !each.id().equals(write.id())
                        && !each.response().outcome().isUnpublished());
    }

    /** Returns whether an urgent write may have published the same values. */
    boolean isForced(RecordedWrite write) {
        return listOthers(write)
                .anyMatch(each -> each.mode().mayBeUrgent()
                        && (each.mode() == RecordedWrite.Mode.IMMEDIATE || each.overlaps(write))
                        && write.values().entrySet().containsAll(each.values().entrySet()));
    }

    OutcomeCounts counts() {
        return counts;
    }

    /** Counts the exception to a broken rule, or reports a violation if there is none. */
    void reportUnless(Optional<Excuse> excuse, Violation.Kind kind, RecordedWrite write, String problem) {
        excuse.ifPresentOrElse(counts::count, () -> report(kind, write, problem));
    }

    void report(Violation.Kind kind, RecordedWrite write, String problem) {
        StringBuilder text = new StringBuilder(problem).append("\n    write ").append(write);
        findRelease(write).ifPresent(each -> text.append("\n    ").append(each));
        Stream.concat(
                        listOthers(write)
                                .filter(each -> each.startMillis() <= write.endMillis()
                                        && each.endMillis() >= write.startMillis())
                                .map(each -> "meanwhile " + each),
                        evidence.listEvents(write, file.readers()).stream().map(InstanceEvent::toString))
                .limit(LINES_MAX)
                .forEach(each -> text.append("\n      ").append(each));
        violations.accept(new Violation(kind, text.toString()));
    }
}
