package dev.attune.services.notify;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.notify.ChannelRequest;
import dev.attune.api.notify.ChannelResponse;
import dev.attune.api.notify.DeliveryResponse;
import dev.attune.api.notify.SavedChannelResponse;
import dev.attune.config.record.Records;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.catalog.UnknownName;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.notify.channel.Channel;
import dev.attune.services.notify.channel.DestinationList;
import dev.attune.services.notify.delivery.DeliveryLog;
import dev.attune.services.notify.delivery.NotificationDelivery;
import dev.attune.services.notify.delivery.NotificationKeys;
import dev.attune.services.notify.delivery.NotificationSender;
import dev.attune.services.notify.event.Notification;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Configures notifications. Cluster administrators list the permitted destinations, and an environment's administrators manage its channels. No
 * method returns a stored URL or key. Thread-safe; blocks.
 */
public final class NotificationService {
    private static final int CONCURRENT_TESTS_MAX = 32;

    private final Semaphore tests = new Semaphore(CONCURRENT_TESTS_MAX);
    private final KeyspaceClient keys;
    private final Transactions transactions;
    private final Secrets secrets;
    private final NotificationSender sender;
    private final DeliveryLog log;
    private final Audit audit;

    public NotificationService(KeyspaceClient keys, Secrets secrets, NotificationSender sender, Clock clock) {
        this.keys = keys;
        this.transactions = new Transactions(keys);
        this.secrets = secrets;
        this.sender = sender;
        this.log = new DeliveryLog(keys, clock);
        this.audit = new Audit(clock);
    }

    /** Returns the permitted destinations. */
    public List<String> listDestinations(Principal caller) {
        caller.require(Permission.ADMIN);
        return readDestinations().origins();
    }

    /** Adds permitted destinations, and returns all of them. */
    public List<String> allow(Principal caller, List<String> origins) {
        caller.require(Permission.ADMIN);
        List<String> added = DestinationList.parse(origins).origins();
        return updateDestinations(
                caller,
                "notify.allow",
                added,
                stored -> Stream.concat(stored.stream(), added.stream()).toList());
    }

    /** Removes a permitted destination, and returns the remaining ones. Fails with {@code NOT_FOUND} if it is not listed. */
    public List<String> disallow(Principal caller, String origin) {
        caller.require(Permission.ADMIN);
        List<String> removed = DestinationList.parse(List.of(origin)).origins();
        return updateDestinations(caller, "notify.disallow", removed, stored -> {
            if (!stored.containsAll(removed))
                throw new AttuneException(
                        ErrorCode.NOT_FOUND, removed.get(0) + " is not in the list of permitted destinations.");
            return stored.stream().filter(each -> !removed.contains(each)).toList();
        });
    }

    private List<String> updateDestinations(
            Principal caller, String action, List<String> changed, UnaryOperator<List<String>> edit) {
        return transactions.run(view -> {
            Optional<KeyValue> stored = view.get(NotificationKeys.DESTINATIONS);
            DestinationList next = DestinationList.parse(
                    edit.apply(DestinationList.decode(stored.orElse(null)).origins()));
            view.commit(
                    List.of(Compare.modRevisionIs(
                            NotificationKeys.DESTINATIONS,
                            stored.map(KeyValue::modRevision).orElse(0L))),
                    List.of(
                            Operation.Put.of(NotificationKeys.DESTINATIONS, Records.write(next)),
                            NotificationKeys.startCollecting(),
                            audit.record(caller.name(), action, String.join(", ", changed), "")));
            return next.origins();
        });
    }

    /** Returns the channels of an environment. */
    public List<ChannelResponse> listChannels(Principal caller, String environment) {
        requireAdministrator(caller, environment);
        List<KeyValue> stored = keys.range(NotificationKeys.channels(environment), ReadLevel.LINEARIZABLE);
        DestinationList permitted = readDestinations();
        return stored.stream()
                .map(each -> describe(decode(each.value()), permitted))
                .toList();
    }

    /** Creates or updates a channel. Fails with {@code FAILED_PRECONDITION} if its destination is not permitted. */
    public SavedChannelResponse saveChannel(Principal caller, String environment, String name, ChannelRequest request) {
        return saveChannel(caller, environment, name, request, "");
    }

    /** Creates or updates a channel. By default, a new channel links to the console at {@code origin}. */
    public SavedChannelResponse saveChannel(
            Principal caller, String environment, String name, ChannelRequest request, String origin) {
        requireAdministrator(caller, environment);
        return transactions.run(view -> save(view, caller, environment, name, request, origin));
    }

