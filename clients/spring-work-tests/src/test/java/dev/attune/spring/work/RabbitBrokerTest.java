package dev.attune.spring.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.junit.Needs;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;

/** Reads the timers of a consumer of a real RabbitMQ broker, from Debian's package. */
@Tag("full")
@OnlyInLongRun
@Needs("test -x " + RabbitBrokerTest.SERVER)
@Timeout(600)
final class RabbitBrokerTest {
    /** Unlike the script on the PATH, it runs as the current user. */
    static final String SERVER = "/usr/lib/rabbitmq/bin/rabbitmq-server";

    private static final String QUEUE = "mails";
    private static final int FAILURES = 5;

    private final int port = Ports.free();
    private final CachingConnectionFactory connections = new CachingConnectionFactory("127.0.0.1", port);
    private RunningProcess portMapper;
    private RunningProcess broker;

    @EnableRabbit
    static class MailListener {
        private final AtomicInteger attempts = new AtomicInteger();

        @RabbitListener(id = "mailer", queues = QUEUE, containerFactory = "containers")
        void handle(String text) {
            if (text.equals("bad") && attempts.incrementAndGet() <= FAILURES)
                throw new IllegalStateException("no such account");
        }
    }

    @BeforeEach
    void startBroker(@TempDir Path directory) throws Exception {
        // Erlang would otherwise start a daemon, which outlives the test.
        int mapperPort = Ports.free();
        portMapper = ProcessLauncher.of("epmd", "-d", "-address", "127.0.0.1", "-port", "" + mapperPort)
                .start();
        portMapper.awaitLine("epmd running", Duration.ofMinutes(1));
        Path settings =
                Files.writeString(directory.resolve("rabbitmq.conf"), "listeners.tcp.1 = 127.0.0.1:" + port + "\n");
        broker = ProcessLauncher.of(SERVER)
                .in(directory)
                .environment("HOME", directory.toString())
                .environment("ERL_EPMD_ADDRESS", "127.0.0.1")
                .environment("ERL_EPMD_PORT", "" + mapperPort)
                .environment("RABBITMQ_NODENAME", "test@localhost")
                .environment("RABBITMQ_DIST_PORT", "" + Ports.free())
                .environment("RABBITMQ_CONFIG_FILE", settings.toString())
                .environment(
                        "RABBITMQ_ENABLED_PLUGINS_FILE",
                        directory.resolve("plugins").toString())
                .environment("RABBITMQ_MNESIA_BASE", directory.resolve("data").toString())
                .environment("RABBITMQ_LOG_BASE", directory.toString())
                .environment("RABBITMQ_LOGS", "-")
                .environment(
                        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "+S 1:1 -kernel inet_dist_use_interface {127,0,0,1}")
                .start();
        broker.awaitLine("Server startup complete", Duration.ofMinutes(3));
    }

    @AfterEach
    void stopBroker() {
        connections.destroy();
        if (broker != null) broker.close();
        if (portMapper != null) portMapper.close();
    }

    @ParameterizedTest
    @CsvSource({"false,the queue mails", "true,the listener mailer"})
    void aRequeuedMessageCountsAsOftenAsItIsTried(boolean isObserved, String operation) {
        new RabbitAdmin(connections).declareQueue(new Queue(QUEUE));
        SimpleRabbitListenerContainerFactory containers = new SimpleRabbitListenerContainerFactory();
        containers.setConnectionFactory(connections);
        containers.setObservationEnabled(isObserved);
        try (ListenerApplication application = new ListenerApplication(MailListener.class, containers)) {
            RabbitTemplate sender = new RabbitTemplate(connections);
            for (String each : List.of("good", "bad", "good")) sender.convertAndSend(QUEUE, each);

            Period all = await().until(
                            () -> ReportedWork.read(Map.of("a", application.report())),
                            each -> each.sumKinds().all() >= 3 + FAILURES);

            Period messages = all.select(WorkKind.MESSAGES);
            assertThat(all.listKinds()).containsExactly(WorkKind.MESSAGES);
            assertThat(messages.operations().names()).containsExactly(operation);
            assertThat(messages.total()).extracting(Work::done, Work::failed).containsExactly(3.0, (double) FAILURES);
        }
    }
}
