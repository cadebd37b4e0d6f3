package dev.attune.centre.timeline;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.centre.changes.ChangeService;
import dev.attune.centre.files.FileListing;
import dev.attune.centre.files.FileService;
import dev.attune.centre.files.ReleasePage;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.centre.rollouts.RolloutService;
import dev.attune.centre.secrets.Secrets;
import dev.attune.config.change.Change;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What happened to an application: its releases with what brought them, decisions of policies that changed nothing, and
 * rollouts that did not end well. Callable from any thread; never blocks.
 */
public final class TimelineService {
    /** Releases that are read of a file at once. */
    private static final int RELEASES = 21;

    /** How much text of a file is compared for one page, in bytes; the rest is left to the next. */
    private static final int COMPARED_BYTES = 2 << 20;

    private final FileService files;
    private final ChangeService changes;
    private final RolloutService rollouts;
    private final Decisions decisions;

    public TimelineService(FileService files, ChangeService changes, RolloutService rollouts, Decisions decisions) {
        this.files = files;
        this.changes = changes;
        this.rollouts = rollouts;
        this.decisions = decisions;
    }

    /**
     * Some of it, newest first.
     *
     * @param beforeMillis where the next page begins; 0 when nothing older is left
     */
    public record Page(List<TimelineEntry> entries, long beforeMillis) {}

    /** What happened before a moment, newest first, at least {@code limit} entries as long as there are as many. */
    public CompletableFuture<Page> of(
            Principal caller, String environment, String application, long beforeMillis, int limit) {
        caller.require(List.of(Verb.READ), environment, application, "");
        var decided = decisions.newest(caller, environment, application);
        var moved = rollouts.list(caller, environment);
        var changed = changes.list(caller, environment);
        return files.list(caller, environment, application, ReadLevel.LINEARIZABLE)
                .thenCompose(listing -> {
                    List<CompletableFuture<Releases>> read = new ArrayList<>();
                    for (FileListing.Entry each : listing.files())
                        read.add(releases(caller, each.file(), 0, beforeMillis));
                    CompletableFuture<?>[] all = read.toArray(CompletableFuture[]::new);
                    return CompletableFuture.allOf(CompletableFuture.allOf(all), decided, moved, changed)
                            .thenApply(done -> {
                                Origins origins = new Origins();
                                moved.join().forEach(origins::rollout);
                                changed.join().forEach(each -> origins.change(environment, each));
                                decided.join().forEach(origins::decision);
                                List<TimelineEntry> entries = new ArrayList<>();
                                long complete = 0;
                                for (CompletableFuture<Releases> each : read) {
                                    complete = Math.max(complete, each.join().completeMillis);
                                    for (TimelineEntry one : each.join().entries) entries.add(origins.named(one));
                                }
                                entries.addAll(unmade(decided.join()));
                                entries.addAll(failed(moved.join(), application));
                                return page(entries, complete, beforeMillis, limit);
                            });
                });
    }

    /**
     * Releases of one file.
     *
     * @param completeMillis all releases from this moment on are among them; 0 for every one there is
     */
    private record Releases(List<TimelineEntry> entries, long completeMillis) {}

    private CompletableFuture<Releases> releases(Principal caller, Coordinate file, long before, long beforeMillis) {
        return files.history(caller, file, before, RELEASES, ReadLevel.LINEARIZABLE, whole -> whole)
                .thenCompose(history -> {
                    List<Release> read = history.releases();
                    boolean more = history.before() > 0;
                    // The oldest is only there to compare the next one with.
                    List<Release> known = more && read.size() > 1 ? read.subList(0, read.size() - 1) : read;
                    List<Release> wanted = known.stream()
                            .dropWhile(each -> each.timeMillis() >= beforeMillis)
                            .toList();
                    if (more && wanted.isEmpty())
                        return releases(
                                caller,
                                file,
                                known.isEmpty()
                                        ? history.before()
                                        : known.get(known.size() - 1).number(),
                                beforeMillis);
                    List<Release> shown = ofOnePage(wanted);
                    boolean whole = !more && shown.size() == wanted.size();
                    long oldest = whole ? 0 : shown.get(shown.size() - 1).timeMillis();
                    return CompletableFuture.completedFuture(new Releases(entries(file, history, shown), oldest));
                });
    }

    private static List<Release> ofOnePage(List<Release> releases) {
        int count = 0;
        for (long bytes = 0; count < releases.size() && bytes < COMPARED_BYTES; count++)
            bytes += releases.get(count).text().size();
        return releases.subList(0, count);
    }

