package dev.attune.spring.source;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Restores the original spelling of YAML values that parsing would change: the country code {@code NO} would become
 * {@code false}, and version {@code 1.10} would become {@code 1.1}. The values still bind to booleans and numbers.
 */
final class Spelling {
    // yes, no, on, off; decimals.
    private static final Pattern TEXT_TOO = Pattern.compile("(?:[A-Za-z]{2,3}|[-+]?[0-9]+\\.[0-9]+)(?=\\s|[,\\]}]|$)");

    private final String[] lines;

    Spelling(String text) {
        this.lines = text.split("\r\n|[\n\r\u0085\u2028\u2029]", -1);
    }

    List<PropertySource<?>> keep(List<PropertySource<?>> documents) {
        List<PropertySource<?>> kept = new ArrayList<>();
        for (PropertySource<?> each : documents) {
            Map<String, Object> values = new LinkedHashMap<>();
            ((MapPropertySource) each).getSource().forEach((name, value) -> values.put(name, keep(value)));
            kept.add(new MapPropertySource(each.getName(), values));
        }
        return kept;
    }

    private Object keep(Object value) {
        if (!(value instanceof OriginTrackedValue tracked)
                || !(tracked.getOrigin() instanceof TextResourceOrigin origin)) return value;
        Object read = tracked.getValue();
        if (!(read instanceof Boolean) && !(read instanceof Number)) return value;
        String written = at(origin.getLocation());
        return written == null || written.equalsIgnoreCase(read.toString())
                ? value
                : OriginTrackedValue.of(written, origin);
    }

    private @Nullable String at(TextResourceOrigin.@Nullable Location place) {
        if (place == null || place.getLine() >= lines.length) return null;
        String line = lines[place.getLine()];
        int column = place.getColumn();
        if (column > line.codePointCount(0, line.length())) return null;
        Matcher matcher = TEXT_TOO.matcher(line).region(line.offsetByCodePoints(0, column), line.length());
        return matcher.lookingAt() ? matcher.group() : null;
    }
}
