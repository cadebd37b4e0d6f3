package dev.attune.centre.files;

import dev.attune.centre.files.ReleaseGate.Clearance;
import dev.attune.centre.policies.PolicyRollout;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.release.Draft;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.TxnAttachments;
import dev.attune.config.resolve.Layer;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans several files as one transaction. References and imports between them mean the texts that are being released,
 * in whichever order they are listed.
 */
public final class FileBatch {
    private final FileWrites writes;

    public FileBatch(FileWrites writes) {
        this.writes = writes;
    }

    /** What is to be done to one file. */
    public sealed interface Item {
        Coordinate file();

        /** The release that must be current, 0 for none. */
        long base();

        /**
         * Release this text.
         *
         * @param format null for the format in the file's settings. The settings are not changed
         */
        record Put(Coordinate file, Bytes text, long base, @Nullable Format format) implements Item {
            public Put(Coordinate file, Bytes text, long base) {
                this(file, text, base, null);
            }
        }

        /** Delete the file. */
        record Delete(Coordinate file, long base) implements Item {}

        /** Return to this earlier release. */
        record Return(Coordinate file, long base, long release) implements Item {}
    }

    /**
     * What to write.
     *
     * @param releases the release that is current after, for each item; 0 for a deleted file
     */
    public record Planned(List<Long> releases, List<Compare> compares, List<Operation> operations) {
        public Planned {
            releases = List.copyOf(releases);
            compares = List.copyOf(compares);
            operations = List.copyOf(operations);
        }
    }

    /**
     * Checks every item and plans them together. Fails with {@code CONFLICT} when one's base is not current, and with
     * the file and the place when a text is not valid.
     */
    public CompletableFuture<Planned> plan(List<Item> items, Draft draft) {
        return plan(items, draft, Clearance.FULL);
    }

    /** The same for a release that nobody has approved: fails with {@code FAILED_PRECONDITION} where that is asked for. */
    public CompletableFuture<Planned> planDirect(List<Item> items, Draft draft) {
        return plan(items, draft, Clearance.ROLLOUT);
    }

    /**
     * The rollout policy that the items go by: the most careful one of those that name a key which they change. Fails with
     * {@code NOT_FOUND} when an item returns to a release that is not there.
     */
    public CompletableFuture<Optional<PolicyRollout>> policy(List<Item> items) {
        return policy(items, 0, Optional.empty());
    }

    /** Plans an approved change without a rollout. Fails with {@code FAILED_PRECONDITION} when a rollout policy applies. */
    public CompletableFuture<Planned> planApproved(List<Item> items, Draft draft) {
        return plan(items, draft, Clearance.APPROVED);
    }

    private CompletableFuture<Optional<PolicyRollout>> policy(
            List<Item> items, int index, Optional<PolicyRollout> found) {
        if (index == items.size()) return CompletableFuture.completedFuture(found);
        Item item = items.get(index);
        return readSnapshot(item)
                .thenCompose(snapshot -> text(snapshot, item)
                        .thenCompose(text -> writes.rules().of(snapshot, snapshot.format(), text.orElse(null))))
                .thenCompose(one -> policy(
                        items,
                        index + 1,
                        Stream.concat(found.stream(), one.stream()).max(RolloutRules.careful())));
    }

    private CompletableFuture<FileSnapshot> readSnapshot(Item item) {
        return writes.snapshot(item.file())
                .thenApply(snapshot -> item instanceof Item.Put put ? snapshot.withFormat(put.format()) : snapshot);
    }

    private CompletableFuture<Optional<Bytes>> text(FileSnapshot snapshot, Item item) {
        if (item instanceof Item.Return earlier)
            return writes.readRelease(snapshot, earlier.release())
                    .thenApply(stored -> Optional.of(stored.release().text()));
        return CompletableFuture.completedFuture(
                item instanceof Item.Put put ? Optional.of(put.text()) : Optional.empty());
    }

    private CompletableFuture<Planned> plan(List<Item> items, Draft draft, Clearance clearance) {
        Set<Coordinate> files = new LinkedHashSet<>();
        for (Item item : items)
            if (!files.add(item.file()))
                return CompletableFuture.failedFuture(
                        new AttuneException(ErrorCode.INVALID_ARGUMENT, item.file() + ": twice in one change"));
        Working working = new Working(items, draft, clearance);
        return snapshots(working, 0).thenCompose(done -> round(working));
    }

    private CompletableFuture<Working> snapshots(Working working, int index) {
        if (index == working.items.size()) return CompletableFuture.completedFuture(working);
        Item item = working.items.get(index);
        return readSnapshot(item).thenCompose(snapshot -> {
            working.snapshots.add(snapshot);

            long current = snapshot.pointer().map(Pointer::stable).orElse(0L);
            if (current != item.base())
                throw new AttuneException(
                        ErrorCode.CONFLICT,
                        item.file() + ": base release: " + item.base() + " (current: "
                                + (current == 0 ? "no file" : current) + ")");
            return snapshots(working, index + 1);
        });
    }

