package dev.attune.e2e.days;

import static dev.attune.e2e.days.DayKind.After.END;
import static dev.attune.e2e.days.DayKind.After.START;
import static dev.attune.e2e.days.DayKind.After.UNDO;
import static dev.attune.e2e.days.DayKind.Truth.HARMFUL;
import static dev.attune.e2e.days.DayKind.Truth.HARMLESS;
import static dev.attune.e2e.days.DayKind.Truth.REPAIR;
import static dev.attune.e2e.days.Moment.ALL;
import static dev.attune.e2e.days.Moment.CARDS;
import static dev.attune.e2e.days.Moment.ITEM;
import static dev.attune.e2e.days.Moment.NO_RESPONSE;

import java.util.List;
import java.util.function.Consumer;

/** Days on which more than one thing happens, or whose harm does not show in the responses. */
final class BadDays {
    private static final int WATCH_SECONDS = 480;
    private static final double CALLS = 0.5;

    static final List<DayKind> SEVERAL = List.of(
            of("good, then harmful", HARMLESS, x -> x.when(x.has(1), () -> harm(x)))
                    .then(HARMFUL, END, 10, 120),
            of("good, then harmful once released", HARMLESS, x -> x.when(x.allHave(1), () -> harm(x)))
                    .then(HARMFUL, END, 10, 120),
            of("harmful once released, then good", HARMFUL, x -> x.when(x.allHave(0), () -> harm(x)))
                    .then(HARMLESS, END, 10, 60),
            of("harmful once released, then harmful", HARMFUL, BadDays::harmTwice)
                    .then(HARMFUL, END, 20, 60),
            of("harmful just after an undo", HARMFUL, BadDays::harmTwice).then(HARMFUL, UNDO, 1, 20),
            of("good, harmful and good in a queue", HARMLESS, x -> x.when(x.has(1), () -> harm(x)))
                    .then(HARMFUL, START, 5, 30)
                    .then(HARMLESS, START, 5, 30),
            of("three good writes", HARMLESS, _ -> {})
                    .then(HARMLESS, START, 5, 120)
                    .then(HARMLESS, END, 5, 120));

    static final List<DayKind> SICK = List.of(
            of("good, then harmful beside a cold instance", HARMLESS, x -> {
                        startCold(x, x.sinceReleased(0) - 10);
                        x.when(x.has(1), () -> x.answer(ITEM, 500, 1));
                    })
                    .then(HARMFUL, END, 60, 90),
            of("harmful beside a cold instance", HARMFUL, x -> {
                startCold(x, x.time + x.between(45, 80));
                x.when(x.has(0), () -> harm(x));
            }),
            of("good beside a cold instance", HARMLESS, x -> startCold(x, x.time + x.between(45, 80))),
            of("harmful beside a sick host", HARMFUL, x -> {
                sicken(x);
                x.when(x.has(0), () -> harm(x));
            }),
            of("good beside a sick host", HARMLESS, BadDays::sicken));

    static final List<DayKind> INCIDENT = List.of(
            of("a repair", REPAIR, x -> x.when(hasBegun(x) && !x.has(0), () -> disturb(x))),
            of(
                    "a repair that half works",
                    REPAIR,
                    x -> x.when(hasBegun(x), () -> x.answer(ALL, 500, x.has(0) ? 0.3 : 0.6))),
            of(
                    "a repair that does nothing",
                    REPAIR,
                    x -> x.when(hasBegun(x) && x.time < x.between(60, 300), () -> disturb(x))),
            of("harmful while a fifth fails", HARMFUL, x -> {
                x.when(hasBegun(x) && x.time < x.between(60, 120), () -> x.answer(ALL, 500, 0.2));
                x.when(x.has(0), () -> harm(x));
            }),
            of("harmful in a slowdown", HARMFUL, x -> {
                x.when(hasBegun(x) && x.time < x.between(60, 120), () -> x.slow(ALL, 6));
                x.when(x.has(0), () -> harm(x));
            }),
            of("harmful while everything fails", HARMFUL, x -> {
                x.when(hasBegun(x) && x.time < x.between(20, 120), () -> x.answer(ALL, 500, 1));
                x.when(x.has(0), () -> harm(x));
            }),
            of("good, an incident, and harmful in it", HARMLESS, x -> {
                        x.when(x.sinceReleased(0) > 60 && x.sinceMade(1) < 60, () -> x.answer(ALL, 500, 0.2));
                        x.when(x.has(1), () -> harm(x));
                    })
                    .then(HARMFUL, END, 100, 115));

    /** The incident gets far worse by itself, on all instances, during the test of a harmless repair. */
    static final List<DayKind> WORSENING = List.of(of(
            "a repair while the incident jumps from 20% to 80%",
            REPAIR, x -> {
                x.isDisturbed = hasBegun(x) && x.time < x.draw(1, 90, 300);
                x.when(x.isDisturbed, () -> x.answer(ALL, 500, x.time < x.between(0, 25) ? 0.2 : 0.8));
            }));

    /** An outage that has nothing to do with the write begins in its bake time. */
    static final List<DayKind> OUTAGE = List.of(
            ofOutage("an outage of 45 s", 45), ofOutage("an outage of 90 s", 90), ofOutage("a lasting outage", 900));

