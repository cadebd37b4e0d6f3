package dev.attune.http.metrics;

/** Writes the Prometheus text format. */
public final class MetricsText {
    private final StringBuilder out = new StringBuilder(16 << 10);

    /** @param value never a value that a client chose, because the cardinality must be bounded */
    public static String label(String name, Object value) {
        return name + "=\"" + value + '"';
    }

    public void gauge(String name, String help, long value) {
        family(name, "gauge", help).sample("", value);
    }

    public void counter(String name, String help, long value) {
        family(name, "counter", help).sample("", value);
    }

    /** Begins a metric, whose samples must be written before the next one begins. */
    public Family family(String name, String type, String help) {
        out.append("# HELP ").append(name).append(' ').append(help).append('\n');
        out.append("# TYPE ").append(name).append(' ').append(type).append('\n');
        return new Family(name);
    }

    /** The samples of one metric. */
    public final class Family {
        private final String name;

        private Family(String name) {
            this.name = name;
        }

        public void sample(String labels, long value) {
            line("", labels, Long.toString(value));
        }

        /** Writes a finite value. */
        public void sampleDecimal(String labels, double value) {
            line("", labels, Double.toString(value));
        }

        void line(String suffix, String labels, String value) {
            out.append(name).append(suffix);
            if (!labels.isEmpty()) out.append('{').append(labels).append('}');
            out.append(' ').append(value).append('\n');
        }
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
