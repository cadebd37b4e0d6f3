package dev.attune.model.config;

import dev.attune.model.Bytes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The instances that a canary (gray) rule selects. An instance matches if it meets every non-empty condition.
 *
 * @param applications the instance's application is one of these
 * @param addresses the instance's IP address is one of these, or is in one of these networks ({@code 10.0.0.0/8})
 * @param labels the instance has each of these labels with this value
 * @param basisPoints the share of instances, in ten-thousandths; {@link #EVERYONE} for all
 */
public record Audience(Set<String> applications, List<String> addresses, Map<String, String> labels, int basisPoints) {
    /** The share that includes every instance. */
    public static final int EVERYONE = 10_000;

    private static final int CONDITIONS_MAX = 256;

    public Audience {
        if (basisPoints < 0 || basisPoints > EVERYONE)
            throw new IllegalArgumentException("basisPoints: " + basisPoints + " (expected: 0.." + EVERYONE + ")");
        if (applications.size() > CONDITIONS_MAX || addresses.size() > CONDITIONS_MAX || labels.size() > CONDITIONS_MAX)
            throw new IllegalArgumentException("audience: too many conditions (expected: <= " + CONDITIONS_MAX + ")");
        applications.forEach(each -> Names.require("application", each));
        addresses.forEach(Network::parse);
        applications = java.util.Collections.unmodifiableSet(new LinkedHashSet<>(applications));
        addresses = List.copyOf(addresses);
        labels = java.util.Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /**
     * Returns whether the instance matches. With the same salt, an instance that matches at 10% also matches at every
     * higher percentage.
     */
    public boolean matches(InstanceSpec instance, String salt) {
        if (!applications.isEmpty() && !applications.contains(instance.application())) return false;
        for (Map.Entry<String, String> label : labels.entrySet())
            if (!label.getValue().equals(instance.labels().get(label.getKey()))) return false;
        if (!addresses.isEmpty()
                && addresses.stream().noneMatch(each -> Network.parse(each).contains(instance.ip()))) return false;
        return basisPoints == EVERYONE || bucket(salt, instance.id()) < basisPoints;
    }

    /** Returns the instance's hash bucket, in 0..9999. */
    static int bucket(String salt, String instance) {
        String hash = Digests.sha256(Bytes.utf8(salt + "\n" + instance));
        return (int) (Long.parseLong(hash.substring(0, 8), 16) % EVERYONE);
    }
}
