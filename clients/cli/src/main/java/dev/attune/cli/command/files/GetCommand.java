package dev.attune.cli.command.files;

import dev.attune.api.files.FileResponse;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.SafeText;
import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.SpellChecker;
import dev.attune.model.text.TextFile;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code attune get}. */
@Command(description = "Print a file, or the value of one key.")
public final class GetCommand extends BaseCommand {
    @Mixin
    FileArgument argument = new FileArgument();

    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "Print only the value of this key.")
    @Nullable String key;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "In a multi-document file, use the document of this Spring profile.")
    @Nullable String profile;

    @Option(names = "--release", paramLabel = "N", description = "Print this release (default: the current one).")
    @Nullable Long release;

    @Option(names = "--raw", description = "Print control characters to a terminal unchanged.")
    boolean raw;

    @Option(names = "--reveal", description = "Print secrets in plaintext. The audit log records this.")
    boolean reveal;

    @Override
    public Integer call() {
        var api = new FileApi(context.client());
        if (key != null) return printKey(api, key);
        if (profile != null) throw new IllegalArgumentException("--profile needs a KEY");
        if (context.json() && !reveal) {
            context.answer(api.get(argument.file(), release).json(), () -> "");
            return 0;
        }
        byte[] content =
                (reveal ? api.reveal(argument.file(), release) : api.content(argument.file(), release)).bytes();
        print(content);
        warnOfUnsetSecrets(argument.file().file(), Bytes.wrap(content));
        return 0;
    }

    private void warnOfUnsetSecrets(String file, Bytes content) {
        if (!SecretSyntax.hasUnset(TextFile.shown(content))) return;
        ProfileKeys.read(file, Format.of(file), content, ParseLimits.DEFAULT)
                .orElseGet(() -> Map.of("in " + file, TextFile.shown(content)))
                .forEach((name, value) -> {
                    if (SecretSyntax.hasUnset(value))
                        context.terminal().say("warning: the secret " + name + " is not set");
                });
    }

    private int printKey(FileApi api, String name) {
        Coordinate file = argument.file();
        FileResponse found = api.describe(file, release);
        long number = found.info().release();
        Format format = Format.parse(found.format());
        Document document = Document.stored(
                file.file(), format, Bytes.wrap(api.content(file, number).bytes()));
        String value = findValue(document, name);
        if (!SecretSyntax.findEncrypted(value).isEmpty()) {
            if (!reveal)
                throw new IllegalArgumentException(name
                        + (SecretSyntax.hasUnset(value)
                                ? " is a secret that is not set (expected: a value from attune set)"
                                : " is a secret (expected: --reveal)"));
            boolean common =
                    value.equals(Objects.requireNonNull(document.keys()).get(name));
            value = common
                    ? api.revealKey(file, number, name)
                    : findValue(
                            document.withContent(
                                    Bytes.wrap(api.reveal(file, number).bytes())),
                            name);
        }
        if (context.json())
            context.answer(CliJson.object().put("key", name).put("value", value).put("release", number), () -> "");
        else print((value + "\n").getBytes(StandardCharsets.UTF_8));
        return 0;
    }

    private String findValue(Document document, String name) {
        return KeyEdits.get(document, name, profile).orElseThrow(() -> {
            AttuneException missing = KeyEdits.noSuchKey(document, name);
            Set<String> keys = Objects.requireNonNullElse(document.keys(), Map.<String, String>of())
                    .keySet();
            // The message already names a key below the given one.
            return SpellChecker.findNearest(name, keys)
                    .filter(key -> !key.equals(name) && !key.startsWith(name + ".") && !key.startsWith(name + "["))
                    .map(key ->
                            new AttuneException(missing.code(), missing.getMessage() + " Did you mean " + key + "?"))
                    .orElse(missing);
        });
    }

    private void print(byte[] text) {
        if (raw || !context.terminal().interactive()) {
            context.terminal().out().write(text, 0, text.length);
            context.terminal().out().flush();
        } else {
            context.terminal().out().print(SafeText.of(InputReader.describe(text)));
            context.terminal().out().flush();
        }
    }
}
