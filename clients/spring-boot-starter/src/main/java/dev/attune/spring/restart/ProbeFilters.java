package dev.attune.spring.restart;

import static dev.attune.spring.adapter.support.FilterProxies.findMethod;
import static dev.attune.spring.adapter.support.FilterProxies.invoke;

import dev.attune.spring.adapter.support.FilterProxies;
import dev.attune.spring.adapter.support.FilterProxies.Handler;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Web filters that record a platform's probes of any path, which they recognize by the user agent. They also see the refusals of
 * security filters.
 */
public final class ProbeFilters {
    private static final String NAME = "attuneProbes";
    private static final String USER_AGENT = "User-Agent";
    private static final Pattern PLATFORMS =
            Pattern.compile("kube-probe/|ELB-HealthChecker/|GoogleHC/|Consul Health Check|Envoy/HC");

    private ProbeFilters() {}

    /** Adds the filters to a context that is not refreshed yet. A native image has no such proxies. */
    public static void register(ConfigurableApplicationContext context, ProbeLog probes) {
        if (NativeDetector.inNativeImage()) return;
        ClassLoader loader = context.getClassLoader();
        for (String api : List.of("jakarta.servlet.", "javax.servlet."))
            if (ClassUtils.isPresent(api + "Filter", loader))
                FilterProxies.register(
                        context.getBeanFactory(), NAME, api + "Filter", watchServlets(api, loader, probes));
        if (ClassUtils.isPresent("org.springframework.web.reactive.DispatcherHandler", loader))
            FilterProxies.register(
                    context.getBeanFactory(), NAME, FilterProxies.WEB_FILTER, watchWebFlux(loader, probes));
    }

    private static Handler watchServlets(String api, @Nullable ClassLoader loader, ProbeLog probes) {
        Method getHeader = findMethod(loader, api + "http.HttpServletRequest", "getHeader");
        Method next = findMethod(loader, api + "FilterChain", "doFilter");
        return arguments -> {
            if (!isPlatform(invoke(getHeader, arguments[0], USER_AGENT)))
                return invoke(next, arguments[2], arguments[0], arguments[1]);
            IntConsumer status = probes.recordRequest(
                    LibraryCalls.get(arguments[0], "getRequestURI").toString());
            invoke(next, arguments[2], arguments[0], arguments[1]);
            status.accept((Integer) LibraryCalls.get(arguments[1], "getStatus"));
            return null;
        };
    }

    private static Handler watchWebFlux(@Nullable ClassLoader loader, ProbeLog probes) {
        Method getRequest = findMethod(loader, "org.springframework.web.server.ServerWebExchange", "getRequest");
        Method getHeaders = findMethod(loader, "org.springframework.http.HttpMessage", "getHeaders");
        Method getFirst = ClassUtils.getMethod(getHeaders.getReturnType(), "getFirst", String.class);
        Method next = findMethod(loader, "org.springframework.web.server.WebFilterChain", "filter");
        return arguments -> {
            Object request = getRequest.invoke(arguments[0]);
            Object completion = invoke(next, arguments[1], arguments[0]);
            if (completion == null || !isPlatform(getFirst.invoke(getHeaders.invoke(request), USER_AGENT)))
                return completion;
            IntConsumer status =
                    probes.recordRequest(LibraryCalls.get(request, "getPath").toString());
            Consumer<Object> onSuccess = nothing -> {
                Object code = LibraryCalls.call(LibraryCalls.get(arguments[0], "getResponse"), "getStatusCode");
                status.accept(code == null ? 200 : (Integer) LibraryCalls.get(code, "value"));
            };
            return LibraryCalls.get(completion, "doOnSuccess", onSuccess);
        };
    }

    private static boolean isPlatform(@Nullable Object agent) {
        return agent instanceof String text && PLATFORMS.matcher(text).lookingAt();
    }
}
