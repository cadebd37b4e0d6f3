package dev.attune.spring.source;

import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.boot.origin.TextResourceOrigin;

/** One document of a file, as Spring Boot reads it: names and values in order, placeholders as they are written. */
final class PropertyDocument {
    private final FileContent content;
    private final Coordinate file;
    private final long release;
    private final Map<String, Object> values;
    private final String[] names;
    private final String problem;

    /**
     * @param content the file that the instance gets
     * @param file the file that has the document: that file, or one that it imports
     * @param release the number of its release
     * @param values by name, with their positions if these are known
     * @param problem why Spring Boot cannot read the file, so that the values are the server's; empty if it can
     */
    PropertyDocument(FileContent content, Coordinate file, long release, Map<String, Object> values, String problem) {
        this.problem = problem;
        this.content = content;
        this.file = file;
        this.release = release;
        this.values = values;
        this.names = values.keySet().toArray(new String[0]);
    }

    /** Returns this document with only some of its keys. It keeps the condition on which it is active. */
    PropertyDocument retain(Predicate<String> keys) {
        Map<String, Object> retained = new LinkedHashMap<>(values);
        retained.keySet().removeIf(name -> !keys.test(name) && !name.startsWith("spring.config.activate."));
        return new PropertyDocument(content, file, release, retained, problem);
    }

    /** Returns why Spring Boot cannot read this release of the file, if it cannot. */
    Optional<String> findProblem() {
        return problem.isEmpty()
                ? Optional.empty()
                : Optional.of("Spring Boot cannot read " + file.file() + " release " + release + ": " + problem);
    }

    FileContent content() {
        return content;
    }

    Map<String, Object> values() {
        return values;
    }

    /** Returns the property names. The caller must not modify the array. */
    String[] names() {
        return names;
    }

    @Nullable Object value(String name) {
        Object found = values.get(name);
        return found instanceof OriginTrackedValue tracked ? tracked.getValue() : found;
    }

    @Nullable Origin origin(String name) {
        Object found = values.get(name);
        if (found == null) return null;
        TextResourceOrigin.Location place = null;
        if (found instanceof OriginTrackedValue tracked && tracked.getOrigin() instanceof TextResourceOrigin text)
            place = text.getLocation();
        return new AttuneOrigin(file, release, place);
    }
}
