package dev.attune.services.notify.delivery;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.notify.channel.DestinationList;
import dev.attune.services.notify.channel.Receiver;
import dev.attune.services.notify.event.Notification.ReleasedFile;
import java.util.List;

/** The request to the URL that one rollout names. Its body is older than {@link Notification} and stays as it was released. */
public record RolloutWebhook(String url, Body body) {
    /** The JSON that the receiver gets. */
    public record Body(
            String environment,
            long rollout,
            String outcome,
            String reason,
            String author,
            int targets,
            List<ReleasedFile> files) {}

    /** Fails with {@code INVALID_ARGUMENT} unless the text is empty or a URL without credentials. Rollouts store the URL in plaintext. */
    public static void checkUrl(String url) {
        if (!url.isEmpty() && Receiver.parseUrl("webhook", url).getRawUserInfo() != null)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "webhook: has credentials (expected: http(s)://host/path)");
    }

    /** Fails with {@code FAILED_PRECONDITION} if the URL is not a listed destination. */
    public static void requirePermitted(KeyspaceClient store, String url) {
        if (url.isEmpty()) return;
        String origin = DestinationList.originOf(Receiver.parseUrl("webhook", url));
        if (!DestinationList.decode(store.one(NotificationKeys.DESTINATIONS, ReadLevel.LINEARIZABLE)
                        .orElse(null))
                .permits(origin))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "webhook: the destination is not permitted; an administrator can run: attune notify allow "
                            + origin);
    }

    static RolloutWebhook of(RolloutRecord ended) {
        List<ReleasedFile> files = ended.plan().files().stream()
                .map(move -> new ReleasedFile(move.file().toString(), move.before(), move.after()))
                .toList();
        return new RolloutWebhook(
                ended.plan().webhook(),
                new Body(
                        ended.environment(),
                        ended.number(),
                        ended.phase().name(),
                        ended.reason(),
                        ended.plan().author(),
                        ended.targets(),
                        files));
    }
}
