package dev.attune.workflows.timeline;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.change.Change;
import dev.attune.config.diff.FlagDiff;
import dev.attune.config.diff.KeyDiff;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.Release;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.autopilot.Decided;
import dev.attune.services.autopilot.Decisions;
import dev.attune.services.changes.ChangeService;
import dev.attune.services.files.FileListing;
import dev.attune.services.files.FileService;
import dev.attune.services.files.FileView;
import dev.attune.services.files.ReleasePage;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.outcomes.ReleaseOutcome;
import dev.attune.services.outcomes.ReleaseOutcome.Deletion;
import dev.attune.services.rollouts.RolloutService;
import dev.attune.services.secrets.Secrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Builds the timeline of an application: its releases with their causes, deletions, policy decisions that created no
 * release, and rollouts that have not committed. Thread-safe; blocks.
 */
public final class TimelineService {
    /** The number of releases of a file that are read at once. */
    private static final int RELEASES = 20;

    /** A page ends after the keys of this much content were compared. */
    private static final int COMPARED_BYTES = 3 << 20;
    // The objects of a changed key, without its text.
    private static final int KEY_BYTES = 200;
    private static final int ENTRY_BYTES = 500;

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
     * A page of the timeline, newest first.
     *
     * @param beforeMillis the cursor for the next page; 0 on the last page
     */
    public record Page(List<TimelineEntry> entries, long beforeMillis) {}

    /**
     * Returns the events before a time, newest first. The page has at least {@code limit} entries if there are that many, unless they are large.
     *
     * @param memory grows to hold the page and its encoded form
     */
    public Page of(
            Principal caller,
            String environment,
            String application,
            long beforeMillis,
            int limit,
            Reservation memory) {
        caller.require(List.of(Verb.READ), environment, application, "");
        Page page = readPage(caller, environment, application, beforeMillis, limit);
        return new KeyComparison(caller, memory).addKeys(page);
    }

    private Page readPage(Principal caller, String environment, String application, long beforeMillis, int limit) {
        TimelinePageBuilder page = new TimelinePageBuilder(beforeMillis, limit);
        FileListing present = files.list(caller, environment, application, ReadLevel.LINEARIZABLE);
        FileListing deleted =
                files.listDeleted(caller, environment, application, ReadLevel.atLeast(present.revision()));
        FileListing listing = new FileListing(
                deleted.revision(),
                Stream.concat(present.files().stream(), deleted.files().stream())
                        .toList());
        ReleaseReader reader = new ReleaseReader(caller, ReadLevel.atLeast(listing.revision()), beforeMillis, page);
        // One file at a time, so that the memory does not grow with the number of files.
        for (Coordinate file :
                listing.files().stream().map(FileListing.Entry::file).distinct().toList()) reader.read(file, 0);
        return completePage(caller, environment, application, page, reader.copies);
    }

    /** Adds the entries that are not releases, and the origins of the releases. */
    private Page completePage(
            Principal caller,
            String environment,
            String application,
            TimelinePageBuilder builder,
            Map<String, Long> copies) {
        List<Decided> decided = decisions.newest(caller, environment, application);
        List<RolloutRecord> moved = rollouts.list(caller, environment).records();

        listDecisionsWithoutRelease(decided).forEach(builder::add);
        addUncommitted(moved, application, builder);
        Page page = builder.build();
        Origins origins = new Origins(page.entries, copies);
        moved.forEach(origins::rollout);

        decided.forEach(origins::decision);
        changes.scan(caller, environment, "", each -> {
            origins.change(environment, each);
            return true;
        });
        return new Page(page.entries.stream().map(origins::withOrigin).toList(), page.beforeMillis);
    }

    /** Adds releases and deletions to one page. */
    private final class ReleaseReader {
        private final Principal caller;
        private final ReadLevel level;
        private final long beforeMillis;
        private final TimelinePageBuilder page;
        // The merged copies that became current, by the keys of their originals.
        private final Map<String, Long> copies = new HashMap<>();

        ReleaseReader(Principal caller, ReadLevel level, long beforeMillis, TimelinePageBuilder page) {
            this.caller = caller;
            this.level = level;
            this.beforeMillis = beforeMillis;
            this.page = page;
        }

