package dev.attune.services.files.policies;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.config.format.Documents;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.memory.Caches;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.tuning.policy.Policy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Caches releases and the policies compiled from them. Releases are immutable, so entries never go stale. Thread-safe;
 * blocks.
 */
public final class PolicyCache {
    private static final int CACHED_MAX = 512;
    private static final int CACHED_RELEASE_BYTES_MAX = 16 << 10;

    private final KeyspaceClient reads;
    private final PolicyTexts texts;
    private final Cache<Bytes, Release> releases = Caches.createSoft(CACHED_MAX);
    private final Cache<Bytes, Page> pages = Caches.createSoft(CACHED_MAX);

    /**
     * The parsed content of a policy file.
     *
     * @param problem why the file can no longer be parsed; empty if it can
     */
    public record Page(List<Policy> policies, Release release, String problem) {
        public Page {
            policies = List.copyOf(policies);
        }
    }

    public PolicyCache(KeyspaceClient reads, PolicyTexts texts) {
        this.reads = reads;
        this.texts = texts;
    }

    /** Returns a release of a file. Fails with {@code NOT_FOUND}. */
    public Release release(Coordinate file, long number) {
        Bytes key = FileKeys.release(file, number);
        Release known = releases.getIfPresent(key);
        if (known != null) return known;
        Optional<KeyValue> found = reads.one(key, ReadLevel.STALE);
        Release read = found.map(each -> StoredRelease.decode(each).release())
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.NOT_FOUND, "There is no release " + number + " of " + file + "."));
        if (read.text().size() <= CACHED_RELEASE_BYTES_MAX) releases.put(key, read);
        return read;
    }

    /** Returns the policies in a release of a file. */
    public Page page(Coordinate file, long number) {
        Bytes key = FileKeys.release(file, number);
        Page known = pages.getIfPresent(key);
        if (known != null) return known;
        Release release = release(file, number);
        return Futures.await(PolicyTexts.compile(release.text().size(), () -> {
            // An earlier request in the queue may have compiled it.
            Page page = Objects.requireNonNullElseGet(pages.getIfPresent(key), () -> compile(file, release));
            pages.put(key, page);
            return page;
        }));
    }

    /** Returns the policies in a valid text that is not released yet. */
    List<Policy> parse(Coordinate file, String text) {
        return Futures.await(PolicyTexts.compile(text.length(), () -> texts.readStored(file, text)));
    }

    private Page compile(Coordinate file, Release release) {
        try {
            return new Page(texts.readStored(file, Documents.decode(release.text())), release, "");
        } catch (AttuneException e) {
            // A member with another version accepted this release.
            return new Page(List.of(), release, String.valueOf(e.getMessage()));
        }
    }
}
