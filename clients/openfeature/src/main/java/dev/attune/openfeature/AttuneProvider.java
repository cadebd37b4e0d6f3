package dev.attune.openfeature;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigSource;
import dev.attune.client.config.FlagReader;
import dev.attune.client.config.FlagTexts;
import dev.attune.client.signal.FlagCounter;
import dev.attune.client.signal.FlagWork;
import dev.attune.client.signal.Signals;
import dev.attune.model.flags.FlagEvaluation;
import dev.attune.model.flags.FlagOrigin;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.EventProvider;
import dev.openfeature.sdk.ImmutableMetadata;
import dev.openfeature.sdk.Metadata;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.ProviderEventDetails;
import dev.openfeature.sdk.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the flags in the application's {@code flags.json} and in the shared {@code flags/flags.json}, from memory. It votes against a
 * change that it could not use, and reports which flags are evaluated. Mark requests, messages and jobs with {@link FlagWork} to have
 * variants compared. Thread-safe.
 *
 * <pre>{@code
 * Config config = client.config(InstanceSpec.of(id, "prod", "shop").readingFlags());
 * OpenFeatureAPI.getInstance().setProviderAndWait(new AttuneProvider(config));
 * }</pre>
 */
public final class AttuneProvider extends EventProvider {
    private static final System.Logger LOG = System.getLogger(AttuneProvider.class.getName());
    private static final Metadata NAME = () -> "Attune";
    private static final int WARNINGS_MAX = 100;

    private final Config config;
    private final @Nullable Signals signals;
    private final Supplier<@Nullable FlagWork> currentWork;
    private final FlagCounter counter = new FlagCounter();
    private final Set<String> warnedFlags = ConcurrentHashMap.newKeySet();
    private volatile ServedFlags flags = ServedFlags.NONE;
    // Guarded by this. Null unless the provider is initialized.
    private @Nullable Runnable stop;

    /** Creates a provider for a subscription whose instance is {@code readingFlags()}. Its shutdown leaves the subscription open. */
    public AttuneProvider(Config config) {
        this(config, config.signals(), FlagWork::current);
    }

    /**
     * Creates a provider for a framework.
     *
     * @param signals where it reports the use of flags; null for nowhere
     * @param currentWork returns the work that the calling thread is doing, or null for none
     */
    public AttuneProvider(Config config, @Nullable Signals signals, Supplier<@Nullable FlagWork> currentWork) {
        this.config = config;
        this.signals = signals;
        this.currentWork = currentWork;
    }

    @Override
    public Metadata getMetadata() {
        return NAME;
    }

    @Override
    public synchronized void initialize(@Nullable EvaluationContext unused) {
        if (stop != null) return;
        Config.Registration reading = config.readFlags(new Reader());
        Runnable stopReports = signals == null ? () -> {} : signals.source(counter);
        stop = () -> {
            reading.close();
            stopReports.run();
        };
    }

    /** Stops voting, reporting and following changes. The last flags stay readable. */
    @Override
    public synchronized void shutdown() {
        if (stop != null) stop.run();
        stop = null;
        super.shutdown();
    }

    /** Returns whether the provider is initialized and not shut down. */
    public synchronized boolean isRunning() {
        return stop != null;
    }

    @Override
    public ProviderEvaluation<Boolean> getBooleanEvaluation(String key, Boolean fallback, EvaluationContext context) {
        return evaluate(key, RequestedType.BOOLEAN, fallback, context);
    }

    @Override
    public ProviderEvaluation<String> getStringEvaluation(String key, String fallback, EvaluationContext context) {
        return evaluate(key, RequestedType.STRING, fallback, context);
    }

    @Override
    public ProviderEvaluation<Integer> getIntegerEvaluation(String key, Integer fallback, EvaluationContext context) {
        return evaluate(key, RequestedType.INTEGER, fallback, context);
    }

    @Override
    public ProviderEvaluation<Long> getLongEvaluation(String key, Long fallback, EvaluationContext context) {
        return evaluate(key, RequestedType.LONG, fallback, context);
    }

