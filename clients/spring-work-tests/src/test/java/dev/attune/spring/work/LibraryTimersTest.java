package dev.attune.spring.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

import com.rabbitmq.client.Channel;
import dev.attune.client.signal.FlagCounter;
import dev.attune.client.signal.FlagWork;
import dev.attune.client.signal.Signals;
import dev.attune.health.work.Period;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.flags.FlagReport;
import dev.attune.model.flags.FlagVersion;
import dev.attune.model.flags.UserSample.Tally;
import dev.attune.model.signal.Measurement;
import dev.attune.spring.flags.ObservedWork;
import dev.attune.spring.signal.JmsListenerTimer;
import dev.attune.spring.signal.SignalMeterRegistry;
import graphql.ExecutionInput;
import graphql.GraphQL;
import graphql.schema.idl.RuntimeWiring;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.grpc.MetricCollectingClientInterceptor;
import io.micrometer.core.instrument.binder.grpc.MetricCollectingServerInterceptor;
import io.micrometer.core.instrument.binder.grpc.ObservationGrpcClientInterceptor;
import io.micrometer.core.instrument.binder.grpc.ObservationGrpcServerInterceptor;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import jakarta.jms.TextMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetResetStrategy;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.graphql.execution.GraphQlSource;
import org.springframework.graphql.observation.GraphQlObservationInstrumentation;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.CommonLoggingErrorHandler;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.support.TopicPartitionOffset;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/** Lets each library do work twice and fail once, and reads its own timers as the server does. Only JMS has a broker here. */
final class LibraryTimersTest {
    private static final String BAD = "bad";
    private static final List<String> INPUTS = List.of("good", "good", BAD);

    private final SignalMeterRegistry meters = new SignalMeterRegistry();
    private final ObservationRegistry observations = ObservationRegistry.create();
    private final GenericApplicationContext context = new GenericApplicationContext();
    private final List<Measurement> sent = new ArrayList<>();
    private final FlagCounter flags = new FlagCounter();
    private final AtomicBoolean jobFails = new AtomicBoolean();

    @BeforeEach
    void start() {
        observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
        observations.observationConfig().observationHandler(new ObservedWork());
        context.registerBean(MeterRegistry.class, () -> meters);
        context.registerBean(ObservationRegistry.class, () -> observations);
        context.refresh();
    }

    @AfterEach
    void stop() {
        context.close();
    }

    private void evaluateFlag() {
        FlagWork work = ObservedWork.findCurrent(observations);
        if (work != null) work.addVariant(flags, new FlagVersion("f", FlagOrigin.OWN, "default", 1, 1), "on", 7);
    }

    private String handle(String input) {
        evaluateFlag();
        if (input.equals(BAD)) throw new IllegalStateException("no such account");
        return input;
    }

    /** Returns all work since the start. */
    private Period readWork() {
        List<Measurement> report = new ArrayList<>(sent);
        meters.collect(report::add);
        return ReportedWork.read(Map.of("a", report));
    }

    private void assertWork(WorkKind kind, String operation) {
        await().until(() -> readWork().sumKinds().all() >= INPUTS.size());
        Period all = readWork();
        assertThat(all.listKinds()).containsExactly(kind);
        assertThat(all.select(kind).operations().names()).containsExactly(operation);
        assertThat(all.select(kind).total())
                .extracting(Work::done, Work::failed, Work::all)
                .containsExactly(2.0, 1.0, 3.0);
        assertThat(all.select(kind).total().seconds()).isPositive();
    }

