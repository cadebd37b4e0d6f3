package dev.attune.cli.output;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets a test write only the fields of a response that it is about. */
public final class SparseJson extends JacksonAnnotationIntrospector {
    private static final Set<Class<?>> TYPES = Set.of(String.class, List.class, Map.class);
    private static final ObjectMapper MAPPER = new ObjectMapper()
            .setAnnotationIntrospector(new SparseJson())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** Returns the record, in which a required string, list or map is empty if it is absent. */
    public static <T extends Record> T read(JsonNode json, Class<T> type) {
        return MAPPER.convertValue(json, type);
    }

    @Override
    public JsonSetter.Value findSetterInfo(Annotated member) {
        return member instanceof AnnotatedParameter parameter && isRequired(parameter)
                ? JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)
                : super.findSetterInfo(member);
    }

    private static boolean isRequired(AnnotatedParameter parameter) {
        Class<?> owner = parameter.getDeclaringClass();
        return owner.isRecord()
                && TYPES.contains(parameter.getRawType())
                && !owner.getRecordComponents()[parameter.getIndex()]
                        .getAnnotatedType()
                        .isAnnotationPresent(Nullable.class);
    }
}
