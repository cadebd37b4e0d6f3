package dev.attune.config.release;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.layers.KeySet;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Interleaves rollouts and checked writes of one file that has a canary rule. It uses the real pointer, planner and key merge. After each
 * step, it compares what every instance gets with a model that knows only keys.
 */
final class MergeSimulation {
    /** Bugs that the comparison must find. */
    enum Bug {
        NONE,
        ROLLOUT_NOT_COPIED,
        CANARY_NOT_COPIED,
        UNDO_IGNORES_COPIES,
        EDIT_OF_THE_CANARY
    }

    private static final int STEPS = 60;
    private static final Coordinate FILE = new Coordinate("prod", "shared", Coordinate.DEFAULT_CLUSTER, "a.properties");
    private static final ReleaseMetadata METADATA = new ReleaseMetadata("ana", "", 0, ReleaseMetadata.ANY_BASE);
    private static final FilePlanner PLANNER = new FilePlanner(1_000);
    private static final Cohort COHORT =
            Cohort.of(List.of(new Cohort.Named("canary", "early"), new Cohort.Named("plain", "early")));

    private final Random random;
    private final Bug bug;
    private final Map<Long, StoredRelease> releases = new HashMap<>();
    private final Map<String, String> acknowledged = new TreeMap<>(Map.of("a", "0", "b", "0", "c", "0"));
    private final List<OpenChange> open = new ArrayList<>();
    private Pointer pointer = new Pointer(0, 1, "", "", 0, 0);

    /** A write or rollout. Its value is its number. */
    private static final class OpenChange {
        final long number;
        final String key;
        boolean applied;
        boolean staged;

        OpenChange(long number, String key) {
            this.number = number;
            this.key = key;
        }
    }

    MergeSimulation(long seed, Bug bug) {
        this.random = new Random(seed);
        this.bug = bug;
    }

    /** Returns the first difference from the model. */
    Optional<String> run() {
        commit(PLANNER.publish(
                FILE, Optional.empty(), toContent(Bytes.utf8("a=0\nb=0\nc=0\n")), TxnAttachments.NOTHING, METADATA));
        GrayDraft rule =
                new GrayDraft("trial", new Audience(Set.of("canary"), List.of(), Map.of(), 10_000), -1, "salt");
        commit(PLANNER.gray(
                FILE,
                Optional.of(pointer),
                toContent(Bytes.utf8("a=0\nb=0\nc=canary\n")),
                rule,
                KeySet.of(List.of(KeyEdit.set("c", "canary"))),
                TxnAttachments.NOTHING,
                METADATA));
        for (int step = 1; step <= STEPS; step++) {
            if (open.isEmpty() || (open.size() == 1 && random.nextBoolean()))
                start(new OpenChange(step, List.of("a", "b", "c").get(random.nextInt(3))));
            else move(open.get(random.nextInt(open.size())));
            pointer = FilePlanner.readPlanned(Operation.Put.of(FileKeys.pointer(FILE), pointer.encode()));
            Optional<String> difference = compare();
            if (difference.isPresent()) return Optional.of("step " + step + ": " + difference.get());
        }
        return Optional.empty();
    }

    private void start(OpenChange change) {
        Pointer origin = pointer;
        long canary = origin.gray().get(0).release();
        Document base = parse(origin.stable());
        Document next = KeyEdits.apply(
                bug == Bug.EDIT_OF_THE_CANARY ? parse(canary) : base,
                KeyEdit.set(change.key, Long.toString(change.number)));
        FileLayers layers = new FileLayers(FILE, origin, this::find, ParseLimits.DEFAULT);
        Optional<FileLayers.Version> rollout = layers.findRollout();
        if (rollout.isPresent() && rollout.get().keys().overlaps(layers.findChangedKeys(next))) return;
        List<FileLayers.Version> versions =
                new ArrayList<>(layers.listVersions(origin.gray().get(0)));
        if (bug == Bug.CANARY_NOT_COPIED) versions.remove(0);
        if (bug != Bug.ROLLOUT_NOT_COPIED) rollout.ifPresent(version -> versions.add(0, version));
        List<MergedCopy> copies = versions.stream()
                .map(each -> new MergedCopy(
                        find(each.release()),
                        each.ruleKeys(),
                        true,
                        new FilePlanner.Content(layers.carry(each, next).orElseThrow()),
                        TxnAttachments.NOTHING))
                .toList();
        FilePlan own = PLANNER.publish(
                FILE,
                Optional.of(origin),
                new FilePlanner.Content(next),
                TxnAttachments.NOTHING,
                METADATA.by(ReleaseMetadata.WAITING));
        change.applied = random.nextBoolean();
        commit(FilePlanner.merge(FILE, origin, own, copies, METADATA.by(change.applied ? 0 : change.number)));
        if (change.applied)
            pointer = pointer.withLock(
                    bug == Bug.UNDO_IGNORES_COPIES
                            ? RolloutLock.of(change.number, pointer.stable(), origin.stable())
                            : RolloutLock.between(change.number, origin, pointer));
        open.add(change);
    }

    /** Starts a stage, switches or rolls back, or ends the change as it is. */
    private void move(OpenChange change) {
        int choice = random.nextInt(3);
        change.staged = choice == 0 && !change.applied && open.indexOf(change) == 0;
        pointer = pointer.withLock(
                pointer.findLock(change.number).orElseThrow().with(change.staged ? COHORT : Cohort.NOBODY));
        if (choice == 1) {
            change.applied = !change.applied;
            pointer = pointer.switchChange(
                    change.number,
                    change.applied,
                    number -> find(number).release().sha256());
        } else if (choice == 2) {
            pointer = pointer.withoutLock(change.number);
            open.remove(change);
            if (change.applied) acknowledged.put(change.key, Long.toString(change.number));
        }
    }

    private Optional<String> compare() {
        for (String application : List.of("plain", "canary"))
            for (String id : List.of("early", "late")) {
                Map<String, String> expected = new TreeMap<>(acknowledged);
                for (OpenChange each : open)
                    if (each.applied || (each.staged && id.equals("early")))
                        expected.put(each.key, Long.toString(each.number));
                if (application.equals("canary")) expected.put("c", "canary");
                long release = pointer.releaseFor(InstanceSpec.of(id, "prod", application));
                Map<String, String> actual = parse(release).keys();
                if (!expected.equals(actual) || !pointer.served().contains(release))
                    return Optional.of(application + "/" + id + " gets " + actual + " instead of " + expected);
            }
        return Optional.empty();
    }

    private void commit(FilePlan plan) {
        for (Operation each : plan.transaction().then()) {
            Operation.Put put = (Operation.Put) each;
            FileKeys.Address address = FileKeys.parse(put.key());
            if (address.isPointer()) pointer = FilePlanner.readPlanned(put);
            else
                releases.put(address.release(), StoredRelease.decode(new KeyValue(put.key(), put.value(), 1, 1, 1, 0)));
        }
    }

    private StoredRelease find(long release) {
        return Objects.requireNonNull(releases.get(release));
    }

    private Document parse(long release) {
        return find(release).parse(FILE.file(), ParseLimits.DEFAULT);
    }

    private static FilePlanner.Content toContent(Bytes text) {
        return new FilePlanner.Content(PLANNER.read(FILE, Format.PROPERTIES, text, ParseLimits.DEFAULT));
    }
}
