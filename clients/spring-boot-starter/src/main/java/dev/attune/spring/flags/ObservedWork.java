package dev.attune.spring.flags;

import dev.attune.client.signal.FlagWork;
import dev.attune.spring.signal.RequestFailures;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.ObservationView;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes a {@link FlagWork} of each observed request, message and job. It adds nothing to the observations' meters or traces. Work fails as it does
 * for the server's judges, which read those meters. Thread-safe.
 */
public final class ObservedWork implements ObservationHandler<Observation.Context> {
    private static final Set<String> GRPC_FAILURES =
            Set.of("UNKNOWN", "DEADLINE_EXCEEDED", "UNIMPLEMENTED", "INTERNAL", "UNAVAILABLE", "DATA_LOSS");

    /** By the class of the context, because applications can rename observations. Spring's observation of JMS hides failures. */
    private static final Map<String, Predicate<Observation.Context>> FAILURES = Map.of(
            "org.springframework.http.server.observation.ServerRequestObservationContext",
            ObservedWork::hasRequestFailed,
            "org.springframework.http.server.reactive.observation.ServerRequestObservationContext",
            ObservedWork::hasRequestFailed,
            "org.springframework.kafka.support.micrometer.KafkaRecordReceiverContext",
            ObservedWork::hasError,
            "org.springframework.amqp.rabbit.support.micrometer.RabbitMessageReceiverContext",
            ObservedWork::hasError,
            "org.springframework.scheduling.support.ScheduledTaskObservationContext",
            ObservedWork::hasError,
            "org.springframework.graphql.observation.ExecutionRequestObservationContext",
            context -> read(context, "graphql.outcome").equals("INTERNAL_ERROR"),
            "io.micrometer.core.instrument.binder.grpc.GrpcServerObservationContext",
            ObservedWork::hasCallFailed);

    /** Returns the innermost work of the calling thread, whether it is observed or marked; null for none. */
    public static @Nullable FlagWork findCurrent(ObservationRegistry registry) {
        FlagWork marked = FlagWork.current();
        for (ObservationView each = registry.getCurrentObservation();
                each != null;
                each = each.getContextView().getParentObservation()) {
            FlagWork observed = each.getContextView().get(FlagWork.class);
            if (observed != null) return marked != null && marked.isNewerThan(observed) ? marked : observed;
        }
        return marked;
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return FAILURES.containsKey(context.getClass().getName());
    }

    @Override
    public void onStart(Observation.Context context) {
        context.put(FlagWork.class, FlagWork.beginDetached());
    }

    @Override
    public void onStop(Observation.Context context) {
        FlagWork work = context.get(FlagWork.class);
        Predicate<Observation.Context> failure = FAILURES.get(context.getClass().getName());
        if (work != null && failure != null) work.end(work.hasVariants() && failure.test(context));
    }

    private static boolean hasError(Observation.Context context) {
        return context.getError() != null;
    }

    private static boolean hasRequestFailed(Observation.Context context) {
        String status = read(context, "status");
        return RequestFailures.isFailure(
                status.isEmpty() ? read(context, "http.response.status_code") : status, context.getError());
    }

    private static boolean hasCallFailed(Observation.Context context) {
        String status = read(context, "grpc.status_code");
        return status.isEmpty() ? hasError(context) : GRPC_FAILURES.contains(status);
    }

    private static String read(Observation.Context context, String key) {
        KeyValue found = context.getLowCardinalityKeyValue(key);
        return found == null ? "" : found.getValue();
    }
}
