package dev.attune.autopilot.otlp;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import dev.attune.access.Permission;
import dev.attune.api.signals.OtlpFailure;
import dev.attune.api.signals.OtlpReceipt;
import dev.attune.autopilot.signals.IngestResult;
import dev.attune.autopilot.signals.SignalService;
import dev.attune.http.ApiHeader;
import dev.attune.http.Credential;
import dev.attune.http.Facade;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteContract;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsPartialSuccess;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsPartialSuccess;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Receives OTLP over HTTP, as protobuf or JSON. The response is sent after the leader has ingested the request, so that
 * the partial success reports the rejected points.
 */
public final class OtlpRoutes implements Routes {
    /** The maximum size of a decompressed body. */
    static final int INFLATED_BYTES_MAX = 16 << 20;

    private static final int INFLATION_GUESS = 8;
    static final String JSON = "application/json";
    static final String PROTOBUF = "application/x-protobuf";

    // A decoded message and the measurements made of it take several times its size.
    private static final int PARSING_DIVISOR = 6;
    private static final int LARGE_BYTES = 256 << 10;
    private static final long SMALL_DECODED_BYTES = 4 << 20;

    private final SignalService signals;
    private final MemoryBudget memory;

    public OtlpRoutes(SignalService signals, MemoryBudget memory) {
        this.memory = memory;
        this.signals = signals;
    }

    @Override
    public void mount(RouteTable table) {
        table.facade(new Facade("otlp", "/v1/", true, Credential.BEARER, OtlpFailures::toOtlpReply));
        table.add(
                declareBodies(Route.postAsync(
                                "/v1/metrics",
                                Permission.KNOWN,
                                "exportMetrics",
                                request -> export(
                                        request,
                                        ExportMetricsServiceRequest.newBuilder(),
                                        OtlpRoutes::metrics,
                                        OtlpRoutes::metricsAnswer)))
                        .summary(
                                "OpenTelemetry metrics (protobuf or JSON, also gzip) of instances that this token may report for."));
        table.add(
                declareBodies(Route.postAsync(
                                "/v1/logs",
                                Permission.KNOWN,
                                "exportLogs",
                                request -> export(
                                        request,
                                        ExportLogsServiceRequest.newBuilder(),
                                        (message, senders, limit) -> logs(message, senders),
                                        OtlpRoutes::logsAnswer)))
                        .summary(
                                "OpenTelemetry logs (protobuf or JSON, also gzip) of instances that this token may report for."));
    }

    private static Route declareBodies(Route route) {
        return route.body(Route.BODY_BYTES_CAP)
                .accepts(PROTOBUF)
                .accepts(JSON)
                .returns(200, PROTOBUF)
                .returns(200, OtlpReceipt.class)
                .returns(RouteContract.FAILURE, PROTOBUF)
                .returns(RouteContract.FAILURE, OtlpFailure.class)
                .headers(ApiHeader.ENVIRONMENT, ApiHeader.CONTENT_ENCODING);
    }

    /** Reads a message of one kind. */
    @FunctionalInterface
    private interface Reader {
        ParsedExport read(Message message, OtlpResourceMapper senders, ExportMemory memory);
    }

    /** The number of rejected items and the reason, for the response. */
    private record Refusals(long count, String why) {}

