package dev.attune.spring.signal;

import dev.attune.client.signal.Signals;
import feign.Capability;
import feign.Client;
import feign.Request;
import feign.RequestTemplate;
import feign.Response;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Times the calls of Feign clients. Feign has no metrics without {@code feign-micrometer}, and with it may miss the calls that get no response.
 * Spring Cloud adds this capability to every client that it builds, and Feign calls it by reflection. Thread-safe.
 */
public final class FeignCallTimer implements Capability {
    private static final String NAME = "attune.feign.client";

    private final Supplier<Optional<Signals>> signals;

    public FeignCallTimer(Supplier<Optional<Signals>> signals) {
        this.signals = signals;
    }

    @Override
    public Client enrich(Client client) {
        return signals.get().map(each -> time(client, each)).orElse(client);
    }

    private static Client time(Client client, Signals signals) {
        return (request, options) -> {
            long begun = System.nanoTime();
            String status = "IO_ERROR";
            try {
                Response response = client.execute(request, options);
                status = Integer.toString(response.status());
                return response;
            } finally {
                signals.timer(NAME, "client", findName(request), "status", status)
                        .record(System.nanoTime() - begun, TimeUnit.NANOSECONDS);
            }
        };
    }

    private static String findName(Request request) {
        RequestTemplate template = request.requestTemplate();
        return template == null || template.feignTarget() == null
                ? ""
                : template.feignTarget().name();
    }
}
