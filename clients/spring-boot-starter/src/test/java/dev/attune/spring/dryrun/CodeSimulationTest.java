package dev.attune.spring.dryrun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares simulated calls with real ones. A sample shows its result by throwing it. */
class CodeSimulationTest {
    private static final List<Object> EFFECTS = new ArrayList<>();
    private static final Set<String> SMALL = Set.of("0", "1");
    private static int counter;

    enum Mode {
        FAST,
        SAFE
    }

    enum Singleton {
        INSTANCE;

        @SuppressWarnings("ImmutableEnumChecker")
        final Object resource = EFFECTS.add("initialized");
    }

    static class Base {
        long total;

        private long offset() {
            return 1;
        }

        long scale() {
            return 2;
        }

        long compute() {
            return total++ * scale() + offset();
        }
    }

    static final class Derived extends Base {
        long offset() {
            return 5;
        }

        @Override
        long scale() {
            return super.scale() + offset();
        }
    }

    static void integers(long x, int b) {
        int a = (int) x;
        throw new IllegalStateException(List.of(
                        a + b,
                        a - b,
                        a * b,
                        a / b,
                        a % b,
                        -a,
                        a << b,
                        a >> b,
                        a >>> b,
                        a & b,
                        a | b,
                        a ^ b,
                        (byte) a,
                        (short) a,
                        (int) (char) a,
                        a < b,
                        a >= b,
                        a == b)
                + " "
                + List.of(x + b, x - b, x * b, x / b, x % b, -x, x << b, x >> b, x >>> b, x & b, x | b, x ^ b, x > b));
    }

    static void fractions(long x, int b) {
        double d = (double) x / b;
        float f = (float) x / b;
        throw new IllegalStateException(List.of(
                        d + 1, d - b, d * d, d % b, -d, f + 2, f * f, (int) d, (long) f, (float) d, d < 1, d > 1,
                        f <= b)
                + "");
    }

    static void objects(long x, int b) {
        Base base = new Derived();
        base.total = x;
        long[] values = {base.compute(), base.compute()};
        StringBuilder text = new StringBuilder();
        try {
            text.append(values[b]++);
        } catch (IndexOutOfBoundsException e) {
            text.append('!');
        } finally {
            for (long each : values) text.append(each);
        }
        switch (Mode.values()[b & 1]) {
            case FAST -> text.append(SMALL.contains("" + b));
            case SAFE -> text.append(base instanceof Derived);
        }
        throw Stream.of(x, 1L)
                        .filter(each -> each > b)
                        .map(each -> each + text.toString())
                        .findFirst()
                        .isPresent()
                ? new IllegalStateException(text.toString())
                : new IllegalArgumentException("none " + text);
    }

    static void afterEffects(long x, int b) throws Exception {
        counter++;
        EFFECTS.add(Singleton.INSTANCE);
        System.setProperty("simulated", "true");
        TimeUnit.DAYS.sleep(x);
        EFFECTS.add(new ArrayList<>(Integer.MAX_VALUE - 8));
        if (counter > 5) new Thread(() -> EFFECTS.add("thread")).start();
        EFFECTS.add(new ArrayBlockingQueue<>(b));
    }

    static void dependsOnState(long x, int b) {
        if (counter > x + b) throw new IllegalStateException();
    }

    static void filledElsewhere(long x, int b) {
        List<Long> values = new ArrayList<>();
        List<Long> view = Collections.unmodifiableList(values);
        EFFECTS.forEach(each -> values.add(x + b));
        if (view.isEmpty()) throw new IllegalStateException();
    }

    static void changedElsewhere(long x, int b) {
        Base base = new Base();
        base.total = b;
        EFFECTS.add(List.of(base));
        if (base.total < x) throw new IllegalStateException();
    }

    static void countsUnknown(long x, int b) {
        int count = b;
        while (count < counter) count++;
        if (count < x) throw new IllegalStateException();
    }

    static void endless(long x, int b) {
        for (long i = 0; i < x; i += b) endless(x, b);
    }

    private static Method find(String sample) throws NoSuchMethodException {
        return CodeSimulationTest.class.getDeclaredMethod(sample, long.class, int.class);
    }

    private static Optional<String> simulate(Method sample, long x, int b) {
        return CodeSimulation.findCertainFailure("sample", simulation -> {
            simulation.runPart("sample", () -> simulation.invoke(SpecialValue.NULL, sample, List.of(x, b)));
            return simulation.traceOf("sample");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"integers", "fractions", "objects"})
    void knownValues_giveTheResultOfARealCall(String name) throws Exception {
        Method sample = find(name);
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            long x = random.nextLong() >> random.nextInt(64);
            int b = random.nextInt() >> random.nextInt(32);
            Throwable real = Objects.requireNonNull(
                    catchThrowable(() -> sample.invoke(null, x, b)).getCause());
            assertThat(simulate(sample, x, b))
                    .as("%d, %d", x, b)
                    .hasValue(real.getClass().getSimpleName() + ": " + real.getMessage());
        }
    }

    @Test
    @Timeout(120)
    void checkAfterSideEffects_failsWithoutThem() throws Exception {
        assertThat(simulate(find("afterEffects"), 1, 0)).hasValue("IllegalArgumentException");
        assertThat(simulate(find("afterEffects"), 1, 1)).isEmpty();
        assertThat(EFFECTS).isEmpty();
        assertThat(counter).isZero();
        assertThat(System.getProperty("simulated")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dependsOnState", "filledElsewhere", "changedElsewhere", "countsUnknown", "endless"})
    void uncertainFailure_isNotReported(String name) throws Exception {
        assertThat(simulate(find(name), 10, 0)).isEmpty();
    }
}
