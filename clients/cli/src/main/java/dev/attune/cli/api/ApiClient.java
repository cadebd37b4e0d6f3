package dev.attune.cli.api;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.PartialResponses;
import dev.attune.cli.output.SafeText;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.TokenForms;
import dev.attune.model.tls.TrustedCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A client for the REST API. It fails over to the next endpoint only if that cannot apply a change twice: when no
 * connection was made, or when the error is safe to retry. Failures are {@link AttuneException}s with the server's
 * code. Not thread-safe.
 */
public final class ApiClient {
    private static final Pattern ESCAPE = Pattern.compile("\\\\u([0-9a-f]{4})");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    // How long a write waits for the canaries of earlier ones.
    private static final Duration TURN_TIMEOUT = Duration.ofMinutes(20);
    private static final int BULK_TIMEOUT_FACTOR = 9;
    private static final String CHECK_OUTCOME = "Check whether the change was applied before you retry.";
    private static final long PAUSE_MILLIS = 100;
    private static final int PROBLEM_BYTES_MAX = 64 * 1024;

    private final Connection connection;
    private final Consumer<String> messages;
    private final Transport http;
    /** Zero until the first change: a command that only reads does not load the security providers. */
    private long clientId;

    private long calls;
    private int endpoint;
    private final Set<String> acceptedCodes = new TreeSet<>();
    private String delivery = "";
    private OptionalLong votes = OptionalLong.empty();
    private List<Long> writes = List.of();
    private boolean retries = true;
    private Cancellation cancellation = new Cancellation(never -> {});
    private Consumer<CodedWarning> warnings = warning -> {};

    /** Sends one request and blocks, as {@link HttpClient#send} does. */
    @FunctionalInterface
    public interface Transport {
        HttpResponse<InputStream> send(HttpRequest request, HttpResponse.BodyHandler<InputStream> body)
                throws IOException, InterruptedException;
    }

    /** Creates a client for this connection. */
    public ApiClient(Connection connection) {
        this(connection, message -> {});
    }

    /** Creates a client that reports the warnings in response headers, and the progress of a long write. */
    public ApiClient(Connection connection, Consumer<String> messages) {
        this(connection, messages, new HeaderTimeoutClient(createHttpClient(connection))::send);
    }

    /** Creates a client with another transport, such as one to a node in the same process. */
    public ApiClient(Connection connection, Consumer<String> messages, Transport http) {
        this.messages = messages;
        this.connection = connection;
        this.http = http;
    }

    private static HttpClient createHttpClient(Connection connection) {
        // Connecting must time out before the request does, because only then is it known that nothing was sent.
        Duration share = scale(connection.timeout(), 0.9);
        Duration connectTimeout = share.compareTo(CONNECT_TIMEOUT) < 0 ? share : CONNECT_TIMEOUT;
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
        Path authority = connection.authority();
        if (authority != null) client.sslContext(trust(authority));
        else if (connection.endpoints().stream().allMatch(each -> "http".equals(each.getScheme())))
            NoTls.configure(client);
        return client.build();
    }

    /** Avoids {@link Duration#multipliedBy}, which initializes {@code BigDecimal}. That takes a tenth of a short command's time. */
    private static Duration scale(Duration duration, double factor) {
        return Duration.ofMillis(Math.round(duration.toMillis() * factor));
    }

    /** Makes this client try each endpoint only once, for requests that a command can do without. */
    public ApiClient withoutRetries() {
        retries = false;
        return this;
    }

    /** Makes this client pass on the coded warnings of all responses. */
    public ApiClient reportWarningsTo(Consumer<CodedWarning> receiver) {
        warnings = receiver;
        return this;
    }

    /** Makes this client tell the node that the accidents with these codes are intended. It leaves out a code with a key. */
    public ApiClient accepting(List<String> codes) {
        codes.stream().filter(each -> each.matches("[a-z-]+")).forEach(acceptedCodes::add);
        return this;
    }

    /** Lets the user cancel the writes of this client. */
    public ApiClient cancelledBy(Cancellation user) {
        cancellation = user;
        return this;
    }

