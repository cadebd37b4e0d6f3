package dev.attune.services.files.policies;

import dev.attune.access.Principal;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;

/** Reads the status of an application's instances from all nodes. Thread-safe; blocks. */
@FunctionalInterface
public interface InstanceReader {
    /** A reader for a write path without instances. */
    InstanceReader NONE = (environment, application, level) -> FleetView.complete(List.of());

    /** Returns the records without their read keys, ordered by id. Fails if the store cannot be read at this level. */
    FleetView<List<InstanceRecord>> list(String environment, String application, ReadLevel level);

    /** Returns the applications whose instances were refused because of their token, a few seconds ago. Does not block. */
    default List<String> listRefused(String environment) {
        return List.of();
    }

    /** Returns how many readers of some files of one environment get a release only when they refresh. */
    default long countRefreshing(List<Coordinate> files) {
        return 0;
    }

    /** Returns false if {@link #countRefreshing} can find none in an environment. Does not block. */
    default boolean mayHaveRefreshing(String environment) {
        return false;
    }

    /** Returns the anonymous tokens of this node's compatibility APIs that serve the secrets of an environment. */
    default List<Principal> listAnonymous(String environment) {
        return List.of();
    }
}
