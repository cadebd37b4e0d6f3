package dev.attune.facades.apollo;

import dev.attune.facades.FollowedFiles;
import dev.attune.http.LiveStreams;
import dev.attune.http.memory.HeapSizes;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.write.settings.FileNameListener;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * One long poll of an Apollo client. It completes when a namespace has changed after the revision that the client
 * knows, or on timeout. A waiting poll needs no thread. Thread-safe.
 */
final class NotificationPoll {
    /** A short delay, so that one response names all namespaces of a release, or of a client's first poll. */
    private static final long GATHER_MILLIS = 20;
    // In addition to the subscription, which a file that the caller may not read does not have.
    private static final long NAMESPACE_BYTES = 768;

    private final Namespaces namespaces;
    private final Vertx vertx;
    private final ApolloCaller client;
    private final int asked;
    private final PublicFileListener listener;
    private final CompletableFuture<Map<String, Long>> answer = new CompletableFuture<>();
    // Guarded by this.
    private final Map<String, Long> changed = new TreeMap<>();

    private NotificationPoll(
            Namespaces namespaces, Vertx vertx, ApolloCaller client, int asked, PublicFileListener listener) {
        this.listener = listener;
        this.asked = asked;
        this.namespaces = namespaces;
        this.vertx = vertx;
        this.client = client;
    }

    /** Receives each file of another application that a poll waits for. Called on any thread; must not block. */
    @FunctionalInterface
    interface PublicFileListener {
        void onWait(Coordinate file, CompletableFuture<?> poll);
    }

    /** The dependencies that all polls share. */
    record Dependencies(Namespaces namespaces, Vertx vertx, LiveStreams streams, Duration hold) {}

    /**
     * Completes with the changed namespaces and the revision of each change, or with an empty map on timeout.
     *
     * @param known the last revision that the client was notified of, by namespace; -1 for none
     */
    static CompletableFuture<Map<String, Long>> start(
            Dependencies given, ApolloCaller client, Map<String, Long> known, PublicFileListener listener) {
        Reservation held = given.streams()
                .memory()
                .subscriptions()
                .reserve(known.size() * NAMESPACE_BYTES + HeapSizes.estimate(known.keySet()));
        NotificationPoll poll = new NotificationPoll(given.namespaces(), given.vertx(), client, known.size(), listener);
        long timer =
                given.vertx().setTimer(Math.max(1, given.hold().toMillis()), late -> poll.answer.complete(Map.of()));
        // The poll ends when the caller loses its permissions or the node stops. The client then polls again.
        Runnable forget = given.streams().add(client.caller(), () -> poll.answer.complete(Map.of()));
        poll.answer.whenComplete((done, failure) -> {
            given.vertx().cancelTimer(timer);
            forget.run();
            held.close();
        });
        known.forEach(poll::follow);
        return poll.answer;
    }

    private void follow(String namespace, long known) {
        CandidateListener candidates = new CandidateListener(namespace);
        keepOpen(namespaces.watchCandidates(client, namespace, candidates));
        namespaces
                .findSources(client, namespace, ReadLevel.STALE)
                .thenCompose(sources -> {
                    if (known > 0 && sources.settingsRevision() > known) changed(namespace, sources.settingsRevision());
                    List<Coordinate> followed = new ArrayList<>(sources.files());
                    String application = client.instance().application();
                    for (Coordinate each : followed)
                        if (!each.application().equals(application)) listener.onWait(each, answer);
                    // The application's own file may be created, or may have been deleted since the last poll.
                    if (followed.stream().noneMatch(each -> each.application().equals(application)))
                        followed.add(new Coordinate(
                                client.instance().environment(),
                                application,
                                Coordinate.DEFAULT_CLUSTER,
                                Namespaces.fileOf(namespace)));
                    candidates.followedNames.complete(followed.stream()
                            .filter(each -> each.application().equals(application))
                            .map(Coordinate::file)
                            .toList());
                    return CompletableFuture.allOf(followed.stream()
                            .map(each -> namespaces
                                    .matchOverlays(client, each)
                                    .thenAccept(matched -> follow(matched, namespace, each, Math.max(0, known))))
                            .toArray(CompletableFuture<?>[]::new));
                })
                .whenComplete((done, failure) -> {
                    if (failure != null) answer.completeExceptionally(failure);
                });
    }

    /** Reports a file that becomes public or private, and an own file whose name or overlay differs in letter case. */
    private final class CandidateListener implements FileNameListener {
        private final String namespace;
        private final CompletableFuture<List<String>> followedNames = new CompletableFuture<>();

        CandidateListener(String namespace) {
            this.namespace = namespace;
        }

        @Override
        public void changed(Coordinate file, boolean settings, long revision) {
            if (!file.file().equalsIgnoreCase(Namespaces.fileOf(namespace))) return;
            if (settings) NotificationPoll.this.changed(namespace, revision);
            else if (file.application().equals(client.instance().application()))
                followedNames.thenAccept(names -> {
                    if (!names.contains(file.file())
                            || !client.withSpellingOf(List.of(file.cluster())).equals(client))
                        NotificationPoll.this.changed(namespace, revision);
                });
        }

        /** The client polls again, which reads the state. */
        @Override
        public void missed() {
            respond();
        }
    }

    private void follow(ApolloCaller matched, String namespace, Coordinate file, long known) {
        SubscriptionService.Subscription following;
        try {
            following = namespaces.follow(matched, file, known, new FollowedFiles.Listener() {
                @Override
                public void onUpdate(ConfigUpdate update) {
                    if (!update.files().isEmpty() || !update.removed().isEmpty()) changed(namespace, update.revision());
                }

                @Override
                public void ended(AttuneException why) {
                    // The client knows a revision that a restored cluster has not reached, so start from the current
                    // state.
                    if (why.code() == ErrorCode.FUTURE_REVISION) follow(matched, namespace, file, 0);
                    else answer.completeExceptionally(why);
                }
            });
        } catch (AttuneException e) {
            // What the caller may not see looks as if it did not exist, and never changes.
            if (e.code() == ErrorCode.NOT_FOUND) return;
            throw e;
        }
        keepOpen(following::close);
    }

    /** Runs the action when the poll ends. */
    private void keepOpen(Runnable close) {
        answer.whenComplete((done, failure) -> close.run());
    }

    private void changed(String namespace, long revision) {
        boolean first;
        boolean last;
        synchronized (this) {
            first = changed.isEmpty();
            changed.merge(namespace, revision, Math::max);
            last = changed.size() == asked;
        }
        if (last) respond();
        else if (first) vertx.setTimer(GATHER_MILLIS, gathered -> respond());
    }

    private void respond() {
        Map<String, Long> all;
        synchronized (this) {
            all = Map.copyOf(changed);
        }
        answer.complete(all);
    }
}