        void read(Coordinate file, long before) {
            ReleasePage<ReleaseSummary> history = addReleases(file, before, RELEASES);
            if (history.before() == 0) return;
            List<ReleaseSummary> read = history.releases();
            long oldestMillis =
                    read.isEmpty() ? beforeMillis : read.get(read.size() - 1).timeMillis();
            if (oldestMillis >= beforeMillis) {
                read(file, history.before());
                return;
            }
            page.dropBefore(oldestMillis);
            // An older release may have become current during the time that this page covers.

            for (Map.Entry<Long, Long> each : history.activations().entrySet())
                if (each.getKey() < history.before() && page.covers(each.getValue()))
                    addReleases(file, each.getKey() + 1, 1);
        }

        private ReleasePage<ReleaseSummary> addReleases(Coordinate file, long before, int limit) {
            ReleasePage<ReleaseSummary> history = files.history(caller, file, before, limit, level, ReleaseSummary::of);
            history.releases().forEach(each -> each.addTo(page, file, history, copies));
            return history;
        }
    }

    /** A release without its content, which is read only if the release is on the page. */
    private record ReleaseSummary(long number, long timeMillis, String kind, String author, String message) {
        static ReleaseSummary of(Release release) {
            return new ReleaseSummary(
                    release.number(), release.timeMillis(), release.kind().name(), release.author(), release.message());
        }

        void addTo(TimelinePageBuilder page, Coordinate file, ReleasePage<?> history, Map<String, Long> copies) {
            ReleaseOutcome outcome = Objects.requireNonNull(history.outcomes().get(number));
            Deletion deletion = outcome.deletion();
            if (deletion != null)
                page.add(new TimelineEntry(
                        deletion.timeMillis(),
                        file,
                        Deletion.EVENT,
                        deletion.author(),
                        deletion.message(),
                        0,
                        deletion.release(),
                        List.of(),
                        TimelineEntry.Origin.NONE.ofRollout(deletion.rollout()),
                        ""));
            if (outcome.hidden()) return;

            if (outcome.copy() != null)
                copies.put(Origins.key(file, outcome.copy().original()), number);
            boolean promoted = outcome.wasCurrent() && history.gray().contains(number);
            page.add(new TimelineEntry(
                    outcome.timeMillis(),
                    file,
                    kind,
                    author,
                    message,
                    number,
                    outcome.replaced(),
                    List.of(),
                    TimelineEntry.Origin.NONE.ofRelease(
                            promoted ? timeMillis : 0, history.emergencies().contains(number)),
                    outcome.state().word()));
        }
    }

    /** Adds the changed keys to the releases of one page, one release at a time, and ends the page early if they are large. */
    private final class KeyComparison {
        private final Principal caller;
        private final List<TimelineEntry> done = new ArrayList<>();
        private final Reservation memory;

        private long comparedBytes;
        private long resultBytes;
        private boolean full;
        private int gaps;

        KeyComparison(Principal caller, Reservation memory) {
            this.memory = memory;

            this.caller = caller;
        }

        Page addKeys(Page page) {

            for (TimelineEntry each : page.entries) add(each);
            return new Page(
                    done,
                    done.size() - gaps < page.entries.size()
                            ? page.entries.get(done.size() - gaps).atMillis() + 1
                            : page.beforeMillis);
        }

        private void add(TimelineEntry entry) {
            if (full && mayEndBefore(entry)) return;
            List<KeyDiff.Entry> keys;
            try {
                keys = KeyDiff.between(
                        readKeys(entry.file(), entry.replaced()), readKeys(entry.file(), entry.number()));
                keys = new FlagDiff(
                                entry.file().file(),
                                readFlags(entry.file(), entry.replaced()),
                                readFlags(entry.file(), entry.number()),
                                NodeLimits.parsing())
                        .summarize(keys);
            } catch (AttuneException e) {
                if (e.code() != ErrorCode.NOT_FOUND) throw e;
                appendWithGap(entry);
                return;
            }
            append(entry, keys);
        }

        private Bytes readFlags(Coordinate file, long release) {
            return release == 0 || !file.file().equals(FlagSources.FILE)
                    ? Bytes.EMPTY
                    : files.read(caller, file, release, ReadLevel.STALE)
                            .release()
                            .text();
        }

        /** Adds an entry whose predecessor was purged, or removed by retention. */
        private void appendWithGap(TimelineEntry entry) {
            int before = done.size();
            append(entry, List.of());
            boolean tookEffect = entry.number() == 0 || entry.outcome().equals(ReleaseOutcome.State.RELEASED.word());
            if (done.size() == before || !tookEffect || entry.replaced() == 0) return;
            done.add(entry.toGap());
            gaps++;
        }