    private List<TimelineEntry> entries(Coordinate file, ReleasePage<Release> history, List<Release> shown) {
        Map<Long, Release> known = history.releases().stream().collect(Collectors.toMap(Release::number, each -> each));
        List<TimelineEntry> entries = new ArrayList<>();
        for (Release each : shown) {
            Release parent = known.get(each.parent());
            List<KeyDiff.Entry> keys = parent == null && each.parent() > 0
                    ? List.of()
                    : KeyDiff.between(
                            parent == null ? Map.of() : keys(file, history, parent), keys(file, history, each));
            entries.add(new TimelineEntry(
                    each.timeMillis(),
                    file,
                    each.kind().name(),
                    each.author(),
                    each.message(),
                    each.number(),
                    keys.stream().map(key -> key.mapValues(Secrets::mask)).toList(),
                    TimelineEntry.Origin.NONE,
                    Objects.requireNonNull(history.outcomes().get(each.number()))
                            .state()
                            .word()));
        }
        return entries;
    }

    private static Map<String, String> keys(Coordinate file, ReleasePage<Release> history, Release release) {
        Format format = Objects.requireNonNull(history.formats().get(release.number()));
        return Documents.findKeys(file.file(), format, release.text()).orElse(Map.of());
    }

    /** Decisions that made no release; the others stand beside what they made. */
    private static List<TimelineEntry> unmade(List<Decided> decided) {
        return decided.stream()
                .filter(each -> each.release() == 0)
                .map(each -> new TimelineEntry(
                        each.atMillis(),
                        each.file(),
                        each.outcome(),
                        each.policy(),
                        each.sentence(),
                        0,
                        List.of(),
                        TimelineEntry.Origin.NONE.ofDecision(each),
                        ""))
                .toList();
    }

    /** Rollouts that are under way or went back; those that committed stand beside their releases. */
    private static List<TimelineEntry> failed(List<RolloutRecord> rollouts, String application) {
        List<TimelineEntry> entries = new ArrayList<>();
        for (RolloutRecord each : rollouts) {
            if (each.phase() == Phase.COMMITTED) continue;
            for (FileMove move : each.plan().files())
                if (move.file().application().equals(application))
                    entries.add(new TimelineEntry(
                            each.times().phaseMillis(),
                            move.file(),
                            each.phase().name(),
                            each.plan().author(),
                            each.reason().isEmpty() ? each.plan().message() : each.reason(),
                            0,
                            List.of(),
                            TimelineEntry.Origin.NONE.ofRollout(each.number()),
                            ""));
        }
        return entries;
    }

    private static Page page(List<TimelineEntry> all, long completeMillis, long beforeMillis, int limit) {
        List<TimelineEntry> entries = all.stream()
                .filter(each -> each.atMillis() < beforeMillis && each.atMillis() >= completeMillis)
                .sorted(Comparator.comparingLong(TimelineEntry::atMillis).reversed())
                .toList();
        int end = Math.min(limit, entries.size());
        // What happened in one millisecond stays together, so that its time is enough to go on.
        while (end > 0
                && end < entries.size()
                && entries.get(end).atMillis() == entries.get(end - 1).atMillis()) end++;
        long next = end < entries.size() ? entries.get(end).atMillis() + 1 : completeMillis;
        return new Page(entries.subList(0, end), next);
    }

    /** What brought each release. */
    private static final class Origins {
        private final Map<String, TimelineEntry.Origin> byRelease = new HashMap<>();

        void rollout(RolloutRecord rollout) {
            for (FileMove each : rollout.plan().files())
                put(each.file(), each.after(), origin -> origin.ofRollout(rollout.number()));
        }

        void change(String environment, Change change) {
            for (int i = 0; i < change.results().size(); i++) {
                Coordinate file = change.file(environment, change.edits().get(i));
                put(file, change.results().get(i).after(), origin -> origin.ofChange(change.id()));
            }
        }

        void decision(Decided made) {
            if (made.release() > 0) put(made.file(), made.release(), origin -> origin.ofDecision(made));
        }

        private static String key(Coordinate file, long release) {
            return file + " " + release;
        }

        private void put(Coordinate file, long release, UnaryOperator<TimelineEntry.Origin> more) {
            byRelease.merge(
                    key(file, release), more.apply(TimelineEntry.Origin.NONE), (known, none) -> more.apply(known));
        }

        TimelineEntry named(TimelineEntry each) {
            return new TimelineEntry(
                    each.atMillis(),
                    each.file(),
                    each.what(),
                    each.author(),
                    each.text(),
                    each.number(),
                    each.keys(),
                    byRelease.getOrDefault(key(each.file(), each.number()), TimelineEntry.Origin.NONE),
                    each.outcome());
        }
    }
}
