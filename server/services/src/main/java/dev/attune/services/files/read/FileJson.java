package dev.attune.services.files.read;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.positiveOrNull;

import dev.attune.access.FilePermissions;
import dev.attune.api.ApiValues;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.files.FileList;
import dev.attune.api.files.FileLocation;
import dev.attune.api.files.FileResponse;
import dev.attune.api.files.ReleaseInfo;
import dev.attune.api.files.ReleaseList;
import dev.attune.api.files.TunedValue;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.diff.LineDiff;
import dev.attune.config.format.Format;
import dev.attune.config.release.Pointer;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.Release;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.outcomes.ReleaseOutcome;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.TunedKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts files and releases to the records of the REST API. */
public final class FileJson {
    private FileJson() {}

    /** Returns a content in Base64 if a JSON string cannot hold its bytes, and otherwise null. */
    public static @Nullable String encodeUnlessUtf8(Bytes content) {
        return Bytes.utf8(TextFile.shown(content)).equals(content)
                ? null
                : Base64.getEncoder().encodeToString(content.unsafeArray());
    }

    public static FileLocation location(Coordinate file) {
        return new FileLocation(file.environment(), file.application(), file.cluster(), file.file());
    }

    /** Returns null if there are no keys. */
    public static @Nullable List<TunedValue> tunedValues(List<TunedKey> keys) {
        return emptyToNull(keys.stream()
                .map(each -> new TunedValue(each.key(), each.declared(), each.tuned(), each.policy()))
                .toList());
    }

    public static ReleaseInfo release(Release release) {
        return new ReleaseInfo(
                release.number(),
                release.kind().name(),
                release.author(),
                release.message(),
                Instant.ofEpochMilli(release.timeMillis()).toString(),
                release.revision(),
                positiveOrNull(release.parent()),
                release.sha256(),
                release.md5(),
                release.text().size());
    }

    static FileResponse brief(Coordinate file, FileView view) {
        return new FileResponse(
                location(file),
                release(view.release()),
                view.isCurrent(),
                view.format().word(),
                null,
                null,
                null,
                null,
                null);
    }

    /** Returns the file for a caller. A masked value is listed apart, so that no application takes it for a value. */
    static FileResponse view(
            Coordinate file, FileView view, Optional<Map<String, String>> keys, FilePermissions permissions) {
        if (keys.isEmpty()) return withContent(file, view, null, null, null);
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, String> maskedKeys = new LinkedHashMap<>();
        boolean hasMask = keys.get().values().stream().anyMatch(value -> value.contains(MaskedSecrets.MASK));
        Map<String, String> stored = hasMask ? view.keys(file.file()).orElseThrow() : Map.of();
        keys.get().forEach((key, value) -> {
            boolean masked = Secrets.isMasked(file, stored.getOrDefault(key, ""), permissions);
            (masked ? maskedKeys : values).put(key, value);
        });
        return withContent(file, view, values, maskedKeys.isEmpty() ? null : maskedKeys, null);
    }

    /** Returns the file with every secret masked, and the names of the keys that have one. */
    static FileResponse maskedView(Coordinate file, FileView view) {
        Optional<Map<String, String>> keys = view.keys(file.file()).map(LinkedHashMap::new);
        List<String> secretKeys = new ArrayList<>();
        keys.ifPresent(all -> all.replaceAll((key, value) -> {
            String masked = Secrets.mask(value);
            if (!masked.equals(value)) secretKeys.add(key);
            return masked;
        }));
        return withContent(file, view, keys.orElse(null), null, secretKeys);
    }

    private static FileResponse withContent(
            Coordinate file,
            FileView view,
            @Nullable Map<String, String> keys,
            @Nullable Map<String, String> maskedKeys,
            @Nullable List<String> secretKeys) {
        Bytes content = view.release().text();
        String base64 =
                view.format() == Format.BINARY ? Base64.getEncoder().encodeToString(content.unsafeArray()) : null;
        String text = base64 == null ? TextFile.shown(content) : "";
        return new FileResponse(
                location(file),
                release(view.release()),
                view.isCurrent(),
                view.format().word(),
                text,
                base64,
                keys,
                maskedKeys,
                secretKeys);
    }

    static FileList listing(FileListing listing, Optional<String> cluster) {
        List<FileList.Entry> files = new ArrayList<>();
        for (FileListing.Entry entry : listing.files()) {
            if (cluster.isPresent() && !cluster.get().equals(entry.file().cluster())) continue;
            Pointer pointer = entry.pointer();
            files.add(new FileList.Entry(
                    location(entry.file()),
                    pointer.stable(),
                    pointer.revision(),
                    pointer.author(),
                    Instant.ofEpochMilli(pointer.timeMillis()).toString(),
                    pointer.sha256()));
        }
        return new FileList(listing.revision(), files);
    }

    static ReleaseList history(ReleasePage<ReleaseInfo> history) {
        List<ReleaseList.Entry> releases = new ArrayList<>();
        for (ReleaseInfo each : history.releases()) {
            ReleaseOutcome outcome = Objects.requireNonNull(history.outcomes().get(each.release()));
            ReleaseOutcome.Copy copy = outcome.copy();
            releases.add(new ReleaseList.Entry(
                    each,
                    history.gray().contains(each.release()),
                    outcome.state().word(),
                    history.rules().get(each.release()),
                    history.emergencies().contains(each.release()) ? true : null,
                    outcome.state() != ReleaseOutcome.State.ABORTED || outcome.result() == null
                            ? null
                            : outcome.result().word(),
                    outcome.stopped() ? true : null,
                    copy == null ? null : copy.mergedWith(),
                    copy != null && outcome.wasCurrent() ? ApiValues.time(outcome.timeMillis()) : null,
                    outcome.hidden() ? true : null));
        }
        return new ReleaseList(
                history.revision(), positiveOrNull(history.current()), releases, positiveOrNull(history.before()));
    }

    static DiffResponse difference(ReleaseDiff difference, long keysUpToLines, long context) {
        List<DiffResponse.Line> lines =
                selectLines(difference.lines(), context).map(FileJson::line).toList();
        if (difference.lines().size() > keysUpToLines)
            return new DiffResponse(difference.from(), difference.to(), lines, List.of(), true);
        return new DiffResponse(
                difference.from(),
                difference.to(),
                lines,
                changedKeys(difference.keys().get()),
                null);
    }

    public static List<DiffResponse.Key> changedKeys(List<KeyDiff.Entry> keys) {
        return keys.stream()
                .map(each -> new DiffResponse.Key(each.key(), each.before(), each.after(), each.profile()))
                .toList();
    }

    /** Returns the lines that are at most {@code context} lines from a change, and the last line. */
    private static Stream<LineDiff.Line> selectLines(List<LineDiff.Line> all, long context) {
        if (context >= all.size()) return all.stream();
        BitSet near = new BitSet();
        for (int i = 0; i < all.size(); i++)
            if (all.get(i).kind() != LineDiff.Kind.SAME)
                near.set((int) Math.max(near.length(), i - context), (int) Math.min(all.size(), i + context + 1));
        near.set(all.size() - 1);
        return near.stream().mapToObj(all::get);
    }

    private static DiffResponse.Line line(LineDiff.Line line) {
        return new DiffResponse.Line(
                switch (line.kind()) {
                    case SAME -> "same";
                    case REMOVED -> "removed";
                    case ADDED -> "added";
                },
                line.before() > 0 ? line.before() : null,
                line.after() > 0 ? line.after() : null,
                line.text());
    }
}
