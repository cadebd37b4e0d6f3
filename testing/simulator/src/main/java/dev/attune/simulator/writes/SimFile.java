package dev.attune.simulator.writes;

import dev.attune.model.config.Coordinate;
import java.util.List;
import java.util.Map;

/** The files of the environment. The main files of both applications import the shared one. */
enum SimFile {
    SHARED("billing", "orders"),
    ORDERS("orders"),
    POOL("orders"),
    BILLING("billing");

    static final String ENVIRONMENT = "prod";
    /** The numbers of writes start here, and those of rollouts are lower. */
    static final long FIRST_WRITE = 1L << 40;

    static final List<SimFile> ALL = List.of(values());

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> readers;

    SimFile(String... readers) {
        this.readers = List.of(readers);
    }

    List<String> readers() {
        return readers;
    }

    List<String> keys() {
        return List.of(this + ".a", this + ".b");
    }

    Coordinate toCoordinate() {
        return new Coordinate(ENVIRONMENT, readers.get(0), Coordinate.DEFAULT_CLUSTER, name());
    }

    /** @param write the id of the write that created it */
    record Release(SimFile file, long number, String write, Map<String, String> values) {
        /** A write has one release with each number, so the values need no comparison. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Release that && number == that.number && write.equals(that.write);
        }

        @Override
        public int hashCode() {
            return write.hashCode();
        }
    }

    /**
     * @param former the release to which the holder of the lock would return
     * @param lock the number of a write or rollout; 0 for none
     * @param switchRevision when {@code stable} became current
     */
    record Head(Release stable, Release former, long lock, long switchRevision) {
        /** Returns whether the current release may still be rolled back. */
        boolean isUndecided() {
            return lock != 0 && !stable.equals(former);
        }

        /** Returns the id under which updates list the write of the current release. It stays the same after a handover. */
        long writeId() {
            return switchRevision;
        }
    }
}
