package dev.attune.cli.command.kv;

import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.SubscriptionOptions;
import dev.attune.cli.process.TerminationSignal;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.kv.BlockingKv;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.text.TextFile;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Syncs a file, including its rollbacks, to a raw key for clients that read only raw keys. */
@Command(
        description = {
            "Sync a file's content to a raw key, for clients of etcd and Consul.",
            "Runs until it is stopped. A file with secrets needs --reveal. Deleting the file also deletes the raw key."
        })
final class KvFollowCommand extends BaseCommand {
    private static final long CHECK_SECONDS = 5;

    @Mixin
    FileArgument argument = new FileArgument();

    @Parameters(index = "1", paramLabel = "KEY", description = "The key, for example config/orders/data.")
    String key = "";

    @Option(names = "--reveal", description = "Copy secrets in plaintext, for everybody who may read the raw key.")
    boolean reveal;

    private Bytes encrypted = Bytes.EMPTY;
    private Bytes revealed = Bytes.EMPTY;

    @Override
    public Integer call() throws InterruptedException {
        TerminationSignal.accept(context.terminal());
        Coordinate file = argument.file();
        // A mistyped name would count as a deleted file.
        context.client().get(ApiPath.file(file));
        SubscriptionOptions subscription = new SubscriptionOptions();
        subscription.place(file.environment() + "/" + file.application());
        subscription.cluster = file.cluster();
        subscription.files.add(file.file());
        Semaphore changes = new Semaphore(0);
        try (AttuneClient client = subscription.client(context.connection());
                Config config = subscription.watch(client)) {
            config.onChange(change -> changes.release());
            while (true) {
                client.refusal().ifPresent(refusal -> {
                    throw refusal;
                });
                try {
                    copy(client, file);
                } catch (AttuneException e) {
                    if (e.code().retry() == ErrorCode.Retry.NEVER && e.code() != ErrorCode.DEADLINE_EXCEEDED) throw e;
                    context.terminal().say("will try again: " + e.getMessage());
                }
                if (changes.tryAcquire(CHECK_SECONDS, TimeUnit.SECONDS)) changes.drainPermits();
            }
        }
    }

    /**
     * Copies the current release, and not the one that this process receives: that could be a canary release, which
     * would then reach all readers of the key. The write is a compare-and-set, so that two such commands cannot
     * overwrite newer content with older content.
     */
    private void copy(AttuneClient client, Coordinate file) {
        BlockingKv keys = client.kv().blocking();
        Bytes name = Bytes.utf8(key);
        Optional<KeyValue> stored = keys.get(name);
        Optional<Bytes> text = released(client, file);
        if (text.equals(stored.map(KeyValue::value))) return;
        Operation write =
                text.<Operation>map(each -> Operation.Put.of(name, each)).orElse(Operation.Delete.of(name));
        Compare unchanged =
                Compare.modRevisionIs(name, stored.map(KeyValue::modRevision).orElse(0L));
        if (keys.txn(new Operation.Txn(List.of(unchanged), List.of(write), List.of()))
                .succeeded()) context.terminal().say((text.isPresent() ? "wrote " : "deleted ") + key);
    }

    /** A reader of the raw key would take a ciphertext for the value. */
    private Optional<Bytes> released(AttuneClient client, Coordinate file) {
        try {
            Release release = client.files().read(file).join().release();
            if (SecretSyntax.findEncrypted(TextFile.shown(release.text())).isEmpty())
                return Optional.of(release.text());
            if (!reveal)
                throw new IllegalArgumentException(file + " has secrets, so " + key
                        + " stays as it is (expected: --reveal, to copy them in plaintext)");
            // Each request for the plaintext is audited.
            if (!release.text().equals(encrypted)) {
                revealed = Bytes.wrap(new FileApi(context.client())
                        .reveal(file, release.number())
                        .bytes());
                encrypted = release.text();
            }
            return Optional.of(revealed);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof AttuneException known)) throw e;
            if (known.code() == ErrorCode.NOT_FOUND) return Optional.empty();
            throw known;
        }
    }
}
