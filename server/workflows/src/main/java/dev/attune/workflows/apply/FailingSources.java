package dev.attune.workflows.apply;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.SourceStatusRequest;
import dev.attune.api.health.Finding;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.files.FileRequests;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The sources that {@code attune apply --watch} cannot apply. A failure expires unless the command repeats it. Thread-safe; blocks. */
public final class FailingSources implements ProblemSource {
    private static final KeyRange STORED = KeyRange.prefix(SystemKeys.of("apply/failure/"));
    private static final long EVERY_SECONDS_MAX = Duration.ofDays(1).toSeconds();
    // The time that a round itself may take.
    private static final long ROUND_SECONDS = 180;
    // The cause reaches chat channels, so any other text is left out.
    private static final Pattern PATH = Pattern.compile("[\\p{L}\\p{N}._/-]{1,300}");

    private final KeyspaceClient store;

    record SourceFailure(SourceRef source, String reporter, String cause, long untilMillis) {}

    public FailingSources(KeyspaceClient store) {
        this.store = store;
    }

    /** Returns the writes for a result; none while it stays the same and is not about to expire. */
    List<Operation> plan(String reporter, SourceRef source, SourceStatusRequest status, Audit audit) {
        String result = ApiValues.orEmpty(status.result());
        String cause = describe(result, ApiValues.orEmpty(status.file()));
        long every = Math.max(0, Math.min(EVERY_SECONDS_MAX, Objects.requireNonNullElse(status.everySeconds(), 0L)));
        long gapMillis = TimeUnit.SECONDS.toMillis(every + ROUND_SECONDS);
        Bytes key = STORED.start().concat(Bytes.utf8(source.toString()));
        Optional<SourceFailure> before = store.one(key, ReadLevel.LINEARIZABLE).map(FailingSources::decode);
        Operation write = cause.isEmpty()
                ? Operation.Delete.of(key)
                : Operation.Put.of(
                        key, Records.write(new SourceFailure(source, reporter, cause, audit.millis() + 2 * gapMillis)));
        if (!before.map(SourceFailure::cause).orElse("").equals(cause))
            return List.of(write, audit.record(reporter, "source.status", source.toString(), result));
        return before.filter(each -> each.untilMillis - audit.millis() < gapMillis)
                        .isPresent()
                ? List.of(write)
                : List.of();
    }

    private static String describe(String result, String file) {
        return switch (result) {
            case SourceStatusRequest.OK -> "";
            case SourceStatusRequest.UNREADABLE -> "the source cannot be read";
            case SourceStatusRequest.INVALID ->
                PATH.matcher(file).matches() ? "the file " + file + " is invalid" : "the source is invalid";
            case SourceStatusRequest.REFUSED -> "its change was refused, stopped or undone";
            default ->
                throw FileRequests.invalid("result: missing or unknown (expected: ok, unreadable, invalid or refused)");
        };
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        return store.range(STORED, ReadLevel.STALE).stream()
                .map(FailingSources::decode)
                .filter(each -> each.untilMillis > nowMillis)
                .map(each -> new OpenProblem(
                        ProblemScope.ofEnvironment(each.source.environment()),
                        Finding.problem(
                                "apply-failing",
                                each.source.toString(),
                                "attune apply --watch cannot apply " + each.source + ": " + each.cause + ".",
                                "Look at the output of that command, which runs as " + each.reporter + ".")))
                .toList();
    }

    /** Deletes the failures of commands that have stopped. */
    public void trim(long nowMillis) {
        for (KeyValue each : store.range(STORED, ReadLevel.STALE))
            if (decode(each).untilMillis <= nowMillis)
                store.run(new Operation.Txn(
                        List.of(Compare.modRevisionIs(each.key(), each.modRevision())),
                        List.of(Operation.Delete.of(each.key())),
                        List.of()));
    }

    private static SourceFailure decode(KeyValue stored) {
        return Records.read(stored.value(), SourceFailure.class);
    }
}
