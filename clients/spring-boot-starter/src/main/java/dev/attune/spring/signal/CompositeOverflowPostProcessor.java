package dev.attune.spring.signal;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Gets the requests beyond {@code max-uri-tags} through Spring Boot's composite registry, which applies that limit too since Boot 3.5.
 * They pass under the overflow id. The application's own registries deny that id, because their limit is the same full one.
 *
 * <p>Internal: public only for the auto-configuration.
 */
public final class CompositeOverflowPostProcessor implements BeanPostProcessor {
    private final ObjectProvider<MeterFilter> filters;

    public CompositeOverflowPostProcessor(ObjectProvider<MeterFilter> filters) {
        this.filters = filters;
    }

    /** Boot adds its filters after the initialization, and the first filter that is not neutral decides. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof CompositeMeterRegistry composite
                && bean.getClass().getSimpleName().equals("AutoConfiguredCompositeMeterRegistry")) {
            List<MeterFilter> limits = filters.orderedStream()
                    .filter(MeterLimits::appliesToComposite)
                    .toList();
            if (!limits.isEmpty()) composite.config().meterFilter(new OverflowFilter(limits));
        }
        return bean;
    }

    private record OverflowFilter(List<MeterFilter> limits) implements MeterFilter {
        @Override
        public Meter.Id map(Meter.Id id) {
            return RequestMeters.isRequest(id)
                            && limits.stream().anyMatch(each -> each.accept(id) == MeterFilterReply.DENY)
                    ? RequestMeters.toOverflow(id)
                    : id;
        }

        @Override
        public MeterFilterReply accept(Meter.Id id) {
            return RequestMeters.isOverflow(id) && RequestMeters.isRequest(id)
                    ? MeterFilterReply.ACCEPT
                    : MeterFilterReply.NEUTRAL;
        }
    }
}
