package dev.attune.spring.signal;

import static dev.attune.spring.adapter.support.FilterProxies.findMethod;
import static dev.attune.spring.adapter.support.FilterProxies.invoke;

import dev.attune.client.signal.FlagWork;
import dev.attune.client.signal.SignalSource;
import dev.attune.client.signal.Signals;
import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.support.FilterProxies;
import dev.attune.spring.adapter.support.FilterProxies.Handler;
import dev.attune.spring.signal.RequestTimer.Timing;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Reports the number of HTTP requests that have begun and not ended. It counts them in its own filter, because Micrometer's count is missing
 * in Spring Boot 2.7, and the application can disable it. Reports nothing without a web server, or in a native image. Thread-safe.
 */
public final class RequestGauge implements SignalSource, BeanFactoryPostProcessor {
    private static final String NAME = "attune_requests_in_progress";
    private static final String FILTER = "attuneRequests";

    private final ApplicationContext context;
    // Weak, so that a request that the server drops without any callback ends with its garbage collection.
    private final Set<Object> inProgress = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final RequestTimer timer = new RequestTimer();
    private volatile boolean counting;

    public RequestGauge(ApplicationContext context) {
        this.context = context;
    }

    /** Also reports the outcome and duration of each request, for an application in which nothing else does. */
    public void timeRequests(Signals signals) {
        timer.reportTo(signals);
    }

    @Override
    public void collect(Consumer<Measurement> to) {
        if (counting) to.accept(new Measurement(NAME, new TreeMap<>(), 0, Measurement.Gauge.of(inProgress.size())));
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
        if (NativeDetector.inNativeImage()) return;
        ClassLoader loader = factory.getBeanClassLoader();
        Method servletContext = ClassUtils.getMethodIfAvailable(context.getClass(), "getServletContext");
        if (servletContext != null) {
            String api = servletContext.getReturnType().getPackageName() + ".";
            FilterProxies.register(factory, FILTER, api + "Filter", countServlets(api, loader));
            counting = true;
        } else if (isReactive()) {
            FilterProxies.register(factory, FILTER, FilterProxies.WEB_FILTER, countWebFlux(loader));
            counting = true;
        }
    }

    /** Spring Boot 4 has the interface in another package. */
    private boolean isReactive() {
        return ClassUtils.getAllInterfacesAsSet(context).stream()
                .anyMatch(each -> each.getSimpleName().endsWith("ReactiveWebApplicationContext"));
    }

    /** Counts a request, and returns the action that ends it. The action is idempotent. */
    private Runnable begin() {
        Object request = new Object();
        inProgress.add(request);
        return () -> inProgress.remove(request);
    }

    /** Spring Boot calls the filter only for a request's first dispatch. */
    private Handler countServlets(String api, @Nullable ClassLoader loader) {
        Method next = findMethod(loader, api + "FilterChain", "doFilter");
        Method isAsyncStarted = findMethod(loader, api + "ServletRequest", "isAsyncStarted");
        AsyncCompletion completion = new AsyncCompletion(api, loader);
        RequestTimer.ServletTimings timings = timer.forServlets(api, loader);
        return arguments -> {
            Runnable end = begin();
            FlagWork work = FlagWork.begin();
            Timing timing = timings.begin(arguments[0], arguments[1], work);
            boolean continues = false;
            try {
                invoke(next, arguments[2], arguments[0], arguments[1]);
                continues = Boolean.TRUE.equals(isAsyncStarted.invoke(arguments[0]));
                if (!continues) timing.end(null);
            } catch (Throwable failure) {
                timing.end(failure);
                throw failure;
            } finally {
                work.detach();
                if (continues) completion.endLater(arguments[0], end, timing);
                else end.run();
            }
            return null;
        };
    }

    /** Ends asynchronous servlet requests when they complete, time out or fail. */
    private static final class AsyncCompletion {
        private final Class<?> listenerType;
        private final Method ofRequest;
        private final Method ofEvent;
        private final Method addListener;

        AsyncCompletion(String api, @Nullable ClassLoader loader) {
            listenerType = ClassUtils.resolveClassName(api + "AsyncListener", loader);
            ofRequest = findMethod(loader, api + "ServletRequest", "getAsyncContext");
            ofEvent = findMethod(loader, api + "AsyncEvent", "getAsyncContext");
            addListener = ClassUtils.getMethod(ofRequest.getReturnType(), "addListener", listenerType);
        }

        void endLater(Object request, Runnable end, Timing timing) {
            Object listener = Proxy.newProxyInstance(
                    listenerType.getClassLoader(), new Class<?>[] {listenerType}, (proxy, method, arguments) -> {
                        if (method.getDeclaringClass() == Object.class) return method.invoke(end, arguments);
                        // Each asynchronous cycle begins without listeners.
                        if (method.getName().equals("onStartAsync")) listen(ofEvent, arguments[0], proxy, end, timing);
                        else end.run();
                        // After a timeout or an error, the status is not final yet.
                        if (method.getName().equals("onComplete")) timing.end(null);
                        return null;
                    });
            listen(ofRequest, request, listener, end, timing);
        }

        private void listen(Method getAsyncContext, Object owner, Object listener, Runnable end, Timing timing) {
            try {
                addListener.invoke(getAsyncContext.invoke(owner), listener);
            } catch (ReflectiveOperationException | RuntimeException completedMeanwhile) {
                end.run();
                timing.end(null);
            }
        }
    }

    private Handler countWebFlux(@Nullable ClassLoader loader) {
        Method getRequest = findMethod(loader, "org.springframework.web.server.ServerWebExchange", "getRequest");
        Method getHeaders = findMethod(loader, "org.springframework.http.HttpMessage", "getHeaders");
        Method getUpgrade = ClassUtils.getMethod(getHeaders.getReturnType(), "getUpgrade");
        Method next = findMethod(loader, "org.springframework.web.server.WebFilterChain", "filter");
        Method subscribe = findMethod(loader, "org.reactivestreams.Publisher", "subscribe");
        Class<?> publisherType = subscribe.getDeclaringClass();
        Method fromDirect = ClassUtils.getMethod(next.getReturnType(), "fromDirect", publisherType);
        Method doFinally = ClassUtils.getMethod(next.getReturnType(), "doFinally", Consumer.class);
        Method doOnCancel = ClassUtils.getMethod(next.getReturnType(), "doOnCancel", Runnable.class);
        Function<Object, Timing> timings = timer.forWebFlux(loader);
        return arguments -> {
            Object completion = invoke(next, arguments[1], arguments[0]);
            // The exchange of a WebSocket lasts as long as its connection.
            Object protocol = getUpgrade.invoke(getHeaders.invoke(getRequest.invoke(arguments[0])));
            if (completion == null || "websocket".equalsIgnoreCase((String) protocol)) return completion;
            InvocationHandler publisher = (proxy, method, subscriber) -> {
                if (method.getDeclaringClass() == Object.class) return method.invoke(completion, subscriber);
                Runnable end = begin();
                Timing timing = timings.apply(arguments[0]);
                Consumer<Object> onEnd = signal -> end.run();
                Runnable onCancel = () -> timing.end(null);
                try {
                    return invoke(
                            subscribe, doFinally.invoke(doOnCancel.invoke(completion, onCancel), onEnd), subscriber);
                } catch (Throwable fatal) {
                    // Reactor throws a LinkageError, for example, instead of signalling it.
                    end.run();
                    timing.end(fatal);
                    throw fatal;
                }
            };
            return fromDirect.invoke(null, Proxy.newProxyInstance(loader, new Class<?>[] {publisherType}, publisher));
        };
    }
}
