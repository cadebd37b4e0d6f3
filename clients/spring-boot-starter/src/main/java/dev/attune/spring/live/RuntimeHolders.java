package dev.attune.spring.live;

import dev.attune.spring.bind.PropertiesBean;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the running components that hold one of Spring's properties beans, or a nested part of it. Such a component may read a
 * property on every request, as Spring Cloud Gateway's routing filter does. Not thread-safe.
 */
final class RuntimeHolders {
    // These classes only build other components.
    private static final Pattern STARTUP_CLASS = Pattern.compile(
            ".*(Configurations?|Configurer|Customizer|Adapter|ConnectionDetails|Factory|FactoryBean|Builder|Initializer|Registrar|Supplier|Bundles)(\\$.*)?"
                    + "|(dev\\.attune\\.spring\\.[a-z]+|java|org\\.springframework\\.(beans|context|core))\\..*");

    private final ConfigurableListableBeanFactory factory;
    private @Nullable Map<Object, String> holders;

    /** @param options whether the bean holds a class of its own library, instead of one that exists only for binding */
    record Holding(String bean, boolean options) {}

    RuntimeHolders(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
    }

    /** Returns a bean that holds an object on the path from a properties bean to one of its keys. */
    Optional<Holding> find(PropertiesBean bean, ConfigurationPropertyName key) {
        Map<Object, String> known = holders;
        if (known == null) {
            known = findAll();
            holders = known;
        }
        Object part = bean.instance();
        for (int i = bean.prefix().getNumberOfElements(); part != null && i < key.getNumberOfElements(); i++) {
            if (known.containsKey(part))
                return Optional.of(
                        new Holding(known.get(part), !part.getClass().getName().contains("Properties")));
            part = readPart(part, key.getElement(i, ConfigurationPropertyName.Form.UNIFORM));
        }
        return Optional.empty();
    }

    private static @Nullable Object readPart(Object owner, String property) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass())
            for (Field field : type.getDeclaredFields())
                if (field.getName().equalsIgnoreCase(property) && mayHoldProperties(field))
                    return ReflectionUtils.getField(field, owner);
        return null;
    }

    @SuppressWarnings("IdentityHashMapUsage")
    private Map<Object, String> findAll() {
        Map<Object, String> found = new IdentityHashMap<>();
        for (String name : factory.getSingletonNames()) {
            Object singleton = factory.getSingleton(name);
            if (singleton == null) continue;
            Class<?> type = ClassUtils.getUserClass(singleton);
            if (type.isAnnotationPresent(ConfigurationProperties.class)
                    || STARTUP_CLASS.matcher(type.getName()).matches()) continue;
            ReflectionUtils.doWithFields(
                    type, field -> found.putIfAbsent(field.get(singleton), name), RuntimeHolders::mayHoldProperties);
        }
        return found;
    }

    private static boolean mayHoldProperties(Field field) {
        String type = field.getType().getName();
        return SpringClasses.includes(type)
                && !Modifier.isStatic(field.getModifiers())
                && !field.getType().isEnum()
                && field.trySetAccessible();
    }
}
