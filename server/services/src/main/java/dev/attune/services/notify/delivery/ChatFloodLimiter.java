package dev.attune.services.notify.delivery;

import dev.attune.services.notify.channel.Channel;
import dev.attune.services.notify.channel.ChannelType;
import dev.attune.services.notify.event.EventType;
import dev.attune.services.notify.event.Notification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Limits the applications about which a chat channel gets the same alarm, as after a harmful write of a shared file. An event that is
 * collected again gets the same result. A new leader starts to count again. Not thread-safe.
 */
final class ChatFloodLimiter {
    static final int APPLICATIONS_MAX = 5;
    static final Duration WINDOW = Duration.ofMinutes(10);

    private static final int ALARMS_MAX = 1_000;
    private static final Set<String> TYPES =
            Set.of(EventType.HARM.word(), EventType.INSTANCES_DIED.word(), EventType.PROBLEM.word());
    private static final String NOTICE =
            "This channel gets no such message about further applications. To list those with a problem, run: attune cluster doctor. ";

    // The oldest is first.
    private final Map<Alarm, Announced> announced = new LinkedHashMap<>();

    /** The labels name the write and the state, the release, or the kind of problem. */
    private record Alarm(String environment, String channel, String type, Map<String, String> labels) {}

    private record Announced(Instant since, List<String> applications) {}

    /** Returns the notification as the channel gets it; empty if it gets none. */
    Optional<Notification> admit(Channel channel, Notification notification) {
        if (!TYPES.contains(notification.type())
                || notification.applications().size() != 1
                || !ChannelType.parse(channel.type()).isChat()) return Optional.of(notification);
        Instant now = Instant.parse(notification.time());
        var oldest = announced.values().iterator();
        while (oldest.hasNext() && (oldest.next().since.plus(WINDOW).isBefore(now) || announced.size() > ALARMS_MAX))
            oldest.remove();

        Alarm alarm = new Alarm(channel.environment(), channel.name(), notification.type(), notification.labels());
        List<String> named =
                announced.computeIfAbsent(alarm, first -> new Announced(now, new ArrayList<>())).applications;
        String application = notification.applications().get(0);
        if (named.size() < APPLICATIONS_MAX && !named.contains(application)) named.add(application);
        int position = named.indexOf(application);
        if (position < 0) return Optional.empty();
        return Optional.of(
                position < APPLICATIONS_MAX - 1
                        ? notification
                        : notification.withMessage(NOTICE + notification.message()));
    }
}
