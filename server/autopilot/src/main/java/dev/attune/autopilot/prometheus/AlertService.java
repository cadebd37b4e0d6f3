package dev.attune.autopilot.prometheus;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Stores the alerts of applications in the replicated store, so that they survive a change of leader. Thread-safe; blocks. */
public final class AlertService {

    private final KeyspaceClient keyspace;
    private final Clock clock;

    public AlertService(KeyspaceClient keyspace, Clock clock) {
        this.keyspace = keyspace;
        this.clock = clock;
    }

    /** Applies a notification and returns the firing alerts. Idempotent. */
    public FiringAlerts receive(Principal caller, SignalScope scope, AlertNotification notification) {
        caller.require(List.of(Verb.REPORT), scope.environment(), scope.application(), "");
        Bytes key = key(scope);
        return new Transactions(keyspace).run(view -> {
            Optional<KeyValue> stored = view.get(key);
            FiringAlerts next = decode(stored).apply(notification, clock.millis());
            if (!next.equals(decode(stored)))
                view.commit(
                        List.of(Compare.modRevisionIs(
                                key, stored.map(KeyValue::modRevision).orElse(0L))),
                        List.of(Operation.Put.of(key, Json.write(next))));
            return next;
        });
    }

    /** Returns the firing alerts. */
    public FiringAlerts list(Principal caller, SignalScope scope) {
        caller.require(List.of(Verb.READ), scope.environment(), scope.application(), "");
        return read(scope);
    }

    FiringAlerts read(SignalScope scope) {
        return decode(keyspace.one(key(scope), ReadLevel.LINEARIZABLE)).withoutExpired(clock.millis());
    }

    private static FiringAlerts decode(Optional<KeyValue> stored) {
        return stored.map(found -> Json.read(found.value(), FiringAlerts.class)).orElse(FiringAlerts.NONE);
    }

    private static Bytes key(SignalScope scope) {
        return SystemKeys.of("alerts/" + scope);
    }
}
