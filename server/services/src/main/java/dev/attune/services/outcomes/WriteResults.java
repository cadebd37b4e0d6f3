package dev.attune.services.outcomes;

import dev.attune.config.audit.WriteResult;
import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.config.record.Excerpts;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.RolloutReasons;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Creates the {@link WriteResult} of a checked write or a rollout. */
public final class WriteResults {
    /** The reports of a write for which none are known. */
    public static final FleetTally NO_REPORTS = FleetTally.of(List.of());

    private static final int DELIVERY_LENGTH_MAX = 1_000;

    private WriteResults() {}

    /** Returns the result of a checked write that its instances have confirmed. */
    public static WriteResult ofReleased(FleetTally reports, String warning, long nowMillis) {
        return new WriteResult(Outcome.RELEASED, nowMillis, 0, warning, describe(reports), listApplications(reports));
    }

    /** Returns the result of a rollout in its present phase. */
    public static WriteResult of(RolloutRecord rollout, FleetTally reports) {
        Outcome outcome = toOutcome(rollout.phase());
        return new WriteResult(
                outcome,
                rollout.times().phaseMillis(),
                rollout.number(),
                rollout.reason(),
                outcome == Outcome.RELEASED && rollout.kind().changesFiles() ? describe(reports) : "",
                listApplications(reports));
    }

    /** Plans the result of a rollout that ends. Its record was created at the revision of its write. */
    public static Optional<Operation> planEnd(KeyspaceClient store, RolloutRecord ended, FleetTally reports) {
        return store.one(RolloutKeys.record(ended.environment(), ended.number()), ReadLevel.STALE)
                .map(stored -> of(ended, reports).store(stored.createRevision()));
    }

    /** Plans the result of the checked write of a revision, which these operations turn into a rollout. */
    public static Optional<Operation> planTakeover(List<Operation> operations, long revision) {
        for (Operation each : operations)
            if (each instanceof Operation.Put put
                    && RolloutKeys.all().contains(put.key())
                    && RolloutKeys.parse(put.key()).orElse(null) instanceof RolloutKeys.Address.OfRecord)
                return Optional.of(of(RolloutRecordCodec.decodeRecord(put.value()), NO_REPORTS)
                        .store(revision));
        return Optional.empty();
    }

    /**
     * Returns the result of the write of a revision; empty if none is stored.
     *
     * @param rollout the rollout that the write started; 0 for none
     */
    public static Optional<WriteResult> read(StoreView view, String environment, long revision, long rollout) {
        KeyValue stored = view.get(WriteResult.key(revision)).orElse(null);
        if (stored == null)
            return rollout == 0
                    ? Optional.empty()
                    : view.get(RolloutKeys.record(environment, rollout))
                            .map(each -> of(RolloutRecordCodec.decodeRecord(each.value()), NO_REPORTS));
        WriteResult result = WriteResult.decode(stored.value());
        return result.outcome() == Outcome.IN_PROGRESS
                ? read(view, environment, stored.modRevision(), result.rollout())
                : Optional.of(result);
    }

    static Outcome toOutcome(Phase phase) {
        return switch (phase) {
            case COMMITTED -> Outcome.RELEASED;
            case ABORTING, ABORTED -> Outcome.REFUSED;
            case ROLLING_BACK, ROLLED_BACK -> Outcome.ROLLED_BACK;
            default -> Outcome.IN_PROGRESS;
        };
    }

    private static String describe(FleetTally reports) {
        if (reports.countAll() == 0) return "";
        return Excerpts.truncate(
                RolloutReasons.join(
                        reports.describeApplied(),
                        reports.describeSilence(any -> true).orElse("")),
                DELIVERY_LENGTH_MAX);
    }

    private static List<String> listApplications(FleetTally reports) {
        SortedSet<String> names = reports.listApplications(any -> true);
        names.addAll(reports.agreed().keySet());
        return List.copyOf(names);
    }
}
