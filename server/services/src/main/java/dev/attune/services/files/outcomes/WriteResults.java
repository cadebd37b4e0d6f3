package dev.attune.services.files.outcomes;

import dev.attune.config.audit.StopRecord;
import dev.attune.config.audit.TestRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.config.record.Excerpts;
import dev.attune.config.record.Records;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.RolloutReasons;
import dev.attune.services.base.keyspace.StoreView;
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

    /** Returns the number of the write that a rollout delivers; 0 if the rollout is gone. */
    public static long findWrite(StoreView view, String environment, long rollout) {
        return view.get(RolloutKeys.write(environment, rollout))
                .map(stored -> Records.read(stored.value(), Long.class))
                .or(() -> view.get(RolloutKeys.record(environment, rollout)).map(KeyValue::createRevision))
                .orElse(0L);
    }

    /** Returns the result of a rollout in its present phase, with the tests and the stop that are stored for its write. */
    public static WriteResult complete(StoreView view, long write, RolloutRecord rollout, FleetTally reports) {
        WriteResult result = of(rollout, reports);
        return view.get(WriteResult.key(write))
                .map(stored -> WriteResult.decode(stored.value()))
                .filter(stored -> stored.rollout() == rollout.number())
                .map(stored -> result.with(stored.tests(), stored.stop()))
                .orElse(result);
    }

    /** Plans the result of the checked write of a revision, which these operations turn into a rollout. */
    public static List<Operation> planTakeover(List<Operation> operations, long revision) {
        for (Operation each : operations)
            if (each instanceof Operation.Put put
                    && RolloutKeys.all().contains(put.key())
                    && RolloutKeys.parse(put.key()).orElse(null) instanceof RolloutKeys.Address.OfRecord) {
                RolloutRecord rollout = RolloutRecordCodec.decodeRecord(put.value());
                StopRecord stop = rollout.phase().isFailure() ? StopRecord.of(StopCause.FAILURE, "") : null;
                return List.of(
                        of(rollout, NO_REPORTS).with(List.of(), stop).store(revision),
                        Operation.Put.of(
                                RolloutKeys.write(rollout.environment(), rollout.number()), Records.write(revision)));
            }
        return List.of();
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
                        .map(now -> now.stop() == null ? now.with(result.tests(), null) : now)
                : Optional.of(result);
    }

    /** Returns whether a write was {@linkplain RolloutRecord#isStopped stopped}. Its last test tells if its rollout is no longer retained. */
    public static boolean isStopped(StoreView view, String environment, WriteResult result) {
        if (result.rollout() == 0 || !result.hasFailed()) return false;
        return view.get(RolloutKeys.record(environment, result.rollout()))
                .map(stored -> RolloutRecordCodec.decodeRecord(stored.value()).isStopped())
                .orElseGet(() -> hasFailedTest(result));
    }

    static boolean hasFailedTest(WriteResult result) {
        return !result.tests().isEmpty()
                && result.tests().getLast().outcome() != TestRecord.Outcome.PASSED
                && result.tests().getLast().outcome() != TestRecord.Outcome.NOT_JUDGED;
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
