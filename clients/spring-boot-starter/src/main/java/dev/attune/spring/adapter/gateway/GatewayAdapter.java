package dev.attune.spring.adapter.gateway;

import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Reloads the routes of Spring Cloud Gateway and waits until the gateway serves them. It uses reflection, because the
 * gateway's jar brings an auto-configuration and the whole reactive stack.
 */
public final class GatewayAdapter implements ComponentAdapter, ApplicationListener<ApplicationEvent> {
    private static final String PACKAGE = "org.springframework.cloud.gateway.";
    private static final String LOCATOR_BEAN = "routeDefinitionRouteLocator";
    private static final String CORS_LISTENER_BEAN = "corsGatewayFilterApplicationListener";
    private static final String CORS = ".globalcors.cors-configurations";
    private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("spring.cloud.gateway");
    private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(30);

    private final ConfigurableApplicationContext context;
    private final RouteWeights weights;
    // Null until the gateway's properties are found.
    private volatile @Nullable String knownPrefix;
    private volatile CompletableFuture<Optional<Object>> reloadFailure = new CompletableFuture<>();

    public GatewayAdapter(ConfigurableApplicationContext context) {
        this.context = context;
        this.weights = new RouteWeights(context);
    }

    @Override
    public String name() {
        return "gateway";
    }

    private Optional<String> findPropertiesBean() {
        return context.containsBean(LOCATOR_BEAN)
                ? LibraryCalls.findBeanName(context, PACKAGE + "config.GatewayProperties")
                : Optional.empty();
    }

    /** The prefix depends on the version of the gateway. */
    private Optional<String> findPrefix() {
        if (knownPrefix == null)
            knownPrefix = findPropertiesBean()
                    .flatMap(bean -> LibraryCalls.findPrefix(context.getBeanFactory(), bean))
                    .orElse(null);
        return Optional.ofNullable(knownPrefix);
    }

    /** A reload also reads other settings of the gateway. Without one now, they would take effect with some later release. */
    @Override
    public boolean observes(ConfigurationPropertyName key) {
        return ROOT.isAncestorOf(key) && findPrefix().isPresent();
    }

    @Override
    public boolean handles(ConfigurationPropertyName key) {
        return observes(key)
                && (isIn(".routes", key)
                        || isIn(".default-filters", key)
                        || (isIn(CORS, key) && context.containsBean(CORS_LISTENER_BEAN)));
    }

    private boolean isIn(String section, ConfigurationPropertyName key) {
        ConfigurationPropertyName name =
                ConfigurationPropertyName.of(findPrefix().orElseThrow() + section);
        return name.equals(key) || name.isAncestorOf(key);
    }

    private boolean changesRoutes(PropertyChange change) {
        return Stream.of(".routes", ".default-filters")
                .anyMatch(section -> change.hasChanged(findPrefix().orElseThrow() + section));
    }

    @Override
    public boolean validatesDryRuns() {
        return true;
    }

    @Override
    public void validate(PropertyChange change) {
        String prefix = findPrefix().orElseThrow();
        if (change.hasChanged(prefix + CORS) && context.containsBean(CORS_LISTENER_BEAN)) validateCors(change, prefix);
        if (!changesRoutes(change)) return;
        new RouteChecker(findFactories(), RoutePart.listAll(prefix, properties()))
                .check(prefix, bind(change.binder(), BindHandler.DEFAULT), change);
    }

    @Override
    public void forecast(PropertyChange change) {
        String prefix = findPrefix().orElseThrow();
        RouteFactories factories = findFactories();
        IgnoredRouteKeys ignored = new IgnoredRouteKeys(change, factories);
        BinderTrace trace = new BinderTrace(true);
        if (change.hasChanged(prefix + CORS)) forecastCors(change, prefix, trace);
        if (changesRoutes(change)) {
            Object bound = bind(change.binder(), trace);
            RouteChecker checker = new RouteChecker(factories, RoutePart.listAll(prefix, properties()));
            for (RoutePart part : RoutePart.listAll(prefix, bound)) {
                change.stopIfCancelled();
                checker.findSideEffect(part.definition())
                        .ifPresent(reason -> change.reportUnchecked(part.key(), reason));
                ignored.checkArguments(part);
            }
            List<?> routes = (List<?>) LibraryCalls.get(bound, "getRoutes");
            for (int i = 0; i < routes.size(); i++) ignored.checkMetadata(prefix + ".routes[" + i + "]", routes.get(i));
        }
        change.changedKeys().stream().filter(this::handles).forEach(key -> ignored.checkKey(key, trace));
    }

