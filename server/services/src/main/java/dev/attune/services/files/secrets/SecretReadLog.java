package dev.attune.services.files.secrets;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.audit.AuditSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditLog;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which reads of secrets are audited, and writes their {@code secret.read} records. Thread-safe. */
public final class SecretReadLog {
    private static final Logger LOG = LoggerFactory.getLogger(SecretReadLog.class);

    /** The instances of an application share a token, and some poll, so equal reads are recorded once in this time. */
    private static final long REPEAT_MILLIS = 3_600_000;

    private static final int REMEMBERED_MAX = 10_000;
    private static final int KEYS_PER_RECORD = 100;
    private static final Set<Verb> APPLICATION_VERBS = Set.of(Verb.READ, Verb.READ_SECRET, Verb.REPORT);

    private final KeyspaceClient reads;
    private final Audit audit;

    private final Map<String, Long> recorded = new ConcurrentHashMap<>();

    public SecretReadLog(KeyspaceClient reads, Audit audit) {
        this.reads = reads;
        this.audit = audit;
    }

    /**
     * Records reads whoever the caller is: for each, the file that was read and the files from which it has secrets. The caller discloses the secrets
     * only after that succeeded. Does not block.
     */
    public CompletableFuture<Void> record(Principal caller, List<SecretRead> secrets) {
        return CompletableFuture.runAsync(
                () -> secrets.forEach(read -> new SecretOriginFinder(reads, read)
                        .find()
                        .forEach((origin, keys) -> write(
                                caller,
                                origin,
                                keys,
                                origin.equals(target(read)) ? "" : " (through " + read.file() + ")"))),
                Thread::startVirtualThread);
    }

    /** Records that secrets of a file's namesake in another environment are copied into it. Does nothing without keys. Blocks. */
    public void recordCopy(Principal caller, String from, Coordinate target, List<String> keys) {
        if (keys.isEmpty()) return;
        Coordinate source = new Coordinate(from, target.application(), target.cluster(), target.file());
        write(caller, source.toString(), keys, " (copied to " + target.environment() + ")");
    }

    /** Writes as many records as it takes to name all keys, so that a search finds the read by each. */
    private void write(Principal caller, String target, Collection<String> keys, String purpose) {
        AuditLog log = new AuditLog(reads, audit);
        (keys.isEmpty() ? List.of("content") : keys)
                .stream()
                        .gather(Gatherers.windowFixed(KEYS_PER_RECORD))
                        .forEach(some ->
                                log.write(caller.name(), "secret.read", target, String.join(", ", some) + purpose));
    }

    /**
     * Records the reads of a person, and those of an application if the audit settings ask for it. Clients must get their configuration
     * without a majority too, so this does not wait, and a record that cannot be written is only logged.
     */
    public void recordInBackground(Principal caller, List<SecretRead> secrets) {
        if (secrets.isEmpty()) return;
        if (!isApplication(caller)) secrets.forEach(read -> recordOnce(caller, read));
        else
            reads.async().one(AuditSettings.key(), ReadLevel.STALE).thenAccept(found -> {
                if (found.isPresent()
                        && AuditSettings.decode(found.get().value()).secretReads())
                    secrets.forEach(read -> recordOnce(caller, read));
            });
    }

    /** A token does not say who holds it, so one with more permissions on files than an application needs counts as a person's. */
    private static boolean isApplication(Principal caller) {
        return !caller.login()
                && caller.grants().stream().allMatch(grant -> APPLICATION_VERBS.containsAll(grant.verbs()));
    }

    private void recordOnce(Principal caller, SecretRead read) {
        if (recorded.size() >= REMEMBERED_MAX) recorded.clear();
        String key = caller.tokenId() + " " + caller.name() + " " + target(read) + " "
                + Objects.hash(read.keys(), read.unlocated());
        long period = audit.millis() / REPEAT_MILLIS;
        Long last = recorded.put(key, period);
        if (last != null && last == period) return;
        record(caller, List.of(read)).whenComplete((done, failure) -> {
            if (failure == null) return;
            recorded.remove(key);
            LOG.warn("event=secret-read-not-audited who=\"{}\" target=\"{}\"", caller.name(), target(read));
        });
    }

    private static String target(SecretRead read) {
        return SecretOriginFinder.toTarget(read.file(), read.release());
    }
}
