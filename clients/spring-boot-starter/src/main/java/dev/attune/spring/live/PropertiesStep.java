package dev.attune.spring.live;

import static dev.attune.spring.live.BeanUsage.finding;

import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.spring.bind.BindingRecorder;
import dev.attune.spring.bind.InitCallbacks;
import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.bind.PropertiesChecker;
import dev.attune.spring.bind.PropertiesRebinder;
import dev.attune.spring.bind.PropertiesTypes;
import dev.attune.spring.bind.ReleaseBinder;
import dev.attune.spring.live.ReleaseAttempt.Finding;
import dev.attune.spring.source.AttuneProperties;
import dev.attune.spring.source.PropertyDiff;
import dev.attune.spring.source.PropertyView;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.util.function.SingletonSupplier;

/** Validates a release against all properties beans, and updates those whose keys it changes. */
final class PropertiesStep implements ReleaseStep {
    private static final Log LOG = LogFactory.getLog(PropertiesStep.class);

    private final PropertiesBeanRegistry registry;
    private final LiveSnapshots snapshots;
    private final BindingRecorder recorder;
    private final AttuneProperties.Live settings;
    private final ReleaseBinder binder;
    private final BeanUsage usage;
    private final Supplier<StartupRules> startupRules;
    private final AutowireCapableBeanFactory factory;
    private final Predicate<String> turnedOff;

    PropertiesStep(
            ConfigurableApplicationContext context,
            PropertiesBeanRegistry registry,
            LiveSnapshots snapshots,
            BindingRecorder recorder,
            AttuneProperties.Live settings,
            SpringMetadata metadata,
            Predicate<String> turnedOff) {
        this.turnedOff = turnedOff;
        this.registry = registry;
        this.snapshots = snapshots;
        this.recorder = recorder;
        this.settings = settings;
        this.binder = new ReleaseBinder(context);
        this.startupRules = SingletonSupplier.of(() -> new StartupRules(context, registry.reads(), metadata));
        this.factory = context.getBeanFactory();
        this.usage = new BeanUsage(context.getBeanFactory());
    }

    /** Logs the beans that hold an immutable properties object and therefore keep its startup values. */
    void logHoldersOfValueObjects() {
        for (PropertiesBean bean : registry.all()) {
            if (!bean.isValueObject() || BeanUsage.isSpring(bean) || isExcluded(bean)) continue;
            List<String> holders = usage.singletonDependents(bean);
            String type = bean.type().getSimpleName();
            if (!holders.isEmpty())
                LOG.info(type + " is bound by its constructor, so " + holders + " keep the startup values; inject Live<"
                        + type + "> to get new releases");
        }
    }

    @Override
    public void validate(PropertyDiff diff) {
        Set<ConfigurationPropertyName> boundKeys = new HashSet<>();
        for (PropertiesBean bean : affected(diff)) {
            PropertiesChecker checker = new PropertiesChecker(binder, bean, diff);
            if (!turnedOff.test(bean.name())) checker.check();
            boundKeys.addAll(checker.findBoundKeys());
        }
        startupRules.get().check(diff, boundKeys);
    }

    @Override
    public void validateDryRun(PropertyDiff diff) {
        validate(diff);
    }

    private List<PropertiesBean> affected(PropertyDiff diff) {
        return registry.all().stream()
                .filter(bean -> diff.hasChanged(bean.prefix()))
                .toList();
    }

    @Override
    public void forecast(ReleaseAttempt attempt) {
        for (PropertiesBean bean : affected(attempt.diff())) {
            Finding finding = whyUnchanged(bean);
            if (finding == null && bean.isValueObject())
                finding = usage.ofValueObject(bean, snapshots.hasHandle(bean.name()));
            if (finding == null) attempt.markModified(bean.name());
            Set<ConfigurationPropertyName> keys = new PropertiesChecker(binder, bean, attempt.diff()).findBoundKeys();
            markBound(attempt, bean, keys);
            for (ConfigurationPropertyName key : keys)
                report(attempt, bean, Set.of(key), finding != null ? finding : judgeRebound(bean, key));
        }
    }

    private static void markBound(ReleaseAttempt attempt, PropertiesBean bean, Set<ConfigurationPropertyName> keys) {
        attempt.markBound(keys);
        PropertyView values = attempt.diff().newValues();
        Predicate<ConfigurationPropertyName> isGone = name -> !values.hasValue(name) && !values.hasValueBelow(name);
        for (ConfigurationPropertyName key : keys)
            if (isGone.test(key)
                    && PropertiesTypes.isInMapEntry(ResolvableType.forClass(bean.type()), bean.prefix(), key, isGone))
                attempt.remarks().addRemovedEntry(key);
    }

