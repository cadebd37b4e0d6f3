package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.spring.bind.BindFailureFormatter;
import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.live.ReleaseAttempt.Finding;
import dev.attune.spring.source.AttuneConnection;
import dev.attune.spring.source.PropertyDiff;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Tracks {@code @Value} injection points. A release validates all of them, and sets the fields and one-parameter
 * methods whose keys it changes. Thread-safe. Values are set on the listener thread, so fields should be volatile.
 */
public final class LiveValues implements BeanPostProcessor {
    private final ConfigurableListableBeanFactory factory;
    private final boolean injecting;
    private final Map<Class<?>, List<ValueInjectionPoint>> byType = new ConcurrentHashMap<>();
    private final Set<TrackedBean> beans = ConcurrentHashMap.newKeySet();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();
    private final AtomicLong sequence = new AtomicLong();

    /** A bean with injection points, for as long as the application holds it. Compared by identity. */
    private final class TrackedBean extends WeakReference<Object> {
        private final String name;
        private final List<ValueInjectionPoint> points;
        private final boolean refreshScoped;
        private final long order = sequence.incrementAndGet();

        TrackedBean(Object bean, String name, List<ValueInjectionPoint> points, boolean refreshScoped) {
            super(bean, collected);
            this.name = name;
            this.points = points;
            this.refreshScoped = refreshScoped;
        }
    }

    /** An injection point whose value a release changes. */
    private record ChangedPoint(TrackedBean bean, ValueInjectionPoint point, Set<ConfigurationPropertyName> keys) {}

    /** Creates a tracker that injects new values. */
    public LiveValues(ConfigurableListableBeanFactory factory) {
        this(factory, null);
    }

    /** @param connection provides {@code attune.live.values}; null for the default */
    public LiveValues(ConfigurableListableBeanFactory factory, @Nullable AttuneConnection connection) {
        this(factory, connection == null || connection.properties().live().values());
    }

    /** @param injecting false to only validate new values */
    public LiveValues(ConfigurableListableBeanFactory factory, boolean injecting) {
        this.factory = factory;
        this.injecting = injecting;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        BeanDefinition definition =
                factory.containsBeanDefinition(beanName) ? factory.getMergedBeanDefinition(beanName) : null;
        Method factoryMethod = definition == null ? null : PropertiesBean.factoryMethodOf(definition);
        List<ValueInjectionPoint> points = ValueInjectionPoint.ofBean(
                byType.computeIfAbsent(bean.getClass(), ValueInjectionPoint::ofClass), factoryMethod);
        if (points.isEmpty()) return bean;
        removeCollected();
        beans.add(
                new TrackedBean(bean, beanName, points, definition != null && "refresh".equals(definition.getScope())));
        return bean;
    }

    private void removeCollected() {
        for (Reference<?> each = collected.poll(); each != null; each = collected.poll()) beans.remove(each);
    }

    /** Returns the names of the beans that have a tracked instance. */
    Set<String> listBeans() {
        return beans.stream()
                .filter(bean -> bean.get() != null)
                .map(bean -> bean.name)
                .collect(Collectors.toSet());
    }

    /** Returns the number of tracked beans. */
    int size() {
        removeCollected();
        return beans.size();
    }

