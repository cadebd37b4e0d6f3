package dev.attune.spring.bind;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;

/** Derives keys from the declared types of a properties class, without an instance. Internal to the starter. */
public final class PropertiesTypes {
    private static final int DEPTH_MAX = 3;

    private PropertiesTypes() {}

    /** Returns the keys of a class and of its nested objects. A map or a list has one key. */
    public static List<ConfigurationPropertyName> listKeys(Class<?> type, ConfigurationPropertyName prefix) {
        List<ConfigurationPropertyName> keys = new ArrayList<>();
        addKeys(ResolvableType.forClass(type), prefix, 1, keys);
        return keys;
    }

    private static void addKeys(
            ResolvableType type, ConfigurationPropertyName prefix, int depth, List<ConfigurationPropertyName> keys) {
        for (BindableProperty each : BindableProperty.ofType(type)) {
            if (depth < DEPTH_MAX && BindableProperty.isDataObject(each.type().toClass()))
                addKeys(each.type(), each.key(prefix), depth + 1, keys);
            else keys.add(each.key(prefix));
        }
    }

    /** Returns whether a key is part of a map entry whose name passes a test. */
    public static boolean isInMapEntry(
            ResolvableType type,
            ConfigurationPropertyName prefix,
            ConfigurationPropertyName key,
            Predicate<ConfigurationPropertyName> test) {
        if (!prefix.isAncestorOf(key)) return false;
        ResolvableType element = BindableProperty.elementType(type);
        if (element == null)
            return BindableProperty.isDataObject(type.toClass())
                    && BindableProperty.ofType(type).stream()
                            .anyMatch(each -> isInMapEntry(each.type(), each.key(prefix), key, test));
        // The name of a scalar's entry can have dots.
        boolean scalar =
                !BindableProperty.isDataObject(element.toClass()) && BindableProperty.elementType(element) == null;
        ConfigurationPropertyName entry = scalar ? key : key.chop(prefix.getNumberOfElements() + 1);
        return (Map.class.isAssignableFrom(type.toClass()) && test.test(entry))
                || isInMapEntry(element, entry, key, test);
    }
}
