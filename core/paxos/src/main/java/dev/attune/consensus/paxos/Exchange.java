package dev.attune.consensus.paxos;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.ConfigurationCodec;
import dev.attune.consensus.paxos.message.Entry;
import dev.attune.consensus.paxos.message.Message;
import dev.attune.consensus.paxos.message.MessageCodec;
import dev.attune.consensus.paxos.quorum.Configuration;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import dev.attune.storage.snapshot.SnapshotHeader;
import dev.attune.transport.PeerTransport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Catches up members that lag far behind. It sends them chosen entries from the log or, if those were compacted, offers
 * a snapshot. The receiver fetches the snapshot in chunks and verifies it as a whole.
 */
final class Exchange {
    /** Message kinds in addition to those of the core. */
    static final int OFFER = 32;

    static final int CHUNK = 33;

    /** Requests only the configuration of a snapshot, for a member that does not need the state. */
    static final int BASE = 34;

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int SNAPSHOT_CHUNK_BYTES = 512 << 10;
    // Allows for slow links. An unresponsive link fails the call sooner.
    private static final Duration CHUNK_TIMEOUT = Duration.ofSeconds(60);

    private final int service;
    private final String group;
    private final Path incoming;
    private final MemberStorage storage;
    private final PeerTransport transport;
    private final LongSupplier applied;
    private final ExecutorService pool;
    private final LongConsumer installer;
    private final @Nullable Skipper skipper;
    private final AtomicBoolean fetching = new AtomicBoolean();

    /**
     * @param applied the slot up to which the log certainly contains the chosen entries. A later entry that the core
     *     knows to be chosen may not be written yet, and its slot may still contain one of a lower ballot
     * @param installer receives a snapshot that was fetched and is durable
     * @param skipper for a witness, which continues after a snapshot without fetching it; otherwise null
     */
    Exchange(
            PaxosOptions options,
            MemberStorage storage,
            PeerTransport transport,
            LongSupplier applied,
            ExecutorService pool,
            LongConsumer installer,
            @Nullable Skipper skipper) {
        this.service = PaxosLog.SERVICE;
        this.group = options.group();
        this.incoming = options.directory().resolve("snapshot-incoming");
        this.storage = storage;
        this.transport = transport;
        this.applied = applied;
        this.pool = pool;
        this.installer = installer;
        this.skipper = skipper;
    }

    /** Continues after a peer's snapshot without fetching it. */
    interface Skipper {
        void skip(long slot, Configuration configuration);
    }

    /** Sends {@code peer} what it lacks from {@code from} on. */
    void catchUp(MemberId peer, long from) {
        background(() -> {
            if (from >= storage.bounds().first()) sendEntries(peer, from);
            else offer(peer, from);
        });
    }

    private interface Work {
        void run() throws IOException;
    }

    private void background(Work work) {
        try {
            pool.execute(() -> {
                try {
                    work.run();
                } catch (IOException | RuntimeException e) {
                    // The lagging member asks again. If the disk is failing, the next write stops this member.
                    LOG.warn("event=catch-up-failed reason=\"{}\"", e.toString());
                }
            });
        } catch (RejectedExecutionException e) {
            // Closed meanwhile.
        }
    }

    private void sendEntries(MemberId peer, long from) throws IOException {
        long end = applied.getAsLong();
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (long slot = from; slot <= end && bytes < CHUNK_BYTES; slot++) {
            Entry entry = storage.read(slot);
            if (entry == null) break;
            bytes += entry.bytes();
            if (!entries.isEmpty() && bytes > CHUNK_BYTES) break;
            entries.add(entry);
        }
        if (!entries.isEmpty()) transport.send(peer, service, MessageCodec.encode(new Message.Learn(entries, end)));
    }

    private void offer(MemberId peer, long from) throws IOException {
        List<Long> snapshots = storage.snapshots().list();
        if (snapshots.isEmpty() || snapshots.get(0) < from) return;
        long index = snapshots.get(0);
        long size = Files.size(storage.snapshots().path(index));
        transport.send(
                peer,
                service,
                new Encoder().byteValue(OFFER).varint(index).varint(size).toArray());
    }

    /** Handles a snapshot message. The response to a chunk request is the chunk's bytes. */
    CompletableFuture<byte[]> handle(MemberId from, byte[] message) {
        Decoder in = new Decoder(message);
        int kind = in.byteValue();
        long index = in.varint();
        long number = in.varint();
        in.expectEnd();
        if (index < 1 || number < 0) throw new MalformedException("snapshot: " + index + ", " + number);
        if (kind == OFFER) {
            if (fetching.compareAndSet(false, true)) background(() -> fetch(from, index, number));
            return CompletableFuture.completedFuture(new byte[0]);
        }
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        background(() -> {
            try {
                answer.complete(
                        kind == BASE
                                ? ConfigurationCodec.encode(storage.configurationIn(index))
                                : chunk(index, number));
            } catch (IOException e) {
                answer.completeExceptionally(
                        new AttuneException(ErrorCode.NOT_FOUND, "snapshot " + index + " is gone", e));
            }
        });
        return answer;
    }

    private byte[] chunk(long index, long offset) throws IOException {
        try (FileChannel file = FileChannel.open(storage.snapshots().path(index))) {
            int length = (int) Math.max(0, Math.min(SNAPSHOT_CHUNK_BYTES, file.size() - offset));
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (bytes.hasRemaining() && file.read(bytes, offset + bytes.position()) >= 0) {}
            return bytes.array();
        }
    }

    private void fetch(MemberId from, long index, long size) throws IOException {
        try {
            if (index <= applied.getAsLong()) return;
            if (skipper != null) {
                skipper.skip(index, ConfigurationCodec.decode(call(from, BASE, index, 0)));
                return;
            }
            copy(from, index, size);
            SnapshotHeader header;
            try (InputStream file = Files.newInputStream(incoming)) {
                header = storage.snapshots().adopt(file);
            }
            if (header.index() != index || !header.clusterId().equals(group))
                throw new IOException("snapshot " + index + " of " + from + " is " + header);
            installer.accept(index);
        } finally {
            Files.deleteIfExists(incoming);
            fetching.set(false);
        }
    }

    private void copy(MemberId from, long index, long size) throws IOException {
        try (var out = Files.newOutputStream(incoming)) {
            for (long at = 0; at < size; ) {
                byte[] bytes = call(from, CHUNK, index, at);
                if (bytes.length == 0 || bytes.length > size - at)
                    throw new IOException("snapshot " + index + ": " + bytes.length + " bytes at " + at);
                out.write(bytes);
                at += bytes.length;
            }
        }
    }

    private byte[] call(MemberId from, int kind, long index, long number) throws IOException {
        byte[] request =
                new Encoder().byteValue(kind).varint(index).varint(number).toArray();
        try {
            return transport
                    .call(from, service, request, CHUNK_TIMEOUT)
                    .get(2 * CHUNK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("snapshot " + index + " of " + from + ": " + e.getMessage(), e);
        }
    }
}
