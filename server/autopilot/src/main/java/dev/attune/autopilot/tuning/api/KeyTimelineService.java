package dev.attune.autopilot.tuning.api;

import static dev.attune.api.ApiValues.time;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.tuning.KeyTimeline;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.outcomes.HistoryGap;
import dev.attune.services.outcomes.ReleaseOutcome;
import dev.attune.services.secrets.Secrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the timeline of a key from its releases and the decisions of its policies, with authors and reasons. */
public final class KeyTimelineService {
    private static final int RELEASES_MAX = 200;

    private final KeyspaceClient reads;
    private final PolicyQueryService views;

    public KeyTimelineService(KeyspaceClient reads, PolicyQueryService views) {
        this.reads = reads;
        this.views = views;
    }

    /** An entry. The value is null if it did not change or was removed. */
    private record Line(
            long atMillis, String what, String by, @Nullable String value, String text, long number, boolean removed) {
        Line(long atMillis, String what, String by, String text, long number) {
            this(atMillis, what, by, null, text, number, false);
        }

        boolean repeats(Line other) {
            return value == null && !removed && by.equals(other.by) && text.equals(other.text);
        }
    }

    /** Returns the newest entries, oldest first. Fails with {@code NOT_FOUND} if the file does not exist. */
    public KeyTimeline of(Principal caller, Coordinate file, String key, int limit) {
        caller.require(file, Verb.READ);
        Optional<KeyValue> found = reads.one(FileKeys.pointer(file), ReadLevel.LINEARIZABLE);
        Pointer pointer = found.map(Pointer::decode)
                .orElseThrow(() -> new AttuneException(ErrorCode.NOT_FOUND, "There is no file " + file + "."));
        List<PolicyQueryService.Released> releases = readReleases(file, key, pointer);
        List<Line> lines = released(releases);
        decided(caller, file, key, limit, lines);
        return toTimeline(lines, limit);
    }

    /** Reads the newest releases and the current release, which can be much older if it is a promoted canary. */
    private List<PolicyQueryService.Released> readReleases(Coordinate file, String key, Pointer pointer) {
        List<PolicyQueryService.Released> newest = views.released(file, key, pointer.latest(), RELEASES_MAX);
        if (pointer.isDeleted() || pointer.stable() > pointer.latest() - RELEASES_MAX) return newest;
        List<PolicyQueryService.Released> current = views.released(file, key, pointer.stable(), 1);
        return Stream.concat(current.stream(), newest.stream())
                .sorted(Comparator.comparingLong(PolicyQueryService.Released::timeMillis))
                .toList();
    }

    /** Returns the entries of the releases that changed the key. */
    private static List<Line> released(List<PolicyQueryService.Released> releases) {
        List<Line> lines = new ArrayList<>();
        PolicyQueryService.Released before = null;
        NavigableSet<Long> numbers = new TreeSet<>();
        for (PolicyQueryService.Released each : releases) if (each.number() > 0) numbers.add(each.number());
        for (PolicyQueryService.Released each : releases) {
            String value = Objects.requireNonNullElse(each.value(), "");
            // Releases below the lowest number may exist, but were not read.
            if (before != null
                    && each.outcome() == ReleaseOutcome.State.RELEASED
                    && each.replaced() > numbers.first()
                    && !numbers.contains(each.replaced()))
                lines.add(new Line(each.timeMillis(), HistoryGap.KIND, "", HistoryGap.describe(each.replaced()), 0));
            else if (before != null && Objects.equals(each.value(), before.value())) continue;
            if (each.outcome() != ReleaseOutcome.State.RELEASED) {
                // An event without a value, so that the line of values follows what was current.
                String text = Secrets.mask(value) + " (release " + each.number() + ", "
                        + each.outcome().word() + ") " + each.message();
                lines.add(
                        new Line(each.timeMillis(), each.outcome().name(), each.author(), text.strip(), each.number()));
                continue;
            }
            boolean removed = before != null && each.value() == null;
            before = each;
            lines.add(new Line(
                    each.timeMillis(),
                    each.kind(),
                    each.author(),
                    each.value() == null ? null : Secrets.mask(value),
                    each.message(),
                    each.number(),
                    removed));
        }
        return lines;
    }

    private void decided(Principal caller, Coordinate file, String key, int limit, List<Line> lines) {
        TimelineSentences sentences = new TimelineSentences();
        List<AppPolicies> apps = views.list(caller, file.environment());
        for (AppPolicies app : apps)
            for (LoadedPolicy each : app.tuning()) {
                if (!each.target().equals(file) || !each.spec().keys().contains(key)) continue;
                PolicyQueryService.fold(views.decisions(each.id(), 0, limit, false))
                        .forEach(one -> add(lines, each.id(), one, sentences));
            }
    }

    private static void add(
            List<Line> lines, PolicyId id, PolicyQueryService.Folded folded, TimelineSentences sentences) {
        PolicyQueryService.Shown shown = folded.newest();
        DecisionEntry.Said said = shown.entry().said();
        // A decision that made a release is already listed as that release.
        if (shown.entry().made().release() == 0)
            lines.add(new Line(
                    shown.entry().atMillis(),
                    said.code().isEmpty() ? said.outcome() : said.code(),
                    id.principal(),
                    sentences.retain(said.sentence()),
                    shown.entry().number()));
        for (OutcomeEntry each : shown.outcomes())
            if (each.release() == 0)
                lines.add(new Line(
                        each.atMillis(),
                        each.what().name(),
                        each.by(),
                        sentences.retain(each.sentence()),
                        shown.entry().number()));
    }

    private static KeyTimeline toTimeline(List<Line> lines, int limit) {
        List<Line> folded = new ArrayList<>();
        for (Line each :
                lines.stream().sorted(Comparator.comparingLong(Line::atMillis)).toList())
            if (folded.isEmpty() || !each.repeats(folded.get(folded.size() - 1))) folded.add(each);
        return new KeyTimeline(folded.stream()
                .skip(Math.max(0, folded.size() - limit))
                .map(each -> new KeyTimeline.Entry(
                        time(each.atMillis()),
                        each.what(),
                        each.by(),
                        each.text(),
                        each.number(),
                        each.value(),
                        each.removed() ? true : null))
                .toList());
    }
}
