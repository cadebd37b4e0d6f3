package dev.attune.bench;

import dev.attune.client.AttuneClient;
import dev.attune.harness.node.ServerProcess;
import dev.attune.model.config.InstanceSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Restarts three nodes in turn, and measures how evenly the SDK's clients spread afterwards. Each instance has its own connection. */
record RollingRestartLoad(LaunchedCluster cluster, RoundTable results) {
    void run(int instances, Duration wait) throws Exception {
        cluster.startVoters(3);
        cluster.publish("fleet", 0);
        List<AttuneClient> clients = new ArrayList<>();
        for (int i = 0; i < instances; i++) {
            AttuneClient client = cluster.buildClient(cluster.nodes())
                    .startTimeout(LaunchedCluster.TIMEOUT)
                    .build();
            client.config(InstanceSpec.of("i" + i, LaunchedCluster.ENVIRONMENT, "fleet"));
            clients.add(client);
        }
        for (int round = 0; round < results.rounds(); round++) {
            for (ServerProcess node : cluster.nodes()) {
                node.stop();
                node.start();
                node.awaitReady(LaunchedCluster.TIMEOUT);
            }
            results.add("busiest node / mean, after the restart", measureImbalance(clients));
            Thread.sleep(wait.toMillis());
            results.add("busiest node / mean, " + wait.toSeconds() + " s later", measureImbalance(clients));
        }
        clients.forEach(AttuneClient::close);
    }

    private double measureImbalance(List<AttuneClient> clients) throws Exception {
        LaunchedCluster.await(
                "all clients",
                () -> clients.stream().allMatch(each -> each.connectionStatus().startsWith("connected to")));
        Map<String, Long> byNode =
                clients.stream().collect(Collectors.groupingBy(AttuneClient::connectionStatus, Collectors.counting()));
        return (double) Collections.max(byNode.values()) * cluster.nodes().size() / clients.size();
    }
}
