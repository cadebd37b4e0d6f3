package dev.attune.http;

import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.ByteSourceJsonBootstrapper;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.sym.ByteQuadsCanonicalizer;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Jackson factory for byte arrays that retains no field names. A default factory retains thousands of the names that its parsers have
 * read. Thread-safe.
 */
public final class BodyJsonFactory extends JsonFactory {
    private static final long serialVersionUID = 1L;

    public BodyJsonFactory(StreamReadConstraints limits) {
        super(builderWithJackson2Defaults()
                // The pool of Jackson 2 has buffers for each thread, and each request has a new one.
                .recyclerPool(JsonRecyclerPools.sharedStripedArrayPool())
                .streamReadConstraints(limits)
                .disable(Feature.CANONICALIZE_PROPERTY_NAMES)
                .disable(Feature.INTERN_PROPERTY_NAMES));
    }

    /** Returns the builder of a mapper with this factory. Stored bytes and the API depend on the defaults of Jackson 2. */
    public static JsonMapper.Builder mapper(StreamReadConstraints limits) {
        return JsonMapper.builder(new BodyJsonFactory(limits)).configureForJackson2();
    }

    /** Gives each parser its own table of names. Without a table, Jackson would use a decoder that accepts invalid UTF-8. */
    @Override
    protected JsonParser _createParser(
            ObjectReadContext reader, IOContext context, byte[] data, int offset, int length) {
        _streamReadConstraints.validateDocumentLength(length);
        return new ByteSourceJsonBootstrapper(context, data, offset, length)
                .constructParser(
                        reader,
                        reader.getStreamReadFeatures(_streamReadFeatures),
                        reader.getFormatReadFeatures(_formatReadFeatures),
                        ByteQuadsCanonicalizer.createRoot(),
                        _rootCharSymbols,
                        _factoryFeatures | Feature.CANONICALIZE_PROPERTY_NAMES.getMask());
    }
}
