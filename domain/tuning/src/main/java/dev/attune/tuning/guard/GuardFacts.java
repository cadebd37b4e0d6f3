package dev.attune.tuning.guard;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;

/**
 * The inputs of the safety checks that come from outside the policy. The server collects them. A string is empty if its
 * condition does not apply.
 *
 * @param killed at which scope automation is switched off, and by whom
 * @param pinned why and until when a user has pinned the key
 * @param frozen why changes are currently frozen
 * @param busy the rollout that locks the key's file
 * @param owner another policy that owns the key
 * @param binding whether the key is currently a bottleneck
 * @param changesInFlight the number of the application's changes in progress
 * @param changesInFlightCluster {@link #ENVIRONMENT_FULL} if the environment allows no further change in progress, else
 *     less
 * @param application the application's budget of changes
 * @param cluster the environment's budget
 */
public record GuardFacts(
        String killed,
        String pinned,
        String frozen,
        String busy,
        String owner,
        Binding binding,
        int changesInFlight,
        int changesInFlightCluster,
        Budget application,
        Budget cluster) {
    /** The value of {@code changesInFlightCluster} that refuses a change. */
    public static final int ENVIRONMENT_FULL = 3;

    /** Whether the key is a bottleneck, according to the policy's {@code binding} condition. */
    public enum Binding {
        YES,
        NO,
        /** The policy has no such condition. */
        NOT_ASKED,
        /** The condition has no data. */
        UNKNOWN
    }

    /** Returns facts that allow any change, with full budgets of 20 and 60 changes per hour. */
    public static GuardFacts none(long nowMillis) {
        return new GuardFacts(
                "", "", "", "", "", Binding.NOT_ASKED, 0, 0, Budget.full(20, nowMillis), Budget.full(60, nowMillis));
    }

    /** Returns a copy with a kill switch, a pin or a freeze. */
    public GuardFacts withOverrides(String killedBy, String pinnedBy, String frozenBy) {
        return new GuardFacts(
                killedBy,
                pinnedBy,
                frozenBy,
                busy,
                owner,
                binding,
                changesInFlight,
                changesInFlightCluster,
                application,
                cluster);
    }

    /** Returns a copy with the result of the {@code binding} condition. */
    public GuardFacts binding(Binding answer) {
        return new GuardFacts(
                killed,
                pinned,
                frozen,
                busy,
                owner,
                answer,
                changesInFlight,
                changesInFlightCluster,
                application,
                cluster);
    }

    /** Returns a copy with the given concurrent changes and owner. */
    public GuardFacts withConcurrentChanges(String inProgress, String ownedBy, int inFlight, int inFlightCluster) {
        return new GuardFacts(
                killed, pinned, frozen, inProgress, ownedBy, binding, inFlight, inFlightCluster, application, cluster);
    }

    /** Returns a copy with other budgets. */
    public GuardFacts budgets(Budget ofApplication, Budget ofCluster) {
        return new GuardFacts(
                killed,
                pinned,
                frozen,
                busy,
                owner,
                binding,
                changesInFlight,
                changesInFlightCluster,
                ofApplication,
                ofCluster);
    }

    /** Appends the canonical form. */
    public void write(Encoder out) {
        out.text(killed).text(pinned).text(frozen).text(busy).text(owner).varint(binding.ordinal());
        out.varint(changesInFlight).varint(changesInFlightCluster);
        application.write(out);
        cluster.write(out);
    }

    /** Reads what {@link #write} wrote. */
    public static GuardFacts read(Decoder in) {
        return new GuardFacts(
                in.text(),
                in.text(),
                in.text(),
                in.text(),
                in.text(),
                in.enumValue(Binding.values()),
                in.varint(Integer.MAX_VALUE),
                in.varint(Integer.MAX_VALUE),
                Budget.read(in),
                Budget.read(in));
    }
}
