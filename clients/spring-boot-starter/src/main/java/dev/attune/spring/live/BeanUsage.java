package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.live.ReleaseAttempt.Finding;
import java.util.Arrays;
import java.util.List;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Determines whether the application uses the new values of an updated properties bean. */
final class BeanUsage {
    private final ConfigurableListableBeanFactory factory;
    private final RuntimeHolders holders;

    BeanUsage(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
        this.holders = new RuntimeHolders(factory);
    }

    /** Returns the finding for a key of a bean that was modified in place. */
    Finding ofRebound(PropertiesBean bean, ConfigurationPropertyName key) {
        String type = bean.type().getSimpleName();
        if (isSpring(bean))
            return holders.find(bean, key).map(holder -> heldBy(bean, holder)).orElseGet(() -> readAtStartup(bean));
        if (!isApplication(bean))
            return finding(
                    bean, Effect.UNKNOWN, type + KeyStatus.HAS_VALUE + "but its library may have copied the old one");
        return finding(bean, Effect.LIVE, type);
    }

    /** Returns the finding for a bean that its constructor binds. */
    Finding ofValueObject(PropertiesBean bean, boolean hasHandle) {
        String type = bean.type().getSimpleName();
        if (isSpring(bean)) return readAtStartup(bean);
        List<String> holders = singletonDependents(bean);
        if (holders.isEmpty() && hasHandle) return finding(bean, Effect.LIVE, "Live<" + type + ">");
        return finding(
                bean,
                Effect.RESTART_REQUIRED,
                type + " is immutable" + (holders.isEmpty() ? "" : " and held by " + holders) + "; inject Live<" + type
                        + ">");
    }

    /** Returns the singletons that the bean was injected into. */
    List<String> singletonDependents(PropertiesBean bean) {
        return Arrays.stream(factory.getDependentBeans(bean.name()))
                .filter(name -> !name.equals(bean.name() + LiveBeans.HANDLE_SUFFIX) && factory.containsSingleton(name))
                .toList();
    }

    static boolean isSpring(PropertiesBean bean) {
        return SpringClasses.includes(bean.declaringClass().getName());
    }

    static Finding finding(PropertiesBean bean, Effect effect, String detail) {
        return new Finding(bean.name(), effect, detail);
    }

    /** A component that keeps its options, as a chat model does, often merges them with a copy from startup. */
    private static Finding heldBy(PropertiesBean bean, RuntimeHolders.Holding holder) {
        String type = bean.type().getSimpleName();
        String detail = holder.options()
                ? type + KeyStatus.HAS_VALUE + "and " + holder.bean() + " may mix old and new values until a restart"
                : type + KeyStatus.HAS_VALUE + "and " + holder.bean() + " may read it while running";
        return new Finding(bean.name(), Effect.UNKNOWN, detail, holder.options());
    }

    private static Finding readAtStartup(PropertiesBean bean) {
        return finding(
                bean,
                Effect.RESTART_REQUIRED,
                "Spring reads " + bean.type().getSimpleName() + " at startup, and no adapter applies this key");
    }

    private boolean isApplication(PropertiesBean bean) {
        String name = bean.declaringClass().getName();
        return !AutoConfigurationPackages.has(factory)
                || AutoConfigurationPackages.get(factory).stream()
                        .anyMatch(each -> each.isEmpty() || name.startsWith(each + "."));
    }
}
