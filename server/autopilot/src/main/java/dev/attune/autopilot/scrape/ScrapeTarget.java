package dev.attune.autopilot.scrape;

import dev.attune.autopilot.signals.SignalScope;
import java.net.URI;

/**
 * The metrics endpoint of an instance.
 *
 * @param scope the instance's application
 * @param instance the instance id
 * @param address an http or https URL with a host and a path
 */
public record ScrapeTarget(SignalScope scope, String instance, URI address) {
    public ScrapeTarget {
        String scheme = String.valueOf(address.getScheme());
        if (!(scheme.equals("http") || scheme.equals("https")) || address.getHost() == null)
            throw new IllegalArgumentException("address: " + address + " (expected: as in http://host:port/metrics)");
        if (instance.isEmpty()) throw new IllegalArgumentException("instance: empty (expected: an id)");
    }
}