    static final List<DayKind> DEPENDENCY = List.of(
            ofCalls("calls time out", HARMFUL, x -> x.call(CARDS, NO_RESPONSE, CALLS)),
            ofCalls("calls get 401", HARMFUL, x -> x.call(CARDS, 401, CALLS)),
            ofCalls("a share of the calls fails", HARMFUL, x -> failCalls(x, x.between(0.3, 0.7))),
            ofCalls("calls go to a wrong host", HARMFUL, x -> x.call("crads", NO_RESPONSE, CALLS)),
            ofCalls("calls multiply", HARMFUL, x -> x.call(CARDS, 200, CALLS * x.between(4, 10))),
            of("a circuit breaker opens", HARMFUL, x -> {
                x.hasBreaker = true;
                x.isBreakerOpen = x.own(0) > 5 && x.own(0) % 60 > 1;
                x.call(CARDS, x.has(0) ? NO_RESPONSE : 200, CALLS);
            }),
            ofCalls("a cache saves calls", HARMLESS, x -> x.call(CARDS, 200, CALLS * x.between(0, 0.2))),
            ofCalls("calls move to another host", HARMLESS, x -> x.call("cards2", 200, CALLS)),
            of("some calls always fail", HARMLESS, x -> failCalls(x, x.between(0.01, 0.1))),
            of(
                    "the other service fails during the test",
                    HARMLESS,
                    x -> failCalls(x, x.time > x.between(-30, 60) && x.time < x.draw(1, 120, 300) ? 1 : 0)),
            of("the other service fails after the release", HARMLESS, x -> {
                int age = x.sinceReleased(0) - (int) x.between(20, 150);
                x.hasBreaker = true;
                x.isBreakerOpen = age > 5 && age < 240 && age % 60 > 1;
                failCalls(x, age > 0 && age < 240 ? 1 : 0);
            }));

    /** Harm that a second test, or the bake time alone, would miss. */
    static final List<DayKind> FAINT = List.of(
            of(
                    "harm to the first canary only",
                    HARMFUL,
                    x -> x.when(
                            x.isFirstCanary() && x.own(0) > x.draw(1, 0, 40),
                            () -> x.answer(ALL, 500, x.between(0.15, 1)))),
            of("one request in a hundred fails", HARMFUL, x -> x.when(x.has(0), () -> x.answer(ALL, 500, 0.01))),
            of("an error in the log only", HARMFUL, BadDays::logErrors),
            of("an error of a worker that reports only its log", HARMFUL, x -> {
                x.flows.clear();
                logErrors(x);
            }),
            of("an error of jobs that outlast the value", HARMFUL, x -> {
                x.flows.clear();
                x.when(x.isBroken(0, x.between(30, 100)), () -> x.errors.add("the job failed"));
            }),
            of(
                    "each process dies after minutes",
                    HARMFUL,
                    x -> x.when(x.isBroken(x.draw(10 + x.instance, 120, 200), 15), x::die)),
            of(
                    "an error that the log always has",
                    HARMLESS,
                    x -> x.when(
                            x.draw(x.time * 10L + x.instance, 0, 1) < x.between(0.002, 0.2),
                            () -> x.errors.add("the export failed"))));

    private BadDays() {}

    private static DayKind of(String name, DayKind.Truth first, Consumer<Moment> effect) {
        return DayKind.of(name, first, 3, WATCH_SECONDS, effect);
    }

    private static DayKind ofOutage(String name, int seconds) {
        return of(name, HARMLESS, x -> {
            double age = x.sinceReleased(0) - x.between(30, 170);
            x.when(age > 0 && age < seconds, () -> disturb(x));
        });
    }

    private static DayKind ofCalls(String name, DayKind.Truth truth, Consumer<Moment> withValue) {
        return of(name, truth, x -> {
            if (x.has(0)) withValue.accept(x);
            else x.call(CARDS, 200, CALLS);
        });
    }

    private static void failCalls(Moment x, double share) {
        x.call(CARDS, 200, CALLS * (1 - share));
        x.call(CARDS, 503, CALLS * share);
    }

    /** Does the day's harm of a value. */
    private static void harm(Moment x) {
        switch ((int) x.draw(2, 0, 6)) {
            case 0 -> x.answer(ALL, 500, 0.5);
            case 1 -> x.answer(ALL, 500, 1);
            case 2 -> x.answer(ITEM, 500, 1);
            case 3 -> x.filter(ALL, 401, 1);
            case 4 -> x.slow(ALL, 6);
            default -> x.hang(ALL);
        }
    }

    private static void harmTwice(Moment x) {
        x.when(x.allHave(0), () -> x.answer(ALL, 500, 0.3));
        x.when(x.has(1), () -> harm(x));
    }

    /** Does the day's harm that no write of the day has caused. */
    private static void disturb(Moment x) {
        x.isDisturbed = true;
        switch ((int) x.draw(3, 0, 3)) {
            case 0 -> x.answer(ALL, 500, 1);
            case 1 -> x.answer(ALL, 500, 0.3);
            default -> x.slow(ALL, 6);
        }
    }

    /** The incident is 40 seconds to four minutes old at the first write. */
    private static boolean hasBegun(Moment x) {
        return x.time > -x.draw(4, 40, 240);
    }

    private static boolean isUnlucky(Moment x) {
        return x.instance == (int) x.draw(5, 0, x.countInstances());
    }

    /** Restarts one instance, whose new process needs seconds for each request at first. */
    private static void startCold(Moment x, double age) {
        x.when(isUnlucky(x) && age > 0 && age < 15, x::die);
        x.when(isUnlucky(x) && age >= 15 && age < x.draw(6, 90, 130), () -> x.slow(ALL, 100));
    }

    private static void sicken(Moment x) {
        x.when(isUnlucky(x) && hasBegun(x) && x.time < x.between(60, 400), () -> x.answer(ALL, 500, 0.7));
    }

    private static void logErrors(Moment x) {
        x.when(
                x.has(0) && x.time % (int) x.between(1, 6) == 0,
                () -> x.errors.add("the template could not be rendered"));
    }
}