    private Class<?> findCorsType() {
        return ClassUtils.resolveClassName(PACKAGE + "config.GlobalCorsProperties", context.getClassLoader());
    }

    private void validateCors(PropertyChange change, String prefix) {
        List<String> active = listInvalidCorsPaths(context.getBean(findCorsType()));
        for (String path : listInvalidCorsPaths(change.binder().bindOrCreate(prefix + ".globalcors", findCorsType())))
            if (!active.contains(path))
                throw new IllegalArgumentException(
                        "CORS for " + path + ": allow-credentials does not work with the origin *. List the origins");
    }

    private static List<String> listInvalidCorsPaths(Object properties) {
        List<String> paths = new ArrayList<>();
        ((Map<?, ?>) LibraryCalls.get(properties, "getCorsConfigurations")).forEach((path, cors) -> {
            try {
                LibraryCalls.call(cors, "validateAllowCredentials");
            } catch (IllegalArgumentException e) {
                paths.add(path.toString());
            }
        });
        return paths;
    }

    private void forecastCors(PropertyChange change, String prefix, BinderTrace trace) {
        change.binder().bind(prefix + ".globalcors", Bindable.of(findCorsType()), trace);
        if (change.binder()
                .bind(prefix + ".globalcors.add-to-simple-url-handler-mapping", Boolean.class)
                .orElse(false))
            change.requireRestart(prefix + CORS, "requests that match no route keep the settings from startup");
    }

    private RouteFactories findFactories() {
        return new RouteFactories(context, context.getBean(LOCATOR_BEAN));
    }

    private Object bind(Binder binder, BindHandler handler) {
        return binder.bindOrCreate(
                findPrefix().orElseThrow(), Bindable.of(ClassUtils.getUserClass(properties())), handler);
    }

    private Object properties() {
        return context.getBean(findPropertiesBean().orElseThrow());
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        undo.addAfterUndo(this::reload);
        if (changesRoutes(change)) {
            undo.add(() -> setRoutes(Binder.get(context.getEnvironment())));
            setRoutes(change.binder());
        }
        reload();
    }

    private void setRoutes(Binder binder) {
        Object bound = bind(binder, BindHandler.DEFAULT);
        for (String property : List.of("Routes", "DefaultFilters"))
            LibraryCalls.call(properties(), "set" + property, LibraryCalls.get(bound, "get" + property));
    }

    private void reload() {
        CompletableFuture<Optional<Object>> result = new CompletableFuture<>();
        reloadFailure = result;
        weights.beginReload();
        Class<?> event = ClassUtils.resolveClassName(PACKAGE + "event.RefreshRoutesEvent", context.getClassLoader());
        context.publishEvent(BeanUtils.instantiateClass(
                Objects.requireNonNull(ClassUtils.getConstructorIfAvailable(event, Object.class)), this));
        result.completeOnTimeout(
                        Optional.of("no result within " + RELOAD_TIMEOUT.toSeconds() + " s"),
                        RELOAD_TIMEOUT.toSeconds(),
                        TimeUnit.SECONDS)
                .join()
                .ifPresent(failure -> {
                    throw new IllegalStateException("the gateway did not load the routes: " + failure);
                });
        weights.finishReload();
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        weights.observe(event);
        if (event.getClass().getName().equals(PACKAGE + "event.RefreshRoutesResultEvent"))
            reloadFailure.complete(Optional.ofNullable(LibraryCalls.call(event, "getThrowable")));
    }

    @Override
    public Map<String, String> currentValues() {
        String prefix = findPrefix().orElse(null);
        if (prefix == null) return Map.of();
        Object routes = LibraryCalls.get(context.getBean("cachedCompositeRouteLocator"), "getRoutes");
        List<Object> ids = new CopyOnWriteArrayList<>();
        // The routes are cached, so they arrive at once. Blocking is forbidden on a reactive thread.
        LibraryCalls.call(routes, "subscribe", (Consumer<Object>) route -> ids.add(LibraryCalls.get(route, "getId")));
        return Map.of(prefix + ".routes", StringUtils.collectionToCommaDelimitedString(ids));
    }
}
