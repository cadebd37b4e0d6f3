package dev.attune.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * One measurement.
 *
 * @param name by which it is chosen
 * @param nodes of the cluster it runs on; several cells share a cluster
 * @param count concurrent calls, watchers or changes; 0 where it does not apply
 */
record Cell(String name, Kind kind, int nodes, int count) {
    enum Kind {
        START,
        MEMORY,
        IDLE_CPU,
        IDLE_WATCHERS,
        RELEASES,
        CONFIG_COLD,
        CONFIG_CHANGES,
        CONFIG_WRITES,
        CONFIG_READS,
        CONFIG_PROPAGATION,
        WRITES,
        READS,
        PROPAGATION,
        FAN_OUT,
        RESTART,
        FAILOVER,
        MANY_KEYS
    }

    /** All, in the order in which they are run. */
    static List<Cell> all() {
        List<Cell> cells = new ArrayList<>();
        cells.add(new Cell("cold-start", Kind.START, 1, 0));
        cells.add(new Cell("idle-memory", Kind.MEMORY, 1, 0));
        cells.add(new Cell("idle-cpu", Kind.IDLE_CPU, 1, 0));
        cells.add(new Cell("config-cold", Kind.CONFIG_COLD, 1, 20));
        cells.add(new Cell("idle-watchers-1000", Kind.IDLE_WATCHERS, 3, 1_000));
        for (int callers : new int[] {64, 256, 1})
            cells.add(new Cell("writes-3node-" + callers, Kind.WRITES, 3, callers));
        cells.add(new Cell("reads-64", Kind.READS, 3, 64));
        cells.add(new Cell("releases-3node-64", Kind.RELEASES, 3, 64));
        cells.add(new Cell("config-writes-3node-64", Kind.CONFIG_WRITES, 3, 64));
        cells.add(new Cell("propagation", Kind.PROPAGATION, 3, 1));
        cells.add(new Cell("fan-out-1000", Kind.FAN_OUT, 3, 1_000));
        // The last on their clusters, which they leave harmed or full.
        cells.add(new Cell("failover", Kind.FAILOVER, 3, 3));
        cells.add(new Cell("files-100000", Kind.RESTART, 1, 100_000));
        cells.add(new Cell("keys-1000000", Kind.MANY_KEYS, 1, 1_000_000));
        cells.add(new Cell("releases-64", Kind.RELEASES, 1, 64));
        cells.add(new Cell("config-writes-64", Kind.CONFIG_WRITES, 1, 64));
        cells.add(new Cell("config-changes-64", Kind.CONFIG_CHANGES, 1, 64));
        cells.add(new Cell("config-propagation", Kind.CONFIG_PROPAGATION, 1, 1));
        cells.add(new Cell("config-reads-64", Kind.CONFIG_READS, 1, 64));
        return cells;
    }

    /** Returns whether raw writes must warm the system up first. */
    boolean needsWarmth() {
        return (nodes > 1 && !needsOwnNode()) || kind == Kind.MANY_KEYS;
    }

    /** Returns whether the cell times the first work of a new process. */
    boolean isCold() {
        return kind == Kind.START || kind == Kind.CONFIG_COLD;
    }

    /** Returns whether the cell can be measured more than once on the same processes. */
    boolean isRepeatable() {
        return !isCold() && kind != Kind.RESTART && kind != Kind.MANY_KEYS;
    }

    private boolean needsOwnNode() {
        return switch (kind) {
            case START, MEMORY, WRITES, READS, PROPAGATION, FAN_OUT, FAILOVER, RESTART -> false;
            default -> true;
        };
    }

    /** Returns the named cells. Without names, returns all that can share their nodes. */
    static List<Cell> named(Set<String> names) {
        for (String name : names) {
            if (all().stream().noneMatch(cell -> cell.name().equals(name)))
                throw new IllegalArgumentException("--only: " + name + " (expected: "
                        + all().stream().map(Cell::name).toList() + ")");
        }
        return all().stream()
                .filter(cell -> names.isEmpty() ? !cell.needsOwnNode() : names.contains(cell.name()))
                .toList();
    }
}
