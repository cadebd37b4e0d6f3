package dev.attune.autopilot.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.model.signal.LogLine;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OtlpLogsTest {
    private static final Principal ORDERS = new Principal(
            "orders",
            Optional.of(Role.SCOPED),
            "",
            0,
            new FilePermissions(List.of(new Grant("prod", "orders", "*", EnumSet.of(Verb.REPORT)))),
            List.of(),
            0);

    private static LogLine line(String record) {
        String json = "{\"resourceLogs\":[{\"resource\":{\"attributes\":["
                + "{\"key\":\"service.name\",\"value\":{\"stringValue\":\"orders\"}}]},"
                + "\"scopeLogs\":[{\"logRecords\":[" + record + "]}]}]}";
        ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
        OtlpJson.read(json.getBytes(StandardCharsets.UTF_8), request);
        ParsedExport received = OtlpLogs.read(request.build(), new OtlpResourceMapper(ORDERS, "prod"));
        assertThat(received.reasons()).isEmpty();
        return received.batches.get(0).lines().get(0);
    }

    @Test
    void stringOverTheLimit_isRefusedWithThatLimit() {
        assertThatThrownBy(() -> line("{\"body\":{\"stringValue\":\"" + "x".repeat(1_100_000) + "\"}}"))
                .hasMessageEndingWith("exceeds the maximum allowed (1048576)");
    }

    @Test
    void textBody_isTheLineWithItsStackTrace() {
        LogLine line = line("{\"severityNumber\":17,\"body\":{\"stringValue\":\"disk full\"},\"attributes\":"
                + "[{\"key\":\"exception.stacktrace\",\"value\":{\"stringValue\":\"at A\"}}]}");
        assertThat(line.level()).isEqualTo("ERROR");
        assertThat(line.text()).isEqualTo("disk full\nat A");
    }

    @Test
    void structuredBody_isToldByItsMessageOrAllOfIt() {
        String message = "{\"key\":\"message\",\"value\":{\"stringValue\":\"disk full\"}}";
        String other = "{\"key\":\"disk\",\"value\":{\"intValue\":\"7\"}}";
        assertThat(line("{\"body\":{\"kvlistValue\":{\"values\":[" + other + "," + message + "]}}}")
                        .text())
                .isEqualTo("disk full");
        assertThat(line("{\"body\":{\"kvlistValue\":{\"values\":[" + other + "]}}}")
                        .text())
                .isEqualTo("disk=7");
        assertThat(line("{\"body\":{\"arrayValue\":{\"values\":[{\"stringValue\":\"a\"},{\"boolValue\":true}]}}}")
                        .text())
                .isEqualTo("[\"a\",true]");
        assertThat(line("{\"body\":{\"intValue\":\"42\"}}").text()).isEqualTo("42");
    }

    @Test
    void eventWithoutBody_isToldByItsName() {
        assertThat(line("{\"eventName\":\"order.failed\"}").text()).isEqualTo("order.failed");
        assertThat(line("{\"attributes\":[{\"key\":\"exception.message\",\"value\":{\"stringValue\":\"no route\"}}]}")
                        .text())
                .isEqualTo("no route");
    }
}
