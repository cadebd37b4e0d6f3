package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonFailureTest {
    record Sample(String name, int count) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"name":"a"}              | count is missing
            {"name":"a","count":null} | count is missing
            {"count":1,"nam":"a"}     | an unknown property nam
            {"count":1} {}            | malformed
            {"count":                 | malformed
            """)
    void invalidBody_isAnInvalidArgument(String body, String message) {
        assertThatThrownBy(() -> Json.read(Bytes.utf8(body), Sample.class))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT));
    }

    record Lists(List<Sample> samples, List<String> tags, Map<String, Object> free) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"samples":[null]}  | samples[0] is missing (expected: an object)
            {"tags":["a",null]} | tags[1] is missing (expected: a string)
            """)
    void nullInAListOfARequest_isAnInvalidArgument(String body, String message) {
        assertThatThrownBy(() -> Json.readRequest(Bytes.utf8(body), Lists.class))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT));
    }

    @Test
    void nullInStoredDataOrInAFreeValue_isRead() {
        assertThat(Json.read(Bytes.utf8("{\"tags\":[null]}"), Lists.class).tags())
                .containsOnlyNulls();
        Lists request = Json.readRequest(Bytes.utf8("{\"tags\":null,\"free\":{\"a\":null,\"b\":[null]}}"), Lists.class);
        assertThat(request.free()).containsEntry("a", null).containsEntry("b", Collections.singletonList(null));
    }

    @Test
    void absentNumber_isZeroIfReadLeniently() {
        assertThat(Json.readLeniently(Json.object().put("name", "a"), Sample.class))
                .isEqualTo(new Sample("a", 0));
    }

    @Test
    void failureOfTheStream_reachesTheCallerUnchanged() {
        var failure = new IOException("the client has gone");
        var broken = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw failure;
            }
        };

        assertThatThrownBy(() -> Json.write(List.of(new Sample("a", 1)), broken))
                .isSameAs(failure);
    }
}
