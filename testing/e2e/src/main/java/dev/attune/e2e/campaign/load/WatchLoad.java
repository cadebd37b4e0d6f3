package dev.attune.e2e.campaign.load;

import dev.attune.client.AttuneClient;
import dev.attune.client.kv.Watch;
import dev.attune.client.kv.WatchOptions;
import dev.attune.e2e.workload.RecordedWatch;
import dev.attune.e2e.workload.WorkloadKeys;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.simulator.history.WatcherHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Watches that are closed after a while and opened again anywhere in the history, also before what is kept and at the next revision. */
final class WatchLoad {
    private static final int OPEN = 16;
    private static final long LIFE_MILLIS_MAX = 8_000;
    private static final int BEFORE_MAX = 4_000;

    private final List<AttuneClient> connections;
    private final Supplier<WorkloadKeys> keys;
    private final LongSupplier head;
    private final Random random;
    private final List<WatcherHistory> histories = new ArrayList<>();
    private final List<Opened> open = new ArrayList<>();
    private int opened;

    /** @param head a revision that was reached lately */
    WatchLoad(List<AttuneClient> connections, Supplier<WorkloadKeys> keys, LongSupplier head, Random random) {
        this.connections = connections;
        this.keys = keys;
        this.head = head;
        this.random = random;
    }

    private record Opened(RecordedWatch record, Watch watch, long untilNanos) {}

    /** Closes those whose time is over and opens others; called again and again. */
    void turn() {
        long now = System.nanoTime();
        open.removeIf(each -> {
            if (each.untilNanos() > now) return false;
            close(each);
            return true;
        });
        while (open.size() < OPEN) open(now + TimeUnit.MILLISECONDS.toNanos(random.nextLong(LIFE_MILLIS_MAX)));
    }

    private void open(long untilNanos) {
        WorkloadKeys among = keys.get();
        // One of sixteen sees every key; the others a group, so that recording them stays cheap.
        List<String> group = among.groups().get(random.nextInt(among.groups().size()));
        String first = group.get(0);
        String prefix = random.nextInt(OPEN) == 0 ? among.prefix() : first.substring(0, first.length() - 1);
        long from = Math.max(1, head.getAsLong() + 1 - random.nextInt(BEFORE_MAX));
        RecordedWatch record = new RecordedWatch(++opened, prefix, from);
        AttuneClient connection = connections.get(opened % connections.size());
        Watch watch = connection
                .kv()
                .watch(KeyRange.prefix(Bytes.utf8(prefix)), from, WatchOptions.ALL.withPrevious(), record);
        open.add(new Opened(record, watch, untilNanos));
    }

    private void close(Opened one) {
        one.watch().close();
        one.record().closed();
        histories.add(one.record().history());
    }

    /** Waits until those that are open have seen everything up to {@code last}, two minutes at the most, and gives all there were. */
    List<WatcherHistory> finish(long last) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        for (Opened each : open) {
            while (each.record().covered() < last && System.nanoTime() < until) Thread.sleep(20);
            // Not as closed by its owner: it must have seen everything.
            histories.add(each.record().history());
            each.watch().close();
        }
        open.clear();
        return List.copyOf(histories);
    }
}
