package dev.attune.e2e.days;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** One second of one instance, which a {@link DayKind} alters. Times are seconds from the first write. */
final class Moment {
    static final String ALL = "";
    static final String PAY = "POST /orders";
    static final String ITEM = "GET /items/{id}";
    /** The service that the shop calls. */
    static final String CARDS = "cards";
    /** Stands for the status of a call that ended with a timeout or a refused connection. */
    static final int NO_RESPONSE = 0;

    private static final double REFUSAL_SECONDS = 0.003;

    final int instance;
    final int time;
    final List<Flow> flows;
    /** The calls to other services, with the host as their route. */
    final List<Flow> calls = new ArrayList<>();
    /** The error lines, besides those of 5xx responses. */
    final List<String> errors = new ArrayList<>();

    /** The share of the usual requests that begin, and never end. */
    double hanging;

    /** Whether it suffers from an outage that no write has caused. */
    boolean isDisturbed;

    boolean isUp = true;
    boolean saysGoodbye;
    boolean hasBreaker;
    boolean isBreakerOpen;

    private final DayRun day;
    private final ShopInstance process;

    /** @param load a share of the instance's usual requests */
    record Flow(String route, int status, double load, double seconds) {
        Flow times(double loadFactor, double durationFactor) {
            return new Flow(route, status, load * loadFactor, seconds * durationFactor);
        }
    }

    Moment(DayRun day, ShopInstance process, List<Flow> usual) {
        this.day = day;
        this.process = process;
        instance = process.number;
        time = day.now();
        flows = new ArrayList<>(usual);
    }

    /** Returns whether this instance has the value of a write. */
    boolean has(int write) {
        return own(write) >= 0;
    }

    /** Returns for how long this instance has had the value; -1 if it does not have it. */
    int own(int write) {
        return process.measureExposure(write);
    }

    /** Returns for how long some instance has had the value without a break; -1 if none has it. */
    int any(int write) {
        return day.writes.get(write).measureExposure();
    }

    /** Returns the time since the writer began the write; -1 before that. */
    int sinceMade(int write) {
        return day.writes.get(write).measureAge();
    }

    /** Returns the time since its release, also after an undo; -1 before that. */
    int sinceReleased(int write) {
        return day.writes.get(write).measureSinceRelease();
    }

    /** Returns whether the value is released and not undone, as harm that needs the whole fleet requires. */
    boolean allHave(int write) {
        return has(write) && sinceReleased(write) >= 0;
    }

    boolean isFirstCanary() {
        return day.writes.getFirst().firstCanary() == instance;
    }

    int countInstances() {
        return day.size.instances();
    }

    /** Returns a value that stays the same all day. */
    double between(double low, double high) {
        return draw(0, low, high);
    }

    /** Returns a value that stays the same all day, and is independent of those of other keys. */
    double draw(long key, double low, double high) {
        return new SplittableRandom(day.dice + key).split().nextDouble(low, high);
    }

    /** The first write breaks an instance after a delay. Taking it back does not help: only a restart does. */
    boolean isBroken(double delay, double repair) {
        if (own(0) > delay) process.brokenUntil = time + (int) repair;
        return time < process.brokenUntil;
    }

    void die() {
        flows.clear();
        isUp = false;
    }

    /** Ends the process in an orderly way. */
    void stop() {
        die();
        saysGoodbye = true;
    }

    void when(boolean condition, Runnable effect) {
        if (condition) effect.run();
    }

    void add(String route, int status, double load, double seconds) {
        flows.add(new Flow(route, status, load, seconds));
    }

    /** Calls a service for a share of the usual requests. The shop responds with 200 whatever comes back. */
    void call(String host, int status, double load) {
        calls.add(new Flow(host, status, load, 0.02));
    }

    void multiplyLoad(double factor) {
        flows.replaceAll(each -> each.times(factor, 1));
    }

    void slow(String route, double factor) {
        flows.replaceAll(each -> succeeds(each, route) ? each.times(1, factor) : each);
    }

    void hang(String route) {
        for (Flow each : flows) if (succeeds(each, route)) hanging += each.load;
        flows.removeIf(each -> succeeds(each, route));
    }

    /** Responds in the handler, so that the metrics name the route. */
    void answer(String route, int status, double share) {
        divert(route, status, share, same -> same);
    }

    /** Responds before a handler is matched, as Spring Security does, and returns the load that it takes. */
    double filter(String route, int status, double share) {
        String label = status == 302 ? " REDIRECTION" : status == 404 ? " /**" : " UNKNOWN";
        return divert(route, status, share, name -> name.substring(0, name.indexOf(' ')) + label);
    }

    /** On half of the days, the clients follow the redirect. */
    void redirectToLogin(String route) {
        double load = filter(route, 302, 1);
        double dice = between(0, 1);
        if (dice < 0.5) add(dice < 0.25 ? "GET /login" : "GET UNKNOWN", 200, load, REFUSAL_SECONDS);
    }

    private double divert(String route, int status, double share, UnaryOperator<String> label) {
        double diverted = 0;
        for (int i = flows.size() - 1; i >= 0; i--) {
            Flow flow = flows.get(i);
            if (!succeeds(flow, route)) continue;
            flows.set(i, flow.times(1 - share, 1));
            add(label.apply(flow.route), status, flow.load * share, REFUSAL_SECONDS);
            diverted += flow.load * share;
        }
        return diverted;
    }

    private static boolean succeeds(Flow flow, String route) {
        return flow.status == 200 && (route.isEmpty() || flow.route.equals(route));
    }
}
