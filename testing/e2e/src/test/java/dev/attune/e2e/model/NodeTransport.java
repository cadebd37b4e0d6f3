package dev.attune.e2e.model;

import dev.attune.cli.api.ApiClient;
import dev.attune.http.DirectCaller;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLSession;

/** Passes the CLI's requests to a node without a socket. */
record NodeTransport(InMemoryNode node, String caller) implements ApiClient.Transport {
    @Override
    public HttpResponse<InputStream> send(HttpRequest request, HttpResponse.BodyHandler<InputStream> ignored) {
        return new Received(request, node.call(caller, request.method(), request.uri(), readBody(request)));
    }

    /** The CLI's bodies are arrays, which are published on the subscribing thread. */
    private static byte[] readBody(HttpRequest request) {
        HttpRequest.BodyPublisher publisher = request.bodyPublisher().orElseThrow();
        ByteBuffer body = ByteBuffer.allocate((int) publisher.contentLength());
        publisher.subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(ByteBuffer part) {
                body.put(part);
            }

            @Override
            public void onError(Throwable failure) {
                throw new IllegalStateException(failure);
            }

            @Override
            public void onComplete() {}
        });
        return body.array();
    }

    private record Received(HttpRequest request, DirectCaller.Result result) implements HttpResponse<InputStream> {
        @Override
        public int statusCode() {
            return result.status();
        }

        @Override
        public HttpHeaders headers() {
            return HttpHeaders.of(result.headers(), (name, value) -> true);
        }

        @Override
        public InputStream body() {
            return new ByteArrayInputStream(result.body().unsafeArray());
        }

        @Override
        public URI uri() {
            return request.uri();
        }

        @Override
        public HttpClient.Version version() {
            return HttpClient.Version.HTTP_1_1;
        }

        @Override
        public Optional<HttpResponse<InputStream>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public Optional<SSLSession> sslSession() {
            return Optional.empty();
        }
    }
}
