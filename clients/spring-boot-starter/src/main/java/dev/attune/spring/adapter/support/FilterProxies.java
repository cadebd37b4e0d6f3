package dev.attune.spring.adapter.support;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/** Creates web filters as proxies, because an application may have either servlet API, WebFlux or none of them. Not for native images. */
public final class FilterProxies {
    /** The interface of WebFlux's filters. */
    public static final String WEB_FILTER = "org.springframework.web.server.WebFilter";

    private FilterProxies() {}

    /** The body of a filter. */
    public interface Handler {
        /** Takes the arguments of the filter's method, and returns its result. */
        @Nullable Object handle(Object[] arguments) throws Throwable;
    }

    /** Adds a filter of the interface {@code type} before the web server starts. It comes before the security filters. */
    @SuppressWarnings("ReferenceEquality")
    public static void register(ConfigurableListableBeanFactory factory, String prefix, String type, Handler handler) {
        String name = prefix + "." + type;
        String filterMethod = type.equals(WEB_FILTER) ? "filter" : "doFilter";
        ClassLoader loader = factory.getBeanClassLoader();
        Class<?>[] interfaces = {ClassUtils.resolveClassName(type, loader), Ordered.class};
        Object filter =
                Proxy.newProxyInstance(loader, interfaces, (proxy, method, arguments) -> switch (method.getName()) {
                    case "getOrder" -> Ordered.HIGHEST_PRECEDENCE;
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> name.hashCode();
                    case "toString" -> name;
                    default -> method.getName().equals(filterMethod) ? handler.handle(arguments) : null;
                });
        factory.registerSingleton(name, filter);
    }

    /** Returns the only public method of a class with this name. */
    public static Method findMethod(@Nullable ClassLoader loader, String type, String name) {
        return ClassUtils.getMethod(ClassUtils.resolveClassName(type, loader), name, (Class<?>[]) null);
    }

    /** Calls a method, and lets the application's exceptions pass unchanged. */
    public static @Nullable Object invoke(Method method, Object target, Object... arguments) throws Throwable {
        return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
    }
}
