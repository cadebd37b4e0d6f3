package dev.attune.signals.series;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Remembers on which instances a limit has cost series or samples, so that their absence is not read as a result. Not thread-safe. */
final class DroppedSeries {
    private static final int INSTANCES_MAX = 200;
    private static final int NAMES_SHOWN = 3;
    private static final int ENTRY_BYTES = 64;

    /** Who misses a series. */
    enum Reader {
        TOTALS,
        POLICIES_AND_GUARDS,
        QUERIES
    }

    private record Key(String metric, Reader reader) {}

    private static final class Loss {
        final Map<String, Long> stepByInstance = new LinkedHashMap<>();
        /** Stands for every instance once there are too many to list. */
        long stepOfAll = Long.MIN_VALUE;

        long lastStep = Long.MIN_VALUE;
        SampleOutcome cause = SampleOutcome.MEMORY_BUDGET;

        boolean affects(String instance, long firstStep) {
            return Math.max(stepOfAll, stepByInstance.getOrDefault(instance, Long.MIN_VALUE)) >= firstStep;
        }
    }

    private final String application;
    private final Map<Key, Loss> losses = new LinkedHashMap<>();
    private long bytes;

    DroppedSeries(String application) {
        this.application = application;
    }

    void record(SeriesId id, Reader reader, SampleOutcome cause, long step) {
        Loss loss = losses.computeIfAbsent(new Key(id.metric(), reader), none -> new Loss());
        loss.lastStep = step;
        loss.cause = cause;
        if (loss.stepByInstance.replace(id.instance(), step) != null) return;
        if (loss.stepByInstance.size() < INSTANCES_MAX) {
            loss.stepByInstance.put(id.instance().intern(), step);
            bytes += ENTRY_BYTES;
        } else {
            loss.stepOfAll = step;
        }
    }

    /** Describes a loss of the metric, or of the histogram that it belongs to, since a step. No instances stands for all. */
    Optional<String> find(String metric, List<Reader> readers, Collection<String> instances, long firstStep) {
        for (Reader reader : readers) {
            for (String name : List.of(metric, DistributionSeries.nameHistogram(metric))) {
                Loss loss = losses.get(new Key(name, reader));
                if (loss == null || loss.lastStep < firstStep) continue;
                if (instances.isEmpty() || instances.stream().anyMatch(each -> loss.affects(each, firstStep)))
                    return Optional.of(describe(metric, loss.cause));
            }
        }
        return Optional.empty();
    }

    private String describe(String metric, SampleOutcome cause) {
        return cause == SampleOutcome.MEMORY_BUDGET
                ? "series of " + metric + " were dropped for " + application
                        + ", because the leader's memory for metrics is full; raise ATTUNE_HEAP or send fewer series"
                : "series of " + metric + " were dropped for " + application
                        + ", because it sends too many; send fewer series";
    }

    /** Returns some of the metrics that lost series since a step, the most important first. */
    List<String> listMetrics(long firstStep) {
        return losses.entrySet().stream()
                .filter(each -> each.getValue().lastStep >= firstStep)
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(Key::reader).thenComparing(Key::metric))
                .map(Key::metric)
                .distinct()
                .limit(NAMES_SHOWN)
                .toList();
    }

    boolean isEmpty() {
        return losses.isEmpty();
    }

    void expire(long step) {
        long oldest = step - Steps.SKETCH_STEPS;
        losses.values().removeIf(each -> each.lastStep < oldest);
        bytes = 0;
        for (Loss each : losses.values()) {
            each.stepByInstance.values().removeIf(last -> last < oldest);
            bytes += ENTRY_BYTES * (3L + each.stepByInstance.size());
        }
    }

    long bytes() {
        return bytes;
    }
}
