package dev.attune.services.notify.delivery;

import dev.attune.api.health.Finding;
import dev.attune.config.record.Records;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.notify.channel.Channel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the channels whose messages do not arrive. Thread-safe; blocks. */
public final class FailingChannels implements ProblemSource {
    private static final int ATTEMPTS_MIN = 3;

    private final KeyspaceClient store;

    public FailingChannels(KeyspaceClient store) {
        this.store = store;
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        List<OpenProblem> found = new ArrayList<>();
        store.each(NotificationKeys.CHANNELS, Integer.MAX_VALUE, ReadLevel.STALE, stored -> {
            Channel channel = Records.read(stored.value(), Channel.class);
            findRetried(channel)
                    .or(() -> findLastFinished(channel, stored.modRevision()))
                    .filter(delivery -> !delivery.error().isEmpty())
                    .ifPresent(delivery -> found.add(describe(channel, delivery.error())));
        });
        return found;
    }

    private Optional<NotificationDelivery> findRetried(Channel channel) {
        Operation.Range head = Operation.Range.of(NotificationKeys.queue(channel.environment(), channel.name()))
                .withLimit(1);
        return store.found(head, ReadLevel.STALE).keyValues().stream()
                .map(NotificationDelivery::decode)
                .filter(each -> each.attempts() >= ATTEMPTS_MIN)
                .findFirst();
    }

    /** Ignores the deliveries before the channel's last change, which may have repaired it. */
    private Optional<NotificationDelivery> findLastFinished(Channel channel, long changedRevision) {
        Operation.Range log =
                Operation.Range.of(NotificationKeys.log(channel.environment())).withView(Operation.View.KEYS_ONLY);
        return store.found(log, ReadLevel.STALE).keyValues().stream()
                .filter(each -> each.modRevision() > changedRevision
                        && each.key().toUtf8().endsWith("-" + channel.name()))
                .sorted(Comparator.comparingLong(KeyValue::modRevision).reversed())
                .flatMap(each -> store.one(each.key(), ReadLevel.STALE).stream())
                .map(NotificationDelivery::decode)
                .filter(each -> each.channel().equals(channel.name()))
                .findFirst();
    }

    private static OpenProblem describe(Channel channel, String error) {
        String address = channel.environment() + "/" + channel.name();
        return new OpenProblem(
                new ProblemScope(channel.environment(), List.of(), true),
                Finding.problem(
                        "channel-failing",
                        address,
                        "The notification channel " + address + " does not deliver: " + error,
                        "Repair the receiver or the channel's URL, then run: attune notify test " + address));
    }
}