    private CompletableFuture<Reply> export(
            Request request, Message.Builder into, Reader reader, Function<Refusals, Message> answer) {
        boolean json = isJson(request);
        String encoding = request.header("Content-Encoding").orElse("");
        String environment = request.header("Attune-Environment").orElse("");
        OtlpResourceMapper senders = new OtlpResourceMapper(request.principal(), environment);
        int bytesMax = (int) Math.min(INFLATED_BYTES_MAX, memory.parsing().limit() / PARSING_DIVISOR);
        if (request.body().size() > bytesMax)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "body: more than " + bytesMax
                            + " bytes, this node's limit for one export (derived from ATTUNE_HEAP)");
        long room = Math.min(bytesMax, (long) request.body().size() * (encoding.isEmpty() ? 1 : INFLATION_GUESS));
        Reservation held = memory.parsing().reservation();
        BiFunction<Integer, Long, ParsedExport> decode = (size, limit) -> {
            ExportMemory decoded = new ExportMemory(limit, held);
            // The decompressed body, and then the strings of the message.
            decoded.count(size);
            byte[] plain = GzipDecoder.decode(request.body(), encoding, size);
            ParsedExport received = reader.read(parse(plain, json, into, decoded), senders, decoded);
            decoded.retainOnly(received);
            return received;
        };
        return signals.reading(request.principal(), room, () -> {
                    int size = GzipDecoder.measure(request.body(), encoding, bytesMax);
                    try {
                        if (size < LARGE_BYTES)
                            return CompletableFuture.completedFuture(decode.apply(size, SMALL_DECODED_BYTES));
                    } catch (AttuneException e) {
                        // A small body that expands is large work too.
                        if (e.code() != ErrorCode.TOO_LARGE) throw e;
                        held.resize(0);
                    }
                    if (LargeWork.isBacklogged()) throw LargeWork.refusal();
                    return CompletableFuture.supplyAsync(
                            () -> decode.apply(size, 2 * memory.parsing().limit()), LargeWork::execute);
                })
                .thenCompose(reading -> reading)
                .thenCompose(received -> {
                    if (received.isForeign())
                        throw new AttuneException(ErrorCode.PERMISSION_DENIED, received.reasons() + ".");
                    return signals.take(request.principal(), received.batches, received.bytes())
                            .thenApply(taken -> {
                                Refusals refusals = refusals(received, taken);
                                return json ? json(refusals, answer) : protobuf(refusals, answer);
                            });
                })
                .whenComplete((reply, failure) -> held.close());
    }

    private static boolean isJson(Request request) {
        String type = request.header("Content-Type").orElse(PROTOBUF);
        if (type.startsWith(JSON)) return true;
        if (type.startsWith(PROTOBUF)) return false;
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT,
                "Content-Type: not understood (expected: " + PROTOBUF + " or " + JSON + ")");
    }

    private static Message parse(byte[] plain, boolean json, Message.Builder into, ExportMemory memory) {

        try {
            if (!json) {
                memory.countProtobuf(plain, into.getDescriptorForType());
                return DiscardUnknownFieldsParser.wrap(
                                into.getDefaultInstanceForType().getParserForType())
                        .parseFrom(plain);
            }
            memory.countJson(plain);
            OtlpJson.read(plain, into);
            Message message = into.build();
            // The builder lives as long as the request.
            into.clear();
            return message;
        } catch (IOException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "body: not the message that was expected", e);
        }
    }

    private static Refusals refusals(ParsedExport received, IngestResult taken) {
        long count = received.refused() + received.points(taken.refused()) + taken.linesRefused();
        String why = received.reasons();
        if (taken.refused() > 0) why += (why.isEmpty() ? "" : "; ") + taken.why();
        if (taken.linesRefused() > 0)
            why += (why.isEmpty() ? "" : "; ") + taken.linesRefused() + " lines too old, too new, or of no instance";
        return new Refusals(count, why);
    }

    private static Reply protobuf(Refusals refusals, Function<Refusals, Message> answer) {
        return Reply.bytes(200, PROTOBUF, Bytes.wrap(answer.apply(refusals).toByteArray()));
    }

    private static Reply json(Refusals refusals, Function<Refusals, Message> answer) {
        boolean logs = answer.apply(refusals) instanceof ExportLogsServiceResponse;
        String count = Long.toString(refusals.count);
        var rejected = new OtlpReceipt.PartialSuccess(logs ? null : count, logs ? count : null, refusals.why);
        return Reply.json(200, new OtlpReceipt(refusals.count > 0 ? rejected : null));
    }

    private static ParsedExport metrics(Message message, OtlpResourceMapper senders, ExportMemory memory) {
        return OtlpMetrics.read((ExportMetricsServiceRequest) message, senders, memory);
    }

    private static ParsedExport logs(Message message, OtlpResourceMapper senders) {
        return OtlpLogs.read((ExportLogsServiceRequest) message, senders);
    }

    private static Message metricsAnswer(Refusals refusals) {
        ExportMetricsServiceResponse.Builder answer = ExportMetricsServiceResponse.newBuilder();
        if (refusals.count > 0)
            answer.setPartialSuccess(ExportMetricsPartialSuccess.newBuilder()
                    .setRejectedDataPoints(refusals.count)
                    .setErrorMessage(refusals.why));
        return answer.build();
    }

    private static Message logsAnswer(Refusals refusals) {
        ExportLogsServiceResponse.Builder answer = ExportLogsServiceResponse.newBuilder();
        if (refusals.count > 0)
            answer.setPartialSuccess(ExportLogsPartialSuccess.newBuilder()
                    .setRejectedLogRecords(refusals.count)
                    .setErrorMessage(refusals.why));
        return answer.build();
    }
}
