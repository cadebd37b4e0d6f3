package dev.attune.services.notify;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Principal;
import dev.attune.api.notify.ChannelRequest;
import dev.attune.api.notify.DeliveryResponse;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.harness.rest.RecordingReceiver;
import dev.attune.health.compare.Harm;
import dev.attune.http.Json;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.files.secrets.SecretKeys;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.bake.HarmReport;
import dev.attune.services.notify.delivery.DeliveryDispatcher;
import dev.attune.services.notify.delivery.DeliveryLog;
import dev.attune.services.notify.delivery.NotificationDelivery;
import dev.attune.services.notify.delivery.NotificationKeys;
import dev.attune.services.notify.delivery.NotificationLoop;
import dev.attune.services.notify.delivery.NotificationLoop.Dependencies;
import dev.attune.services.notify.delivery.NotificationMetrics;
import dev.attune.services.notify.delivery.NotificationSender;
import dev.attune.services.notify.event.Notification;
import dev.attune.services.notify.event.TuningAlert;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.store.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queues on a real store, with receivers on loopback and a clock that the test moves. */
@Tag("full")
final class NotificationDeliveryTest {
    private static final Principal ADMIN = Callers.administrator("ada");

    private final StoreKeyspace store = new StoreKeyspace();
    private final KeyspaceClient keys = new KeyspaceClient(store);
    private final RecordingReceiver receiver = new RecordingReceiver();
    private final RecordingReceiver other = new RecordingReceiver();
    private final AtomicLong millis = new AtomicLong(1_700_000_000_000L);
    private final Clock clock =
            ((java.time.InstantSource) () -> Instant.ofEpochMilli(millis.get())).withZone(ZoneOffset.UTC);
    private final AtomicInteger term = new AtomicInteger();
    private final AtomicLong budgetBytes = new AtomicLong(64 << 20);
    private final MemoryBudget memory = new MemoryBudget(budgetBytes::get);
    private final Secrets secrets;
    private final NotificationService service;
    private NotificationLoop leader;

