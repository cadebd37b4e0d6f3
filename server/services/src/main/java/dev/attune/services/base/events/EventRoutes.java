package dev.attune.services.base.events;

import dev.attune.access.Permission;
import dev.attune.api.events.CancelledEvent;
import dev.attune.api.events.Notice;
import dev.attune.api.events.NoticeEvent;
import dev.attune.api.events.ProgressEvent;
import dev.attune.http.ApiHeader;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.SseStream;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.WatchMessage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The HTTP route that streams notices as server-sent events. */
public final class EventRoutes implements Routes {
    private final Notices notices;

    public EventRoutes(Notices notices) {
        this.notices = notices;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.getAsync("/api/v1/events", Permission.KNOWN, "events", this::stream)
                .streams(NoticeEvent.class)
                .streams(ProgressEvent.class)
                .streams(CancelledEvent.class)
                .headers(ApiHeader.LAST_EVENT_ID)
                .summary(
                        "Short notices of what to read again: files, changes, rollouts, decisions, settings, instances;"
                                + " go on with 'Last-Event-ID' after a disconnect")
                .query("from", "first revision wanted; 0 for what comes after now"));
    }

    private CompletableFuture<Reply> stream(Request request) {
        long from = request.afterLastEvent().orElseGet(() -> request.queryLong("from", 0));
        return Reply.events(stream -> {
                    Keyspace.Watch watch = notices.watch(request.principal(), from, new SseListener(stream));
                    stream.onRoom(watch::resume);
                    stream.onClose(watch::close);
                    // Immediately reports the revision up to which the client is up to date.
                    watch.requestProgress();
                })
                .now();
    }

    private record SseListener(SseStream stream) implements Notices.Listener {
        @Override
        public boolean changed(long revision, Set<Notice> notices) {
            var json = new NoticeEvent(revision, List.copyOf(notices));
            return stream.offer(Long.toString(revision), "change", Json.write(json));
        }

        @Override
        public boolean complete(long revision) {
            return stream.offer(Long.toString(revision), "progress", Json.write(new ProgressEvent(revision)));
        }

        @Override
        public boolean cancelled(WatchMessage.Cancelled why) {
            var json = new CancelledEvent(why.code().name(), why.message(), null);
            if (!stream.offer("", "cancelled", Json.write(json))) return false;
            stream.close();
            return true;
        }
    }
}
