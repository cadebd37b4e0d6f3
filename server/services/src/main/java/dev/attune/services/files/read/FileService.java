package dev.attune.services.files.read;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.StoredRejection;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.catalog.CatalogReader;
import dev.attune.services.files.catalog.NameListing;
import dev.attune.services.files.outcomes.ReleaseOutcome;
import dev.attune.services.files.outcomes.ReleaseOutcomes;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.secrets.SecretAccess;
import dev.attune.services.files.secrets.SecretRead;
import dev.attune.services.files.secrets.SecretReadLog;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.TunedKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import org.jspecify.annotations.Nullable;

/**
 * Reads files for callers. A file that a caller may not see looks as if it did not exist, and secrets are masked unless the caller may read them.
 * Thread-safe; blocks.
 */
public final class FileService {
    /** The maximum size of a file's content in bytes, for all protocols. */
    public static final int TEXT_BYTES_MAX = Release.TEXT_BYTES_MAX;

    /** The maximum number of releases in a page of history. */
    public static final int PAGE_MAX = 100;

    private final KeyspaceClient reads;
    private final ApplicationListings listings;
    private final ApplicationSummaryCache summaries;
    private final RolloutIndexCache rollouts;
    private final CatalogReader catalog;
    private final DeclaredValues declared;
    private final Secrets secrets;
    private final SecretReadLog secretReads;

    public FileService(
            KeyspaceClient reads, Secrets secrets, DeclaredValues declared, Audit audit, RolloutIndexCache rollouts) {
        this.reads = reads;
        this.rollouts = rollouts;
        this.listings = new ApplicationListings(reads);
        this.catalog = new CatalogReader(reads);
        this.summaries = new ApplicationSummaryCache(
                reads,
                listings,
                environment -> listApplications(environment, ReadLevel.STALE).names());
        this.declared = declared;
        this.secrets = secrets;
        this.secretReads = new SecretReadLog(reads, audit);
    }

    /** Returns the keys of a file whose current values were set by policies; none if the file does not exist. */
    public List<TunedKey> tunedKeys(Principal caller, Coordinate file) {
        caller.require(file, Verb.READ);
        return declared.findTuned(file, ReadLevel.LINEARIZABLE);
    }

    /** Returns the format of a file's next release. */
    public Format nextFormat(Principal caller, Coordinate file) {
        caller.require(file, Verb.READ);
        return reads.one(FileSettings.key(file.environment(), file.application(), file.file()), ReadLevel.LINEARIZABLE)
                .map(each -> FileSettings.decode(each.value()))
                .orElse(FileSettings.NONE)
                .formatOf(file.file());
    }

    /** Returns the names of an application's files that other applications may import, and that the caller may see. */
    public Set<String> listPublic(Principal caller, String environment, String application) {
        caller.require(Permission.KNOWN);
        Set<String> names = new HashSet<>();
        reads.each(FileSettings.all(environment, application), Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, each -> {
            Coordinate file = FileSettings.file(each.key());
            if (caller.rights().allows(Verb.READ, file)
                    && FileSettings.decode(each.value()).shared()) names.add(file.file());
        });
        return names;
    }

    /** Returns the current release. Fails with {@code NOT_FOUND}. */
    public FileView read(Principal caller, Coordinate file, ReadLevel level) {
        caller.require(file, Verb.READ);
        Found found = pointer(file, level);
        Pointer pointer = found.pointer.filter(p -> !p.isDeleted()).orElseThrow(() -> FilePlanner.notFound(file));
        StoredRelease stored = stored(file, pointer.stable(), found.revision);
        return new FileView(
                stored.release(), stored.formatOf(file.file()), pointer, found.revision, stored.withholds());
    }

    /** Returns the number of merged copies that follow a release, and were made by the same write. */
    public int countCopies(Principal caller, Coordinate file, long release) {
        caller.require(file, Verb.READ);
        Found found = pointer(file, ReadLevel.LINEARIZABLE);
        long later = found.pointer.map(Pointer::latest).orElse(0L) - release;
        int copies = 0;
        while (copies < later
                && findStored(file, release + copies + 1, found.revision)
                        .filter(each -> each.mergedWith() > 0)
                        .isPresent()) copies++;
        return copies;
    }

