package dev.attune.config.release;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.layers.KeySet;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns requests on files into transactions. A transaction writes the next release and moves the pointer atomically, on
 * the condition that the pointer's revision is unchanged. Of two concurrent writers, one wins, and the other plans
 * again from the pointer that its failed transaction returns.
 */
public final class FilePlanner {
    private final int textBytesMax;

    /**
     * Creates a planner.
     *
     * @param textBytesMax the maximum size of a file's content, in bytes
     */
    public FilePlanner(int textBytesMax) {
        if (textBytesMax < 1) throw new IllegalArgumentException("textBytesMax: " + textBytesMax + " (expected: >= 1)");
        this.textBytesMax = textBytesMax;
    }

    /**
     * Plans a release. Content that is already current creates no release. That also applies to an outdated base if the
     * same author published the content, because the request is then a retry after a lost response.
     *
     * @param present the file's pointer; empty if the file never existed
     * @param bound the resolved references, and the other parts of the transaction
     * @throws AttuneException {@code CONFLICT} if the base release is not current
     */
    public FilePlan publish(
            Coordinate file, Optional<Pointer> present, Content text, TxnAttachments bound, ReleaseMetadata metadata) {
        Pointer done = present.filter(each -> isDone(each, text, metadata)).orElse(null);
        if (done != null && !bound.forcesRelease()) {
            if (metadata.rollout() != ReleaseMetadata.WAITING) requireFree(file, done);
            return new FilePlan.Unchanged(done.stable());
        }
        checkBase(file, present, metadata);
        return release(file, present, text, bound, metadata.kind(), metadata);
    }

    private static boolean isDone(Pointer pointer, Content text, ReleaseMetadata metadata) {
        boolean older = metadata.baseRelease() != ReleaseMetadata.ANY_BASE && metadata.baseRelease() < pointer.stable();
        return older
                && pointer.author().equals(metadata.author())
                && pointer.sha256().equals(text.sha256());
    }

    /**
     * Checks the size of the content, and its syntax if the format has keys.
     *
     * @throws AttuneException {@code TOO_LARGE}, or {@link dev.attune.config.format.InvalidDocumentException} with the
     *     position of the error
     */
    public Document read(Coordinate file, Format format, Bytes text, ParseLimits limits) {
        requireSize(text);
        return Document.read(file.file(), format, text, limits);
    }

