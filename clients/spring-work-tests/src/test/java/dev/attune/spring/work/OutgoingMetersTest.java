package dev.attune.spring.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doNothing;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.impl.MicrometerMetricsCollector;
import com.sun.net.httpserver.HttpServer;
import dev.attune.client.signal.Signals;
import dev.attune.health.work.Period;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.model.signal.Measurement;
import dev.attune.spring.signal.FeignCallTimer;
import dev.attune.spring.signal.SignalMeterRegistry;
import feign.Capability;
import feign.Feign;
import feign.Param;
import feign.RequestLine;
import feign.Retryer;
import feign.Target;
import feign.micrometer.MicrometerCapability;
import feign.micrometer.MicrometerObservationCapability;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.micrometer.tagged.TaggedCircuitBreakerMetricsPublisher;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Lets each client library make two calls that succeed and some that fail, and reads its own meters as the server does. */
final class OutgoingMetersTest {
    private static final String HOST = "127.0.0.1";
    private static final String NO_RESPONSE = "drop";

    private final SignalMeterRegistry meters = new SignalMeterRegistry();
    private final ObservationRegistry observations = ObservationRegistry.create();
    private final GenericApplicationContext context = new GenericApplicationContext();
    private final List<Measurement> sent = new ArrayList<>();

    interface Cards {
        @RequestLine("GET /{status}")
        String get(@Param("status") String status);
    }

    @BeforeEach
    void start() {
        observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
        context.registerBean(MeterRegistry.class, () -> meters);
        context.registerBean(ObservationRegistry.class, () -> observations);
        context.refresh();
    }

    @AfterEach
    void stop() {
        context.close();
    }

    private Period readWork() {
        List<Measurement> report = new ArrayList<>(sent);
        meters.collect(report::add);
        return ReportedWork.read(Map.of("a", report));
    }

    private void assertCalls(String callee, double errors) {
        await().pollDelay(Duration.ZERO)
                .until(() -> readWork().select(WorkKind.OUTGOING).total().all() >= 2 + errors);
        Period calls = readWork().select(WorkKind.OUTGOING);
        assertThat(calls.operations().names()).containsExactly(callee);
        assertThat(calls.total())
                .extracting(Work::done, Work::errors, Work::all)
                .containsExactly(2.0, errors, 2 + errors);
        assertThat(readWork().listKinds()).isEmpty();
    }

