package dev.attune.services.instances.subscribe.routes;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.events.ConfigEvent;
import dev.attune.api.events.EndEvent;
import dev.attune.api.events.MergedConfigEvent;
import dev.attune.http.ApiHeader;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.SseStream;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.Names;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.FileRequests;
import dev.attune.services.instances.subscribe.SharedUpdate;
import dev.attune.services.instances.subscribe.SubscriptionMessage;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.subscribe.SubscriptionSink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Subscriptions as server-sent events: {@code config} with the complete state, {@code change} with what changed, {@code
 * end} when the server ends the subscription. The id of an event is its revision, so a client that reconnects with
 * {@code Last-Event-ID} receives what has changed since.
 */
public final class SseRoutes implements Routes {
    private static final int FILES_MAX = 256;
    private static final String ANONYMOUS = "anonymous";

    private final SubscriptionService subscriptions;
    private final Followers followers;

    /** The registry of subscribers that send an instance id. */
    @FunctionalInterface
    public interface Followers {
        /** Registers a new subscriber, whose connection comes from {@code peer}. */
        Follower follows(Principal caller, InstanceSpec spec, Set<String> files, String peer);
    }

    public SseRoutes(SubscriptionService subscriptions, Followers followers) {
        this.subscriptions = subscriptions;
        this.followers = followers;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(FileRequests.asInstance(Route.getAsync(
                        "/api/v1/envs/{env}/apps/{app}/subscribe", Permission.READ, "subscribe", this::subscribe))
                .query("files", "names of interest with commas between; all when absent")
                .query("merged", "true: every event has the merged keys of all files")
                .query("after", "as Last-Event-ID, for clients that cannot send it")
                .needs(Verb.READ)
                .streams(ConfigEvent.class)
                .streams(MergedConfigEvent.class)
                .streams(EndEvent.class)
                .headers(ApiHeader.LAST_EVENT_ID)
                .summary("Server-sent events: the complete configuration, then each change."));
    }

    private CompletableFuture<Reply> subscribe(Request request) {
        InstanceSpec spec = FileRequests.instance(request);
        Set<String> files;
        try {
            files = files(request);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
        }
        boolean merged = request.queryFlag("merged");
        // Merging needs all files, so such a stream always starts with the complete state.
        long after = merged ? 0 : after(request);
        Function<SubscriptionSink, SubscriptionService.Subscription> wanted = subscriptions.subscribe(
                request.principal(), new SubscriptionService.Criteria(spec, files, false, after));
        return Reply.events(stream -> {
                    Predicate<SubscriptionMessage> sender = merged
                            ? new MergedEventSender(stream, spec, !files.isEmpty())::send
                            : message -> send(stream, message);
                    follow(stream, sender, register(request, spec, files), wanted);
                })
                .now();
    }

    private Follower register(Request request, InstanceSpec spec, Set<String> files) {
        return spec.id().equals(ANONYMOUS)
                ? Follower.NOBODY
                : followers.follows(request.principal(), spec, files, request.address());
    }

    private static void follow(
            SseStream stream,
            Predicate<SubscriptionMessage> sender,
            Follower follower,
            Function<SubscriptionSink, SubscriptionService.Subscription> wanted) {
        follower.setListening(true);
        SubscriptionService.Subscription running = wanted.apply(message -> {
            boolean taken = sender.test(message);
            if (taken && message instanceof SharedUpdate shared) follower.offered(shared.update());
            return taken;
        });
        stream.onRoom(running::resume);
        stream.onClose(() -> {
            running.close();
            follower.left();
        });
        // A refusal before onRoom was set has notified nobody.
        running.resume();
    }

    /** Sends an update or the end as an event. Returns false if the stream has no room. */
    public static boolean send(SseStream stream, SubscriptionMessage message) {
        if (message instanceof SharedUpdate shared) {
            ConfigUpdate update = shared.update();
            String event = update.complete() ? "config" : "change";
            try {
                return stream.offer(
                        Long.toString(update.revision()), event, shared.text(each -> Json.write(toEvent(each))));
            } catch (AttuneException e) {
                return send(stream, new SubscriptionMessage.Ended(e.code(), String.valueOf(e.getMessage())));
            }
        }
        if (message instanceof SubscriptionMessage.Ended ended) {
            stream.offer("", "end", Json.write(new EndEvent(ended.code().name(), ended.message())));
            stream.close();
        }
        return true;
    }

    /** Returns the data of the event for an update. */
    public static ConfigEvent toEvent(SharedUpdate shared) {
        ConfigUpdate update = shared.update();
        var files = update.files().stream()
                .map(file -> toEntry(file, shared.isMasked(file)))
                .toList();
        return new ConfigEvent(update.revision(), update.complete(), files, List.copyOf(update.removed()));
    }

    private static ConfigEvent.Entry toEntry(FileContent file, boolean masked) {
        Map<String, String> keys = file.keys();
        Map<String, String> maskedKeys = null;
        if (masked && keys != null) {
            maskedKeys = new LinkedHashMap<>(keys);
            maskedKeys.values().removeIf(value -> !value.contains(MaskedSecrets.MASK));
            keys = new LinkedHashMap<>(keys);
            keys.keySet().removeAll(maskedKeys.keySet());
        }
        String text = TextFile.shown(file.text());
        boolean textMasked = masked && keys == null;
        return new ConfigEvent.Entry(
                file.file(),
                file.cluster(),
                file.release(),
                file.revision(),
                file.sha256(),
                textMasked ? null : text,
                textMasked ? text : null,
                keys,
                maskedKeys);
    }

    /** Returns the file names in the {@code files} query parameter. */
    public static Set<String> files(Request request) {
        Set<String> files = new TreeSet<>();
        for (String name : request.query("files").orElse("").split(",", FILES_MAX + 1)) {
            if (!name.isEmpty()) files.add(Names.requireFile("files", name));
        }
        if (files.size() > FILES_MAX)
            throw new IllegalArgumentException("files: more than " + FILES_MAX + " (leave out to get all)");
        return files;
    }

    private static long after(Request request) {
        Optional<String> last = request.header("Last-Event-ID");
        if (last.isEmpty() || last.get().isEmpty()) return request.queryLong("after", 0);
        try {
            long revision = Long.parseLong(last.get());
            if (revision >= 0) return revision;
        } catch (NumberFormatException e) {
            // Reported below, without echoing the input.
        }
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT, "Last-Event-ID: not a revision (expected: the id of an event)");
    }
}
