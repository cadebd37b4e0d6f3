package dev.attune.cli.command.access;

import dev.attune.api.access.RotationResponse;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.ExposedReleaseOffer;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Base64;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands that encrypt stored values, and manage the encryption keys. */
public final class SecretCommands {
    private SecretCommands() {}

    public static CommandLine create() {
        CommandLine secret =
                CommandGroup.create("secret", "Encrypt stored credentials, and manage the encryption keys.");
        secret.addSubcommand("encrypt", new Encrypt());
        secret.addSubcommand("new-key", new NewKey());
        secret.addSubcommand("rotate", new Rotate());
        return secret;
    }

    @Command(
            description = {
                "Create and print an encryption key for secret values.",
                "On every node, append the new key to the secret-keys file (in the data directory, chmod 600). Nodes load the new key within a second."
                        + " Once all nodes have the new key, move it to the first line of the file. Nodes encrypt with the key on that line."
                        + " Keep the old keys in the file, because nodes need them to decrypt existing secrets."
            })
    static final class NewKey extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "A name for the key: letters, digits and -.")
        String id = "";

        @Override
        public Integer call() {
            if (!id.matches("[A-Za-z0-9-]{1,64}"))
                throw new IllegalArgumentException("id: " + id + " (expected: letters, digits and -)");
            byte[] key = new byte[32];
            new SecureRandom().nextBytes(key);
            context.terminal().print(id + " " + Base64.getEncoder().encodeToString(key));
            return 0;
        }
    }

    private static RotationResponse send(CommandContext context, String address, String action, String result) {
        String[] parts = address.split("/", -1);
        if (parts.length != 2) throw new IllegalArgumentException("application: " + address + " (expected: env/app)");
        var response = context.client()
                .call(
                        ApiRequest.of(
                                "POST", ApiPath.application(parts[0], parts[1]).resolve("secrets", action)),
                        RotationResponse.class);
        if (response.body().releases().isEmpty()) context.markNothingFound();
        context.answer(
                response,
                done -> done.changes() != null
                        ? "submitted for approval: change " + String.join(", ", done.changes())
                        : result.replace("%d", String.valueOf(done.releases().size())));
        return response.body();
    }

    @Command(description = "Encrypt an application's plaintext passwords and other evident credentials.")
    static final class Encrypt extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV/APP", description = "The application, for example prod/orders.")
        String address = "";

        @Override
        public Integer call() throws IOException {
            RotationResponse done = send(context, address, "encrypt", "encrypted the credentials of %d files");
            for (RotationResponse.Entry each : done.releases()) {
                String[] parts = each.file().split("/", 4);
                ExposedReleaseOffer.print(context, new Coordinate(parts[0], parts[1], parts[2], parts[3]));
            }
            if (done.changes() != null)
                context.terminal().say("After the release, run for each file: attune file purge FILE --exposed");
            return 0;
        }
    }

    @Command(description = "Re-encrypt an application's secret values with the newest encryption key.")
    static final class Rotate extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV/APP", description = "The application, for example prod/orders.")
        String address = "";

        @Override
        public Integer call() {
            send(context, address, "rotate", "encrypted %d files again");
            context.terminal()
                    .say(
                            "Keep the old key: canary rules, references, open change requests and old releases are not re-encrypted.");
            return 0;
        }
    }
}