    private static void report(
            ReleaseAttempt attempt, PropertiesBean bean, Set<ConfigurationPropertyName> keys, Finding finding) {
        attempt.report(keys, finding);
        boolean mayBeLive = bean.isSingleton()
                ? finding.effect() == Effect.LIVE && bean.instance() != null
                : bean.isAnnotatedClass();
        if (mayBeLive && !attempt.diff().isHypothetical())
            keys.forEach(key -> attempt.addHolder(key, ValueHolder.ofProperty(bean, key)));
    }

    @Override
    public void apply(ReleaseAttempt attempt) {
        PropertyDiff diff = attempt.diff();
        attempt.add(() -> recorder.forgetChanged(diff));
        Map<PropertiesBean, Object> updated = new LinkedHashMap<>();
        for (PropertiesBean bean : affected(diff)) {
            Set<ConfigurationPropertyName> keys = new PropertiesChecker(binder, bean, diff).findBoundKeys();
            if (keys.isEmpty()) continue;
            markBound(attempt, bean, keys);
            Finding unchanged =
                    isRetired(bean, keys, diff) ? Finding.ofSingleRead(bean.name(), bean.name()) : whyUnchanged(bean);
            if (unchanged != null) report(attempt, bean, keys, unchanged);
            else attempt.run(bean.type().getSimpleName(), keys, () -> updated.put(bean, update(bean, keys, attempt)));
        }
        snapshots.publish(updated, attempt);
    }

    /**
     * Returns whether a bean keeps its values because the next start omits it. The release that turns the bean off still applies if it is
     * valid, because running code may check an {@code enabled} property.
     */
    private boolean isRetired(PropertiesBean bean, Set<ConfigurationPropertyName> keys, PropertyDiff diff) {
        if (!turnedOff.test(bean.name())) return false;
        // A constructor with side effects cannot be tried out, and may require a removed key.
        boolean mayLackKey = bean.isValueObject()
                && !bean.canBindNewInstance()
                && !keys.stream().allMatch(diff.newValues()::hasValue);
        if (mayLackKey || diff.testOldValues(old -> turnedOff.test(bean.name()))) return true;
        try {
            new PropertiesChecker(binder, bean, diff).check();
            return false;
        } catch (RuntimeException invalid) {
            return true;
        }
    }

    /** Returns the finding for a bean that a release does not modify, or null if it does. */
    private @Nullable Finding whyUnchanged(PropertiesBean bean) {
        String type = bean.type().getSimpleName();
        if (!bean.isSingleton()) return finding(bean, Effect.UNKNOWN, "only new instances of " + type + " get it");
        if (bean.instance() == null) return finding(bean, Effect.LIVE, type + " is not created yet");
        if (isExcluded(bean)) return finding(bean, Effect.RESTART_REQUIRED, "attune.live excludes " + type);
        // The setters of a running pool throw or have no effect, so a pool needs an adapter.
        if (bean.instance() instanceof DataSource)
            return finding(bean, Effect.RESTART_REQUIRED, type + " is running, and no adapter applies this key");
        return null;
    }

    private boolean isExcluded(PropertiesBean bean) {
        return !settings.properties()
                || settings.excluded().stream()
                        .map(PropertyDiff::nameOf)
                        .anyMatch(each -> each.equals(bean.prefix()) || each.isAncestorOf(bean.prefix()));
    }

    private Object update(PropertiesBean bean, Set<ConfigurationPropertyName> keys, ReleaseAttempt attempt) {
        PropertiesRebinder rebinder = new PropertiesRebinder(binder, recorder, bean, attempt.diff());
        InitCallbacks callbacks = findCallbacks(bean);
        if (bean.isValueObject()) {
            Object created = rebinder.createValueObject();
            factory.autowireBean(created);
            callbacks.run(created);
            report(attempt, bean, keys, usage.ofValueObject(bean, snapshots.hasHandle(bean.name())));
            return created;
        }
        Object instance = Objects.requireNonNull(bean.instance());
        attempt.add(() -> callbacks.run(instance));
        rebinder.rebind(attempt);
        callbacks.run(instance);
        attempt.markModified(bean.name());
        String type = bean.type().getSimpleName();

        Finding skipped = finding(bean, Effect.RESTART_REQUIRED, type + " has no getter or setter for this change");
        for (ConfigurationPropertyName key : keys)
            report(attempt, bean, Set.of(key), rebinder.wasSkipped(key) ? skipped : judgeRebound(bean, key));
        return instance;
    }

    /** Returns the finding for a key that a setter of the bean receives. */
    private Finding judgeRebound(PropertiesBean bean, ConfigurationPropertyName key) {
        Finding found = usage.ofRebound(bean, key);
        if (found.effect() != Effect.LIVE) return found;
        if (findCallbacks(bean).areSkipped())
            return finding(
                    bean,
                    Effect.UNKNOWN,
                    bean.type().getSimpleName() + KeyStatus.HAS_VALUE + "but its init method did not run again");
        return found;
    }

    private static InitCallbacks findCallbacks(PropertiesBean bean) {
        return new InitCallbacks(bean.isAnnotatedClass() ? bean.type() : Object.class);
    }
}
