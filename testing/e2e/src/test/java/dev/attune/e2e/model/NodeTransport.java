package dev.attune.e2e.model;

import dev.attune.cli.api.ApiClient;
import dev.attune.cli.command.CommandTree;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.output.Terminal;
import dev.attune.http.DirectCaller;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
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

    /** Runs a command of the CLI against a node, and returns all that it prints. */
    static Response runCommand(InMemoryNode node, Path directory, String caller, String command) {
        return runCommand(node, directory, caller, command.split(" ", -1));
    }

    static Response runCommand(InMemoryNode node, Path directory, String caller, String[] arguments) {
        return runCommand(directory, arguments, context -> new NodeTransport(node, caller));
    }

    /** @param transports returns the transport of each client that the command creates */
    static Response runCommand(
            Path directory, String[] arguments, Function<CommandContext, ApiClient.Transport> transports) {
        AtomicReference<CommandContext> created = new AtomicReference<>();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        GlobalOptions options = new GlobalOptions();
        var context = new CommandContext(
                options,
                new Terminal(InputStream.nullInputStream(), stream, stream, false),
                Map.of(
                        "ATTUNE_ENDPOINTS",
                        "http://node.invalid",
                        "ATTUNE_TOKEN",
                        "unused",
                        "HOME",
                        directory.toString()),
                directory,
                (connection, messages) ->
                        new ApiClient(connection, messages, transports.apply(Objects.requireNonNull(created.get()))));
        created.set(context);
        int exit = CommandTree.createFor(arguments, context, options)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((failure, line, parsed) -> {
                    stream.println(failure.getMessage());
                    return 1;
                })
                .execute(arguments);
        return new Response(exit == 0, output.toString(StandardCharsets.UTF_8));
    }
}
