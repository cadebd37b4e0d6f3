package dev.attune.spring.live;

import dev.attune.spring.source.PropertyView;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Recognizes changes to the exposed actuator endpoints that cannot prevent a start. */
final class EndpointExposure {
    private static final ConfigurationPropertyName INCLUDE =
            ConfigurationPropertyName.of("management.endpoints.web.exposure.include");
    // These endpoints need no further settings.
    private static final Pattern STANDARD = Pattern.compile(
            "attune|beans|caches|conditions|configprops|env|health|info|loggers|mappings|metrics|prometheus|scheduledtasks|threaddump");

    private EndpointExposure() {}

    /** Hiding an endpoint removes its bean, which another bean may require. Exposing an endpoint can turn on beans of the application. */
    static boolean addsOnlyStandardEndpoints(SimulationScope scope, ConfigurationPropertyName key) {
        if (!INCLUDE.equals(key) && !INCLUDE.isParentOf(key)) return false;
        Set<String> before = scope.diff.readOldValues(() -> bind(scope.diff.oldValues()));
        Set<String> after = bind(scope.diff.newValues());
        return after.containsAll(before)
                && after.stream()
                        .allMatch(id ->
                                before.contains(id) || STANDARD.matcher(id).matches())
                && ConditionEvaluationReport.get(scope.factory).getConditionAndOutcomesBySource().entrySet().stream()
                        .filter(each -> !each.getKey().startsWith("org.springframework.")
                                && !each.getKey().startsWith("dev.attune.spring.autoconfigure."))
                        .flatMap(each -> ConditionalSource.stream(each.getValue()))
                        .noneMatch(each ->
                                String.valueOf(each.getOutcome().getMessage()).matches("(?s).*(Endpoint|exposure).*"));
    }

    private static Set<String> bind(PropertyView values) {
        Set<String> ids =
                values.binder().bind(INCLUDE, Bindable.setOf(String.class)).orElseGet(Set::of);
        return ids.isEmpty() ? Set.of("health") : ids;
    }
}
