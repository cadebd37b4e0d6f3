package dev.attune.model.session;

import dev.attune.model.Bytes;
import dev.attune.model.RequestId;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FreeText;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyReport;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.Answer;
import dev.attune.model.signal.LogLine;
import dev.attune.model.signal.Measurement;
import dev.attune.model.signal.SignalCodec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A frame sent by a client. {@code id} identifies a call or a stream. The client chooses an id that is unique among the
 * session's pending calls, or among its open streams. Every response repeats the id.
 */
public sealed interface ClientFrame {
    long id();

    void accept(Handler handler);

    /** Handles each kind of frame in a separate method, so that an unhandled kind is a compile error. */
    interface Handler {
        void read(Read frame);

        void write(Write frame);

        void compact(Compact frame);

        void grantLease(GrantLease frame);

        void revokeLease(RevokeLease frame);

        void keepAlive(KeepAlive frame);

        void openWatch(OpenWatch frame);

        void credit(Credit frame);

        void closeStream(CloseStream frame);

        void exiting(Exiting frame);

        void ping(Ping frame);

        void subscribe(Subscribe frame);

        void publish(Publish frame);

        void rollBack(RollBack frame);

        void readFile(ReadFile frame);

        void report(Report frame);

        void answered(Answered frame);

        void measured(Measured frame);

        void startFailed(StartFailed frame);
    }

    /**
     * Reads a range, or runs a read-only transaction.
     *
     * @param linearizable whether the read must see every write acknowledged before it began
     * @param minRevision the oldest acceptable revision if the read is not linearizable; 0 for any
     */
    record Read(long id, Operation operation, boolean linearizable, long minRevision) implements ClientFrame {
        public Read {
            if (minRevision < 0)
                throw new IllegalArgumentException("minRevision: " + minRevision + " (expected: >= 0)");
        }

        @Override
        public void accept(Handler handler) {
            handler.read(this);
        }
    }

    /** Writes keys. A retry with the same request id is idempotent (G4). */
    record Write(long id, RequestId requestId, Operation operation) implements ClientFrame {
        @Override
        public void accept(Handler handler) {
            handler.write(this);
        }
    }

    /** Compacts the history before {@code revision}. */
    record Compact(long id, long revision) implements ClientFrame {
        @Override
        public void accept(Handler handler) {
            handler.compact(this);
        }
    }

    /**
     * Creates a lease under an id the client chose, so that a retry cannot create a second lease.
     *
     * @param ttlMillis time to live without keep-alive, in milliseconds
     */
    record GrantLease(long id, long leaseId, long ttlMillis) implements ClientFrame {
        public GrantLease {
            if (leaseId == 0) throw new IllegalArgumentException("leaseId: 0 (expected: not 0)");
            if (ttlMillis < 1) throw new IllegalArgumentException("ttlMillis: " + ttlMillis + " (expected: >= 1)");
        }

        @Override
        public void accept(Handler handler) {
            handler.grantLease(this);
        }
    }

    /** Revokes a lease and deletes its keys. */
    record RevokeLease(long id, long leaseId) implements ClientFrame {
        @Override
        public void accept(Handler handler) {
            handler.revokeLease(this);
        }
    }

    /** Renews a lease. */
    record KeepAlive(long id, long leaseId) implements ClientFrame {
        @Override
        public void accept(Handler handler) {
            handler.keepAlive(this);
        }
    }

    /**
     * Opens a watch as stream {@code id}.
     *
     * @param startRevision first revision of interest; 0 for everything after the present one
     * @param wants the event filter and delivery options
     * @param credit how many bytes of events may be sent before more credit is given
     */
    record OpenWatch(long id, KeyRange range, long startRevision, Wants wants, long credit) implements ClientFrame {
        public OpenWatch {
            if (startRevision < 0)
                throw new IllegalArgumentException("startRevision: " + startRevision + " (expected: >= 0)");
            if (credit < 0) throw new IllegalArgumentException("credit: " + credit + " (expected: >= 0)");
        }

        @Override
        public void accept(Handler handler) {
            handler.openWatch(this);
        }
    }

