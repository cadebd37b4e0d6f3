package dev.attune.facades.etcd;

import com.google.protobuf.ByteString;
import dev.attune.facades.etcd.wire.WatchCreateRequest;
import dev.attune.facades.etcd.wire.WatchRequest;
import dev.attune.facades.etcd.wire.WatchResponse;
import dev.attune.http.Problems;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.grpc.ServerCall;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keys.GrpcWatchFeed;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/** The watches of one call. Requests arrive on the connection's event loop, and watch messages on any thread. */
final class EtcdWatchStream implements GrpcMethod.Inbound {
    /** The watch id of a response that concerns no single watch, such as that to a progress request. */
    private static final long EVERY_WATCH = -1;

    private static final int WATCHES_MAX = 1_000;
    private static final int FRAGMENT_BYTES = 1 << 20;
    private static final int PENDING_BYTES = 512;
    private static final long REQUEST_COPIES = 3;
    private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[] {0});

    private final ServerCall call;
    private final KeyService keys;
    private final MemoryPool requests;
    // Unlike hash tables, skip lists shrink when watches are cancelled.
    private final Map<Long, Feed> feeds = new ConcurrentSkipListMap<>();
    // The watches that must still report their revision before a progress request gets its response.
    private final Map<Long, Feed> asked = new ConcurrentSkipListMap<>();
    private long nextId;

    EtcdWatchStream(ServerCall call, KeyService keys, MemoryPool requests) {
        this.call = call;
        this.keys = keys;
        this.requests = requests;
        call.onRoom(() -> feeds.values().forEach(Feed::resumeIfRefused));
    }

    @Override
    public void message(byte[] bytes) {
        WatchRequest request = GrpcMethod.parse(WatchRequest.parser(), bytes);
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> progress();
            case REQUESTUNION_NOT_SET -> {}
        }
    }

    private void create(WatchCreateRequest wanted) {
        KeyRange range =
                RequestMapper.keys(wanted.getKey().isEmpty() ? FIRST_KEY : wanted.getKey(), wanted.getRangeEnd());
        if (!range.isSingleKey() && !range.isUnbounded() && range.start().compareTo(range.end()) >= 0) {
            refuse(EVERY_WATCH, "mvcc: watcher range is empty");
            return;
        }
        long id = wanted.getWatchId();
        if (id == 0) while (feeds.containsKey(nextId)) nextId++;
        long chosen = id == 0 ? nextId++ : id;
        if (feeds.size() >= WATCHES_MAX) {
            refuse(EVERY_WATCH, "etcdserver: more than " + WATCHES_MAX + " watches on one stream");
            return;
        }
        Feed feed = new Feed(chosen, wanted.getStartRevision(), wanted.getProgressNotify());
        if (feeds.putIfAbsent(chosen, feed) != null) {
            refuse(EVERY_WATCH, "mvcc: duplicate watch ID provided on the WatchStream");
            return;
        }
        // The current revision is sent first, and the watch starts after it.
        Operation.Range look = Operation.Range.of(range).withLimit(1).withView(Operation.View.COUNT_ONLY);
        try {
            requests.during(
                            PENDING_BYTES + REQUEST_COPIES * wanted.getSerializedSize(),
                            () -> keys.read(call.principal(), look, ReadLevel.STALE))
                    .thenAccept(now -> open(feed, wanted, range, now.revision()))
                    .whenComplete((opened, failure) -> {
                        if (failure != null && !refuseAlone(feed, failure)) call.fail(failure);
                    });
        } catch (AttuneException e) {
            if (!refuseAlone(feed, e)) throw e;
        }
    }

    /** Refuses a watch that could not be opened. Returns false if the failure must end the whole stream instead. */
    private boolean refuseAlone(Feed feed, Throwable failure) {
        forget(feed);
        ErrorCode code = Problems.unwrap(failure) instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL;
        if (code != ErrorCode.PERMISSION_DENIED && code != ErrorCode.OVERLOADED) return false;
        refuse(
                feed.id,
                code == ErrorCode.OVERLOADED ? "etcdserver: too many requests" : "etcdserver: permission denied");
        return true;
    }

    private void open(Feed feed, WatchCreateRequest wanted, KeyRange range, long revision) {
        // The store refuses a start in the future, so the feed skips the revisions before it.
        WatchSpec spec = new WatchSpec(
                range,
                wanted.getStartRevision() > 0 ? Math.min(wanted.getStartRevision(), revision + 1) : revision + 1,
                wanted.getPrevKv(),
                !wanted.getFiltersList().contains(WatchCreateRequest.FilterType.NOPUT),
                !wanted.getFiltersList().contains(WatchCreateRequest.FilterType.NODELETE),
                wanted.getProgressNotify(),
                wanted.getFragment() ? FRAGMENT_BYTES : 0);
        feed.delivered = spec.startRevision() - 1;
        Function<WatchSink, Keyspace.Watch> watch = keys.watch(call.principal(), spec);
        call.send(WatchResponse.newBuilder()
                .setHeader(ResponseMapper.header(revision))
                .setWatchId(feed.id)
                .setCreated(true)
                .build());
        feed.attach(watch.apply(feed::offer));
    }

    private void refuse(long id, String reason) {
        call.send(WatchResponse.newBuilder()
                .setHeader(ResponseMapper.header(0))
                .setWatchId(id)
                .setCreated(true)
                .setCanceled(true)
                .setCancelReason(reason)
                .build());
    }

    private void cancel(long id) {
        Feed feed = feeds.get(id);
        if (feed == null) return;
        forget(feed);
        feed.close();
        call.send(WatchResponse.newBuilder()
                .setHeader(ResponseMapper.header(feed.delivered))
                .setWatchId(id)
                .setCanceled(true)
                .build());
    }

    private void forget(Feed feed) {
        feeds.remove(feed.id, feed);
        asked.remove(feed.id, feed);
    }

    private void progress() {
        if (feeds.isEmpty()) keys.revision(call.principal()).thenAccept(revision -> mark(EVERY_WATCH, revision));
        asked.putAll(feeds);
        feeds.values().forEach(Feed::requestProgress);
    }

    /** Responds to a progress request when all watches have reported, with a revision that each of them has reached. */
    private void reached(Feed feed, long revision) {
        if (asked.remove(feed.id, feed) && asked.isEmpty())
            mark(
                    EVERY_WATCH,
                    feeds.values().stream().mapToLong(each -> each.delivered).reduce(revision, Math::min));
        else if (feed.reportsProgress && revision + 1 >= feed.startRevision) mark(feed.id, revision);
    }

    private void mark(long id, long revision) {
        call.send(WatchResponse.newBuilder()
                .setHeader(ResponseMapper.header(revision))
                .setWatchId(id)
                .build());
    }

    @Override
    public void complete() {
        // As in etcd, watches continue after the client's last request.
        if (feeds.isEmpty()) call.finish();
    }

    @Override
    public void over() {
        feeds.values().forEach(Feed::close);
        feeds.clear();
    }

    private final class Feed extends GrpcWatchFeed {
        private final long id;
        private final long startRevision;
        private final boolean reportsProgress;
        private volatile long delivered;

        Feed(long id, long startRevision, boolean reportsProgress) {
            super(call);
            this.startRevision = startRevision;
            this.id = id;
            this.reportsProgress = reportsProgress;
        }

        @Override
        protected void send(WatchMessage message) {
            if (message instanceof WatchEvents events) {
                delivered = events.revision();
                if (delivered >= startRevision) call.send(ResponseMapper.events(id, events));
            } else if (message instanceof WatchMessage.Progress progress) {
                delivered = progress.revision();
                reached(this, progress.revision());
            } else if (message instanceof WatchMessage.Cancelled cancelled) {
                forget(this);
                call.send(WatchResponse.newBuilder()
                        .setHeader(ResponseMapper.header(delivered))
                        .setWatchId(id)
                        .setCanceled(true)
                        .setCompactRevision(cancelled.compactedRevision())
                        .setCancelReason(cancelled.code() == ErrorCode.COMPACTED ? "" : cancelled.message())
                        .build());
            }
        }
    }
}
