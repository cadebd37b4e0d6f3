package dev.attune.config.release;

import dev.attune.model.config.Coordinate;
import java.util.LinkedHashSet;
import java.util.List;

/** Determines the overlay from which an instance gets a file. */
public final class Lookup {
    private Lookup() {}

    /**
     * Returns the overlays to search, without duplicates: the instance's own unless that is {@code default}, its data
     * center's, then {@code default}. The first overlay that has the file wins.
     *
     * @param dataCentre empty for none
     */
    public static List<String> order(String cluster, String dataCentre) {
        LinkedHashSet<String> order = new LinkedHashSet<>();
        if (!cluster.equals(Coordinate.DEFAULT_CLUSTER)) order.add(cluster);
        if (!dataCentre.isEmpty()) order.add(dataCentre);
        order.add(Coordinate.DEFAULT_CLUSTER);
        return List.copyOf(order);
    }
}
