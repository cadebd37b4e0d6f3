package dev.attune.workflows.timeline;

import static dev.attune.api.ApiValues.time;

import dev.attune.access.Principal;
import dev.attune.api.tuning.KeyTimeline;
import dev.attune.api.tuning.KeyTimeline.Entry;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.outcomes.HistoryGap;
import dev.attune.services.files.outcomes.ReleaseOutcome.Deletion;
import dev.attune.services.files.outcomes.ReleaseOutcome.State;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.node.autopilot.Decisions;
import dev.attune.workflows.history.FileEvent;
import dev.attune.workflows.history.HistoryService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the timeline of a key from the events of its file and the decisions of its policies. Thread-safe; blocks. */
public final class KeyTimelineService {
    private static final int EVENTS_MAX = 200;
    private static final int VALUES_LENGTH_MAX = 4 << 20;

    private final KeyspaceClient store;
    private final HistoryService history;
    private final Decisions decisions;

    public KeyTimelineService(KeyspaceClient store, HistoryService history, Decisions decisions) {
        this.store = store;
        this.history = history;
        this.decisions = decisions;
    }

    /** Returns the newest entries, oldest first. Fails with {@code NOT_FOUND} if the file does not exist. */
    public KeyTimeline of(Principal caller, Coordinate file, String key, int limit) {
        List<FileEvent> events = history.listEvents(caller, file, EVENTS_MAX).reversed();
        if (store.one(FileKeys.pointer(file), ReadLevel.STALE).isEmpty())
            throw new AttuneException(ErrorCode.NOT_FOUND, "There is no file " + file + ".");
        List<Entry> entries = listChanges(events, new Versions(file, key));
        entries.addAll(decisions.listOfKey(caller, file, key, limit));
        entries.sort(Comparator.comparing(each -> Instant.parse(each.time())));
        List<Entry> folded = new ArrayList<>();
        for (Entry each : entries) if (folded.isEmpty() || !repeats(each, folded.getLast())) folded.add(each);
        return new KeyTimeline(
                folded.stream().skip(Math.max(0, folded.size() - limit)).toList());
    }

    private static boolean repeats(Entry entry, Entry last) {
        return entry.value() == null
                && entry.removed() == null
                && entry.by().equals(last.by())
                && entry.text().equals(last.text());
    }

    /** Returns the entries of the events that changed the key. The first current value is listed too, so that a chart has a start. */
    private static List<Entry> listChanges(List<FileEvent> events, Versions versions) {
        List<Entry> entries = new ArrayList<>();
        boolean started = false;
        for (FileEvent event : events) {
            Version after = versions.read(event.release()).orElse(null);
            if (after == null) continue;
            Version before = versions.read(event.replaced()).orElse(null);
            boolean current = event.state() == State.RELEASED;
            if (before == null && current && started)
                entries.add(new Entry(
                        time(event.timeMillis()), HistoryGap.KIND, "", HistoryGap.describe(event.replaced()), 0));
            boolean changed = before == null || !Objects.equals(before.value, after.value);
            if (started || !current ? changed : after.value != null) entries.add(toEntry(event, after));
            started |= current;
        }
        return entries;
    }

    private static Entry toEntry(FileEvent event, Version version) {
        String value = version.value == null ? null : Secrets.mask(version.value);
        String message = event.release() == 0 ? event.message() : version.message;
        State state = event.state();
        boolean current = state == State.RELEASED;
        // Only a value that was current is listed as one, so that a chart follows what the instances had.
        String text = current
                ? message
                : (Objects.requireNonNullElse(value, "") + " (release " + event.release() + ", "
                                + (event.stopped() ? "stopped" : state.word()) + ") " + message)
                        .strip();
        return new Entry(
                time(event.timeMillis()),
                current ? version.kind : state.name(),
                event.author(),
                text,
                event.release(),
                current ? value : null,
                current && value == null ? true : null,
                event.outcome().word(),
                event.stopped() ? true : null);
    }

    /** A release without its content, which may be large. The value is null if it lacks the key. */
    private record Version(
            String kind, String message, @Nullable String value) {}

    /** Reads one key from the releases of a file, each of them once. */
    private final class Versions {
        private final Coordinate file;
        private final String key;
        private final Map<Long, Optional<Version>> byNumber = new HashMap<>();
        private long length;

        Versions(Coordinate file, String key) {
            this.file = file;
            this.key = key;
        }

        /** Returns empty for a release that is not retained. The number 0 stands for the deleted file. */
        Optional<Version> read(long release) {
            if (release == 0) return Optional.of(new Version(Deletion.EVENT, "", null));
            return byNumber.computeIfAbsent(
                    release,
                    _ -> store.one(FileKeys.release(file, release), ReadLevel.STALE)
                            .map(each -> summarize(StoredRelease.decode(each))));
        }

        private Version summarize(StoredRelease stored) {
            String value = stored.keys(file.file(), NodeLimits.parsing()).get(key);
            length += value == null ? 0 : value.length();
            if (length > VALUES_LENGTH_MAX)
                throw new AttuneException(
                        ErrorCode.TOO_LARGE,
                        "The past values of the key exceed " + VALUES_LENGTH_MAX
                                + " characters. Use the history of the file.");
            return new Version(stored.release().kind().name(), stored.release().message(), value);
        }
    }
}
