package dev.attune.cli.command.transfer;

import dev.attune.cli.apply.ApplyPlanner.PruneRule;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.repository.GitCheckout;
import java.io.IOException;

/** Where {@code apply} reads files: a folder, a Git branch or another config server. Not thread-safe. */
interface ApplySource extends AutoCloseable {
    /** @param message the release message that the source provides; empty if it has none */
    record Content(ImportedEnvironment files, String message, GitCheckout checkout) {
        Content(ImportedEnvironment files, String message) {
            this(files, message, GitCheckout.NONE);
        }

        Content(ImportedEnvironment files, GitCheckout checkout) {
            this(files, checkout.history().map(each -> each.head().subject()).orElse(""), checkout);
        }
    }

    /** Returns the location, from which the name that the server tracks is derived. */
    String locate() throws IOException;

    /** Reads the present files. Throws if one of them cannot become a file of the environment. */
    Content read() throws IOException, InterruptedException;

    /** Returns the rule that decides whether a file that is missing from the source is deleted. */
    default PruneRule pruneRule() {
        return PruneRule.ALWAYS;
    }

    /** Runs one round of a loop. */
    void sync(SyncLoop loop, PruneRule prune) throws IOException, InterruptedException;

    @Override
    default void close() {}
}