    /** Tries every item that is not planned yet; those that need one another succeed in a later round. */
    private CompletableFuture<Planned> round(Working working) {
        working.before = working.plans.size();
        working.failure = null;
        return next(working, 0).thenCompose(done -> {
            if (working.plans.size() == working.items.size())
                return CompletableFuture.completedFuture(working.planned());
            AttuneException failure = working.failure;
            if (failure != null && working.plans.size() == working.before)
                return CompletableFuture.failedFuture(failure);
            return round(working);
        });
    }

    private CompletableFuture<Working> next(Working working, int index) {
        if (index == working.items.size()) return CompletableFuture.completedFuture(working);
        if (working.plans.containsKey(index)) return next(working, index + 1);
        CompletableFuture<FilePlan> one;
        try {
            one = one(working, working.items.get(index), working.snapshots.get(index));
        } catch (AttuneException e) {
            one = CompletableFuture.failedFuture(e);
        }
        return one.handle((plan, failure) -> {
                    if (failure == null) working.plans.put(index, plan);
                    else working.failed(working.items.get(index).file(), failure);
                    return working;
                })
                .thenCompose(done -> next(working, index + 1));
    }

    private CompletableFuture<FilePlan> one(Working working, Item item, FileSnapshot snapshot) {
        Draft draft = working.draft;
        TxnAttachments unchanged = new TxnAttachments(snapshot.unchanged(), List.of());
        if (item instanceof Item.Delete)
            return writes.gate()
                    .admitDeletion(snapshot, draft, working.clearance)
                    .thenCompose(admitted -> texts(working, 0, new HashMap<>()))
                    .thenCompose(texts -> writes.importers().requireNone(snapshot, texts))
                    .thenApply(free -> writes.planner().delete(item.file(), snapshot.pointer(), unchanged, draft));
        if (item instanceof Item.Return earlier)
            return writes.readRelease(snapshot, earlier.release()).thenCompose(stored -> writes.gate()
                    .admitRelease(snapshot, stored, draft, working.clearance)
                    .thenApply(admitted -> writes.planner()
                            .rollback(
                                    item.file(),
                                    snapshot.pointer().orElseThrow(),
                                    stored,
                                    admitted.withoutOperations(),
                                    draft)));
        Document text = writes.planner().read(item.file(), snapshot.format(), ((Item.Put) item).text());
        return writes.gate()
                .admitContent(
                        snapshot,
                        text,
                        new ReferenceBinder.Pending(Map.copyOf(working.layers)),
                        draft,
                        working.clearance)
                .thenCompose(bound -> {
                    FilePlan plan = writes.planner().publish(item.file(), snapshot.pointer(), text, bound, draft);
                    Map<String, String> keys = text.keys();
                    if (keys != null) working.layers.put(item.file(), ReferenceBinder.layer(item.file(), keys, bound));
                    return writes.skipIfUnchanged(snapshot, text.bytes(), bound, plan);
                });
    }

    /** What the files of the batch will hold; nothing for deleted ones. */
    private CompletableFuture<Map<Coordinate, Bytes>> texts(Working working, int index, Map<Coordinate, Bytes> texts) {
        if (index == working.items.size()) return CompletableFuture.completedFuture(texts);
        Item item = working.items.get(index);
        return text(working.snapshots.get(index), item).thenCompose(text -> {
            texts.put(item.file(), text.orElse(Bytes.EMPTY));
            return texts(working, index + 1, texts);
        });
    }

    /** One batch under way; one step at a time touches it. */
    private static final class Working {
        private final List<Item> items;
        private final Draft draft;
        private final Clearance clearance;
        private final List<FileSnapshot> snapshots = new ArrayList<>();
        private final Map<Integer, FilePlan> plans = new HashMap<>();
        private final Map<Coordinate, Layer> layers = new HashMap<>();
        private int before;
        private @Nullable AttuneException failure;

        Working(List<Item> items, Draft draft, Clearance clearance) {
            this.clearance = clearance;
            this.items = items;
            this.draft = draft;
        }

        void failed(Coordinate file, Throwable thrown) {
            Throwable cause = Problems.unwrap(thrown);
            ErrorCode code = cause instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL;
            if (failure == null) failure = new AttuneException(code, file + ": " + cause.getMessage(), cause);
        }

        Planned planned() {
            List<Long> releases = new ArrayList<>();
            Set<Compare> compares = new LinkedHashSet<>();
            List<Operation> operations = new ArrayList<>();
            for (int i = 0; i < items.size(); i++) {
                FilePlan plan = java.util.Objects.requireNonNull(plans.get(i));
                compares.addAll(plan.transaction().compares());
                operations.addAll(plan.transaction().then());
                if (plan instanceof FilePlan.Publish publish)
                    releases.add(publish.release().number());
                else if (plan instanceof FilePlan.Unchanged same) releases.add(same.release());
                else releases.add(0L);
            }
            return new Planned(releases, List.copyOf(compares), operations);
        }
    }
}
