package dev.attune.spring.live;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Finds the application's properties beans that exist only because of {@code @EnableConfigurationProperties}. Immutable. */
final class PropertiesRegistrations {
    private final Map<String, List<String>> enablersByClass = new HashMap<>();
    private final List<String> scannedPackages = new ArrayList<>();

    PropertiesRegistrations(ConfigurableListableBeanFactory factory) {
        for (String bean : factory.getBeanDefinitionNames()) {
            if (!(factory.getMergedBeanDefinition(bean) instanceof AbstractBeanDefinition definition)
                    || !definition.hasBeanClass()) continue;
            Class<?> type = ClassUtils.getUserClass(definition.getBeanClass());
            if (isFramework(type)) continue;
            for (Class<?> enabled : listEnabled(type))
                if (!isFramework(enabled))
                    enablersByClass
                            .computeIfAbsent(enabled.getName(), key -> new ArrayList<>())
                            .add(type.getName());
            ConfigurationPropertiesScan scan =
                    AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationPropertiesScan.class);
            if (scan == null) continue;
            scannedPackages.addAll(List.of(scan.basePackages()));
            for (Class<?> each : scan.basePackageClasses()) scannedPackages.add(each.getPackageName());
            if (scan.basePackages().length + scan.basePackageClasses().length == 0)
                scannedPackages.add(type.getPackageName());
        }
    }

    static List<Class<?>> listEnabled(AnnotatedElement configuration) {
        return MergedAnnotations.from(configuration, MergedAnnotations.SearchStrategy.SUPERCLASS).stream(
                        EnableConfigurationProperties.class)
                .<Class<?>>flatMap(each -> Arrays.stream(each.getClassArray("value")))
                .toList();
    }

    /** Returns the names of the classes that enable a bean. Returns nothing if the bean is also registered in another way. */
    List<String> findEnablers(String bean) {
        // Spring Boot names such a bean <prefix>-<class>.
        String type = bean.substring(bean.lastIndexOf('-') + 1);
        return scannedPackages.stream().anyMatch(each -> type.startsWith(each + "."))
                ? List.of()
                : enablersByClass.getOrDefault(type, List.of());
    }

    private static boolean isFramework(Class<?> type) {
        return SpringClasses.includes(type.getName());
    }
}
