package dev.attune.services.instances.subscribe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Principal;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Directive;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.subscribe.cache.FileCache;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscribers are served from a cache that is smaller than their files. */
final class FileCacheTest {
    private static final Principal ADA = Callers.administrator("ada");
    private static final long LIMIT = 1_000_000;
    private static final int KEYS = 1_000;

    private final ExecutorService workers = Executors.newFixedThreadPool(2);
    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final FileServices files = FileServices.create(keyspace, Clock.systemUTC());
    private final MemoryBudget memory = new MemoryBudget(() -> 5 * LIMIT);
    private final MemoryPool share = memory.files();
    private final SharedSubscriptions subscriptions =
            new SharedSubscriptions(keyspace, workers, Secrets.none(), memory, never -> {});

    @AfterEach
    void close() {
        keyspace.close();
        workers.shutdownNow();
    }

    @Test
    void subscriptions_areRefusedWhileTheirMemoryIsInUse() {
        var caller = Callers.administrator("ada");
        Set<String> names =
                IntStream.range(0, 4_000).mapToObj(i -> i + "f".repeat(100)).collect(Collectors.toSet());
        var criteria = new SubscriptionService.Criteria(InstanceSpec.of("i", "prod", "orders"), names, true, 0);
        CompletableFuture<Void> idle = new CompletableFuture<>();
        for (int i = 0; i < 2; i++) workers.execute(idle::join);
        var open = subscriptions.subscribe(caller, criteria).apply(message -> true);

        Reservation others = memory.connections().reservation();
        others.resize(memory.subscriptions().limit() - memory.subscriptions().used());

        assertThatThrownBy(() -> subscriptions.subscribe(caller, criteria))
                .hasMessageContaining("memory for connections");
        others.close();
        open.close();
        long queuedBytes = memory.subscriptions().used();
        idle.complete(null);
        assertThat(queuedBytes).isGreaterThanOrEqualTo(criteria.estimateBytes());
        await().until(() -> memory.subscriptions().used() < criteria.estimateBytes());
        subscriptions.subscribe(caller, criteria).apply(message -> true).close();
    }

    @Test
    void moreFilesThanFit_areEvictedAndReadAgain() {
        for (int app = 0; app < 4; app++) publish("app" + app, 3);

        for (int round = 0; round < 2; round++)
            for (int app = 0; app < 4; app++) {
                SharedUpdate update = (SharedUpdate) first("app" + app, Set.of());
                assertThat(update.update().files())
                        .hasSize(3)
                        .allSatisfy(file -> assertThat(file.keys()).hasSize(KEYS));
                assertThat(update.update().files().get(2).keys()).containsEntry("key7", "app" + app + "-2");
                assertThat(share.used()).isLessThanOrEqualTo(LIMIT);
            }
        assertThat(share.refused()).as("evictions").isPositive();
    }

    @Test
    void subscriptionAboveTheLimit_isRefusedAndOneFileOfItIsServed() {
        publish("huge", 10);

        assertThat(first("huge", Set.of())).isInstanceOfSatisfying(SubscriptionMessage.Ended.class, ended -> {
            assertThat(ended.code()).isEqualTo(ErrorCode.TOO_LARGE);
            assertThat(ended.message()).contains("2000000 bytes", "ATTUNE_HEAP");
        });
        assertThat(((SharedUpdate) first("huge", Set.of("f1.properties")))
                        .update()
                        .files())
                .hasSize(1);
    }

