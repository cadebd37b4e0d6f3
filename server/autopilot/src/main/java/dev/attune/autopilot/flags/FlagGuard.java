package dev.attune.autopilot.flags;

import dev.attune.autopilot.signals.LeaderFlagLogs;
import dev.attune.config.instance.InstanceScope;
import dev.attune.health.flags.FlagLog;
import dev.attune.health.flags.FlagStanding;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.instances.flags.FlagFinding;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes back the variants that do clearly worse, or reports them where the environment undoes nothing. It runs on the leader. Not thread-safe; blocks. */
public final class FlagGuard {
    private static final Logger LOG = LoggerFactory.getLogger(FlagGuard.class);
    private static final long TAKEN_BACK_MILLIS = Duration.ofDays(1).toMillis();
    // A verdict can be missing for a while, when its window begins again or the leader changes.
    private static final long UNCONFIRMED_MILLIS = Duration.ofMinutes(5).toMillis();

    private final KeyspaceClient store;
    private final LeaderFlagLogs logs;
    private final VariantRollback rollback;
    private final Clock clock;
    // When each finding that was not taken back was last confirmed.
    private final Map<Bytes, Long> confirmed = new HashMap<>();

    public FlagGuard(KeyspaceClient store, LeaderFlagLogs logs, VariantRollback rollback, Clock clock) {
        this.store = store;
        this.logs = logs;
        this.rollback = rollback;
        this.clock = clock;
    }

    /** Must be called about once a second. */
    public void runRound() {
        for (InstanceScope application : logs.listApplications())
            for (FlagStanding each : logs.read(application, FlagLog::judgeNews)) check(application, each);
        removeEnded(clock.millis());
    }

    private void check(InstanceScope application, FlagStanding standing) {
        boolean isServed = new Transactions(store).run(view -> {
            ReportedFlag reported = ReportedFlag.findServed(view, application, standing.version())
                    .orElse(null);
            return reported != null
                    && findHarm(application, reported, standing)
                            .map(finding -> !respond(view, reported, finding))
                            .orElse(true);
        });
        if (!isServed) logs.forget(application, standing.version());
    }

    private Optional<FlagFinding> findHarm(InstanceScope application, ReportedFlag reported, FlagStanding standing) {
        return standing.variants().stream()
                .filter(each -> each.verdict().isWorse()
                        && reported.flag().variants().containsKey(each.name())
                        && !reported.isBaseline(each.name()))
                .findFirst()
                .map(each -> new FlagFinding(
                        application.environment(),
                        application.application(),
                        standing.version(),
                        each.name(),
                        each.verdict().harm(),
                        clock.millis(),
                        false,
                        ""));
    }

    /** Returns whether the variant was taken back. */
    private boolean respond(StoreView view, ReportedFlag reported, FlagFinding finding) {
        String advice = "To switch the flag off, run: attune flag off " + finding.environment() + "/" + finding.owner()
                + " " + finding.flag();
        Optional<Long> rollout = reported.findRollout();
        if (rollout.isEmpty() && !reported.isCurrent())
            return report(
                    view,
                    finding,
                    "A canary rule serves it. To drop that, run: attune canary drop "
                            + reported.file().file() + " "
                            + reported.findCanaryRule().orElseThrow());
        if (!reported.file().environment().undoesHarm())
            return report(view, finding, "The environment is not protected, so the variant stays. " + advice);
        try {
            if (rollout.isPresent() && !reported.isCurrent()) rollback.abort(reported.file(), rollout.get(), finding);
            else rollback.release(reported, finding);
        } catch (AttuneException e) {
            // The message may quote a value.
            return report(view, finding, "Its undo failed with " + e.code() + ". " + advice);
        }
        log(finding, "taken-back");
        return true;
    }

    private boolean report(StoreView view, FlagFinding finding, String remedy) {
        confirmed.put(finding.key(), finding.timeMillis());
        boolean isKnown = view.get(finding.key())
                .map(FlagFinding::decode)
                .filter(each -> each.remedy().equals(remedy) && each.variant().equals(finding.variant()))
                .isPresent();
        if (!isKnown) {
            write(finding.withRemedy(false, remedy).store());
            log(finding, "worse");
        }
        return false;
    }

    private void removeEnded(long nowMillis) {
        for (KeyValue stored : store.range(FlagFinding.ALL, ReadLevel.STALE)) {
            FlagFinding finding = FlagFinding.decode(stored);
            if (finding.takenBack()) confirmed.remove(stored.key());
            boolean hasEnded = finding.takenBack()
                    ? nowMillis - finding.timeMillis() > TAKEN_BACK_MILLIS
                    : nowMillis - confirmed.computeIfAbsent(stored.key(), key -> nowMillis) > UNCONFIRMED_MILLIS
                            || forgetIfReplaced(finding);
            if (!hasEnded) continue;
            write(Operation.Delete.of(stored.key()));
            confirmed.remove(stored.key());
        }
    }

    private boolean forgetIfReplaced(FlagFinding finding) {
        InstanceScope application = new InstanceScope(finding.environment(), finding.application());
        boolean isReplaced = new Transactions(store)
                .read(ReadLevel.STALE, view -> ReportedFlag.findServed(view, application, finding.version()))
                .isEmpty();
        if (isReplaced) logs.forget(application, finding.version());
        return isReplaced;
    }

    private void write(Operation operation) {
        store.run(new Operation.Txn(List.of(), List.of(operation), List.of()));
    }

    private static void log(FlagFinding finding, String state) {
        LOG.warn("event=flag-harm application={}/{} state={}", finding.environment(), finding.application(), state);
    }
}
