package dev.attune.services.notify.channel;

import dev.attune.config.record.Records;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyValue;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The origins that an administrator permits notifications to. Nothing is sent to any other origin.
 *
 * @param origins normalized, such as {@code https://hooks.slack.com} or {@code https://*.example.com:8443}
 */
public record DestinationList(List<String> origins) {
    /** The maximum number of origins. */
    public static final int SIZE_MAX = 200;

    private static final String LOOPBACK_HOST = "(?i)localhost|127(\\.\\d+){3}|\\[::1]";
    private static final String WILDCARD = "://*.";

    public DestinationList {
        origins = List.copyOf(origins);
    }

    /** Returns the stored list, or an empty list if none is stored. */
    public static DestinationList decode(@Nullable KeyValue stored) {
        return stored == null ? new DestinationList(List.of()) : Records.read(stored.value(), DestinationList.class);
    }

    /** Parses origins as people write them. A missing scheme means HTTPS. Fails with {@code INVALID_ARGUMENT}. */
    public static DestinationList parse(List<String> entries) {
        if (entries.size() > SIZE_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "destinations: " + entries.size() + " (expected: <= " + SIZE_MAX + ")");
        return new DestinationList(entries.stream()
                .map(DestinationList::normalize)
                .distinct()
                .sorted()
                .toList());
    }

    private static String normalize(@Nullable String entry) {
        String text = entry == null ? "" : entry.strip();
        if (!text.contains("://")) text = "https://" + text;
        URI url = Receiver.parseUrl("destination", text.replace(WILDCARD, "://"));
        if (url.getRawUserInfo() != null
                || url.getRawQuery() != null
                || url.getRawFragment() != null
                || url.getRawPath().length() > 1)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "destination: has a path, a query or credentials (expected: only the origin, " + originOf(url)
                            + ")");
        return text.contains(WILDCARD) ? originOf(url).replace("://", WILDCARD) : originOf(url);
    }

    /** Returns the scheme, host and port of a URL in lower case, without a default port. */
    public static String originOf(URI url) {
        String scheme = url.getScheme().toLowerCase(Locale.ROOT);
        boolean defaultPort = url.getPort() == -1 || url.getPort() == (scheme.equals("https") ? 443 : 80);
        return scheme + "://" + url.getHost().toLowerCase(Locale.ROOT) + (defaultPort ? "" : ":" + url.getPort());
    }

    /** Returns whether an origin is listed, itself or as a subdomain of a wildcard entry. */
    public boolean permits(String origin) {
        return origins.stream().anyMatch(entry -> {
            int star = entry.indexOf('*');
            if (star < 0) return entry.equals(origin);
            return origin.startsWith(entry.substring(0, star)) && origin.endsWith(entry.substring(star + 1));
        });
    }

    /**
     * Returns whether a permitted host may be contacted at an address. Link-local addresses, where clouds serve credentials, are never
     * contacted. The node's own machine is contacted only if the host says so literally, not through a DNS record.
     */
    public static boolean permitsAddress(String host, InetAddress address) {
        if (address.isLinkLocalAddress() || address.isAnyLocalAddress() || address.isMulticastAddress()) return false;
        return !address.isLoopbackAddress() || host.matches(LOOPBACK_HOST);
    }
}
