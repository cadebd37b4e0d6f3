package dev.attune.e2e.days;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What happens to the shop on one kind of day. The seed chooses the size of the shop, and the times and sizes of the effects.
 *
 * @param watchSeconds how long the day goes on after the last write has ended
 */
record DayKind(
        String name,
        Function<SplittableRandom, Size> size,
        List<Write> writes,
        int watchSeconds,
        Consumer<Moment> effect) {
    /** @param rate the requests per second and instance */
    record Size(int instances, double rate, int rareRoutes) {}

    /** What a write is in truth. */
    enum Truth {
        HARMFUL,
        HARMLESS,
        /** Harmless, and made to end an incident. */
        REPAIR
    }

    /** The event of the previous write from which the delay of a write counts. */
    enum After {
        START,
        /** Its release or its rollback. */
        END,
        /** Its undo, or five minutes without one. */
        UNDO
    }

    /** One write of its own key, by its own author. */
    record Write(Truth truth, After after, int delayMin, int delayMax) {}

    /** Returns the same day with a further write. */
    DayKind then(Truth truth, After after, int delayMin, int delayMax) {
        return new DayKind(
                name,
                size,
                Stream.concat(writes.stream(), Stream.of(new Write(truth, after, delayMin, delayMax)))
                        .toList(),
                watchSeconds,
                effect);
    }

    DayKind sized(Function<SplittableRandom, Size> other) {
        return new DayKind(name, other, writes, watchSeconds, effect);
    }

    /** Returns a day with one write, in a shop of up to five instances with 3 to 60 requests a second each. */
    static DayKind of(String name, Truth first, int instancesMin, int watchSeconds, Consumer<Moment> effect) {
        return new DayKind(
                name,
                random -> new Size(
                        random.nextInt(instancesMin, 6),
                        3 * StrictMath.pow(20, random.nextDouble()),
                        random.nextInt(8) == 0 ? 40 : 0),
                List.of(new Write(first, After.START, 0, 0)),
                watchSeconds,
                effect);
    }
}
