package dev.attune.services.files;

import dev.attune.config.change.SettingsEdit;
import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FileLayers;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of one file in a view.
 *
 * @param pointer empty if the file has never existed
 * @param settings the stored settings, or those that a write is planned with
 * @param allRules the settings of the environment
 * @param settingsRevision the revision of the stored settings; 0 for none
 * @param requestedType null unless a Nacos client writes the file; then the type that the client names, or empty
 */
public record FileSnapshot(
        StoreView view,
        SettingsCache cache,
        Coordinate file,
        Optional<Pointer> pointer,
        FileSettings settings,
        long settingsRevision,
        EnvironmentSettings allRules,
        long environmentRevision,
        @Nullable String requestedType) {

    /** Returns the settings of the environment, with the approvals that the file's own application needs. */
    public EnvironmentSettings environment() {
        return allRules.requiring(allRules.approvalsOf(file.application()));
    }

    /** Returns whether other applications may get the file, because it is public or has the shared feature flags. */
    public boolean reachesOthers() {
        return settings.shared() || FlagSources.isShared(file);
    }

    /** Decoded settings, which views share. Thread-safe. */
    public static final class SettingsCache {
        private final DecodedCache<FileSettings> files = new DecodedCache<>(FileSettings::decode);
        private final DecodedCache<EnvironmentSettings> environments = new DecodedCache<>(EnvironmentSettings::decode);

        public FileSettings decode(KeyValue fileSettings) {
            return files.of(fileSettings);
        }
    }

    public static FileSnapshot read(StoreView view, SettingsCache cache, Coordinate file) {
        List<@Nullable KeyValue> found = view.getAll(
                List.of(FileKeys.pointer(file), settingsKey(file), EnvironmentSettings.key(file.environment())));
        KeyValue settings = found.get(1);
        KeyValue environment = found.get(2);
        return new FileSnapshot(
                view,
                cache,
                file,
                Optional.ofNullable(found.get(0)).map(Pointer::decode),
                settings == null ? FileSettings.NONE : cache.decode(settings),
                settings == null ? 0 : settings.modRevision(),
                environment == null ? EnvironmentSettings.NONE : cache.environments.of(environment),
                environment == null ? 0 : environment.modRevision(),
                null);
    }

    private static Bytes settingsKey(Coordinate file) {
        return FileSettings.key(file.environment(), file.application(), file.file());
    }

    /** Reads another file in the same view. */
    public FileSnapshot readOther(Coordinate other) {
        return read(view, cache, other);
    }

    /** Returns the conditions that hold while the settings of the file and of its environment stay as they are. */
    public List<Compare> unchanged() {
        return List.of(
                Compare.modRevisionIs(settingsKey(file), settingsRevision),
                Compare.modRevisionIs(EnvironmentSettings.key(file.environment()), environmentRevision));
    }

    /** Returns the write that stores {@link #settings}. */
    public Operation storeSettings() {
        return Operation.Put.of(settingsKey(file), settings.encode());
    }

    /** Returns the number of the current release; 0 if the file does not exist. */
    public long current() {
        return pointer.map(Pointer::stable).orElse(0L);
    }

    /** Returns the canary rule with this name, if the file has one. */
    public Optional<GrayRule> findCanaryRule(String name) {
        return pointer.stream()
                .flatMap(each -> each.gray().stream())
                .filter(rule -> rule.name().equals(name))
                .findFirst();
    }

    /** Returns the pointer, or fails with {@code NOT_FOUND} if the file does not exist. */
    public Pointer present() {
        return pointer.filter(each -> !each.isDeleted()).orElseThrow(() -> FilePlanner.notFound(file));
    }

    /** Reads a release, or fails with {@code NOT_FOUND}. */
    public StoredRelease readRelease(long number) {
        if (number < 1) throw noRelease(file, number);
        return view.get(FileKeys.release(file, number))
                .map(StoredRelease::decode)
                .orElseThrow(() -> noRelease(file, number));
    }

    /** Reads a release; empty for 0, and if it was pruned. */
    public Optional<StoredRelease> findRelease(long number) {
        return number == 0
                ? Optional.empty()
                : view.get(FileKeys.release(file, number)).map(StoredRelease::decode);
    }

    /** Returns the layers that a pointer of this file names. */
    public FileLayers readLayers(Pointer of) {
        return new FileLayers(file, of, this::readRelease, NodeLimits.parsing());
    }

    /** Parses a release of this file. One that only the rules of an earlier version allowed has no keys. */
    public Document parse(StoredRelease stored) {
        return parse(stored.formatOf(file.file()), stored.release().text());
    }

    /** Parses a content of this file like a release. */
    public Document parse(Format format, Bytes content) {
        return view.computeOnce(
                List.of(file.file(), format, content),
                Document.class,
                () -> Document.storedOrBinary(file.file(), format, content, NodeLimits.parsing()));
    }

    /** Returns the {@link ProfileKeys} of a content of this file in a new map, which is empty if it has no keys. */
    public Map<String, String> readValues(Format format, Bytes content) {
        return format.hasKeys() ? ProfileKeys.read(parse(format, content)).orElseGet(TreeMap::new) : new TreeMap<>();
    }

    /** Spares {@link #parse} a content that the caller has parsed already. */
    public void retain(Document parsed) {
        view.computeOnce(List.of(file.file(), parsed.format(), parsed.bytes()), Document.class, () -> parsed);
    }

    /** Returns the keys in which two releases of this file differ. */
    public KeySet compare(StoredRelease one, StoredRelease other) {
        return KeySet.between(parse(one), parse(other)).union(one.compareTuning(other));
    }

    public static AttuneException noRelease(Coordinate file, long number) {
        return new AttuneException(ErrorCode.NOT_FOUND, "There is no release " + number + " of " + file + ".");
    }

    /** Returns the content of the current release; empty if the file does not exist. */
    public Bytes readCurrentContent() {
        return current() == 0 ? Bytes.EMPTY : readRelease(current()).release().text();
    }

    /** Returns the format of the next release. */
    public Format format() {
        return settings.formatOf(file.file());
    }

    /** Returns the snapshot as if the settings declared a format; unchanged for null. */
    public FileSnapshot withFormat(@Nullable Format declared) {
        if (declared == null || declared == format()) return this;
        String word = declared.requireAllowedFor(file.file()) == Format.of(file.file()) ? "" : declared.word();
        return with(FileRequests.checked(() -> settings.withFormat(word)), requestedType);
    }

    /** Returns the snapshot as if an edit were stored. Fails with {@code CONFLICT} if the edit is outdated. */
    public FileSnapshot withSettings(@Nullable SettingsEdit edit) {
        if (edit == null || edit.after().equals(settings)) return this;
        if (!edit.before().equals(settings))
            throw new AttuneException(
                    ErrorCode.CONFLICT, "The settings of " + file + " were modified after the change was made.");
        return with(edit.after(), requestedType);
    }

    /**
     * Returns the snapshot as if these rollouts had ended.
     *
     * @param undone whether the file is back at its earlier release, or keeps the current one
     */
    public FileSnapshot withoutLocks(Set<Long> ended, boolean undone) {
        return withPointer(pointer.orElseThrow().endChanges(ended, undone, StoredPointers.findHashes(view, file)));
    }

    /** Returns the snapshot of a file without a pointer, as if it had been deleted after this release. */
    public FileSnapshot continueAfter(long release) {
        return withPointer(new Pointer(0, release, "", "", 0, 0));
    }

    private FileSnapshot withPointer(Pointer assumed) {
        return new FileSnapshot(
                view,
                cache,
                file,
                Optional.of(assumed),
                settings,
                settingsRevision,
                allRules,
                environmentRevision,
                requestedType);
    }

    public FileSnapshot withRequestedType(@Nullable String type) {
        return with(settings, type);
    }

    private FileSnapshot with(FileSettings planned, @Nullable String type) {
        return new FileSnapshot(
                view, cache, file, pointer, planned, settingsRevision, allRules, environmentRevision, type);
    }
}
