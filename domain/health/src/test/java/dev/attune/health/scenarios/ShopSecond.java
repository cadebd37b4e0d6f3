package dev.attune.health.scenarios;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The requests of one instance of a {@link SimulatedShop} in one second. An empty route stands for all routes. */
final class ShopSecond {
    /** Stands for the status of a request whose client left before the response. */
    static final int ABANDONED = 0;

    /** The same in Spring Boot 2, which reports it as 200 with an exception. */
    static final int ABANDONED_IN_BOOT_2 = 1;

    /** Stands for a response with the status 200 that an exception broke. */
    static final int BROKEN_STREAM = 2;

    private static final double REFUSAL_SECONDS = 0.003;

    /** @param load a share of the instance's usual requests */
    record Flow(String route, int status, double load, double seconds) {
        Flow times(double loadFactor, double durationFactor) {
            return new Flow(route, status, load * loadFactor, seconds * durationFactor);
        }
    }

    final int instance;
    final int time;
    final boolean hasRelease;
    final Exposure exposure;
    final List<Flow> flows;
    /** The templates of its error lines, besides those of 5xx responses. */
    final List<String> errors = new ArrayList<>();

    /** The share of the usual requests that begin, and never end. */
    double hanging;

    boolean isReady = true;
    boolean isUp = true;
    /** Whether a gateway forwards the requests, whose metrics of HTTP name no route. */
    boolean isGateway;

    private final double severity;

    /** For how many seconds this instance, and any instance, has had the release without a break; -1 if it does not have it. */
    record Exposure(int own, int any) {}

    ShopSecond(int instance, int time, Exposure exposure, double severity, List<Flow> usual) {
        this.instance = instance;
        this.time = time;
        this.severity = severity;
        this.hasRelease = exposure.own >= 0;
        this.exposure = exposure;
        flows = new ArrayList<>(usual);
    }

    /** Returns a random value that stays the same for the whole run. */
    double between(double low, double high) {
        return low + severity * (high - low);
    }

    void die() {
        flows.clear();
        isUp = false;
    }

    void when(boolean condition, Runnable effect) {
        if (condition) effect.run();
    }

    void add(String route, int status, double load, double seconds) {
        flows.add(new Flow(route, status, load, seconds));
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

    /** Responds before a handler is matched, as Spring Security does. The labels are Micrometer's. */
    double filter(String route, int status, double share) {
        String label = status == 302 ? " REDIRECTION" : status == 404 ? " /**" : " UNKNOWN";
        return divert(route, status, share, name -> name.substring(0, name.indexOf(' ')) + label);
    }

    /** In half of the runs, the clients follow the redirect. */
    void redirectToLogin(String route) {
        double load = filter(route, 302, 1);
        if (severity < 0.5) add(severity < 0.25 ? "GET /login" : "GET UNKNOWN", 200, load, REFUSAL_SECONDS);
    }

    /** Lets clients leave after some time, as they do when requests hang. */
    void abandon(String route, int status, double share, double seconds) {
        for (int i = flows.size() - 1; i >= 0; i--) {
            Flow flow = flows.get(i);
            if (!succeeds(flow, route)) continue;
            flows.set(i, flow.times(1 - share, 1));
            add(flow.route, status, flow.load * share, seconds);
        }
    }

    /** Gives all requests the labels of Spring Cloud Gateway, which names no routes. */
    void hideRoutes() {
        flows.replaceAll(each -> new Flow(
                each.status == 302 ? "GET REDIRECTION" : each.status == 404 ? "GET NOT_FOUND" : "GET UNKNOWN",
                each.status,
                each.load,
                each.seconds));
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
