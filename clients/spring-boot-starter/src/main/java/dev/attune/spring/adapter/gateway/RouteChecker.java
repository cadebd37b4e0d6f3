package dev.attune.spring.adapter.gateway;

import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.gateway.RoutePart.Definition;
import dev.attune.spring.adapter.support.LibraryCalls;
import dev.attune.spring.bind.BindFailureFormatter;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.validation.Errors;
import org.springframework.validation.FieldError;
import org.springframework.validation.Validator;

/** Checks route definitions with the gateway's own factories, without building routes or publishing events. */
final class RouteChecker {
    // Creating one of these filters only parses its arguments. Others create a circuit breaker, a cache or a client.
    private static final Pattern PURE_FILTERS = Pattern.compile(
            "(Add|Set|Remove|Rewrite|Map|Dedupe).*|PrefixPath|StripPrefix|RedirectTo|Retry|RequestSize");
    private static final Pattern BEAN_REFERENCE = Pattern.compile("#\\{ *@\\w+ *}");
    private static final Pattern IP_RANGES = Pattern.compile("[\\d./, ]*|[\\p{XDigit}]*:[\\p{XDigit}:./]*");

    private final RouteFactories factories;
    private final Object binding;
    private final Set<Definition> active = new HashSet<>();
    private final Set<Map.Entry<String, String>> activeArguments = new HashSet<>();

    /** @param activeParts the predicates and filters in use, which need no check */
    RouteChecker(RouteFactories factories, List<RoutePart> activeParts) {
        this.factories = factories;
        this.binding = factories.createSilentBinding();
        activeParts.forEach(part -> active.add(part.definition()));
        active.forEach(definition -> activeArguments.addAll(definition.args().entrySet()));
    }

    /** Throws an exception that names the route if a definition in {@code GatewayProperties} is invalid. */
    void check(String prefix, Object properties, PropertyChange change) {
        for (Object route : (List<?>) LibraryCalls.get(properties, "getRoutes")) {
            change.stopIfCancelled();
            checkRoute(route);
        }
        for (RoutePart part : RoutePart.listAll(prefix, properties)) {
            change.stopIfCancelled();
            if (!active.contains(part.definition())
                    && (!change.isDryRun() || findSideEffect(part.definition()).isEmpty()))
                checkPart(part.owner(), part.definition());
        }
    }

    private void checkRoute(Object route) {
        String name = "route " + LibraryCalls.call(route, "getId");
        if (!(LibraryCalls.call(route, "getUri") instanceof URI uri)
                || uri.getScheme() == null
                || uri.getScheme().equals("localhost"))
            throw new IllegalArgumentException(
                    name + ": uri is missing or has no scheme (expected: for example http://host or lb://service)");
        if (!(LibraryCalls.readField(binding, "validator") instanceof Supplier<?> supplier)
                || !(supplier.get() instanceof Validator validator)) return;
        Errors errors = new BeanPropertyBindingResult(route, "route");
        validator.validate(route, errors);
        FieldError first = errors.getFieldError();
        if (first != null)
            throw new IllegalArgumentException(name + ": " + first.getField() + " " + first.getDefaultMessage());
    }

    /** Returns why a dry run must not check a predicate or filter. */
    Optional<String> findSideEffect(Definition definition) {
        Object factory = factories.find(definition);
        if (factory == null || active.contains(definition)) return Optional.empty();
        if (!RouteFactories.isBuiltIn(factory))
            return Optional.of("a dry run does not call the application's own " + definition.name());
        for (Map.Entry<String, String> argument : definition.args().entrySet()) {
            String value = String.valueOf(argument.getValue());
            // Most rate limits name their key resolver, and looking that bean up again runs no new code.
            if (value.contains("#{")
                    && !(BEAN_REFERENCE.matcher(value).matches() && activeArguments.contains(argument)))
                return Optional.of("a dry run evaluates no expression");
            if (definition.name().endsWith("RemoteAddr")
                    && !IP_RANGES.matcher(value).matches()) return Optional.of("a dry run resolves no host name");
        }
        return Optional.empty();
    }

    private void checkPart(String owner, Definition definition) {
        String name = definition.name();
        Object factory = factories.find(definition);
        if (factory == null)
            throw new IllegalArgumentException(
                    owner + ": unknown " + (definition.isPredicate() ? "predicate " : "filter ") + name);
        try {
            Object builder = LibraryCalls.get(binding, "with", factory);
            LibraryCalls.call(builder, "name", name);
            LibraryCalls.call(builder, "properties", definition.args());
            Object config = LibraryCalls.call(builder, "bind");
            if (definition.isPredicate()) LibraryCalls.call(factory, "applyAsync", config);
            else if (RouteFactories.isBuiltIn(factory)
                    && PURE_FILTERS.matcher(name).matches()) LibraryCalls.call(factory, "apply", config);
            if (config != null && name.equals("RewritePath") && RouteFactories.isBuiltIn(factory))
                checkReplacement(config);
            factories.findRateLimiters(definition).forEach((prefix, limiter) -> {
                Object limits = LibraryCalls.get(binding, "with", LibraryCalls.get(limiter, "newConfig"));
                LibraryCalls.call(limits, "name", prefix);
                LibraryCalls.call(
                        limits, "normalizedProperties", LibraryCalls.readField(builder, "normalizedProperties"));
                LibraryCalls.call(limits, "bind");
            });
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(owner + ", " + name + ": " + BindFailureFormatter.describe(e));
        }
    }

    /** Throws if the replacement names a group that the pattern lacks. The empty alternative matches without running the pattern. */
    private static void checkReplacement(Object config) {
        Matcher matcher =
                Pattern.compile("|" + LibraryCalls.get(config, "getRegexp")).matcher("");
        String replacement =
                LibraryCalls.get(config, "getReplacement").toString().replace("$\\", "$");
        if (matcher.find()) matcher.appendReplacement(new StringBuilder(), replacement);
    }
}
