package dev.attune.health.flags;

import dev.attune.model.flags.FlagReport;
import dev.attune.model.flags.FlagVersion;
import dev.attune.model.flags.UserSample;
import dev.attune.model.flags.UserSample.Tally;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The work of the variants of one definition of a flag, in one application. Not thread-safe. */
final class FlagTrial {
    // The short window shows harm that begins late, or after an outage. The long one has the users of a rare flag.
    private static final int SHORT_STEPS = 12;
    private static final int LONG_STEPS = 360;

    private final long sinceMillis;
    private final List<Window> windows;
    private final SortedMap<String, Tally> totals = new TreeMap<>();
    private FlagVersion version;
    private long heardMillis;
    private boolean hasNews;

    /** The users since some time. All variants begin again together. */
    private static final class Window {
        final long lengthMillis;
        final Map<String, UserSample> samples = new LinkedHashMap<>();
        long sinceMillis;

        Window(long lengthMillis, long sinceMillis) {
            this.lengthMillis = lengthMillis;
            this.sinceMillis = sinceMillis;
        }

        void add(FlagReport.Work work, long nowMillis) {
            if (nowMillis - sinceMillis >= lengthMillis) {
                samples.clear();
                sinceMillis = nowMillis;
            }
            work.users().forEach(samples.computeIfAbsent(work.variant(), name -> new UserSample())::add);
        }

        VariantVerdict judge(String variant) {
            List<Tally> own = new ArrayList<>();
            List<Tally> others = new ArrayList<>();
            samples.forEach((name, sample) -> (name.equals(variant) ? own : others).addAll(sample.users()));
            return VariantJudge.judge(own, others);
        }
    }

    FlagTrial(FlagVersion version, long stepMillis, long nowMillis) {
        this.version = version;
        this.sinceMillis = nowMillis;
        this.windows = List.of(
                new Window(LONG_STEPS * stepMillis, nowMillis), new Window(SHORT_STEPS * stepMillis, nowMillis));
    }

    void add(FlagReport.Work work, long nowMillis) {
        if (work.version().release() > version.release()) version = work.version();
        heardMillis = nowMillis;
        hasNews = true;
        totals.merge(work.variant(), work.users().values().stream().reduce(Tally.NONE, Tally::plus), Tally::plus);
        windows.forEach(each -> each.add(work, nowMillis));
    }

    boolean has(String variant) {
        return totals.containsKey(variant);
    }

    int countVariants() {
        return totals.size();
    }

    int countSampled() {
        return windows.stream()
                .flatMap(each -> each.samples.values().stream())
                .mapToInt(each -> each.users().size())
                .sum();
    }

    long heardMillis() {
        return heardMillis;
    }

    /** Returns whether work was added since the last call. */
    boolean takeNews() {
        boolean had = hasNews;
        hasNews = false;
        return had;
    }

    boolean isSilent(long nowMillis) {
        return nowMillis - heardMillis > windows.getFirst().lengthMillis;
    }

    FlagStanding judge() {
        List<FlagStanding.Variant> variants = new ArrayList<>();
        totals.forEach((name, total) -> variants.add(new FlagStanding.Variant(
                name,
                total,
                windows.stream()
                        .map(each -> each.judge(name))
                        .min(Comparator.comparing(VariantVerdict::result))
                        .orElseThrow())));
        return new FlagStanding(version, sinceMillis, variants);
    }
}
