package dev.attune.e2e.days;

import dev.attune.model.Bytes;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FlagSources;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One instance of the shop. A supervisor starts a new process for it as soon as the day lets it be up. */
final class ShopInstance {
    private static final int REPORT_SECONDS = Integer.getInteger("attune.reportSeconds", 10);

    final int number;
    /** Until when a value has broken it. */
    int brokenUntil = Integer.MIN_VALUE;

    private final DayRun day;
    private final int phase;
    private final SplittableRandom random;
    // When the process got the value of each write that it has.
    private final Map<Integer, Integer> gotSeconds = new TreeMap<>();
    private @Nullable ShopSession session;
    private ShopMeters meters;
    private boolean isOut;

    ShopInstance(DayRun day, int number, SplittableRandom random) {
        this.day = day;
        this.number = number;
        this.random = random;
        phase = random.nextInt(REPORT_SECONDS);
        meters = new ShopMeters(random, day.size.rate());
    }

    /** Returns for how many seconds it has had the value of a write; -1 if it does not have it. */
    int measureExposure(int write) {
        Integer since = gotSeconds.get(write);
        return since == null ? -1 : day.now() - since;
    }

    /** Returns whether it is dead, or all its requests hang. */
    boolean isOut() {
        return isOut;
    }

    void live(Moment moment) {
        isOut = !moment.isUp || (moment.hanging > 0 && moment.flows.isEmpty());
        if (!moment.isUp) {
            if (session != null) session.end(moment.saysGoodbye);
            session = null;
            gotSeconds.clear();
        } else if (session == null) {
            meters = new ShopMeters(random, day.size.rate());
            session = new ShopSession(day.leader, "i" + number, day.flag.path() == DayFlag.Path.PROVIDER, this::apply);
        } else {
            if (Math.floorMod(day.now(), REPORT_SECONDS) == phase) meters.reportTo(session);
            meters.record(moment);
            if (day.flag.path() == DayFlag.Path.OFREP) applyFlags(day.leader.readFlags());
        }
    }

    private void apply(FileContent file) {
        if (FlagSources.isText(file)) applyFlags(file.text());
        else
            for (DayWrite each : day.writes)
                if (each.number != day.flag.write())
                    note(
                            each.number,
                            DayWrite.NEW_VALUE.equals(
                                    Objects.requireNonNull(file.keys()).get(each.key())));
    }

    private void applyFlags(Bytes content) {
        note(day.flag.write(), content.toUtf8().equals(DayFlag.toContent(true)));
    }

    private void note(int write, boolean hasValue) {
        if (hasValue) gotSeconds.putIfAbsent(write, day.now());
        else gotSeconds.remove(write);
    }
}
