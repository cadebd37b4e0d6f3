package dev.attune.model.session;

import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Release;
import dev.attune.model.kv.OperationResult;
import dev.attune.model.rollout.Directive;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A frame sent by a node. {@code id} identifies the call or stream, and is 0 for the session itself. */
public sealed interface ServerFrame {
    long id();

    void accept(Handler handler);

    /** Handles each kind of frame in a separate method, so that an unhandled kind is a compile error. */
    interface Handler {
        void hello(Hello frame);

        void result(Result frame);

        void failure(Failure frame);

        void events(Events frame);

        void progress(Progress frame);

        void cancelled(Cancelled frame);

        void pong(Pong frame);

        void config(Config frame);

        void released(Released frame);

        void directed(Directed frame);
    }

    /**
     * The first frame of a session.
     *
     * @param clusterId a client that knows another id refuses the session (S5)
     * @param revision the node's applied revision when the session began
     * @param inFlightMax the node's limit on pending calls
     */
    record Hello(String clusterId, String memberId, String serverVersion, long revision, int inFlightMax)
            implements ServerFrame {
        @Override
        public long id() {
            return 0;
        }

        @Override
        public void accept(Handler handler) {
            handler.hello(this);
        }
    }

    /**
     * The response to a successful call.
     *
     * @param revision the store revision after the call
     * @param result null for calls without a result, such as lease calls and compaction
     */
    record Result(long id, long revision, @Nullable OperationResult result) implements ServerFrame {
        @Override
        public void accept(Handler handler) {
            handler.result(this);
        }
    }

    /**
     * The response to a failed call. The code tells whether the call may still have been applied.
     *
     * @param retryAfterMillis how long to wait before trying again, 0 for no advice
     */
    record Failure(long id, ErrorCode code, String message, long retryAfterMillis) implements ServerFrame {
        public Failure {
            if (retryAfterMillis < 0)
                throw new IllegalArgumentException("retryAfterMillis: " + retryAfterMillis + " (expected: >= 0)");
        }

        @Override
        public void accept(Handler handler) {
            handler.failure(this);
        }
    }

    /** The events of stream {@code id}, in the format of {@link WatchBatch}. All watchers receive the same bytes. */
    record Events(long id, Bytes encoded) implements ServerFrame {
        @Override
        public void accept(Handler handler) {
            handler.events(this);
        }
    }

    /** Everything on stream {@code id} up to and including {@code revision} was delivered (W6). */
    record Progress(long id, long revision) implements ServerFrame {
        @Override
        public void accept(Handler handler) {
            handler.progress(this);
        }
    }

    /**
     * Stream {@code id} has ended.
     *
     * @param compactedRevision for {@code COMPACTED}: the oldest revision still readable, else 0
     */
    record Cancelled(long id, ErrorCode code, String message, long compactedRevision) implements ServerFrame {
        @Override
        public void accept(Handler handler) {
            handler.cancelled(this);
        }
    }

    /** A heartbeat. */
    record Pong(long id) implements ServerFrame {
        @Override
        public void accept(Handler handler) {
            handler.pong(this);
        }
    }

    /**
     * An update of subscription {@code id}, in the format of {@code ConfigCodec}. All subscribers receive the same
     * bytes.
     *
     * @param header null unless the subscription votes
     */
    record Config(long id, @Nullable UpdateHeader header, Bytes encoded) implements ServerFrame {

        /** Creates an update without a header. */
        public Config(long id, Bytes encoded) {
            this(id, null, encoded);
        }

        @Override
        public void accept(Handler handler) {
            handler.config(this);
        }
    }

    /**
     * A release that was published or read.
     *
     * @param revision the store revision at the time of the response
     * @param created whether the call created the release
     * @param warnings the warnings and notes of a write
     */
    record Released(long id, long revision, boolean created, Release release, List<String> warnings)
            implements ServerFrame {

        /** Creates a response without warnings. */
        public Released(long id, long revision, boolean created, Release release) {
            this(id, revision, created, release, List.of());
        }

        @Override
        public void accept(Handler handler) {
            handler.released(this);
        }
    }

    /**
     * A rollout directive for the instance of subscription {@code id}. It is sent after every update of the subscription up to
     * the directive's revision.
     *
     * @param encoded for {@code PREPARE} the proposed update, as {@code ConfigCodec} reads it; else empty
     */
    record Directed(long id, Directive directive, Bytes encoded) implements ServerFrame {
        @Override
        public void accept(Handler handler) {
            handler.directed(this);
        }
    }
}
