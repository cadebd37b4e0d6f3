package dev.attune.autopilot.tuning.state;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Memory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a policy between ticks. A new leader continues from it.
 *
 * @param number the number of the newest decision
 * @param atMillis the time of that decision
 * @param memory the canonical state of the controller and the safety checks, in Base64
 * @param expected the key's value unless someone else changed it; empty before the first decision
 * @param lastGood the last value that passed verification, at first the initial one; empty before the first decision
 * @param verifying the change that is being verified
 * @param moving the change that is being rolled out
 * @param asked the change that awaits approval
 * @param last the result of the newest decision
 * @param decrease the last change, if it lowered the key and the instances are not known to have followed
 */
public record PolicyState(
        long number,
        long atMillis,
        String memory,
        String expected,
        String lastGood,
        @Nullable Verifying verifying,
        @Nullable Moving moving,
        @Nullable Asked asked,
        DecisionEntry.@Nullable Said last,
        @Nullable Decrease decrease) {
    private static final int WATCHED_MAX = 32;
    /** The prefix of a stored hill climbing memory, which is not read. It is unambiguous, because Base64 contains no spaces. */
    private static final String CLIMB = "climb ";

    /**
     * Changes that all instances have, and that are verified together.
     *
     * @param sinceMillis the time of the first change
     * @param lastMillis the time of the last change
     * @param before the value before the first change, which a rollback restores
     * @param decisions their numbers, newest last
     * @param unguarded whether the policy has no guards, so that the change does not count as being in progress
     */
    public record Verifying(long sinceMillis, long lastMillis, String before, List<Long> decisions, boolean unguarded) {
        public Verifying {
            decisions = List.copyOf(decisions);
        }

        public Verifying and(long decision, long nowMillis) {
            List<Long> more = new ArrayList<>(decisions);
            more.add(decision);
            if (more.size() > WATCHED_MAX) more.remove(0);
            return new Verifying(sinceMillis, nowMillis, before, more, unguarded);
        }
    }

    /**
     * A change that is being rolled out.
     *
     * @param trial null, except in the stored state of a hill climbing trial
     */
    public record Moving(
            long rollout,
            long decision,
            String from,
            String to,
            @Nullable String trial) {}

    /**
     * A change that awaits approval.
     *
     * @param approvers the users who have approved so far
     */
    public record Asked(long decision, String from, String to, long untilMillis, List<String> approvers) {
        public Asked {
            approvers = List.copyOf(approvers);
        }
    }

    /** A change to a lower number. */
    public record Decrease(String key, String from, String to, long atMillis) {}

    /** Returns the state before the first decision. */
    public static PolicyState fresh(Memory memory) {
        return new PolicyState(0, 0, packed(memory), "", "", null, null, null, null, null);
    }

    /** Returns whether the policy used hill climbing when this state was written. */
    public boolean climbs() {
        return memory.startsWith(CLIMB);
    }

    public Memory remembered() {
        return Memory.read(new Decoder(Base64.getDecoder().decode(memory)));
    }

    /** Resets the memory if it is from hill climbing. */
    public PolicyState withoutClimb(int changesPerHour, long nowMillis) {
        return climbs() ? withMemory(Memory.start(changesPerHour, nowMillis)) : this;
    }

    /** Returns why the policy is tripped and only recommends; empty if it is not. */
    public String tripped() {
        return climbs() ? "" : remembered().tripped();
    }

    /** Returns the state of a policy that only recommends from now on; this state if {@code why} is empty. */
    public PolicyState trip(String why) {
        return withMemory(remembered().trip(why));
    }

    /** Returns the lasting problems as of the newest decision. */
    public PolicyHealth health() {
        PolicyHealth health = last == null ? null : last.health();
        return health == null ? PolicyHealth.GOOD : health;
    }

    /** Returns whether a change is being rolled out or watched by guards. */
    public boolean hasChangeInProgress() {
        return moving != null || (verifying != null && !verifying.unguarded());
    }

    public PolicyState resumed() {
        return withMemory(remembered().resumed());
    }

    /** Returns the state after a value was rolled back from all instances. */
    public PolicyState rolledBack(Setting value, Setting from, long nowMillis) {
        return withMemory(remembered().rolledBack(value, from, nowMillis));
    }

    /** Returns the state after a user rejected a value. */
    public PolicyState withBlockedValue(Setting value, Setting from, long nowMillis) {
        Memory now = remembered();
        return withMemory(now.withGuards(now.guards().withBlockedValue(value, from, nowMillis)));
    }

    /** Returns the state after a decision. */
    public PolicyState decided(DecisionEntry entry, Memory after) {

        return new PolicyState(
                entry.number(),
                entry.atMillis(),
                packed(after),
                entry.said().from(),
                // The value at the policy's first decision is the initial fallback.
                lastGood.isEmpty() ? entry.said().from() : lastGood,
                verifying,
                moving,
                asked,
                entry.said(),
                decrease);
    }

    public PolicyState withMemory(Memory now) {

        return new PolicyState(
                number, atMillis, packed(now), expected, lastGood, verifying, moving, asked, last, decrease);
    }

    public PolicyState expecting(String value) {
        return new PolicyState(number, atMillis, memory, value, lastGood, verifying, moving, asked, last, decrease);
    }

    /** Returns the state after automation has changed a key on some or all instances. */
    public PolicyState changed(String key, String from, String to, long nowMillis) {
        // A surplus from before an earlier decrease may still exist.
        String highest =
                decrease != null && decrease.key().equals(key) && decrease.to().equals(from) ? decrease.from() : from;
        boolean lowers = Setting.of(to).number() < Setting.of(from).number();
        return withDecrease(lowers ? new Decrease(key, highest, to, nowMillis) : null);
    }

    public PolicyState withoutDecrease() {
        return withDecrease(null);
    }

    private PolicyState withDecrease(@Nullable Decrease now) {
        return new PolicyState(number, atMillis, memory, expected, lastGood, verifying, moving, asked, last, now);
    }

    public PolicyState withLastGood(String value) {
        return new PolicyState(number, atMillis, memory, expected, value, verifying, moving, asked, last, decrease);
    }

    public PolicyState verifying(@Nullable Verifying now) {
        return new PolicyState(number, atMillis, memory, expected, lastGood, now, moving, asked, last, decrease);
    }

    public PolicyState moving(@Nullable Moving now) {
        return new PolicyState(number, atMillis, memory, expected, lastGood, verifying, now, asked, last, decrease);
    }

    public PolicyState asking(@Nullable Asked now) {
        return new PolicyState(number, atMillis, memory, expected, lastGood, verifying, moving, now, last, decrease);
    }

    private static String packed(Memory memory) {
        Encoder out = new Encoder(256);
        memory.write(out);
        return Base64.getEncoder().encodeToString(out.toArray());
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static PolicyState decode(Bytes stored) {
        return Records.read(stored, PolicyState.class);
    }
}
