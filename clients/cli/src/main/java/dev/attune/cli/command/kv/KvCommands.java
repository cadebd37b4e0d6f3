package dev.attune.cli.command.kv;

import dev.attune.api.kv.KvDeleteResponse;
import dev.attune.api.kv.KvPutResponse;
import dev.attune.api.kv.KvRangeResponse;
import dev.attune.api.kv.TxnResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.SafeText;
import dev.attune.cli.output.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for raw keys. */
public final class KvCommands {
    private static final ApiPath BASE = ApiPath.of("kv");

    private KvCommands() {}

    public static CommandLine create() {
        CommandLine kv = CommandGroup.create("kv", "Read and write raw keys directly in the key-value store.");
        kv.addSubcommand("get", new Get());
        kv.addSubcommand("put", new Put());
        kv.addSubcommand("delete", new Delete(), "del");
        kv.addSubcommand("list", new ListKeys());
        kv.addSubcommand("watch", new KvWatchCommand());
        kv.addSubcommand("follow", new KvFollowCommand());
        kv.addSubcommand("txn", new Txn());
        return kv;
    }

    private static ApiPath keyPath(String key) {
        if (key.isEmpty()) throw new IllegalArgumentException("key: empty (expected: at least one character)");
        return BASE.resolve(key);
    }

    /** Formats bytes from the API as text, or else as Base64 with the prefix {@code base64:}. */
    static String show(@Nullable String text, @Nullable String base64) {
        if (text != null) return text;
        return base64 == null ? "" : "base64:" + base64;
    }

    @Command(description = "Print the value of a key.")
    static final class Get extends BaseCommand {
        @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
        String key = "";

        @Option(
                names = "--revision",
                paramLabel = "R",
                description = "The value at this revision (default: the latest).")
        long revision;

        @Override
        public Integer call() {
            ApiPath path = keyPath(key).query("revision", revision);
            if (context.json()) {
                context.answer(context.client().get(path), () -> "");
                return 0;
            }
            byte[] value = context.client().bytes(ApiRequest.getBytes(path));
            if (context.terminal().interactive()) {
                context.terminal().print(SafeText.of(new String(value, StandardCharsets.UTF_8)));
            } else {
                context.terminal().out().write(value, 0, value.length);
                context.terminal().out().flush();
            }
            return 0;
        }
    }

    @Command(description = "Set a key.")
    static final class Put extends BaseCommand {
        @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
        String key = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value (default: from -f).")
        @Nullable String value;

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description = "Read the value from a file; - reads standard input.")
        @Nullable String source;

        @Option(
                names = "--lease",
                paramLabel = "ID",
                description = "Delete the key when this lease expires or is revoked.")
        @Nullable Long lease;

        @Option(
                names = "--if-revision",
                paramLabel = "R",
                description = "Write only if the key last changed at this revision; 0 requires a new key.")
        @Nullable Long ifRevision;

        @Override
        public Integer call() throws IOException {
            if ((value == null) == (source == null)) {
                throw new IllegalArgumentException("give the value either as VALUE or with -f");
            }
            byte[] bytes = value != null
                    ? value.getBytes(StandardCharsets.UTF_8)
                    : InputReader.read(String.valueOf(source), context.terminal(), context.workingDirectory());
            ApiPath path = keyPath(key).query("lease", lease).query("prevRevision", ifRevision);
            var response = context.client().call(ApiRequest.raw("PUT", path, bytes), KvPutResponse.class);
            context.answer(response, answer -> "revision " + answer.revision());
            return 0;
        }
    }

    @Command(description = "Delete a key.")
    static final class Delete extends BaseCommand {
        @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
        String key = "";

        @Option(names = "--prefix", description = "Delete all keys that start with KEY.")
        boolean prefix;

        @Override
        public Integer call() {
            ApiPath path = prefix ? BASE.query("prefix", key) : keyPath(key);
            var response = context.client().call(ApiRequest.of("DELETE", path), KvDeleteResponse.class);
            context.answer(response, answer -> "deleted " + answer.deleted() + " at revision " + answer.revision());
            return 0;
        }
    }

    @Command(description = "List keys with their values.")
    static final class ListKeys extends BaseCommand {
        @Parameters(index = "0", arity = "0..1", paramLabel = "PREFIX", description = "Only keys with this prefix.")
        String prefix = "";

        @Option(
                names = "--revision",
                paramLabel = "R",
                description = "The value at this revision (default: the latest).")
        long revision;

        @Option(
                names = "--limit",
                paramLabel = "N",
                defaultValue = "1000",
                description = "Number of keys to show, at most 10000 (default: ${DEFAULT-VALUE}).")
        long limit = 1000;

        @Option(names = "--keys-only", description = "Do not show the values.")
        boolean keysOnly;

        @Override
        public Integer call() {
            ApiClient client = context.client();
            var response = client.get(
                    BASE.query("prefix", prefix)
                            .query("revision", revision)
                            .query("limit", limit)
                            .flag("keysOnly", keysOnly),
                    KvRangeResponse.class);
            context.answer(response, answer -> {
                var table = Table.of("KEY", "REVISION", "VERSION", "VALUE");
                for (var key : answer.range().keys()) {
                    table.row(
                            show(key.key(), key.keyBase64()),
                            key.modRevision(),
                            key.version(),
                            show(key.value(), key.valueBase64()));
                }
                boolean more = answer.range().more();
                return context.show(table)
                        + (more ? "… of " + answer.range().count() + " keys; --limit shows more\n" : "");
            });
            return 0;
        }
    }

    @Command(
            description = {
                "Run a transaction: if all comparisons hold, do 'then', otherwise 'else'.",
                "Example transaction:",
                "{\"compare\": [{\"key\": \"a\", \"target\": \"version\", \"expected\": 0}],",
                " \"then\": [{\"put\": {\"key\": \"a\", \"value\": \"1\"}}], \"else\": [{\"get\": {\"key\": \"a\"}}]}"
            })
    static final class Txn extends BaseCommand {
        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                defaultValue = "-",
                description = "The transaction; - reads standard input (default: ${DEFAULT-VALUE}).")
        String source = "-";

        @Override
        public Integer call() throws IOException {
            byte[] body = InputReader.read(source, context.terminal(), context.workingDirectory());
            var response = context.client()
                    .call(
                            ApiRequest.raw("POST", BASE.resolve("txn"), body).with("Content-Type", "application/json"),
                            TxnResponse.class);
            context.answer(
                    response,
                    answer -> "did '" + (answer.succeeded() ? "then" : "else") + "' at revision "
                            + answer.revision() + "\n"
                            + CliJson.pretty(CliJson.tree(answer.results())));
            return 0;
        }
    }
}