    /** The variant that {@link #handle} evaluates must get the outcomes that the server reads from the timers. */
    private void assertVariantWork() {
        List<Tally> tallies = new ArrayList<>();
        await().untilAsserted(() -> {
            flags.collect(each ->
                    tallies.addAll(((FlagReport.Work) FlagReport.read(each).orElseThrow())
                            .users()
                            .values()));
            assertThat(tallies.stream().reduce(Tally.NONE, Tally::plus))
                    .extracting(Tally::work, Tally::failures)
                    .containsExactly(3.0, 1.0);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings("deprecation") // The other constructor of the consumer is new in Kafka 4.
    void kafkaListener(boolean isObserved) {
        TopicPartition partition = new TopicPartition("topic", 0);
        MockConsumer<String, String> consumer = new MockConsumer<>(OffsetResetStrategy.EARLIEST);
        consumer.updateBeginningOffsets(Map.of(partition, 0L));
        consumer.schedulePollTask(() -> {
            for (int i = 0; i < INPUTS.size(); i++)
                consumer.addRecord(new ConsumerRecord<>("topic", 0, i, "", INPUTS.get(i)));
        });
        var factory = new DefaultKafkaConsumerFactory<String, String>(Map.of()) {
            @Override
            public Consumer<String, String> createConsumer(
                    @Nullable String group,
                    @Nullable String prefix,
                    @Nullable String suffix,
                    @Nullable Properties more) {
                return consumer;
            }
        };
        ContainerProperties properties = new ContainerProperties(new TopicPartitionOffset("topic", 0));
        properties.setGroupId("billing");
        properties.setObservationEnabled(isObserved);
        properties.setMessageListener((MessageListener<String, String>) each -> handle(each.value()));
        var container = new ConcurrentMessageListenerContainer<>(factory, properties);
        container.setBeanName("invoices");
        container.setApplicationContext(context);
        container.setCommonErrorHandler(new CommonLoggingErrorHandler());
        container.start();
        try {
            assertWork(WorkKind.MESSAGES, "the listener invoices");
            if (isObserved) assertVariantWork();
        } finally {
            container.stop();
        }
    }

    private static final class RabbitContainer extends AbstractMessageListenerContainer {
        @Override
        protected void doInitialize() {
            // Its subclasses add the consumers, which need a broker.
        }

        void deliver(String input) {
            MessageProperties properties = new MessageProperties();
            properties.setConsumerQueue("invoices");
            properties.setReceivedRoutingKey("invoice.created");
            properties.setReceivedExchange("shop");
            executeListener(mock(Channel.class), new Message(input.getBytes(StandardCharsets.UTF_8), properties));
        }
    }

    @ParameterizedTest
    @CsvSource({"false,the queue invoices", "true,the listener billing"})
    void rabbitListener(boolean isObserved, String operation) {
        RabbitContainer container = new RabbitContainer();
        container.setConnectionFactory(mock(ConnectionFactory.class, RETURNS_DEEP_STUBS));
        container.setListenerId("billing");
        container.setApplicationContext(context);
        container.setObservationEnabled(isObserved);
        container.setMessageListener(each -> handle(new String(each.getBody(), StandardCharsets.UTF_8)));
        container.afterPropertiesSet();
        container.start();

        container.deliver("good");
        container.deliver("good");
        assertThatThrownBy(() -> container.deliver(BAD)).hasRootCauseInstanceOf(IllegalStateException.class);

        assertWork(WorkKind.MESSAGES, operation);
        if (isObserved) assertVariantWork();
    }

    @Test
    void jmsListener_whoseFailureSpringCountsAsASuccess() {
        var broker = new SingleConnectionFactory(
                new ActiveMQConnectionFactory("vm://test?broker.persistent=false&broker.useJmx=false"));
        Signals signals =
                new Signals((measurements, lines) -> sent.addAll(measurements), Runnable::run, Duration.ofSeconds(10));
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setConnectionFactory(broker);
        container.setDestinationName("invoices");
        container.setObservationRegistry(observations);
        container.setMessageListener(
                (SessionAwareMessageListener<TextMessage>) (message, session) -> handle(message.getText()));
        container.afterPropertiesSet();
        container.start();
        try {
            JmsListenerTimer.addTo(container, signals);
            JmsListenerTimer.addTo(container, signals);
            INPUTS.forEach(each -> new JmsTemplate(broker).convertAndSend("invoices", each));
            await().until(() -> meters.find("jms.message.process").tag("error", "none").timers().stream()
                            .mapToLong(Timer::count)
                            .sum()
                    == INPUTS.size());
            signals.tick(0);

            assertWork(WorkKind.MESSAGES, "the destination invoices");
            assertVariantWork();
        } finally {
            container.destroy();
            broker.destroy();
        }
    }

    /** Is called as a scheduled task. */
    public void sendReports() {
        handle(jobFails.get() ? BAD : "good");
    }

    @Test
    void scheduledTask() throws NoSuchMethodException {
        Runnable task =
                new ScheduledMethodRunnable(this, getClass().getMethod("sendReports"), null, () -> observations);

        task.run();
        task.run();
        jobFails.set(true);
        assertThatThrownBy(task::run).isInstanceOf(IllegalStateException.class);

        assertWork(WorkKind.RUNS, "the job LibraryTimersTest.sendReports");
        assertVariantWork();
    }

    @Test
    void graphQl() {
        GraphQL graphQl = GraphQlSource.schemaResourceBuilder()
                .schemaResources(new ByteArrayResource(
                        "type Query { echo(text: String): String }".getBytes(StandardCharsets.UTF_8)))
                .configureRuntimeWiring(this::wireEcho)
                .instrumentation(List.of(new GraphQlObservationInstrumentation(observations)))
                .build()
                .graphQl();

        for (String each : INPUTS)
            graphQl.execute(ExecutionInput.newExecutionInput("{ echo(text: \"" + each + "\") }"));

        assertWork(WorkKind.QUERIES, "the type query");
        assertVariantWork();
    }

    private void wireEcho(RuntimeWiring.Builder wiring) {
        wiring.type("Query", type -> type.dataFetcher("echo", field -> handle(field.getArgumentOrDefault("text", ""))));
    }

    private static final class TextMarshaller implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String value) {
            return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void grpcServerAndClient(boolean isObserved, boolean throwsException) throws IOException {
        ServerInterceptor interceptor = isObserved
                ? new ObservationGrpcServerInterceptor(observations)
                : new MetricCollectingServerInterceptor(meters);
        MethodDescriptor<String, String> charge = MethodDescriptor.newBuilder(
                        new TextMarshaller(), new TextMarshaller())
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("shop.Billing/Charge")
                .build();
        ServerServiceDefinition service = ServerServiceDefinition.builder("shop.Billing")
                .addMethod(charge, ServerCalls.asyncUnaryCall((input, response) -> {
                    if (input.equals(BAD) && !throwsException) {
                        evaluateFlag();
                        response.onError(Status.INTERNAL.asException());
                        return;
                    }
                    response.onNext(handle(input));
                    response.onCompleted();
                }))
                .build();
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name)
                .addService(service)
                .intercept(interceptor)
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name)
                .intercept(
                        isObserved
                                ? new ObservationGrpcClientInterceptor(observations)
                                : new MetricCollectingClientInterceptor(meters))
                .build();
        try {
            for (int i = 0; i < 2; i++)
                assertThat(ClientCalls.blockingUnaryCall(channel, charge, CallOptions.DEFAULT, "good"))
                        .isEqualTo("good");
            assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(channel, charge, CallOptions.DEFAULT, BAD))
                    .isInstanceOf(StatusRuntimeException.class);

            assertWork(WorkKind.CALLS, "the method shop.Billing/Charge");
            if (isObserved) assertVariantWork();
            await().untilAsserted(() -> assertThat(
                            readWork().select(WorkKind.OUTGOING).get("the method shop.Billing/Charge"))
                    .extracting(Work::done, Work::failed, Work::all)
                    .containsExactly(2.0, 1.0, 3.0));
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
