package dev.attune.health.scenarios;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What a release, or something at the same time, does to the requests of a {@link SimulatedShop}. */
record RouteScenario(String name, int instancesMin, Consumer<ShopSecond> effect) {
    private static final String PAY = "POST /orders";
    private static final String ITEM = "GET /items/{id}";
    private static final String ALL = "";

    static final List<RouteScenario> HARMFUL = List.of(
            ofRelease("a filter answers one route with 401", x -> x.filter(PAY, 401, 1)),
            ofRelease("a filter answers everything with 401", x -> x.filter(ALL, 401, 1)),
            ofRelease("a filter answers a share with 429", x -> x.filter(ALL, 429, x.between(0.15, 0.6))),
            ofRelease("a filter redirects one route", x -> x.redirectToLogin(PAY)),
            ofRelease("a filter redirects everything", x -> x.redirectToLogin(ALL)),
            ofRelease("the handlers redirect", x -> x.answer(ALL, 302, 1)),
            ofRelease("one route answers 403", x -> x.answer(PAY, 403, 1)),
            ofRelease("one route is gone", x -> x.filter(PAY, 404, 1)),
            ofRelease("one route is far slower", x -> x.slow(PAY, x.between(8, 30))),
            ofRelease("a large route hangs", x -> x.hang(ITEM)),
            new RouteScenario("a small route hangs", 2, x -> x.when(x.hasRelease, () -> x.hang(PAY))),
            of("all but the probes hang", x -> {
                x.when(x.hasRelease, () -> x.hang(ALL));
                x.add("GET /healthz", 200, 2, 0.002);
            }),
            of("one route fails beside a noisy one", x -> {
                x.answer(ITEM, 500, 0.3);
                x.when(x.hasRelease, () -> x.answer(PAY, 500, 1));
            }),
            of("401 beside usual 404", x -> {
                x.answer(ALL, 404, 0.3);
                x.when(x.hasRelease, () -> x.answer(ALL, 401, 0.2));
            }),
            of("a filter's 401 beside a scanner", x -> {
                x.add("GET UNKNOWN", 401, 0.05, 0.002);
                x.when(x.hasRelease, () -> x.filter(PAY, 401, 1));
            }),
            ofRelease(
                    "slower late in the stage",
                    x -> x.when(x.exposure.own() > x.between(100, 140), () -> x.slow(ALL, 30))),
            ofRelease("stalls once a minute", x -> x.when(x.time % 60 >= 50, () -> x.slow(ALL, 60))),
            new RouteScenario("slower after the canary left a slowdown last", 2, x -> {
                x.when(x.time > -260 && x.time < (x.instance == 0 ? -25 : -80), () -> x.slow(ALL, 20));
                x.when(x.hasRelease, () -> x.slow(ALL, 2));
            }),
            ofFleet("both groups are slower", x -> x.slow(ALL, x.between(4, 20))),
            ofFleet("one route is slower in both groups", x -> x.slow(PAY, 20)),
            ofFleet("both groups answer 429", x -> x.filter(ALL, 429, 0.6)),
            ofFleet("both groups fail", x -> x.answer(ALL, 500, 0.4)),
            ofFleet("both groups hang", x -> x.hang(ALL)),
            new RouteScenario(
                    "the baseline starves",
                    2,
                    x -> x.when(x.exposure.any() > 0 && !x.hasRelease, () -> x.answer(ALL, 503, 0.6))));

    /** Outages that begin soon after a harmless release, and end. */
    static final List<RouteScenario> OUTAGES = List.of(
            ofOutage("an unrelated slowdown ends", x -> x.slow(ALL, 10)),
            ofOutage("an unrelated outage ends", x -> x.answer(ALL, 503, 0.8)),
            ofOutage("an outage of the login ends", x -> x.filter(ALL, 401, 1)));

    static final RouteScenario FAILING_JOB = of(
            "a job logs errors on one instance",
            x -> x.when(
                    x.instance == (int) x.between(0, 3) && x.time > 20 && x.time < 80 && x.time % 3 == 0,
                    () -> x.errors.add("the export failed")));

