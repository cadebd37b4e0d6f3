package dev.attune.spring.restart;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NativeDetector;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/**
 * Web filters that record a platform's probes of any path, which they recognize by the user agent. They are proxies, because the
 * application may have either servlet API, WebFlux or none of them.
 */
public final class ProbeFilters {
    private static final String USER_AGENT = "User-Agent";
    private static final Pattern PLATFORMS =
            Pattern.compile("kube-probe/|ELB-HealthChecker/|GoogleHC/|Consul Health Check|Envoy/HC");

    private ProbeFilters() {}

    private interface Handler {
        @Nullable Object handle(Object[] arguments) throws Throwable;
    }

    /** Adds the filters to a context that is not refreshed yet. A native image has no such proxies. */
    public static void register(ConfigurableApplicationContext context, ProbeLog probes) {
        if (NativeDetector.inNativeImage()) return;
        ClassLoader loader = context.getClassLoader();
        for (String api : List.of("jakarta.servlet.", "javax.servlet."))
            if (ClassUtils.isPresent(api + "Filter", loader))
                add(context, api + "Filter", "doFilter", watchServlets(api, loader, probes));
        if (ClassUtils.isPresent("org.springframework.web.reactive.DispatcherHandler", loader))
            add(context, "org.springframework.web.server.WebFilter", "filter", watchWebFlux(loader, probes));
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

    /** The filter comes first, so that it also sees the refusals of security filters. */
    private static void add(ConfigurableApplicationContext context, String type, String filterMethod, Handler handler) {
        String name = "attuneProbes." + type;
        Class<?>[] interfaces = {ClassUtils.resolveClassName(type, context.getClassLoader()), Ordered.class};
        Object filter = Proxy.newProxyInstance(
                context.getClassLoader(), interfaces, (proxy, method, arguments) -> switch (method.getName()) {
                    case "getOrder" -> Ordered.HIGHEST_PRECEDENCE;
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> name.hashCode();
                    case "toString" -> name;
                    default -> method.getName().equals(filterMethod) ? handler.handle(arguments) : null;
                });
        context.getBeanFactory().registerSingleton(name, filter);
    }

    private static Method findMethod(@Nullable ClassLoader loader, String type, String name) {
        return ClassUtils.getMethod(ClassUtils.resolveClassName(type, loader), name, (Class<?>[]) null);
    }

    /** Lets the application's exceptions pass unchanged. */
    private static @Nullable Object invoke(Method method, Object target, Object... arguments) throws Throwable {
        return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
    }
}
