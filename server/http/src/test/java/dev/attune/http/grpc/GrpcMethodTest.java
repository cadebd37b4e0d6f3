package dev.attune.http.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.SourceCodeInfo.Location;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.Value;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GrpcMethodTest {
    @Test
    void unknownFields_areDiscardedAtEveryLevel() {
        byte[] unknownInsideAndOutside = {10, 2, 120, 1, 120, 1};

        assertThat(GrpcMethod.parse(ListValue.parser(), unknownInsideAndOutside).toByteArray())
                .containsExactly(10, 0);
    }

    @Test
    void streamMessageWithManyElements_isRefused() {
        Message nested = Value.newBuilder()
                .setListValue(
                        ListValue.newBuilder().addAllValues(Collections.nCopies(1_000, Value.getDefaultInstance())))
                .build();
        Message packed =
                Location.newBuilder().addAllPath(Collections.nCopies(1_000, 1)).build();

        for (Message each : List.of(nested, packed))
            assertThatThrownBy(() -> GrpcMethod.parse(each.getParserForType(), each.toByteArray()))
                    .hasMessageContaining("more than 1000");
    }
}
