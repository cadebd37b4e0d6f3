package dev.attune.services.delivery.changes;

import dev.attune.api.ApiValues;
import dev.attune.api.changes.RollbackPlan;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.files.FileLocation;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.diff.LineDiff;
import dev.attune.config.format.Format;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.References;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.read.ReleaseDiff;
import dev.attune.services.files.secrets.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects the diffs of a rollback's files, in limited size and with secrets masked. Not thread-safe. */
final class RollbackDiff {
    private static final int FILE_ENTRIES_MAX = 100;
    private static final int ENTRIES_MAX = 2_000;
    private static final int TEXT_LENGTH_MAX = 300;

    private final List<RollbackPlan.File> files = new ArrayList<>();
    private int entries;
    private String digest = "";

    /** The content of a file, the values of its references, and the declared values in which it differs from the current release alone. */
    record Side(
            long release, Format format, Bytes content, Map<String, String> bindings, List<KeyDiff.Entry> redeclared) {
        static final Side ABSENT = new Side(0, Format.TEXT, Bytes.EMPTY, Map.of());

        Side(long release, Format format, Bytes content, Map<String, String> bindings) {
            this(release, format, content, bindings, List.of());
        }

        /** Returns a stored release without its references. Number 0 stands for no file. */
        static Side read(FileSnapshot file, long number) {
            if (number == 0) return ABSENT;
            StoredRelease stored = file.readRelease(number);
            return new Side(
                    number,
                    stored.formatOf(file.file().file()),
                    stored.release().text(),
                    Map.of());
        }

        boolean hasSameValues(Side other) {
            return (release == 0) == (other.release == 0)
                    && format == other.format
                    && redeclared.equals(other.redeclared)
                    && content.equals(other.content)
                    && References.foreign(bindings).equals(References.foreign(other.bindings));
        }

        private Map<String, String> readValues(FileSnapshot file) {
            Map<String, String> values = file.readValues(format, content);
            References.foreign(bindings).forEach((name, value) -> values.put("${" + name + "}", value));
            return values;
        }

        private String toText() {
            return format == Format.BINARY
                    ? "binary, " + content.size() + " bytes, SHA-256 " + Digests.sha256(content)
                    : TextFile.shown(content);
        }
    }

    void add(FileSnapshot snapshot, Side now, Side then, List<String> importers, List<String> emergencies) {
        Coordinate file = snapshot.file();
        List<KeyDiff.Entry> keys =
                new ArrayList<>(KeyDiff.between(now.readValues(snapshot), then.readValues(snapshot)));
        keys.addAll(then.redeclared);
        List<LineDiff.Line> lines = !keys.isEmpty()
                ? List.of()
                : ReleaseDiff.compareLines(file.file(), snapshot.format(), now.toText(), then.toText()).stream()
                        .filter(each -> each.kind() != LineDiff.Kind.SAME)
                        .toList();
        // Without the current release, so that a tuning step does not outdate a reviewed plan.
        // Each plan encrypts an earlier plaintext again, so only the current secrets count.
        digest = Digests.sha256(Bytes.utf8(digest + file + " " + then.release + Secrets.mask(keys.toString() + lines)
                + Secrets.tokens(TextFile.shown(now.content))));
        int all = keys.size() + lines.size();
        int shown = Math.min(all, Math.min(FILE_ENTRIES_MAX, ENTRIES_MAX - entries));
        entries += shown;
        files.add(new RollbackPlan.File(
                locate(file),
                now.release,
                then.release,
                keys.stream()
                        .limit(shown)
                        .map(each -> Secrets.maskValues(file.file(), each).mapValues(RollbackDiff::show))
                        .map(each -> new DiffResponse.Key(show(each.key()), each.before(), each.after(), null))
                        .toList(),
                lines.stream()
                        .limit(shown)
                        .map(each -> new DiffResponse.Line(
                                each.before() == 0 ? "added" : "removed",
                                each.before() == 0 ? null : each.before(),
                                each.after() == 0 ? null : each.after(),
                                show(each.text())))
                        .toList(),
                all - shown,
                importers,
                ApiValues.emptyToNull(emergencies)));
    }

    private static String show(String text) {
        return Excerpts.truncate(Secrets.mask(text), TEXT_LENGTH_MAX);
    }

    static FileLocation locate(Coordinate file) {
        return new FileLocation(file.environment(), file.application(), file.cluster(), file.file());
    }

    List<RollbackPlan.File> files() {
        return files;
    }

    String digest() {
        return digest;
    }
}
