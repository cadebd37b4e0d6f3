package dev.attune.facades.openfeature;

import dev.attune.config.flags.FlagFileValidator;
import dev.attune.facades.FollowedFiles;
import dev.attune.facades.ListedInstance;
import dev.attune.facades.PollingInstances;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.flags.Bucketing;
import dev.attune.model.flags.FlagEvaluation;
import dev.attune.services.instances.FileUseRecorder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Reads and watches the flags that a caller's selector matches, and lists the caller as an instance. Thread-safe; never blocks. */
final class FlagFiles {
    // In addition to the subscription, which a file that the caller may not read does not have.
    private static final int WATCH_BYTES = 1 << 10;
    private static final String FILE = FlagFileValidator.FILE;

    private final Options options;
    private final FollowedFiles files;
    private final PollingInstances polling;

    private final FlagCache cache;
    private final MemoryPool watches;

    /** The options of the compatibility API. */
    record Options(String environment, String defaultApplication, Bucketing bucketing) {}

    /** Receives the current flags and then each change. Called by one thread at a time; must not block. */
    interface Listener {
        void changed(FlagSet flags, long revision);

        void failed(AttuneException cause);
    }

    FlagFiles(Options options, FollowedFiles files, PollingInstances polling, MemoryBudget memory) {
        this.watches = memory.subscriptions();
        this.cache = new FlagCache(options.bucketing, memory.files());
        this.options = options;
        this.files = files;
        this.polling = polling;
    }

    /** Returns the current flags. They are empty if no file exists that the caller may read. */
    CompletableFuture<FlagSet> read(FlagCaller caller) {
        return read(caller, findSources(caller));
    }

    /** @throws AttuneException {@code INVALID_ARGUMENT} if the selector is invalid */
    List<FlagSelector.Source> findSources(FlagCaller caller) {
        return FlagSelector.parse(caller.selector(), options.defaultApplication);
    }

    /** Evaluates one of the caller's flags. If it is missing, the failure says where it was looked for. */
    FlagEvaluation evaluate(FlagCaller caller, FlagSet flags, String name, Map<String, ?> context) {
        FlagEvaluation result = flags.evaluate(name, context);
        if (!(result instanceof FlagEvaluation.Failure failure) || failure.code() != FlagEvaluation.Code.FLAG_NOT_FOUND)
            return result;
        String applications = findSources(caller).stream()
                .map(FlagSelector.Source::application)
                .distinct()
                .collect(Collectors.joining(" or "));
        String selector = caller.selector().isEmpty() ? "" : " (selector " + caller.selector() + ")";
        return new FlagEvaluation.Failure(
                failure.code(),
                "There is no flag " + name + " in environment " + options.environment + ", application " + applications
                        + selector + ", or the token may not read it.",
                failure.metadata());
    }

    private CompletableFuture<FlagSet> read(FlagCaller caller, List<FlagSelector.Source> sources) {
        FlagSelector.Source source = sources.get(0);
        InstanceSpec instance = instance(caller, source);
        CompletableFuture<ConfigUpdate> current;
        try {
            current = files.now(caller.principal(), instance, Set.of(FILE));
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.NOT_FOUND) throw e;
            current = CompletableFuture.completedFuture(FollowedFiles.NO_FILES);
        }
        return current.thenCompose(update -> {
            FlagSet flags = source.filter(cache.parse(update).flags());
            if (flags.isEmpty() && sources.size() > 1) return read(caller, sources.subList(1, sources.size()));
            polling.recordPoll(caller.principal(), instance).recordDelivery(FILE, update);
            return CompletableFuture.completedFuture(flags);
        });
    }

    private InstanceSpec instance(FlagCaller caller, FlagSelector.Source source) {
        return caller.identity().toInstance(FileUseRecorder.REMOTE_CLIENT, options.environment, source.application());
    }

    /** Starts a watch and returns the action that ends it. */
    Runnable watch(FlagCaller caller, Listener listener) {
        Watch watch = new Watch(caller, listener);
        List<Runnable> closers = new ArrayList<>();
        closers.add(watches.reserve(WATCH_BYTES)::close);
        Runnable close = () -> {
            closers.forEach(Runnable::run);
            watch.close();
        };
        for (FlagSelector.Source source : watch.sources) {
            try {
                closers.add(files.follow(
                        caller.principal(), instance(caller, source), Set.of(FILE), 0, watch.on(source))::close);
            } catch (AttuneException e) {
                if (e.code() != ErrorCode.NOT_FOUND) {
                    close.run();
                    throw e;
                }
                // An application that the caller may not read is treated as absent.
                watch.update(source, FollowedFiles.NO_FILES);
            }
        }
        return close;
    }

    /** Combines the subscriptions to the sources of one selector. */
    private final class Watch {
        private final FlagCaller caller;
        private final Listener listener;
        private final List<FlagSelector.Source> sources;
        // Guarded by this.
        private final Map<FlagSelector.Source, ConfigUpdate> latest = new HashMap<>();
        private final Map<FlagSelector.Source, FlagCache.Parsed> parsed = new HashMap<>();
        private final Map<InstanceSpec, ListedInstance> listed = new HashMap<>();
        private boolean closed;

        Watch(FlagCaller caller, Listener listener) {
            this.caller = caller;
            this.listener = listener;
            this.sources = findSources(caller);
        }

        FollowedFiles.Listener on(FlagSelector.Source source) {
            return new FollowedFiles.Listener() {
                @Override
                public void onUpdate(ConfigUpdate update) {
                    try {
                        update(source, update);
                    } catch (AttuneException e) {
                        listener.failed(e);
                    }
                }

                @Override
                public void ended(AttuneException why) {
                    listener.failed(why);
                }
            };
        }

        synchronized void update(FlagSelector.Source changed, ConfigUpdate update) {
            if (closed) return;
            FlagCache.Parsed file = cache.parse(update);
            cache.retain(file, parsed.get(changed));
            parsed.put(changed, file);
            latest.put(changed, ListedInstance.summarize(FILE, update));
            if (latest.size() < sources.size()) return;
            FlagSet flags = FlagSet.EMPTY;
            for (FlagSelector.Source source : sources) {
                flags = source.filter(parsed.getOrDefault(source, file).flags());
                if (flags.isEmpty() && !source.equals(sources.get(sources.size() - 1))) continue;
                listed.computeIfAbsent(instance(caller, source), spec -> polling.create(caller.principal(), spec));
                break;
            }
            for (FlagSelector.Source source : sources) {
                ListedInstance entry = listed.get(instance(caller, source));
                if (entry != null) entry.recordDelivery(FILE, latest.getOrDefault(source, update));
            }
            listener.changed(flags, update.revision());
        }

        synchronized void close() {
            closed = true;
            parsed.values().forEach(cache::release);
            parsed.clear();
            listed.values().forEach(ListedInstance::left);
        }
    }
}
