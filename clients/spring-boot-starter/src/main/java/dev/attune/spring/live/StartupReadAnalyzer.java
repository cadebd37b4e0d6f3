package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.live.MethodBody.Operation;
import dev.attune.spring.live.ReleaseAttempt.Finding;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ReflectionUtils;

/**
 * Reports the values that startup code may have copied from a bean, whether the release sets a field of that bean or recreates it. It
 * runs after the steps that update beans, and never fails a release. Not thread-safe.
 */
final class StartupReadAnalyzer implements ReleaseStep {
    private static final Log LOG = LogFactory.getLog(StartupReadAnalyzer.class);
    // The first search of a large application must not make the whole dry run time out, which is a warning.
    private static final Duration FORECAST_TIMEOUT = Duration.ofSeconds(5);
    // The writer and all later updates wait for the search.
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(15);

    private final ConfigurableListableBeanFactory factory;
    private final ApplicationClasses classes;
    private final LongSupplier nanoTime;
    // Null until a release needs it. It is outdated when there are more singletons or more classes to search.
    private @Nullable StartupCode code;
    private List<Integer> codeVersion = List.of();

    StartupReadAnalyzer(ConfigurableListableBeanFactory factory, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.factory = factory;
        this.classes = new ApplicationClasses(factory.getBeanClassLoader());
    }

    @Override
    public void apply(ReleaseAttempt attempt) {
        analyze(attempt, startTimeout(RELEASE_TIMEOUT));
    }

    @Override
    public void forecast(ReleaseAttempt attempt) {
        Runnable timeout = startTimeout(FORECAST_TIMEOUT);
        analyze(attempt, () -> {
            attempt.diff().newValues().stopIfCancelled();
            timeout.run();
        });
    }

    /** Returns a check that throws once the time is up. */
    private Runnable startTimeout(Duration timeout) {
        long startNanos = nanoTime.getAsLong();
        return () -> {
            if (nanoTime.getAsLong() - startNanos > timeout.toNanos())
                throw new IllegalStateException("the search timed out");
        };
    }

    private void analyze(ReleaseAttempt attempt, Runnable checkpoint) {
        Map<String, Class<?>> recreated = new HashMap<>();
        attempt.recreatedBeans().keySet().forEach(name -> recreated.put(name, StartupCode.typeOf(factory, name)));
        Map<ValueHolder, Set<ConfigurationPropertyName>> holders = listHolders(attempt);
        holders.forEach((holder, keys) -> report(attempt, holder, keys, () -> {
            includeClasses(holder);
            return recreated.containsKey(holder.bean()) ? Optional.empty() : findSingleRead(holder);
        }));
        // The forecast of all keys at startup lists only those that certainly have no effect.
        if (attempt.diff().isHypothetical()) return;
        holders.forEach((holder, keys) -> report(attempt, holder, keys, () -> {
            checkpoint.run();
            if (holder.members().stream()
                    .anyMatch(each ->
                            classes.read(each.getDeclaringClass()).methods().isEmpty()))
                return Optional.of(unsearchable(holder));
            return new CopySearch(classes, findCode(checkpoint), holder, recreated)
                    .findCopy()
                    .map(detail -> new Finding(holder.bean(), Effect.UNKNOWN, detail))
                    .or(() -> classes.hasUnreadable() ? Optional.of(unsearchable(holder)) : Optional.empty());
        }));
    }

    private static void report(
            ReleaseAttempt attempt,
            ValueHolder holder,
            Set<ConfigurationPropertyName> keys,
            Supplier<Optional<Finding>> search) {
        try {
            search.get().ifPresent(finding -> attempt.report(keys, finding));
        } catch (CancellationException e) {
            throw e;
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("Cannot search for copies of the values of " + holder.bean(), e);
            attempt.report(keys, unsearchable(holder));
        }
    }

    private static Finding unsearchable(ValueHolder holder) {
        return new Finding(
                holder.bean(),
                Effect.UNKNOWN,
                "the field" + KeyStatus.HAS_VALUE + "but the code that uses it could not be analyzed");
    }

