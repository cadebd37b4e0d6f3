package dev.attune.facades.nacos;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.access.Principal;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.GrayRule;
import dev.attune.facades.ReleaseMessage;
import dev.attune.http.Accidents;
import dev.attune.http.Problems;
import dev.attune.http.memory.Caches;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FreeText;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.concurrent.InlineReads;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.write.publish.CanaryService;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.publish.WriteOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads and changes configurations by Nacos' names, for HTTP and gRPC. Thread-safe; blocks unless a method says otherwise. */
final class Configs {
    /** Nacos clients give up on a write after this time. They know no open outcome, so one that is published by then counts as a success. */
    static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(3);

    /** The canary rule that holds a beta release. */
    static final String BETA = "nacos-beta";

    // Nacos clients name each dataId that they read, so one file cannot hide another.
    private static final Set<WarningCode> ACCEPTED = Set.of(WarningCode.HIDES_KEYS);

    private static final int DETAILS_MAX = 4_096;

    private final FileService files;
    private final PublishService publisher;
    private final CanaryService canaries;
    private final ConfigWatcher watcher;
    private final MetadataStore metadata;
    private final NacosAddressMapper places;
    // A fleet reads the same release, which is decoded only once.
    private final Cache<ReleaseId, ReleaseDetails> details = Caches.createSoft(DETAILS_MAX);

    private record ReleaseId(Coordinate file, long release, long revision) {}

    /**
     * A configuration to publish.
     *
     * @param casMd5 of the content that it replaces; empty for any content
     * @param betaAddresses the clients that get it, separated by commas; empty for all
     */
    record Publication(
            String content, String casMd5, String betaAddresses, ReleaseMessage message, ConfigMetadata metadata) {}

    /** A beta release, with its secret values still encrypted. */
    record BetaRelease(String content, String addresses) {}

    Configs(
            FileService files,
            PublishService publisher,
            CanaryService canaries,
            ConfigWatcher watcher,
            MetadataStore metadata,
            NacosAddressMapper places) {
        this.files = files;
        this.publisher = publisher;
        this.canaries = canaries;
        this.watcher = watcher;
        this.metadata = metadata;
        this.places = places;
    }

    NacosAddressMapper places() {
        return places;
    }

    /**
     * Completes with the response for what a client gets. Of the metadata, only the type is set. Does not block: a read
     * that would wait runs through {@code onWorker}.
     *
     * @param respond gets an empty value if the configuration does not exist or the caller may not read it
     * @param onWorker runs a blocking step of the request
     */
    <T> CompletableFuture<T> read(
            Principal caller,
            ConfigKey key,
            NacosCaller client,
            Function<Optional<ConfigView>, T> respond,
            Function<Supplier<T>, CompletableFuture<T>> onWorker) {
        return startRead(caller, places.file(key), client)
                .thenCompose(found -> InlineReads.run(
                        () -> respond.apply(found.map(config -> describe(caller, config, false))), onWorker));
    }

    /** Returns the release for clients outside of canary rules, with all metadata. */
    Optional<ConfigView> inspect(Principal caller, Coordinate file) {
        return Futures.await(startRead(caller, file, NacosCaller.ANYBODY))
                .map(config -> describe(caller, config, true));
    }

    private CompletableFuture<Optional<NacosConfig>> startRead(Principal caller, Coordinate file, NacosCaller client) {
        return found(() -> watcher.read(caller, file, client))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                .exceptionally(Problems.recover(_ -> Optional.empty(), ErrorCode.NOT_FOUND));
    }

    private ConfigView describe(Principal caller, NacosConfig config, boolean allMetadata) {
        if (config.content().length() > InlineReads.BYTES_MAX) InlineReads.requireWorker();
        boolean typed = !ConfigMetadata.typeOfName(config.file().file()).equals(ConfigMetadata.TEXT);
        // The content was read linearizably, so this node has every acknowledged change of the metadata.
        ConfigMetadata stored =
                typed && !allMetadata ? ConfigMetadata.NONE : metadata.read(caller, config.file(), ReadLevel.STALE);
        Optional<ReleaseDetails> first = allMetadata
                ? found(() -> readDetails(caller, new ReleaseId(config.file(), 1, config.revision())))
                : Optional.empty();
        ReleaseDetails release = readCurrentDetails(caller, config);
        return new ConfigView(config, release, first.orElse(release), stored);
    }

    private ReleaseDetails readCurrentDetails(Principal caller, NacosConfig config) {
        ReleaseId id = new ReleaseId(config.file(), config.release(), config.revision());
        ReleaseDetails known = details.getIfPresent(id);
        if (known != null) return known;
        ReleaseDetails read = readDetails(caller, id);
        details.put(id, read);
        return read;
    }

    private ReleaseDetails readDetails(Principal caller, ReleaseId id) {
        return ReleaseDetails.of(files.read(caller, id.file, id.release, ReadLevel.atLeast(id.revision)));
    }

