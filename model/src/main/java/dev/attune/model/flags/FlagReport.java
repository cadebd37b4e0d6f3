package dev.attune.model.flags;

import dev.attune.model.config.Names;
import dev.attune.model.flags.UserSample.Tally;
import dev.attune.model.signal.Measurement;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** One item of an instance's report about flags. It travels as a measurement, and gets no time series. */
public sealed interface FlagReport {
    /** The name of the metric. */
    String METRIC = "attune_flag";

    /** The maximum length of the name of a flag or variant that is reported. */
    int NAME_LENGTH_MAX = 200;

    /** The maximum number of existing flags that an application reports as used. */
    int FLAGS_MAX = 2_000;

    /** The maximum number of missing flags that an application reports. */
    int MISSING_MAX = 100;

    /** The maximum number of variants, of all its flags together, for which an application reports work. */
    int VARIANTS_MAX = 100;

    /** Returns the measurement that carries this item. */
    Measurement toMeasurement();

    /** The application has evaluated a flag. */
    record Use(String flag, FlagOrigin origin) implements FlagReport {
        @Override
        public Measurement toMeasurement() {
            return Measurement.now(METRIC, Map.of("flag", flag, "origin", origin.word()), Measurement.Gauge.of(1));
        }
    }

    /**
     * The work, since the last report, that evaluated a variant to which its user was assigned at random.
     *
     * @param users as in {@link UserSample#toMap}
     */
    record Work(FlagVersion version, String variant, SortedMap<Long, Tally> users) implements FlagReport {
        private static final int FIGURES = 3;

        /** Returns a histogram with three buckets for each user: the work, the failures and the seconds. */
        @Override
        public Measurement toMeasurement() {
            double[] buckets = new double[FIGURES * users.size()];
            double[] counts = new double[buckets.length];
            int next = 0;
            for (Map.Entry<Long, Tally> each : users.entrySet()) {
                Tally tally = each.getValue();
                for (double figure : new double[] {tally.work(), tally.failures(), tally.seconds()}) {
                    buckets[next] = (double) (FIGURES * each.getKey() + next % FIGURES);
                    counts[next++] = figure;
                }
            }
            Map<String, String> labels = Map.of(
                    "flag", version.flag(),
                    "origin", version.origin().word(),
                    "overlay", version.overlay(),
                    "release", Long.toString(version.release()),
                    "digest", Integer.toString(version.digest()),
                    "variant", variant);
            return Measurement.now(METRIC, labels, Measurement.Histogram.of(buckets, counts, false));
        }

        private static SortedMap<Long, Tally> readUsers(Measurement.Histogram histogram) {
            SortedMap<Long, Tally> users = new TreeMap<>();
            double[] counts = histogram.counts();
            for (int i = 0; i + FIGURES <= counts.length; i += FIGURES) {
                Tally tally = new Tally(counts[i], counts[i + 1], counts[i + 2]);
                boolean isValid = tally.failures() >= 0
                        && tally.failures() <= tally.work()
                        && tally.seconds() >= 0
                        && Double.isFinite(tally.work() + tally.seconds());
                if (!isValid) throw new IllegalArgumentException("tally: " + tally + " (expected: counts)");
                if (tally.work() > 0) users.put((long) histogram.values()[i] / FIGURES, tally);
            }
            return users;
        }
    }

    /** Reads a measurement. Returns empty if it is another metric, or malformed. */
    static Optional<FlagReport> read(Measurement measurement) {
        if (!measurement.name().equals(METRIC)) return Optional.empty();
        try {
            String flag = readLabel(measurement, "flag");
            FlagOrigin origin =
                    FlagOrigin.valueOf(readLabel(measurement, "origin").toUpperCase(Locale.ROOT));
            if (!(measurement.value() instanceof Measurement.Histogram histogram))
                return Optional.of(new Use(flag, origin));
            String overlay = readLabel(measurement, "overlay");
            Names.require("overlay", overlay);
            FlagVersion version = new FlagVersion(
                    flag,
                    origin,
                    overlay,
                    Long.parseLong(readLabel(measurement, "release")),
                    Integer.parseInt(readLabel(measurement, "digest")));
            return Optional.of(new Work(version, readLabel(measurement, "variant"), Work.readUsers(histogram)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String readLabel(Measurement measurement, String name) {
        String value = measurement.labels().get(name);
        if (value == null || value.length() > NAME_LENGTH_MAX)
            throw new IllegalArgumentException(name + ": missing or too long (expected: a name)");
        return value;
    }
}
