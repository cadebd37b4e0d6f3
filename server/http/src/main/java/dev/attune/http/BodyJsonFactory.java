package dev.attune.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.ByteSourceJsonBootstrapper;
import com.fasterxml.jackson.core.sym.ByteQuadsCanonicalizer;
import java.io.IOException;

/**
 * A Jackson factory for byte arrays that retains no field names. A default factory retains thousands of the names that its parsers have
 * read. Thread-safe.
 */
public final class BodyJsonFactory extends JsonFactory {
    private static final long serialVersionUID = 1L;

    public BodyJsonFactory(StreamReadConstraints limits) {
        super(new JsonFactoryBuilder()
                .streamReadConstraints(limits)
                .disable(Feature.CANONICALIZE_FIELD_NAMES)
                .disable(Feature.INTERN_FIELD_NAMES));
    }

    /** Gives each parser its own table of names. Without a table, Jackson would use a decoder that accepts invalid UTF-8. */
    @Override
    protected JsonParser _createParser(byte[] data, int offset, int length, IOContext context) throws IOException {
        _streamReadConstraints.validateDocumentLength(length);
        return new ByteSourceJsonBootstrapper(context, data, offset, length)
                .constructParser(
                        _parserFeatures,
                        _objectCodec,
                        ByteQuadsCanonicalizer.createRoot(),
                        _rootCharSymbols,
                        _factoryFeatures | Feature.CANONICALIZE_FIELD_NAMES.getMask());
    }
}
