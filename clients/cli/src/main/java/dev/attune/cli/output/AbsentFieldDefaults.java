package dev.attune.cli.output;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a required string, list or map as empty if it is absent, because an older server does not send newer fields. */
final class AbsentFieldDefaults extends JacksonAnnotationIntrospector {
    private static final Set<Class<?>> TYPES = Set.of(String.class, List.class, Map.class);

    @Override
    public JsonSetter.Value findSetterInfo(Annotated member) {
        if (member instanceof AnnotatedParameter parameter
                && parameter.getDeclaringClass().isRecord()
                && TYPES.contains(parameter.getRawType())) {
            RecordComponent component = parameter.getDeclaringClass().getRecordComponents()[parameter.getIndex()];
            if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class))
                return JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);
        }
        return super.findSetterInfo(member);
    }
}