    @Test
    void refusedUpdate_isNotBuiltAgainBeforeThereIsMemoryToSendIt() {
        publish("app", 3);
        AtomicInteger offers = new AtomicInteger();
        Reservation others = memory.responses().reserve(memory.responses().limit());
        var stalled = subscriptions
                .subscribe(
                        ADA, new SubscriptionService.Criteria(InstanceSpec.of("s", "prod", "app"), Set.of(), true, 0))
                .apply(message -> ((SharedUpdate) message).encoded().size() > 0 && offers.incrementAndGet() > 1);
        await().atMost(Duration.ofMinutes(1)).until(() -> offers.get() == 1);
        publish("app", 4);
        first("app", Set.of("f3.properties"));

        stalled.resume();
        // Served after the resumption, by the same follower.
        first("app", Set.of("f3.properties"));

        assertThat(offers).hasValue(1);
        others.close();
        await().atMost(Duration.ofMinutes(1)).until(() -> offers.get() == 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"attune.import=base.properties", "v=${base}"})
    void updateThatExpands_isBuiltAsExclusiveWork_andNothingIsMissed(String content) {
        put("base.properties", "base=1");
        for (int i = 0; i < 20; i++) put("f" + i + ".properties", content);
        InstanceSpec instance = InstanceSpec.of("i", "prod", "app");
        List<Boolean> exclusive = new CopyOnWriteArrayList<>();
        RecordingSink sink = new RecordingSink(() -> exclusive.add(LargeWork.isExclusive()));
        var subscription = subscriptions
                .subscribe(ADA, new SubscriptionService.Criteria(instance, Set.of(), false, 0))
                .apply(sink);
        await().atMost(Duration.ofMinutes(1)).until(() -> sink.count() == 1);

        String value = "x".repeat(10_000);
        put("base.properties", "base=" + value);
        subscription.direct(new Directive(Directive.Kind.PREPARE, 1, 1, keyspace.revision()));

        await().atMost(Duration.ofMinutes(1)).until(() -> sink.count() == 3);
        assertThat(exclusive).containsExactly(false, true, true);
        assertThat(sink.update(1).files())
                .hasSize(21)
                .allSatisfy(file -> assertThat(file.keys()).containsValue(value));
        assertThat(sink.messages().get(2)).isInstanceOf(SubscriptionMessage.Directed.class);
        assertThat(subscriptions
                        .effective(
                                ADA,
                                instance,
                                false,
                                false,
                                all -> CompletableFuture.completedFuture(LargeWork.isExclusive()))
                        .join())
                .isTrue();
    }

    @Test
    void impactAnalysis_usesTheShare_andReleasesIt() {
        publish("app", 5);
        var instances = List.of(new InstanceRecord(
                InstanceRecord.Spec.of(InstanceSpec.of("i", "prod", "app")),
                "n1",
                1,
                List.of(),
                Map.of(),
                List.of(),
                false,
                Map.of(),
                false));

        var touched = new ImpactAnalyzer(keyspace, share, workers)
                .findTouched(List.of(new Coordinate("prod", "app", "default", "f0.properties")), instances);

        assertThat(touched).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(instances);
        assertThat(share.refused()).as("evictions").isPositive();
        assertThat(share.used()).isZero();
    }

    @Test
    void fullCatalog_refusesFurtherApplications_andStillDeliversReleases() {
        for (int i = 0; i < 30; i++) put("f" + i + ".txt", "1");
        Reservation others =
                memory.subscriptions().reserve(memory.subscriptions().limit());
        assertThat(first("app", Set.of()))
                .isInstanceOfSatisfying(
                        SubscriptionMessage.Ended.class,
                        ended -> assertThat(ended.message()).contains("memory for connections"));

        others.resize(0);
        RecordingSink sink = new RecordingSink();
        var subscription = subscriptions
                .subscribe(
                        ADA, new SubscriptionService.Criteria(InstanceSpec.of("i", "prod", "app"), Set.of(), false, 0))
                .apply(sink);
        await().atMost(Duration.ofMinutes(1)).until(() -> sink.config().size() == 30);
        assertThat(memory.subscriptions().used()).isGreaterThan(20_000);

        others.resize(memory.subscriptions().limit());
        put("f0.txt", "2");
        await().atMost(Duration.ofMinutes(1)).until(() -> sink.config().containsValue("default:2"));
        subscription.close();
    }

    @Test
    void updateThatFitsOnlyWithFewerClients_mayBeRetried() {
        MemoryBudget busy = new MemoryBudget(() -> 100L << 20);
        busy.connections().reservation().resize(40L << 20);

        assertThatThrownBy(() -> new FileCache(busy.files()).requireSize("app", 30L << 20))
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OVERLOADED));
    }

    private void put(String file, String content) {
        files.publisher()
                .publish(
                        ADA,
                        new Coordinate("prod", "app", "default", file),
                        Bytes.utf8(content),
                        WriteOptions.because(""));
    }

    private void publish(String application, int count) {
        for (int file = 0; file < count; file++) {
            StringBuilder text = new StringBuilder();
            for (int key = 0; key < KEYS; key++) text.append("key" + key + "=" + application + "-" + file + "\n");
            files.publisher()
                    .publish(
                            ADA,
                            new Coordinate("prod", application, "default", "f" + file + ".properties"),
                            Bytes.utf8(text.toString()),
                            WriteOptions.because(""));
        }
    }

    private SubscriptionMessage first(String application, Set<String> names) {
        List<SubscriptionMessage> received = new CopyOnWriteArrayList<>();
        var subscription = subscriptions
                .subscribe(
                        ADA,
                        new SubscriptionService.Criteria(InstanceSpec.of("i", "prod", application), names, true, 0))
                .apply(received::add);
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(1))
                .until(() -> !received.isEmpty());
        subscription.close();
        return received.get(0);
    }
}
