package dev.attune.autopilot.tuning.service;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.autopilot.tuning.engine.TuningServices;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.catalog.UnknownName;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.files.tuned.ManualValue;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.record.PublishResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Sets and removes the overrides that suspend automation: policy pauses, key pins and kill switches. An override for 0
 * seconds lasts until it is removed. Any node serves any call. The methods block.
 */
public final class OverrideService {
    private static final long SECONDS_MAX = 366L * 86_400;
    private static final int KEY_MAX = 512;

    private final TuningServices services;
    private final PolicyQueryService views;
    private final PublishService publisher;

    public OverrideService(TuningServices services, PolicyQueryService views, PublishService publisher) {
        this.services = services;
        this.views = views;
        this.publisher = publisher;
    }

    /** Pauses a policy. */
    public ManualOverride pause(Principal caller, PolicyId id, long seconds, String why) {
        ManualOverride hold = hold(caller, seconds, why);
        views.one(caller, Verb.RELEASE, id);
        TransactionBuilder transaction = new TransactionBuilder()
                .put(TuneKeys.pause(id), hold.encode())
                .write(services.audit().record(hold.by(), "tune.pause", id.toString(), hold.words()));
        done(transaction);
        return hold;
    }

    /** Resumes a paused or tripped policy. Fails if only a kill switch holds it. */
    public void resume(Principal caller, PolicyId id) {
        PolicyContext at = views.one(caller, Verb.RELEASE, id);
        String unsupported = at.policy().spec().unsupported();
        if (!unsupported.isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "The policy cannot run until you change it: " + unsupported + ".");
        if (at.snapshot().isSwitchedOff(id, now()) && at.state().tripped().isEmpty() && !isStored(TuneKeys.pause(id)))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Automation is switched off: " + at.snapshot().killed(id, now()) + ".");
        TransactionBuilder transaction = new TransactionBuilder()
                .write(Operation.Delete.of(TuneKeys.pause(id)))
                .write(Operation.Delete.of(TuneKeys.profile(id)))
                .write(services.audit().record(caller.name(), "tune.resume", id.toString(), ""));
        if (!at.state().tripped().isEmpty()) {
            PolicyState next = at.state().resumed();
            transaction.when(at.snapshot().unchanged(TuneKeys.state(id))).put(TuneKeys.state(id), next.encode());
        }
        done(transaction);
    }

    /** A pin, and the release that set the key's value; 0 if no value was given. */
    public record Pinned(ManualOverride hold, long release) {}

    /** Pins a key. If a value is given, one transaction releases the value and stores the pin. */
    public Pinned pin(Principal caller, Coordinate file, String key, Optional<String> value, long seconds, String why) {
        caller.require(file, value.isEmpty() ? new Verb[] {Verb.RELEASE} : new Verb[] {Verb.EDIT, Verb.RELEASE});
        requireKey(key);
        ManualOverride terms = hold(caller, seconds, why);
        ManualOverride hold = value.map(each -> terms.holding(file, each)).orElse(terms);
        services.pipeline().rules().checkPin(caller, file.environment(), file.application(), key);
        String place = file.environment() + "/" + file.application();
        TransactionBuilder transaction = new TransactionBuilder()
                .put(TuneKeys.pin(file.environment(), file.application(), key), hold.encode())
                .write(services.audit().record(hold.by(), "tune.pin", place + " " + key, hold.words()));
        if (value.isEmpty()) {
            done(transaction);
            return new Pinned(hold, 0);
        }
        WriteOptions edit = WriteOptions.because(why).withoutCanary();
        PublishResult published = publisher
                .set(caller, file, key, value.get(), edit.withAttached(transaction.writes()))
                .awaitEnd();
        // Without a release, the pin needs its own transaction. A policy may change the key until then.
        if (!published.created()) {
            done(transaction);
            published = publisher.set(caller, file, key, value.get(), edit).awaitEnd();
        }
        return new Pinned(hold, published.release().number());
    }

    /** Removes the pin of a key. */
    public void unpin(Principal caller, String environment, String application, String key) {
        requireAll(caller, environment, application);
        requireKey(key);
        if (!isStored(TuneKeys.pin(environment, application, key)))
            services.pipeline().rules().checkPin(caller, environment, application, key);
        TransactionBuilder transaction = new TransactionBuilder()
                .write(Operation.Delete.of(TuneKeys.pin(environment, application, key)))
                .write(ManualValue.forget(environment, application, key))
                .write(services.audit()
                        .record(caller.name(), "tune.unpin", environment + "/" + application + " " + key, ""));
        done(transaction);
    }