    /** Returns the releases of the canary rules that are older than a release. Their instances do not get it. */
    public List<Long> listOlderCanaries(Principal caller, Coordinate file, long release) {
        caller.require(file, Verb.READ);
        return pointer(file, ReadLevel.LINEARIZABLE).pointer.stream()
                .flatMap(each -> each.gray().stream())
                .map(GrayRule::release)
                .filter(each -> each < release)
                .toList();
    }

    /** Returns any release of a file, even of a deleted one. Fails with {@code NOT_FOUND}. */
    public FileView read(Principal caller, Coordinate file, long number, ReadLevel level) {
        caller.require(file, Verb.READ);
        Found found = pointer(file, level);
        Pointer pointer = found.pointer.orElseThrow(() -> FilePlanner.notFound(file));
        StoredRelease stored = stored(file, number, found.revision);
        return new FileView(
                stored.release(), stored.formatOf(file.file()), pointer, found.revision, stored.withholds());
    }

    /** Returns the keys of a release as {@link #keys(Principal, Coordinate, Format, Bytes)} does, without those that are withheld. */
    public Optional<Map<String, String>> keys(Principal caller, Coordinate file, FileView view) {
        Bytes text = view.release().text();
        return keys(
                caller,
                file,
                view.format(),
                view.withholds() && view.keys(file.file()).isPresent() ? view.toDelivered(file.file()) : text,
                view.release().number());
    }

    /**
     * Returns the keys of a content, with secrets decrypted or masked according to the caller's permissions; empty if
     * the content has no keys.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} if the caller may read a secret but this node lacks its
     *     encryption key
     */
    public Optional<Map<String, String>> keys(Principal caller, Coordinate file, Format format, Bytes text) {
        return keys(caller, file, format, text, 0);
    }

    private Optional<Map<String, String>> keys(
            Principal caller, Coordinate file, Format format, Bytes text, long release) {
        caller.require(file, Verb.READ);
        return Documents.findKeys(file.file(), format, text, NodeLimits.parsing())
                .map(keys -> {
                    Map<String, String> revealed = secrets.revealed(file, keys, caller.rights());
                    List<String> read = Secrets.findKeys(keys, Secrets.writtenIn(file, caller.rights()));
                    if (!read.isEmpty())
                        secretReads.recordInBackground(caller, List.of(new SecretRead(file, release, read)));
                    return revealed;
                });
    }

    /**
     * Returns the content of a release, or the value of one key, in plaintext, once an audit record is written.
     * Fails with {@code NOT_FOUND} when there is no such key.
     *
     * @param key empty for the whole content
     */
    public Bytes reveal(Principal caller, Coordinate file, FileView view, String key, String profile) {
        caller.require(file, Verb.READ_SECRET);
        Bytes plaintext = key.isEmpty()
                ? secrets.revealContent(file, view.format(), view.toDelivered(file.file()), caller.rights())
                : Bytes.utf8(secrets.reveal(file, valueOf(file, view, key, profile), caller.rights()));
        Release release = view.release();
        SecretRead read = key.isEmpty()
                ? SecretRead.ofText(file, release.number(), release.text(), Secrets.writtenIn(file, caller.rights()))
                : new SecretRead(file, release.number(), List.of(key));
        Futures.await(secretReads.record(caller, List.of(read)));
        return plaintext;
    }

    private static String valueOf(Coordinate file, FileView view, String key, String profile) {
        Optional<Map<String, String>> all = profile.isEmpty()
                ? view.keys(file.file())
                : Optional.ofNullable(KeyDiff.groupByProfile(
                                file.file(), view.format(), view.release().text(), NodeLimits.parsing())
                        .get(profile));
        String value = all.map(keys -> keys.get(key))
                .orElseThrow(() -> new AttuneException(ErrorCode.NOT_FOUND, file + " has no such key."));
        if (view.withholds() && SecretSyntax.hasUnset(value))
            throw new AttuneException(ErrorCode.NOT_FOUND, SecretSyntax.describeWithheld(List.of(key)));
        return value;
    }

    /**
     * Encrypts a secret for a file, in the form that is written into its content.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} if this node has no encryption key
     */
    public String sealed(Principal caller, Coordinate file, String value) {
        caller.require(file, Verb.EDIT);
        return secrets.sealed(file, value);
    }

