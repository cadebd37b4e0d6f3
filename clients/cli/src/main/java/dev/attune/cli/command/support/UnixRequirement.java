package dev.attune.cli.command.support;

import dev.attune.model.os.OperatingSystem;

/** Refuses a command that depends on signals, process groups or file modes where there are none. */
public final class UnixRequirement {
    private UnixRequirement() {}

    public static void check(String command) {
        if (OperatingSystem.isWindows()) throw new IllegalArgumentException(command + " needs Linux, macOS or WSL");
    }
}
