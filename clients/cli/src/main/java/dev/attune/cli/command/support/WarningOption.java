package dev.attune.cli.command.support;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.VoteResponse;
import dev.attune.cli.output.SafeText;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that makes a dry run fail on anything but a clean forecast. */
public final class WarningOption {
    @Option(
            names = "--fail-on-warning",
            description =
                    "With --dry-run, exit with code 1 if the instances warn of a key, a tuned value would be replaced, a secret would be empty, or something was not checked.")
    boolean fails;

    /** Refuses the option in a real run, which it would not stop. */
    public void requireDryRun(boolean dryRun) {
        if (fails && !dryRun) throw new IllegalArgumentException("--fail-on-warning needs --dry-run");
    }

    /** @param vote the vote on a plan with changes; null if the instances were not asked */
    public void check(@Nullable VoteResponse vote) {
        if (!fails) return;
        if (vote == null) throw fail("not checked: the instances were not asked");
        if (!vote.outcome().equals(VoteResponse.ACCEPTED)) throw fail(SafeText.of(vote.summary()));
        if (vote.forecast() == null) throw fail("no forecast: the node has an earlier version");
        long warnings =
                vote.forecast().stream().filter(VoteResponse.Key::warning).count()
                        + ApiValues.orEmpty(vote.gaps()).size();
        if (warnings > 0) throw fail(warnings + (warnings == 1 ? " warning" : " warnings"));
    }

    private static AttuneException fail(String cause) {
        return new AttuneException(ErrorCode.FAILED_PRECONDITION, "The dry run failed: " + cause);
    }
}
