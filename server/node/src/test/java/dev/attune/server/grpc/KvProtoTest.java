package dev.attune.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import dev.attune.v1.KvProto;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the calls and fields of {@code kv.proto}, from which users generate their clients. */
class KvProtoTest {
    @Test
    void everyCallAndField_isAsRecorded() throws IOException {
        FileDescriptorProto file = KvProto.getDescriptor().toProto();
        List<String> today = new ArrayList<>();
        for (ServiceDescriptorProto service : file.getServiceList())
            for (MethodDescriptorProto each : service.getMethodList())
                today.add(String.join(
                        " ",
                        service.getName() + "/" + each.getName(),
                        (each.getClientStreaming() ? "stream" : "") + each.getInputType(),
                        (each.getServerStreaming() ? "stream" : "") + each.getOutputType()));
        file.getEnumTypeList().forEach(each -> addNumbers(each, today));
        for (DescriptorProto message : file.getMessageTypeList()) addFields(message.getName(), message, today);

        assertThat(today).containsExactlyInAnyOrderElementsOf(readRecorded());
    }

    private static void addFields(String name, DescriptorProto message, List<String> lines) {
        for (FieldDescriptorProto each : message.getFieldList())
            lines.add(String.join(
                    " ",
                    name + "." + each.getName(),
                    String.valueOf(each.getNumber()),
                    each.getLabel().name(),
                    each.getType().name() + each.getTypeName()));
        message.getEnumTypeList().forEach(each -> addNumbers(each, lines));
        for (DescriptorProto each : message.getNestedTypeList()) addFields(name + "." + each.getName(), each, lines);
    }

    private static void addNumbers(EnumDescriptorProto type, List<String> lines) {
        type.getValueList().forEach(each -> lines.add(type.getName() + "." + each.getName() + " " + each.getNumber()));
    }

    private static List<String> readRecorded() throws IOException {
        try (InputStream in = KvProtoTest.class.getResourceAsStream("kv-proto.txt")) {
            assertThat(in).isNotNull();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }
}
