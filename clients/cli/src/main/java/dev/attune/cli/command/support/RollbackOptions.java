package dev.attune.cli.command.support;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands that show a rollback and then release it. Filled by picocli. */
public final class RollbackOptions {
    @Option(names = "--dry-run", description = "Only show the diff.")
    public boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation.")
    boolean yes;

    @Mixin
    public MessageOption message = new MessageOption();

    @Mixin
    public StrategyOption strategy = new StrategyOption();

    @Mixin
    public SubmitOption request = new SubmitOption();

    @Mixin
    public EmergencyOption emergency = new EmergencyOption();

    /** Returns whether the rollback is to be released now, by the default rules. */
    public boolean isPlain() {
        return !dryRun && !request.isGiven() && !emergency.isGiven() && strategy.word() == null;
    }
}