    /**
     * The event filter and delivery options of a watch.
     *
     * @param previous whether events carry the key as it was before
     * @param progress whether progress marks are sent when idle (W6)
     * @param fragmentBytesMax a revision's events are split into fragments of about this size; 0 never splits
     */
    record Wants(boolean previous, boolean puts, boolean deletes, boolean progress, int fragmentBytesMax) {
        /** Puts and deletes with progress marks, unsplit. */
        public static final Wants EVENTS = new Wants(false, true, true, true, 0);

        public Wants {
            if (fragmentBytesMax < 0)
                throw new IllegalArgumentException("fragmentBytesMax: " + fragmentBytesMax + " (expected: >= 0)");
        }

        public Wants withPrevious() {
            return new Wants(true, puts, deletes, progress, fragmentBytesMax);
        }
    }

    /** Grants flow-control credit on stream {@code id} for {@code bytes} that the client has processed. */
    record Credit(long id, long bytes) implements ClientFrame {
        public Credit {
            if (bytes < 1) throw new IllegalArgumentException("bytes: " + bytes + " (expected: >= 1)");
        }

        @Override
        public void accept(Handler handler) {
            handler.credit(this);
        }
    }

    /** Closes stream {@code id}. Messages in flight may still arrive. */
    record CloseStream(long id) implements ClientFrame {
        @Override
        public void accept(Handler handler) {
            handler.closeStream(this);
        }
    }

    /**
     * Says that the process of a subscription ends itself, and not because of a change that it is applying. Before a {@link CloseStream}, it says
     * that no signal has caused that orderly stop.
     */
    record Exiting(long id) implements ClientFrame {
        @Override
        public void accept(Handler handler) {
            handler.exiting(this);
        }
    }

    /** Requests a heartbeat. */
    record Ping(long id) implements ClientFrame {
        @Override
        public void accept(Handler handler) {
            handler.ping(this);
        }
    }

    /**
     * Subscribes to the files of an instance's application as stream {@code id}.
     *
     * @param files names of interest; empty for every file
     * @param resumeAfterRevision the last applied revision; 0 to start with the complete state
     * @param credit how many bytes of updates may be sent before more credit is given
     * @param votes whether the client takes part in writes and rollouts. If false, it only observes: it gets no directives, and sends no reports
     * @param openWrites those of the last {@link UpdateHeader}; null if the last update had none
     */
    record Subscribe(
            long id,
            InstanceSpec instance,
            List<String> files,
            long resumeAfterRevision,
            long credit,
            boolean votes,
            @Nullable List<Long> openWrites)
            implements ClientFrame {

        public Subscribe {
            files = List.copyOf(files);
            if (resumeAfterRevision < 0)
                throw new IllegalArgumentException("resumeAfterRevision: " + resumeAfterRevision + " (expected: >= 0)");
            if (credit < 0) throw new IllegalArgumentException("credit: " + credit + " (expected: >= 0)");
        }

        @Override
        public void accept(Handler handler) {
            handler.subscribe(this);
        }
    }

    /**
     * Publishes a release. The frame names the release to replace, so a retry is idempotent (G4).
     *
     * @param base number of the release that must be current; 0 for no file
     */
    record Publish(long id, Coordinate file, Bytes text, String message, long base) implements ClientFrame {
        public Publish {
            if (base < 0) throw new IllegalArgumentException("base: " + base + " (expected: >= 0)");
        }

        @Override
        public void accept(Handler handler) {
            handler.publish(this);
        }
    }

    /**
     * Publishes a new release with the content of an earlier release.
     *
     * @param release the number of the earlier release
     * @param base the number of the release that must be current
     */
    record RollBack(long id, Coordinate file, long release, String message, long base) implements ClientFrame {
        public RollBack {
            if (release < 1) throw new IllegalArgumentException("release: " + release + " (expected: >= 1)");
            if (base < 1) throw new IllegalArgumentException("base: " + base + " (expected: >= 1)");
        }

        @Override
        public void accept(Handler handler) {
            handler.rollBack(this);
        }
    }

