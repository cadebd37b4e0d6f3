package dev.attune.facades.nacos;

import dev.attune.facades.LongWaits;
import dev.attune.facades.ReleaseMessage;
import dev.attune.facades.nacos.NacosRouter.HttpCall;
import dev.attune.http.CallerDeadline;
import dev.attune.http.Json;
import dev.attune.http.LiveStreams;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Configurations over HTTP, for 1.x clients, clients in other languages and scripts. */
final class NacosConfigRoutes {
    private static final String V1_PATH = "/v1/cs/configs";
    private static final String V2_PATH = "/v2/cs/config";
    private static final String V3_PATH = "/v3/admin/cs/config";
    private static final String NOT_FOUND = "config data not exist";
    private static final DateTimeFormatter HTTP_DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);
    private static final Duration HOLD_DEFAULT = Duration.ofSeconds(30);
    private static final Duration HOLD_MIN = Duration.ofSeconds(10);
    // The listener closes a connection that is idle for longer.
    private static final Duration HOLD_MAX = Duration.ofSeconds(75);
    // The response must arrive before the client's timeout.
    private static final Duration HOLD_MARGIN = Duration.ofMillis(500);

    private final Configs configs;
    private final LongPolls polls;
    private final ConfigSearch search;
    private final LiveStreams streams;

    NacosConfigRoutes(Configs configs, LongPolls polls, ConfigSearch search, LiveStreams streams) {
        this.streams = streams;
        this.configs = configs;
        this.polls = polls;
        this.search = search;
    }

    void mount(NacosRouter router) {
        Map.of(NacosApi.V1, V1_PATH, NacosApi.V2, V2_PATH, NacosApi.V3, V3_PATH).forEach((api, path) -> {
            router.post(api, path, "nacosPublishConfig", Route.BODY_BYTES_CAP, this::publish);
            router.delete(api, path, "nacosRemoveConfig", call -> isBeta(call) ? endBeta(call) : remove(call));
        });
        router.getAsync(NacosApi.V1, V1_PATH, "nacosGetConfig", this::getV1);
        router.longPoll(NacosApi.V1, V1_PATH + "/listener", "nacosListen", Route.BODY_BYTES_MAX, this::listen);
        router.getAsync(NacosApi.V2, V2_PATH, "nacosGetConfig", this::getContent);
        // This route has the parameters and the response of v1.
        router.get(NacosApi.V1, V2_PATH + "/searchDetail", "nacosSearchContent", this::search);
        router.getAsync(NacosApi.V3, "/v3/client/cs/config", "nacosGetConfig", this::getV3);
        router.get(NacosApi.V3, V3_PATH, "nacosInspectConfig", this::inspect);
        router.get(NacosApi.V3, V3_PATH + "/list", "nacosSearch", this::search);
        router.get(NacosApi.V3, V3_PATH + "/beta", "nacosGetBeta", this::getBeta);
        router.delete(NacosApi.V3, V3_PATH + "/beta", "nacosEndBeta", this::endBeta);
    }

    private static boolean isBeta(HttpCall call) {
        return call.parameters().get("beta").equals("true");
    }

    private CompletableFuture<Reply> getV1(HttpCall call) {
        Request request = call.request();
        if (!call.parameters().get("search").isEmpty()) return request.onWorker(() -> search(call));
        if (isBeta(call)) return request.onWorker(() -> getBeta(call));
        return call.parameters().get("show").equals("all") ? request.onWorker(() -> inspect(call)) : getContent(call);
    }

    private CompletableFuture<Reply> read(HttpCall call, Function<Optional<ConfigView>, Reply> respond) {
        NacosCaller client = call.client().with("tag", call.parameters().get("tag"));
        return configs.read(call.caller(), call.parameters().key(), client, respond, call.request()::onWorker);
    }

    private CompletableFuture<Reply> getContent(HttpCall call) {
        return read(call, found -> found.map(view -> toContent(call, view)).orElseGet(() -> notFound(call.api())));
    }

    private static Reply toContent(HttpCall call, ConfigView view) {
        String content = view.config().content();
        Reply reply = (call.api() == NacosApi.V1
                        ? text(200, content)
                        : call.api().respond(content))
                .header("Config-Type", view.type())
                .header("Content-MD5", view.config().md5())
                .header(
                        "Last-Modified",
                        HTTP_DATE.format(Instant.ofEpochMilli(view.release().timeMillis())));
        return view.release().beta() ? reply.header("isBeta", "true") : reply;
    }

    // Nacos reports a missing configuration with status 200 on this route.
    private CompletableFuture<Reply> getV3(HttpCall call) {
        return read(
                call,
                found -> found.map(view -> call.api().respond(view.putQueryFields(Json.object())))
                        .orElseGet(() -> Reply.json(200, NacosErrors.notFound(null))));
    }

    private Reply inspect(HttpCall call) {
        ConfigKey key = call.parameters().key();
        return configs.inspect(call.caller(), configs.places().file(key))
                .map(view -> call.api().respond(view.toJson(call.api(), key)))
                .orElseGet(() -> notFound(call.api()));
    }

    private Reply getBeta(HttpCall call) {
        ConfigKey key = call.parameters().key();
        Optional<Configs.BetaRelease> found = configs.readBeta(call.caller(), key);
        var beta = found.map(each -> key.putNames(call.api(), Json.object())
                .put("content", each.content())
                .put("md5", NacosConfig.md5(each.content()))
                .put("betaIps", each.addresses())
                .put("grayName", "beta"));
        if (call.api() == NacosApi.V1)
            return Reply.json(200, new NacosApi.Result(200, "query beta ok", beta.orElse(null)));
        return beta.map(call.api()::respond)
                .orElseGet(() -> Reply.json(404, NacosErrors.notFound("Config is not in beta.")));
    }

    private Reply search(HttpCall call) {
        return call.api().respond(search.search(call.caller(), call.parameters()));
    }

    private static Reply notFound(NacosApi api) {
        return api == NacosApi.V1 ? text(404, NOT_FOUND) : Reply.json(404, NacosErrors.notFound(NOT_FOUND));
    }

    static Reply text(int status, String text) {
        return Reply.bytes(status, "text/plain;charset=UTF-8", Bytes.utf8(text));
    }

    private Reply publish(HttpCall call) {
        Parameters given = call.parameters();
        Configs.Publication wanted = new Configs.Publication(
                given.require("content"),
                given.headerOrParameter("casMd5"),
                given.headerOrParameter("betaIps"),
                new ReleaseMessage(given.get("desc"), "", given.get("src_user", "srcUser")),
                ConfigMetadata.parse(given::get));
        CallerDeadline.ofHttp(Configs.CLIENT_TIMEOUT).run(() -> configs.publish(call.caller(), given.key(), wanted));
        return call.api().respond(true);
    }

    private Reply remove(HttpCall call) {
        CallerDeadline.ofHttp(Configs.CLIENT_TIMEOUT)
                .run(() -> configs.remove(call.caller(), call.parameters().key()));
        return call.api().respond(true);
    }

    private Reply endBeta(HttpCall call) {
        configs.endBeta(call.caller(), call.parameters().key());
        return call.api().respond(true);
    }

    private CompletableFuture<Reply> listen(HttpCall call) {
        Request request = call.request();
        Map<ConfigKey, String> known = ListeningForm.read(call.parameters().require("Listening-Configs"));
        boolean waits =
                !request.header("Long-Pulling-Timeout-No-Hangup").orElse("").equalsIgnoreCase("true");
        Duration hold = waits ? findHold(request) : Duration.ZERO;
        return LongWaits.park(
                        request,
                        call.caller(),
                        streams,
                        polls.ask(call.caller(), call.client(), request.address(), known, hold),
                        List.of())
                .thenApply(changed -> text(200, ListeningForm.write(changed)));
    }

    private static Duration findHold(Request request) {
        Duration wanted;
        try {
            wanted = request.header("Long-Pulling-Timeout")
                    .map(Long::parseLong)
                    .map(Duration::ofMillis)
                    .orElse(HOLD_DEFAULT);
        } catch (NumberFormatException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "Long-Pulling-Timeout: not a number (expected: milliseconds)", e);
        }
        Duration hold = wanted.minus(HOLD_MARGIN);
        if (hold.compareTo(HOLD_MIN) < 0) return HOLD_MIN;
        return hold.compareTo(HOLD_MAX) > 0 ? HOLD_MAX : hold;
    }
}
