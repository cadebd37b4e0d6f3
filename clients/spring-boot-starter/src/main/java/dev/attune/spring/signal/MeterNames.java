package dev.attune.spring.signal;

import dev.attune.model.signal.MetricNames;
import io.micrometer.core.instrument.Meter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Names a meter as Micrometer's Prometheus registry does, so that the server knows a name copied from a dashboard. Adds
 * the simpler name from {@link MetricNames} if that differs, because policies may use it too.
 */
final class MeterNames {
    /** The suffixes that the Prometheus text format reserves. They are stripped from the names of other meters. */
    private static final List<String> RESERVED = List.of("_total", "_created", "_bucket");

    private MeterNames() {}

    /** Returns the names of a counter. */
    static Set<String> counter(Meter.Id id) {
        String name = withUnit(id);
        return both(name.endsWith("_total") ? name : name + "_total", id, true);
    }

    /** Returns the names of a gauge or a distribution summary. */
    static Set<String> level(Meter.Id id) {
        return both(free(withUnit(id)), id, false);
    }

    /** Returns the names of a meter that measures time. */
    static Set<String> time(Meter.Id id) {
        String name = id.getName().replace('.', '_');
        Set<String> names = new LinkedHashSet<>();
        names.add(legal(name.endsWith("_seconds") ? name : name + "_seconds"));
        names.add(MetricNames.metric(id.getName(), "s", false));
        return names;
    }

    private static Set<String> both(String name, Meter.Id id, boolean counts) {
        Set<String> names = new LinkedHashSet<>();
        names.add(legal(name));
        names.add(MetricNames.metric(id.getName(), unit(id), counts));
        return names;
    }

    private static String withUnit(Meter.Id id) {
        String name = id.getName().replace('.', '_');
        String unit = unit(id);
        return unit.isEmpty() || name.endsWith("_" + unit) ? name : name + "_" + unit;
    }

    private static String unit(Meter.Id id) {
        @Nullable String unit = id.getBaseUnit();
        return unit == null ? "" : unit;
    }

    private static String free(String name) {
        for (String each : RESERVED)
            if (name.endsWith(each) && name.length() > each.length())
                return free(name.substring(0, name.length() - each.length()));
        return name;
    }

    private static String legal(String name) {
        StringBuilder legal = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
            boolean digit = c >= '0' && c <= '9' && i > 0;
            legal.append(letter || digit ? c : '_');
        }
        return legal.toString();
    }
}
