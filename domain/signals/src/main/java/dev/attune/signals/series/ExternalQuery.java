package dev.attune.signals.series;

/**
 * A query that the leader's own metrics cannot answer.
 *
 * @param text the PromQL or the name of the alert
 * @param atMillis the time at which PromQL is evaluated; 0 for the time of each poll
 * @param presence PromQL that must return a series for the result to count; empty for none
 */
public record ExternalQuery(Source source, String text, long atMillis, String presence) {
    /** The result of an alert that waits for the duration of its rule. */
    public static final double PENDING = 0.5;

    /** The system that has the result. */
    public enum Source {
        PROMETHEUS,
        /** The result is 1 while the alert is firing, and otherwise 0. */
        ALERTMANAGER,
        /** The same, but from Prometheus if that has the rule, which needs no route to Attune and also gives {@link #PENDING}. */
        ALERT_RULE
    }

    /** Returns an instant query for the present. */
    public static ExternalQuery promQl(String text) {
        return new ExternalQuery(Source.PROMETHEUS, text, 0, "");
    }

    /** Returns the query for the state of an alert. */
    public static ExternalQuery alert(String name) {
        return new ExternalQuery(Source.ALERTMANAGER, name, 0, "");
    }

    long length() {
        return (long) text.length() + presence.length();
    }
}
