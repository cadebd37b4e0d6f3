package dev.attune.spring.source;

import dev.attune.model.config.Coordinate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.TextResourceOrigin;

/**
 * The origin of a property value.
 *
 * @param file the file that was found by the lookup in the overlay, the data center and {@code default}
 * @param place the line and column; null if only the keys are known
 */
record AttuneOrigin(Coordinate file, long release, TextResourceOrigin.@Nullable Location place) implements Origin {
    @Override
    public String toString() {
        return "attune " + file + " release " + release + (place == null ? "" : " - " + place);
    }
}
