package dev.attune.services.files.policies;

import dev.attune.health.guards.GuardSpec;
import dev.attune.health.verdict.Guard;
import dev.attune.http.Json;
import dev.attune.signals.series.Selector;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serializes the guards of a policy to the text that a rollout stores. The text is JSON, which is also valid YAML. */
public final class GuardTexts {
    private GuardTexts() {}

    /** Returns the text; empty if there are no guards. */
    public static String of(List<GuardSpec> guards) {
        if (guards.isEmpty()) return "";
        ObjectNode holder = Json.object();
        ArrayNode array = holder.putArray("guards");
        for (GuardSpec each : guards) {
            Guard guard = each.guard();
            ObjectNode json = array.addObject()
                    .put("name", guard.name())
                    .put("worse", guard.worse().name().toLowerCase(Locale.ROOT))
                    .put("scale", guard.scale().name().toLowerCase(Locale.ROOT))
                    .put("margin", guard.margin())
                    .put("critical", guard.critical());
            if (!Double.isNaN(guard.limit())) json.put("limit", guard.limit());
            if (each instanceof GuardSpec.Level level) {
                json.put("expr", level.expression().text());
            } else if (each instanceof GuardSpec.Events events) {
                ArrayNode counts = json.putArray("counts").add(events.events().toString());
                Selector exposure = events.exposure();
                if (exposure != null) counts.add(exposure.toString());
                if (events.absentIsZero()) json.put("absentIsZero", true);
            } else if (each instanceof GuardSpec.Http http) {
                json.put("http", http.aspect().name().toLowerCase(Locale.ROOT));
            } else if (each instanceof GuardSpec.PromQl promQl) {
                json.put("promql", promQl.query().text());
                if (promQl.failureLimit() > 0) json.put("failureLimit", promQl.failureLimit());
            } else if (each instanceof GuardSpec.Alert alert) {
                json.put("alert", alert.name());
            } else {
                json.put("newErrorTemplate", true);
            }
        }
        return Json.write(holder).toUtf8();
    }
}
