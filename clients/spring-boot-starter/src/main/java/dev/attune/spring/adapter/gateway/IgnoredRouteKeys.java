package dev.attune.spring.adapter.gateway;

import dev.attune.model.config.NearestKey;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.support.LibraryCalls;
import dev.attune.spring.source.PropertyDiff;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** Reports the keys of a change that the gateway would ignore without an error. */
final class IgnoredRouteKeys {
    private static final String RESPONSE_TIMEOUT = "response-timeout";
    private static final List<String> TIMEOUTS = List.of(RESPONSE_TIMEOUT, "connect-timeout");

    private final PropertyChange change;
    private final RouteFactories factories;

    IgnoredRouteKeys(PropertyChange change, RouteFactories factories) {
        this.change = change;
        this.factories = factories;
    }

    /** Reports a key that is set, but that binding the gateway's properties has not looked up. */
    void checkKey(ConfigurationPropertyName key, BinderTrace trace) {
        if (!trace.includes(key)
                && change.binder().bind(key, Bindable.of(String.class)).isBound())
            change.reportUnread(key.toString(), trace.suggest(key));
    }

    /** Reports the named arguments that neither the factory nor a rate limiter binds. */
    void checkArguments(RoutePart part) {
        Object factory = factories.find(part.definition());
        // The other types gather all arguments in a list, whatever their names are.
        if (factory == null
                || !change.hasChanged(part.key() + ".args")
                || !LibraryCalls.get(factory, "shortcutType").toString().equals("DEFAULT")) return;
        Map<String, Object> readers = new HashMap<>(factories.findRateLimiters(part.definition()));
        readers.put(LibraryCalls.get(factory, "shortcutFieldPrefix").toString(), factory);
        Binder binder =
                new Binder(new MapConfigurationPropertySource(part.definition().args()));
        BinderTrace trace = new BinderTrace(false);
        readers.forEach((prefix, reader) -> binder.bind(
                PropertyDiff.nameOf(prefix),
                Bindable.of((Class<?>) LibraryCalls.get(reader, "getConfigClass")),
                trace));
        for (String argument : part.definition().args().keySet()) {
            ConfigurationPropertyName name = PropertyDiff.nameOf(argument);
            if (!argument.startsWith("_genkey_") && !name.isEmpty() && !trace.includes(name))
                change.reportUnread(part.key() + ".args." + argument, trace.suggest(name));
        }
    }

    /** Reports the mistakes in a route's timeouts. Its other metadata belongs to the application. */
    void checkMetadata(String routeKey, Object route) {
        ((Map<?, ?>) LibraryCalls.get(route, "getMetadata")).forEach((name, value) -> {
            String hint =
                    name.equals(RESPONSE_TIMEOUT) && !String.valueOf(value).matches("[-+]?[\\d.]+")
                            ? "the gateway expects a number of milliseconds"
                            : NearestKey.suggest(name.toString(), TIMEOUTS);
            if (!hint.isEmpty()) change.reportUnread(routeKey + ".metadata." + name, hint);
        });
    }
}
