package dev.attune.config.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.attune.model.Bytes;
import dev.attune.model.wire.MalformedException;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Encodes and decodes Java records as JSON for storage. Properties are sorted, so equal records have equal bytes.
 * Unknown properties, which a newer version may have written, are ignored.
 */
public final class Records {
    private static final JsonMapper MAPPER = JsonMapper.builder(
                    JsonFactories.builder().build())
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private Records() {}

    /** Returns the stored form. */
    public static Bytes write(Object record) {
        try {
            return Bytes.wrap(MAPPER.writeValueAsBytes(record));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("not writable: " + record.getClass().getName(), e);
        }
    }

    /** Returns the stored form, or nothing as soon as it exceeds a size. */
    public static Optional<Bytes> write(Object record, int bytesMax) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try {
            MAPPER.writeValue(
                    new FilterOutputStream(written) {
                        @Override
                        public void write(byte[] bytes, int offset, int length) throws IOException {
                            written.write(bytes, offset, length);
                            if (written.size() > bytesMax) throw new IOException("too large");
                        }
                    },
                    record);
            return Optional.of(Bytes.wrap(written.toByteArray()));
        } catch (IOException e) {
            if (written.size() > bytesMax) return Optional.empty();
            throw new IllegalStateException("not writable: " + record.getClass().getName(), e);
        }
    }

    /**
     * Reads what {@link #write} wrote.
     *
     * @throws MalformedException if the bytes are not a record of this type
     */
    public static <T> T read(Bytes stored, Class<T> type) {
        try {
            String json = stored.toUtf8();
            // Invalid UTF-8 becomes the replacement character, which valid input may also have.
            if (json.indexOf('\ufffd') >= 0)
                StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(stored.unsafeArray()));
            return MAPPER.readValue(json, type);
        } catch (IOException e) {
            throw new MalformedException("record: not a " + type.getSimpleName(), e);
        }
    }
}
