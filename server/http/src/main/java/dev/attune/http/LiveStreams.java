package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.http.memory.MemoryBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Tracks every open event stream, WebSocket, download and gRPC stream by its token. A stream is closed when the token
 * is revoked or expires, or when a group that grants it permissions changes (W10). Thread-safe.
 */
public final class LiveStreams {
    private static final int REVOCATIONS_MAX = 10_000;

    private final ConcurrentHashMap<String, Set<Open>> byToken = new ConcurrentHashMap<>();
    // Recent revocations, for streams that were authorized before the revocation but are registered after it.
    private final Map<String, Long> revocations = Collections.synchronizedMap(new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > REVOCATIONS_MAX;
        }
    });

    private final MemoryBudget memory;
    private final GrantMemory grants;

    public LiveStreams() {
        this(MemoryBudget.ofHeap());
    }

    public LiveStreams(MemoryBudget memory) {
        this.memory = memory;
        this.grants = new GrantMemory(memory.subscriptions());
    }

    /** Returns the budget that the buffers of these streams, and the requests of their listeners, count against. */
    public MemoryBudget memory() {
        return memory;
    }

    private static final class Open {
        private final Principal caller;
        private final Runnable closer;
        private final boolean download;

        Open(Principal caller, Runnable closer, boolean download) {
            this.download = download;
            this.caller = caller;
            this.closer = closer;
        }
    }

    /** Registers a stream with the action that closes it. Returns the action that unregisters it. */
    public Runnable add(Principal caller, Runnable closer) {
        return register(new Open(caller, closer, false));
    }

    /** Works like {@link #add}, for a response that its client cannot resume. */
    Runnable addDownload(Principal caller, Runnable closer) {
        return register(new Open(caller, closer, true));
    }

    private Runnable register(Open open) {
        Principal caller = open.caller;
        grants.add(caller);
        byToken.compute(caller.tokenId(), (id, known) -> {
            Set<Open> all = known == null ? ConcurrentHashMap.newKeySet() : known;
            all.add(open);
            return all;
        });
        return () -> byToken.computeIfPresent(caller.tokenId(), (id, known) -> {
            if (known.remove(open)) grants.remove(caller);
            return known.isEmpty() ? null : known;
        });
    }

    /**
     * Closes the streams of a token that was revoked at this revision, and of its sessions. The id may also be that of
     * one session.
     */
    public void closeForToken(String tokenId, long revision) {
        revocations.put(token(tokenId), revision);
        byToken.forEach((id, all) -> {
            if (id.equals(tokenId) || parent(id).equals(tokenId)) close(all, each -> true);
        });
    }

    /** Returns the token id of a session, which is the part of its id before the dot. */
    private static String parent(String id) {
        return id.substring(0, Math.max(0, id.indexOf('.')));
    }

    /** Closes the streams whose permissions come from a group that changed at this revision. */
    public void closeForGroup(String group, long revision) {
        revocations.put(group(group), revision);
        byToken.values()
                .forEach(all -> close(all, each -> each.groups().contains(group) && each.rightsRevision() < revision));
    }

    /**
     * Closes the streams whose token has expired, or whose permissions were revoked before they were registered. Called
     * about once a second.
     */
    public void closeExpired(long nowMillis) {
        byToken.values().forEach(all -> close(all, each -> isOver(each, nowMillis)));
    }

    /** Returns whether the caller's token has expired, or its permissions were revoked after it authenticated. */
    public boolean isOver(Principal caller, long nowMillis) {
        if (caller.expiresMillis() > 0 && caller.expiresMillis() <= nowMillis) return true;
        if (revocations.isEmpty()) return false;
        if (wasRevoked(token(caller.tokenId()), caller) || wasRevoked(token(parent(caller.tokenId())), caller))
            return true;
        return caller.groups().stream().anyMatch(each -> wasRevoked(group(each), caller));
    }

    private boolean wasRevoked(String what, Principal caller) {
        return revocations.getOrDefault(what, 0L) > caller.rightsRevision();
    }

    private static String token(String id) {
        return "token/" + id;
    }

    private static String group(String name) {
        return "group/" + name;
    }

    private static void close(Set<Open> all, Predicate<Principal> which) {
        for (Open each : List.copyOf(all)) if (which.test(each.caller)) each.closer.run();
    }

    /** Returns the ids of the tokens and sessions that have an open stream. */
    public List<String> listTokenIds() {
        return List.copyOf(byToken.keySet());
    }

    /** Returns the number of open streams. */
    public int count() {
        return byToken.values().stream().mapToInt(Set::size).sum();
    }

    /** Closes the streams that wait for changes, so that their clients reconnect. */
    public void closeAllButDownloads() {
        for (Open each : byToken.values().stream().flatMap(Set::stream).toList()) if (!each.download) each.closer.run();
    }

    /** Closes every stream. */
    public void closeAll() {
        new ArrayList<>(byToken.values()).forEach(all -> close(all, each -> true));
    }
}
