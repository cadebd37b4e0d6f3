package dev.attune.cli.command.files;

import dev.attune.api.ApiValues;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.promotion.CompareResponse;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.ComparisonText;
import dev.attune.cli.command.support.EnvironmentPair;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.UnifiedDiff;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code diff} command. */
@Command(
        description = {
            "Compare releases, environments, or a release and a local file.",
            "To compare a whole environment or application, pass ENV or ENV/APP and a TARGET environment: attune diff staging/orders prod"
        })
public final class DiffCommand extends BaseCommand {
    @Mixin
    FileArgument argument = new FileArgument();

    @Parameters(index = "1", arity = "0..1", paramLabel = "TARGET", description = "Compare with this environment.")
    @Nullable String target;

    @Option(names = "--from", paramLabel = "N", description = "The older release (default: the one before --to).")
    @Nullable Long from;

    @Option(names = "--to", paramLabel = "N", description = "The newer release (default: the current one).")
    @Nullable Long to;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Compare with this local file instead of --to; - reads standard input.")
    @Nullable String local;

    @Option(names = "--keys", description = "Compare keys instead of lines.")
    boolean keys;

    @Override
    public Integer call() throws IOException {
        if (target != null)
            return compareEnvironments(EnvironmentPair.parse(argument.address, target, argument.cluster));
        Coordinate file = argument.file();
        var api = new FileApi(context.client());
        if (keys) return byKey(file);
        String name = FileAddress.show(file);
        String difference;
        if (local != null) {
            if (to != null) throw new IllegalArgumentException("--to and --file cannot be used together");
            FileApi.Content old = api.content(file, from);
            byte[] text = InputReader.read(local, context.terminal(), context.workingDirectory());
            difference = UnifiedDiff.ofFile(
                    file.file(), name + " release " + old.release(), textOf(old), local, InputReader.describe(text));
        } else {
            FileApi.Content newer = api.content(file, to);
            long older = from != null ? from : newer.release() - 1;
            String old = older == 0 ? "" : textOf(api.content(file, older));
            difference = UnifiedDiff.ofFile(
                    file.file(), name + " release " + older, old, name + " release " + newer.release(), textOf(newer));
        }
        context.answer(
                CliJson.object().put("different", !difference.isEmpty()).put("diff", difference), () -> difference);
        return 0;
    }

    private int compareEnvironments(EnvironmentPair environments) {
        if (from != null || to != null || local != null)
            throw new IllegalArgumentException("--from, --to and --file cannot be used with TARGET");
        context.answer(context.client().get(environments.comparePath(), CompareResponse.class), ComparisonText::format);
        return 0;
    }

    private int byKey(Coordinate file) {
        if (local != null) throw new IllegalArgumentException("--keys and --file cannot be used together");
        ApiPath path = ApiPath.file(file).resolve("diff").query("from", from).query("to", to);
        context.answer(context.client().get(path, DiffResponse.class), diff -> {
            Table table = Table.of("KEY", "BEFORE", "AFTER");
            for (var each : diff.keys())
                table.row(each.key(), ApiValues.orEmpty(each.before()), ApiValues.orEmpty(each.after()));
            return context.show(table);
        });
        return 0;
    }

    private static String textOf(FileApi.Content content) {
        return InputReader.describe(content.bytes());
    }
}
