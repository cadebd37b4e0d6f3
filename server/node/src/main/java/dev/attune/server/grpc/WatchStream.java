package dev.attune.server.grpc;

import dev.attune.http.Problems;
import dev.attune.http.grpc.GrpcCall;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keys.GrpcWatchFeed;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import dev.attune.v1.Problem;
import dev.attune.v1.WatchCreate;
import dev.attune.v1.WatchCreated;
import dev.attune.v1.WatchEnded;
import dev.attune.v1.WatchMark;
import dev.attune.v1.WatchRequest;
import dev.attune.v1.WatchResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The watches of one call. Requests arrive on the connection's event loop, and watch messages on any thread. */
final class WatchStream implements GrpcMethod.Inbound {
    /** With at most 200 calls per connection, this limits a connection to 20,000 watches. */
    static final int WATCHES_MAX = 100;

    private final GrpcCall call;
    private final KeyService keys;
    private final Map<Long, Feed> feeds = new ConcurrentHashMap<>();

    WatchStream(GrpcCall call, KeyService keys) {
        this.call = call;
        this.keys = keys;
        call.onRoom(() -> feeds.values().forEach(Feed::resumeIfRefused));
    }

    @Override
    public void message(byte[] bytes) {
        WatchRequest request = GrpcMethod.parse(WatchRequest.parser(), bytes);
        switch (request.getKindCase()) {
            case CREATE -> create(request.getCreate());
            case CANCEL -> cancel(request.getCancel().getWatchId());
            case PROGRESS -> {
                Feed feed = feeds.get(request.getProgress().getWatchId());
                if (feed != null) feed.requestProgress();
            }
            case KIND_NOT_SET ->
                throw new AttuneException(
                        ErrorCode.INVALID_ARGUMENT, "request: empty (expected: create, cancel or progress)");
        }
    }

    private void create(WatchCreate wanted) {
        long id = wanted.getWatchId();
        if (feeds.size() >= WATCHES_MAX)
            throw new AttuneException(ErrorCode.TOO_LARGE, "watches: more than " + WATCHES_MAX + " on one stream");
        if (wanted.getStartRevision() < 0 || wanted.getFragmentBytesMax() < 0)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "start_revision, fragment_bytes_max: negative");
        WatchSpec spec = new WatchSpec(
                KvMessages.keys(wanted.getKeys()),
                wanted.getStartRevision(),
                wanted.getPrevious(),
                !wanted.getNoPuts(),
                !wanted.getNoDeletes(),
                wanted.getProgress(),
                wanted.getFragmentBytesMax());
        Function<WatchSink, Keyspace.Watch> watch = keys.watch(call.principal(), spec);
        Feed feed = new Feed(id);
        if (feeds.putIfAbsent(id, feed) != null)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "watch_id: open already");
        call.send(WatchResponse.newBuilder()
                .setWatchId(id)
                .setCreated(WatchCreated.getDefaultInstance())
                .build());
        feed.attach(watch.apply(feed::offer));
    }

    private void cancel(long id) {
        Feed feed = feeds.remove(id);
        if (feed == null) return;
        feed.close();
        call.send(WatchResponse.newBuilder()
                .setWatchId(id)
                .setEnded(WatchEnded.getDefaultInstance())
                .build());
    }

    @Override
    public void complete() {
        call.finish();
    }

    @Override
    public void onIdle() {
        feeds.values().forEach(Feed::requestProgress);
    }

    @Override
    public void over() {
        feeds.values().forEach(Feed::close);
        feeds.clear();
    }

    private final class Feed extends GrpcWatchFeed {
        private final long id;

        Feed(long id) {
            super(call);
            this.id = id;
        }

        @Override
        protected void send(WatchMessage message) {
            WatchResponse.Builder response = WatchResponse.newBuilder().setWatchId(id);
            if (message instanceof WatchEvents events) response.setEvents(KvMessages.events(events));
            else if (message instanceof WatchMessage.Progress progress)
                response.setMark(WatchMark.newBuilder().setRevision(progress.revision()));
            else if (message instanceof WatchMessage.Cancelled cancelled) {
                feeds.remove(id, this);
                response.setEnded(WatchEnded.newBuilder()
                        .setProblem(problem(cancelled.code()))
                        .setMessage(cancelled.message())
                        .setCompactedRevision(cancelled.compactedRevision()));
            }
            call.send(response.build());
        }

        private static Problem problem(ErrorCode code) {
            return Problem.newBuilder()
                    .setCode(code.name())
                    .setRetry(code.retry().name())
                    .setNext(Problems.next(code))
                    .build();
        }
    }
}
