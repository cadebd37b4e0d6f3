package dev.attune.model.flags;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.flags.UserSample.Tally;
import dev.attune.model.signal.Measurement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FlagReportTest {
    private static final FlagVersion VERSION = new FlagVersion("new-ui", FlagOrigin.SHARED, "east", 7, -3);

    @Test
    void samplesOfSeveralInstances_addUpToTheSampleOfAllWork() {
        SplittableRandom random = new SplittableRandom(1);
        long[] users = random.longs(3_000, 0, UserSample.OTHERS).toArray();
        List<UserSample> instances = List.of(new UserSample(), new UserSample(), new UserSample());
        UserSample whole = new UserSample();
        for (int i = 0; i < 20_000; i++) {
            long user = users[random.nextInt(users.length)];
            Tally tally = new Tally(1, random.nextInt(2), random.nextInt(4));
            instances.get(random.nextInt(instances.size())).add(user, tally);
            whole.add(user, tally);
        }

        UserSample sum = new UserSample();
        for (UserSample each : instances) {
            FlagReport.Work sent = new FlagReport.Work(VERSION, "on", each.toMap());
            assertThat(FlagReport.read(sent.toMeasurement())).contains(sent);
            sent.users().forEach(sum::add);
        }

        assertThat(sum.toMap()).isEqualTo(whole.toMap()).hasSize(UserSample.USERS_MAX + 1);
    }

    @Test
    void malformedMeasurement_isIgnored() {
        UserSample sample = new UserSample();
        sample.add(5, new Tally(2, 1, 0.5));
        Measurement valid = new FlagReport.Work(VERSION, "on", sample.toMap()).toMeasurement();

        for (String label : valid.labels().keySet()) {
            Map<String, String> labels = new HashMap<>(valid.labels());
            labels.remove(label);
            assertThat(FlagReport.read(Measurement.now(valid.name(), labels, valid.value())))
                    .isEmpty();
            labels.put(label, "x".repeat(FlagReport.NAME_LENGTH_MAX + 1));
            assertThat(FlagReport.read(Measurement.now(valid.name(), labels, valid.value())))
                    .isEmpty();
        }
        for (double[] counts : new double[][] {{1, 2, 0}, {1, -1, 0}, {Double.NaN, 0, 0}, {1, 0, Double.NaN}}) {
            Measurement.Histogram histogram = Measurement.Histogram.of(new double[] {0, 1, 2}, counts, false);
            assertThat(FlagReport.read(Measurement.now(valid.name(), valid.labels(), histogram)))
                    .isEmpty();
        }
    }
}
