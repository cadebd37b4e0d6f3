package dev.attune.spring.live;

import dev.attune.spring.source.KeyReadLog;
import dev.attune.spring.source.KeyReadLog.KeyReader;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.unit.DataSize;

/**
 * Checks keys that Spring reads without a properties bean. A value must convert to the type that the configuration metadata in Spring's
 * jars declares for its key. Thread-safe.
 */
final class MetadataTypeChecker {
    // Log levels have an adapter, and should not wait for the metadata to load.
    private static final Pattern SPRING_KEYS =
            Pattern.compile("(spring|server|management|encrypt|logging(?!\\.level))\\..*");
    private static final Set<Class<?>> VALUE_TYPES = Set.of(Duration.class, DataSize.class, Charset.class, Class.class);

    private final ApplicationContext context;
    private final KeyReadLog reads;
    private final SpringMetadata metadata;

    MetadataTypeChecker(ApplicationContext context, KeyReadLog reads, SpringMetadata metadata) {
        this.metadata = metadata;
        this.context = context;
        this.reads = reads;
    }

    /** Throws an exception that names the key if the next start would read the key, and its value has the wrong type. */
    void check(ConfigurationPropertyName key, Binder values) {
        if (!SPRING_KEYS.matcher(key.toString()).matches()) return;
        String typeName =
                metadata.find(key).map(SpringMetadata.Declaration::type).orElse("");
        if (typeName.isEmpty()
                || !isReadAtNextStart(key, values)
                || !ClassUtils.isPresent(typeName, context.getClassLoader())) return;
        Class<?> type = ClassUtils.resolveClassName(typeName, context.getClassLoader());
        if (type.isEnum() || ClassUtils.isPrimitiveWrapper(type) || VALUE_TYPES.contains(type))
            values.bind(key, Bindable.of(type));
    }

    /** A release can expose an actuator endpoint or enable a feature, whose keys the last start did not read. */
    private boolean isReadAtNextStart(ConfigurationPropertyName key, Binder values) {
        return KeyStatusResolver.isReadEarly(key)
                || key.toString().startsWith("management.endpoint.")
                || wasReadAtStartup(key)
                || Stream.iterate(key.getParent(), each -> !each.isEmpty(), ConfigurationPropertyName::getParent)
                        .map(feature -> feature.append("enabled"))
                        .anyMatch(flag -> values.bind(flag, Bindable.of(String.class))
                                        .map("true"::equalsIgnoreCase)
                                        .orElse(false)
                                && wasReadAtStartup(flag));
    }

    private boolean wasReadAtStartup(ConfigurationPropertyName key) {
        return reads.findReaders(Set.of(key)).getOrDefault(key, Set.of()).stream()
                .anyMatch(each -> each.isBean() || each.equals(KeyReader.EARLY) || each.equals(KeyReader.STARTUP));
    }
}
