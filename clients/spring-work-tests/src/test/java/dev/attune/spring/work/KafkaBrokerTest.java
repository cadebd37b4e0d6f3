package dev.attune.spring.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.health.work.Period;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

/** Reads the timers of two consumers of a real Kafka broker, whose topic has one partition. */
@Tag("full")
@OnlyInLongRun
@EnabledIfSystemProperty(named = "attune.full", matches = "true", disabledReason = "needs -Pfull, for the broker")
@Timeout(600)
final class KafkaBrokerTest {
    private static final String TOPIC = "payments";
    private static final String LISTENER = "invoices";
    /** Spring Kafka tries a message this often by default. */
    private static final double ATTEMPTS = 10;

    private final int port = Ports.free();
    private final Map<String, Object> address = Map.of("bootstrap.servers", "127.0.0.1:" + port);
    private RunningProcess broker;

    @EnableKafka
    static class InvoiceListener {
        final AtomicInteger deliveries = new AtomicInteger();

        @KafkaListener(
                id = LISTENER,
                topics = TOPIC,
                containerFactory = "containers",
                properties = "auto.offset.reset=earliest")
        void handle(String text) {
            deliveries.incrementAndGet();
            if (text.equals("bad")) throw new IllegalStateException("no such account");
        }
    }

    @BeforeEach
    void startBroker(@TempDir Path directory) throws Exception {
        String settings = """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%1$s,CONTROLLER://127.0.0.1:%2$s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%2$s
                log.dirs=data
                log.cleaner.enable=false
                auto.create.topics.enable=false
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                group.initial.rebalance.delay.ms=0
                """;
        Files.writeString(directory.resolve("kafka.properties"), settings.formatted(port, Ports.free()));
        Files.writeString(directory.resolve("logback.xml"), """
                <configuration>
                  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%level %msg%n</pattern></encoder>
                  </appender>
                  <root level="INFO"><appender-ref ref="out"/></root>
                </configuration>
                """);
        launch("kafka.tools.StorageTool", directory)
                .arguments("format", "--cluster-id=" + Uuid.randomUuid(), "--config=kafka.properties")
                .runOrFail();
        broker = launch("kafka.Kafka", directory).arguments("kafka.properties").start();
        broker.awaitLine("Kafka Server started", Duration.ofMinutes(3));
    }

    private static ProcessLauncher launch(String main, Path directory) {
        List<String> options = ProcessLauncher.fastStart(256);
        options.add("-Dlogback.configurationFile=logback.xml");
        return ProcessLauncher.java(options, System.getProperty("java.class.path"), main)
                .in(directory);
    }

    @AfterEach
    void stopBroker() {
        if (broker != null) broker.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachAttemptCounts_andTheConsumerWithoutAPartitionHasNoWork(boolean isObserved) throws Exception {
        try (Admin admin = Admin.create(address)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            try (ListenerApplication a = startConsumer(isObserved);
                    ListenerApplication b = startConsumer(isObserved)) {
                await().ignoreExceptions().until(() -> listPartitionCounts(admin), List.of(0, 1)::equals);
                send("good", "bad", "good");

                Period all = await().until(
                                () -> ReportedWork.read(Map.of("a", a.report(), "b", b.report())),
                                each -> each.sumKinds().all() >= 2 + ATTEMPTS);

                Period messages = all.select(WorkKind.MESSAGES);
                assertThat(all.listKinds()).containsExactly(WorkKind.MESSAGES);
                assertThat(messages.operations().names()).containsExactly("the listener " + LISTENER);
                assertThat(messages.total())
                        .extracting(Work::done, Work::failed, Work::all)
                        .containsExactly(2.0, ATTEMPTS, 2 + ATTEMPTS);
                String owner = a.getBean(InvoiceListener.class).deliveries.get() > 0 ? "a" : "b";
                assertThat(all.listWorking()).containsExactly(owner);
            }
        }
    }

    private ListenerApplication startConsumer(boolean isObserved) {
        var containers = new ConcurrentKafkaListenerContainerFactory<String, String>();
        containers.setConsumerFactory(
                new DefaultKafkaConsumerFactory<>(address, new StringDeserializer(), new StringDeserializer()));
        containers.getContainerProperties().setObservationEnabled(isObserved);
        return new ListenerApplication(InvoiceListener.class, containers);
    }

    /** Returns how many partitions each consumer owns, in ascending order; none during a rebalance. */
    @SuppressWarnings({"deprecation", "removal"}) // The other accessor of the state is new in Kafka 4.
    private static List<Integer> listPartitionCounts(Admin admin) throws Exception {
        return admin.describeConsumerGroups(List.of(LISTENER)).all().get().values().stream()
                .filter(group -> group.state().toString().equals("Stable"))
                .flatMap(group -> group.members().stream())
                .map(member -> member.assignment().topicPartitions().size())
                .sorted()
                .toList();
    }

    private void send(String... texts) throws Exception {
        try (var producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer())) {
            for (String each : texts)
                producer.send(new ProducerRecord<>(TOPIC, each)).get();
        }
    }
}
