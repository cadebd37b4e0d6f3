package dev.attune.server.api;

import dev.attune.access.Permission;
import dev.attune.api.events.CancelledEvent;
import dev.attune.api.events.ProgressEvent;
import dev.attune.api.kv.KvChangeEvent;
import dev.attune.http.ApiHeader;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.SseStream;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Watches as server-sent events: {@code change} per revision, {@code progress}, {@code cancelled}; resumable. */
public final class WatchRoutes implements Routes {
    private final KeyService keys;

    public WatchRoutes(KeyService keys) {
        this.keys = keys;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.getAsync("/api/v1/watch", Permission.READ_KEYS, "kvWatch", this::watch)
                .streams(KvChangeEvent.class)
                .streams(ProgressEvent.class)
                .streams(CancelledEvent.class)
                .headers(ApiHeader.LAST_EVENT_ID)
                .summary("Changes of keys as they happen; go on with 'Last-Event-ID' after a disconnect")
                .query("key", "exactly this key")
                .query("prefix", "every key that begins so; empty for all")
                .query("start", "first key, instead of prefix")
                .query("end", "key after the last; empty for no end")
                .query("from", "first revision wanted; 0 for what comes after now")
                .query("previous", "events carry the key as it was before")
                .query("base64", "keys and values in Base64"));
    }

    private CompletableFuture<Reply> watch(Request request) {
        KeyRange range = request.queryBytes("key").map(KeyRange::key).orElseGet(() -> KvRoutes.keys(request));
        boolean base64 = request.queryFlag("base64");
        long from = request.afterLastEvent().orElseGet(() -> request.queryLong("from", 0));
        WatchSpec spec = new WatchSpec(range, from, request.queryFlag("previous"), true, true, true, 0);
        Function<WatchSink, Keyspace.Watch> watch = keys.watch(request.principal(), spec);
        return Reply.events(stream -> start(stream, watch, base64)).now();
    }

    private static void start(SseStream stream, Function<WatchSink, Keyspace.Watch> wanted, boolean base64) {
        Keyspace.Watch watch = wanted.apply(message -> offer(stream, message, base64));
        stream.onRoom(watch::resume);
        stream.onClose(watch::close);
        // Reports immediately up to which revision the client has all events.
        watch.requestProgress();
    }

    private static boolean offer(SseStream stream, WatchMessage message, boolean base64) {
        if (message instanceof WatchEvents events) {
            return stream.offerJson(
                    Long.toString(events.revision()),
                    "change",
                    events.bytes(),
                    () -> new KvChangeEvent(
                            events.revision(),
                            events.events().stream()
                                    .map(each -> KvJson.toEvent(each, base64))
                                    .toList()));
        }
        if (message instanceof WatchMessage.Progress progress) {
            var json = new ProgressEvent(progress.revision());
            return stream.offer(Long.toString(progress.revision()), "progress", Json.write(json));
        }
        WatchMessage.Cancelled cancelled = (WatchMessage.Cancelled) message;
        var json = new CancelledEvent(cancelled.code().name(), cancelled.message(), cancelled.compactedRevision());
        if (!stream.offer("", "cancelled", Json.write(json))) return false;
        stream.close();
        return true;
    }
}
