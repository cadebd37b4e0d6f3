package dev.attune.spring.signal;

import static dev.attune.spring.adapter.support.FilterProxies.findMethod;
import static org.springframework.util.ReflectionUtils.invokeMethod;

import dev.attune.client.signal.FlagWork;
import dev.attune.client.signal.Signals;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Times the HTTP requests of an application without Actuator, under Actuator's name and labels. Thread-safe. */
final class RequestTimer {
    private static final System.Logger LOG = System.getLogger(RequestTimer.class.getName());
    private static final String NAME = "http.server.requests";
    private static final String SERVLET_ROUTE = "org.springframework.web.servlet.HandlerMapping.bestMatchingPattern";
    private static final String WEB_FLUX_ROUTE = "org.springframework.web.reactive.HandlerMapping.bestMatchingPattern";
    private static final String UNKNOWN = "UNKNOWN";
    private static final int OK = 200;
    private static final int SERVER_ERROR = 500;
    /** A client can send any word as the method. */
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

    // Null while it reports nothing.
    private volatile @Nullable Signals signals;

    /** The measurement of one request. Any thread may end it; only the first call counts, and none throws. */
    interface Timing {
        Timing NONE = failure -> {};

        /** @param failure what the application has thrown; null for nothing */
        void end(@Nullable Throwable failure);
    }

    /**
     * How a request has ended.
     *
     * @param route the pattern of its handler; null for none
     * @param status null if its client left before the response
     */
    private record Exchange(
            @Nullable Object method,
            @Nullable Object route,
            @Nullable Object status) {}

    void reportTo(Signals signals) {
        this.signals = signals;
    }

    /** Begins to time a servlet's request. Its end also ends the work, even if this timer reports nothing. */
    interface ServletTimings {
        Timing begin(Object request, Object response, FlagWork work);
    }

    ServletTimings forServlets(String api, @Nullable ClassLoader loader) {
        Method getMethod = findMethod(loader, api + "http.HttpServletRequest", "getMethod");
        Method getAttribute = findMethod(loader, api + "ServletRequest", "getAttribute");
        Method getStatus = findMethod(loader, api + "http.HttpServletResponse", "getStatus");
        Method isCommitted = findMethod(loader, api + "ServletResponse", "isCommitted");
        return (request, response, work) -> {
            Function<Boolean, Exchange> reader = hasThrown -> new Exchange(
                    invokeMethod(getMethod, request),
                    invokeMethod(getAttribute, request, SERVLET_ROUTE),
                    hasThrown && Boolean.FALSE.equals(invokeMethod(isCommitted, response))
                            ? Integer.valueOf(SERVER_ERROR)
                            : invokeMethod(getStatus, response));
            Timing timing = begin(reader);
            return failure -> {
                timing.end(failure);
                if (work.hasVariants())
                    countSafely(() -> work.end(
                            RequestFailures.isFailure(String.valueOf(reader.apply(failure != null).status), failure)));
            };
        };
    }

    /**
     * Returns the function that begins to time an exchange of WebFlux. The timing ends by itself with the first byte of the response, because
     * the handlers that give an error its status come after all filters. An earlier end means that there is no response.
     */
    Function<Object, Timing> forWebFlux(@Nullable ClassLoader loader) {
        String exchangeType = "org.springframework.web.server.ServerWebExchange";
        Method getRequest = findMethod(loader, exchangeType, "getRequest");
        Method getResponse = findMethod(loader, exchangeType, "getResponse");
        Method getAttribute = findMethod(loader, exchangeType, "getAttribute");
        Method getMethod = ClassUtils.getMethod(getRequest.getReturnType(), "getMethod");
        Method getStatus = ClassUtils.getMethod(getResponse.getReturnType(), "getStatusCode");
        Method getCode = ClassUtils.getMethod(getStatus.getReturnType(), "value");
        Method beforeCommit = ClassUtils.getMethod(getResponse.getReturnType(), "beforeCommit", Supplier.class);
        Method empty = findMethod(loader, "reactor.core.publisher.Mono", "empty");
        return exchange -> {
            if (signals == null) return Timing.NONE;
            Object response = invokeMethod(getResponse, exchange);
            AtomicBoolean responds = new AtomicBoolean();
            Timing timing = begin(hasThrown -> {
                Object status = invokeMethod(getStatus, response);
                Object code = status == null ? Integer.valueOf(OK) : invokeMethod(getCode, status);
                return new Exchange(
                        invokeMethod(getMethod, invokeMethod(getRequest, exchange)),
                        invokeMethod(getAttribute, exchange, WEB_FLUX_ROUTE),
                        hasThrown ? Integer.valueOf(SERVER_ERROR) : responds.get() ? code : null);
            });
            Supplier<Object> onCommit = () -> {
                responds.set(true);
                timing.end(null);
                return Objects.requireNonNull(invokeMethod(empty, null));
            };
            invokeMethod(beforeCommit, response, onCommit);
            return timing;
        };
    }

    /** @param reader gets whether the application has thrown */
    private Timing begin(Function<Boolean, Exchange> reader) {
        Signals to = signals;
        if (to == null) return Timing.NONE;
        long begun = System.nanoTime();
        AtomicBoolean ended = new AtomicBoolean();
        return failure -> {
            if (ended.getAndSet(true)) return;
            countSafely(() -> record(to, reader.apply(failure != null), failure, System.nanoTime() - begun));
        };
    }

    private static void countSafely(Runnable count) {
        try {
            count.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a request was not counted", e);
        }
    }

    private static void record(Signals to, Exchange exchange, @Nullable Throwable failure, long nanos) {
        String method = String.valueOf(exchange.method);
        String[] labels = {
            "method",
            METHODS.contains(method) ? method : UNKNOWN,
            "uri",
            Objects.toString(exchange.route, UNKNOWN),
            "status",
            Objects.toString(exchange.status, UNKNOWN),
            "exception",
            failure == null ? "none" : failure.getClass().getSimpleName()
        };
        to.timer(NAME, labels).record(nanos, TimeUnit.NANOSECONDS);
    }
}
