package dev.attune.autopilot.signals;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.SettingsDiff;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.signals.expression.Expression;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Ingests and queries metrics, after checking the caller's permission for the application. Any node serves any call, by
 * forwarding to the leader. Query results are JSON. Thread-safe. Of the instance methods, those that return no future
 * block.
 */
public final class SignalService {
    private final SignalNode node;
    private final KeyspaceClient reads;
    private final Audit audit;

    public SignalService(SignalNode node, KeyspaceClient reads, Audit audit) {
        this.node = node;
        this.reads = reads;
        this.audit = audit;
    }

    /**
     * Accepts batches of applications that the caller may report for. Fails with {@code OVERLOADED} if too many are in progress, and with
     * {@code UNAVAILABLE} if there is no leader.
     *
     * @param bytes an estimate of the memory that the batches hold until this completes
     */
    public CompletableFuture<IngestResult> take(Principal caller, List<SignalBatch> batches, long bytes) {
        caller.require(Permission.KNOWN);
        for (SignalBatch each : batches)
            require(caller, Verb.REPORT, each.source().scope());
        return node.take(batches, bytes);
    }

    /** Returns whether the caller may report metrics for the application. */
    public static boolean mayReport(Principal caller, SignalScope scope) {
        return caller.rights().allows(Verb.REPORT, scope.environment(), scope.application(), "");
    }

    /**
     * Parses a request on a worker thread, and counts {@code bytes} against the limit of work in progress meanwhile.
     */
    public <T> CompletableFuture<T> reading(Principal caller, long bytes, Supplier<T> read) {
        caller.require(Permission.KNOWN);
        return node.runOnWorker(bytes, read);
    }

    /** Lists an application's metrics with and without history, and the counts of dropped samples. */
    public CompletableFuture<Bytes> metrics(Principal caller, SignalScope scope) {
        return ask(caller, Verb.READ, scope, "list", Json.object());
    }

    /**
     * Evaluates an expression at the current time.
     *
     * @param windowMillis the time range of the chart
     * @param points the number of points in the chart
     * @param by {@code instance} to include each instance's value; otherwise empty
     */
    public CompletableFuture<Bytes> query(
            Principal caller, SignalScope scope, String expression, long windowMillis, long points, String by) {
        ObjectNode question = Json.object()
                .put("expression", expression)
                .put("windowMillis", windowMillis)
                .put("points", points)
                .put("by", by);
        // Prometheus also has the metrics of other applications, so reading this one is not enough.
        if (Expression.calls(expression, "promql")) require(caller, Verb.RELEASE, scope);
        return ask(caller, Verb.READ, scope, "query", question);
    }

    /** Lists an application's log templates of one level, or of all levels if {@code level} is empty. */
    public CompletableFuture<Bytes> templates(Principal caller, SignalScope scope, String level) {
        return ask(caller, Verb.READ, scope, "templates", Json.object().put("level", level));
    }

    /** Lists the senders, with their instances and applied releases. */
    public CompletableFuture<Bytes> sources(Principal caller, SignalScope scope) {
        return ask(caller, Verb.READ, scope, "sources", Json.object());
    }

    /** Lists the deployments of the application's code that the leader knows of. */
    public CompletableFuture<Bytes> deployments(Principal caller, SignalScope scope) {
        return ask(caller, Verb.READ, scope, "deployments", Json.object());
    }

    /** Records a deployment of the application's code. */
    public CompletableFuture<Bytes> deployed(Principal caller, SignalScope scope, String version) {
        return ask(caller, Verb.REPORT, scope, "deployed", Json.object().put("version", version));
    }

    private CompletableFuture<Bytes> ask(
            Principal caller, Verb verb, SignalScope scope, String what, ObjectNode question) {
        require(caller, verb, scope);
        question.put("ask", what).put("environment", scope.environment()).put("application", scope.application());
        return node.ask(Json.write(question));
    }

    /** Returns the metric settings of an application. */
    public SignalSettings settings(Principal caller, SignalScope scope) {
        require(caller, Verb.READ, scope);
        return reads.one(SignalSettings.key(scope), ReadLevel.LINEARIZABLE)
                .map(each -> decode(each.value()))
                .orElse(SignalSettings.NONE);
    }

    /** Replaces the metric settings and returns the revision. Blocks. The leader connects to any target they name. */
    public long put(Principal caller, SignalScope scope, SignalSettings settings) {
        require(caller, Verb.ADMIN, scope);
        Bytes key = SignalSettings.key(scope);
        return new Transactions(reads).run(view -> {
            var stored = EditedValue.read(view, key, SignalService::decode, SignalSettings.NONE);
            String detail = SettingsDiff.describe(stored.get().json(), settings.json());
            return stored.commit(
                    Operation.Put.of(key, Json.write(settings.json())),
                    audit.record(caller.name(), "signal.settings", scope.toString(), detail));
        });
    }

    private static SignalSettings decode(Bytes stored) {
        return SignalSettings.of(Json.tree(stored));
    }

    private static void require(Principal caller, Verb verb, SignalScope scope) {
        caller.require(List.of(verb), scope.environment(), scope.application(), "");
    }
}
