package dev.attune.e2e.campaign.writes;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.client.config.ConfigSnapshot;
import dev.attune.model.config.InstanceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** One client with one subscription. */
final class SdkSubscription implements AutoCloseable {
    private static final int REQUESTS_PER_REPORT = 100;

    private final boolean servesRequests;
    private final AttuneClient client;
    private final InstanceSpec instance;
    private final ConfigParticipant participant;
    private final Function<Map<String, String>, String> apply;
    // Whether the latest change is left to the placeholder's listener, so that its failure is one of another file's
    // key.
    private volatile boolean onlyPlaceholder;

    /**
     * Starts to connect.
     *
     * @param address {@code ENVIRONMENT/APPLICATION/ID}
     * @param servesRequests whether it reports HTTP requests, which all succeed
     * @param validate returns the reason to reject the changed values, or an empty text
     * @param apply returns why the changed values failed, or an empty text
     */
    SdkSubscription(
            List<String> endpoints,
            String token,
            String address,
            boolean servesRequests,
            Function<Map<String, String>, String> validate,
            Function<Map<String, String>, String> apply) {
        this.apply = apply;
        this.servesRequests = servesRequests;
        String[] names = address.split("/", -1);
        instance = InstanceSpec.of(names[2], names[0], names[1]);
        client = AttuneClient.builder()
                .endpoints(endpoints)
                .token(token)
                .snapshotDirectory(null)
                .signalInterval(Duration.ofMillis(WriteLoad.METRIC_STEP_MILLIS))
                .startTimeout(Duration.ofMinutes(1))
                .build();
        participant = new ConfigParticipant() {
            @Override
            public Optional<String> prepare(ConfigChange change) {
                return Optional.of(validate.apply(select(change.after(), change.changedKeys())))
                        .filter(reason -> !reason.isEmpty());
            }

            @Override
            public void apply(ConfigChange change) {
                Map<String, String> changed = select(change.after(), change.changedKeys());
                onlyPlaceholder = changed.keySet().equals(Set.of(WorkloadFile.REFERENCED_KEY));
                if (!onlyPlaceholder) applyOrThrow(changed);
            }
        };
    }

    private void applyOrThrow(Map<String, String> changed) {
        String failure = apply.apply(changed);
        if (!failure.isEmpty()) throw new IllegalStateException(failure);
    }

    /**
     * Subscribes, and returns false if no node has responded in time.
     *
     * @param load gets the first values, and whether the SDK had switched to them before the application could register
     */
    boolean subscribe(BiConsumer<Map<String, String>, Boolean> load) {
        Config config = client.optional().config(instance);
        Config.Registration starting = config.hold();
        config.participate(participant);
        config.onChange(WorkloadFile.PLACEHOLDER_KEY, (before, after) -> {
            if (onlyPlaceholder) applyOrThrow(Map.of(WorkloadFile.REFERENCED_KEY, after.orElseThrow()));
        });
        ConfigSnapshot first = config.snapshot();
        if (first.files().isEmpty()) return false;
        load.accept(select(first, first.keys().keySet()), config.appliedCount() > 1);
        starting.close();
        if (servesRequests) serveRequests(config);
        return true;
    }

    /** The SDK calls a source once per report, so the requests need no thread. */
    private static void serveRequests(Config config) {
        var requests = config.signals().timer("http.server.requests", "uri", "/order", "status", "200");
        var unused = config.signals().source(report -> {
            for (int i = 0; i < REQUESTS_PER_REPORT; i++) requests.record(20 + i % 10, TimeUnit.MILLISECONDS);
        });
    }

    private static Map<String, String> select(ConfigSnapshot snapshot, Set<String> keys) {
        Map<String, String> values = new TreeMap<>(snapshot.keys());
        values.keySet().retainAll(keys);
        values.remove(WorkloadFile.IMPORT_KEY);
        values.remove(WorkloadFile.REFERENCED_KEY);
        String resolved = values.remove(WorkloadFile.PLACEHOLDER_KEY);
        if (resolved != null) values.put(WorkloadFile.REFERENCED_KEY, resolved);
        return values;
    }

    boolean isConnected() {
        return client.isConnected();
    }

    @Override
    public void close() {
        client.close();
    }
}
