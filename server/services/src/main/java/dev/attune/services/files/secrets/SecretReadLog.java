package dev.attune.services.files.secrets;

import dev.attune.access.Principal;
import dev.attune.config.audit.AuditSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes {@code secret.read} audit records. Thread-safe; blocks. */
public final class SecretReadLog {
    private static final Logger LOG = LoggerFactory.getLogger(SecretReadLog.class);

    /** The instances of an application share a token, and some poll, so equal reads are recorded once in this time. */
    private static final long REPEAT_MILLIS = 3_600_000;

    private static final int REMEMBERED_MAX = 10_000;
    private static final int KEYS_NAMED_MAX = 20;

    private final KeyspaceClient reads;
    private final Audit audit;

    private final Map<String, Long> recorded = new ConcurrentHashMap<>();

    public SecretReadLog(KeyspaceClient reads, Audit audit) {
        this.reads = reads;
        this.audit = audit;
    }

    /** Records a read whatever the audit settings are. The caller discloses the secrets only after that succeeded. */
    public void record(Principal caller, SecretRead read) {
        Futures.await(write(caller, read));
    }

    /** Writes one record for the file that was read, and one for each file from which it has a secret. */
    private CompletableFuture<?> write(Principal caller, SecretRead read) {
        return new SecretOriginFinder(reads.async(), read).find().thenCompose(origins -> {
            List<Operation.Txn> records = new ArrayList<>();
            origins.forEach((origin, keys) ->
                    records.add(toTxn(caller, origin, List.copyOf(keys), " (through " + read.file() + ")")));
            records.add(toTxn(caller, target(read), read.keys(), ""));
            return CompletableFuture.allOf(
                    records.stream().map(reads.async()::run).toArray(CompletableFuture<?>[]::new));
        });
    }

    /** Records the read of those secrets of a content that the caller may read, if there are any. */
    public void recordReadable(Principal caller, Coordinate file, FileContent content) {
        SecretRead read = SecretRead.of(file, content, new SecretAccess(reads, file.environment(), caller.rights()));
        if (!read.keys().isEmpty()) record(caller, read);
    }

    /** Records that secrets of a file's namesake in another environment are copied into it. Does nothing without keys. */
    public void recordCopy(Principal caller, String from, Coordinate target, List<String> keys) {
        if (keys.isEmpty()) return;
        Coordinate source = new Coordinate(from, target.application(), target.cluster(), target.file());
        reads.run(toTxn(caller, source.toString(), keys, " (copied to " + target.environment() + ")"));
    }

    private Operation.Txn toTxn(Principal caller, String target, List<String> keys, String purpose) {
        String detail = keys.isEmpty()
                ? "content"
                : String.join(", ", keys.subList(0, Math.min(keys.size(), KEYS_NAMED_MAX)))
                        + (keys.size() > KEYS_NAMED_MAX ? " and " + (keys.size() - KEYS_NAMED_MAX) + " more" : "");
        return new Operation.Txn(
                List.of(), List.of(audit.record(caller.name(), "secret.read", target, detail + purpose)), List.of());
    }

    /**
     * Records reads in the background when the audit settings ask for it. Applications must get their configuration
     * without a majority too, so a record that cannot be written is only logged.
     */
    public void recordIfEnabled(Principal caller, List<SecretRead> secrets) {
        if (secrets.isEmpty()) return;
        reads.async().one(AuditSettings.key(), ReadLevel.STALE).thenAccept(found -> {
            if (found.isPresent() && AuditSettings.decode(found.get().value()).secretReads())
                secrets.forEach(read -> recordOnce(caller, read));
        });
    }

    private void recordOnce(Principal caller, SecretRead read) {
        if (recorded.size() >= REMEMBERED_MAX) recorded.clear();
        String key = caller.tokenId() + " " + caller.name() + " " + target(read) + " "
                + Objects.hash(read.keys(), read.imported());
        long period = audit.millis() / REPEAT_MILLIS;
        Long last = recorded.put(key, period);
        if (last != null && last == period) return;
        write(caller, read).whenComplete((done, failure) -> {
            if (failure == null) return;
            recorded.remove(key);
            LOG.warn("event=secret-read-not-audited who=\"{}\" target=\"{}\"", caller.name(), target(read));
        });
    }

    private static String target(SecretRead read) {
        return read.file() + (read.release() > 0 ? " release " + read.release() : "");
    }
}
