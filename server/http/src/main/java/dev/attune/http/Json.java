package dev.attune.http;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.attune.api.problem.FieldErrors;
import dev.attune.http.memory.HeapSizes;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.MutableCoercionConfig;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.type.LogicalType;

/**
 * Reads and writes JSON within limits: depth 64, strings up to the largest body, numbers of 100 digits. Duplicate keys,
 * unknown properties and trailing tokens are refused. Thread-safe.
 */
public final class Json {
    private static final int TOKENS_MAX = 200_000;
    private static final int DEPTH_MAX = 64;
    private static final int DIGITS_MAX = 100;
    private static final int NAME_LENGTH_MAX = 4096;
    private static final long NODE_BYTES = 100;

    private static final JsonMapper MAPPER = BodyJsonFactory.mapper(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxStringLength(Route.BODY_BYTES_CAP * 2)
                    .maxNumberLength(DIGITS_MAX)
                    .maxNameLength(NAME_LENGTH_MAX)
                    .maxTokenCount(TOKENS_MAX)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .addModule(new SimpleModule().setDeserializerModifier(new PrimitiveModifier()))
            // Passes on the failures of TwoPassOutput.
            .disable(SerializationFeature.WRAP_EXCEPTIONS)
            .build();

    private static final JsonMapper REQUESTS = MAPPER.rebuild()
            .withConfigOverride(List.class, list -> list.setNullHandling(JsonSetter.Value.forContentNulls(Nulls.FAIL)))
            .build();

    private static final JsonMapper EXACT_TYPES = BodyJsonFactory.mapper(StreamReadConstraints.defaults())
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .withCoercionConfig(LogicalType.Textual, refuse(CoercionInputShape.Float, CoercionInputShape.Boolean))
            .withCoercionConfig(
                    LogicalType.Boolean,
                    refuse(CoercionInputShape.String, CoercionInputShape.EmptyString, CoercionInputShape.Integer))
            .withCoercionConfig(LogicalType.Integer, refuse(CoercionInputShape.EmptyString))
            .build();

    private Json() {}

    private static Consumer<MutableCoercionConfig> refuse(CoercionInputShape... shapes) {
        return config -> List.of(shapes).forEach(shape -> config.setCoercion(shape, CoercionAction.Fail));
    }

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Returns the value as compact UTF-8, or fails with {@code TOO_LARGE} above a quarter of the heap. */
    public static Bytes write(Object value) {
        TwoPassOutput out = new TwoPassOutput();
        MAPPER.writeValue(out, value);
        if (out.rewindIfIncomplete()) MAPPER.writeValue(out, value);
        return Bytes.wrap(out.toArray());
    }

    /** Writes the value as compact UTF-8, and leaves the stream open. */
    public static void write(Object value, OutputStream out) throws IOException {
        try {
            MAPPER.writer().without(StreamWriteFeature.AUTO_CLOSE_TARGET).writeValue(out, value);
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    /** Reads a record or other value class; fails with {@code INVALID_ARGUMENT}. */
    public static <T> T read(Bytes json, Class<T> type) {
        return read(MAPPER, json, type);
    }

    /** Works like {@link #read}, and also refuses null as an element of a list. */
    static <T> T readRequest(Bytes json, Class<T> type) {
        return read(REQUESTS, json, type);
    }

    private static <T> T read(JsonMapper mapper, Bytes json, Class<T> type) {
        try {
            T value = mapper.readValue(json.unsafeArray(), type);
            if (value == null) throw malformed("JSON: null (expected: a value)", null);
            return value;
        } catch (JacksonException e) {
            throw malformed(e);
        }
    }

    /** Reads a record that another version of Attune may have written: unknown and missing fields are accepted. */
    public static <T extends Record> T readLeniently(JsonNode json, Class<T> type) {
        if (json.isNull()) throw malformed("JSON: null (expected: a value)", null);
        try {
            return MAPPER.reader()
                    .withoutFeatures(
                            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                            DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .treeToValue(json, type);
        } catch (JacksonException e) {
            throw malformed(e);
        }
    }

    /** Reads a record without coercion, except between strings and whole numbers. */
    public static <T extends Record> T readExactly(JsonNode json, Class<T> type) {
        try {
            return EXACT_TYPES.treeToValue(json, type);
        } catch (JacksonException e) {
            throw malformed(e);
        }
    }

    /** Reads a tree; fails with {@code INVALID_ARGUMENT}. */
    public static JsonNode tree(Bytes json) {
        return read(json, JsonNode.class);
    }

    /** Estimates the nodes that {@link #tree} allocates, without their characters. Invalid JSON counts up to its first error. */
    public static long estimateTreeBytes(Bytes json) {
        long bytes = 0;
        try (JsonParser parser = MAPPER.createParser(json.unsafeArray())) {
            while (parser.nextToken() != null) bytes += HeapSizes.estimate(parser.currentToken());
            return bytes;
        } catch (JacksonException e) {
            return bytes;
        }
    }

    /** Estimates the tree of a body that may be JSON from its brackets and commas, which is much faster than parsing it. */
    static long estimateUnparsed(Bytes body) {
        int nodes = 0;
        for (byte each : body.unsafeArray()) if (each == ',' || each == '{' || each == '[') nodes++;
        return NODE_BYTES * Math.min(nodes, TOKENS_MAX);
    }

    /** Returns the value as compact UTF-8, in slices that are encoded on demand. */
    static JsonSlices writeInSlices(Object value) {
        return new JsonSlices(MAPPER, value);
    }

    /** Returns the size of a value as JSON, without holding the JSON in memory. */
    public static long measure(Object value) {
        long bytes = 0;
        for (JsonSlices slices = writeInSlices(value); slices.hasNext(); )
            bytes += slices.next().length();
        return bytes;
    }

    private static AttuneException malformed(JacksonException e) {
        // The parser's own message quotes the input; only the position is reported.
        var at = e.getLocation();
        String place =
                at == null || at.getLineNr() < 1 ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
        return malformed("JSON: " + describe(e) + place, e);
    }

    private static String describe(JacksonException failure) {
        if (failure instanceof StreamConstraintsException || failure.getCause() instanceof StreamConstraintsException)
            return "above a limit (expected: at most " + TOKENS_MAX + " tokens, " + DEPTH_MAX + " levels, " + DIGITS_MAX
                    + " digits in a number and " + NAME_LENGTH_MAX + " characters in a name)";
        if (!(failure instanceof MismatchedInputException mismatch)
                || mismatch.getPath().isEmpty()) return "malformed, out of bounds or of the wrong type";
        String path = "";
        for (var step : mismatch.getPath())
            path = FieldErrors.extendPath(path, step.getPropertyName(), step.getIndex());
        Class<?> type = Objects.requireNonNullElse(mismatch.getTargetType(), Object.class);
        // Jackson has no exception type for an absent number or boolean.
        if (mismatch instanceof InvalidNullException
                || String.valueOf(mismatch.getOriginalMessage()).startsWith("Cannot map `null`"))
            return FieldErrors.describeMissing(path, type);
        return mismatch instanceof UnrecognizedPropertyException unknown
                ? FieldErrors.describeUnknown(
                        path, Objects.requireNonNullElse(unknown.getKnownPropertyIds(), List.of()))
                : FieldErrors.describeWrongType(path, type);
    }

    private static AttuneException malformed(String message, @org.jspecify.annotations.Nullable Throwable cause) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message, cause);
    }

    private static final class PrimitiveModifier extends ValueDeserializerModifier {
        @Override
        public ValueDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> target) {
            return bean.getBeanClass().isPrimitive() ? new AbsentAsNull(target) : target;
        }
    }

    /** Makes {@code FAIL_ON_NULL_FOR_PRIMITIVES} refuse an absent number or boolean too. */
    private static final class AbsentAsNull extends DelegatingDeserializer {
        AbsentAsNull(ValueDeserializer<?> target) {
            super(target);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> target) {
            return new AbsentAsNull(target);
        }

        @Override
        public Object getAbsentValue(DeserializationContext context) {
            return getNullValue(context);
        }
    }
}
