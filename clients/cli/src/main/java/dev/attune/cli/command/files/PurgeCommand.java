package dev.attune.cli.command.files;

import dev.attune.api.files.ExposedReleases;
import dev.attune.api.files.PurgeResponse;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.ExposedReleaseOffer;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.output.CliJson;
import dev.attune.model.config.Coordinate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code attune file purge}. */
@Command(
        description = {
            "Delete an old release permanently, such as one with a plaintext password.",
            "Backups and the nodes' logs may still contain the deleted release, so also change any leaked password."
        })
public final class PurgeCommand extends BaseCommand {
    @Mixin
    FileArgument argument = new FileArgument();

    @Parameters(index = "1", arity = "0..1", paramLabel = "RELEASE", description = "The number of the release.")
    @Nullable Long release;

    @Option(
            names = "--exposed",
            description = "Delete every release with one of the file's current secrets in plaintext.")
    boolean exposed;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "Delete every release with this key in plaintext, such as a removed password.")
    String key = "";

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The reason, shown in the audit log.")
    String message = "";

    @Override
    public Integer call() {
        Coordinate file = argument.file();
        boolean searches = exposed || !key.isEmpty();
        if (searches && release == null) {
            ExposedReleases found = ExposedReleaseOffer.findWithCopies(context, file, key);
            if (found.keys().isEmpty() && !context.json())
                context.terminal()
                        .say("Only encrypted keys count as secrets. To purge the values of another key, use --key.");
            String result = ExposedReleaseOffer.purge(context, file, found, key, message);
            context.answer(CliJson.tree(found), () -> result);
            return 0;
        }
        if (searches || release == null)
            throw new IllegalArgumentException("give either RELEASE or --exposed or --key");
        ExposedReleaseOffer.warnOfCopies(context, file, release);
        ApiPath path = ApiPath.file(file).resolve("releases", release).query("message", message);
        context.answer(
                context.client().call(ApiRequest.of("DELETE", path), PurgeResponse.class),
                purged -> "purged release " + release + " of " + FileAddress.show(file)
                        + "; earlier revisions keep it until: attune cluster compact"
                        + (purged.sameContent().isEmpty()
                                ? ""
                                : "\nThese releases have the same content and were not purged: "
                                        + purged.sameContent()));
        return 0;
    }
}
