package dev.attune.services.delivery.rollouts;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.read.FileService;
import dev.attune.services.write.record.WriteRecords;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Starts rollouts that change no file, and restart the instances that wait for a restart. Blocks. */
public final class RestartService {

    // The files only identify the application that the rollout belongs to.
    private static final int FILES_MAX = 20;

    private final KeyspaceClient store;
    private final FileService files;
    private final Audit audit;
    private final Clock clock;

    public RestartService(KeyspaceClient store, FileService files, Audit audit, Clock clock) {
        this.store = store;
        this.files = files;
        this.audit = audit;
        this.clock = clock;
    }

    /** Starts the pending restarts of an application. Fails with {@code NOT_FOUND} if the application has no file. */
    public RolloutRecord restart(
            Principal caller, String environment, String application, RestartPlan restarts, String message) {
        caller.require(List.of(Verb.RELEASE), environment, application, "");
        List<FileMove> unchanged = files.list(caller, environment, application, ReadLevel.LINEARIZABLE).files().stream()
                .map(each -> new FileMove(
                        each.file(), each.pointer().stable(), each.pointer().stable()))
                .toList();
        unchanged.forEach(each -> caller.require(each.file(), Verb.RELEASE));
        if (unchanged.isEmpty())
            throw new AttuneException(
                    ErrorCode.NOT_FOUND, "There is no application " + application + " in " + environment + ".");
        RolloutPlan plan = toPlan(unchanged, caller.name(), message, restarts);
        return new Transactions(store).run(view -> {
            RolloutCounter counter = RolloutCounter.read(view, environment);
            RolloutRecord record = RolloutRecord.created(counter.next(), plan, Phase.PENDING, clock.millis());
            List<Operation> writes = new ArrayList<>(counter.store(record));
            writes.add(audit.record(
                    caller.name(), "rollout.restart", environment + "/rollout " + record.number(), message));
            view.commit(List.of(counter.unchanged()), WriteRecords.attachRollout(writes, record, List.of(), null));
            return record;
        });
    }

    static RolloutPlan toPlan(List<FileMove> unchanged, String author, String message, RestartPlan restarts) {
        return new RolloutPlan(
                unchanged.stream().limit(FILES_MAX).toList(),
                new Strategy.Immediate(Deadlines.DEFAULT.applyMillis(), Deadlines.DEFAULT.undoMillis()),
                author,
                message,
                "",
                RolloutRequestReader.LOST_MILLIS,
                "",
                restarts);
    }
}
