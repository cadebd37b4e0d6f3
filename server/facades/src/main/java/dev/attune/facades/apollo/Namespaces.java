package dev.attune.facades.apollo;

import dev.attune.facades.FollowedFiles;
import dev.attune.facades.ServedText;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.services.base.concurrent.InlineReads;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.read.FileListing;
import dev.attune.services.files.read.FileService;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.write.settings.FileNameListener;
import dev.attune.services.write.settings.PublicFileLookup;
import dev.attune.services.write.settings.SettingsService;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Maps Apollo's namespaces to files. A namespace consists of the application's own file, another application's public
 * file of that name, or both. The keys of the application's own file take precedence. Names are case-insensitive.
 *
 * <p>Thread-safe. Does not block: a read that would wait runs on a worker thread.
 */
final class Namespaces {
    /** The key under which clients get the content of a file that is not a properties file. */
    static final String CONTENT = "content";

    private static final String PROPERTIES = ".properties";
    private static final Pattern WHOLE_TEXT = Pattern.compile("(?i).*\\.(yaml|yml|json|xml|txt)");

    private final FileService files;
    private final SettingsService settings;
    private final FollowedFiles followed;
    private final Executor workers;

    Namespaces(FileService files, SettingsService settings, FollowedFiles followed, Executor workers) {
        this.workers = workers;
        this.files = files;
        this.settings = settings;
        this.followed = followed;
    }

    /** Returns the file name for a namespace, in the client's letter case. */
    static String fileOf(String namespace) {
        String name = stripSuffix(namespace);
        return WHOLE_TEXT.matcher(name).matches() ? name : name + PROPERTIES;
    }

    /** Returns the name without {@code .properties}. */
    static String stripSuffix(String namespace) {
        return isProperties(namespace) ? namespace.substring(0, namespace.length() - PROPERTIES.length()) : namespace;
    }

    /** Returns whether the file's keys are its items. Any other file has one item with its whole content. */
    static boolean isProperties(String file) {
        return file.toLowerCase(Locale.ROOT).endsWith(PROPERTIES);
    }

    /**
     * The files of a namespace.
     *
     * @param files the one that takes precedence first; empty if there is none
     * @param settingsRevision the last change that may have made another file public or private
     */
    record Sources(List<Coordinate> files, long settingsRevision) {}

    CompletableFuture<Sources> findSources(ApolloCaller client, String namespace, ReadLevel level) {
        String wanted = fileOf(namespace);
        Supplier<Sources> read = () -> readSources(client, wanted, level);
        // A linearizable read usually waits for other nodes.
        return level.linearizable() ? CompletableFuture.supplyAsync(read, workers) : InlineReads.run(workers, read);
    }

    private Sources readSources(ApolloCaller client, String wanted, ReadLevel level) {
        String environment = client.instance().environment();
        String application = client.instance().application();
        FileListing listing = files.list(client.caller(), environment, application, level);
        PublicFileLookup shared =
                settings.publicFile(client.caller(), environment, wanted, ReadLevel.atLeast(listing.revision()));
        List<Coordinate> sources = new ArrayList<>();
        named(wanted, listing).ifPresent(sources::add);
        shared.file().filter(each -> !each.application().equals(application)).ifPresent(sources::add);
        return new Sources(sources, shared.settingsRevision());
    }

    private CompletableFuture<List<Coordinate>> sources(ApolloCaller client, String namespace, ReadLevel level) {
        return findSources(client, namespace, level).thenApply(Sources::files);
    }

    /** Watches the files that could become a source of a namespace, and returns the action that ends the watch. */
    Runnable watchCandidates(ApolloCaller client, String namespace, FileNameListener listener) {
        return settings.watchName(client.caller(), client.instance().environment(), fileOf(namespace), listener);
    }

