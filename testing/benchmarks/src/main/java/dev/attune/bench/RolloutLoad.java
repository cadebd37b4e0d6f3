package dev.attune.bench;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.model.config.InstanceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/** Times writes that name no strategy, until all instances of the real SDK on one node have voted on them and applied them. */
final class RolloutLoad {
    // The JIT compiler needs about this many switches of instances.
    private static final int WARM_UP_SWITCHES = 50_000;
    private static final int CONNECTIONS = 50;
    private static final int OPENERS = 64;

    private final AtomicInteger switches = new AtomicInteger();
    private final AtomicInteger votes = new AtomicInteger();
    private final LaunchedCluster cluster;
    private final RoundTable results;
    private int value;

    RolloutLoad(LaunchedCluster cluster, RoundTable results) {
        this.cluster = cluster;
        this.results = results;
    }

    void run(int instances) throws Exception {
        cluster.startVoters(1);
        long release = cluster.publish("fleet", value);
        List<AttuneClient> clients = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++)
            clients.add(cluster.buildClient(cluster.nodes())
                    .startTimeout(LaunchedCluster.TIMEOUT)
                    .build());
        List<Config> configs = open(clients, instances);
        cluster.awaitApplied("fleet", release, instances);
        results.add("ms for the first default write to " + instances, timeWrite(instances));
        for (int i = 1; i < WARM_UP_SWITCHES / instances; i++) timeWrite(instances);
        for (int round = 0; round < results.rounds(); round++)
            results.add("ms for a default write to " + instances, timeWrite(instances));
        configs.forEach(Config::close);
        clients.forEach(AttuneClient::close);
    }

    private double timeWrite(int instances) throws Exception {
        votes.set(0);
        switches.set(0);
        long begun = System.nanoTime();
        JsonNode response = cluster.api().json("PUT", LaunchedCluster.filePath("fleet"), "v: " + ++value + "\n");
        double took = (System.nanoTime() - begun) / 1e6;
        if (votes.get() != instances || switches.get() != instances)
            throw new IllegalStateException(votes + " voted and " + switches + " applied: " + response);
        return took;
    }

    /** Opens them side by side: each waits for its first state. */
    private List<Config> open(List<AttuneClient> clients, int instances) throws Exception {
        ExecutorService openers = Executors.newFixedThreadPool(OPENERS);
        try {
            List<Future<Config>> opening = new ArrayList<>();
            for (int i = 0; i < instances; i++) {
                AttuneClient client = clients.get(i % clients.size());
                InstanceSpec instance = InstanceSpec.of("i" + i, LaunchedCluster.ENVIRONMENT, "fleet");
                opening.add(openers.submit(() -> client.config(instance)));
            }
            List<Config> configs = new ArrayList<>();
            for (Future<Config> each : opening) {
                Config config = each.get();
                config.participate(new ConfigParticipant() {
                    @Override
                    public Optional<String> prepare(ConfigChange change) {
                        votes.incrementAndGet();
                        return Optional.empty();
                    }

                    @Override
                    public void apply(ConfigChange change) {
                        switches.incrementAndGet();
                    }
                });
                configs.add(config);
            }
            return configs;
        } finally {
            openers.shutdown();
        }
    }
}
