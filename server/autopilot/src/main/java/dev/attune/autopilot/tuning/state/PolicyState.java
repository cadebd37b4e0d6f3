package dev.attune.autopilot.tuning.state;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.ClimbMemory;
import dev.attune.tuning.decision.Memory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a policy remembers between two ticks; a new leader goes on from it.
 *
 * @param number of the newest decision
 * @param atMillis when that was
 * @param memory of the controller, or of the climb, and of the guards, canonical, in Base64; of a climb it is marked as such
 * @param expected the value that the key has if nobody else changed it; empty before the first decision
 * @param lastGood the last value that was kept; empty for none
 * @param wish what was wanted last
 * @param verifying a change that is being watched
 * @param moving a change that a rollout brings
 * @param asked a change that waits for a person
 * @param last how the newest decision ended
 */
public record PolicyState(
        long number,
        long atMillis,
        String memory,
        String expected,
        String lastGood,
        String wish,
        @Nullable Verifying verifying,
        @Nullable Moving moving,
        @Nullable Asked asked,
        DecisionEntry.@Nullable Said last) {
    private static final int WATCHED_MAX = 32;
    /** No letter of Base64 is a space. */
    private static final String CLIMB = "climb ";

    /**
     * Changes that all instances have and that are being watched together.
     *
     * @param sinceMillis when the first of them was made
     * @param lastMillis when the last of them was
     * @param before the value before the first: where a revert goes to
     * @param decisions their numbers, the newest at the end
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
     * A change that a rollout brings.
     *
     * @param trial the version of the climb that tries it on some instances; null for a change that is for all
     */
    public record Moving(long rollout, long decision, String from, String to, @Nullable String trial) {}

    /**
     * A change that waits for people.
     *
     * @param approvers who agreed so far
     */
    public record Asked(long decision, String from, String to, long untilMillis, List<String> approvers) {
        public Asked {
            approvers = List.copyOf(approvers);
        }
    }

    /** Nothing decided yet. */
    public static PolicyState fresh(Memory memory) {
        return fresh(packed(memory));
    }

    /** Nothing decided yet by a climb. */
    public static PolicyState fresh(ClimbMemory memory) {
        return fresh(packed(memory));
    }

    private static PolicyState fresh(String memory) {
        return new PolicyState(0, 0, memory, "", "", "", null, null, null, null);
    }

    /** Whether the policy climbed when this was written. */
    public boolean climbs() {
        return memory.startsWith(CLIMB);
    }

    public Memory remembered() {
        return Memory.read(new Decoder(Base64.getDecoder().decode(memory)));
    }

    public ClimbMemory climb() {
        return ClimbMemory.read(new Decoder(Base64.getDecoder().decode(memory.substring(CLIMB.length()))));
    }

    /** For a policy that does not climb, even if it did before its text was changed. */
    public PolicyState withoutClimb(int changesPerHour, long nowMillis) {
        return climbs() ? withMemory(Memory.start(changesPerHour, nowMillis)) : this;
    }

    /** Why the policy is no longer trusted; empty while it is. */
    public String tripped() {
        return climbs() ? climb().tripped() : remembered().tripped();
    }

    /** Returns the state of a policy that only recommends from now on; this state if {@code why} is empty. */
    public PolicyState trip(String why) {
        return climbs()
                ? withMemory(climb().trip(why))
                : withMemory(remembered().trip(why));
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
        return climbs()
                ? withMemory(climb().resumed())
                : withMemory(remembered().resumed());
    }

    /** After what everybody had was taken back. */
    public PolicyState rolledBack(String key, Setting value, Setting from, long nowMillis) {
        return climbs()
                ? withMemory(climb().rolledBack(key, value, from, nowMillis))
                : withMemory(remembered().rolledBack(value, from, nowMillis));
    }

    /** After a person declined a value. */
    public PolicyState withBlockedValue(String key, Setting value, Setting from, long nowMillis) {
        if (climbs()) return withMemory(climb().withBlockedValue(key, value, from, nowMillis));
        Memory now = remembered();
        return withMemory(now.withGuards(now.guards().withBlockedValue(value, from, nowMillis)));
    }

    /** After a decision. */
    public PolicyState decided(DecisionEntry entry, Memory after, String wanted) {
        return decided(entry, packed(after), wanted);
    }

    /** After a decision of a climb. */
    public PolicyState decided(DecisionEntry entry, ClimbMemory after, String wanted) {
        return decided(entry, packed(after), wanted);
    }

    private PolicyState decided(DecisionEntry entry, String after, String wanted) {
        return new PolicyState(
                entry.number(),
                entry.atMillis(),
                after,
                entry.said().from(),
                // What people had set when the policy began is what it goes back to at worst.
                lastGood.isEmpty() ? entry.said().from() : lastGood,
                wanted,
                verifying,
                moving,
                asked,
                entry.said());
    }

    public PolicyState withMemory(Memory now) {
        return withMemory(packed(now));
    }

    public PolicyState withMemory(ClimbMemory now) {
        return withMemory(packed(now));
    }

    private PolicyState withMemory(String now) {
        return new PolicyState(number, atMillis, now, expected, lastGood, wish, verifying, moving, asked, last);
    }

    public PolicyState expecting(String value) {
        return new PolicyState(number, atMillis, memory, value, lastGood, wish, verifying, moving, asked, last);
    }

    public PolicyState withLastGood(String value) {
        return new PolicyState(number, atMillis, memory, expected, value, wish, verifying, moving, asked, last);
    }

    public PolicyState verifying(@Nullable Verifying now) {
        return new PolicyState(number, atMillis, memory, expected, lastGood, wish, now, moving, asked, last);
    }

    public PolicyState moving(@Nullable Moving now) {
        return new PolicyState(number, atMillis, memory, expected, lastGood, wish, verifying, now, asked, last);
    }

    public PolicyState asking(@Nullable Asked now) {
        return new PolicyState(number, atMillis, memory, expected, lastGood, wish, verifying, moving, now, last);
    }

    private static String packed(Memory memory) {
        Encoder out = new Encoder(256);
        memory.write(out);
        return Base64.getEncoder().encodeToString(out.toArray());
    }

    private static String packed(ClimbMemory memory) {
        Encoder out = new Encoder(256);
        memory.write(out);
        return CLIMB + Base64.getEncoder().encodeToString(out.toArray());
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static PolicyState decode(Bytes stored) {
        return Records.read(stored, PolicyState.class);
    }
}
