package dev.attune.health.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.attune.model.signal.Measurement;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OtherWorkRecorderTest {
    private static final String KAFKA = "spring_kafka_listener_seconds";
    private static final Map<String, String> SUCCESS = Map.of("name", "invoices-0", "result", "success");

    private final TrafficLog log = new TrafficLog(Steps.DEFAULT, 0);
    private final TrafficRecorder recorder = new TrafficRecorder(log);

    private Period report(boolean hasRoom, Measurement... report) {
        log.noteReport("a");
        recorder.readOtherWork("a", List.of(report), hasRoom);
        log.advanceTo(log.step() + 1);
        return Period.sumNewest(log.readRecent(), 1);
    }

    private double countMessages(Measurement... report) {
        return report(true, report).select(WorkKind.MESSAGES).total().all();
    }

    private static Measurement count(Map<String, String> labels, double total) {
        return Measurement.now(KAFKA + "_count", labels, Measurement.Counter.of(total));
    }

    private static Measurement observe(String name, Map<String, String> labels, double count, boolean cumulative) {
        return Measurement.now(
                name, labels, Measurement.Histogram.of(new double[] {2}, new double[] {count}, cumulative));
    }

    /** The first seven rows have the labels of OpenTelemetry's Java agent 2.34. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rpc_server_duration_milliseconds | rpc_service=B rpc_method=C rpc_grpc_status_code=0 | CALLS | the method B/C | DONE
            rpc_server_duration_milliseconds | rpc_service=B rpc_method=C rpc_grpc_status_code=2 | CALLS | the method B/C | FAILED
            rpc_server_duration_milliseconds | rpc_service=B rpc_method=C rpc_grpc_status_code=13 | CALLS | the method B/C | FAILED
            rpc_server_call_duration_seconds | rpc_system_name=grpc rpc_method=B/C rpc_response_status_code=OK | CALLS | the method B/C | DONE
            rpc_server_call_duration_seconds | rpc_system_name=grpc rpc_method=B/C rpc_response_status_code=INTERNAL | CALLS | the method B/C | FAILED
            messaging_process_duration_seconds | messaging_destination_name=t | MESSAGES | the destination t | DONE
            messaging_process_duration_seconds | messaging_destination_name=t error_type=E | MESSAGES | the destination t | FAILED
            rpc_server_call_duration_seconds | rpc_system_name=dubbo rpc_method=B/C error_type=E | CALLS | the method B/C | FAILED
            rpc_server_duration_milliseconds | rpc_system=apache_dubbo rpc_service=B rpc_method=C | CALLS | the method B/C | UNKNOWN
            grpc_server_seconds | rpc_service=B rpc_method=C grpc_status_code=UNAUTHENTICATED | CALLS | the method B/C | REFUSED
            graphql_request_seconds | outcome=ERROR | QUERIES | the schema | FAILED
            http_client_requests_milliseconds | client_name=cards status=200 error=none | OUTGOING | cards | DONE
            http_client_requests_seconds | clientName=cards status=IO_ERROR | OUTGOING | cards | FAILED
            http_client_request_duration_seconds | server_address=cards http_response_status_code=200 | OUTGOING | cards | DONE
            http_client_request_duration_seconds | server_address=cards http_response_status_code=401 error_type=401 | OUTGOING | cards | REFUSED
            http_client_request_duration_seconds | server_address=cards error_type=E | OUTGOING | cards | FAILED
            http_client_duration_milliseconds | net_peer_name=cards http_status_code=503 | OUTGOING | cards | UNAVAILABLE
            rpc_client_duration_milliseconds | rpc_service=B rpc_method=C rpc_grpc_status_code=4 | OUTGOING | the method B/C | FAILED
            rpc_client_call_duration_seconds | rpc_system_name=dubbo rpc_method=B/C | OUTGOING | the method B/C | DONE
            messaging_publish_duration_seconds | messaging_destination_name=t error_type=E | OUTGOING | the destination t | FAILED
            messaging_client_operation_duration_seconds | messaging_operation_type=send messaging_destination_name=t | OUTGOING | the destination t | DONE
            jobs_seconds | job=mail result=failed | OPERATIONS | the job mail | FAILED
            jobs_seconds | result=sent | OPERATIONS | jobs_seconds | DONE
            jobs_seconds | job=mail | OPERATIONS | the job mail | UNKNOWN
            """)
    void aSeriesHasAnOperationAndAnOutcome(
            String name, String text, WorkKind kind, String operation, WorkOutcome outcome) {
        recorder.nameWork(WorkTimer.parse("jobs_seconds,result=failed,job"));
        Map<String, String> labels = new TreeMap<>();
        for (String each : text.split(" ", -1)) labels.put(each.split("=", 2)[0], each.split("=", 2)[1]);

        Period found = report(true, observe(name, labels, 500, false));

        assertThat(found.select(kind).get(operation))
                .isEqualTo(Work.of(outcome, 500, name.endsWith("_milliseconds") ? 1 : 1_000));
    }

    @Test
    void aTimerMayNameItsSuccess() {
        WorkTimer timer = WorkTimer.parse("jobs_seconds,exception!=none");

        assertThat(timer.outcome().apply(Map.of("exception", "none"))).isEqualTo(WorkOutcome.DONE);
        assertThat(timer.outcome().apply(Map.of("exception", "IOException"))).isEqualTo(WorkOutcome.FAILED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"jobs_seconds", "jobs_seconds,result", "jobs_seconds,result=", "jobs.seconds,a=b", "a,b=c,d,e"})
    void aTimerWithoutAFailureIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WorkTimer.parse(text))
                .withMessageContaining("as in");
    }

    @Test
    void healthChecksAreNoWork() {
        Map<String, String> labels = Map.of("rpc_service", "grpc.health.v1.Health", "grpc_status_code", "OK");

        assertThat(report(true, observe("grpc_server_seconds", labels, 5, false))
                        .listKinds())
                .isEmpty();
    }

    private static Measurement call(String host) {
        return observe("http_client_requests_seconds", Map.of("client_name", host, "status", "200"), 5, false);
    }

    @Test
    void outgoingCalls_areNotTheApplicationsOwnWork() {
        Period found = report(true, call("cards"));

        assertThat(found.select(WorkKind.OUTGOING).total().done()).isEqualTo(5);
        assertThat(found.listKinds()).isEmpty();
        assertThat(found.sumKinds()).isEqualTo(Work.NONE);
        assertThat(log.listWorking()).isEmpty();
        assertThat(log.hasOtherWork()).isFalse();
    }

    @Test
    void endlessCallees_areBounded_andCostNoOwnWork() {
        countMessages(count(SUCCESS, 900));
        countMessages(count(SUCCESS, 900));
        Period calls = report(
                        true,
                        IntStream.range(0, 60_000).mapToObj(i -> call("h" + i)).toArray(Measurement[]::new))
                .select(WorkKind.OUTGOING);
        long bytes = recorder.bytes();
        report(true, call("another"));

        assertThat(calls.operations().names()).hasSize(100);
        assertThat(calls.incomplete()).isTrue();
        assertThat(recorder.bytes()).isEqualTo(bytes);
        assertThat(countMessages(count(Map.of("name", "invoices-0", "result", "failure"), 7)))
                .isEqualTo(7);
    }

    @Test
    void countersCountTheirIncrease_andALaterSeriesAllOfIt() {
        assertThat(countMessages(count(SUCCESS, 900))).isZero();
        assertThat(countMessages(observe(KAFKA, SUCCESS, 5, false), count(SUCCESS, 905)))
                .isEqualTo(5);
        assertThat(countMessages(count(Map.of("name", "invoices-0", "result", "failure"), 7)))
                .isEqualTo(7);
        assertThat(countMessages(count(SUCCESS, 3))).as("a restart").isEqualTo(3);
    }

    @Test
    void aCumulativeHistogramCountsItsIncrease() {
        assertThat(countMessages(observe(KAFKA, SUCCESS, 900, true))).isZero();
        assertThat(countMessages(observe(KAFKA, SUCCESS, 904, true))).isEqualTo(4);
    }

    @Test
    void withoutMemory_onlyOtherWorkIsIncomplete() {
        log.add("a", "GET /orders", Work.of(WorkOutcome.DONE, 50, 1));

        Period found = report(false, count(SUCCESS, 900));

        assertThat(recorder.bytes()).isZero();
        assertThat(found.select(WorkKind.MESSAGES).incomplete()).isTrue();
        assertThat(found.incomplete()).isFalse();
        assertThat(found.total().done()).isEqualTo(50);
    }
}