    /** Decrypts an encrypted value, which may be from another file. Fails with {@code INVALID_ARGUMENT} if it cannot be decrypted. */
    public String opened(Principal caller, Coordinate file, String sealed) {
        caller.require(file, Verb.READ_SECRET);
        if (!Secrets.tokens(sealed).equals(List.of(sealed)))
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "value: not sealed (expected: {sealed:…})");
        Predicate<MatchResult> access = new SecretAccess(reads, file.environment(), caller.rights()).orUnstored(file);
        if (!Secrets.hasSecret(sealed, access))
            throw new AttuneException(ErrorCode.PERMISSION_DENIED, MaskedSecrets.describe("value"));
        try {
            String plaintext = secrets.revealIf(file, sealed, access);
            secretReads.recordInBackground(caller, List.of(SecretRead.ofText(file, 0, Bytes.utf8(sealed), access)));
            return plaintext;
        } catch (AttuneException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the diff of two releases, by line and by key. Secrets stay encrypted.
     *
     * @param from the number of the older release; 0 for the parent of the newer one
     * @param to the number of the newer release; 0 for the current one
     */
    public ReleaseDiff difference(Principal caller, Coordinate file, long from, long to, ReadLevel level) {
        caller.require(file, Verb.READ);
        FileView newer = to == 0 ? read(caller, file, level) : read(caller, file, to, level);
        long older = from > 0 ? from : newer.release().parent();
        Optional<FileView> before = older == 0
                ? Optional.empty()
                : Optional.of(read(caller, file, older, ReadLevel.atLeast(newer.revision())));
        return ReleaseDiff.between(file, older, before, newer);
    }

    /** Returns the deleted files of an application that the caller may see. */
    public FileListing listDeleted(Principal caller, String environment, String application, ReadLevel level) {
        caller.require(Permission.KNOWN);
        return listings.readDeleted(caller.rights(), environment, application, level);
    }

    /** Returns the files of an application that the caller may see. */
    public FileListing list(Principal caller, String environment, String application, ReadLevel level) {
        caller.require(Permission.KNOWN);
        FileListing all = listings.of(environment, application, level);
        List<FileListing.Entry> files = new ArrayList<>(all.files());
        files.removeIf(each -> !caller.rights().allows(Verb.READ, each.file()));
        return new FileListing(all.revision(), files);
    }

    /**
     * Returns a page of the environment's files that the caller may see, ordered by application, cluster and name,
     * without their contents.
     *
     * @param after the file to start after; null to start with the first
     */
    public FileListing list(
            Principal caller, String environment, @Nullable Coordinate after, int limit, ReadLevel level) {
        caller.require(Permission.KNOWN);
        Bytes from = after == null ? FileKeys.ofEnvironment(environment).start() : FileKeys.behindPointer(after);
        return new FilePages(reads, caller.rights(), environment, limit).from(from, level);
    }

    /**
     * Returns the releases with numbers below {@code before}, newest first. Fails with {@code NOT_FOUND} if the file
     * never existed.
     *
     * @param before 0 to start with the newest
     * @param limit the page size, 1 to {@value #PAGE_MAX}
     * @param keep extracts what is needed from each release, because the contents of a page may not fit in memory
     *     together
     */
    public <T> ReleasePage<T> history(
            Principal caller, Coordinate file, long before, int limit, ReadLevel level, Function<Release, T> keep) {
        caller.require(file, Verb.READ);
        if (limit < 1 || limit > PAGE_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "limit: " + limit + " (expected: 1.." + PAGE_MAX + ")");
        return history(file, pointer(file, level), before, limit, keep);
    }

    private <T> ReleasePage<T> history(
            Coordinate file, Found found, long before, int limit, Function<Release, T> keep) {
        Pointer pointer = found.pointer.orElseThrow(() -> FilePlanner.notFound(file));
        long end = before <= 0 ? pointer.latest() + 1 : Math.min(before, pointer.latest() + 1);
        long start = Math.max(1, end - limit);
        List<T> releases = new ArrayList<>();
        Set<Long> gray = new HashSet<>();
        Set<Long> emergencies = new HashSet<>();
        Map<Long, Format> formats = new HashMap<>();
        ReleaseOutcomes outcomes = new ReleaseOutcomes(file, pointer);
        Map<Long, String> rules = new HashMap<>();
        for (GrayRule rule : pointer.gray()) {
            rules.putIfAbsent(rule.release(), rule.name());
            findStored(file, rule.release(), found.revision)
                    .ifPresent(served -> rules.putIfAbsent(served.copyOf(), rule.name()));
        }
        reads.each(FileKeys.releases(file, start, end), limit, ReadLevel.atLeast(found.revision), each -> {
            StoredRelease stored = StoredRelease.decode(each);
            outcomes.add(stored);
            formats.put(stored.release().number(), stored.formatOf(file.file()));
            releases.add(0, keep.apply(stored.release()));
            if (stored.gray()) gray.add(stored.release().number());
            if (stored.emergency()) emergencies.add(stored.release().number());
        });
        Map<Long, ReleaseOutcome> resolved = outcomes.resolve(reads, ReadLevel.atLeast(found.revision), rollouts);
        return new ReleasePage<>(
                releases,
                gray,
                emergencies,
                resolved,
                rules,
                formats,
                pointer.stable(),
                start > 1 ? start : 0,
                found.revision);
    }

    /** Returns the environments that the caller may see. */
    public NameListing environments(Principal caller, ReadLevel level) {
        caller.require(Permission.KNOWN);
        return catalog.listNames("", level).only(caller.rights()::sees);
    }

    /** Returns the applications of an environment that the caller may see. */
    public NameListing applications(Principal caller, String environment, ReadLevel level) {
        caller.require(Permission.KNOWN);
        return listApplications(environment, level)
                .only(name -> caller.rights().allows(Verb.READ, environment, name, ""));
    }

    /** Returns a summary of each application that the caller may see. It covers only the files that the caller may read. */
    public ApplicationSummaries summarize(Principal caller, String environment) {
        caller.require(Permission.KNOWN);
        ApplicationSummaries all = summaries.get(environment);
        List<ApplicationSummaries.Summary> visible = new ArrayList<>();
        for (ApplicationSummaries.Summary each : all.applications()) {
            if (!caller.rights().allows(Verb.READ, environment, each.name(), "")) continue;
            visible.add(
                    each.namesOnly(file -> caller.rights().allows(Verb.READ, file))
                            ? each
                            : ApplicationSummaries.Summary.of(
                                    each.name(), list(caller, environment, each.name(), ReadLevel.STALE)));
        }
        return new ApplicationSummaries(all.revision(), visible);
    }

    private NameListing listApplications(String environment, ReadLevel level) {
        return catalog.listNames(environment, level);
    }

    private Found pointer(Coordinate file, ReadLevel level) {
        KeyspaceClient.Found read = range(Operation.Range.of(KeyRange.key(FileKeys.pointer(file))), level);
        return new Found(firstPointer(read.keyValues()), read.revision());
    }

    // Releases never change, so any state at or after the pointer's will do.
    private StoredRelease stored(Coordinate file, long number, long minRevision) {
        if (number < 1) throw FileSnapshot.noRelease(file, number);
        return findStored(file, number, minRevision).orElseThrow(() -> FileSnapshot.noRelease(file, number));
    }

    private Optional<StoredRelease> findStored(Coordinate file, long number, long minRevision) {
        return reads.one(FileKeys.release(file, number), ReadLevel.atLeast(minRevision))
                .map(StoredRelease::decode);
    }

    private KeyspaceClient.Found range(Operation.Range range, ReadLevel level) {
        return reads.found(range, level);
    }

    private static Optional<Pointer> firstPointer(List<KeyValue> found) {
        return found.stream().findFirst().map(Pointer::decode);
    }

    /** A file's pointer as of a revision. */
    private record Found(Optional<Pointer> pointer, long revision) {}

    /** Returns why an instance has rejected a published release, unless instances have applied it since. */
    public Optional<String> findRejection(Principal caller, Coordinate file, long release) {
        caller.require(file, Verb.READ);
        return reads.one(
                        StoredRejection.key(new InstanceScope(file.environment(), file.application())), ReadLevel.STALE)
                .map(stored -> StoredRejection.decode(stored.value()))
                .filter(rejection -> rejection.isOf(file, release))
                .map(StoredRejection::reason);
    }
}