    /** Returns the file that holds a configuration, or would hold it. */
    Coordinate locate(Principal caller, ConfigKey key, ReadLevel level) {
        Coordinate file = places.file(key);
        Optional<Coordinate> renamed = metadata.findRenamed(caller, file, level);
        return renamed.isEmpty()
                ? file
                : found(() -> files.read(caller, file, level)).isPresent() ? file : renamed.get();
    }

    /** Releases a content. Fails with {@code CONFLICT} if {@code casMd5} does not match, and otherwise as any write. */
    void publish(Principal caller, ConfigKey key, Publication wanted) {
        Bytes text = Bytes.utf8(wanted.content());
        ConfigMetadata described = wanted.metadata()
                .withDescription(
                        wanted.betaAddresses().isEmpty() ? wanted.message().text() : "");
        // If this node has not seen an import yet, the file under the dataId itself is created. That file takes
        // precedence.
        Coordinate file = locate(caller, key, ReadLevel.STALE);
        metadata.storeAfter(caller, file, described.forFile(file.file()), () -> {
            try {
                WriteOptions edit = createEdit(caller, file, wanted);
                if (wanted.betaAddresses().isEmpty())
                    write(caller, "put " + file, () -> publisher.publish(caller, file, text, edit))
                            .delivery()
                            .await(CLIENT_TIMEOUT.toMillis());
                else
                    write(
                            caller,
                            "canary set " + file + " " + BETA,
                            () -> canaries.put(caller, file, beta(wanted.betaAddresses()), text, edit.withoutCanary()));
            } catch (InvalidDocumentException e) {
                throw addCommand(file, e);
            }
        });
    }

    private static <T> T write(Principal caller, String command, Supplier<T> write) {
        return Accidents.runWithoutOption(caller, command, ACCEPTED, write);
    }

    /** Nacos has no parameter for the format, so advice to set it must name the command. */
    private static AttuneException addCommand(Coordinate file, InvalidDocumentException invalid) {
        String command =
                "attune file settings " + String.join("/", file.environment(), file.application(), file.file());
        return new AttuneException(
                invalid.code(),
                String.valueOf(invalid.getMessage()).replace(": --format ", ": " + command + " --format "),
                invalid);
    }

    private WriteOptions createEdit(Principal caller, Coordinate file, Publication wanted) {
        WriteOptions edit = WriteOptions.because(wanted.message().format())
                .withServedType(wanted.metadata().get(ConfigMetadata.TYPE));
        if (wanted.casMd5().isEmpty()) return edit;
        Optional<NacosConfig> now = Futures.await(startRead(caller, file, NacosCaller.ANYBODY));
        if (now.isEmpty()) return edit.onto(0);
        NacosConfig current = now.get();
        if (!current.md5().equals(wanted.casMd5()))
            throw new AttuneException(
                    ErrorCode.CONFLICT,
                    "Cas publish fail, server md5 may have changed: release " + current.release()
                            + " is current and has another MD5.");
        return edit.onto(current.release());
    }

    private static GrayDraft beta(String addresses) {
        FreeText.requireNoSecret("betaIps", addresses);
        List<String> all = new ArrayList<>();
        for (String each : Parameters.split("betaIps", addresses, ",")) if (!each.isBlank()) all.add(each.strip());
        try {
            // Every client at these addresses gets the release, so no percentage is sampled.
            return new GrayDraft(BETA, new Audience(Set.of(), all, Map.of(), Audience.EVERYONE), -1, "");
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "betaIps: " + e.getMessage(), e);
        }
    }

    /** Deletes a configuration. Succeeds if it does not exist. */
    void remove(Principal caller, ConfigKey key) {
        Coordinate file = locate(caller, key, ReadLevel.LINEARIZABLE);
        found(() -> write(
                        caller,
                        "file delete " + file,
                        () -> publisher.delete(caller, file, false, WriteOptions.because("")))
                .delivery()
                .await(CLIENT_TIMEOUT.toMillis()));
    }

    /** Ends the beta release. Succeeds if there is none. */
    void endBeta(Principal caller, ConfigKey key) {
        Coordinate file = locate(caller, key, ReadLevel.LINEARIZABLE);
        found(() -> canaries.drop(caller, file, BETA, WriteOptions.because("").withoutCanary()));
    }

    Optional<BetaRelease> readBeta(Principal caller, ConfigKey key) {
        Coordinate file = locate(caller, key, ReadLevel.LINEARIZABLE);
        return found(() -> readBeta(caller, file));
    }

    private BetaRelease readBeta(Principal caller, Coordinate file) {
        FileView current = files.read(caller, file, ReadLevel.LINEARIZABLE);
        GrayRule rule = current.pointer().gray().stream()
                .filter(each -> each.name().equals(BETA))
                .findFirst()
                .orElseThrow(() -> new AttuneException(ErrorCode.NOT_FOUND, "There is no beta release."));
        FileView view = files.read(caller, file, rule.release(), ReadLevel.atLeast(current.revision()));
        return new BetaRelease(
                TextFile.shown(view.release().text()),
                String.join(",", rule.audience().addresses()));
    }

    /** Returns the result of the call, or empty if it fails with {@code NOT_FOUND}. */
    static <T> Optional<T> found(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.NOT_FOUND) return Optional.empty();
            throw e;
        }
    }
}
