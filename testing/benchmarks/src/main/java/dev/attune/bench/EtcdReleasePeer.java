package dev.attune.bench;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Publishes a file in etcd as Attune stores it: one transaction writes a release, the file's pointer and an audit record, if the pointer
 * is unchanged. Keys and values have the sizes of Attune's.
 */
final class EtcdReleasePeer extends EtcdPeer {
    private static final int RELEASE_HEADER_BYTES = 77;
    private static final int POINTER_BYTES = 52;
    private static final int AUDIT_RECORD_BYTES = 435;

    // Of the files that were changed; the others are at their first.
    private final Map<Integer, Long> releases = new ConcurrentHashMap<>();
    private final AtomicLong records = new AtomicLong();

    EtcdReleasePeer(List<String> endpoints) {
        super(endpoints);
    }

    @Override
    public CompletableFuture<?> putFile(int number, byte[] text) {
        return publish(number, text, 0);
    }

    @Override
    public CompletableFuture<?> changeFile(int number, byte[] text) {
        long current = releases.getOrDefault(number, 1L);
        return publish(number, text, current).thenRun(() -> releases.put(number, current + 1));
    }

    private CompletableFuture<?> publish(int number, byte[] text, long current) {
        String application = "file/bench/app" + number / 100;
        String file = "/default/file" + number % 100 + ".txt";
        ByteSequence pointer = bytes(application + "/active" + file);
        String release = application + "/release" + file + "/" + pad(current + 1, 19);
        String audit =
                "audit/waiting/" + pad(System.currentTimeMillis(), 15) + "-" + pad(records.incrementAndGet(), 20);
        return client().getKVClient()
                .txn()
                .If(new Cmp(pointer, Cmp.Op.EQUAL, CmpTarget.version(current)))
                .Then(
                        put(bytes(release), Arrays.copyOf(text, text.length + RELEASE_HEADER_BYTES)),
                        put(pointer, new byte[POINTER_BYTES]),
                        put(bytes(audit), new byte[AUDIT_RECORD_BYTES]))
                .commit()
                .thenAccept(response -> {
                    if (!response.isSucceeded())
                        throw new IllegalStateException("file " + number + " is not at release " + current);
                });
    }

    private static String pad(long number, int digits) {
        String text = Long.toString(number);
        return "0".repeat(digits - text.length()) + text;
    }

    private static Op put(ByteSequence key, byte[] value) {
        return Op.put(key, ByteSequence.from(value), PutOption.DEFAULT);
    }
}
