package dev.attune.cli.command.support;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options with which {@code apply} and {@code promote} do what they avoid by default. Filled by picocli. */
public final class TransferOptions {
    @Option(
            names = "--copy-secrets",
            description = "Also copy the values of another environment's secrets. The audit log records this.")
    private boolean copySecrets;

    @Option(
            names = {"--undo-emergency", "--undo-rollback"},
            paramLabel = "KEY",
            description = "Release this key despite an emergency release, an undo or a stop; * for all. Repeatable.")
    private List<String> undoEmergency = new ArrayList<>();

    public boolean copiesSecrets() {
        return copySecrets;
    }

    public List<String> undoEmergency() {
        return undoEmergency;
    }
}
