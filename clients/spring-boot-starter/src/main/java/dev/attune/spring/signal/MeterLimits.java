package dev.attune.spring.signal;

import io.micrometer.core.instrument.config.MeterFilter;
import java.util.Set;

/** Tells the filters that limit the number of meters from those by which an application excludes some on purpose. */
final class MeterLimits {
    /** The classes of {@code max-uri-tags} in Boot 3.5 and 4. Earlier versions use Micrometer's. */
    private static final Set<String> OF_BOOT = Set.of(
            "org.springframework.boot.actuate.autoconfigure.metrics.OnlyOnceLoggingDenyMeterFilter",
            "org.springframework.boot.micrometer.metrics.MaximumAllowableTagsMeterFilter");

    private static final Set<Class<?>> OF_MICROMETER = Set.of(
            MeterFilter.maximumAllowableTags("", "", 1, MeterFilter.deny()).getClass(),
            MeterFilter.maximumAllowableMetrics(1).getClass());

    private MeterLimits() {}

    static boolean isLimit(MeterFilter filter) {
        return appliesToComposite(filter) || OF_MICROMETER.contains(filter.getClass());
    }

    /** Returns whether Boot adds a filter to its composite registry, and not only to the registries in it. */
    static boolean appliesToComposite(MeterFilter filter) {
        return OF_BOOT.contains(filter.getClass().getName());
    }
}
