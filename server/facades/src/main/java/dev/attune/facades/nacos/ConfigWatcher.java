package dev.attune.facades.nacos;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.util.concurrent.MoreExecutors;
import dev.attune.access.Principal;
import dev.attune.facades.FollowedFiles;
import dev.attune.facades.ServedText;
import dev.attune.http.Problems;
import dev.attune.http.memory.Caches;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.write.settings.FileNameListener;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and watches what a client gets for a dataId. That is the file of that name, or else the file that an import made of the
 * dataId by adding a suffix. Thread-safe.
 */
final class ConfigWatcher {
    private static final int CONVERTED_MAX = 256;

    private final FollowedFiles files;
    private final MetadataStore metadata;
    private final Executor workers;
    private final PushMessages pushMessages = new PushMessages();
    // A fleet shares one instance of a content, so its MD5 is computed once.
    private final Cache<FileContent, NacosConfig> converted = Caches.createForInstances(CONVERTED_MAX);

    /** Called by one thread at a time, in order; must not block. */
    interface Listener {
        /**
         * Reports the current state, and then each change.
         *
         * @param config empty if the configuration does not exist
         */
        void serves(Optional<NacosConfig> config, ConfigUpdate update);

        /** Reports that the watch has failed. */
        void ended(AttuneException why);
    }

    ConfigWatcher(FollowedFiles files, MetadataStore metadata, Executor workers) {
        this.workers = workers;
        this.files = files;
        this.metadata = metadata;
    }

    PushMessages pushMessages() {
        return pushMessages;
    }

    /** Returns the current configuration, by a linearizable read. */
    CompletableFuture<Optional<NacosConfig>> read(Principal caller, Coordinate file, NacosCaller client) {
        return files.readFile(caller, client.instance(file), file.file()).thenCompose(update -> {
            if (!update.files().isEmpty()) return CompletableFuture.completedFuture(convert(file, update));
            return findRenamed(caller, file, atLeast(update.revision()))
                    .thenCompose(renamed -> renamed.map(
                                    other -> files.readFile(caller, client.instance(other), other.file())
                                            .thenApply(found -> convert(other, found)))
                            .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
        });
    }

    private CompletableFuture<Optional<Coordinate>> findRenamed(Principal caller, Coordinate file, ReadLevel level) {
        return CompletableFuture.supplyAsync(() -> metadata.findRenamed(caller, file, level), workers);
    }

    private static ReadLevel atLeast(long revision) {
        return revision > 0 ? ReadLevel.atLeast(revision) : ReadLevel.STALE;
    }

    /** Starts a watch and returns the action that ends it. Fails with {@code NOT_FOUND} if the caller may not read the file. */
    Runnable watch(Principal caller, Coordinate file, NacosCaller client, Listener listener) {
        DataIdWatch watch = new DataIdWatch(caller, file, client, listener);
        SubscriptionService.Subscription own = watch.subscribe(file, watch::update);
        return () -> {
            own.close();
            watch.serial.execute(watch::close);
        };
    }

    private Optional<NacosConfig> convert(Coordinate file, ConfigUpdate update) {
        if (update.files().isEmpty()) return Optional.empty();
        FileContent content = update.files().get(0);
        NacosConfig config = converted.getIfPresent(content);
        if (config == null) {
            // An error would also end the client's poll for its other files.
            if (ServedText.isBinary(content)) return Optional.empty();
            config = NacosConfig.of(file, content);
            converted.put(content, config);
        }
        return Optional.of(config);
    }

    /** Watches a file, and looks for a renamed one while it is absent. */
    private final class DataIdWatch implements FileNameListener {
        private final Principal caller;
        private final Coordinate file;
        private final NacosCaller client;
        private final Listener listener;
        // Confines the fields below. A lock would be held while the listener takes its own.
        private final Executor serial = MoreExecutors.newSequentialExecutor(Runnable::run);
        private @Nullable ConfigUpdate absence;
        private @Nullable Runnable closeNameWatch;
        private SubscriptionService.@Nullable Subscription renamed;
        private int generation;
        private boolean closed;

        DataIdWatch(Principal caller, Coordinate file, NacosCaller client, Listener listener) {
            this.caller = caller;
            this.file = file;
            this.client = client;
            this.listener = listener;
        }

        SubscriptionService.Subscription subscribe(Coordinate target, Consumer<ConfigUpdate> handler) {
            return files.follow(
                    caller, client.instance(target), Set.of(target.file()), 0, new FollowedFiles.Listener() {
                        @Override
                        public void onUpdate(ConfigUpdate update) {
                            run(() -> handler.accept(update));
                        }

                        @Override
                        public void ended(AttuneException why) {
                            run(() -> listener.ended(why));
                        }
                    });
        }

        private void run(Runnable step) {
            serial.execute(() -> {
                try {
                    if (!closed) step.run();
                } catch (AttuneException e) {
                    listener.ended(e);
                }
            });
        }

        void update(ConfigUpdate update) {
            if (update.files().isEmpty()) {
                absence = update;
                if (closeNameWatch == null) closeNameWatch = metadata.watchRenamed(caller, file, this);
                lookUpRenamed(atLeast(update.revision()));
            } else {
                absence = null;
                dropRenamed();
                deliver(file, update);
            }
        }

        private void deliver(Coordinate source, ConfigUpdate update) {
            listener.serves(convert(source, update), update);
        }

        private void lookUpRenamed(ReadLevel level) {
            ConfigUpdate absent = absence;
            if (absent == null) return;
            dropRenamed();
            int started = generation;
            findRenamed(caller, file, level)
                    .whenComplete((found, failure) -> run(() -> {
                        if (started != generation) return;
                        if (failure != null)
                            throw Problems.unwrap(failure) instanceof AttuneException known
                                    ? known
                                    : new AttuneException(
                                            ErrorCode.INTERNAL, "The file settings could not be read.", failure);
                        if (found.isEmpty()) listener.serves(Optional.empty(), absent);
                        else
                            renamed = subscribe(found.get(), update -> {
                                if (started == generation) deliver(found.get(), update);
                            });
                    }));
        }

        private void dropRenamed() {
            generation++;
            if (renamed != null) renamed.close();
            renamed = null;
        }

        @Override
        public void changed(Coordinate other, boolean settings, long revision) {
            if (settings && other.application().equals(file.application())) run(() -> lookUpRenamed(atLeast(revision)));
        }

        @Override
        public void missed() {
            run(() -> lookUpRenamed(ReadLevel.STALE));
        }

        void close() {
            closed = true;
            dropRenamed();
            if (closeNameWatch != null) closeNameWatch.run();
        }
    }
}
