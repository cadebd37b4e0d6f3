package dev.attune.cli.command.support;

import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** The paragraph in the help of each command that writes files, on what a protected environment does with the write. */
final class ProtectionHelp {
    private static final String TESTED =
            "Attune tests the write on a canary first if it can, and undoes it if it sees harm";
    private static final String UNTESTED = "this write skips the test on a canary";

    /** The commands that differ from the others with {@code --intended}, or write without having that option. */
    private static final Map<String, String> EFFECTS = Map.of(
            "attune rollback", UNTESTED + ", unless it restores a release that was never current",
            "attune change rollback", UNTESTED,
            "attune tune pin", UNTESTED,
            "attune change schedule", TESTED);

    private ProtectionHelp() {}

    /** Returns the paragraph; empty for a command that writes no file. */
    static Optional<String> find(CommandSpec command) {
        return Optional.ofNullable(EFFECTS.get(command.qualifiedName()))
                .or(() -> Optional.ofNullable(command.findOption("--intended")).map(option -> TESTED))
                .map(effect -> "In a protected environment, " + effect + ".");
    }
}
