package dev.attune.services.instances.subscribe;

import dev.attune.model.AttuneException;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.write.ReleaseEffect;
import dev.attune.services.instances.subscribe.cache.FileCache;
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
import java.util.function.BiFunction;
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
    private final BiFunction<ConfigUpdate, @Nullable ProposedWrite, SharedUpdate> reveal;
    final Set<Subscriber> members = new LinkedHashSet<>();
    private final FileCache cache;
    // By Resume, Switch or Proposed, and the complete updates by CanarySelection. Only the slot retains a key, so
    // eviction frees
    // both.
    private final Map<Object, FileCache.Slot<Cached>> updates = new WeakHashMap<>();

    // The last result of findUndecided. Most members have the same selection.
    private @Nullable Undecided undecided;

    private record Undecided(CanarySelection selection, UndecidedWrites writes) {}

    private record Cached(Object key, Optional<SharedUpdate> update) {}

    /** The position from which a subscriber is notified. */
    private record Resume(CanarySelection selection, long earlier) {}

    /** The cache key for the update from one selection to another. */
    private record Switch(CanarySelection now, CanarySelection then) {}

    /** A proposal for the members with these canary releases before and after it. */
    private record Proposed(ProposedWrite proposal, CanarySelection before, CanarySelection after) {}

    View(ViewKey key, FileCache cache, BiFunction<ConfigUpdate, @Nullable ProposedWrite, SharedUpdate> reveal) {
        this.key = key;
        this.cache = cache;
        this.reveal = reveal;
    }

    private SharedUpdate shared(ConfigUpdate update) {
        return reveal.apply(update, null);
    }

    /** Clears the updates that were built from an older state. */
    void clearCache() {
        undecided = null;
        updates.values().forEach(FileCache.Slot::clear);
        updates.clear();
    }

    private Optional<SharedUpdate> cached(Object which, long keyBytes, Supplier<Optional<ConfigUpdate>> build) {
        Cached known = find(which);
        if (known != null) return known.update;
        ProposedWrite proposal = which instanceof Proposed proposed ? proposed.proposal : null;
        Optional<SharedUpdate> update = build.get().map(built -> reveal.apply(built, proposal));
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
            return member.send(new SubscriptionMessage.Directed(directive, build(state, next)));
        }
        if (due.unaffected() != null && findEffect(state, member, due).isEmpty()) return member.skip(due);
        Optional<Directive.Subject> subject = findSubject(state, member, due);
        if (subject.isPresent())
            return member.send(new SubscriptionMessage.Directed(directive.about(subject.get()), null));
        if (due.unaffected() != null && member.startRevision >= state.findSwitchRevision(lock)) return member.skip(due);
        if (directive.kind() != Directive.Kind.COMMIT || state.findSwitchRevision(lock) == 0)
            return member.send(new SubscriptionMessage.Directed(directive, null));
        return member.send(new SubscriptionMessage.Directed(
                directive,
                null,
                member.lastLock == lock ? null : findEffect(state, member, due),
                findUndecided(state, member).findId(lock).orElse(0L)));
    }

    /** Returns the write whose receipt a directive requests; empty if it requests none, or if the member can have none. */
    private Optional<Directive.Subject> findSubject(ApplicationState state, Subscriber member, OwedDirective due) {
        Directive directive = due.directive();
        if (!member.receipts || !directive.kind().requestsResult()) return Optional.empty();
        Optional<Long> id = findUndecided(state, member).findId(directive.rollout());
        // No update lists the id 0, so a COMMIT that changes nothing for the member finds no receipt.
        if (directive.kind() == Directive.Kind.COMMIT
                && id.isEmpty()
                && state.findSwitchRevision(directive.rollout()) > 0)
            return Optional.of(new Directive.Subject(0, false));
        return id.map(each -> new Directive.Subject(each, due.followsVote()));
    }

    private UndecidedWrites findUndecided(ApplicationState state, Subscriber member) {
        CanarySelection selection = state.selection(member.instance);
        Undecided known = undecided;
        if (known == null || !known.selection.equals(selection)) {
            known = new Undecided(selection, state.findUndecided(key, selection));
            undecided = known;
        }
        return known.writes;
    }

    private ReleaseEffect findEffect(ApplicationState state, Subscriber member, OwedDirective due) {
        long lock = due.directive().rollout();
        CanarySelection now = state.selection(member.instance);
        CanarySelection before = state.selectionBefore(member.instance, lock);
        return new ReleaseEffect(
                build(state, new Switch(now, before)).update(),
                build(state, new Switch(before, now)).update(),
                due.followsVote(),
                state.sharesFile(lock),
                member.receipts ? Set.of() : state.listWithPlaceholders(key, now));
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
        CanarySelection after = files.proposal().selectCanaries(member.instance);
        return cached(
                new Proposed(files.proposal(), selection, after),
                selection.estimateBytes() + after.estimateBytes(),
                () -> Optional.of(files.buildUpdate(key, member.instance))
                        .filter(update ->
                                !update.files().isEmpty() || !update.removed().isEmpty()));
    }

    SharedUpdate complete(ApplicationState state, CanarySelection selection) {
        return cached(selection, selection.estimateBytes(), () -> Optional.of(state.complete(key, selection)))
                .orElseThrow();
    }

    /** Returns whether {@link #complete} is cached. */
    boolean hasComplete(ApplicationState state, Subscriber member) {
        return find(state.selection(member.instance)) != null;
    }

    /**
     * Sends a member what it has missed. With receipts, that is the state without the open writes that it lacks, and then each of these.
     *
     * @param earlier the revision that the member has; 0 to send all files
     */
    void catchUp(ApplicationState state, Subscriber member, long earlier) {
        Function<CanarySelection, Optional<SharedUpdate>> missed =
                selection -> earlier == 0 ? Optional.of(complete(state, selection)) : since(state, selection, earlier);
        if (!member.receipts) {
            missed.apply(state.selection(member.instance)).ifPresent(member::deliver);
            return;
        }
        UndecidedWrites writes = findUndecided(state, member);
        List<Long> missing = member.openWrites == null ? List.of() : writes.listMissing(member.openWrites);
        List<SubscriptionMessage.Step> steps = new ArrayList<>();
        CanarySelection last = null;
        for (int done = 0; done <= missing.size(); done++) {
            List<Long> later = missing.subList(done, missing.size());
            CanarySelection next = writes.selectWithout(later);
            Optional<SharedUpdate> update =
                    last == null ? missed.apply(next) : Optional.of(build(state, new Switch(last, next)));
            update.ifPresent(each ->
                    steps.add(new SubscriptionMessage.Step(each, writes.listIdsWithout(later), !later.isEmpty(), 0)));
            last = next;
        }
        for (SubscriptionMessage.Step each : steps) if (!member.deliver(each)) return;
    }

    /** Sends each member what it has missed after a revision, which may be several writes. */
    void catchUpAll(ApplicationState state, long earlier) {
        for (Subscriber member : members)
            if (!member.behind && !member.isClosed()) member.serve(() -> catchUp(state, member, earlier));
    }

    private Optional<SharedUpdate> since(ApplicationState state, CanarySelection selection, long earlier) {
        // Subscriptions are counted in the memory budget, so the number of entries follows theirs.
        if (updates.size() > Math.min(RESUMES_MAX, RESUMES_PER_MEMBER * (members.size() + 1))) clearCache();
        Resume from = new Resume(selection, earlier);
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
                    .ifPresent(update -> send(state, member, update, lock)));
        }
    }

    /** Sends a member an update that leads to the present state in one step. */
    void send(ApplicationState state, Subscriber member, SharedUpdate update, long lock) {
        member.deliver(
                member.receipts
                        ? new SubscriptionMessage.Step(
                                update, findUndecided(state, member).listIdsWithout(List.of()), false, lock)
                        : update);
        member.lastLock = lock;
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
