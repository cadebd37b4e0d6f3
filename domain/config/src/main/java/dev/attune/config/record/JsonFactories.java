package dev.attune.config.record;

import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.databind.json.JsonMapper;

/** Creates Jackson factories that retain no field names. A default factory retains thousands of the names that its parsers have read. */
public final class JsonFactories {
    private JsonFactories() {}

    /** Returns the builder of a factory for decoded text. Do not pass bytes to that factory, because it would accept invalid UTF-8. */
    public static JsonFactoryBuilder builder() {
        // The pool of Jackson 2 has buffers for each thread, which every virtual thread would allocate anew.
        return JsonFactory.builderWithJackson2Defaults()
                .recyclerPool(JsonRecyclerPools.sharedStripedArrayPool())
                .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES);
    }

    /** Returns the builder of a mapper for decoded text. Stored bytes and users' files depend on the defaults of Jackson 2. */
    public static JsonMapper.Builder mapper() {
        return JsonMapper.builder(builder().build()).configureForJackson2();
    }
}
