package dev.attune.spring.restart;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** The application's entries in the service registries of Spring Cloud, which is an optional library. */
public final class ServiceRegistrations {
    private static final Log LOG = LogFactory.getLog(ServiceRegistrations.class);
    private static final String PACKAGE = "org.springframework.cloud.client.serviceregistry.";
    // By default, Spring Cloud LoadBalancer caches the instances of a service for 35 s.
    private static final Duration CLIENT_DELAY = Duration.ofSeconds(40);
    // Before that, Eureka's server and its client each cache them for 30 s.
    private static final Duration EUREKA_CLIENT_DELAY = Duration.ofSeconds(95);

    private ServiceRegistrations() {}

    /** Leaves all registries. Returns how long their clients may still send requests; zero if the application is in none. */
    public static Duration deregister(ApplicationContext context) {
        ClassLoader loader = context.getClassLoader();
        if (!ClassUtils.isPresent(PACKAGE + "ServiceRegistry", loader)) return Duration.ZERO;
        Class<?> registryType = ClassUtils.resolveClassName(PACKAGE + "ServiceRegistry", loader);
        Duration delay = Duration.ZERO;
        for (Object registry : listBeans(context, registryType)) {
            Class<?> accepted = ResolvableType.forClass(registryType, ClassUtils.getUserClass(registry))
                    .resolveGeneric();
            boolean eureka = registry.getClass().getSimpleName().startsWith("Eureka");
            for (Object registration : accepted == null ? List.of() : listBeans(context, accepted)) {
                try {
                    if (eureka) keepDown(LibraryCalls.get(registration, "getEurekaClient"));
                    LibraryCalls.call(registry, "deregister", registration);
                } catch (RuntimeException e) {
                    LOG.warn("Could not leave the service registry before the restart", e);
                }
                if (eureka) delay = EUREKA_CLIENT_DELAY;
                else if (delay.isZero()) delay = CLIENT_DELAY;
            }
        }
        return delay;
    }

    /**
     * Leaving Eureka only sets a status, which its health check overwrites, so that check is replaced. The client keeps running, because
     * the application still looks up other services.
     */
    private static void keepDown(Object eurekaClient) {
        Class<?> type = ClassUtils.getMethod(eurekaClient.getClass(), "getHealthCheckHandler")
                .getReturnType();
        MethodInterceptor down = call -> call.getMethod().getName().equals("getStatus")
                ? call.getMethod().getReturnType().getField("DOWN").get(null)
                : "DOWN";
        LibraryCalls.call(
                eurekaClient, "registerHealthCheck", new ProxyFactory(type, down).getProxy(type.getClassLoader()));
    }

    private static List<Object> listBeans(ApplicationContext context, Class<?> type) {
        return Arrays.stream(context.getBeanNamesForType(type))
                .filter(name -> !ScopedProxyUtils.isScopedTarget(name))
                .map(context::getBean)
                .toList();
    }
}
