package dev.attune.services.write.warnings;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.GrayRule;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.FileTuning;
import dev.attune.services.files.tuned.ManualValue;
import dev.attune.services.files.tuned.PinnedValues;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.edits.Overlays;
import dev.attune.services.write.effect.MissedVersion;
import dev.attune.services.write.effect.MissedVersionFinder;
import dev.attune.services.write.plan.NextContent;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.PreparedWrite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the instances that a write misses, and the tuning that it ends. Thread-safe; blocks. */
public final class WriteEffects {
    public static final CodedWarning UNCHECKED = WarningCode.NOT_CHECKED.with(
            "Overlays, canary rules and tuned keys could not be compared with this write.");

    private final KeyspaceClient store;
    private final DeclaredValues declared;
    private final PinnedValues pins;
    private final InstanceReader instances;
    private final FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();

    public WriteEffects(KeyspaceClient store, DeclaredValues declared, PinnedValues pins, InstanceReader instances) {
        this.pins = pins;
        this.store = store;
        this.declared = declared;
        this.instances = instances;
    }

    /** Returns whether a write replaces a whole file that has no canary rules, policies or overlays, as most do. It reads the view of the plan. */
    static boolean standsAlone(Plan plan) {
        FileSnapshot file = plan.files().getFirst().snapshot();
        return plan.files().size() == 1
                && plan.batch().edits().getFirst() instanceof FileEdit.Put
                && (file.current() == 0
                        || (file.present().gray().isEmpty()
                                && !PolicyFiles.hasPolicyFiles(file.view(), file.file())
                                && new Overlays().find(file).isEmpty()));
    }

    boolean hasRefusedReaders(String environment) {
        return !instances.listRefused(environment).isEmpty();
    }

    /** Tells the writer of the clients that will not get these files until they ask. */
    void noteRefreshing(List<Coordinate> files) {
        if (files.isEmpty() || !instances.mayHaveRefreshing(files.getFirst().environment())) return;
        long count = instances.countRefreshing(files);
        if (count > 0) RequestWarnings.addDeliveryNote(ProtectedWrites.describeRefresh(count));
    }

    List<CodedWarning> list(StoreView view, PreparedWrite write, int enough) {
        List<KeyEdit> named = write.plan().unwrap().batch().edits().get(0) instanceof FileEdit.EditKeys edit
                ? edit.keys()
                : List.of();
        List<FileMove> moves = new ArrayList<>(1);
        for (PlannedWrites.Move each : write.writes().moves())
            if (each.before() != each.after() || !named.isEmpty())
                moves.add(new FileMove(each.file(), each.before(), each.after()));
        return list(view, moves, named, enough);
    }

    /** @param enough no further file is checked once there are more warnings than this */
    public List<CodedWarning> list(StoreView view, List<FileMove> moves, List<KeyEdit> named, int enough) {
        Map<Coordinate, FileMove> byFile = new HashMap<>(2);
        for (FileMove each : moves) byFile.put(each.file(), each);
        RefusedReaders.warn(view, instances, byFile.keySet());
        MissedVersionFinder finder = createFinder();
        List<CodedWarning> warnings = new ArrayList<>();
        for (FileMove move : moves) {
            if (move.before() == 0 || move.after() == 0 || warnings.size() > enough) continue;
            FileSnapshot snapshot = FileSnapshot.read(view, cache, move.file());
            // The new release of a canary rule is not meant for the other instances.
            if (snapshot.current() == 0) continue;
            List<GrayRule> rules = snapshot.present().gray();
            if (!rules.isEmpty() && rules.stream().anyMatch(rule -> rule.release() == move.after())) continue;
            // Only a write of single keys has that option.
            boolean suggest = !named.isEmpty() && moves.size() == 1;
            for (MissedVersion each : finder.find(snapshot, move, byFile, named)) {
                boolean overlay = each.rule().isEmpty();
                warnings.add(WarningCode.OVERRIDDEN.with(
                        each.describe() + (suggest && overlay ? " To include overlays, use --all-overlays." : "")));
                if (overlay) suggest = false;
            }
            for (FileTuning.Replacement each : declared.of(snapshot)
                    .listReplaced(
                            move.before(),
                            () -> snapshot.readRelease(move.after()).release().text(),
                            KeySet.of(named))) {
                describeTuning(snapshot, each)
                        .map(WarningCode.TUNED_VALUE::with)
                        .ifPresent(warnings::add);
                pins.warnOfReplacement(
                        move.file(),
                        each.key(),
                        each.value(),
                        move.before() == move.after() ? 0 : snapshot.present().revision());
            }
        }
        return warnings;
    }

    /** Fails if canary rules keep a value from every instance. Nothing could test it, and an undo would bring it back as if it had run. */
    public void requireVisible(StoreView view, Plan plan) {
        for (Plan.PlannedEdit each : plan.files()) {
            FileSnapshot file = each.snapshot();
            NextContent content = each.resolved().content();
            if (content == null
                    || file.current() == 0
                    || file.present().gray().isEmpty()
                    || each.resolved().edit() instanceof FileEdit.OfCanary) continue;
            createFinder().findHidingRule(file, content).ifPresent(rule -> {
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Nothing was published: canary rule " + rule + " hides the change of " + file.file()
                                + ", so no instance would get or test it. Release or drop the rule first. To store the change untested, use --intended.");
            });
        }
    }

    public MissedVersionFinder createFinder() {
        return new MissedVersionFinder(instances);
    }

    private Optional<String> describeTuning(FileSnapshot snapshot, FileTuning.Replacement change) {
        Coordinate file = snapshot.file();
        String policy = change.policy().metadata().name();
        boolean neverWaits = change.policy().offValue().isPresent();
        if (!neverWaits
                && ManualValue.suspendsTuning(
                        store,
                        file,
                        change.key(),
                        change.value(),
                        snapshot.present().timeMillis()))
            return Optional.of("Policy " + policy + " leaves " + change.key()
                    + " alone for an hour. To end that sooner, run: attune tune unpin " + file.environment() + "/"
                    + file.application() + " " + change.key() + ".");
        return Optional.ofNullable(change.tuned())
                .map(tuned -> "Policy " + policy + " had tuned " + change.key() + " to " + tuned
                        + ", and starts again from the new value.");
    }
}
