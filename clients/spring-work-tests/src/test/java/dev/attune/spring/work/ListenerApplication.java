package dev.attune.spring.work;

import dev.attune.model.signal.Measurement;
import dev.attune.spring.signal.SignalMeterRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.List;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** One instance of an application that has an annotated listener, and the starter's registry of metrics. */
final class ListenerApplication implements AutoCloseable {
    private final SignalMeterRegistry meters = new SignalMeterRegistry();
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    /** Starts the listener, which names its container factory {@code containers}. */
    ListenerApplication(Class<?> listener, Object containerFactory) {
        ObservationRegistry observations = ObservationRegistry.create();
        observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
        context.registerBean(MeterRegistry.class, () -> meters);
        context.registerBean(ObservationRegistry.class, () -> observations);
        context.registerBean("containers", Object.class, () -> containerFactory);
        context.register(listener);
        context.refresh();
    }

    <T> T getBean(Class<T> type) {
        return context.getBean(type);
    }

    List<Measurement> report() {
        List<Measurement> report = new ArrayList<>();
        meters.collect(report::add);
        return report;
    }

    @Override
    public void close() {
        context.close();
    }
}
