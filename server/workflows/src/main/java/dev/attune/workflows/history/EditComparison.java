package dev.attune.workflows.history;

import dev.attune.api.files.DiffResponse;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.audit.AuditTexts;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.config.diff.FlagDiff;
import dev.attune.config.diff.KeyCursor;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.flags.FlagKeys;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.course.RequiredChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Finds the keys that edits changed, by comparing their releases. One instance serves one page. Not thread-safe; blocks. */
final class EditComparison {
    private static final int KEYS_MAX = 50;
    private static final int TEXT_LENGTH_MAX = 300;
    private static final int PAGE_KEYS = 1_000;
    private static final int PAGE_BYTES = 3 << 20;
    private static final int SMALL_FILE_DIVISOR = 8;

    private final StoreView view;
    private final String key;
    private long comparedBytes;
    private int listedKeys;
    // Edits come newest first, so the next one often ends at the release from which the last one began.
    private @Nullable Parsed lastBefore;

    private record Parsed(Coordinate file, long release, KeyCursor keys) {}

    /** @param key selects this key and the keys below it; empty for all */
    EditComparison(StoreView view, String key) {
        this.view = view;
        this.key = key;
    }

    /** Returns whether the page should end, to limit its time and memory. */
    boolean isFull() {
        return comparedBytes >= PAGE_BYTES || listedKeys >= PAGE_KEYS;
    }

    /** Returns an edit with its keys; empty if it is not known to change the selected key. */
    Optional<HistoryPage.File> describe(Edit edit) {
        FlagDiff flags = compareFlags(edit);
        Optional<List<KeyDiff.Entry>> changed = compare(edit)
                .map(all -> edit.keys() == null ? flags.summarize(all) : all)
                .map(all -> all.stream()
                        .filter(each -> isSelected(each.key(), flags.keys()))
                        .toList());
        int count = changed.map(List::size).orElse(0);
        if (count == 0 && !key.isEmpty()) return Optional.empty();
        listedKeys += Math.min(count, KEYS_MAX);
        Coordinate file = edit.file();
        return Optional.of(new HistoryPage.File(
                file.application(),
                file.cluster(),
                file.file(),
                edit.action().word(),
                edit.after() > 0 ? edit.after() : null,
                edit.rule(),
                changed.map(all -> all.stream()
                                .limit(KEYS_MAX)
                                .map(each -> show(file.file(), each))
                                .toList())
                        .orElse(null),
                count > KEYS_MAX ? count - KEYS_MAX : null));
    }

    private boolean isSelected(String name, FlagKeys flags) {
        if (key.isEmpty()) return true;
        if (flags.findFlag(name).isPresent()) return flags.selects(key, name);
        return name.equals(key) || name.startsWith(key + ".") || name.startsWith(key + "[");
    }

    /** Returns whether an edit is known to do nothing but switch flags off. */
    boolean switchesFlagsOff(Edit edit) {
        if (!edit.file().file().equals(FlagFileValidator.FILE)) return false;
        FlagDiff flags = compareFlags(edit);
        if (!flags.keys().names().isEmpty()) return flags.onlySwitchesOff();
        return compare(edit)
                .filter(keys -> !keys.isEmpty()
                        && keys.stream().allMatch(each -> each.after() != null && RequiredChecks.isOff(each.after())))
                .isPresent();
    }

    private FlagDiff compareFlags(Edit edit) {
        String name = edit.file().file();
        LongFunction<Bytes> content =
                number -> name.equals(FlagFileValidator.FILE) ? toContent(read(edit.file(), number)) : Bytes.EMPTY;
        return new FlagDiff(name, content.apply(edit.before()), content.apply(edit.after()), NodeLimits.parsing());
    }

    /** A value that becomes a secret is masked on both sides, because it may be the same. */
    private static DiffResponse.Key show(String file, KeyDiff.Entry entry) {
        boolean secret = entry.after() != null && entry.after().contains(SecretSyntax.ENCRYPTED_START);
        KeyDiff.Entry shown = entry.mapValues(value -> secret && !value.contains(SecretSyntax.ENCRYPTED_START)
                ? SecretSyntax.MASK
                : mask(file, entry.key(), value));
        return new DiffResponse.Key(
                Excerpts.truncate(shown.key(), TEXT_LENGTH_MAX), shown.before(), shown.after(), shown.profile());
    }

    private static String mask(String file, String key, String value) {
        return SecretSyntax.hasUnset(value)
                ? "(not set)"
                : Excerpts.truncate(Secrets.mask(file, key, value), TEXT_LENGTH_MAX);
    }

    /** Returns the changed keys; empty if they are not known. */
    Optional<List<KeyDiff.Entry>> compare(Edit edit) {
        if (edit.keys() != null)
            return Optional.of(edit.keys().stream()
                    .map(each -> new KeyDiff.Entry(each, null, null))
                    .toList());
        if (edit.before() == AuditTexts.UNKNOWN) return Optional.empty();
        Optional<StoredRelease> before = read(edit.file(), edit.before());
        Optional<StoredRelease> after = read(edit.file(), edit.after());
        if ((before.isEmpty() && edit.before() != 0) || (after.isEmpty() && edit.after() != 0)) return Optional.empty();
        String name = edit.file().file();
        KeyCursor cursor = takeParsed(
                        edit, toContent(before).size() + toContent(after).size())
                .orElseGet(() -> new KeyCursor(name, toFormat(name, after), toContent(after), NodeLimits.parsing()));
        KeyCursor.Step step = cursor.moveBack(toFormat(name, before), toContent(before));
        if (lastBefore == null) lastBefore = new Parsed(edit.file(), edit.before(), cursor);
        List<KeyDiff.Entry> keys = new ArrayList<>(step.changes());
        if (before.isPresent() && after.isPresent())
            keys.addAll(before.get().describeRedeclared(after.get(), name, NodeLimits.parsing()));
        after.or(() -> before)
                .filter(any -> step.mayHaveProfiles())
                .ifPresent(any -> keys.addAll(KeyDiff.betweenProfiles(
                        name, any.formatOf(name), toContent(before), toContent(after), NodeLimits.parsing())));
        comparedBytes += step.costBytes();
        return Optional.of(keys);
    }

    /** Drops the retained keys unless the edit is of a much smaller file, so that little more than two releases are in memory. */
    private Optional<KeyCursor> takeParsed(Edit edit, int bytes) {
        Parsed retained = lastBefore;
        if (retained == null) return Optional.empty();
        boolean isSameFile = retained.file.equals(edit.file());
        if (isSameFile || bytes > retained.keys.content().size() / SMALL_FILE_DIVISOR) lastBefore = null;
        return isSameFile && retained.release == edit.after() ? Optional.of(retained.keys) : Optional.empty();
    }

    private Optional<StoredRelease> read(Coordinate file, long number) {
        return number <= 0
                ? Optional.empty()
                : view.get(FileKeys.release(file, number)).map(StoredRelease::decode);
    }

    private static Format toFormat(String name, Optional<StoredRelease> release) {
        return release.map(each -> each.formatOf(name)).orElse(Format.BINARY);
    }

    private static Bytes toContent(Optional<StoredRelease> release) {
        return release.map(each -> each.release().text()).orElse(Bytes.EMPTY);
    }
}
