package dev.attune.services.instances;

import dev.attune.config.instance.FileUse;
import dev.attune.config.record.Records;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Stores the {@link FileUse}s of this node's instances. A client of OFREP or flagd does not say which application it is, and may use another
 * node than that application does. So one node stores its token, and each node adds the applications that have this token or its name.
 * Thread-safe; blocks.
 */
public record FileUseRecorder(KeyspaceClient store, Instances instances, Clock clock) {
    /** The time between two rounds. */
    public static final long ROUND_SECONDS = 2;

    /** The value of the label {@code client} with which the clients of OFREP and flagd are listed. */
    public static final String REMOTE_CLIENT = "openfeature";

    private static final int WRITES_PER_ROUND = 100;
    private static final long RENEWAL_MILLIS = TimeUnit.MINUTES.toMillis(20);
    private static final long RETENTION_MILLIS = TimeUnit.HOURS.toMillis(1);

    /** Stores the new uses, renews the present ones, and deletes those that no node has seen for an hour. */
    public void runRound() {
        long now = clock.millis();
        Map<FileUse, KeyValue> stored = new HashMap<>();
        for (KeyValue each : store.range(FileUse.ALL, ReadLevel.STALE))
            stored.put(FileUse.Stored.decode(each).use(), each);
        Set<FileUse> present = listPresent(
                stored.keySet().stream().filter(each -> each.reader().isEmpty()).toList());
        List<Operation> due = present.stream()
                .filter(each -> !stored.containsKey(each) || measureAge(stored.get(each), now) > RENEWAL_MILLIS)
                .limit(WRITES_PER_ROUND)
                .<Operation>map(each -> Operation.Put.of(each.key(), Records.write(new FileUse.Stored(each, now))))
                .toList();
        if (!due.isEmpty()) store.run(new Operation.Txn(List.of(), due, List.of()));
        stored.forEach((use, value) -> {
            if (!present.contains(use) && measureAge(value, now) > RETENTION_MILLIS)
                run(List.of(Compare.modRevisionIs(value.key(), value.modRevision())), Operation.Delete.of(value.key()));
        });
    }

    private Set<FileUse> listPresent(List<FileUse> tokens) {
        Set<FileUse> present = new HashSet<>();
        for (Instances.Subscribed each : instances.listSubscribed()) {
            InstanceSpec spec = each.spec();
            String token = each.caller().name();
            if (each.record().follower() && REMOTE_CLIENT.equals(spec.labels().get("client"))) {
                present.add(new FileUse(spec.environment(), spec.application(), FlagSources.FILE, "", token));
                continue;
            }
            String reader = each.record().spec().findReader();
            if (!reader.equals(spec.application()))
                for (String file : each.record().files())
                    present.add(new FileUse(spec.environment(), spec.application(), file, reader, ""));
            if (!each.record().follower() && FlagSources.of(spec.labels()).shared())
                present.add(new FileUse(
                        spec.environment(), FlagSources.SHARED_APPLICATION, FlagSources.FILE, spec.application(), ""));
            for (FileUse known : tokens)
                if (known.environment().equals(spec.environment())
                        && (known.token().equals(token) || known.token().equals(reader)))
                    present.add(new FileUse(spec.environment(), known.owner(), known.file(), reader, known.token()));
        }
        return present;
    }

    private static long measureAge(KeyValue stored, long nowMillis) {
        return nowMillis - FileUse.Stored.decode(stored).timeMillis();
    }

    private void run(List<Compare> conditions, Operation write) {
        store.run(new Operation.Txn(conditions, List.of(write), List.of()));
    }
}
