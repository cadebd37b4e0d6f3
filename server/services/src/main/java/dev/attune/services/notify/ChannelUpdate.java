package dev.attune.services.notify;

import dev.attune.api.notify.ChannelRequest;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.notify.channel.Channel;
import dev.attune.services.notify.channel.ChannelType;
import dev.attune.services.notify.channel.DestinationList;
import dev.attune.services.notify.channel.Receiver;
import dev.attune.services.notify.channel.Signatures;
import dev.attune.services.notify.event.EventType;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A validated request, applied to the stored channel.
 *
 * @param generatedKey the signing key if it was generated for this request, else null
 */
record ChannelUpdate(Channel channel, @Nullable String generatedKey) {
    private static final Pattern CONSOLE_URL = Pattern.compile("https?://[\\w.:/~%\\[\\]-]{1,200}");

    /** Encrypts the URL and the key with the node's current key, also if they stay. Fails with {@code INVALID_ARGUMENT}. */
    static ChannelUpdate apply(
            String environment,
            String name,
            ChannelRequest request,
            Optional<Channel> stored,
            Secrets secrets,
            String origin) {
        ChannelType type = ChannelType.parse(Optional.ofNullable(request.type())
                .or(() -> stored.map(Channel::type))
                .orElse(""));
        Optional<Channel> sameType = stored.filter(channel -> channel.type().equals(type.word()));
        URI url = Receiver.parseUrl(
                "url",
                Optional.ofNullable(request.url())
                        .or(() -> sameType.map(channel -> channel.decrypt(secrets, channel.encryptedUrl())))
                        .orElse("")
                        .strip());
        String key = Optional.ofNullable(request.signingKey())
                .or(() -> sameType.map(channel -> channel.decrypt(secrets, channel.encryptedKey())))
                .orElse("")
                .strip();
        checkKey(type, key);
        String generated = type == ChannelType.WEBHOOK && key.isEmpty() ? Signatures.generateKey() : null;
        List<String> events = Optional.ofNullable(request.events())
                .or(() -> sameType.map(Channel::events))
                .orElse(List.of());
        List<String> applications = Optional.ofNullable(request.applications())
                .or(() -> stored.map(Channel::applications))
                .orElse(List.of());
        Channel channel = new Channel(
                environment,
                name,
                type.word(),
                DestinationList.originOf(url),
                Channel.encrypt(secrets, environment, url.toString()),
                Channel.encrypt(secrets, environment, generated == null ? key : generated),
                events.isEmpty() ? type.defaultEvents() : parseEvents(events),
                parseApplications(applications),
                request.consoleUrl() == null && stored.isPresent()
                        ? stored.get().consoleUrl()
                        : parseConsoleUrl(Objects.requireNonNullElse(request.consoleUrl(), origin)));
        return new ChannelUpdate(channel, generated);
    }

    /** Accepts the address of a node or of its console. The characters are limited, because chat messages quote the link. */
    private static @Nullable String parseConsoleUrl(String url) {
        if (url.isEmpty()) return null;
        if (!CONSOLE_URL.matcher(url).matches())
            throw invalid("consoleUrl: malformed (expected: as in https://attune.example.org)");
        return url.replaceFirst("(?<!/)(/console)?/*$", "") + "/console/";
    }

    private static void checkKey(ChannelType type, String key) {
        if (key.isEmpty()) return;
        if (!type.signs()) throw invalid("signingKey: " + type.word() + " verifies no signature (expected: no key)");
        if (key.length() > Receiver.LENGTH_MAX)
            throw invalid("signingKey: too long (expected: <= " + Receiver.LENGTH_MAX + " characters)");
        if (type == ChannelType.WEBHOOK) Signatures.checkWebhookKey(key);
    }

    private static List<String> parseEvents(List<String> events) {
        List<String> wanted = events.stream()
                .map(event -> String.valueOf(event).strip().toLowerCase(Locale.ROOT))
                .toList();
        if (!EventType.words().containsAll(wanted))
            throw invalid("events: an unknown event (expected: " + String.join(", ", EventType.words()) + ")");
        return EventType.words().stream().filter(wanted::contains).toList();
    }

    private static List<String> parseApplications(List<String> names) {
        if (names.size() > Channel.APPLICATIONS_MAX)
            throw invalid("applications: " + names.size() + " (expected: <= " + Channel.APPLICATIONS_MAX + ")");
        return names.stream()
                .map(name -> FileRequests.name(
                        "application", Objects.toString(name, "").strip()))
                .distinct()
                .toList();
    }

    private static AttuneException invalid(String message) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message);
    }
}
