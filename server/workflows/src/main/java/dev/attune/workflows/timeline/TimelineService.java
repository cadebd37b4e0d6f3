package dev.attune.workflows.timeline;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.positiveOrNull;
import static dev.attune.api.ApiValues.time;
import static dev.attune.api.ApiValues.timeOrNull;

import dev.attune.access.Principal;
import dev.attune.api.overview.TimelinePage;
import dev.attune.api.overview.TimelinePage.Entry;
import dev.attune.api.overview.TimelinePage.Origin;
import dev.attune.config.change.Change;
import dev.attune.config.diff.FlagDiff;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.PackedKeys;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.delivery.rollouts.RolloutService;
import dev.attune.services.files.outcomes.HistoryGap;
import dev.attune.services.files.outcomes.ReleaseOutcome.Deletion;
import dev.attune.services.files.outcomes.ReleaseOutcome.State;
import dev.attune.services.files.read.FileJson;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.node.autopilot.Decided;
import dev.attune.services.node.autopilot.Decisions;
import dev.attune.workflows.history.FileEvent;
import dev.attune.workflows.history.HistoryService;
import dev.attune.workflows.history.TimePage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the timeline of an application: the events of its files with their changed keys, policy decisions that created no release, and rollouts that
 * have not committed. Thread-safe; blocks.
 */
public final class TimelineService {
    /** A page ends after the keys of this much content were compared. */
    private static final int COMPARED_BYTES = 3 << 20;

    // The objects of a changed key, without its text.
    private static final int KEY_BYTES = 200;
    private static final int ENTRY_BYTES = 500;
    private static final Origin NO_ORIGIN = new Origin(null, null, null, null, null, null);

    private final KeyspaceClient store;
    private final HistoryService history;
    private final RolloutService rollouts;
    private final Decisions decisions;

    public TimelineService(KeyspaceClient store, HistoryService history, RolloutService rollouts, Decisions decisions) {
        this.store = store;
        this.history = history;
        this.rollouts = rollouts;
        this.decisions = decisions;
    }

    /**
     * Returns the events before a time, newest first. The page has at least {@code limit} entries if there are that many, unless they are large.
     *
     * @param memory grows to hold the page and its encoded form
     */
    public TimelinePage of(
            Principal caller,
            String environment,
            String application,
            long beforeMillis,
            int limit,
            Reservation memory) {
        TimePage<FileEvent> events = history.listEvents(caller, environment, application, beforeMillis, limit);
        List<Decided> decided = decisions.newest(caller, environment, application);
        TimePage<List<Entry>> page = new TimePage<>(beforeMillis, limit);
        page.dropBefore(events.fromMillis());
        for (Decided each : decided)
            if (each.release() == 0)
                page.add(
                        each.atMillis(),
                        List.of(toNote(
                                each.atMillis(),
                                each.file(),
                                each.outcome(),
                                each.policy(),
                                each.sentence(),
                                new Origin(null, null, each.policy(), each.number(), null, null))));
        for (RolloutRecord each : rollouts.list(caller, environment).records())
            if (each.phase() != Phase.COMMITTED) addUncommitted(each, application, page);
        new KeyComparison(page, decided, memory).addAll(events.list());
        return new TimelinePage(page.list().stream().flatMap(List::stream).toList(), timeOrNull(page.fromMillis()));
    }

    private void addUncommitted(RolloutRecord rollout, String application, TimePage<List<Entry>> page) {
        long millis = rollout.times().phaseMillis();
        for (FileMove move : rollout.plan().files())
            if (move.file().application().equals(application))
                page.add(
                        millis,
                        List.of(toNote(
                                millis,
                                move.file(),
                                rollout.phase().name(),
                                readAuthor(rollout),
                                rollout.reason().isEmpty() ? rollout.plan().message() : rollout.reason(),
                                new Origin(rollout.number(), null, null, null, null, null))));
    }

    private String readAuthor(RolloutRecord rollout) {
        return Optional.ofNullable(emptyToNull(rollout.plan().change()))
                .flatMap(id -> store.one(Change.key(rollout.environment(), id), ReadLevel.STALE))
                .map(each -> Change.decode(each.value()).author())
                .orElse(rollout.plan().author());
    }

    private static Entry toNote(long millis, Coordinate file, String what, String by, String text, Origin origin) {
        return new Entry(time(millis), file.cluster(), file.file(), what, by, text, null, null, List.of(), origin);
    }