        private boolean mayEndBefore(TimelineEntry entry) {
            return !done.isEmpty()
                    && entry.atMillis() != done.get(done.size() - 1).atMillis();
        }

        private void append(TimelineEntry entry, List<KeyDiff.Entry> keys) {
            resultBytes += ENTRY_BYTES
                    + (long) MemoryBudget.READ_WEIGHT
                            * (entry.file().file().length() + entry.text().length());
            for (KeyDiff.Entry each : keys)
                resultBytes += KEY_BYTES + (long) MemoryBudget.READ_WEIGHT * each.countCharacters();
            boolean fits =
                    resultBytes <= memory.bytes() || (resultBytes <= memory.limit() && memory.tryResize(resultBytes));
            full |= !fits || comparedBytes >= COMPARED_BYTES;
            if (!fits && mayEndBefore(entry)) return;
            if (!fits) overdraw();
            done.add(entry.withKeys(keys.stream().map(Secrets::maskValues).toList()));
        }

        /** Reserves memory beyond the limit for an entry that the page must include. */
        private void overdraw() {
            if (resultBytes > 2 * memory.limit())
                throw new AttuneException(
                        ErrorCode.TOO_LARGE,
                        "The changed keys of one release or change need more than " + 2 * memory.limit()
                                + " bytes of memory, this node's limit for a timeline (derived from ATTUNE_HEAP). Read the history of each file instead.");
            memory.require(resultBytes);
        }

        private Map<String, String> readKeys(Coordinate file, long release) {
            return release == 0 ? Map.of() : parseKeys(file, files.read(caller, file, release, ReadLevel.STALE));
        }

        private Map<String, String> parseKeys(Coordinate file, FileView view) {
            comparedBytes += view.release().text().size();
            return view.keys(file.file()).orElse(Map.of());
        }
    }

    /**
     * Returns entries for the decisions that created no release. The others appear as the origins of their releases.
     */
    private static List<TimelineEntry> listDecisionsWithoutRelease(List<Decided> decided) {
        return decided.stream()
                .filter(each -> each.release() == 0)
                .map(each -> new TimelineEntry(
                        each.atMillis(),
                        each.file(),
                        each.outcome(),
                        each.policy(),
                        each.sentence(),
                        0,
                        0,
                        List.of(),
                        TimelineEntry.Origin.NONE.ofDecision(each),
                        ""))
                .toList();
    }

    /** Adds the rollouts that have not committed. The others appear as the origins of their releases. */
    private static void addUncommitted(List<RolloutRecord> rollouts, String application, TimelinePageBuilder page) {
        for (RolloutRecord each : rollouts) {
            if (each.phase() == Phase.COMMITTED) continue;
            for (FileMove move : each.plan().files())
                if (move.file().application().equals(application))
                    page.add(new TimelineEntry(
                            each.times().phaseMillis(),
                            move.file(),
                            each.phase().name(),
                            each.plan().author(),
                            each.reason().isEmpty() ? each.plan().message() : each.reason(),
                            0,
                            0,
                            List.of(),
                            TimelineEntry.Origin.NONE.ofRollout(each.number()),
                            ""));
        }
    }

    /** Collects the origin of each release on a page. */
    private static final class Origins {
        private final Map<String, TimelineEntry.Origin> byRelease = new HashMap<>();
        private final Map<String, Long> copies;

        Origins(List<TimelineEntry> entries, Map<String, Long> copies) {
            this.copies = copies;
            for (TimelineEntry each : entries)
                if (each.number() > 0) byRelease.put(key(each.file(), each.number()), each.by());
        }

        void rollout(RolloutRecord rollout) {
            if (!rollout.kind().changesFiles()) return;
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
            String own = key(file, release);
            String shown = byRelease.containsKey(own) ? own : key(file, copies.getOrDefault(own, release));
            byRelease.computeIfPresent(shown, (same, known) -> more.apply(known));
        }

        TimelineEntry withOrigin(TimelineEntry each) {
            return new TimelineEntry(
                    each.atMillis(),
                    each.file(),
                    each.what(),
                    each.author(),
                    each.text(),
                    each.number(),
                    each.replaced(),
                    each.keys(),
                    byRelease.getOrDefault(key(each.file(), each.number()), each.by()),
                    each.outcome());
        }
    }
}