    private static void requireKey(String key) {
        if (key.isEmpty() || key.length() > KEY_MAX)
            throw invalid("key: " + key.length() + " characters (expected: 1.." + KEY_MAX + ")");
    }

    /** Sets a kill switch. An empty application means the environment, and an empty environment the server cluster. */
    public ManualOverride switchOff(
            Principal caller, String environment, String application, long seconds, String why) {
        requireAll(caller, environment, application);
        ManualOverride hold = hold(caller, seconds, why);
        Bytes key = TuneKeys.killSwitch(environment, application);
        TransactionBuilder transaction = new TransactionBuilder()
                .put(key, hold.encode())
                .write(services.audit()
                        .record(hold.by(), "tune.switch-off", TuneKeys.scopeOfSwitch(key), hold.words()));
        done(transaction);
        checkScope(caller, environment, application);
        return hold;
    }

    /** Removes a kill switch. */
    public void switchOn(Principal caller, String environment, String application) {
        requireAll(caller, environment, application);
        Bytes key = TuneKeys.killSwitch(environment, application);
        if (!isStored(key)) checkScope(caller, environment, application);
        TransactionBuilder transaction = new TransactionBuilder()
                .write(Operation.Delete.of(key))
                .write(services.audit().record(caller.name(), "tune.switch-on", TuneKeys.scopeOfSwitch(key), ""));
        done(transaction);
    }

    private boolean isStored(Bytes key) {
        return services.reads().one(key, ReadLevel.LINEARIZABLE).isPresent();
    }

    private void checkScope(Principal caller, String environment, String application) {
        if (!environment.isEmpty())
            UnknownName.find(services.reads(), caller.rights(), environment, application)
                    .ifPresent(name -> name.warn("The kill switch"));
    }

    /** Throws unless the caller has the permission for the whole scope. */
    private static void requireAll(Principal caller, String environment, String application) {
        if (environment.isEmpty()) {
            caller.require(Permission.ADMIN);
            return;
        }
        caller.require(List.of(application.isEmpty() ? Verb.ADMIN : Verb.RELEASE), environment, application, "");
        if (!application.isEmpty() && !caller.rights().allowsAll(Verb.RELEASE, environment, application))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED, "This token may not release every file of the application.");
    }

    /** Returns the active kill switches, by scope, where the caller may read something. */
    public Map<String, ManualOverride> killSwitches(Principal caller) {
        caller.require(Permission.KNOWN);
        Map<String, ManualOverride> active = readActive(TuneKeys.killSwitches(), TuneKeys::scopeOfSwitch);
        active.keySet().removeIf(scope -> {
            String[] names = (scope.equals("cluster") ? "/" : scope + "/").split("/", -1);
            return !caller.rights().allows(Verb.READ, names[0], names[1], "");
        });
        return active;
    }

    /** Returns the active pins of an application, by key. */
    public Map<String, ManualOverride> pins(Principal caller, String environment, String application) {
        caller.requireReadable(environment, application, List.of());
        return readActive(TuneKeys.pins(environment, application), TuneKeys::pinned);
    }

    private Map<String, ManualOverride> readActive(KeyRange range, Function<Bytes, String> nameOfKey) {
        Map<String, ManualOverride> active = new TreeMap<>();
        for (KeyValue each : services.reads().range(range, ReadLevel.LINEARIZABLE)) {
            ManualOverride override = ManualOverride.decode(each.value());
            if (override.holds(now())) active.put(nameOfKey.apply(each.key()), override);
        }
        return active;
    }

    private ManualOverride hold(Principal caller, long seconds, String why) {
        if (seconds > SECONDS_MAX) throw invalid("seconds: " + seconds + " (expected: <= " + SECONDS_MAX + ")");
        if (why.length() > ManualOverride.WHY_MAX)
            throw invalid("message: " + why.length() + " characters (expected: <= " + ManualOverride.WHY_MAX + ")");
        return new ManualOverride(caller.name(), now(), seconds == 0 ? 0 : now() + seconds * 1_000, why);
    }

    private static AttuneException invalid(String message) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message);
    }

    private void done(TransactionBuilder transaction) {
        KeyspaceClient.Done done = services.reads().run(transaction.txn());
        if (!done.succeeded())
            throw new AttuneException(ErrorCode.CONFLICT, "The policy was modified concurrently. Try again.");
    }

    private long now() {
        return services.clock().millis();
    }
}