    /** Returns the caller with its cluster and data center spelled as in the overlays of this file. */
    CompletableFuture<ApolloCaller> matchOverlays(ApolloCaller client, Coordinate file) {
        if (client.instance().cluster().equals(Coordinate.DEFAULT_CLUSTER)
                && client.instance().dataCentre().isEmpty()) return CompletableFuture.completedFuture(client);
        return InlineReads.run(
                        workers,
                        () -> files.list(client.caller(), file.environment(), file.application(), ReadLevel.STALE))
                .thenApply(listing -> client.withSpellingOf(listing.files().stream()
                        .map(FileListing.Entry::file)
                        .filter(each -> each.file().equals(file.file()))
                        .map(Coordinate::cluster)
                        .toList()));
    }

    private static Optional<Coordinate> named(String wanted, FileListing listing) {
        Coordinate found = null;
        for (FileListing.Entry each : listing.files()) {
            if (each.file().file().equals(wanted)) return Optional.of(each.file());
            if (found == null && each.file().file().equalsIgnoreCase(wanted)) found = each.file();
        }
        return Optional.ofNullable(found);
    }

    /**
     * A namespace as one instance gets it.
     *
     * @param cluster the overlay of the file with the highest precedence
     * @param releaseKey identifies the releases that it consists of
     * @param updates by application, for the list of instances
     */
    record Served(String cluster, String releaseKey, Map<String, ConfigUpdate> updates) {
        /** Merges the keys of the files. */
        Map<String, String> configurations() {
            Map<String, String> merged = new LinkedHashMap<>();
            for (ConfigUpdate each : updates.values())
                Namespaces.configurations(each.files().get(0)).forEach(merged::putIfAbsent);
            return merged;
        }
    }

    /** Reads a namespace; empty when there is nothing, or nothing that the caller may see. */
    CompletableFuture<Optional<Served>> read(ApolloCaller client, String namespace, ReadLevel level) {
        return sources(client, namespace, level)
                .thenCompose(found -> found.isEmpty()
                        // This node may lag behind: only a linearizable read may say that there is nothing.
                        ? sources(client, namespace, ReadLevel.LINEARIZABLE)
                        : CompletableFuture.completedFuture(found))
                .thenCompose(sources -> {
                    List<CompletableFuture<ConfigUpdate>> all = sources.stream()
                            .map(each -> matchOverlays(client, each)
                                    .thenCompose(matched -> followed.readFile(
                                            client.caller(), matched.as(each.application()), each.file())))
                            .toList();
                    return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                            .thenApply(done -> served(
                                    sources,
                                    all.stream().map(CompletableFuture::join).toList()));
                });
    }

    private static Optional<Served> served(List<Coordinate> sources, List<ConfigUpdate> updates) {
        String cluster = "";
        List<String> keys = new ArrayList<>();

        Map<String, ConfigUpdate> given = new LinkedHashMap<>();
        for (int i = 0; i < updates.size(); i++) {
            if (updates.get(i).files().isEmpty()) continue;
            FileContent content = updates.get(i).files().get(0);
            if (cluster.isEmpty()) cluster = content.cluster();
            keys.add(content.cluster() + "-" + content.release() + "-" + content.revision());

            given.put(sources.get(i).application(), updates.get(i));
        }
        if (keys.isEmpty()) return Optional.empty();
        return Optional.of(new Served(cluster, String.join("+", keys), given));
    }

    private static Map<String, String> configurations(FileContent content) {
        if (ServedText.isBinary(content))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    content.file() + " is a binary file, which Apollo's API cannot deliver.");
        Map<String, String> keys = content.keys();
        if (!isProperties(content.file()) || keys == null) return Map.of(CONTENT, ServedText.of(content));
        Map<String, String> written = new LinkedHashMap<>();
        for (String key : keys.keySet())
            for (FileLayer layer : content.layers()) {
                String value = layer.keys() == null ? null : layer.keys().get(key);
                if (value != null) written.putIfAbsent(key, ServedText.fill(layer, value));
            }
        return written;
    }

    /** Watches one file for an instance, starting after revision {@code after}; 0 sends the current state first. */
    SubscriptionService.Subscription follow(
            ApolloCaller client, Coordinate file, long after, FollowedFiles.Listener listener) {
        return followed.follow(client.caller(), client.as(file.application()), Set.of(file.file()), after, listener);
    }
}