    /** Reads a release of a file; number 0 for the current one. */
    record ReadFile(long id, Coordinate file, long release) implements ClientFrame {
        public ReadFile {
            if (release < 0) throw new IllegalArgumentException("release: " + release + " (expected: >= 0)");
        }

        @Override
        public void accept(Handler handler) {
            handler.readFile(this);
        }
    }

    /**
     * Reports the status of a subscription's releases and the keys that the application reads. Has no response.
     *
     * @param id the subscription's id
     * @param files the present state of every file that was offered
     * @param readKeys keys that were read for the first time since the last report
     */
    record Report(long id, List<FileState> files, List<String> readKeys) implements ClientFrame {
        /** The maximum number of keys in a report. */
        public static final int KEYS_MAX = 1000;

        public Report {
            files = List.copyOf(files);
            readKeys = List.copyOf(readKeys);
            if (readKeys.size() > KEYS_MAX)
                throw new IllegalArgumentException("readKeys: " + readKeys.size() + " (expected: <= " + KEYS_MAX + ")");
        }

        @Override
        public void accept(Handler handler) {
            handler.report(this);
        }
    }

    /**
     * The status of a release at an instance.
     *
     * @param applied true if the release is active, false if it was rejected
     * @param reason the cause of the rejection; empty when applied
     * @param keys the status of the changed keys; null if there is none, as for a release that still runs after a rejection
     */
    record FileState(
            String file,
            long release,
            boolean applied,
            String reason,
            @Nullable KeyReport keys) {

        private static final int REASON_MAX = 1000;

        /** Creates a state without key statuses. */
        public FileState(String file, long release, boolean applied, String reason) {
            this(file, release, applied, reason, null);
        }

        public FileState {
            reason = FreeText.redact(reason);
            dev.attune.model.config.Names.requireFile("file", file);
            if (release < 1) throw new IllegalArgumentException("release: " + release + " (expected: >= 1)");
            if (reason.length() > REASON_MAX) reason = reason.substring(0, REASON_MAX);
        }
    }

    /**
     * An instance's response to a directive of subscription {@code id}.
     *
     * @param id the subscription's id
     */
    record Answered(long id, Answer answer) implements ClientFrame {

        @Override
        public void accept(Handler handler) {
            handler.answered(this);
        }
    }

    /**
     * Reports the metrics and log lines of the instance of subscription {@code id}. Has no response.
     *
     * @param id the subscription's id
     */
    record Measured(long id, List<Measurement> measurements, List<LogLine> lines) implements ClientFrame {
        public Measured {
            measurements = List.copyOf(measurements);
            lines = List.copyOf(lines);
            if (measurements.size() > SignalCodec.COUNT_MAX || lines.size() > SignalCodec.COUNT_MAX)
                throw new IllegalArgumentException("measurements, lines: " + measurements.size() + ", " + lines.size()
                        + " (expected: <= " + SignalCodec.COUNT_MAX + " each)");
        }

        @Override
        public void accept(Handler handler) {
            handler.measured(this);
        }
    }

    /**
     * Reports that an instance could not start. The node responds when it has stored the report.
     *
     * @param instance an instance that has a subscription in this session
     * @param releases the release of each file that it started with; at most {@link #FILES_MAX}
     * @param cause the root cause, without secret values; truncated to {@link Answer#REASON_MAX} characters
     */
    record StartFailed(long id, InstanceSpec instance, Map<String, Long> releases, String cause)
            implements ClientFrame {
        /** The maximum number of files in a report. */
        public static final int FILES_MAX = 20;

        public StartFailed {
            if (releases.size() > FILES_MAX)
                throw new IllegalArgumentException(
                        "releases: " + releases.size() + " (expected: <= " + FILES_MAX + ")");
            releases = Collections.unmodifiableMap(new TreeMap<>(releases));
            releases.keySet().forEach(file -> dev.attune.model.config.Names.requireFile("file", file));
            cause = FreeText.redact(cause);
            if (cause.length() > Answer.REASON_MAX) cause = cause.substring(0, Answer.REASON_MAX);
        }

        @Override
        public void accept(Handler handler) {
            handler.startFailed(this);
        }
    }
}
