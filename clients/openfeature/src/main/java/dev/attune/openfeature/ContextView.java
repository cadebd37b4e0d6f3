package dev.attune.openfeature;

import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An evaluation context as a JSON object. It converts only the attributes that a rule reads. */
final class ContextView extends AbstractMap<String, @Nullable Object> {
    private final Structure attributes;

    ContextView(Structure attributes) {
        this.attributes = attributes;
    }

    @Override
    public @Nullable Object get(@Nullable Object name) {
        if (EvaluationContext.TARGETING_KEY.equals(name) && attributes instanceof EvaluationContext context)
            return context.getTargetingKey();
        return convert(attributes.getValue((String) name));
    }

    @Override
    public boolean containsKey(@Nullable Object name) {
        return attributes.getValue((String) name) != null;
    }

    @Override
    public Set<Map.Entry<String, @Nullable Object>> entrySet() {
        Map<String, @Nullable Object> all = new HashMap<>();
        for (String name : attributes.keySet()) all.put(name, get(name));
        return all.entrySet();
    }

    private static @Nullable Object convert(@Nullable Value value) {
        Object inner = value == null ? null : value.asObject();
        if (inner == null || inner instanceof String) return inner;
        if (inner instanceof Instant time) return time.toString();
        if (inner instanceof Structure structure) return new ContextView(structure);
        return inner instanceof List<?> elements
                ? elements.stream().map(each -> convert((Value) each)).toList()
                : inner;
    }
}