    /** Reports a warning as if a response had it. */
    void warn(CodedWarning warning) {
        warnings.accept(warning);
    }

    private static boolean isExpired(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CertificateExpiredException || (cause != null && isExpired(cause));
    }

    private static SSLContext trust(Path authority) {
        try {
            return TrustedCertificates.trust(Files.readAllBytes(authority));
        } catch (IOException e) {
            throw new IllegalArgumentException("--ca: " + authority + " cannot be read", e);
        }
    }

    /** Sends a GET request and returns the response as JSON. */
    public JsonNode get(ApiPath path) {
        return call(ApiRequest.get(path));
    }

    /** Sends a GET request whose response is a record. */
    public <T extends Record> ApiResponse<T> get(ApiPath path, Class<T> type) {
        return call(ApiRequest.get(path), type);
    }

    /** Sends a request whose response is a record. */
    public <T extends Record> ApiResponse<T> call(ApiRequest request, Class<T> type) {
        JsonNode response = call(request);
        PartialResponses.listUnreachable(response).forEach(warnings);
        return new ApiResponse<>(response, type);
    }

    /** Sends a request and returns the response as JSON, or a missing node if it has no body. */
    public JsonNode call(ApiRequest request) {
        return parse(request, bytes(request));
    }

    /** A document, and its {@code ETag} header. */
    record Tagged(JsonNode json, Optional<String> etag) {}

    Tagged getTagged(ApiPath path) {
        ApiRequest request = ApiRequest.get(path);
        HttpResponse<InputStream> response = send(request);
        return new Tagged(
                parse(request, readBody(request, response)), response.headers().firstValue("ETag"));
    }

    private JsonNode parse(ApiRequest request, byte[] body) {
        try {
            return CliJson.parse(body);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(
                    ErrorCode.INTERNAL,
                    base().toString() + request.path() + " did not respond with JSON; is it the address of Attune?",
                    e);
        }
    }

    /** Sends a request and returns the response body. */
    public byte[] bytes(ApiRequest request) {
        return readBody(request, send(request));
    }

    private static byte[] readBody(ApiRequest request, HttpResponse<InputStream> response) {
        try (InputStream body = response.body()) {
            return body.readAllBytes();
        } catch (IOException e) {
            throw lost(request, e);
        }
    }

    /** Sends a request and returns the response as a stream. The caller closes the body. */
    public HttpResponse<InputStream> send(ApiRequest request) {
        Optional<String> environment = request.path().findEnvironment();
        if (request.method().equals("GET") || environment.isEmpty()) return sendAttempts(request, () -> {});
        cancellation.begin();
        try {
            HttpResponse<InputStream> response = sendAttempts(request, cancellation::requireNotRequested);
            // The command that follows such a rollout cancels it.
            if (cancellation.isRequested()
                    && hasStoredWrite()
                    && !request.path().mayStartRollout())
                throw Cancellation.describeAsTooLate(environment.get(), writes.get(writes.size() - 1));
            return response;
        } finally {
            cancellation.end();
        }
    }

    /** Ends the command if the user has asked to cancel the write that this rollout delivers. Stages go on, because they can take hours. */
    public void cancelIfRequested(RolloutResponse rollout) {
        if (!cancellation.isRequested()) return;
        RolloutInfo info = rollout.info();
        String watch = "The write goes on. To follow it, run: attune rollout watch "
                + nameRollout(info.environment(), info.number());
        if (!info.progress().ended() && info.plan().stages() != null && !ProtectedWrites.isProtected(rollout))
            throw new CancellationException(watch);
        ApiPath path = ApiPath.environment(info.environment()).resolve("rollouts", info.number());
        try {
            sendAttempts(ApiRequest.of("POST", path.resolve("cancel")), () -> {})
                    .body()
                    .close();
        } catch (IOException | AttuneException e) {
            RolloutInfo.Progress now =
                    get(path, RolloutResponse.class).body().info().progress();
            if (now.phase().matches("ABORT.*|ROLL.*_BACK"))
                throw new CancellationException(RunningWrite.describeFailure(now));
            if (e instanceof AttuneException refusal && refusal.code() == ErrorCode.FAILED_PRECONDITION)
                throw Cancellation.describeAsTooLate(info.environment(), Objects.requireNonNull(rollout.write()));
            throw new CancellationException("Could not cancel: " + e.getMessage() + "\n" + watch);
        }
        cancellation.requireNotRequested();
    }

