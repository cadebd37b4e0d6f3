package dev.attune.services.pipeline;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.layers.KeySet;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.files.DeclaredValues;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.FileTuning;
import dev.attune.services.files.ManualValue;
import dev.attune.services.files.PinnedValues;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.policies.InstanceReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tells a writer which instances a write misses, and which tuning it ends. This runs after the commit, so it cannot delay or prevent an
 * emergency release. Thread-safe; blocks.
 */
public final class WriteEffects {
    private static final int WARNINGS_MAX = 5;

    private final KeyspaceClient store;
    private final Transactions transactions;
    private final DeclaredValues declared;
    private final PinnedValues pins;
    private final InstanceReader instances;
    private final FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();

    WriteEffects(KeyspaceClient store, DeclaredValues declared, PinnedValues pins, InstanceReader instances) {
        this.pins = pins;
        this.store = store;
        this.transactions = new Transactions(store);
        this.declared = declared;
        this.instances = instances;
    }

    /** Returns the status of a committed write with its warnings. */
    public DeliveryStatus addTo(DeliveryStatus status, PreparedWrite write) {
        List<KeyEdit> named = write.plan().unwrap().batch().edits().get(0) instanceof FileEdit.EditKeys edit
                ? edit.keys()
                : List.of();
        List<FileMove> moves = write.writes().moves().stream()
                .map(each -> new FileMove(each.file(), each.before(), each.after()))
                .filter(each -> each.before() != each.after() || !named.isEmpty())
                .toList();
        return status.warn(describe(moves, named, ReadLevel.atLeast(status.revision())));
    }

    /** Returns the warnings, in ASCII, for the moves of a rollout that has started. */
    public Optional<String> describe(List<FileMove> moves) {
        return describe(moves, List.of(), ReadLevel.LINEARIZABLE);
    }

    private Optional<String> describe(List<FileMove> moves, List<KeyEdit> named, ReadLevel level) {
        return join(find(moves, named, level, WARNINGS_MAX));
    }

    /** Returns the warnings for the moves of a dry run. */
    public List<CodedWarning> preview(List<FileMove> moves) {
        return find(moves, List.of(), ReadLevel.LINEARIZABLE, Integer.MAX_VALUE);
    }

    private List<CodedWarning> find(List<FileMove> moves, List<KeyEdit> named, ReadLevel level, int enough) {
        try {
            return transactions.read(level, view -> listWarnings(view, moves, named, enough));
        } catch (AttuneException e) {
            return List.of(WarningCode.NOT_CHECKED.with(
                    "Overlays, canary rules and tuned keys could not be compared with this write."));
        }
    }

    /** Returns the first warnings as one text in ASCII. */
    public static Optional<String> join(List<CodedWarning> warnings) {
        return warnings.stream()
                .map(CodedWarning::message)
                .limit(WARNINGS_MAX)
                .reduce((one, other) -> one + " " + other)
                .map(text -> text.replaceAll("[^ -~]", "?")
                        + (warnings.size() > WARNINGS_MAX ? " More such warnings are omitted." : ""));
    }

    private List<CodedWarning> listWarnings(StoreView view, List<FileMove> moves, List<KeyEdit> named, int enough) {
        Map<Coordinate, FileMove> byFile = moves.stream().collect(Collectors.toMap(FileMove::file, each -> each));
        RefusedReaders.warn(view, instances, byFile.keySet());
        MissedVersionFinder finder = new MissedVersionFinder(instances, store.compatibilityLevel());
        List<CodedWarning> warnings = new ArrayList<>();
        for (FileMove move : moves) {
            if (move.before() == 0 || move.after() == 0 || warnings.size() > enough) continue;
            FileSnapshot snapshot = FileSnapshot.read(view, cache, move.file());
            // The new release of a canary rule is not meant for the other instances.
            if (snapshot.current() == 0
                    || snapshot.present().gray().stream().anyMatch(rule -> rule.release() == move.after())) continue;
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
                pins.warnOfReplacement(move.file(), each.key(), each.value());
            }
        }
        return warnings;
    }

    private Optional<String> describeTuning(FileSnapshot snapshot, FileTuning.Replacement change) {
        Coordinate file = snapshot.file();
        String policy = change.policy().metadata().name();
        boolean neverWaits = change.policy().offValue().isPresent()
                && store.compatibilityLevel().enables(CompatibilityLevel.Behavior.FLAG_OFF_FIRST);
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

    /** Returns what a release of a valid content would miss, among the overlays that the caller may read. */
    public List<MissedVersion> previewMissed(Coordinate file, Bytes content, Predicate<Coordinate> readable) {
        try {
            return transactions.run(view -> new MissedVersionFinder(instances, store.compatibilityLevel())
                    .preview(FileSnapshot.read(view, cache, file), content, readable));
        } catch (InvalidDocumentException e) {
            // A content that is one secret has no keys to compare. The write itself still warns.
            return List.of();
        }
    }
}
