package dev.attune.autopilot.signals;

import dev.attune.http.Json;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ListLimit;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.signals.series.Selector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Caches the metric settings of all applications, and registers their selectors with the store. Thread-safe. */
final class SettingsFollower {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsFollower.class);
    private static final String OWNER = "settings";

    private final KeyspaceClient reads;
    private final LeaderSignalStore signals;
    private final Executor workers;
    private final AtomicBoolean reading = new AtomicBoolean();
    // Used by one read at a time.
    private Map<SignalScope, ParsedSettings> parsed = Map.of();
    private boolean failing;
    private Set<Bytes> skipped = Set.of();
    private volatile Map<SignalScope, SignalSettings> settings = Map.of();

    private record ParsedSettings(long revision, SignalSettings settings, List<Selector> selectors) {}

    SettingsFollower(KeyspaceClient reads, LeaderSignalStore signals, Executor workers) {
        this.reads = reads;
        this.signals = signals;
        this.workers = workers;
    }

    Map<SignalScope, SignalSettings> settings() {
        return settings;
    }

    /** Reloads the settings asynchronously. A failed reload keeps the previous settings. */
    void reload() {
        if (!reading.compareAndSet(false, true)) return;
        // Compiling the label patterns can take seconds.
        CompletableFuture.completedFuture(SignalSettings.all())
                .thenCompose(all -> reads.async().range(all, ReadLevel.STALE))
                .thenAcceptAsync(this::read, workers)
                .whenComplete((done, failure) -> {
                    if (failure != null && !failing)
                        LOG.warn(
                                "event=signal-settings-unreadable reason=\"{}\"",
                                Problems.unwrap(failure).getMessage());
                    failing = failure != null;
                    reading.set(false);
                });
    }

    private void read(List<KeyValue> found) {
        Map<SignalScope, SignalSettings> now = new TreeMap<>();
        Map<SignalScope, ParsedSettings> previous = parsed;
        parsed = new TreeMap<>();
        for (KeyValue each : selectWithinLimit(found)) {
            try {
                SignalScope scope = SignalSettings.scopeOf(each.key());
                ParsedSettings known = previous.get(scope);
                if (known == null || known.revision != each.modRevision()) known = parse(each);
                parsed.put(scope, known);
                now.put(scope, known.settings);
            } catch (IllegalArgumentException | AttuneException e) {
                LOG.warn("event=signal-settings-unreadable key={}", each.key().toUtf8(), e);
            }
        }
        settings.keySet().forEach(scope -> {
            if (!now.containsKey(scope)) apply(scope, SignalSettings.NONE, List.of());
        });
        parsed.forEach((scope, each) -> apply(scope, each.settings(), each.selectors()));
        settings = now;
    }

    private void apply(SignalScope scope, SignalSettings applied, List<Selector> selectors) {
        signals.want(scope, OWNER, selectors, List.of());
        signals.nameWork(scope, applied);
    }

    /** The oldest settings take precedence. A node with a larger heap may have stored too many. */
    private List<KeyValue> selectWithinLimit(List<KeyValue> found) {
        long limit = ListLimit.loadableMetricSettingsBytes();
        long remaining = limit;
        List<KeyValue> selected = new ArrayList<>();
        Set<Bytes> logged = skipped;
        skipped = new HashSet<>();
        for (KeyValue each : found.stream()
                .sorted(Comparator.comparingLong(KeyValue::createRevision))
                .toList()) {
            long bytes = (long) each.key().size() + each.value().size();
            if (bytes <= remaining) {
                remaining -= bytes;
                selected.add(each);
                continue;
            }
            skipped.add(each.key());
            if (!logged.contains(each.key()))
                LOG.warn(
                        "event=signal-settings-skipped application={} limitBytes={}",
                        SignalSettings.scopeOf(each.key()),
                        limit);
        }
        return selected;
    }

    private static ParsedSettings parse(KeyValue stored) {
        SignalSettings settings = SignalSettings.of(Json.tree(stored.value()));
        return new ParsedSettings(stored.modRevision(), settings, settings.selectors());
    }
}
