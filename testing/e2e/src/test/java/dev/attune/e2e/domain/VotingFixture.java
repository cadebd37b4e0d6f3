package dev.attune.e2e.domain;

import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test an environment with one file, whose release 2 is {@code size=1}, and instances that vote on it. */
abstract class VotingFixture extends SharedNodeFixture {
    private final AtomicInteger environments = new AtomicInteger();
    final List<AttuneClient> clients = new ArrayList<>();
    volatile CountDownLatch unblocked = new CountDownLatch(0);
    String environment = "";
    String file = "";

    @BeforeEach
    void createEnvironment() {
        environment = "e" + environments.incrementAndGet();
        file = environment + "/orders/app.properties";
        unblocked = new CountDownLatch(1);
        put(file, "size=bad\n");
        // A busy machine must not turn a slow vote into a missing one.
        ok("environment settings " + environment + " --vote-timeout 60");
        put(file, "size=1\n");
    }

    @AfterEach
    void disconnect() {
        unblocked.countDown();
        await().forever().until(() -> countWaiting() == 0);
        clients.forEach(AttuneClient::close);
        clients.clear();
    }

    Config connect(String id, ConfigParticipant participant) {
        return connect(InstanceSpec.of(id, environment, "orders"), participant);
    }

    Config connect(InstanceSpec instance, ConfigParticipant participant) {
        AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build();
        clients.add(client);
        Config config = client.config(instance);
        config.participate(participant);
        return config;
    }

    CompletableFuture<HttpResponse<String>> putAsync(String name, String content) {
        return rest().sendAsync("PUT", "/api/v1/envs/" + environment + "/apps/orders/files/" + name, content);
    }

    long countWaiting() throws Exception {
        return (long) rest().metric("attune_writes_waiting");
    }

    RestClient rest() {
        return RestClient.of(node.cli().endpoints()).withToken(node.cli().token());
    }

    void awaitUnblocked() {
        CountDownLatch own = unblocked;
        await().pollInSameThread().pollDelay(Duration.ZERO).forever().until(() -> own.getCount() == 0);
    }

    /** Votes only when the test lets it. */
    final class SlowVoter extends Pool {
        @Override
        public Optional<String> prepare(ConfigChange change) {
            awaitUnblocked();
            return super.prepare(change);
        }
    }

    /** Hangs while it applies the size 9, and then fails. */
    final class SlowApplier extends Pool {
        @Override
        public void apply(ConfigChange change) {
            if (!change.newValue("size").orElse("").equals("9")) return;
            awaitUnblocked();
            throw new IllegalStateException("no connection left");
        }
    }

    /** Accepts a size that is a number. */
    static class Pool implements ConfigParticipant {
        @Override
        public Optional<String> prepare(ConfigChange change) {
            boolean valid = !change.changedKeys().contains("size")
                    || change.newValue("size").orElse("").matches("[0-9]+");
            return valid ? Optional.empty() : Optional.of("size must be a number");
        }

        @Override
        public void apply(ConfigChange change) {}
    }
}
