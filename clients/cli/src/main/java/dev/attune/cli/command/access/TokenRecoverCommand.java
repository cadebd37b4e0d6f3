package dev.attune.cli.command.access;

import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.output.CliJson;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Requests an administrator token from a node through its data directory. */
@Command(
        description = {
            "Get a new administrator token if you have lost yours.",
            "Run this command on the host of a running node. You need write access to the node's data directory. The token expires"
                    + " after 24 hours, and the audit log records its creation."
        })
final class TokenRecoverCommand extends BaseCommand {
    private static final long POLL_MILLIS = 100;
    private static final int POLLS_MAX = 300;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            defaultValue = "attune-data",
            description = "The data directory of the node (default: ./attune-data).")
    String dataDirectory = "";

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path directory = context.workingDirectory().resolve(dataDirectory);
        if (!Files.isWritable(directory) || !Files.exists(directory.resolve("identity.properties")))
            throw new IllegalArgumentException(
                    "--data-dir: " + directory + " (expected: the data directory of a node, writable by you)");
        Path request = Files.write(directory.resolve("admin-token.request"), new byte[0]);
        for (int i = 0; i < POLLS_MAX && Files.exists(request); i++) Thread.sleep(POLL_MILLIS);
        if (Files.deleteIfExists(request))
            throw new AttuneException(
                    ErrorCode.UNAVAILABLE,
                    "The node wrote no token within 30 seconds. It must be running, must not be a witness, and needs a"
                            + " majority of its cluster.");
        Path token = directory.resolve("admin-token");
        context.answer(
                CliJson.object().put("file", token.toString()),
                () -> "wrote an administrator token to " + token + "; it expires after 24 hours\n"
                        + "Next: attune token create YOUR_NAME --role admin --to FILE --token-file " + token);
        return 0;
    }
}
