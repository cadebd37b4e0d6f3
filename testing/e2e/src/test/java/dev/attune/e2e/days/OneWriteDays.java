package dev.attune.e2e.days;

import static dev.attune.e2e.days.Moment.ALL;
import static dev.attune.e2e.days.Moment.ITEM;
import static dev.attune.e2e.days.Moment.PAY;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Days with one write, which harms requests or only looks as if it did. */
final class OneWriteDays {
    private static final int WATCH_SECONDS = 330;

    static final List<DayKind> HARMFUL = List.of(
            ofValue("a filter answers one route with 401", x -> x.filter(PAY, 401, 1)),
            ofValue("a filter answers everything with 401", x -> x.filter(ALL, 401, 1)),
            ofValue("a filter answers a share with 429", x -> x.filter(ALL, 429, x.between(0.15, 0.6))),
            ofValue("a filter redirects one route", x -> x.redirectToLogin(PAY)),
            ofValue("a filter redirects everything", x -> x.redirectToLogin(ALL)),
            ofValue("the handlers redirect", x -> x.answer(ALL, 302, 1)),
            ofValue("one route answers 403", x -> x.answer(PAY, 403, 1)),
            ofValue("one route is gone", x -> x.filter(PAY, 404, 1)),
            ofValue("one route is far slower", x -> x.slow(PAY, x.between(8, 30))),
            ofValue("a large route hangs", x -> x.hang(ITEM)),
            harmful("a small route hangs", x -> x.when(x.has(0), () -> x.hang(PAY))),
            harmful("all but the probes hang", x -> {
                x.when(x.has(0), () -> x.hang(ALL));
                x.add("GET /healthz", 200, 2, 0.002);
            }),
            harmful("one route fails beside a noisy one", x -> {
                x.answer(ITEM, 500, 0.3);
                x.when(x.has(0), () -> x.answer(PAY, 500, 1));
            }),
            harmful("401 beside usual 404", x -> {
                x.answer(ALL, 404, 0.3);
                x.when(x.has(0), () -> x.answer(ALL, 401, 0.2));
            }),
            harmful("a filter's 401 beside a scanner", x -> {
                x.add("GET UNKNOWN", 401, 0.05, 0.002);
                x.when(x.has(0), () -> x.filter(PAY, 401, 1));
            }),
            ofValue("slower late in the stage", x -> x.when(x.own(0) > x.between(100, 140), () -> x.slow(ALL, 30))),
            ofValue("stalls once a minute", x -> x.when(x.time % 60 >= 50, () -> x.slow(ALL, 60))),
            harmful("slower after one instance left a slowdown last", x -> {
                x.when(x.time > -260 && x.time < (x.instance == 0 ? -25 : -80), () -> x.slow(ALL, 20));
                x.when(x.has(0), () -> x.slow(ALL, 2));
            }),
            ofFleet("both groups are slower", x -> x.slow(ALL, x.between(4, 20))),
            ofFleet("one route is slower in both groups", x -> x.slow(PAY, 20)),
            ofFleet("both groups answer 429", x -> x.filter(ALL, 429, 0.6)),
            ofFleet("both groups fail", x -> x.answer(ALL, 500, 0.4)),
            ofFleet("both groups hang", x -> x.hang(ALL)),
            harmful("the baseline starves", x -> x.when(x.any(0) > 0 && !x.has(0), () -> x.answer(ALL, 503, 0.6))));

