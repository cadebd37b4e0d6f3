package dev.attune.health.guards;

import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Symptom;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.series.PromQlTemplate;
import dev.attune.signals.series.Selector;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A guard as defined in a policy, with the source of its measurements. */
public sealed interface GuardSpec {
    Guard guard();

    /** Returns the series that the guard reads. */
    default List<Selector> selectors() {
        if (this instanceof Level level) return level.expression().selectors();
        if (this instanceof Http) return HttpMetrics.selectors();
        if (!(this instanceof Events events)) return List.of();
        return Stream.concat(Stream.of(events.events()), Stream.ofNullable(events.exposure()))
                .toList();
    }

    /** Returns whether a result of this guard counts. A report-only guard counts only when it is past its limit. */
    default boolean enforces(GuardVerdict result) {
        boolean hasLimit = !Double.isNaN(guard().limit()) && !(this instanceof Alert);
        return guard().critical() || (hasLimit && result.verdict() == Verdict.FAST_FAIL);
    }

    /** Returns whether this is a guard of HTTP latency with a limit. */
    default boolean limitsLatency() {
        return this instanceof Http http && http.aspect() == Http.Aspect.LATENCY && !Double.isNaN(guard().limit());
    }

    /** A numeric expression that is evaluated on each instance. */
    record Level(Guard guard, Expression expression) implements GuardSpec {}

    /**
     * A count of events.
     *
     * @param events the event counter
     * @param exposure the counter of the total, such as all requests; null to count events per second
     * @param absentIsZero whether the event counter may not exist before the first event
     */
    record Events(Guard guard, Selector events, @Nullable Selector exposure, boolean absentIsZero)
            implements GuardSpec {}

    /** A check of the standard HTTP server metrics, whichever of their names the application uses. */
    record Http(Guard guard, Aspect aspect) implements GuardSpec {
        /** The checks, with their default margins. */
        public enum Aspect {
            ERRORS(0.5),
            LATENCY(0.2),
            THROUGHPUT(0.5);

            private final double margin;

            Aspect(double margin) {
                this.margin = margin;
            }

            public double margin() {
                return margin;
            }

            /** Returns the check that looks for a symptom. */
            static Aspect of(Symptom symptom) {
                return symptom == Symptom.FAILS ? ERRORS : symptom == Symptom.SLOWS ? LATENCY : THROUGHPUT;
            }
        }

        /** Returns the guards that the word {@code default} stands for. */
        public static List<Http> defaults() {
            return Stream.of(Aspect.values())
                    .map(each -> new Http(
                            Guard.critical(each.name().toLowerCase(Locale.ROOT), Guard.Worse.UP, each.margin), each))
                    .toList();
        }
    }

    /** Error lines of a kind that was not seen before. */
    record NewErrors(Guard guard) implements GuardSpec {}

    /** A guard whose values come from another system. */
    sealed interface External extends GuardSpec {}

    /**
     * A query for the administrator's Prometheus.
     *
     * @param failureLimit how many polls may be past the limit
     */
    record PromQl(Guard guard, PromQlTemplate query, int failureLimit) implements External {}

    /** An alert that must not fire. */
    record Alert(Guard guard, String name) implements External {}
}
