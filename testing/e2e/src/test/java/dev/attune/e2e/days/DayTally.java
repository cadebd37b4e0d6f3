package dev.attune.e2e.days;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sums over some days. */
record DayTally(List<DayResult> days) {
    static final String HEADER =
            "| | harmful | stopped | undone | stay | of those, named | harmless | stopped | undone | wrong findings | wrong undos retracted | median wait, s | repairs: tested, longest wait | most out |";

    private Stream<DayResult.Write> writes() {
        return days.stream().flatMap(each -> each.writes().stream());
    }

    long count(Predicate<DayResult.Write> condition) {
        return writes().filter(condition).count();
    }

    long count(boolean isHarmful, DayResult.Fate fate) {
        return count(each -> each.isHarmful() == isHarmful && each.fate() == fate);
    }

    int sum(ToIntFunction<DayResult> figure) {
        return days.stream().mapToInt(figure).sum();
    }

    int findMostOut() {
        return days.stream().mapToInt(DayResult::mostOut).max().orElse(0);
    }

    /** Returns the waits of the released writes of one kind, shortest first. */
    List<Integer> listWaits(DayKind.Truth truth) {
        return writes().filter(each -> each.truth() == truth && each.fate() != DayResult.Fate.STOPPED)
                .map(DayResult.Write::waitSeconds)
                .sorted()
                .toList();
    }

    /** Returns that of the harmless writes; 0 without one. */
    int findMedianWait() {
        List<Integer> waits = listWaits(DayKind.Truth.HARMLESS);
        return waits.isEmpty() ? 0 : waits.get(waits.size() / 2);
    }

    String toRow(String name) {
        List<Integer> repairs = listWaits(DayKind.Truth.REPAIR);
        return Stream.of(
                        name,
                        count(DayResult.Write::isHarmful),
                        count(true, DayResult.Fate.STOPPED),
                        count(true, DayResult.Fate.UNDONE),
                        count(each -> each.isHarmful() && !each.isEnded()),
                        count(each -> each.isHarmful() && !each.isEnded() && each.isNamed()),
                        count(each -> !each.isHarmful()),
                        count(false, DayResult.Fate.STOPPED),
                        count(false, DayResult.Fate.UNDONE),
                        sum(DayResult::wrongFindings) + " of " + sum(DayResult::findings),
                        sum(DayResult::retractions) + " of " + sum(DayResult::wrongUndos),
                        findMedianWait(),
                        repairs.isEmpty()
                                ? ""
                                : count(each -> each.truth() == DayKind.Truth.REPAIR && each.isTested()) + ", "
                                        + repairs.getLast() + " s",
                        findMostOut())
                .map(Object::toString)
                .collect(Collectors.joining(" | ", "| ", " |"));
    }
}