    /** Makes one call for each status, to a server that responds with it. */
    private static void call(Function<String, Consumer<String>> client, String... failures) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(HOST), 0), 0);
        server.createContext("/", exchange -> {
            String status = exchange.getRequestURI().getPath().substring(1);
            if (!status.equals(NO_RESPONSE)) exchange.sendResponseHeaders(Integer.parseInt(status), -1);
            exchange.close();
        });
        server.start();
        try {
            Consumer<String> get =
                    client.apply("http://" + HOST + ":" + server.getAddress().getPort());
            get.accept("200");
            get.accept("200");
            for (String each : failures)
                assertThat(catchThrowable(() -> get.accept(each))).isNotNull();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void restTemplate() throws IOException {
        RestTemplate client = new RestTemplate();
        client.setObservationRegistry(observations);

        call(url -> status -> client.getForObject(url + "/{status}", String.class, status), "500", NO_RESPONSE);

        assertCalls(HOST, 2);
    }

    @Test
    void restClient() throws IOException {
        RestClient client =
                RestClient.builder().observationRegistry(observations).build();

        call(
                url -> status ->
                        client.get().uri(url + "/{status}", status).retrieve().body(String.class),
                "503",
                NO_RESPONSE);

        assertCalls(HOST, 2);
    }

    @Test
    void webClient() throws IOException {
        WebClient client = WebClient.builder()
                .clientConnector(new JdkClientHttpConnector())
                .observationRegistry(observations)
                .build();

        call(
                url -> status -> client.get()
                        .uri(url + "/{status}", status)
                        .retrieve()
                        .toBodilessEntity()
                        .block(),
                "500",
                NO_RESPONSE);

        assertCalls(HOST, 2);
    }

    private static void callFeign(Capability capability, String... failures) throws IOException {
        Feign.Builder builder = Feign.builder().retryer(Retryer.NEVER_RETRY).addCapability(capability);
        call(url -> builder.target(new Target.HardCodedTarget<>(Cards.class, "cards", url))::get, failures);
    }

    @Test
    void feign_withTheStartersTimer() throws IOException {
        Signals signals = new Signals((report, _) -> sent.addAll(report), Runnable::run, Duration.ofSeconds(10));

        callFeign(new FeignCallTimer(() -> Optional.of(signals)), "500", NO_RESPONSE);
        signals.tick(0);

        assertCalls("cards", 2);
    }

    @Test
    void feign_withObservations() throws IOException {
        callFeign(new MicrometerObservationCapability(observations), "500");

        assertCalls(Cards.class.getName(), 1);
    }

    @Test
    void feign_withTimers() throws IOException {
        callFeign(new MicrometerCapability(meters), "500", NO_RESPONSE);

        assertCalls(Cards.class.getName(), 2);
    }

    @Test
    void circuitBreaker_whoseRefusalsAreFailures() {
        CircuitBreaker breaker = CircuitBreakerRegistry.custom()
                .addRegistryEventConsumer(new TaggedCircuitBreakerMetricsPublisher(meters))
                .build()
                .circuitBreaker("cards");

        breaker.executeRunnable(() -> {});
        breaker.executeRunnable(() -> {});
        assertThat(catchThrowable(() -> breaker.executeSupplier(() -> Integer.valueOf("none"))))
                .isNotNull();
        breaker.transitionToOpenState();
        assertThat(catchThrowable(() -> breaker.executeRunnable(() -> {}))).isNotNull();

        assertCalls("the circuit breaker cards", 2);
    }

    @ParameterizedTest
    @CsvSource({"false,Kafka", "true,the destination invoices"})
    void kafkaTemplate(boolean isObserved, String callee) {
        List<Callback> callbacks = new ArrayList<>();
        Producer<String, String> producer = mock();
        when(producer.send(any(), any())).then(call -> {
            callbacks.add(call.getArgument(1));
            return new CompletableFuture<>();
        });
        KafkaTemplate<String, String> template = new KafkaTemplate<>(() -> producer);
        template.setObservationEnabled(isObserved);
        template.setApplicationContext(context);
        template.afterSingletonsInstantiated();

        for (int i = 0; i < 3; i++) {
            var _ = template.send("invoices", "text");
            callbacks.getLast().onCompletion(mock(), i < 2 ? null : new IllegalStateException("no such topic"));
        }

        assertCalls(callee, 1);
    }

    @Test
    void rabbitTemplate_withObservations() throws IOException {
        ConnectionFactory broker = mock(ConnectionFactory.class, RETURNS_DEEP_STUBS);
        Channel channel = broker.createConnection().createChannel(false);
        doNothing()
                .doNothing()
                .doThrow(new IOException("closed"))
                .when(channel)
                .basicPublish(any(), any(), anyBoolean(), any(), any());
        RabbitTemplate template = new RabbitTemplate(broker);
        template.setObservationEnabled(true);
        template.setApplicationContext(context);

        template.convertAndSend("shop", "invoices", "text");
        template.convertAndSend("shop", "invoices", "text");
        assertThat(catchThrowable(() -> template.convertAndSend("shop", "invoices", "text")))
                .isNotNull();

        assertCalls("the destination shop", 1);
    }

    @Test
    void rabbitClient() {
        MicrometerMetricsCollector collector = new MicrometerMetricsCollector(meters);
        Channel channel = mock(Channel.class, RETURNS_DEEP_STUBS);

        collector.basicPublish(channel);
        collector.basicPublish(channel);
        collector.basicPublishFailure(channel, new IOException("closed"));
        collector.basicPublishUnrouted(channel);

        assertCalls("RabbitMQ", 2);
    }

    @Test
    void jmsTemplate() throws JMSException {
        jakarta.jms.ConnectionFactory broker = mock(jakarta.jms.ConnectionFactory.class, RETURNS_DEEP_STUBS);
        MessageProducer producer =
                broker.createConnection().createSession(false, 1).createProducer(any());
        doNothing()
                .doNothing()
                .doThrow(new JMSException("closed"))
                .when(producer)
                .send(any());
        JmsTemplate template = new JmsTemplate(broker);
        template.setObservationRegistry(observations);

        template.convertAndSend("invoices", "text");
        template.convertAndSend("invoices", "text");
        assertThat(catchThrowable(() -> template.convertAndSend("invoices", "text")))
                .isNotNull();

        assertCalls("JMS", 1);
    }
}
