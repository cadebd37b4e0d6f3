package dev.attune.server.node;

import com.sun.management.ThreadMXBean;
import dev.attune.consensus.LogStatus;
import dev.attune.http.LiveStreams;
import dev.attune.http.RouteTable;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.metrics.Histogram;
import dev.attune.http.metrics.MetricsText;
import dev.attune.http.metrics.RequestMetrics;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.server.api.HealthRoutes;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.state.SpaceRule;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.delivery.rollouts.execution.RolloutMetrics;
import dev.attune.services.instances.Instances;
import dev.attune.services.notify.delivery.NotificationMetrics;
import dev.attune.store.Store;
import dev.attune.transport.PeerTransport;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Collects a node's metrics. It reads the disk, so it must not run on an event loop. */
record NodeMetrics(
        NodeCore core,
        DataDirectory data,
        LiveStreams streams,
        RolloutMetrics rollouts,
        RequestMetrics requests,
        Histogram syncs,
        Instances instances,
        DescriptorLimit connections,
        NotificationMetrics notifications,
        List<Consumer<MetricsText>> others) {
    /** Tokens with at most this lifetime are meant to expire: those of logins, and the first administrator token. */
    private static final long SHORT_LIVED_MILLIS = Duration.ofDays(1).toMillis();

    /** Mounts the health checks and the metrics endpoint. */
    void mount(RouteTable table) {
        Executor readers = core.threads().readers();
        new HealthRoutes(
                        core::notReady,
                        core.replica()::describeStaleness,
                        () -> CompletableFuture.supplyAsync(this::text, readers))
                .mount(table);
    }

    String text() {
        MetricsText out = new MetricsText();
        out.family("attune_build_info", "gauge", "The release of this node")
                .sample(MetricsText.label("version", AttuneNode.VERSION), 1);
        log(out);
        work(out);
        room(out);
        memory(out);
        upkeep(out);
        rollouts(out);
        notifications.write(out);
        keyStatuses(out);

        others.forEach(each -> each.accept(out));
        return out.toString();
    }

    private void log(MetricsText out) {
        LogStatus log = core.status();
        out.gauge("attune_ready", "1 while this node serves", core.notReady().isEmpty() ? 1 : 0);
        out.gauge(
                "attune_replica_data_age_seconds",
                "Age of a read replica's data; 0 on other nodes",
                core.replica().dataAgeMillis() / 1_000);
        out.gauge("attune_store_revision", "Newest revision of this node", core.revision());
        out.gauge("attune_store_keys", "Keys with retained history", core.host().inspect(Store::keyCount));
        out.gauge("attune_log_applied_index", "Highest applied log index", log.appliedIndex());
        out.gauge("attune_log_committed_index", "Highest committed log index known", log.committedIndex());
        out.gauge("attune_log_first_index", "Lowest log index kept", log.firstIndex());
        out.gauge("attune_log_term", "Present term", log.term());
        out.gauge("attune_log_leader", "1 while this node leads", log.isLeader() ? 1 : 0);
        out.gauge(
                "attune_log_has_leader",
                "1 while a leader is known",
                log.leader().isPresent() ? 1 : 0);
        syncs.writeTo(out.family("attune_log_sync_seconds", "histogram", "Time of a sync of the log"), "");
    }

    private void work(MetricsText out) {
        requests.writeTo(out);
        core.writeTimes().writeTo(out.family("attune_write_seconds", "histogram", "Time until a write is applied"), "");
        out.gauge("attune_writes_in_flight", "Writes in progress at this node", core.writesInFlight());
        out.counter("attune_writes_refused_total", "Writes refused by admission control", core.writesRefused());
        out.gauge("attune_watchers", "Open watches", core.watcherCount());
        out.gauge("attune_watchers_behind", "Watches that lack changes", core.watchersBehind());
        out.gauge("attune_streams", "Open event streams and sessions", streams.count());
    }

    private void memory(MetricsText out) {
        out.gauge("attune_connections", "Open client connections on all ports", connections.open());
        out.gauge("attune_connections_max", "Connections for which there are file descriptors", connections.max());
        out.counter(
                "attune_connections_refused_total",
                "Connections closed for lack of file descriptors",
                connections.refused());
        List<MemoryPool> pools = streams.memory().pools();
        var used = out.family("attune_memory_used_bytes", "gauge", "Memory in use in a pool");
        for (MemoryPool each : pools) used.sample(MetricsText.label("share", each.name()), each.used());
        var limit = out.family("attune_memory_limit_bytes", "gauge", "Size of a memory pool");
        for (MemoryPool each : pools) limit.sample(MetricsText.label("share", each.name()), each.limit());
        var refused =
                out.family("attune_memory_refused_total", "counter", "Refusals and evictions because a pool was full");
        for (MemoryPool each : pools) refused.sample(MetricsText.label("share", each.name()), each.refused());
        out.gauge(
                "attune_bulk_requests_waiting",
                "Heavy requests that wait for a permit",
                core.host().memory().countWaitingRequests());
        PeerTransport.QueueUsage queues = core.measurePeerQueues();
        out.gauge("attune_peer_queue_bytes", "Messages that wait to be sent to other members", queues.bytes());
        out.counter(
                "attune_peer_queue_refused_total",
                "Messages to other members that did not fit in their queue",
                queues.refused());
    }

    private void room(MetricsText out) {
        File log = data.log().toFile();
        out.counter(
                "attune_log_applied_bytes_total",
                "Size of the applied commands",
                core.host().appliedBytes());
        out.gauge("attune_log_bytes", "Size of the log and its snapshots", bytes(log));
        out.gauge("attune_disk_free_bytes", "Free space where the data lies", log.getUsableSpace());
        out.gauge("attune_disk_bytes", "Size of that disk", log.getTotalSpace());
        out.gauge("attune_disk_full", "1 while writes are refused for lack of disk space", core.isDiskFull() ? 1 : 0);
        Runtime jvm = Runtime.getRuntime();
        out.gauge("attune_heap_used_bytes", "Used heap", jvm.totalMemory() - jvm.freeMemory());
        out.gauge("attune_heap_max_bytes", "Largest heap", jvm.maxMemory());
        out.family("attune_heap_allocated_bytes_total", "counter", "Heap that was allocated")
                .sample(
                        "",
                        ManagementFactory.getPlatformMXBean(ThreadMXBean.class).getTotalThreadAllocatedBytes());
        out.gauge(
                "attune_heap_index_bytes",
                "Heap that the index of keys takes, about",
                core.host().indexBytes());
        out.gauge("attune_heap_index_max_bytes", "From there on new keys are refused", SpaceRule.indexBytesMax());
    }

    /** Returns the size of a file tree. Files that are deleted meanwhile count as 0. */
    private static long bytes(File file) {
        File[] within = file.listFiles();
        return within == null
                ? file.length()
                : Arrays.stream(within).mapToLong(NodeMetrics::bytes).sum();
    }

    private void upkeep(MetricsText out) {
        MemberHealth.Upkeep upkeep = core.upkeep();
        var certificate = out.family(
                "attune_certificate_expiry_timestamp_seconds", "gauge", "When the first certificate in use ends");
        if (upkeep.certificateEndsMillis() > 0) certificate.sample("", upkeep.certificateEndsMillis() / 1_000);
        var token = out.family("attune_token_expiry_timestamp_seconds", "gauge", "When the next lasting token ends");
        nextTokenEnd(upkeep.clockMillis()).ifPresent(millis -> token.sample("", millis / 1_000));
        MemberHealth.Backups backups = upkeep.backups();
        out.gauge("attune_backup_interval_seconds", "Time between backups; 0 for none", backups.everyMillis() / 1_000);
        out.gauge("attune_backup_timestamp_seconds", "When the newest was saved", backups.newestMillis() / 1_000);
    }

    private OptionalLong nextTokenEnd(long nowMillis) {
        // One at a time, because a token can have many grants.
        return read(Operation.Range.of(KeyRange.prefix(TokenRecord.folder())).withView(Operation.View.KEYS_ONLY))
                .flatMap(each -> read(Operation.Range.of(KeyRange.key(each.key()))))
                .map(each -> TokenRecord.of(each.key(), each.value()))
                .filter(each ->
                        each.expiresMillis() - each.createdMillis() > SHORT_LIVED_MILLIS && !each.isExpired(nowMillis))
                .mapToLong(TokenRecord::expiresMillis)
                .min();
    }

    private Stream<KeyValue> read(Operation.Range range) {
        return ((OperationResult.Range) KeyspaceClient.present(core.host().read(range))).keyValues().stream();
    }

    private void keyStatuses(MetricsText out) {
        var family = out.family(
                "attune_instances_by_key_effect", "gauge", "Instances on this node with a changed key of this effect");
        instances
                .countByEffect()
                .forEach((effect, count) -> family.sample(MetricsText.label("effect", effect.label()), count));
    }

    private void rollouts(MetricsText out) {
        out.gauge("attune_rollouts_running", "Rollouts that have not ended", rollouts.running());
        out.counter("attune_rollout_answers_total", "Answers of instances to rollouts", rollouts.answers());
        out.counter(
                "attune_rollout_answers_refused_total",
                "Answers of instances that came too late",
                rollouts.refusedAnswers());
        var moves = out.family(
                "attune_rollout_moves_total",
                "counter",
                "Steps of rollouts taken by this node, by the phase they led to");
        rollouts.moves((phase, count) -> moves.sample(MetricsText.label("phase", phase), count));
    }
}