    /** Fails with {@code TOO_LARGE} when a content is over the limit. */
    public void requireSize(Bytes text) {
        if (text.size() > textBytesMax)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE, "text: " + text.size() + " bytes (expected: <= " + textBytesMax + ")");
    }

    /**
     * Makes a new release with the bytes of an earlier one. Also brings back a deleted file.
     *
     * @throws AttuneException {@code CONFLICT} if the base release is not current
     */
    public FilePlan rollback(
            Coordinate file, Pointer present, StoredRelease earlier, TxnAttachments also, ReleaseMetadata metadata) {
        checkBase(file, Optional.of(present), metadata);
        ReleaseMetadata described = metadata.message().isEmpty()
                ? new ReleaseMetadata(
                        metadata.author(),
                        "Undo back to release " + earlier.release().number(),
                        metadata.timeMillis(),
                        metadata.baseRelease(),
                        metadata.rollout(),
                        metadata.kind())
                : metadata;
        // A rollback restores the earlier behavior, so references keep the values that they had then.
        TxnAttachments bound = new TxnAttachments(
                new ReferenceResolver.Bindings(earlier.bindings(), Set.of()),
                earlier.fixed(),
                also.compares(),
                also.operations(),
                also.forcesRelease());
        return release(
                file,
                Optional.of(present),
                new Content(earlier.release().text(), earlier.declaredFormat(), earlier.tuned())
                        .withSpelled(earlier.spelled()),
                bound,
                ReleaseKind.ROLLBACK,
                described);
    }

    /**
     * Deletes a file and retains its releases. In a rollout, the deletion takes effect when the rollout switches.
     *
     * @throws AttuneException {@code NOT_FOUND} if there is no such file, {@code CONFLICT} as for publishing,
     *     {@code FAILED_PRECONDITION} if a rollout would delete a file with canary rules
     */
    public FilePlan delete(Coordinate file, Optional<Pointer> present, TxnAttachments also, ReleaseMetadata metadata) {
        checkBase(file, present, metadata);
        Pointer pointer = present.filter(p -> !p.isDeleted()).orElseThrow(() -> notFound(file));
        if (metadata.rollout() != 0) return deleteLater(file, pointer, also, metadata);
        Pointer gone = new Pointer(0, pointer.latest(), "", metadata.author(), metadata.timeMillis(), 0);
        return new FilePlan.Delete(
                guarded(file, present, also, List.of(Operation.Put.of(FileKeys.pointer(file), gone.encode()))));
    }

    private static FilePlan deleteLater(
            Coordinate file, Pointer pointer, TxnAttachments also, ReleaseMetadata metadata) {
        // A canary rule would keep serving its release after all instances were asked to drop the file.
        if (!pointer.gray().isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    file + " has canary rules, so a rollout cannot delete it (expected: drop them first)");
        if (metadata.rollout() == ReleaseMetadata.WAITING)
            return new FilePlan.Delete(guarded(file, Optional.of(pointer), also, List.of()));
        RolloutLock hold = RolloutLock.of(metadata.rollout(), 0, pointer.stable());
        Pointer held = new Pointer(
                pointer.stable(),
                pointer.latest(),
                pointer.sha256(),
                metadata.author(),
                metadata.timeMillis(),
                0,
                List.of(),
                hold);
        List<Operation> put = List.of(Operation.Put.of(FileKeys.pointer(file), held.encode()));
        return new FilePlan.Delete(guarded(file, Optional.of(pointer), also, put));
    }

    /**
     * Writes {@code text} as a release that only the instances of a canary (gray) rule get. A rule of the same name is
     * replaced, and keeps its salt and by default its position.
     *
     * @param keys the keys that the rule overrides
     * @throws AttuneException {@code NOT_FOUND} if there is no such file, otherwise as for publishing
     */
    public FilePlan gray(
            Coordinate file,
            Optional<Pointer> present,
            Content text,
            GrayDraft rule,
            KeySet keys,
            TxnAttachments bound,
            ReleaseMetadata metadata) {
        checkBase(file, present, metadata);
        Pointer pointer = present.filter(p -> !p.isDeleted()).orElseThrow(() -> notFound(file));

        Release release = createRelease(pointer.latest() + 1, pointer.stable(), text, ReleaseKind.NORMAL, metadata);
        List<GrayRule> rules = rule.laidInto(pointer.gray(), release.number());
        Pointer moved = pointer.with(pointer.stable(), release.number(), pointer.sha256(), rules, metadata);
        return new FilePlan.Publish(
                guarded(
                        file,
                        present,
                        bound,
                        List.of(
                                Operation.Put.of(
                                        FileKeys.release(file, release.number()),
                                        new StoredRelease(
                                                        release,
                                                        bound.bindings().values(),
                                                        bound.fixed(),
                                                        true,
                                                        text.declaredFormat(),
                                                        metadata.has(Exemption.EMERGENCY),
                                                        new LayerFacts(keys, 0, 0),
                                                        text.tuned())
                                                .withSpelled(text.spelled())
                                                .encode()),
                                Operation.Put.of(FileKeys.pointer(file), moved.encode()))),
                release,
                bound.bindings().open());
    }

    /** Changes the audience or position of a canary rule, and keeps its release. */
    public FilePlan regray(
            Coordinate file, Pointer pointer, GrayDraft rule, TxnAttachments also, ReleaseMetadata metadata) {
        GrayRule present = rule(file, pointer, rule.name());
        return moved(
                file,
                pointer,
                pointer.stable(),
                pointer.sha256(),
                rule.laidInto(pointer.gray(), present.release()),
                also,
                metadata);
    }

    /** Removes a canary rule. Its instances fall back to the release that they would get without it. */
    public FilePlan drop(Coordinate file, Pointer pointer, String rule, TxnAttachments also, ReleaseMetadata metadata) {
        GrayRule gone = rule(file, pointer, rule);
        return moved(file, pointer, pointer.stable(), pointer.sha256(), without(pointer, gone), also, metadata);
    }

    /**
     * Makes the release of a canary rule current for all instances, and removes the rule.
     *
     * @param force whether to proceed even if that undoes a later release to all instances
     * @throws AttuneException {@code FAILED_PRECONDITION} if it would undo such a release, and {@code force} is false
     */
    public FilePlan promote(
            Coordinate file,
            Pointer pointer,
            String rule,
            Release release,
            boolean force,
            TxnAttachments also,
            ReleaseMetadata metadata) {
        GrayRule gone = rule(file, pointer, rule);
        if (gone.release() != release.number()) throw new IllegalArgumentException("release: not that of the rule");
        if (!force && release.parent() != pointer.stable())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Release " + release.number() + " of rule " + rule + " was made from release " + release.parent()
                            + " of " + file + ". All other instances have release " + pointer.stable()
                            + " now, which would be undone (expected: set the rule again with a text made from release "
                            + pointer.stable() + ", or promote with force)");
        TxnAttachments recorded =
                also.with(Promotion.plan(file, release.number(), pointer.stable(), metadata.timeMillis()));
        return moved(file, pointer, release.number(), release.sha256(), without(pointer, gone), recorded, metadata);
    }

    /** Returns the canary rule with this name. Fails with {@code NOT_FOUND}. */
    public static GrayRule rule(Coordinate file, Pointer pointer, String name) {
        return pointer.gray().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new AttuneException(ErrorCode.NOT_FOUND, file + " has no canary rule of this name."));
    }

    private static List<GrayRule> without(Pointer pointer, GrayRule gone) {
        return pointer.gray().stream()
                .filter(each -> !each.name().equals(gone.name()))
                .toList();
    }

    private static FilePlan moved(
            Coordinate file,
            Pointer pointer,
            long stable,
            String sha256,
            List<GrayRule> rules,
            TxnAttachments also,
            ReleaseMetadata metadata) {
        requireFree(file, pointer);
        Pointer moved = pointer.with(stable, pointer.latest(), sha256, rules, metadata);
        return new FilePlan.Move(
                guarded(
                        file,
                        Optional.of(pointer),
                        also,
                        List.of(Operation.Put.of(FileKeys.pointer(file), moved.encode()))),
                stable);
    }

    /** Fails with {@code FAILED_PRECONDITION} if a rollout has locked the file, and with {@code OVERLOADED} if a write has. */
    public static void requireFree(Coordinate file, Pointer pointer) {
        RolloutLock hold = pointer.second() != null ? pointer.second() : pointer.hold();
        if (hold == null) return;
        if (hold.isOfWrite()) throw refuseAsBusy();
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "Rollout " + hold.rollout() + " of " + file.environment() + " is changing " + file
                        + " (expected: wait until it has ended, override it with an emergency release, or stop it: attune rollout abort "
                        + file.environment() + " " + hold.rollout() + ")");
    }

    /** Returns the error for a file with an open write. */
    public static AttuneException refuseAsBusy() {
        return new AttuneException(
                ErrorCode.OVERLOADED,
                "An earlier write of the file is still being delivered. Try again, or replace it with an undo or --strategy immediate.");
    }

    /** Returns the error for a file that does not exist. */
    public static AttuneException notFound(Coordinate file) {
        return new AttuneException(ErrorCode.NOT_FOUND, "There is no file " + file + ".");
    }

    /**
     * Moves a file's pointer for a rollout. Fails with {@code CONFLICT} if the rollout has lost its lock, or locks a file that is not free.
     *
     * @param metadata names the rollout
     */
    public static FilePlan.Move moveHeld(Coordinate file, Pointer read, Pointer next, ReleaseMetadata metadata) {
        if ((read.hold() == null ? next : read).findLock(metadata.rollout()).isEmpty())
            throw new AttuneException(
                    ErrorCode.CONFLICT, file + " is not held by rollout " + metadata.rollout() + " any longer.");
        return new FilePlan.Move(settle(file, read, next.movedBy(metadata, next.latest())), next.stable());
    }

    /** Returns the pointer that a planned write stores. */
    public static Pointer readPlanned(Operation.Put pointer) {
        return Pointer.decode(pointer.value(), 0);
    }

    /** Returns the pointer that a plan stores, which must change its file. */
    public static Pointer readPlanned(Coordinate file, FilePlan plan) {
        return readPlanned(findPointerWrite(file, plan));
    }

    private static Operation.Put findPointerWrite(Coordinate file, FilePlan plan) {
        Bytes key = FileKeys.pointer(file);
        return (Operation.Put) plan.transaction().then().stream()
                .filter(each -> each instanceof Operation.Put one && one.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    /** Adds a lock to the planned write of a pointer. */
    public static Operation lock(Operation.Put pointer, RolloutLock lock) {
        return Operation.Put.of(
                pointer.key(), readPlanned(pointer).withLock(lock).encode());
    }

    /**
     * Turns the plan of an edit of a canary rule into the start of its rollout, which has yet to give it to an instance.
     *
     * @param origin the pointer without the edit
     */
    public static FilePlan defer(Coordinate file, Pointer origin, FilePlan plan, long rollout) {
        Operation.Txn txn = plan.transaction();
        Operation.Put put = findPointerWrite(file, plan);
        Pointer next = readPlanned(put);
        Pointer locked = next.withLock(RolloutLock.ofRules(rollout, origin, next))
                .switchChange(rollout, false, number -> origin.sha256());
        List<Operation> writes = new ArrayList<>(txn.then());
        writes.set(writes.indexOf(put), Operation.Put.of(put.key(), locked.encode()));
        writes.removeIf(
                each -> each instanceof Operation.Put one && Promotion.all(file).contains(one.key()));
        Operation.Txn all = new Operation.Txn(txn.compares(), writes, txn.otherwise());
        return plan instanceof FilePlan.Publish made
                ? new FilePlan.Publish(all, made.release(), made.open())
                : new FilePlan.Move(all, ((FilePlan.Move) plan).stable());
    }

    /**
     * Extends the plan of a release, so that the other versions of its file are replaced by their copies whenever it becomes current.
     *
     * @param origin the pointer to which a rollback returns
     * @param plan that of a new release, or of the release of a canary rule
     */
    public static FilePlan merge(
            Coordinate file, Pointer origin, FilePlan plan, List<MergedCopy> copies, ReleaseMetadata metadata) {
        Operation.Txn txn = plan.transaction();
        List<Operation> writes = new ArrayList<>(txn.then());
        Operation.Put put = findPointerWrite(file, plan);
        Pointer planned = readPlanned(put);
        long own = plan instanceof FilePlan.Publish ? planned.latest() : planned.stable();
        String sha256 = plan instanceof FilePlan.Publish made ? made.release().sha256() : planned.sha256();
        Set<Compare> compares = new LinkedHashSet<>(txn.compares());
        Map<Long, Long> numbers = new TreeMap<>();
        for (MergedCopy each : copies) numbers.put(each.source().number(), planned.latest() + 1 + numbers.size());
        RolloutLock lock = new RolloutLock(
                metadata.rollout() == 0 ? RolloutLock.FIRST_WRITE : metadata.rollout(),
                own,
                origin.stable(),
                Cohort.NOBODY,
                numbers);
        for (MergedCopy each : copies) {
            StoredRelease copy = each.toRelease(lock, origin, metadata.timeMillis());
            writes.add(
                    writes.indexOf(put),
                    Operation.Put.of(FileKeys.release(file, copy.release().number()), copy.encode()));
            compares.addAll(each.checked().compares());
        }
        List<GrayRule> rules =
                origin.gray().stream().filter(each -> each.release() != own).toList();
        Pointer next = origin.with(origin.stable(), planned.latest() + copies.size(), origin.sha256(), rules, metadata);
        for (RolloutLock each : origin.locks()) next = next.withLock(each);
        next = next.withLock(lock);
        if (metadata.rollout() == 0)
            next = next.switchChange(lock.rollout(), true, number -> sha256).withoutLock(lock.rollout());
        writes.set(writes.indexOf(put), Operation.Put.of(put.key(), next.encode()));
        Operation.Txn all = new Operation.Txn(List.copyOf(compares), writes, txn.otherwise());
        return plan instanceof FilePlan.Publish made
                ? new FilePlan.Publish(all, made.release(), made.open())
                : new FilePlan.Move(all, own);
    }

    /** Returns the transaction that locks, unlocks or undoes a write that has passed the gate. */
    public static Operation.Txn settle(Coordinate file, Pointer read, Pointer next) {
        Operation put = Operation.Put.of(FileKeys.pointer(file), next.encode());
        return guarded(file, Optional.of(read), TxnAttachments.NOTHING, List.of(put));
    }

    private static FilePlan release(
            Coordinate file,
            Optional<Pointer> present,
            Content hashed,
            TxnAttachments bound,
            ReleaseKind kind,
            ReleaseMetadata metadata) {
        String sha256 = hashed.sha256();
        long stable = present.map(Pointer::stable).orElse(0L);
        boolean same = stable > 0 && present.orElseThrow().sha256().equals(sha256);
        // Identical content may resolve differently if it has references, or if the current release has the first
        // format.
        if (same && !bound.forcesRelease() && !refers(hashed.bytes())) return new FilePlan.Unchanged(stable);
        long number = present.map(Pointer::latest).orElse(0L) + 1;
        Release release = createRelease(number, stable, hashed, kind, metadata);
        List<GrayRule> gray = present.map(Pointer::gray).orElse(List.of());
        Pointer moved = new Pointer(number, number, sha256, metadata.author(), metadata.timeMillis(), 0, gray);
        if (metadata.rollout() != 0) {
            moved = present.orElse(new Pointer(0, number, "", "", 0, 0)).movedBy(metadata, number);
            if (metadata.rollout() != ReleaseMetadata.WAITING)
                moved = moved.withLock(RolloutLock.of(metadata.rollout(), number, stable));
        }
        Bytes record = new StoredRelease(
                        release,
                        bound.bindings().values(),
                        bound.fixed(),
                        false,
                        hashed.declaredFormat(),
                        metadata.has(Exemption.EMERGENCY),
                        LayerFacts.NONE,
                        hashed.tuned())
                .withSpelled(hashed.spelled())
                .encode();
        List<Operation> puts = List.of(
                Operation.Put.of(FileKeys.release(file, number), record),
                Operation.Put.of(FileKeys.pointer(file), moved.encode()));
        return new FilePlan.Publish(
                guarded(file, present, bound, puts), release, bound.bindings().open());
    }

    private static boolean refers(Bytes text) {
        for (int i = 1; i < text.size(); i++) if (text.at(i) == '{' && text.at(i - 1) == '$') return true;
        return false;
    }

    /** The bytes of a release with their hash, their format unless the file name implies it, {@link StoredRelease#tuned} and {@link StoredRelease#spelled}. */
    public record Content(
            Bytes bytes,
            String sha256,
            @Nullable Format declaredFormat,
            @Nullable TunedValues tuned,
            @Nullable Set<String> spelled) {
        Content(Bytes bytes, @Nullable Format declaredFormat, @Nullable TunedValues tuned) {
            this(bytes, Digests.sha256(bytes), declaredFormat, tuned, null);
        }

        public Content(Document content, @Nullable TunedValues tuned) {
            this(content.bytes(), content.format() == Format.of(content.file()) ? null : content.format(), tuned);
        }

        public Content(Document content) {
            this(content, null);
        }

        /** Returns this content with no tuned value in these keys. */
        public Content declaring(KeySet keys) {
            return tuned == null
                    ? this
                    : new Content(bytes, sha256, declaredFormat, tuned.without(keys::contains), spelled);
        }

        public Content withSpelled(@Nullable Set<String> ids) {
            return new Content(bytes, sha256, declaredFormat, tuned, ids);
        }
    }

    private static Release createRelease(
            long number, long parent, Content text, ReleaseKind kind, ReleaseMetadata metadata) {
        return new Release(
                number,
                kind,
                metadata.author(),
                metadata.message(),
                metadata.timeMillis(),
                0,
                parent,
                text.sha256(),
                Digests.md5(text.bytes()),
                text.bytes());
    }

    private static Operation.Txn guarded(
            Coordinate file, Optional<Pointer> present, TxnAttachments bound, List<Operation> then) {
        long revision = present.map(Pointer::revision).orElse(0L);
        Bytes key = FileKeys.pointer(file);
        List<Compare> compares = new ArrayList<>(bound.compares());
        compares.add(0, Compare.modRevisionIs(key, revision));
        List<Operation> all = new ArrayList<>(then);
        all.addAll(bound.operations());
        return new Operation.Txn(compares, all, List.of(Operation.Range.of(KeyRange.key(key))));
    }

    private static void checkBase(Coordinate file, Optional<Pointer> present, ReleaseMetadata metadata) {
        if (metadata.rollout() != ReleaseMetadata.WAITING) present.ifPresent(pointer -> requireFree(file, pointer));
        requireBase(metadata.baseRelease(), present.map(Pointer::stable).orElse(0L));
    }

    /** Fails with {@code CONFLICT} unless the base is the current release or {@link ReleaseMetadata#ANY_BASE}. */
    public static void requireBase(long base, long current) {
        if (base != ReleaseMetadata.ANY_BASE && base != current)
            throw new AttuneException(
                    ErrorCode.CONFLICT,
                    "base release: " + base + " (current: " + (current == 0 ? "no file" : current) + ")");
    }
}
