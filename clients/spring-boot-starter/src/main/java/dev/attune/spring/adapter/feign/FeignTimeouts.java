package dev.attune.spring.adapter.feign;

import feign.Capability;
import feign.Client;
import feign.Request;
import feign.Target;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;

/**
 * Gives each request of a Feign client the current timeouts. Spring Cloud adds this capability to every client that it
 * builds. Feign calls its methods by reflection, so the class is public. Thread-safe.
 */
public final class FeignTimeouts implements Capability {
    private static final String ANNOTATION = "org.springframework.cloud.openfeign.FeignClient";
    private static final Request.Options DEFAULTS = new Request.Options();

    private final Environment environment;
    private final Map<Class<?>, String> clientNames = new ConcurrentHashMap<>();
    // The options that clients were built with. Other options are an argument of one call, and take precedence.
    private final Set<Request.Options> builtOptions =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private volatile Function<String, Overrides> overrides = client -> Overrides.NONE;

    /** The timeouts that replace those from startup. Null keeps a timeout. */
    record Overrides(
            @Nullable Integer connectMillis, @Nullable Integer readMillis) {
        static final Overrides NONE = new Overrides(null, null);
        static final Overrides FEIGN_DEFAULTS =
                new Overrides(DEFAULTS.connectTimeoutMillis(), DEFAULTS.readTimeoutMillis());
    }

    public FeignTimeouts(Environment environment) {
        this.environment = environment;
    }

    void setOverrides(Function<String, Overrides> byClient) {
        overrides = byClient;
    }

    @Override
    public Request.Options enrich(Request.Options options) {
        builtOptions.add(options);
        return options;
    }

    @Override
    public Client enrich(Client client) {
        return (request, options) -> client.execute(request, override(request, options));
    }

    private Request.Options override(Request request, Request.Options options) {
        if (request.requestTemplate() == null || request.requestTemplate().feignTarget() == null) return options;
        Target<?> target = request.requestTemplate().feignTarget();
        Overrides timeouts =
                overrides.apply(clientNames.computeIfAbsent(target.type(), type -> findName(type, target.name())));
        if (timeouts.equals(Overrides.NONE) || !builtOptions.contains(options)) return options;
        return new Request.Options(
                Objects.requireNonNullElse(timeouts.connectMillis(), options.connectTimeoutMillis()),
                TimeUnit.MILLISECONDS,
                Objects.requireNonNullElse(timeouts.readMillis(), options.readTimeoutMillis()),
                TimeUnit.MILLISECONDS,
                options.isFollowRedirects());
    }

    /** Properties name a client by its context id, which defaults to the name of the service. */
    private String findName(Class<?> type, String service) {
        Map<String, Object> attributes = AnnotatedElementUtils.getMergedAnnotationAttributes(type, ANNOTATION);
        return attributes != null && attributes.get("contextId") instanceof String id && !id.isEmpty()
                ? environment.resolvePlaceholders(id)
                : service;
    }
}
