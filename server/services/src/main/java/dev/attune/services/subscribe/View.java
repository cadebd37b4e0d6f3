package dev.attune.services.subscribe;

import dev.attune.config.release.RolloutLock;
import dev.attune.model.AttuneException;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.write.ReleaseEffect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The subscribers with the same {@link ViewKey}, and their updates. An update is built once for all members with the
 * same canary (gray) releases. Not thread-safe.
 */
final class View {
    // Distinct revisions that reconnecting clients resume from, between two changes.
    private static final int RESUMES_MAX = 256;
    private static final int RESUMES_PER_MEMBER = 8;

    final ViewKey key;
    private final Function<ConfigUpdate, SharedUpdate> reveal;
    final Set<Subscriber> members = new LinkedHashSet<>();
    private final FileCache cache;
    // By Resume, Switch or Proposed, and the complete updates by CanarySelection. Only the slot retains a key, so
    // eviction frees
    // both.
    private final Map<Object, FileCache.Slot<Cached>> updates = new WeakHashMap<>();

    private record Cached(Object key, Optional<SharedUpdate> update) {}

    /** The position from which a subscriber is notified. */
    private record Resume(CanarySelection selection, long earlier) {}

    /** The cache key for the update from one selection to another. */
    private record Switch(CanarySelection now, CanarySelection then) {}

    /** A proposal for the members with these canary releases. */
    private record Proposed(ProposedWrite proposal, CanarySelection selection) {}

    View(ViewKey key, FileCache cache, Function<ConfigUpdate, SharedUpdate> reveal) {
        this.key = key;
        this.cache = cache;
        this.reveal = reveal;
    }

    private SharedUpdate shared(ConfigUpdate update) {
        return reveal.apply(update);
    }

    /** Clears the updates that were built from an older state. */
    void clearCache() {
        updates.values().forEach(FileCache.Slot::clear);
        updates.clear();
    }

    private Optional<SharedUpdate> cached(Object which, long keyBytes, Supplier<Optional<ConfigUpdate>> build) {
        Cached known = find(which);
        if (known != null) return known.update;
        Optional<SharedUpdate> update = build.get().map(this::shared);
        FileCache.Slot<Cached> evicted = updates.remove(which);
        FileCache.Slot<Cached> slot = evicted == null ? cache.slot() : evicted;
        slot.set(
                new Cached(which, update),
                keyBytes + update.map(SharedUpdate::bytes).orElse(0L));
        updates.put(which, slot);
        return update;
    }

    private @Nullable Cached find(Object which) {
        FileCache.Slot<Cached> slot = updates.get(which);
        return slot == null ? null : slot.get();
    }

    /** Sends a directive whose release is stored. Returns whether it is done with. */
    boolean sendStored(ApplicationState state, Subscriber member, OwedDirective due) {
        Directive directive = due.directive();
        long lock = directive.rollout();
        if (directive.kind().carriesUpdate()) {
            Switch next = new Switch(state.selection(member.instance), state.selectionAfter(member.instance, lock));
            return member.send(new SubscriptionMessage.Directed(directive, build(state, next), null));
        }
        if (due.unaffected() != null
                && (member.startRevision >= state.findSwitchRevision(lock)
                        || findEffect(state, member, due).isEmpty())) return member.skip(due);
        boolean ambiguous = directive.kind() == Directive.Kind.COMMIT
                && member.lastLock != lock
                && state.findSwitchRevision(lock) > 0;
        return member.send(
                new SubscriptionMessage.Directed(directive, null, ambiguous ? findEffect(state, member, due) : null));
    }

    private ReleaseEffect findEffect(ApplicationState state, Subscriber member, OwedDirective due) {
        long lock = due.directive().rollout();
        CanarySelection now = state.selection(member.instance);
        CanarySelection before = state.selectionBefore(member.instance, lock);
        return new ReleaseEffect(
                build(state, new Switch(now, before)).update(),
                build(state, new Switch(before, now)).update(),
                due.unaffected() != null || lock >= RolloutLock.FIRST_WRITE,
                state.sharesFile(lock));
    }

    /** Returns the update from one selection to another. It has no files if nothing would change. */
    private SharedUpdate build(ApplicationState state, Switch one) {
        return cached(
                        one,
                        one.now.estimateBytes() + one.then.estimateBytes(),
                        () -> Optional.of(state.difference(key, one.now, one.then)))
                .orElseThrow();
    }

    /** Returns the update that a proposal would cause; nothing if it does not affect the member. */
    Optional<SharedUpdate> afterProposal(ProposedFiles files, Subscriber member) {
        CanarySelection selection = files.state().selection(member.instance);
        return cached(new Proposed(files.proposal(), selection), selection.estimateBytes(), () -> Optional.of(
                        files.buildUpdate(key, member.instance))
                .filter(update -> !update.files().isEmpty() || !update.removed().isEmpty()));
    }

    SharedUpdate complete(ApplicationState state, Subscriber member) {
        CanarySelection selection = state.selection(member.instance);
        return cached(selection, selection.estimateBytes(), () -> Optional.of(state.complete(key, selection)))
                .orElseThrow();
    }

    /** Returns whether {@link #complete} is cached. */
    boolean hasComplete(ApplicationState state, Subscriber member) {
        return find(state.selection(member.instance)) != null;
    }

    Optional<SharedUpdate> since(ApplicationState state, Subscriber member, long earlier) {
        // Subscriptions are counted in the memory budget, so the number of entries follows theirs.
        if (updates.size() > Math.min(RESUMES_MAX, RESUMES_PER_MEMBER * (members.size() + 1))) clearCache();
        Resume from = new Resume(state.selection(member.instance), earlier);
        return cached(from, from.selection.estimateBytes(), () -> state.since(key, from.selection, from.earlier));
    }

    /**
     * Sends each member its changes to these files after revision {@code earlier}.
     *
     * @param lock the lock under which all these changes were made; 0 for none
     */
    void sendChanges(ApplicationState state, Collection<String> names, long earlier, long lock) {
        // Members with equal selections share an update, which is dropped before the next one is built.
        Map<Integer, List<Subscriber>> groups = new LinkedHashMap<>();
        for (Subscriber member : members)
            groups.computeIfAbsent(state.selection(member.instance).hashCode(), hash -> new ArrayList<>())
                    .add(member);
        groups.values().forEach(group -> sendChanges(group, state, names, earlier, lock));
    }

    private void sendChanges(
            List<Subscriber> group, ApplicationState state, Collection<String> names, long earlier, long lock) {
        Map<CanarySelection, Supplier<Optional<SharedUpdate>>> changes = new HashMap<>();
        for (Subscriber member : group) {
            // It gets the complete state when its sink accepts messages again.
            if (member.behind || member.isClosed()) continue;
            member.serve(() -> changes.computeIfAbsent(
                            state.selection(member.instance),
                            each -> buildOnce(() -> state.changes(key, each, names, earlier)))
                    .get()
                    .ifPresent(update -> {
                        member.send(update);
                        member.lastLock = lock;
                    }));
        }
    }

    /** Remembers a failure too, because it can take as long as a result. */
    private Supplier<Optional<SharedUpdate>> buildOnce(Supplier<Optional<ConfigUpdate>> build) {
        try {
            Optional<SharedUpdate> update = build.get().map(this::shared);
            return () -> update;
        } catch (AttuneException e) {
            return () -> {
                throw e;
            };
        }
    }
}