    static final List<RouteScenario> HARMLESS = List.of(
            of("nothing changes", x -> {}),
            new RouteScenario(
                    "a daily peak",
                    2,
                    x -> x.when(x.time > 30, () -> {
                        x.multiplyLoad(3);
                        x.slow(ALL, x.between(1.1, 1.7));
                    })),
            new RouteScenario("the load falls", 2, x -> x.when(x.time > 20, () -> x.multiplyLoad(x.between(0.2, 0.6)))),
            OUTAGES.get(0),
            OUTAGES.get(1),
            OUTAGES.get(2),
            of("a scanner on all instances", x -> x.when(x.time > 40, () -> x.add("GET /**", 404, 0.5, 0.002))),
            ofRelease(
                    "a scanner's 404 on the canary",
                    x -> x.when(x.time > 40 && x.time < x.between(80, 200), () -> x.add("GET /**", 404, 0.5, 0.002))),
            ofRelease("a scanner's 401 on the canary", x -> x.add("GET UNKNOWN", 401, x.between(0.1, 2), 0.002)),
            ofRelease("a new slow route", x -> x.add("GET /report", 200, 0.03, 1.5)),
            ofRelease("a cache", x -> x.slow(ITEM, 0.2)),
            ofRelease("a warm-up", x -> x.slow(ALL, 1 + 2 * StrictMath.exp(-x.exposure.own() / 12.0))),
            of("a rare export", x -> x.add("GET /export", 200, 0.004, 8)),
            of("usual errors and redirects", x -> {
                x.answer(PAY, 302, 1);
                x.answer(ALL, 500, 0.02);
                x.answer(ALL, 404, 0.3);
            }),
            of("uneven hosts", x -> {
                int rank = (x.instance + (int) x.between(0, 3)) % 3;
                x.multiplyLoad(0.5 + 0.5 * rank);
                x.slow(ALL, 1 + 0.4 * rank);
            }),
            of(
                    "a client that calls one instance",
                    x -> x.when(x.instance == 1, () -> x.add("GET /feed", 200, 0.2, 0.05))),
            of(
                    "a batch job ends",
                    x -> x.when(x.time < x.between(-60, 100), () -> x.add("PUT /import", 200, 0.15, 0.05))),
            ofRepair("a repair of a filter's redirects", x -> x.redirectToLogin(ALL)),
            ofRepair("a repair of the handlers' redirects", x -> x.answer(ALL, 302, 1)),
            ofRepair("a repair of one route's redirects", x -> x.redirectToLogin(PAY)),
            ofRepair("a repair of one route's 401", x -> x.filter(PAY, 401, 1)),
            of("a repair of a slow route", x -> {
                x.slow(PAY, 8);
                x.when(x.time > -200 && !x.hasRelease, () -> x.answer(PAY, 500, 1));
            }),
            ofRepair("a repair of a growing backlog", x -> x.slow(ALL, 1 + Math.max(0, x.time + 90) / 5.0)));

    /** The stage of a protected write also reads the log. */
    static final List<RouteScenario> HARMLESS_IN_A_STAGE =
            Stream.concat(HARMLESS.stream(), Stream.of(FAILING_JOB)).toList();

    private static RouteScenario of(String name, Consumer<ShopSecond> effect) {
        return new RouteScenario(name, 1, effect);
    }

    private static RouteScenario ofRelease(String name, Consumer<ShopSecond> effect) {
        return of(name, x -> x.when(x.hasRelease, () -> effect.accept(x)));
    }

    private static RouteScenario ofFleet(String name, Consumer<ShopSecond> effect) {
        return of(name, x -> x.when(x.exposure.any() > x.between(0, 100), () -> effect.accept(x)));
    }

    /** Without a baseline, nothing tells such an outage from a harmful release. */
    private static RouteScenario ofOutage(String name, Consumer<ShopSecond> effect) {
        return new RouteScenario(
                name, 2, x -> x.when(x.time > 50 && x.time < x.between(110, 350), () -> effect.accept(x)));
    }

    private static RouteScenario ofRepair(String name, Consumer<ShopSecond> fault) {
        return of(name, x -> x.when(x.time > -x.between(90, 700) && !x.hasRelease, () -> fault.accept(x)));
    }
}
