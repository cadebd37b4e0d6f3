package dev.attune.e2e.days;

import dev.attune.api.ApiValues;
import dev.attune.api.overview.HistoryPage;
import dev.attune.api.rollouts.WriteTest;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** One write of a day: its writer, who retries while it has to wait, and what has become of it. */
final class DayWrite {
    static final String NEW_VALUE = "2";

    private static final int NEVER = 1_000_000;
    private static final int UNDO_WAIT_SECONDS = 300;

    final int number;

    private final DayRun day;
    private final DayKind.Write plan;
    private final int delay;
    private int madeAt = NEVER;
    private int endedAt = NEVER;
    private int undoneAt = NEVER;
    private int exposedAt = NEVER;
    private int firstCanary = -1;
    private boolean isStored;
    private boolean isNamed;
    private HistoryPage.@Nullable Write entry;

    DayWrite(DayRun day, int number, DayKind.Write plan, SplittableRandom random) {
        this.day = day;
        this.number = number;
        this.plan = plan;
        delay = random.nextInt(plan.delayMin(), plan.delayMax() + 1);
    }

    String key() {
        return "key" + number;
    }

    private String author() {
        return "writer" + number;
    }

    void makeIfDue() {
        if (isStored || day.now() < findStart() + delay) return;
        if (madeAt == NEVER) day.tell(author() + " sets " + key() + " (" + plan.truth() + ")");
        madeAt = Math.min(madeAt, day.now());
        try {
            if (number == day.flag.write()) day.leader.setFlag(author(), true);
            else day.leader.set(author(), key(), NEW_VALUE);
            isStored = true;
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.OVERLOADED) throw e;
        }
    }

    private int findStart() {
        if (number == 0) return 0;
        DayWrite previous = day.writes.get(number - 1);
        return switch (plan.after()) {
            case START -> previous.madeAt;
            case END -> previous.endedAt;
            case UNDO ->
                previous.isStopped()
                        ? previous.endedAt
                        : Math.min(previous.undoneAt, previous.endedAt + UNDO_WAIT_SECONDS);
        };
    }

    /** Notes which instances have the value now. */
    void noteHolders(List<Integer> instances) {
        exposedAt = instances.isEmpty() ? NEVER : Math.min(exposedAt, day.now());
        if (firstCanary < 0 && !instances.isEmpty()) firstCanary = instances.getFirst();
    }

    void readFrom(List<HistoryPage.Write> history) {
        entry = history.stream()
                .filter(each -> each.author().equals(author()))
                .findFirst()
                .orElse(null);
        if (entry == null) return;
        HistoryPage.Result result = entry.result();
        if (endedAt == NEVER && !result.outcome().equals("in-progress")) {
            endedAt = day.now();
            day.tell(key() + " is " + result.outcome() + " as write " + entry.revision() + ", checks: "
                    + entry.origin().checks());
            for (WriteTest each : ApiValues.orEmpty(entry.course().tests()))
                day.tell("    its test on " + each.canaries() + " was " + each.outcome() + ": " + each.reason());
        }
        if (undoneAt == NEVER && entry.undone() != null) {
            undoneAt = day.now();
            day.tell(key() + " is undone");
        }
    }

    /** Notes whether a report names this write, and returns that. */
    boolean noteNamed(LongPredicate names) {
        boolean found = entry != null && names.test(entry.revision());
        isNamed |= found;
        return found;
    }

    String describeBake() {
        return key() + ": " + (entry == null ? "not made" : ApiValues.orEmpty(entry.bake()));
    }

    int measureAge() {
        return madeAt == NEVER ? -1 : day.now() - madeAt;
    }

    int measureExposure() {
        return isInForce() ? day.now() - exposedAt : -1;
    }

    int measureSinceRelease() {
        return isReleased() ? day.now() - endedAt : -1;
    }

    int firstCanary() {
        return firstCanary;
    }

    /** Returns the time of its end or its undo; far in the future before its end. */
    int findLastEvent() {
        return undoneAt == NEVER ? endedAt : undoneAt;
    }

    boolean isHarmful() {
        return plan.truth() == DayKind.Truth.HARMFUL;
    }

    /** Returns whether an instance has the value. */
    boolean isInForce() {
        return exposedAt != NEVER;
    }

    boolean isReleased() {
        return endedAt != NEVER && entry != null && entry.result().outcome().equals("released");
    }

    boolean isStopped() {
        return endedAt != NEVER && !isReleased();
    }

    boolean isUndone() {
        return undoneAt != NEVER;
    }

    DayResult.Write toResult() {
        DayResult.Fate fate;
        if (isStopped() && !isInForce()) fate = DayResult.Fate.STOPPED;
        else if (isUndone() && !isInForce()) fate = DayResult.Fate.UNDONE;
        else fate = isReleased() ? DayResult.Fate.STAYS : DayResult.Fate.OPEN;
        List<WriteTest> tests =
                entry == null ? List.of() : ApiValues.orEmpty(entry.course().tests());
        return new DayResult.Write(
                plan.truth(), fate, isNamed, !tests.isEmpty(), Math.min(endedAt, day.now()) - madeAt);
    }
}
