package dev.attune.tuning.guard;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.tuning.control.Setting;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of the safety checks for one key.
 *
 * @param changedMillis when automation last changed the key; {@link Long#MIN_VALUE} for never
 * @param budget the key's budget of changes
 * @param wishes the recent proposals, oldest first
 * @param quarantines the blocked values
 * @param rollbacks the times of the rollbacks in the last hour
 */
public record GuardState(
        long changedMillis, Budget budget, List<Wish> wishes, List<BlockedRange> quarantines, List<Long> rollbacks) {
    private static final int WISHES_MAX = 128;
    private static final int QUARANTINES_MAX = 32;
    private static final long HOUR_MILLIS = 3_600_000;

    public GuardState {
        wishes = List.copyOf(wishes);
        quarantines = List.copyOf(quarantines);
        rollbacks = List.copyOf(rollbacks);
    }

    /** A proposed value and its time. */
    public record Wish(long atMillis, double value) {}

    /** Returns the initial state. */
    public static GuardState start(int changesPerHour, long nowMillis) {
        return new GuardState(Long.MIN_VALUE, Budget.full(changesPerHour, nowMillis), List.of(), List.of(), List.of());
    }

    /** Adds a proposal, and drops those older than {@code keepMillis}. */
    GuardState withProposal(double value, long nowMillis, long keepMillis) {
        List<Wish> kept = new ArrayList<>();
        for (Wish wish : wishes) if (wish.atMillis() > nowMillis - keepMillis) kept.add(wish);
        kept.add(new Wish(nowMillis, value));
        if (kept.size() > WISHES_MAX) kept.remove(0);
        return new GuardState(changedMillis, budget, kept, quarantines, rollbacks);
    }

    /** Records an urgent change. It costs no budget, or none would be left to restore the value later. */
    GuardState withUrgentChange(long nowMillis) {
        return new GuardState(nowMillis, budget, wishes, quarantines, rollbacks);
    }

    /** Records a change and charges it to the budget. */
    public GuardState changed(long nowMillis) {
        return new GuardState(nowMillis, budget.at(nowMillis).spend(), wishes, quarantines, rollbacks);
    }

    /** Records the rollback of a change to {@code value}, and blocks that value. Rollbacks cost no budget. */
    public GuardState rolledBack(Setting value, Setting from, long nowMillis) {
        int times = 0;
        List<BlockedRange> kept = new ArrayList<>();
        for (BlockedRange each : quarantines) {
            if (each.value().sameAs(value)) times = Math.max(times, each.times());
            else if (each.untilMillis() > nowMillis - 24 * HOUR_MILLIS) kept.add(each);
        }
        kept.add(BlockedRange.after(value, from, times, nowMillis));
        if (kept.size() > QUARANTINES_MAX) kept.remove(0);
        List<Long> recent = new ArrayList<>();
        for (long at : rollbacks) if (at > nowMillis - HOUR_MILLIS) recent.add(at);
        recent.add(nowMillis);
        return new GuardState(changedMillis, budget, wishes, kept, recent);
    }

    /** Temporarily blocks a value that a user rejected. This does not count as a rollback. */
    public GuardState withBlockedValue(Setting value, Setting from, long nowMillis) {
        return new GuardState(
                changedMillis,
                budget,
                wishes,
                rolledBack(value, from, nowMillis).quarantines(),
                rollbacks);
    }

    /** Returns whether there were at least two rollbacks in the last hour, which trips the policy. */
    public boolean tripped(long nowMillis) {
        return rollbacks.stream().filter(at -> at > nowMillis - HOUR_MILLIS).count() >= 2;
    }

    /** Appends the canonical form. */
    public void write(Encoder out) {
        out.fixed64(changedMillis);
        budget.write(out);
        out.varint(wishes.size());
        for (Wish wish : wishes) out.varint(wish.atMillis()).fixed64(Double.doubleToRawLongBits(wish.value()));
        out.varint(quarantines.size());
        for (BlockedRange each : quarantines) each.write(out);
        out.varint(rollbacks.size());
        for (long at : rollbacks) out.varint(at);
    }

    /** Reads what {@link #write} wrote. */
    public static GuardState read(Decoder in) {
        long changed = in.fixed64();
        Budget budget = Budget.read(in);
        List<Wish> wishes = new ArrayList<>();
        for (int i = in.count(9); i > 0; i--) wishes.add(new Wish(in.varint(), Double.longBitsToDouble(in.fixed64())));
        List<BlockedRange> quarantines = new ArrayList<>();
        for (int i = in.count(4); i > 0; i--) quarantines.add(BlockedRange.read(in));
        List<Long> rollbacks = new ArrayList<>();
        for (int i = in.count(1); i > 0; i--) rollbacks.add(in.varint());
        return new GuardState(changed, budget, wishes, quarantines, rollbacks);
    }
}