    private SavedChannelResponse save(
            StoreView view, Principal caller, String environment, String name, ChannelRequest request, String origin) {
        Bytes key = NotificationKeys.channel(environment, name);
        EditedValue<Channel> stored = EditedValue.read(view, key, NotificationService::decode);
        DestinationList permitted = readDestinations();
        List<KeyValue> all = view.range(NotificationKeys.channels(environment));
        if (stored.find().isEmpty() && all.size() >= Channel.PER_ENVIRONMENT_MAX)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    environment + " has " + all.size() + " channels, which is the limit. Remove one first.");
        ChannelUpdate update = ChannelUpdate.apply(environment, name, request, stored.find(), secrets, origin);
        Channel channel = update.channel();
        if (!permitted.permits(channel.destination()))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    channel.destination()
                            + " is not a permitted destination. An administrator of the cluster can run: attune notify allow "
                            + channel.destination());
        stored.commit(
                Operation.Put.of(key, Records.write(channel)),
                audit.record(
                        caller.name(),
                        "notify.set",
                        environment + "/" + name,
                        ChannelDiff.describe(stored.find().orElse(null), channel, secrets)));
        // A channel for a whole environment often precedes it.
        for (String application : channel.applications().isEmpty() ? List.of("") : channel.applications())
            UnknownName.find(keys, caller.rights(), environment, application)
                    .filter(unknown -> !application.isEmpty() || unknown.meant().isPresent())
                    .ifPresent(unknown -> unknown.warn("A name in channel " + name));
        return new SavedChannelResponse(describe(channel, permitted), update.generatedKey());
    }

    /** Removes a channel and its pending deliveries. */
    public void removeChannel(Principal caller, String environment, String name) {
        requireAdministrator(caller, environment);
        Bytes key = NotificationKeys.channel(environment, name);
        transactions.run(view -> {
            EditedValue<Channel> stored = EditedValue.read(view, key, NotificationService::decode);
            if (stored.find().isEmpty()) throw refuseUnknown(environment, name);
            return stored.commit(
                    Operation.Delete.of(key),
                    new Operation.Delete(NotificationKeys.queue(environment, name), false),
                    audit.record(
                            caller.name(),
                            "notify.remove",
                            environment + "/" + name,
                            ChannelDiff.describe(stored.find().get(), null, secrets)));
        });
    }

    /** Sends one test message from this node, without a retry, and returns the result. Fails with {@code OVERLOADED} during too many tests. */
    public DeliveryResponse sendTest(Principal caller, String environment, String name) {
        requireAdministrator(caller, environment);
        String target = environment + "/" + name;
        Notification test = Notification.of(
                "test-" + UUID.randomUUID(),
                Notification.TEST,
                environment,
                Instant.ofEpochMilli(audit.millis()),
                caller.name() + " is testing the channel " + target);
        if (!tests.tryAcquire())
            throw new AttuneException(
                    ErrorCode.OVERLOADED,
                    "This node is busy with test messages (limit: " + CONCURRENT_TESTS_MAX + " at a time).");
        try {
            NotificationDelivery result = sender.sendOnce(readChannel(environment, name), test, readDestinations());
            log.add(result, audit.record(caller.name(), "notify.test", target, ""));
            return describe(result);
        } finally {
            tests.release();
        }
    }

    /** Returns the delivery log of an environment, after its first pending deliveries. */
    public List<DeliveryResponse> listDeliveries(Principal caller, String environment) {
        requireAdministrator(caller, environment);
        return log.list(environment, NotificationService::describe);
    }

    private static void requireAdministrator(Principal caller, String environment) {
        caller.require(List.of(Verb.ADMIN), environment, "", "");
    }

    private DestinationList readDestinations() {
        Optional<KeyValue> stored = keys.one(NotificationKeys.DESTINATIONS, ReadLevel.LINEARIZABLE);
        return DestinationList.decode(stored.orElse(null));
    }

    private Channel readChannel(String environment, String name) {
        return keys.one(NotificationKeys.channel(environment, name), ReadLevel.LINEARIZABLE)
                .map(each -> decode(each.value()))
                .orElseThrow(() -> refuseUnknown(environment, name));
    }

    private static AttuneException refuseUnknown(String environment, String name) {
        return new AttuneException(ErrorCode.NOT_FOUND, environment + " has no notification channel " + name + ".");
    }

    private static Channel decode(Bytes stored) {
        return Records.read(stored, Channel.class);
    }

    private static ChannelResponse describe(Channel channel, DestinationList permitted) {
        return new ChannelResponse(
                channel.name(),
                channel.type(),
                channel.destination(),
                permitted.permits(channel.destination()),
                !channel.encryptedKey().isEmpty(),
                channel.events(),
                channel.applications(),
                EditedValue.tagOf(channel));
    }

    private static DeliveryResponse describe(NotificationDelivery delivery) {
        Notification notification = delivery.notification();
        return new DeliveryResponse(
                notification.id(),
                notification.time(),
                delivery.channel(),
                delivery.destination(),
                notification.type(),
                notification.summary(),
                delivery.state().name().toLowerCase(Locale.ROOT),
                delivery.attempts(),
                delivery.error(),
                delivery.nextAttemptMillis() == 0
                        ? null
                        : Instant.ofEpochMilli(delivery.nextAttemptMillis()).toString());
    }
}