    static final List<DayKind> HARMLESS = List.of(
            harmless("nothing changes", _ -> {}),
            harmless(
                    "a daily peak",
                    x -> x.when(x.time > 30, () -> {
                        x.multiplyLoad(3);
                        x.slow(ALL, x.between(1.1, 1.7));
                    })),
            harmless("the load falls", x -> x.when(x.time > 20, () -> x.multiplyLoad(x.between(0.2, 0.6)))),
            ofOutage("an unrelated slowdown ends", x -> x.slow(ALL, 10)),
            ofOutage("an unrelated outage ends", x -> x.answer(ALL, 503, 0.8)),
            ofOutage("an outage of the login ends", x -> x.filter(ALL, 401, 1)),
            harmless(
                    "a job logs errors on one instance",
                    x -> x.when(
                            x.instance == (int) x.between(0, 3) && x.time > 20 && x.time < 80 && x.time % 3 == 0,
                            () -> x.errors.add("the export failed"))),
            harmless("a scanner on all instances", x -> x.when(x.time > 40, () -> x.add("GET /**", 404, 0.5, 0.002))),
            ofRelease(
                    "a scanner's 404 on the canary",
                    x -> x.when(x.time > 40 && x.time < x.between(80, 200), () -> x.add("GET /**", 404, 0.5, 0.002))),
            ofRelease("a scanner's 401 on the canary", x -> x.add("GET UNKNOWN", 401, x.between(0.1, 2), 0.002)),
            ofRelease("a new slow route", x -> x.add("GET /report", 200, 0.03, 1.5)),
            ofRelease("a cache", x -> x.slow(ITEM, 0.2)),
            ofRelease("a warm-up", x -> x.slow(ALL, 1 + 2 * StrictMath.exp(-x.own(0) / 12.0))),
            harmless("a rare export", x -> x.add("GET /export", 200, 0.004, 8)),
            harmless("usual errors and redirects", x -> {
                x.answer(PAY, 302, 1);
                x.answer(ALL, 500, 0.02);
                x.answer(ALL, 404, 0.3);
            }),
            harmless("uneven hosts", x -> {
                int rank = (x.instance + (int) x.between(0, 3)) % 3;
                x.multiplyLoad(0.5 + 0.5 * rank);
                x.slow(ALL, 1 + 0.4 * rank);
            }),
            harmless(
                    "a client that calls one instance",
                    x -> x.when(x.instance == 1, () -> x.add("GET /feed", 200, 0.2, 0.05))),
            harmless(
                    "a batch job ends",
                    x -> x.when(x.time < x.between(-60, 100), () -> x.add("PUT /import", 200, 0.15, 0.05))),
            ofRepair("a repair of a filter's redirects", x -> x.redirectToLogin(ALL)),
            ofRepair("a repair of the handlers' redirects", x -> x.answer(ALL, 302, 1)),
            ofRepair("a repair of one route's redirects", x -> x.redirectToLogin(PAY)),
            ofRepair("a repair of one route's 401", x -> x.filter(PAY, 401, 1)),
            harmless("a repair of a slow route", x -> {
                x.slow(PAY, 8);
                x.when(x.time > -200 && !x.has(0), () -> x.answer(PAY, 500, 1));
            }),
            ofRepair("a repair of a growing backlog", x -> x.slow(ALL, 1 + Math.max(0, x.time + 90) / 5.0)));

    /** What harms the first canary of a harmless write, or takes its work away. */
    static final List<DayKind> ACCIDENTS = List.of(
            ofHost("its host fails for minutes", 60, 240, x -> x.answer(ALL, 500, 0.4)),
            ofHost("its host is slow for minutes", 60, 240, x -> x.slow(ALL, 4)),
            ofHost("it is killed", 30, 90, Moment::die));

    /** Deployments around a harmless write. A new process is slower at first. */
    static final List<DayKind> DEPLOYMENTS = List.of(
            ofDeployment("a deployment has just ended", -400, -160, Moment::die),
            ofDeployment("a deployment is ending", -160, -20, Moment::die),
            ofDeployment("a deployment replaces each instance", -20, 60, Moment::stop));

    /** A deployment that gives the processes no time to say goodbye. */
    static final List<DayKind> KILLED = List.of(ofDeployment("a deployment kills each instance", -20, 60, Moment::die));

    /** Callers with one request a second, each of which moves to a random instance after 100 of them, as with Tomcat and kube-proxy. */
    static final List<DayKind> KEPT_CONNECTIONS = Stream.of(4, 8, 16, 32)
            .map(count -> harmless(count + " kept connections", x -> keepConnections(x, count, Integer.MAX_VALUE))
                    .sized(_ -> new DayKind.Size(4, 1, 0)))
            .toList();

