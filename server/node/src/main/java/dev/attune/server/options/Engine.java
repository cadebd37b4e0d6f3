package dev.attune.server.options;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The consensus engine, which all members of a cluster share. The names are stable on disk and on the command line. */
public enum Engine {
    RAFT,
    PAXOS;

    /**
     * Returns the engine with this lower-case name, or throws an {@link IllegalArgumentException} that lists the names.
     */
    public static Engine named(String name) {
        for (Engine engine : values()) if (engine.toString().equals(name)) return engine;
        throw new IllegalArgumentException("consensus: " + name + " (expected: "
                + Arrays.stream(values()).map(Engine::toString).collect(Collectors.joining(" or ")) + ")");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