    /** Returns whether the last request that was no read has stored a write. */
    public boolean hasStoredWrite() {
        return !writes.isEmpty();
    }

    private HttpResponse<InputStream> sendAttempts(ApiRequest request, Runnable beforeAttempt) {
        long startNanos = System.nanoTime();
        long deadline = startNanos + connection.timeout().toNanos();
        long latestDeadline = startNanos + connection.timeout().toNanos() * BULK_TIMEOUT_FACTOR;
        // One id for all attempts, so a change whose response was lost is not made twice.
        String requestId = request.method().equals("GET") ? null : nextRequestId();
        AttuneException failure = null;
        String awaited = "";
        int tries = 0;
        LeaderHandover handover = new LeaderHandover(this);
        while (failure == null || System.nanoTime() < deadline) {
            if (failure != null && tries % connection.endpoints().size() == 0) {
                if (!retries) break;
                pause(failure);
            }
            beforeAttempt.run();
            tries++;
            long sentNanos = System.nanoTime();
            try {
                HttpResponse<InputStream> response = http.send(build(request, requestId), bodyOf(request));
                reportWarnings(response);
                if (response.statusCode() < 300) return awaitInstances(request, response);
                failure = refusal(problem(response));
                if (failure.code().retry() != ErrorCode.Retry.SAFE) throw failure;
                if (failure.code() == ErrorCode.NO_SPACE
                        && (requestId == null ? tries >= countEndpoints() : !handover.mayHelp())) throw failure;
                // The node is healthy and had queued the request, so that time does not count toward the timeout.
                String message = String.valueOf(failure.getMessage());
                if (response.headers().firstValue(ProtectedWrites.QUEUED_HEADER).isPresent()) {
                    if (!message.equals(awaited))
                        messages.accept(
                                "waiting: " + SafeText.line(message.substring(0, message.lastIndexOf(')') + 1)));
                    awaited = message;
                    latestDeadline = Math.max(latestDeadline, startNanos + TURN_TIMEOUT.toNanos());
                    deadline = Math.min(System.nanoTime() + connection.timeout().toNanos(), latestDeadline);
                } else if (failure.code() == ErrorCode.OVERLOADED)
                    deadline = Math.min(deadline + System.nanoTime() - sentNanos, latestDeadline);
            } catch (ConnectException | HttpConnectTimeoutException e) {
                failure = new AttuneException(
                        ErrorCode.UNAVAILABLE,
                        "no node answers at " + base()
                                + EndpointProxy.find(base())
                                        .map(proxy -> " through the proxy " + proxy)
                                        .orElse(
                                                "; start one with 'attune server', or give another address with --endpoints"),
                        e);
            } catch (SSLHandshakeException e) {
                // Nothing was sent, and a retry would get the same certificate.
                throw new AttuneException(
                        ErrorCode.UNAUTHENTICATED,
                        "the certificate of " + base() + " is not trusted (" + e.getMessage()
                                + (isExpired(e)
                                        ? "); it has expired, so renew it on the node"
                                        : "); give its CA certificate with --ca FILE"),
                        e);
            } catch (IOException e) {
                failure = lost(request, e);
                if (failure.code().retry() != ErrorCode.Retry.SAFE) throw failure;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AttuneException(ErrorCode.OUTCOME_UNKNOWN, "interrupted", e);
            }
            endpoint = (endpoint + 1) % connection.endpoints().size();
        }
        throw failure;
    }

