package dev.attune.services.notify.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.attune.http.Json;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.notify.channel.Channel;
import dev.attune.services.notify.channel.ChannelType;
import dev.attune.services.notify.channel.DestinationList;
import dev.attune.services.notify.channel.OutgoingRequest;
import dev.attune.services.notify.channel.Receiver;
import dev.attune.services.notify.channel.RequestFormats;
import dev.attune.services.notify.channel.ResponseChecker;
import dev.attune.services.notify.event.Notification;
import java.io.ByteArrayOutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Makes single delivery attempts. Thread-safe; blocks until the receiver responds or the time is over. */
public final class NotificationSender {
    /** The time that a receiver has for its whole response, in seconds. */
    public static final int TIMEOUT_SECONDS = 10;

    private static final int BODY_BYTES_MAX = 4096;
    // The time for the rest of a response, after the part that decides the attempt.
    private static final long END_MILLIS = 1_000;
    private static final long RETRY_AFTER_SECONDS_MAX = 3600;

    private final Secrets secrets;
    private final Clock clock;
    private final Duration timeout;
    // A DNS lookup would block the carrier of a virtual thread. Idle threads end, so the pool needs no shutdown.
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "attune-notifications");
        thread.setDaemon(true);
        return thread;
    });
    private @Nullable HttpClient client;

    public NotificationSender(Secrets secrets, Clock clock, Duration timeout) {
        this.secrets = secrets;
        this.clock = clock;
        this.timeout = timeout;
    }

    /** Sends a notification to a channel once, without a retry, and returns the entry for the delivery log. */
    public NotificationDelivery sendOnce(Channel channel, Notification notification, DestinationList permitted) {
        AttemptResult result = send(channel, channel.adapt(notification), permitted);
        return NotificationDelivery.to(channel, notification)
                .attempted(channel.destination())
                .finish(result.error());
    }

    AttemptResult send(Channel channel, Notification notification, DestinationList permitted) {
        try {
            Receiver receiver = channel.decrypt(secrets);
            return send(receiver, RequestFormats.build(receiver, notification, clock.instant()), permitted);
        } catch (AttuneException e) {
            return AttemptResult.retry("the channel cannot be read: " + e.getMessage());
        }
    }

    AttemptResult send(RolloutWebhook webhook, DestinationList permitted) {
        Receiver receiver = new Receiver(ChannelType.WEBHOOK, URI.create(webhook.url()), "");
        return send(receiver, new OutgoingRequest(receiver.url(), Map.of(), Json.write(webhook.body())), permitted);
    }

    private AttemptResult send(Receiver receiver, OutgoingRequest request, DestinationList permitted) {
        String origin = DestinationList.originOf(request.url());
        if (!permitted.permits(origin))
            return AttemptResult.refused(
                    "the destination is not permitted; an administrator can run: attune notify allow " + origin);
        CompletableFuture<AttemptResult> result = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                start(receiver, request, result);
            } catch (UnknownHostException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return Futures.await(result.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> AttemptResult.retry(describe(failure))));
    }

    private void start(Receiver receiver, OutgoingRequest request, CompletableFuture<AttemptResult> result)
            throws UnknownHostException {
        HttpClient http = client();
        HttpRequest post = toHttp(request);
        // The lookup comes last, because the client looks the name up again and a node caches it for only one second.
        String host = request.url().getHost();
        for (InetAddress address : resolve(request.url()))
            if (!DestinationList.permitsAddress(host, address))
                result.complete(AttemptResult.refused("the host resolves to a local or link-local address"));
        if (result.isDone()) return;
        CompletableFuture<HttpResponse<Void>> exchange = http.sendAsync(post, head -> {
            if (ResponseChecker.needsBody(receiver.type())) return readBody(receiver, head, result);
            result.complete(evaluate(receiver, head, ""));
            return HttpResponse.BodySubscribers.discarding();
        });
        exchange.whenComplete((response, failure) -> {
            if (failure != null) result.completeExceptionally(failure);
        });
        result.whenComplete((_, _) -> closeUnlessItEnds(exchange));
    }

    /** Cancelling at once could close a connection that is back in the pool, and fail the next delivery after its receiver has got it. */
    private void closeUnlessItEnds(CompletableFuture<?> exchange) {
        exchange.copy()
                .orTimeout(END_MILLIS, TimeUnit.MILLISECONDS)
                .whenCompleteAsync((_, _) -> exchange.cancel(true), threads);
    }

    /** Returns no address for a name that only the proxy can resolve. */
    private static List<InetAddress> resolve(URI url) throws UnknownHostException {
        try {
            return List.of(InetAddress.getAllByName(url.getHost()));
        } catch (UnknownHostException e) {
            if (ProxySelector.getDefault().select(url).get(0).type() == Proxy.Type.HTTP) return List.of();
            throw e;
        }
    }

    private static HttpResponse.BodySubscriber<Void> readBody(
            Receiver receiver, HttpResponse.ResponseInfo head, CompletableFuture<AttemptResult> result) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        return HttpResponse.BodySubscribers.ofByteArrayConsumer(part -> {
            part.ifPresent(bytes -> body.write(bytes, 0, Math.min(bytes.length, BODY_BYTES_MAX - body.size())));
            if (!result.isDone() && (part.isEmpty() || body.size() == BODY_BYTES_MAX))
                result.complete(evaluate(receiver, head, body.toString(UTF_8)));
        });
    }

    private static AttemptResult evaluate(Receiver receiver, HttpResponse.ResponseInfo head, String body) {
        long seconds = head.headers()
                .firstValue("Retry-After")
                .filter(value -> value.matches("\\d{1,9}"))
                .map(value -> Math.min(Long.parseLong(value), RETRY_AFTER_SECONDS_MAX))
                .orElse(0L);
        return ResponseChecker.findError(receiver, head.statusCode(), body)
                .map(error -> new AttemptResult(
                        error, ResponseChecker.isPermanent(receiver.type(), head.statusCode(), body), seconds * 1000))
                .orElse(AttemptResult.ACCEPTED);
    }

    private static HttpRequest toHttp(OutgoingRequest request) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(request.url())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(request.body().unsafeArray()));
        request.headers().forEach(builder::header);
        String credentials = request.url().getUserInfo();
        if (credentials != null)
            builder.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
        return builder.build();
    }

    /** Does not use the exception's message, which may quote the URL. */
    private String describe(Throwable failure) {
        Throwable cause = Problems.unwrap(failure);
        if (cause instanceof TimeoutException || cause instanceof HttpTimeoutException)
            return "no complete response within " + timeout.toSeconds() + " s";
        if (cause instanceof UnknownHostException) return "the host name cannot be resolved";
        if (cause instanceof ConnectException) return "the connection was refused";
        if (cause instanceof SSLException) return "TLS failed; check that the node trusts the receiver's certificate";
        return "the request failed: " + cause.getClass().getSimpleName();
    }

    /** Creates the client at first use, because loading the trust store would slow down each start of a node. */
    private synchronized HttpClient client() {
        if (client == null)
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(timeout)
                    .executor(threads)
                    .build();
        return client;
    }
}
