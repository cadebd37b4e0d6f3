package dev.attune.autopilot.signals;

import java.util.HashMap;
import java.util.Map;

/**
 * Finds the instances that several senders of metrics match at the same time, as the workers on one host do. Their counters must not be mixed. A
 * sender that replaces another one, as after a restart, is no conflict. Not thread-safe.
 */
final class SenderClaims {
    private static final int CLAIM_BYTES = 200;

    private final Map<String, Claim> byInstance = new HashMap<>();
    private final long silentMillis;

    private static final class Claim {
        String sender = "";
        String displaced = "";
        long heardMillis;
        long ownUntilMillis;
        long conflictUntilMillis;
    }

    /** @param silentMillis after this time without a report, a sender is gone */
    SenderClaims(long silentMillis) {
        this.silentMillis = silentMillis;
    }

    /** Notes a report that is certainly the instance's own. */
    void noteOwn(String instance, long nowMillis) {
        open(instance, nowMillis).ownUntilMillis = nowMillis + silentMillis;
    }

    /** Notes a report that matches an instance by a name or an address, and returns whether it has no rival. */
    boolean admit(String instance, String sender, long nowMillis) {
        Claim claim = open(instance, nowMillis);
        if (!claim.sender.equals(sender)) {
            if (claim.displaced.equals(sender) || nowMillis < claim.conflictUntilMillis)
                claim.conflictUntilMillis = nowMillis + silentMillis;
            claim.displaced = claim.sender;
            claim.sender = sender;
        }
        return nowMillis >= Math.max(claim.ownUntilMillis, claim.conflictUntilMillis);
    }

    private Claim open(String instance, long nowMillis) {
        Claim claim = byInstance.computeIfAbsent(instance, absent -> new Claim());
        claim.heardMillis = nowMillis;
        return claim;
    }

    void expire(long nowMillis) {
        byInstance.values().removeIf(each -> each.heardMillis < nowMillis - silentMillis);
    }

    long bytes() {
        return (long) CLAIM_BYTES * byInstance.size();
    }
}
