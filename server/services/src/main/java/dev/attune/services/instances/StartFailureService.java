package dev.attune.services.instances;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.instance.GoodStarts;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.StartFailure;
import dev.attune.config.release.Lookup;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Operation;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Stores and lists the latest failed start of each application. Blocks. */
public final class StartFailureService {
    private static final long SHOWN_MILLIS = Duration.ofHours(24).toMillis();
    // A crash loop of a whole fleet must not fill the log.
    private static final long REPEAT_MILLIS = Duration.ofMinutes(1).toMillis();

    private final KeyspaceClient store;
    private final Instances instances;
    private final Clock clock;

    public StartFailureService(KeyspaceClient store, Instances instances, Clock clock) {
        this.instances = instances;
        this.store = store;
        this.clock = clock;
    }

    /** Stores a failure, unless one with the same releases was stored within the last minute. */
    public void report(Principal caller, ClientFrame.StartFailed report) {
        InstanceSpec spec = report.instance();
        caller.require(List.of(Verb.READ), spec.environment(), spec.application(), "");
        Bytes key = StartFailure.key(new InstanceScope(spec.environment(), spec.application()));
        long now = clock.millis();
        long uptimeMillis = findUptime(spec, now);
        Optional<StartFailure> stored =
                store.one(key, ReadLevel.LINEARIZABLE).map(each -> StartFailure.decode(each.value()));
        if (stored.isPresent()
                && stored.get().releases().equals(report.releases())
                && now - stored.get().timeMillis() < REPEAT_MILLIS) return;
        String cause = report.cause()
                + new Transactions(store)
                        .read(ReadLevel.STALE, view -> describeChanges(view, report, uptimeMillis, now));
        var failure =
                new StartFailure(spec.environment(), spec.application(), spec.id(), report.releases(), cause, now);
        store.run(new Operation.Txn(List.of(), List.of(Operation.Put.of(key, failure.encode())), List.of()));
    }

    private static String describeChanges(StoreView view, ClientFrame.StartFailed report, long uptimeMillis, long now) {
        InstanceSpec spec = report.instance();
        InstanceScope application = new InstanceScope(spec.environment(), spec.application());
        List<String> overlays = Lookup.order(spec.cluster(), spec.dataCentre());
        String version = GoodStarts.readVersion(spec);
        GoodStarts good = GoodStarts.decode(view.get(GoodStarts.key(application)));
        StartComparison comparison = new StartComparison(view, application, overlays);
        return good.findLast(version, overlays, uptimeMillis)
                .map(last -> "; "
                        + comparison
                                .compare(last, good.restartKeys(), version, report.releases())
                                .describe())
                .orElseGet(() -> comparison.describeNewest(report.releases(), now - SHOWN_MILLIS));
    }

    private long findUptime(InstanceSpec spec, long now) {
        InstanceRecord.Spec wanted = InstanceRecord.Spec.of(spec);
        return instances.listRecords().stream()
                .filter(each -> each.spec().equals(wanted))
                .mapToLong(each -> now - each.connectedMillis())
                .min()
                .orElse(GoodStarts.PROVEN_MILLIS);
    }

    /** Returns the failures of the last 24 hours whose files the caller may read. An empty application means all. */
    public List<StartFailure> list(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, "");
        return store.range(StartFailure.range(new InstanceScope(environment, application)), ReadLevel.STALE).stream()
                .map(each -> StartFailure.decode(each.value()))
                .filter(each -> clock.millis() - each.timeMillis() < SHOWN_MILLIS)
                .filter(each -> each.releases().keySet().stream()
                        .allMatch(file -> caller.rights().allows(Verb.READ, environment, each.application(), file)))
                .toList();
    }
}