    /** @param turnedOff tests whether the next start omits a bean, whose keys may then be removed */
    ReleaseStep asStep(Predicate<String> turnedOff) {
        return new ReleaseStep() {
            @Override
            public void validate(PropertyDiff diff) {
                findChanged(diff).stream()
                        .filter(changed -> !turnedOff.test(changed.bean().name))
                        .forEach(LiveValues.this::resolve);
            }

            @Override
            public void validateDryRun(PropertyDiff diff) {
                validate(diff);
            }

            @Override
            public Set<ConfigurationPropertyName> findExpressionInputs(PropertyDiff diff) {
                return findChanged(diff).stream()
                        .filter(changed -> diff.newValues()
                                .resolveForComparison(changed.point().placeholders(), new HashSet<>())
                                .contains("#{"))
                        .flatMap(changed -> changed.keys().stream())
                        .collect(Collectors.toSet());
            }

            @Override
            public void forecast(ReleaseAttempt attempt) {
                for (ChangedPoint changed : findChanged(attempt.diff())) {
                    Object bean = changed.bean().get();
                    if (bean != null) report(changed, bean, isInjectable(changed), attempt);
                }
            }

            @Override
            public void apply(ReleaseAttempt attempt) {
                findChanged(attempt.diff())
                        .forEach(changed -> inject(changed, turnedOff.test(changed.bean().name), attempt));
            }
        };
    }

    private List<ChangedPoint> findChanged(PropertyDiff diff) {
        removeCollected();
        List<TrackedBean> all = new ArrayList<>(beans);
        all.sort(Comparator.comparingLong(bean -> bean.order));
        Map<String, Set<ConfigurationPropertyName>> texts = diff.findChangedTexts(all.stream()
                .flatMap(bean -> bean.points.stream())
                .map(ValueInjectionPoint::placeholders)
                .collect(Collectors.toSet()));
        List<ChangedPoint> changed = new ArrayList<>();
        for (TrackedBean bean : all) {
            for (ValueInjectionPoint point : bean.points) {
                Set<ConfigurationPropertyName> keys = texts.get(point.placeholders());
                if (keys != null) changed.add(new ChangedPoint(bean, point, keys));
            }
        }
        return changed;
    }

    private void inject(ChangedPoint changed, boolean turnedOff, ReleaseAttempt attempt) {
        String name = changed.bean().name;
        Object bean = changed.bean().get();
        ValueInjectionPoint point = changed.point();
        if (bean == null) return;
        if (turnedOff || !isInjectable(changed)) {
            report(changed, bean, false, attempt);
            return;
        }
        attempt.run(point.describe(name), changed.keys(), () -> {
            Object value = resolve(changed);
            if (point.member() instanceof Field field) {
                ReflectionUtils.makeAccessible(field);
                Object old = ReflectionUtils.getField(field, bean);
                attempt.add(() -> point.inject(bean, old));
            } else {
                attempt.add(() -> point.inject(bean, resolve(changed)));
            }
            point.inject(bean, value);
        });
        report(changed, bean, true, attempt);
    }

    private boolean isInjectable(ChangedPoint changed) {
        return injecting && changed.point().settable() && !changed.bean().refreshScoped;
    }

    private void report(ChangedPoint changed, Object bean, boolean injected, ReleaseAttempt attempt) {
        String name = changed.bean().name;
        ValueInjectionPoint point = changed.point();
        if (injected || changed.bean().refreshScoped) {
            ValueHolder holder = ValueHolder.ofValue(name, ClassUtils.getUserClass(bean), point);
            changed.keys().forEach(key -> attempt.addHolder(key, holder));
        }
        if (!injected) {
            attempt.report(
                    changed.keys(),
                    factory.containsSingleton(name)
                            ? Finding.ofSingleRead(name, name)
                            : new Finding(name, Effect.UNKNOWN, "only new instances of " + name + " get it"));
            return;
        }
        attempt.markModified(name);
        attempt.report(changed.keys(), new Finding(name, Effect.LIVE, point.describe(name)));
    }

    /** Resolves and converts a value with the environment that the calling thread sees. */
    private @Nullable Object resolve(ChangedPoint changed) {
        try {
            return factory.resolveDependency(changed.point().descriptor(), changed.bean().name);
        } catch (RuntimeException e) {
            IllegalArgumentException invalid = new IllegalArgumentException(
                    changed.point().describe(changed.bean().name) + ": " + BindFailureFormatter.describe(e));
            invalid.addSuppressed(e);
            throw invalid;
        }
    }
}