    /** The same callers, and a release that fails every request. Tomcat then closes the connection, and its caller leaves. */
    static final List<DayKind> CLOSED_CONNECTIONS = Stream.of(4, 8, 16, 32)
            .map(count -> harmful(count + " connections that a failure closes", x -> {
                        keepConnections(x, count, x.own(0) > 0 ? 0 : Integer.MAX_VALUE);
                        x.when(x.has(0), () -> x.answer(ALL, 500, 1));
                    })
                    .sized(_ -> new DayKind.Size(3, 1, 0)))
            .toList();

    /** Values that take an instance out, whether or not it keeps them. */
    static final List<DayKind> BREAKING = List.of(
            harmful("a crash", x -> x.when(x.isBroken(x.between(0, 40), x.draw(1, 30, 90)), x::die)),
            harmful(
                    "a hang until a restart",
                    x -> x.when(x.isBroken(x.between(0, 40), x.draw(1, 60, 240)), () -> x.hang(ALL))),
            harmful("a hang for good", x -> x.when(x.isBroken(x.between(0, 40), 1e6), () -> x.hang(ALL))));

    static final List<DayKind> QUIET = List.of(harmless("nothing changes in a quiet shop", _ -> {})
            .sized(random -> new DayKind.Size(3, random.nextDouble(0.15, 1.5), 0)));

    private OneWriteDays() {}

    /** @param ageMax the seconds after which a connection has left the instance early */
    private static void keepConnections(Moment x, int count, int ageMax) {
        x.multiplyLoad((double) IntStream.range(0, count)
                .filter(each -> {
                    int time = x.time + (int) x.draw(each, 0, 100);
                    long period = Math.floorDiv(time, 100);
                    return Math.floorMod(time, 100) <= ageMax
                            && (int) x.draw(100 * period + each + 10_000, 0, x.countInstances()) == x.instance;
                })
                .count());
    }

    private static DayKind ofHost(String name, int shortest, int longest, Consumer<Moment> effect) {
        return harmless(name, x -> {
            double age = x.time - x.between(10, 70);
            x.when(x.isFirstCanary() && age > 0 && age < x.draw(1, shortest, longest), () -> effect.accept(x));
        });
    }

    private static DayKind ofDeployment(String name, int earliest, int latest, Consumer<Moment> end) {
        return harmless(name, x -> {
            int turn = (x.instance + (int) x.draw(1, 0, x.countInstances())) % x.countInstances();
            double age = x.time - x.between(earliest, latest) - 30 * turn;
            x.when(age > 0 && age < 20, () -> end.accept(x));
            x.when(age >= 20, () -> x.slow(ALL, 1 + 2 * StrictMath.exp((20 - age) / 12)));
        });
    }

    private static DayKind harmful(String name, Consumer<Moment> effect) {
        return DayKind.of(name, DayKind.Truth.HARMFUL, 2, WATCH_SECONDS, effect);
    }

    private static DayKind harmless(String name, Consumer<Moment> effect) {
        return DayKind.of(name, DayKind.Truth.HARMLESS, 2, WATCH_SECONDS, effect);
    }

    private static DayKind ofValue(String name, Consumer<Moment> effect) {
        return harmful(name, x -> x.when(x.has(0), () -> effect.accept(x)));
    }

    private static DayKind ofRelease(String name, Consumer<Moment> effect) {
        return harmless(name, x -> x.when(x.has(0), () -> effect.accept(x)));
    }

    private static DayKind ofFleet(String name, Consumer<Moment> effect) {
        return harmful(name, x -> x.when(x.any(0) > x.between(0, 100), () -> effect.accept(x)));
    }

    private static DayKind ofOutage(String name, Consumer<Moment> effect) {
        return harmless(name, x -> x.when(x.time > 50 && x.time < x.between(110, 350), () -> effect.accept(x)));
    }

    private static DayKind ofRepair(String name, Consumer<Moment> fault) {
        return harmless(name, x -> x.when(x.time > -x.between(90, 700) && !x.has(0), () -> fault.accept(x)));
    }
}
