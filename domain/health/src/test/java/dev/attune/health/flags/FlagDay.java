package dev.attune.health.flags;

import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.flags.FlagReport;
import dev.attune.model.flags.FlagVersion;
import dev.attune.model.flags.UserSample;
import dev.attune.model.flags.UserSample.Tally;
import dev.attune.signals.series.Steps;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A service with one instance, whose flag has just been set to a percentage. Its users differ in their activity and their routes, and one request
 * in a thousand fails for no reason. Reports take the same form as those of the SDK.
 */
final class FlagDay {
    private static final FlagVersion VERSION = new FlagVersion("new-ui", FlagOrigin.OWN, "default", 2, 7);
    private static final int REPORT_SECONDS = 10;

    private final long seed;
    private final SplittableRandom random;
    double share = 0.1;
    int users = 2_000;
    double requestsPerSecond = 20;
    double backgroundFailures = 0.001;
    int crawlers;
    Effect effect = (request) -> {};

    /** One request, which an effect may change. */
    static final class Request {
        int second;
        boolean isOn;
        /** From 0 to 1, and the same for all requests of a user. */
        double trait;
        /** From 0 to 1. */
        double luck;

        boolean fails;
        double seconds;
        int repeats = 1;
    }

    interface Effect {
        void apply(Request request);
    }

    FlagDay(long seed) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
    }

    SplittableRandom random() {
        return random;
    }

    /** Returns the second at which the variant {@code on} is first found worse. */
    OptionalInt run(int seconds) {
        FlagLog log = new FlagLog(Steps.DEFAULT);
        Map<String, UserSample> samples = new TreeMap<>();
        int phase = random.nextInt(REPORT_SECONDS);
        for (int second = 1; second <= seconds; second++) {
            int requests = (int) (requestsPerSecond + random.nextDouble());
            // A tenth of the users make almost half of the requests.
            for (int i = 0; i < requests; i++) serve(samples, (int) (users * Math.pow(random.nextDouble(), 3)), second);
            for (int i = 0; i < 10 * crawlers; i++) serve(samples, -1 - i % crawlers, second);
            if (second % REPORT_SECONDS != phase) continue;
            long now = 1_000L * second;
            samples.forEach((variant, sample) -> log.add(
                    FlagReport.read(new FlagReport.Work(VERSION, variant, sample.toMap()).toMeasurement())
                            .orElseThrow(),
                    true,
                    now));
            samples.clear();
            if (log.judge(now).stream()
                    .flatMap(each -> each.variants().stream())
                    .anyMatch(each -> each.name().equals("on") && each.verdict().isWorse()))
                return OptionalInt.of(second);
        }
        return OptionalInt.empty();
    }

    private void serve(Map<String, UserSample> samples, int user, int second) {
        SplittableRandom person = new SplittableRandom(new SplittableRandom(seed).nextLong() + user);
        long hash = Integer.toUnsignedLong(person.nextInt());
        Request request = new Request();
        request.second = second;
        request.isOn = hash < share * UserSample.OTHERS;
        request.trait = person.nextDouble();
        request.luck = random.nextDouble();
        request.fails = user < 0 || random.nextDouble() < backgroundFailures;
        request.seconds = (person.nextDouble() < 0.4 ? 0.4 : 0.02) * random.nextExponential();
        effect.apply(request);
        UserSample sample = samples.computeIfAbsent(request.isOn ? "on" : "off", name -> new UserSample());
        sample.add(hash, new Tally(1, request.fails ? 1 : 0, request.fails ? 0 : request.seconds));
        for (int i = 1; i < request.repeats; i++) {
            boolean fails = random.nextDouble() < backgroundFailures;
            sample.add(hash, new Tally(1, fails ? 1 : 0, fails ? 0 : request.seconds));
        }
    }
}
