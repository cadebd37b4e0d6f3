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
 * Restores the spelling of YAML values such as {@code NO} and {@code 1.10} that earlier versions have stored, because applications depend on it.
 * The server puts a tag before all others, as in {@code !!bool NO}, so these stay as Spring reads them.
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
