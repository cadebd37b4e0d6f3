package dev.attune.spring.live;

import dev.attune.spring.source.PropertyDiff;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** The keys that the configuration metadata in the application's jars declares. Loaded at first use. Thread-safe. */
final class SpringMetadata {
    private static final String LOCATION = "classpath*:META-INF/spring-configuration-metadata.json";

    // The application may have no JSON library. Spring's annotation processor starts each entry with its name.
    private static final Pattern PROPERTIES =
            Pattern.compile("(?s)\"properties\"\\s*:\\s*\\[(.*?)(\"hints\"\\s*:|\\z)");
    private static final Pattern NAME = Pattern.compile("\"name\"\\s*:\\s*\"");
    private static final Pattern TYPE = Pattern.compile("\"type\"\\s*:\\s*\"([\\w.$]+)");
    private static final Pattern SOURCE_TYPE = Pattern.compile("\"sourceType\"\\s*:\\s*\"([\\w.$]+)");
    private static final Pattern OBJECT_ELEMENTS = Pattern.compile("\"type\"\\s*:\\s*\"[^\"]*[<,](?!java\\.)[\\w.$]+>");
    private static final Pattern REPLACEMENT = Pattern.compile("\"replacement\"\\s*:\\s*\"([^\"]+)");

    private final Supplier<Map<ConfigurationPropertyName, Declaration>> declarations;
    private final ApplicationContext context;
    private final Map<String, Boolean> presentClasses = new ConcurrentHashMap<>();

    /** A declared key. The type has no type arguments. It is empty if it is not declared, and so are the replacement and the class that has the key. */
    record Declaration(
            String key, String type, boolean holdsObjects, boolean deprecated, String replacement, String sourceType) {
        boolean isMap() {
            return type.equals(Map.class.getName()) || type.equals(Properties.class.getName());
        }
    }

    SpringMetadata(ApplicationContext context) {
        this.context = context;
        declarations = SingletonSupplier.of(() -> load(context));
    }

    Optional<Declaration> find(ConfigurationPropertyName key) {
        return Optional.ofNullable(declarations.get().get(key));
    }

    Collection<Declaration> all() {
        return declarations.get().values();
    }

    Stream<ConfigurationPropertyName> names() {
        return declarations.get().keySet().stream();
    }

    /** Returns false for a key of an absent library. Spring Boot declares the keys of all the connection pools that it supports. */
    boolean isInstalled(Declaration declaration) {
        return declaration.sourceType.isEmpty()
                || presentClasses.computeIfAbsent(
                        declaration.sourceType,
                        type -> context.getResource(
                                        "classpath:" + ClassUtils.convertClassNameToResourcePath(type) + ".class")
                                .exists());
    }

    private static Map<ConfigurationPropertyName, Declaration> load(ApplicationContext context) {
        Map<ConfigurationPropertyName, Declaration> found = new LinkedHashMap<>();
        try {
            for (Resource metadata : context.getResources(LOCATION)) {
                try (InputStream content = metadata.getInputStream()) {
                    String entries = findGroup(PROPERTIES, new String(content.readAllBytes(), StandardCharsets.UTF_8));
                    NAME.splitAsStream(entries)
                            .skip(1)
                            .map(SpringMetadata::parse)
                            .forEach(each -> found.merge(
                                    PropertyDiff.nameOf(each.key),
                                    each,
                                    (one, other) -> one.deprecated || one.type.isEmpty() ? other : one));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static Declaration parse(String entry) {
        return new Declaration(
                entry.split("\"", 2)[0],
                findGroup(TYPE, entry).intern(),
                OBJECT_ELEMENTS.matcher(entry).find(),
                entry.contains("\"deprecation\""),
                findGroup(REPLACEMENT, entry),
                findGroup(SOURCE_TYPE, entry).intern());
    }

    private static String findGroup(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? matcher.group(1) : "";
    }
}