    private void reportWarnings(HttpResponse<InputStream> response) {
        List<CodedWarning> coded = new ArrayList<>();
        for (String header : response.headers().allValues(CodedWarning.HEADER)) {
            try {
                for (JsonNode each : CliJson.parse(header.getBytes(StandardCharsets.UTF_8)))
                    coded.add(CliJson.read(each, CodedWarning.class));
            } catch (IllegalArgumentException | AttuneException e) {
                // A header that a proxy has truncated must not make a committed write look failed.
                coded.add(WarningCode.OTHER.with(header));
            }
        }
        for (String header : response.headers().allValues("Attune-Warning")) {
            String note = unescape(header);
            boolean isRoutine = note.startsWith(ProtectedWrites.NO_CANARY)
                    || note.startsWith(ProtectedWrites.INCIDENT)
                    || note.startsWith(ProtectedWrites.MUST_REFRESH)
                    || note.equals(ProtectedWrites.NON_VOTERS);
            if (coded.stream().noneMatch(each -> each.message().equals(note)))
                messages.accept((isRoutine ? "" : "warning: ") + SafeText.line(note));
        }
        coded.forEach(warnings);
    }

    private static String unescape(String note) {
        return ESCAPE.matcher(note)
                .replaceAll(
                        match -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(match.group(1)))));
    }

    private HttpResponse<InputStream> awaitInstances(ApiRequest request, HttpResponse<InputStream> response) {
        if (request.method().equals("GET")) return response;
        // A proxy may join the headers of several writes.
        writes = response.headers().allValues("Attune-Write").stream()
                .flatMap(each -> Stream.of(each.split(" *, *")))
                .map(Long::valueOf)
                .toList();
        for (long each : writes) messages.accept("stored as write " + each);
        delivery = response.headers().firstValue("Attune-Delivery").orElse("");
        votes = response.headers().firstValueAsLong("Attune-Votes");
        response.headers()
                .firstValue("Attune-Rollout")
                .ifPresent(rollout -> delivery = RunningWrite.await(this, rollout, messages));
        return response;
    }

    /** Returns the arguments by which a rollout command names the rollout of this client's last request: by its write, if it stored exactly one. */
    public String nameRollout(String environment, Object rollout) {
        return environment + " " + (writes.size() == 1 ? "--write " + writes.get(0) : rollout);
    }

    /** Returns what the instances did with this client's last write, if they voted on it. */
    public Optional<String> delivery() {
        return Optional.of(delivery).filter(summary -> !summary.isEmpty());
    }

    /** Returns how many instances accepted the last write; 0 if its response does not say. */
    public long countVotes() {
        return votes.orElse(0);
    }

    /** Works like {@link #delivery}, and also says if no instance was there to check a checked write. */
    public Optional<String> describeDelivery() {
        return delivery()
                .or(() -> Optional.of("not checked: the change reaches no voting instance")
                        .filter(text -> votes.equals(OptionalLong.of(0))));
    }

    private String nextRequestId() {
        if (clientId == 0) clientId = new SecureRandom().nextLong() | 1;
        return Long.toHexString(clientId) + "-" + ++calls;
    }

    /** Adds the origin of the token to an authentication error, because the token can come from several places. */
    private AttuneException refusal(AttuneException failure) {
        if (failure.code() != ErrorCode.UNAUTHENTICATED) return failure;
        String token = connection.token();
        if (token != null && TokenForms.isJwt(token))
            return new AttuneException(
                    failure.code(),
                    base() + " refused the token in " + connection.tokenOrigin() + ". " + failure.getMessage(),
                    failure);
        String message = token == null
                ? base() + " needs a token (expected: --token-file FILE, or the variable ATTUNE_TOKEN or"
                        + " ATTUNE_TOKEN_FILE). To use a password: attune login NAME"
                : base() + " refused the token in " + connection.tokenOrigin()
                        + ": it is unknown there, was revoked or has expired. After a login, run 'attune login' again."
                        + " An administrator can make a new token with"
                        + " 'attune token create'. If no administrator has a token, run 'attune token recover' on the host of a node.";
        return new AttuneException(ErrorCode.UNAUTHENTICATED, message, failure);
    }

    private HttpRequest build(ApiRequest request, @Nullable String requestId) {
        BodyPublisher body = request.body() == null
                ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.ofByteArray(request.body());
        var builder = HttpRequest.newBuilder(URI.create(base().toString() + request.path()))
                .method(request.method(), body);
        request.headers().forEach(builder::header);
        if (requestId != null) builder.header("Attune-Request-Id", requestId);
        if (!acceptedCodes.isEmpty()) builder.header(CodedWarning.ACCEPT_HEADER, String.join(",", acceptedCodes));
        boolean slow =
                request.path().isBulk() || (requestId != null && request.path().isVotedOn());
        if (!request.streaming()) builder.timeout(scale(connection.timeout(), slow ? BULK_TIMEOUT_FACTOR : 1));
        String token = connection.readToken();
        if (token != null) builder.header("Authorization", "Bearer " + token);
        return builder.build();
    }

    private HttpResponse.BodyHandler<InputStream> bodyOf(ApiRequest request) {
        return request.streaming()
                ? HttpResponse.BodyHandlers.ofInputStream()
                : TimedResponseBody.withReadTimeout(connection.timeout());
    }

    int countEndpoints() {
        return connection.endpoints().size();
    }

    /** Returns the endpoint that has responded last, or is tried next. */
    public URI base() {
        return connection.endpoints().get(endpoint);
    }

    private static AttuneException lost(ApiRequest request, IOException cause) {
        boolean timedOut = cause instanceof HttpTimeoutException;
        String what = timedOut ? "the request timed out" : "the connection broke: " + cause.getMessage();
        if (request.method().equals("GET")) return new AttuneException(ErrorCode.UNAVAILABLE, what, cause);
        return new AttuneException(
                ErrorCode.OUTCOME_UNKNOWN, what + "; the change may or may not have happened", cause);
    }

    private static void pause(AttuneException failure) {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }

    /** @throws IOException if a proxy has lost its connection to the node, which may have received the request */
    private static AttuneException problem(HttpResponse<InputStream> response) throws IOException {
        byte[] text;
        try (InputStream body = response.body()) {
            text = body.readNBytes(PROBLEM_BYTES_MAX);
        } catch (IOException e) {
            text = new byte[0];
        }
        JsonNode problem;
        try {
            problem = CliJson.parse(text);
        } catch (IllegalArgumentException e) {
            // A proxy responded.
            problem = CliJson.object();
        }
        // The JSON of a proxy may lack any of the fields.
        String name = problem.path("code").asString("");
        String title = problem.path("title").asString("");
        String detail = problem.path("detail").asString("");
        ErrorCode code = codeOf(name, response.statusCode());
        if ((response.statusCode() == 502 || response.statusCode() == 504)
                && !code.name().equals(name))
            throw new IOException("a proxy got no response from the node (HTTP " + response.statusCode() + ")");
        String summary = title.isEmpty() ? "HTTP status " + response.statusCode() : title;
        var message = new StringBuilder(detail.isEmpty() ? summary : detail);
        // The server's advice is the same for every error of a code, and is written for HTTP clients.
        if (code == ErrorCode.OUTCOME_UNKNOWN) message.append('\n').append(CHECK_OUTCOME);
        if (detail.isEmpty() && title.isEmpty() && text.length > 0) {
            message.append(": ").append(new String(text, 0, Math.min(text.length, 200), StandardCharsets.UTF_8));
        }
        return new AttuneException(code, message.toString());
    }

    private static ErrorCode codeOf(String name, int status) {
        for (ErrorCode code : ErrorCode.values()) {
            if (code.name().equals(name)) return code;
        }
        return switch (status) {
            case 400 -> ErrorCode.INVALID_ARGUMENT;
            case 401 -> ErrorCode.UNAUTHENTICATED;
            case 403 -> ErrorCode.PERMISSION_DENIED;
            case 404 -> ErrorCode.NOT_FOUND;
            case 409, 412 -> ErrorCode.CONFLICT;
            case 413 -> ErrorCode.TOO_LARGE;
            case 429 -> ErrorCode.OVERLOADED;
            case 503 -> ErrorCode.UNAVAILABLE;
            default -> ErrorCode.INTERNAL;
        };
    }
}