    NotificationDeliveryTest(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("keys"), "k1 " + Base64.getEncoder().encodeToString(new byte[32]));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        secrets = new Secrets(SecretKeys.read(file));
        service = new NotificationService(keys, secrets, sender(Duration.ofHours(1)), clock);
        leader = elect();
        service.allow(ADMIN, List.of(receiver.origin(), other.origin()));
        addChannel("hook", receiver);
    }

    @AfterEach
    void close() {
        term.incrementAndGet();
        receiver.close();
        other.close();
        store.close();
    }

    private NotificationSender sender(Duration timeout) {
        return new NotificationSender(secrets, clock, timeout);
    }

    private NotificationLoop elect() {
        int own = term.incrementAndGet();
        Dependencies node = new Dependencies(store, () -> term.get() == own, clock, memory);
        return new NotificationLoop(node, sender(Duration.ofHours(1)), new NotificationMetrics());
    }

    private void addChannel(String name, RecordingReceiver at) {
        service.saveChannel(
                ADMIN, "prod", name, new ChannelRequest("webhook", at.origin() + "/url-token", null, null, null));
    }

    private void write(Operation operation) {
        keys.run(new Operation.Txn(List.of(), List.of(operation), List.of()));
    }

    private void alert(String message) {
        write(new TuningAlert("prod", "orders", "pool", TuningAlert.Kind.TRIP, message).raise());
    }

    /** Runs the leader, and moves its clock by {@code stepMillis} at each poll. */
    private void runUntil(long stepMillis, Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> {
                    millis.addAndGet(stepMillis);
                    leader.tick();
                    return condition.call();
                });
    }

    private List<DeliveryResponse> log() {
        return service.listDeliveries(ADMIN, "prod");
    }

    private boolean logHas(String state, String error) {
        return log().stream()
                .anyMatch(each -> each.state().equals(state) && each.error().contains(error));
    }

    private static List<String> messages(RecordingReceiver at) {
        return at.bodies().stream()
                .map(body -> Json.tree(Bytes.utf8(body)).get("message").asString())
                .toList();
    }

    @Test
    void rollback_isAnnouncedAsOne() {
        PublishService files = FileServices.create(store, clock).publisher();
        Coordinate file = new Coordinate("prod", "orders", "default", "a.txt");
        for (String text : List.of("one", "two"))
            files.publish(ADMIN, file, Bytes.utf8(text), WriteOptions.because(text));
        files.rollback(ADMIN, file, 1, WriteOptions.because("back"));

        runUntil(100, () -> messages(receiver).contains("back"));

        assertThat(String.join("", receiver.bodies()))
                .contains("ada released " + file + " (release 2)", "ada undid a write: " + file + " (release 3)");
    }

    @Test
    void failingReceiver_getsRetriesAndThenEverythingInOrder() {
        receiver.respond(503, "");
        alert("one");
        alert("two");
        runUntil(100, () -> receiver.bodies().size() >= 3 && logHas("pending", "HTTP 503"));

        receiver.respond(204, "");
        runUntil(100, () -> messages(receiver).contains("two"));

        List<String> messages = messages(receiver);
        assertThat(messages.subList(0, messages.size() - 1)).containsOnly("one");
        assertThat(receiver.requests().stream()
                        .map(each -> each.headers().get("webhook-id"))
                        .distinct())
                .hasSize(2);
    }

    @Test
    void newLeader_sendsWhatWasInFlightAndWhatNobodyCollected() {
        receiver.respond(RecordingReceiver.STALL, "");
        alert("in flight");
        runUntil(1, () -> receiver.bodies().size() == 1);
        leader = elect();
        alert("between leaders");
        receiver.respond(204, "");

        runUntil(1, () -> receiver.bodies().size() == 3);

        assertThat(messages(receiver)).containsExactly("in flight", "in flight", "between leaders");
        assertThat(receiver.bodies().get(1)).isEqualTo(receiver.bodies().get(0));
    }

    @Test
    void stalledReceiver_delaysNoOther() {
        receiver.respond(RecordingReceiver.STALL, "");
        other.respond(RecordingReceiver.ENDLESS_BODY, "");
        addChannel("other", other);
        alert("one");
        runUntil(1, () -> receiver.bodies().size() == 1);
        alert("two");

        runUntil(1, () -> messages(other).equals(List.of("one", "two")));

        assertThat(messages(receiver)).containsExactly("one");
    }

    @Test
    void workingReceiver_acceptsEveryFirstAttempt() {
        int count = 3_000;

        assertThat(IntStream.range(0, count)
                        .parallel()
                        .mapToObj(_ -> service.sendTest(ADMIN, "prod", "hook").error())
                        .filter(error -> !error.isEmpty()))
                .isEmpty();
        assertThat(receiver.requests()).hasSize(count);
    }

    @Test
    void responseThatNeverEnds_losesItsConnection() throws Exception {
        try (ServerSocket endless = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String origin = "http://127.0.0.1:" + endless.getLocalPort();
            service.allow(ADMIN, List.of(origin));
            service.saveChannel(ADMIN, "prod", "endless", new ChannelRequest("webhook", origin, null, null, null));
            var sent = CompletableFuture.supplyAsync(() -> service.sendTest(ADMIN, "prod", "endless"));

            endless.setSoTimeout(60_000);
            try (Socket connection = endless.accept()) {
                connection.setSoTimeout(60_000);
                assertThat(connection.getInputStream().read()).isEqualTo('P');
                connection.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n".getBytes(US_ASCII));

                // Returns only when the sender closes the connection.
                assertThat(connection.getInputStream().readAllBytes())
                        .asString(US_ASCII)
                        .startsWith("OST /");
            }
            assertThat(sent.join().state()).isEqualTo("delivered");
        }
    }

    @Test
    void stalledTest_timesOut() {
        receiver.respond(RecordingReceiver.STALL, "");
        NotificationService impatient = new NotificationService(keys, secrets, sender(Duration.ofMillis(1)), clock);

        assertThat(impatient.sendTest(ADMIN, "prod", "hook").error()).contains("no complete response");
    }

    @Test
    void removedDestination_getsNothing() {
        service.disallow(ADMIN, receiver.origin());
        alert("one");

        runUntil(1, () -> logHas("failed", "attune notify allow " + receiver.origin()));

        assertThat(service.sendTest(ADMIN, "prod", "hook").state()).isEqualTo("failed");
        assertThat(receiver.bodies()).isEmpty();
        assertThatThrownBy(() -> addChannel("new", receiver)).hasMessageContaining("not a permitted destination");
    }

    @Test
    void redirect_isNotFollowedAndIsGivenUpAfterADay() {
        receiver.respond(307, "", Map.of("Location", other.origin()));
        alert("one");
        runUntil(1, () -> logHas("pending", "redirects are not followed"));

        runUntil(Duration.ofHours(25).toMillis(), () -> logHas("failed", "not delivered within 24 hours"));

        assertThat(other.bodies()).isEmpty();
    }

    @Test
    void correctedChannel_isRetriedBeforeItsBackoffEnds() {
        receiver.respond(429, "", Map.of("Retry-After", "3600"));
        alert("one");
        runUntil(1, () -> logHas("pending", "HTTP 429"));
        assertThat(Instant.parse(log().get(0).nextAttempt()))
                .isAfter(clock.instant().plusSeconds(3000));

        addChannel("hook", other);

        runUntil(100, () -> messages(other).equals(List.of("one")));
    }

    @Test
    void compactedHistory_isReported() {
        alert("lost");
        alert("also lost");
        alert("retained");
        store.write(new Command.Compact(store.revision())).join();

        runUntil(1, () -> messages(receiver).contains("retained"));

        assertThat(receiver.bodies().get(0)).contains("\"type\":\"events-lost\"");
    }

    @Test
    void rejection_isAnnouncedOnceAndWithoutTheReasonOfTheInstance() {
        for (String id : List.of("i1", "i2")) reject(id);
        runUntil(1, () -> receiver.bodies().size() == 1);
        reject("i3");
        alert("end");

        runUntil(1, () -> messages(receiver).contains("end"));

        assertThat(receiver.bodies()).hasSize(2);
        assertThat(receiver.bodies().get(0))
                .contains("i1 of prod/orders rejected release 4 of app.yaml")
                .doesNotContain("hunter2");
    }

    @Test
    void endedRollout_isSentWithoutTheTextOfInstancesAndToItsOwnWebhook() {
        other.respond(503, "");
        FileMove move = new FileMove(new Coordinate("prod", "orders", "default", "app.yaml"), 3, 4);
        RolloutPlan plan = new RolloutPlan(List.of(move), new Strategy.Immediate(1, 1), "ada", "", other.origin(), 1);
        String reason = "orders/i1 rejected the release: hunter2 is too short";
        RolloutRecord ended = RolloutRecord.created(7, plan, Phase.PENDING, 1).movedTo(Phase.ROLLED_BACK, reason, 2);
        write(Operation.Put.of(RolloutKeys.record("prod", 7), RolloutRecordCodec.encode(ended)));

        runUntil(100, () -> receiver.bodies().size() == 1 && other.bodies().size() >= 2);

        assertThat(receiver.bodies().get(0))
                .contains("was undone", "orders/i1 rejected the release")
                .doesNotContain("hunter2");
        assertThat(other.bodies().get(1)).contains("\"rollout\":7", "\"outcome\":\"ROLLED_BACK\"");
    }

    @Test
    void webhookOfAStoredRollout_isNotCalledWhileTheListIsEmpty() {
        write(Operation.Delete.of(NotificationKeys.DESTINATIONS));
        endRollout(1, 1);

        runUntil(1, () -> log().toString().contains("attune notify allow " + other.origin()));
        assertThat(other.bodies()).isEmpty();
    }

    private void endRollout(int number, int files) {
        String name = "n".repeat(120);
        List<FileMove> moves = IntStream.range(0, files)
                .mapToObj(i -> new FileMove(new Coordinate("prod", name, name, name + i), 1L << 50, 1L << 51))
                .toList();
        RolloutPlan plan =
                new RolloutPlan(moves, new Strategy.Immediate(1, 1), "ada", "", other.origin() + "/" + number, 1);
        RolloutRecord ended =
                RolloutRecord.created(number, plan, Phase.PENDING, 1).movedTo(Phase.ROLLED_BACK, "", 2);
        write(Operation.Put.of(RolloutKeys.record("prod", number), RolloutRecordCodec.encode(ended)));
    }

    @Test
    void stalledWebhooks_waitForMemoryAndDelayNoChannel() {
        other.respond(RecordingReceiver.STALL, "");
        for (int i = 1; i <= 5; i++) endRollout(i, 300);
        runUntil(1, () -> receiver.bodies().size() == 5 && !other.bodies().isEmpty());
        alert("end");
        runUntil(1, () -> messages(receiver).contains("end"));

        assertThat(other.bodies().size()).isOne();
        assertThat(memory.responses().used())
                .isGreaterThan(4L * other.bodies().get(0).length());
    }

    @Test
    void withMemoryForOneAttempt_aStalledRetryDelaysNoOtherChannel() {
        budgetBytes.set(1 << 20);
        receiver.respond(503, "");
        alert("one");
        runUntil(0, () -> logHas("pending", "HTTP 503"));
        receiver.respond(RecordingReceiver.STALL, "");
        runUntil(100, () -> receiver.bodies().size() == 2);
        for (int i = 0; i < 3; i++) addChannel("other" + i, other);
        for (int i = 0; i < 3; i++) alert("n" + i);

        runUntil(1, () -> other.bodies().size() == 9);
    }

    @Test
    void webhookAboveTheSizeOfAWrite_isLoggedAsFailedAndBlocksNothing() {
        endRollout(1, 10_000);
        alert("end");

        runUntil(1, () -> messages(receiver).contains("end") && logHas("failed", "too large"));
    }

    @Test
    void bufferedEvents_areCountedAndLimited() {
        budgetBytes.set(1 << 20);
        runUntil(1, () -> store.watchCount() == 1);
        for (int i = 0; i < 50; i++) alert(i + "x".repeat(900));

        await().until(() -> memory.requests().used() > 0 && memory.requests().used() < 20_000);
        runUntil(1, () -> receiver.bodies().size() == 50 && memory.requests().used() == 0);
    }

    @Test
    void listOfPendingDeliveries_isLimited() {
        Notification event = Notification.of("1", "release", "prod", clock.instant(), "");
        Bytes stored = Records.write(
                new NotificationDelivery(event, "", null, "", NotificationDelivery.State.PENDING, 0, 0, ""));
        for (int i = 0; i < 1010; i++)
            write(Operation.Put.of(SystemKeys.of("notify/queue/prod/~" + i / 10 + "/" + i), stored));

        assertThat(log().size()).isEqualTo(1000);
    }

    @Test
    void concurrentTests_areLimited() {
        assertThat(service.sendTest(ADMIN, "prod", "hook").error()).isEmpty();
        receiver.respond(RecordingReceiver.STALL, "");
        List<Thread> callers = new ArrayList<>();
        for (int i = 0; i < 32; i++)
            CompletableFuture.runAsync(
                    () -> service.sendTest(ADMIN, "prod", "hook"), call -> callers.add(new Thread(call)));
        callers.forEach(Thread::start);
        await().until(() -> callers.stream().allMatch(each -> each.getState() == Thread.State.WAITING));

        assertThatThrownBy(() -> service.sendTest(ADMIN, "prod", "hook")).hasMessageContaining("32 at a time");
    }

    private void reject(String id) {
        InstanceSpec spec = InstanceSpec.of(id, "prod", "orders");
        Map<String, InstanceRecord.State> states =
                Map.of("app.yaml", new InstanceRecord.State(4, false, "hunter2 is too short"));
        InstanceRecord instance = new InstanceRecord(
                InstanceRecord.Spec.of(spec), "n1", 1, List.of(), states, List.of(), false, Map.of(), false);
        write(Operation.Put.of(InstanceRecord.key(spec, "c"), instance.encode()));
    }

    @Test
    void channel_getsOnlyLaterEventsOfItsEnvironmentAndApplications() {
        alert("earlier");
        service.saveChannel(
                ADMIN, "prod", "other", new ChannelRequest("webhook", other.origin(), null, null, List.of("orders")));
        write(new TuningAlert("test", "orders", "pool", TuningAlert.Kind.TRIP, "other environment").raise());
        write(new TuningAlert("prod", "billing", "pool", TuningAlert.Kind.TRIP, "other application").raise());
        alert("wanted");

        runUntil(1, () -> !other.bodies().isEmpty());

        assertThat(messages(other)).containsExactly("wanted");
    }

    @Test
    void urlAndKey_areStoredEncryptedAndSurviveAnUpdate() {
        String key = service.saveChannel(ADMIN, "prod", "hook", new ChannelRequest(null, null, "", null, null))
                .signingKey();
        assertThat(service.saveChannel(
                                ADMIN, "prod", "hook", new ChannelRequest(null, null, null, List.of("Release"), null))
                        .signingKey())
                .isNull();

        assertThat(service.sendTest(ADMIN, "prod", "hook").state()).isEqualTo("delivered");

        assertThat(receiver.requests().get(0).url().getPath()).isEqualTo("/url-token");
        assertThat(keys.range(KeyRange.prefix(SystemKeys.of("")), ReadLevel.STALE))
                .isNotEmpty()
                .allSatisfy(stored -> assertThat(stored.value().toUtf8()).doesNotContain("url-token", key));
    }

    @Test
    void busRefresh_sendsTheCredentialsOfItsUrl() {
        String url = other.origin().replace("://", "://ops:p%40ss@") + "/actuator/busrefresh";
        service.saveChannel(ADMIN, "prod", "bus", new ChannelRequest("spring-cloud-bus", url, null, null, null));

        assertThat(service.sendTest(ADMIN, "prod", "bus").destination()).isEqualTo(other.origin());

        assertThat(other.requests().get(0).headers())
                .containsEntry("authorization", "Basic b3BzOnBAc3M=")
                .containsEntry("content-type", "application/json");
    }

    @Test
    void chatErrorInA200Response_isRetried() {
        other.respond(200, "{\"errcode\":45009}");
        service.saveChannel(ADMIN, "prod", "chat", new ChannelRequest("wecom", other.origin(), null, null, null));
        alert("one");
        runUntil(100, () -> logHas("pending", "45009"));

        other.respond(200, "{\"errcode\":0}");

        runUntil(
                100,
                () -> log().stream()
                        .anyMatch(each ->
                                each.channel().equals("chat") && each.state().equals("delivered")));
    }

    @Test
    void harmToManyApplications_reachesAWebhookWhole_andAChatFiveTimes() {
        other.respond(200, "ok");
        service.saveChannel(ADMIN, "prod", "chat", new ChannelRequest("slack", other.origin(), null, null, null));
        for (HarmReport.State state : List.of(HarmReport.State.WORSE, HarmReport.State.RECOVERED))
            for (int i = 0; i < 20; i++) reportHarm("app" + i, state, 7);
        reportHarm("another", HarmReport.State.WORSE, 8);
        runUntil(
                100,
                () -> receiver.bodies().size() == 41
                        && String.join("", other.bodies()).contains("prod/another"));

        assertThat(other.bodies()).hasSize(11);
        assertThat(other.bodies())
                .filteredOn(each -> each.contains("further applications"))
                .hasSize(2)
                .allMatch(each -> each.contains("prod/app4 "));

        millis.addAndGet(Duration.ofMinutes(11).toMillis());
        reportHarm("later", HarmReport.State.WORSE, 7);
        runUntil(100, () -> String.join("", other.bodies()).contains("prod/later"));
    }

    private void reportHarm(String application, HarmReport.State state, long write) {
        var suspect = new HarmReport.Suspect(write, 1, "ada", List.of("size"), 0, "", true, "", false, false);
        var report = new HarmReport(
                "prod",
                application,
                state,
                Harm.ofDeaths(2, 2, true),
                1,
                List.of(suspect),
                List.of(),
                "",
                List.of(),
                true);
        write(Operation.Put.of(HarmReport.key(new InstanceScope("prod", application)), Records.write(report)));
    }

    @Test
    void logText_isLeftOut() {
        String start = "new error on canaries only: template ";
        String quoted = start + "ee43a1b2c3d4 (No webhook (of ann), 2 lines of\nbob)";
        alert(quoted + ", 12 lines. If that is intended (or not), repeat it");
        alert(start + "ee43a1b2c3d4 (No webhook of ann, and truncated");
        alert("A new template (blue)");

        runUntil(100, () -> receiver.bodies().size() == 3);

        assertThat(messages(receiver))
                .containsExactly(
                        start + "ee43a1b2c3d4, 12 lines. If that is intended (or not), repeat it",
                        start + "ee43a1b2c3d4",
                        "A new template (blue)");
    }

    @Test
    void queueAndLog_areBounded() {
        receiver.respond(503, "");
        int last = DeliveryDispatcher.PENDING_MAX * 2 + 4;
        for (int i = 0; i <= last; i++) alert("n" + i);
        runUntil(
                100,
                () -> logHas("failed", "the queue is full")
                        && keys.range(NotificationKeys.queue("prod", "hook"), ReadLevel.STALE)
                                        .size()
                                == DeliveryDispatcher.PENDING_MAX);

        receiver.respond(204, "");
        runUntil(
                100,
                () -> keys.range(NotificationKeys.queue("prod", "hook"), ReadLevel.STALE)
                        .isEmpty());

        assertThat(messages(receiver)).contains("n1005", "n" + last);
        assertThat(log()).hasSize(DeliveryLog.ENTRIES_MAX);
    }

    @Test
    void longListOfApplications_isTruncatedButRetainsThoseOfTheChannel() {
        List<String> all = IntStream.range(0, 500).mapToObj(i -> "app" + i).toList();
        Notification event = new Notification("1", "release", "prod", "", "", "", all, List.of(), Map.of());
        assertThat(event.limitApplications(List.of("app499", "other")).applications())
                .hasSize(100)
                .contains("app499")
                .doesNotContain("other");
    }
}
