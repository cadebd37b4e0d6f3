package dev.attune.signals.expression;

import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.PromQlTemplate;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.SignalQuery;

/** The expression functions that read from Prometheus and Alertmanager. */
final class ExternalFunctions {
    private static final long POLLED_MILLIS = 3_600_000;

    private ExternalFunctions() {}

    static Reading readPromQl(SignalQuery signals, String text) {
        try {
            if (new PromQlTemplate(text).usesGroups())
                return new Reading(
                        Double.NaN,
                        0,
                        0,
                        "$canary, $baseline and $group work only in the promql field of a guard; use $instances");
        } catch (IllegalArgumentException e) {
            return new Reading(Double.NaN, 0, 0, String.valueOf(e.getMessage()));
        }
        return read(signals, ExternalQuery.promQl(text));
    }

    static Reading read(SignalQuery signals, ExternalQuery query) {
        signals.external().register(query, signals.nowMillis() + POLLED_MILLIS);
        return signals.external().read(query, signals.nowMillis());
    }
}