    /** Adds the recreated beans that get a key in another way than from a holder, as from the environment. */
    private Map<ValueHolder, Set<ConfigurationPropertyName>> listHolders(ReleaseAttempt attempt) {
        Map<ValueHolder, Set<ConfigurationPropertyName>> holders = new LinkedHashMap<>();
        attempt.holders()
                .forEach((key, all) -> all.forEach(each ->
                        holders.computeIfAbsent(each, none -> new HashSet<>()).add(key)));
        attempt.recreatedBeans().forEach((bean, keys) -> {
            for (ConfigurationPropertyName key : keys) {
                List<ValueHolder> known = attempt.holders().getOrDefault(key, List.of());
                boolean lookedUp = attempt.readers(key).stream()
                        .anyMatch(each -> each.bean().equals(bean));
                if (known.stream().noneMatch(each -> !lookedUp || each.bean().equals(bean)))
                    holders.computeIfAbsent(
                                    ValueHolder.ofBean(bean, StartupCode.typeOf(factory, bean)),
                                    none -> new HashSet<>())
                            .add(key);
            }
        });
        return holders;
    }

    private void includeClasses(ValueHolder holder) {
        classes.includeLoaderOf(holder.type());
        if (AutoConfigurationPackages.has(factory))
            AutoConfigurationPackages.get(factory).forEach(each -> classes.include(each + "."));
        if (holder.members().isEmpty()) return;
        classes.include(holder.type().getName());
        holder.members()
                .forEach(each -> classes.include(each.getDeclaringClass().getName()));
        holder.parents()
                .forEach(each -> classes.include(each.getDeclaringClass().getName()));
        for (String name : factory.getDependentBeans(holder.bean().replace(StartupCode.TARGET_PREFIX, ""))) {
            if (!factory.containsBeanDefinition(name)) continue;
            Method creator = PropertiesBean.factoryMethodOf(factory.getMergedBeanDefinition(name));
            String user = (creator == null ? StartupCode.typeOf(factory, name) : creator.getDeclaringClass()).getName();
            // The framework's classes cannot refer to the application's fields.
            if (!SpringClasses.includes(user)
                    || SpringClasses.includes(holder.type().getName())) classes.include(user);
        }
    }

    private StartupCode findCode(Runnable checkpoint) {
        List<Integer> version = List.of(factory.getSingletonCount(), classes.countOrganizations());
        if (code == null || !version.equals(codeVersion)) code = new StartupCode(factory, classes, checkpoint);
        codeVersion = version;
        return code;
    }

    /** Returns the finding for a {@code @Value} field that only the startup methods of its own class read. */
    private Optional<Finding> findSingleRead(ValueHolder holder) {
        if (holder.update() != ValueHolder.Update.INJECT
                || holder.members().isEmpty()
                || !(holder.members().get(0) instanceof Field field)) return Optional.empty();
        Set<String> readers = new HashSet<>();
        for (Class<?> type : ApplicationClasses.listSupertypes(holder.type()))
            classes.read(type).methods().forEach((signature, body) -> {
                for (MethodBody.Instruction each : body.instructions())
                    if (each.operation == Operation.READ
                            && each.name.equals(field.getName())
                            && classes.find(each.owner)
                                    .filter(owner -> owner.isAssignableFrom(holder.type()))
                                    .isPresent()) readers.add(signature);
            });
        List<Method> startup = Arrays.stream(ReflectionUtils.getUniqueDeclaredMethods(holder.type()))
                .filter(each ->
                        readers.contains(StartupMethods.signatureOf(each)) && StartupMethods.runsAtStartup(each))
                .toList();
        if (startup.isEmpty() || startup.size() < readers.size()) return Optional.empty();
        Method reader = startup.get(0);
        return Optional.of(Finding.ofSingleRead(
                holder.bean(),
                holder.bean() + " in " + reader.getDeclaringClass().getSimpleName() + "." + reader.getName() + "()"));
    }
}
