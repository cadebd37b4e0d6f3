package dev.attune.e2e.days;

import dev.attune.api.overview.HarmList;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.instance.CrashReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Runs one day, second by second. Nobody intervenes. */
final class DayRun {
    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final int HISTORY_SECONDS = Integer.getInteger("attune.historySeconds", 600);
    private static final int SECONDS_MAX = 2_400;
    private static final int LASTING_SECONDS = 180;

    final DayKind.Size size;
    final long dice;
    final DayFlag flag;
    final VirtualLeader leader;
    final List<DayWrite> writes = new ArrayList<>();

    private final DayKind kind;
    private final VirtualTime time;
    private final List<Moment.Flow> usual = new ArrayList<>();
    private final List<ShopInstance> instances = new ArrayList<>();
    private final StringBuilder story = new StringBuilder();
    // For the writes that each finding names, whether one of them is harmless.
    private final Map<List<Long>, Boolean> findings = new HashMap<>();
    private final Set<Integer> wrongUndos = new TreeSet<>();
    private final Set<Integer> retractions = new TreeSet<>();
    private int now = -HISTORY_SECONDS;
    private long readRevision;
    private String report = "";
    private int mostOut;
    private int disturbedAt = Integer.MIN_VALUE;

    DayRun(DayKind kind, int seed) {
        this(kind, seed, DayFlag.NONE);
    }

    DayRun(DayKind kind, int seed, DayFlag flag) {
        this.flag = flag;
        this.kind = kind;
        SplittableRandom random = new SplittableRandom(((long) kind.name().hashCode() << 32) + seed).split();
        size = kind.size().apply(random);
        dice = random.nextLong();
        time = new VirtualTime(START_MILLIS + 1_000L * random.nextInt(10));
        for (DayKind.Write each : kind.writes()) writes.add(new DayWrite(this, writes.size(), each, random));
        leader = new VirtualLeader(
                time, writes.stream().map(each -> each.key() + "=1\n").collect(Collectors.joining()), flag);
        usual.add(new Moment.Flow("GET /orders", 200, size.rareRoutes() == 0 ? 0.67 : 0.47, 0.04));
        usual.add(new Moment.Flow(Moment.ITEM, 200, 0.3, 0.08));
        usual.add(new Moment.Flow(Moment.PAY, 200, random.nextDouble(0.01, 0.05), 0.15));
        for (int i = 1; i <= size.rareRoutes(); i++)
            usual.add(new Moment.Flow("GET /page" + i, 200, 0.05 / i, random.nextDouble(0.005, 0.3)));
        for (int i = 0; i < size.instances(); i++) instances.add(new ShopInstance(this, i, random.split()));
        story.append(kind.name())
                .append(", seed ")
                .append(seed)
                .append(", ")
                .append(size)
                .append('\n');
    }

    int now() {
        return now;
    }

    void tell(String event) {
        story.append(String.format(Locale.ROOT, "%6d s  %s%n", now, event));
    }

    DayResult run() {
        for (; !isOver(); now++) {
            writes.forEach(DayWrite::makeIfDue);
            observe();
            instances.forEach(this::live);
            mostOut = Math.max(mostOut, (int)
                    instances.stream().filter(ShopInstance::isOut).count());
            time.pass(1_000);
        }
        observe();
        writes.forEach(each -> tell(each.describeBake()));
        return new DayResult(
                writes.stream().map(DayWrite::toResult).toList(),
                findings.size(),
                Collections.frequency(findings.values(), true),
                wrongUndos.size(),
                retractions.size(),
                mostOut,
                story.toString());
    }

    private void live(ShopInstance instance) {
        Moment moment = new Moment(this, instance, usual);
        kind.effect().accept(moment);
        if (moment.isDisturbed) disturbedAt = now;
        instance.live(moment);
    }

    private boolean isOver() {
        if (now >= SECONDS_MAX
                || writes.stream()
                        .allMatch(each ->
                                (each.isStopped() || (each.isHarmful() && each.isUndone())) && !each.isInForce()))
            return true;
        return writes.stream().allMatch(each -> now >= each.findLastEvent() + kind.watchSeconds());
    }

    private void observe() {
        if (now < 0) return;
        if (leader.revision() != readRevision) {
            readRevision = leader.revision();
            // An undo comes with its finding, so this is judged by the values of the second before.
            leader.findHarm().ifPresent(this::judge);
            List<HistoryPage.Write> history = leader.listWrites(
                    flag.path() == DayFlag.Path.UNREAD && flag.write() >= 0 ? "" : VirtualLeader.FILE.application());
            writes.forEach(each -> each.readFrom(history));
            readReport();
        }
        for (DayWrite write : writes) {
            write.noteHolders(instances.stream()
                    .filter(each -> each.measureExposure(write.number) >= 0)
                    .map(each -> each.number)
                    .toList());
            if (!write.isHarmful() && write.isUndone() && now == write.findLastEvent() + LASTING_SECONDS)
                checkRetraction(write);
        }
    }

    private void judge(HarmList.Entry finding) {
        List<Long> named =
                finding.writes().stream().map(HarmList.Suspect::revision).toList();
        List<DayWrite> blamed =
                writes.stream().filter(each -> each.noteNamed(named::contains)).toList();
        if (blamed.stream().anyMatch(DayWrite::isInForce) && hasHarmfulValue())
            findings.putIfAbsent(named, blamed.stream().anyMatch(each -> !each.isHarmful() && each.isInForce()));
    }

    private void readReport() {
        Optional<CrashReport> crash = leader.findCrash();
        if (crash.isPresent()) writes.forEach(each -> each.noteNamed(_ -> each.isInForce()));
        String next =
                leader.describeHarm() + crash.map(each -> " " + each.describe()).orElse("");
        if (!next.equals(report)) tell(next.isEmpty() ? "the report has ended" : "report: " + next);
        report = next;
    }

    private boolean hasHarmfulValue() {
        return writes.stream().anyMatch(each -> each.isHarmful() && each.isInForce());
    }

    private void checkRetraction(DayWrite write) {
        if (disturbedAt < now - 1 && !hasHarmfulValue()) return;
        wrongUndos.add(write.number);
        if (report.contains("not the cause") && report.contains("attune repeat")) retractions.add(write.number);
    }
}
