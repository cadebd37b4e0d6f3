package dev.attune.spring.source;

import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.PlainKeys;
import dev.attune.model.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

/**
 * Parses a file with Spring Boot's own loaders, as if it were on the class path. For formats that they do not support,
 * uses the keys that the server sends. Stateless.
 */
final class DocumentReader {

    private static final String IMPORT = "attune.import";

    private final String environment;
    private final String application;

    DocumentReader(String environment, String application) {
        this.environment = environment;
        this.application = application;
    }

    /** Returns the documents of a file and then of its imports, highest precedence first; none if it has no keys. */
    List<PropertyDocument> read(FileContent content) {
        if (content.layers().isEmpty()) return asResolved(content);
        List<PropertyDocument> all = new ArrayList<>();
        for (FileLayer layer : content.layers()) {
            List<Map<String, Object>> documents;
            String problem = "";
            try {
                documents = documents(layer);
            } catch (IOException | RuntimeException e) {
                documents = List.of(readKeys(layer));
                problem = describe(e);
            }
            for (int i = documents.size() - 1; i >= 0; i--)
                all.add(new PropertyDocument(
                        content, layer.file(), layer.release(), hideMasks(content, documents.get(i)), problem));
        }
        return all;
    }

    /** Returns the keys of all documents as they were released, with their secrets encrypted. */
    static List<Map.Entry<String, String>> readAsWritten(FileContent content) {
        List<Map.Entry<String, String>> written = new ArrayList<>();
        if (content.layers().isEmpty() && content.keys() != null)
            content.keys().keySet().forEach(key -> written.add(Map.entry(key, PlainKeys.UNKNOWN_VALUE)));
        for (FileLayer each : content.layers()) {
            FileLayer layer = new FileLayer(each.file(), each.release(), each.text(), each.keys(), Map.of(), true);
            List<Map<String, Object>> documents;
            try {
                documents = documents(layer);
            } catch (IOException | RuntimeException e) {
                documents = List.of(readKeys(layer));
            }
            for (Map<String, Object> document : documents)
                document.forEach((key, value) -> written.add(Map.entry(key, value.toString())));
        }
        return written;
    }

    /** Reads a file from an old offline cache, which has only the resolved keys. */
    private List<PropertyDocument> asResolved(FileContent content) {
        if (content.keys() == null || content.keys().isEmpty()) return List.of();
        Coordinate file = new Coordinate(environment, application, content.cluster(), content.file());
        return List.of(new PropertyDocument(
                content, file, content.release(), hideMasks(content, new LinkedHashMap<>(content.keys())), ""));
    }

    /** Replaces each value that holds a masked secret, so that the application cannot take the mask for the value. */
    private static Map<String, Object> hideMasks(FileContent content, Map<String, Object> values) {
        if (MaskedSecrets.isIn(content))
            values.replaceAll((name, value) -> value.toString().contains(MaskedSecrets.MASK)
                    ? UnreadableSecrets.placeholder(name, content)
                    : value);
        return values;
    }

    private static List<Map<String, Object>> documents(FileLayer layer) throws IOException {
        List<PropertySource<?>> read = load(layer);
        if (read != null) return read.stream().map(each -> values(each, layer)).toList();
        Map<String, Object> values = readKeys(layer);
        return values.isEmpty() ? List.of() : List.of(values);
    }

    private static Map<String, Object> readKeys(FileLayer layer) {
        Map<String, Object> values = new LinkedHashMap<>();
        Map<String, String> keys = layer.keys();
        if (keys != null) keys.forEach((name, value) -> values.put(name, meaning(value, layer)));
        return values;
    }

    /** Returns the parser's message in one line, without the indented excerpts of the file. */
    private static String describe(Exception failure) {
        return Objects.toString(failure.getMessage(), failure.toString())
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("    "))
                .map(line -> line.strip().replaceFirst("^in '.*', (line .*):$", "at $1"))
                .collect(Collectors.joining(" "));
    }

    private static @Nullable List<PropertySource<?>> load(FileLayer layer) throws IOException {
        String name = layer.file().file().toLowerCase(Locale.ROOT);
        if (name.endsWith(".properties")) {
            // Spring Boot reads properties files as ISO-8859-1.
            byte[] ascii = Escapes.ascii(TextFile.of(layer.text()).text()).getBytes(StandardCharsets.US_ASCII);
            return load(new PropertiesPropertySourceLoader(), layer, ascii);
        }
        if (!name.endsWith(".yaml") && !name.endsWith(".yml")) return null;
        String text = TextFile.of(layer.text()).text();
        return new Spelling(text)
                .keep(load(new YamlPropertySourceLoader(), layer, text.getBytes(StandardCharsets.UTF_8)));
    }

    private static List<PropertySource<?>> load(PropertySourceLoader loader, FileLayer layer, byte[] text)
            throws IOException {
        String name = layer.file().toString();
        return loader.load(name, new ByteArrayResource(text, name));
    }

    private static Map<String, Object> values(PropertySource<?> document, FileLayer layer) {
        Map<String, Object> values = new LinkedHashMap<>();
        ((MapPropertySource) document).getSource().forEach((name, value) -> {
            // The server has already resolved the import.
            if (name.equals(IMPORT) || name.startsWith(IMPORT + "[")) return;
            boolean tracked = value instanceof OriginTrackedValue;
            Object plain = tracked ? ((OriginTrackedValue) value).getValue() : value;
            if (!(plain instanceof CharSequence text)) {
                values.put(name, value);
                return;
            }
            String meant = meaning(text.toString(), layer);
            values.put(name, tracked ? OriginTrackedValue.of(meant, ((OriginTrackedValue) value).getOrigin()) : meant);
        });
        return values;
    }

    /**
     * Returns a value with Attune's secrets and references filled in, in Spring's syntax, where a backslash escapes a
     * literal dollar-brace. Releases in the first format left all remaining syntax to Spring, so they are not
     * converted.
     */
    private static String meaning(String value, FileLayer layer) {
        String filled = layer.filled(value);
        return layer.fixed() ? filled : filled.replace("$${", "\\${");
    }
}
