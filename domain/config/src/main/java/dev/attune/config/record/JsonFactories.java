package dev.attune.config.record;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;

/** Creates Jackson factories that retain no field names. A default factory retains thousands of the names that its parsers have read. */
public final class JsonFactories {
    private JsonFactories() {}

    /** Returns the builder of a factory for decoded text. Do not pass bytes to that factory, because it would accept invalid UTF-8. */
    public static JsonFactoryBuilder builder() {
        return new JsonFactoryBuilder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES);
    }
}
