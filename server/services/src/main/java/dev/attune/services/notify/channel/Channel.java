package dev.attune.services.notify.channel;

import dev.attune.config.settings.PackedStrings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.notify.event.Notification;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stored notification channel.
 *
 * @param type the word of a {@link ChannelType}
 * @param destination the origin of the URL, which is not secret
 * @param encryptedKey empty if requests are not signed
 * @param applications empty for all
 * @param consoleUrl the start of the links in notifications; null for no links
 */
public record Channel(
        String environment,
        String name,
        String type,
        String destination,
        String encryptedUrl,
        String encryptedKey,
        List<String> events,
        List<String> applications,
        @Nullable String consoleUrl) {
    /** The maximum number of channels in one environment. */
    public static final int PER_ENVIRONMENT_MAX = 32;

    /** The maximum number of applications that a channel names. */
    public static final int APPLICATIONS_MAX = 100;

    public Channel {
        Names.require("environment", environment);
        Names.require("channel", name);
        events = PackedStrings.copyOf(events);
        applications = PackedStrings.copyOf(applications);
    }

    /** Returns whether the channel subscribes to the notification. One without an environment is about the whole cluster. */
    public boolean accepts(Notification notification) {
        return (notification.environment().isEmpty() || environment.equals(notification.environment()))
                && events.contains(notification.type())
                && (applications.isEmpty()
                        || !Collections.disjoint(applications, notification.applications())
                        || refreshesFor(notification));
    }

    /** Every client of Spring Cloud Config reads the files of the application {@code application}. */
    private boolean refreshesFor(Notification notification) {
        return type.equals(ChannelType.SPRING_CLOUD_BUS.word())
                && notification.applications().contains("application");
    }

    /** Returns the notification as this channel sends it. */
    public Notification adapt(Notification notification) {
        Notification own = notification.withEnvironment(environment);
        return (consoleUrl == null ? own : own.withLink(consoleUrl)).limitApplications(applications);
    }

    /** Returns the channel with one more name in its list of applications. */
    public Channel withApplication(String added) {
        return new Channel(
                environment,
                name,
                type,
                destination,
                encryptedUrl,
                encryptedKey,
                events,
                Stream.concat(applications.stream(), Stream.of(added)).toList(),
                consoleUrl);
    }

    /** Returns the decrypted URL and key. Fails with {@code FAILED_PRECONDITION} when this node lacks the encryption key. */
    public Receiver decrypt(Secrets secrets) {
        return new Receiver(
                ChannelType.parse(type), URI.create(decrypt(secrets, encryptedUrl)), decrypt(secrets, encryptedKey));
    }

    /** Returns the plaintext of {@link #encryptedUrl} or {@link #encryptedKey}. */
    public String decrypt(Secrets secrets, String encrypted) {
        return secrets.reveal(owner(environment), encrypted, null);
    }

    /** Returns whether two stored URLs or keys have the same plaintext. One that this node cannot decrypt equals only itself. */
    public boolean isSameSecret(Secrets secrets, String one, String other) {
        return secrets.toComparable(owner(environment), one, _ -> true)
                .equals(secrets.toComparable(owner(environment), other, _ -> true));
    }

    /** Returns a URL or key in its stored form. An empty value stays empty. */
    public static String encrypt(Secrets secrets, String environment, String plaintext) {
        return plaintext.isEmpty() ? "" : secrets.sealed(owner(environment), plaintext);
    }

    private static Coordinate owner(String environment) {
        return new Coordinate(environment, "notifications", Coordinate.DEFAULT_CLUSTER, "channels");
    }

    /** Returns the channel without one of its applications; empty if that was the last, because an empty list selects all. */
    public Optional<Channel> withoutApplication(String removed) {
        List<String> rest =
                applications.stream().filter(each -> !each.equals(removed)).toList();
        return rest.isEmpty()
                ? Optional.empty()
                : Optional.of(new Channel(
                        environment, name, type, destination, encryptedUrl, encryptedKey, events, rest, consoleUrl));
    }
}