    /** Adds events with their changed keys to one page, one at a time, and ends the page early if they are large. */
    private final class KeyComparison {
        private final TimePage<List<Entry>> page;
        private final List<Decided> decided;
        private final Reservation memory;
        private long comparedBytes;
        private long resultBytes;

        KeyComparison(TimePage<List<Entry>> page, List<Decided> decided, Reservation memory) {
            this.page = page;
            this.decided = decided;
            this.memory = memory;
        }

        void addAll(List<FileEvent> events) {
            long lastMillis = 0;
            boolean fits = true;
            for (FileEvent event : events) {
                boolean mayEnd = event.timeMillis() < lastMillis;
                boolean full = !fits || comparedBytes >= COMPARED_BYTES || event.timeMillis() < page.fromMillis();
                List<Entry> entries = full && mayEnd ? List.of() : describe(event);
                fits = resultBytes <= memory.bytes()
                        || (resultBytes <= memory.limit() && memory.tryResize(resultBytes));
                if (mayEnd && (full || !fits)) {
                    page.dropBefore(event.timeMillis() + 1);
                    return;
                }
                if (!fits) overdraw();
                page.add(event.timeMillis(), entries);
                lastMillis = event.timeMillis();
            }
        }

        /** Returns the entry of an event, and that of a gap if its predecessor was purged or removed by retention. */
        private List<Entry> describe(FileEvent event) {
            Coordinate file = event.file();
            StoredRelease before = read(file, event.replaced());
            StoredRelease after = read(file, event.release());
            if (after == null && event.release() > 0) return List.of();
            boolean gap = before == null && event.replaced() > 0;
            List<KeyDiff.Entry> keys = gap ? List.of() : compare(file.file(), before, after);
            String text = after == null ? event.message() : after.release().message();
            resultBytes +=
                    ENTRY_BYTES + (long) MemoryBudget.READ_WEIGHT * (file.file().length() + text.length());
            for (KeyDiff.Entry each : keys)
                resultBytes += KEY_BYTES + (long) MemoryBudget.READ_WEIGHT * each.countCharacters();
            Entry entry = new Entry(
                    time(event.timeMillis()),
                    file.cluster(),
                    file.file(),
                    after == null ? Deletion.EVENT : after.release().kind().name(),
                    event.author(),
                    text,
                    positiveOrNull(event.release()),
                    after == null ? null : event.state().word(),
                    FileJson.changedKeys(keys.stream()
                            .map(key -> Secrets.maskValues(file.file(), key))
                            .toList()),
                    toOrigin(event, after));
            if (!gap || event.state() != State.RELEASED) return List.of(entry);
            return List.of(
                    entry,
                    toNote(
                            event.timeMillis(),
                            file,
                            HistoryGap.KIND,
                            "",
                            HistoryGap.describe(event.replaced()),
                            NO_ORIGIN));
        }

        private Origin toOrigin(FileEvent event, @Nullable StoredRelease release) {
            Optional<Decided> decision = decided.stream()
                    .filter(each -> release != null
                            && each.release() == event.release()
                            && each.file().equals(event.file()))
                    .findFirst();
            return new Origin(
                    positiveOrNull(event.rollout()),
                    emptyToNull(event.change()),
                    decision.map(Decided::policy).orElse(null),
                    decision.map(Decided::number).orElse(null),
                    release != null && release.gray() && event.state() == State.RELEASED
                            ? time(release.release().timeMillis())
                            : null,
                    release != null && release.emergency() ? true : null);
        }

        private @Nullable StoredRelease read(Coordinate file, long release) {
            return release == 0
                    ? null
                    : store.one(FileKeys.release(file, release), ReadLevel.STALE)
                            .map(StoredRelease::decode)
                            .orElse(null);
        }

        private List<KeyDiff.Entry> compare(
                String name, @Nullable StoredRelease before, @Nullable StoredRelease after) {
            return new FlagDiff(name, toFlags(name, before), toFlags(name, after), NodeLimits.parsing())
                    .summarize(KeyDiff.between(parse(name, before), parse(name, after)));
        }

        private static Bytes toFlags(String name, @Nullable StoredRelease stored) {
            return stored == null || !name.equals(FlagSources.FILE)
                    ? Bytes.EMPTY
                    : stored.release().text();
        }

        private Map<String, String> parse(String name, @Nullable StoredRelease stored) {
            if (stored == null) return Map.of();
            comparedBytes += stored.release().text().size();
            return PackedKeys.pack(
                    stored.keys(name, NodeLimits.parsing()), stored.release().sha256());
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
    }
}
