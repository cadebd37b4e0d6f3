package dev.attune.spring.adapter.gateway;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** The gateway's beans that read the arguments of predicates and filters. */
final class RouteFactories {
    private static final String PACKAGE = "org.springframework.cloud.gateway.";

    private final Object locator;
    private final Map<String, Object> rateLimiters = new HashMap<>();

    /** @param locator the gateway's {@code RouteDefinitionRouteLocator} */
    RouteFactories(ApplicationContext context, Object locator) {
        this.locator = locator;
        Class<?> type =
                ClassUtils.resolveClassName(PACKAGE + "filter.ratelimit.AbstractRateLimiter", context.getClassLoader());
        for (Object each : context.getBeansOfType(type, false, false).values())
            rateLimiters.put(String.valueOf(LibraryCalls.call(each, "getConfigurationPropertyName")), each);
    }

    /** Returns whether a factory is the gateway's own, so that its side effects are known. */
    static boolean isBuiltIn(Object factory) {
        return factory.getClass().getName().startsWith(PACKAGE);
    }

    /** Returns the factory of a predicate or filter, or null if its name is unknown. */
    @Nullable Object find(RoutePart.Definition definition) {
        Object byName =
                LibraryCalls.readField(locator, definition.isPredicate() ? "predicates" : "gatewayFilterFactories");
        return ((Map<?, ?>) Objects.requireNonNull(byName)).get(definition.name());
    }

    /** Returns the rate limiters that take arguments of a filter, by their prefix. */
    Map<String, Object> findRateLimiters(RoutePart.Definition definition) {
        Map<String, Object> found = new HashMap<>(rateLimiters);
        found.keySet()
                .removeIf(prefix -> definition.args().keySet().stream().noneMatch(arg -> arg.startsWith(prefix + ".")));
        return found;
    }

    /** Returns a new {@code ConfigurationService}. The gateway's own publishes what it binds, which changes weights and rate limits. */
    Object createSilentBinding() {
        Object service = Objects.requireNonNull(LibraryCalls.readField(locator, "configurationService"));
        Constructor<?> constructor = Objects.requireNonNull(ClassUtils.getConstructorIfAvailable(
                service.getClass(), BeanFactory.class, Supplier.class, Supplier.class));
        return BeanUtils.instantiateClass(
                constructor,
                LibraryCalls.readField(service, "beanFactory"),
                LibraryCalls.readField(service, "conversionService"),
                LibraryCalls.readField(service, "validator"));
    }
}