    @Override
    public ProviderEvaluation<Double> getDoubleEvaluation(String key, Double fallback, EvaluationContext context) {
        return evaluate(key, RequestedType.DOUBLE, fallback, context);
    }

    @Override
    public ProviderEvaluation<Value> getObjectEvaluation(String key, Value fallback, EvaluationContext context) {
        return evaluate(key, RequestedType.OBJECT, fallback, context);
    }

    // The constructor of the result is the same in all versions of OpenFeature's SDK. Its builder is not.
    private <T> ProviderEvaluation<T> evaluate(
            String key, RequestedType<T> type, T fallback, @Nullable EvaluationContext context) {
        ServedFlags served = flags;
        ServedFlag flag = served.find(key);
        if (flag == null) return reportMissing(key, fallback, served);
        counter.countEvaluation(key, flag.version().origin());
        String withheld = flag.withheld();
        if (withheld != null) return fail(key, fallback, ErrorCode.GENERAL, withheld);
        FlagEvaluation result = flag.compiled()
                .evaluate(context == null ? Map.of() : new ContextView(context), System::currentTimeMillis);
        if (result instanceof FlagEvaluation.Failure failure)
            return fail(key, fallback, ErrorCode.valueOf(failure.code().name()), failure.details());
        FlagEvaluation.Value found = (FlagEvaluation.Value) result;
        Object written = found.value();
        if (written == null)
            return new ProviderEvaluation<>(fallback, null, found.reason(), null, null, flag.metadata());
        T value = type.convert().apply(written);
        if (value == null)
            return fail(key, fallback, ErrorCode.TYPE_MISMATCH, "Flag " + key + " is not " + type.words() + ".");
        flag.recordUse(type);
        FlagWork work = found.random() ? currentWork.get() : null;
        if (work != null) work.addVariant(counter, flag.version(), found.variant(), found.userHash());
        return new ProviderEvaluation<>(value, found.variant(), found.reason(), null, null, flag.metadata());
    }

    private <T> ProviderEvaluation<T> reportMissing(String key, T fallback, ServedFlags served) {
        if (config.source() == ConfigSource.NONE)
            return fail(
                    key,
                    fallback,
                    ErrorCode.PROVIDER_NOT_READY,
                    "Flag " + key + " is unknown, because no node has sent the flags and there is no offline cache.");
        counter.countEvaluation(key, FlagOrigin.MISSING);
        return fail(key, fallback, ErrorCode.FLAG_NOT_FOUND, served.describeMissing(key));
    }

    /** Also logs the flag's first failure, because OpenFeature's client returns the fallback silently. */
    private <T> ProviderEvaluation<T> fail(String key, T fallback, ErrorCode code, String message) {
        if (warnedFlags.size() < WARNINGS_MAX && warnedFlags.add(key))
            LOG.log(System.Logger.Level.WARNING, message + " The application gets its fallback value.");
        return new ProviderEvaluation<>(
                fallback,
                null,
                "ERROR",
                code,
                message,
                ImmutableMetadata.builder().build());
    }

    private final class Reader implements FlagReader {
        /** A problem that the active flags have too must not block other changes. */
        @Override
        public Optional<String> veto(FlagTexts next) {
            ServedFlags active = flags;
            Set<String> problems = new ServedFlags(next, active).listProblems();
            problems.removeAll(active.listProblems());
            return problems.stream().findFirst();
        }

        @Override
        public void apply(FlagTexts now) {
            ServedFlags previous = flags;
            ServedFlags next = new ServedFlags(now, previous);
            flags = next;
            List<String> changed = next.findChanged(previous);
            changed.forEach(warnedFlags::remove);
            if (previous.equals(ServedFlags.NONE) || changed.isEmpty()) return;
            emitProviderConfigurationChanged(
                    ProviderEventDetails.builder().flagsChanged(changed).build());
        }
    }
}
