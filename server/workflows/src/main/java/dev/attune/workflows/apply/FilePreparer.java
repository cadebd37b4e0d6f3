package dev.attune.workflows.apply;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.edit.CredentialRule;
import dev.attune.config.edit.NamedValue;
import dev.attune.config.edit.SecretComparison;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.RequestMemory;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.rollout.record.Phase;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.files.imports.StaleReferences;
import dev.attune.services.files.secrets.SecretAccess;
import dev.attune.services.files.secrets.SecretTransfer;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.PinnedValues;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.edits.SecretOptions;
import dev.attune.services.write.stops.EditProtection;
import dev.attune.store.StagedTxn;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares desired files with the stored ones, for one request. */
final class FilePreparer {
    private static final Set<ErrorCode> REFUSALS =
            Set.of(ErrorCode.INVALID_ARGUMENT, ErrorCode.TOO_LARGE, ErrorCode.FAILED_PRECONDITION);

    private final KeyspaceClient reads;
    private final ReadLevel level;
    private final EditResolver resolver;
    private final DeclaredValues tuning;
    private final PinnedValues pins;
    private final Secrets secrets;
    private final Principal caller;
    private final SourceRef source;
    private final String from;
    private final EditProtection protection;
    private final SourceRollouts rollouts;
    // The rollouts that deliver the values of each prepared file.
    private final Map<Coordinate, Set<Long>> continuing = new HashMap<>();
    private final Set<Coordinate> stopped = new HashSet<>();
    private long currentBytes;
    // Settings, fingerprints of secrets, and what encryption adds to the contents.
    private long addedBytes;

    /** The services that all requests share. */
    record Services(
            KeyspaceClient reads,
            EditResolver resolver,
            DeclaredValues tuning,
            PinnedValues pins,
            Secrets secrets,
            RolloutOperations rollouts) {}

    FilePreparer(Services services, ReadLevel level, Principal caller, SourceRef source, @Nullable String from) {
        this.reads = services.reads;
        this.level = level;
        this.resolver = services.resolver;
        this.tuning = services.tuning;
        this.secrets = services.secrets;
        this.rollouts = new SourceRollouts(reads, services.rollouts, source.environment(), source.changeKey(""));
        this.pins = services.pins;
        this.caller = caller;
        this.source = source;
        this.protection = new EditProtection(reads, source.environment(), level, caller.rights(), source.intent());
        this.from = from == null ? source.environment() : FileRequests.name("from", from);
    }

    /** Returns why a file is invalid. Throws a failure again that is not about the file. */
    static String describeRefusal(Coordinate file, RuntimeException failure) {
        if (!(failure instanceof AttuneException known) || !REFUSALS.contains(known.code())) throw failure;
        String message = String.valueOf(known.getMessage());
        String prefix = file + ": ";
        return message.startsWith(prefix) ? message.substring(prefix.length()) : message;
    }

    /** Returns whether the effect of the prepared files counts as intended. */
    boolean isIntended() {
        return protection.isIntended();
    }

    /** Returns whether a file was refused because of a stopped edit or an emergency value. */
    boolean isStopped(Coordinate file) {
        return stopped.contains(file);
    }

    SourceRollouts rollouts() {
        return rollouts;
    }

    /** Finds the source's rollouts that these files contradict. All files are then prepared as if those rollouts had been stopped. */
    void findObsoleteRollouts(List<DesiredFile> files) {
        Set<Coordinate> own = rollouts.listOwnFiles();
        if (own.isEmpty()) return;
        for (DesiredFile desired : files) {
            Coordinate file = source.file(desired.path());
            if (!own.contains(file) || isOnlyValidated(desired)) continue;
            try {
                Stored stored = read(file);
                Format format = merge(stored.settings, desired.settings()).formatOf(file.file());
                SecretMatcher matcher = new SecretMatcher(secrets, file, caller, stored.managed);
                Bytes content = desired.base64() == null ? null : resolve(desired, stored, format, matcher).content;
                for (FileRollout each : rollouts.find(file))
                    if (rollouts.isOwn(each.number())
                            && !(each.agreesWith(format, content == null ? null : matcher.reuse(content, each.text()))
                                    && each.isDeclaredBy(format, decode(desired))))
                        rollouts.markObsolete(each.number());
            } catch (AttuneException e) {
                // An invalid file has no values. Preparing it reports why.
                if (!REFUSALS.contains(e.code())) throw e;
            }
        }
        addedBytes = 0;
    }

    private static boolean isOnlyValidated(DesiredFile desired) {
        return desired.origin() == null && desired.base64() != null;
    }

    /** Returns the obsolete rollouts of a file. */
    List<FileRollout> findObsolete(Coordinate file) {
        List<Long> obsolete = rollouts.listObsolete();
        return obsolete.isEmpty()
                ? List.of()
                : rollouts.find(file).stream()
                        .filter(each -> obsolete.contains(each.number()))
                        .toList();
    }

    /** Returns the obsolete rollouts of a prepared file, and those that deliver its values. */
    List<SourceRollout> describeRollouts(Coordinate file) {
        return Stream.concat(
                        findObsolete(file).stream().map(each -> new SourceRollout(each.number(), true)),
                        continuing.getOrDefault(file, Set.of()).stream()
                                .map(number -> new SourceRollout(number, false)))
                .toList();
    }

    /** Returns the pointer of a file after the end of its obsolete and failed rollouts; empty if it has none. */
    Optional<Pointer> findPointerAfterStops(Coordinate file) {
        Set<Long> ending = rollouts.findEnding(file);
        return ending.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Transactions(reads).read(level, view -> StoredPointers.readUndone(view, file, ending)));
    }

    /** Fails if the content is invalid, and with {@code CONFLICT} if the file's base is not current. */
    PreparedFile prepare(DesiredFile desired) {
        Stored stored = read(source.file(desired.path()));
        if (desired.base() != null && desired.base() != stored.base())
            throw new AttuneException(ErrorCode.CONFLICT, stored.file + " was modified after the plan was made.");
        // A source that has taken a file out of its list of settings resets them.
        boolean unlisted = stored.managed.listed() && DesiredSettings.UNCHANGED.equals(desired.settings());
        PreparedFile prepared =
                compare(unlisted ? desired.with(desired.base(), DesiredSettings.DEFAULTS) : desired, stored);
        if (prepared.state() == DriftState.SAME && desired.origin() != null)
            stored.current.ifPresent(release -> StaleReferences.check(reads, level, stored.file, release));
        return prepared;
    }

    private Stored read(Coordinate file) {
        caller.require(file, Verb.EDIT);
        List<Bytes> keys = List.of(
                FileKeys.pointer(file),
                FileSettings.key(file.environment(), file.application(), file.file()),
                ManagedFile.key(file));
        List<KeyValue> found = reads.keys(keys, level);
        addedBytes += measure(found.get(1)) + 3 * measure(found.get(2));
        Optional<Pointer> present = Optional.ofNullable(found.get(0)).map(Pointer::decode);
        if (present.map(Pointer::hold).isPresent()) rollouts.load();
        Optional<Pointer> pointer = findPointerAfterStops(file).or(() -> present);
        FileSettings settings = Optional.ofNullable(found.get(1))
                .map(each -> FileSettings.decode(each.value()))
                .orElse(FileSettings.NONE);
        Optional<StoredRelease> current =
                readRelease(file, pointer.map(Pointer::stable).orElse(0L));
        KeyValue record = found.get(2);
        return new Stored(
                file,
                pointer.map(Pointer::locks).orElse(List.of()),
                current,
                settings,
                ManagedFile.decode(record),
                record == null || current.isEmpty() ? null : SourceBase.find(reads, file, record, current.get()));
    }

    /** Prepares a file that the caller retains. Fails with {@code TOO_LARGE} once the replaced contents take too much memory. */
    PreparedFile prepareRetained(DesiredFile desired) {
        if (currentBytes > StagedTxn.BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "One change can replace or delete " + StagedTxn.BYTES_MAX
                            + " bytes. Split the change: use apply with --exclude, or delete some files first.");
        if (addedBytes > StagedTxn.BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The settings and encrypted secrets of one change exceed " + StagedTxn.BYTES_MAX
                            + " bytes. Split the change: use apply with --exclude.");
        long before = addedBytes;
        PreparedFile file = prepare(desired);
        RequestMemory.announce(addedBytes - before);
        return file;
    }

    private static long measure(@Nullable KeyValue stored) {
        return stored == null ? 0 : stored.value().size();
    }

    private record Stored(
            Coordinate file,
            List<RolloutLock> locks,
            Optional<StoredRelease> current,
            FileSettings settings,
            ManagedFile managed,
            @Nullable SourceBase applied) {
        long base() {
            return current.map(each -> each.release().number()).orElse(0L);
        }

        boolean hasFormat(Format format) {
            return current.filter(each -> each.formatOf(file.file()) == format).isPresent();
        }
    }

    /**
     * A desired content as the server would store it, with encrypted secrets, manual edits and tuned values.
     *
     * @param merged the content without the tuned values; null if the source has exactly the current content
     */
    private record Resolved(
            Bytes content,
            @Nullable Document merged,
            SecretTransfer transfer,
            @Nullable SourceMerge merge) {}

    private Resolved resolve(DesiredFile desired, Stored stored, Format format, SecretMatcher matcher) {
        Coordinate file = stored.file;
        Bytes given = isOnlyValidated(desired)
                ? decode(desired)
                : matcher.replaceCiphers(format, decode(desired), stored.current);
        Bytes current = toText(stored.current);
        SecretTransfer transfer = new SecretTransfer(given, Map.of(), List.of());
        SourceBase base = stored.hasFormat(format) ? stored.applied : null;
        if (stored.hasFormat(format) && given.equals(current)) {
            if (base == null
                    || isOnlyValidated(desired)
                    || (base.release().release().number() == stored.base()
                            && base.values().isEmpty()
                            && base.planned() == 0)) return new Resolved(given, null, transfer, null);
            Document same = Document.storedOrBinary(file.file(), format, given, NodeLimits.parsing());
            SourceMerge merge = new SourceMerge(matcher, same);
            compareWithBase(merge, file, base, same);
            return new Resolved(given, null, transfer, merge);
        }
        if (!from.equals(file.environment()))
            transfer = SecretTransfer.plan(
                    secrets, file, format, given, current, secret -> !Boolean.TRUE.equals(desired.omitSecrets()));
        // A repeated run must recognize the empty secrets of its waiting change.
        transfer.unset().values().forEach(matcher::addSupplied);
        Document encrypted = encrypt(file, format, transfer.content(), matcher);
        Bytes reused = matcher.reuse(encrypted.bytes(), current);
        Document declared = reused.equals(encrypted.bytes()) ? encrypted : encrypted.withContent(reused);
        addedBytes += 3L * Math.max(0, reused.size() - given.size());
        if (isOnlyValidated(desired))
            return new Resolved(
                    stored.hasFormat(format) ? tuning.preview(file, reused, level) : reused, declared, transfer, null);
        SourceMerge merge = new SourceMerge(matcher, declared);
        if (!stored.hasFormat(format)) return new Resolved(reused, declared, transfer, merge);
        Document merged = declared;
        if (base != null) {
            Document present = tuning.parseDeclared(file, stored.current.orElseThrow(), level);
            compareWithBase(merge, file, base, present);
            merged = merge.merge(
                    tuning.parseDeclared(file, base.release(), level),
                    present,
                    keys -> selectManual(keys, desired, stored, declared, matcher),
                    Boolean.TRUE.equals(desired.selfHeal()));
        }
        Bytes tuned = tuning.preview(file, merged.bytes(), level);
        Bytes pinned = pins.keep(file, current, tuned);
        if (!pinned.equals(tuned)) merge.postpone(merged.withContent(tuned), merged.withContent(pinned));
        return new Resolved(pinned, merged, transfer, merge);
    }

    private @Nullable SourceMerge compareDeletion(Stored stored, SecretMatcher matcher) {
        SourceBase base = stored.applied;
        if (base == null || !stored.managed.source().equals(source.name())) return null;
        Document present = tuning.parseDeclared(stored.file, stored.current.orElseThrow(), level);
        SourceMerge merge = new SourceMerge(matcher, present);
        compareWithBase(merge, stored.file, base, present);
        merge.dropEdits();
        return merge;
    }

    private void compareWithBase(SourceMerge merge, Coordinate file, SourceBase base, Document current) {
        Map<String, String> values = listValues(file, base.release());
        Map<String, ManagedFile.Value> recorded = new HashMap<>(base.values());
        // What others wrote while the source's change was waiting or rolling out is in its release, but not in the
        // source.
        readRelease(file, base.planned())
                .ifPresent(planned ->
                        copyDifferences(file, base.release().release().parent(), planned, values));
        for (StoredRelease each : base.delivered())
            copyDifferences(file, each.release().parent(), each, values).forEach(recorded::remove);
        merge.compare(values, recorded, current);
    }

    /** Copies the values in which a release differs from another one, and returns their names. */
    private List<String> copyDifferences(
            Coordinate file, long other, StoredRelease release, Map<String, String> target) {
        Map<String, String> values = listValues(file, release);
        List<String> names = readRelease(file, other).stream()
                .flatMap(each -> KeyDiff.between(listValues(file, each), values).stream())
                .map(KeyDiff.Entry::key)
                .toList();
        for (String name : names) {
            String value = values.get(name);
            if (value == null) target.remove(name);
            else target.put(name, value);
        }
        return names;
    }

    private Map<String, String> listValues(Coordinate file, StoredRelease release) {
        return SourceMerge.listValues(tuning.parseDeclared(file, release, level));
    }

    /** Returns those of the edited keys that are no matter of the source itself: of its rollouts, its stopped edits, or its options. */
    private KeySet selectManual(
            KeySet edited, DesiredFile desired, Stored stored, Document given, SecretMatcher matcher) {
        if (edited.isEmpty()) return edited;
        KeySet keys = edited;
        for (FileRollout each : rollouts.find(stored.file))
            if (rollouts.isOwn(each.number())
                    && (keys.isWholeFile() || !each.findKeys().isWholeFile())) keys = keys.without(each.findKeys());
        List<String> names = protection.listDisputed(
                new EditProtection.Candidate(
                        stored.file, given.format(), toText(stored.current), given.bytes(), matcher.toAliases()),
                ApiValues.orEmpty(desired.undoEmergency()));
        if (names.contains(stored.file.file()) || (keys.isWholeFile() && !names.isEmpty())) return KeySet.NONE;
        return keys.withoutNames(names).withoutNames(ApiValues.orEmpty(desired.deleteSecrets()));
    }

    /** Returns the keys whose tuned values a file declares, except those that a rollout is about to declare. */
    private List<String> listAdopted(DesiredFile desired, Coordinate file) {
        if (desired.origin() == null || desired.base64() == null) return List.of();
        List<String> keys = new ArrayList<>(tuning.listAdopted(file, decode(desired), level));
        if (!keys.isEmpty())
            for (FileRollout each : rollouts.find(file))
                if (continuing.getOrDefault(file, Set.of()).contains(each.number()))
                    keys.removeAll(each.findDeclarations().keySet());
        return keys;
    }

    /** Returns what remains of a content beside the rollouts that deliver its values; empty if they deliver all of it. A null content is a deletion. */
    private Optional<Bytes> subtractRollouts(
            Stored stored, Format format, @Nullable Bytes content, SecretMatcher matcher) {
        Bytes rest = content;
        for (FileRollout each : rollouts.find(stored.file)) {
            Bytes matched = rest == null ? null : matcher.reuse(rest, each.text());
            if (rollouts.listObsolete().contains(each.number()) || !each.agreesWith(format, matched)) continue;
            continuing.computeIfAbsent(stored.file, file -> new TreeSet<>()).add(each.number());
            if (matched == null || (matched.equals(each.text()) && each.phase() != Phase.DO_COMMIT))
                return Optional.empty();
            matcher.retain(each.text());
            rest = each.subtractFrom(format, matched, stored.base());
        }
        return Optional.of(Objects.requireNonNullElse(rest, Bytes.EMPTY));
    }

    private PreparedFile compare(DesiredFile desired, Stored stored) {
        Coordinate file = stored.file;
        FileSettings settings = merge(stored.settings, desired.settings());
        Format format = settings.formatOf(file.file()).requireAllowedFor(file.file());
        Bytes current = toText(stored.current);
        currentBytes += current.size();
        long base = stored.base();
        SecretMatcher matcher = new SecretMatcher(secrets, file, caller, stored.managed);
        Resolved resolved = desired.base64() == null ? null : resolve(desired, stored, format, matcher);
        ManagedState managed = new ManagedState(
                stored.managed,
                stored.applied,
                resolved == null ? compareDeletion(stored, matcher) : resolved.merge,
                rollouts.listOwnChanges(file),
                isListed(desired)
                        || (stored.managed.listed()
                                && (desired.settings() == null || !settings.equals(stored.settings))));
        BiFunction<DriftState, Bytes, PreparedFile> result = (state, content) -> new PreparedFile(
                desired,
                file,
                state,
                content,
                base,
                current,
                settings,
                stored.settings,
                managed,
                matcher,
                PreparedFile.Effects.NONE,
                listAdopted(desired, file));
        if (resolved == null) {
            if (subtractRollouts(stored, format, null, matcher).isEmpty()
                    || stored.locks.stream().anyMatch(each -> each.release() == 0))
                return result.apply(DriftState.RELEASING, Bytes.EMPTY);
            if (base == 0 && stored.locks.isEmpty()) return result.apply(DriftState.SAME, Bytes.EMPTY);
            PreparedFile deletion = result.apply(DriftState.DELETED, Bytes.EMPTY);
            return deletion.with(findEffectsOfDeletion(deletion, format));
        }
        Bytes rest = subtractRollouts(stored, format, resolved.content, matcher).orElse(null);
        if (!listAdopted(desired, file).isEmpty()) {
            if (rest == null) rest = current;
        } else if (rest == null || (stored.hasFormat(format) && rest.equals(current))) {
            // A current release whose instances have not confirmed it can still be rolled back.
            boolean open =
                    continuing.containsKey(file) || stored.locks.stream().anyMatch(lock -> lock.release() == base);
            return open
                    ? result.apply(DriftState.RELEASING, resolved.content)
                            .with(PreparedFile.Effects.of(List.of(), resolved.transfer))
                    : result.apply(DriftState.SAME, current);
        }
        Document merged = resolved.merged;
        if (merged != null && resolved.merge != null && !rest.equals(resolved.content))
            resolved.merge.postpone(merged.withContent(resolved.content), merged.withContent(rest));
        if (merged != null) stored.current.ifPresent(release -> requireSecretsKept(desired, stored, release, merged));
        PreparedFile changed = result.apply(
                base == 0 ? DriftState.NEW : DriftState.CHANGED, isOnlyValidated(desired) ? resolved.content : rest);
        return changed.with(findEffects(changed, format, resolved.transfer));
    }

    private PreparedFile.Effects findEffectsOfDeletion(PreparedFile file, Format format) {
        if (!file.source().equals(source.name())) return PreparedFile.Effects.NONE;
        return new PreparedFile.Effects(checkProtection(file, format), List.of(), List.of());
    }

    /** Fails if the content undoes an emergency release or repeats a stopped value without permission. A file without an origin is only being validated. */
    private PreparedFile.Effects findEffects(PreparedFile file, Format format, SecretTransfer transfer) {
        List<CodedWarning> warnings = new ArrayList<>();
        if (file.desired().origin() != null) warnings.addAll(checkProtection(file, format));
        if (!file.declares().isEmpty())
            warnings.add(WarningCode.TUNED_VALUE.with(
                    "a tuned value becomes the declared value: " + String.join(", ", file.declares())));
        transfer.describeUnset().map(WarningCode.SECRET_EMPTY::with).ifPresent(warnings::add);
        if (!transfer.copied().isEmpty())
            warnings.add(WarningCode.SECRET_COPIED.with(
                    "copies secrets of " + from + ": " + String.join(", ", transfer.copied())));
        return PreparedFile.Effects.of(warnings, transfer);
    }

    private List<CodedWarning> checkProtection(PreparedFile file, Format format) {
        Bytes current = file.base() == 0 ? null : file.current();
        Bytes next = file.state() == DriftState.DELETED ? null : file.content();
        try {
            return protection.check(
                    new EditProtection.Candidate(
                            file.file(), format, current, next, file.secrets().toAliases(), file.declares()),
                    ApiValues.orEmpty(file.desired().undoEmergency()));
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.FAILED_PRECONDITION) stopped.add(file.file());
            throw e;
        }
    }

    private static Bytes toText(Optional<StoredRelease> release) {
        return release.map(each -> each.release().text()).orElse(Bytes.EMPTY);
    }

    /** Forgets what was stopped in a submitted file, and the emergency values that the source has too. */
    void endProtection(PreparedFile file) {
        protection.forgetStopped(file.file(), file.desired().base64() == null);
        if (file.desired().origin() != null)
            protection.settleEmergencies(
                    file.file(),
                    file.settings().formatOf(file.file().file()),
                    file.managed().listKept().isEmpty() ? file.content() : decode(file.desired()));
    }

    /** Returns the desired content; empty for a deletion. */
    static Bytes decode(DesiredFile desired) {
        String base64 = desired.base64();
        return base64 == null
                ? Bytes.EMPTY
                : FileRequests.checked(() -> Bytes.wrap(Base64.getDecoder().decode(base64)));
    }

    private Document encrypt(Coordinate file, Format format, Bytes given, SecretMatcher matcher) {
        Document encrypted = resolver.encryptSecrets(
                file,
                format,
                format == Format.BINARY && !SecretSyntax.isOneEncryptedValue(given)
                        ? given
                        : secrets.reencryptFrom(
                                from,
                                file,
                                given,
                                origin -> new SecretAccess(reads, origin, caller.rights()),
                                matcher::addSupplied),
                new SecretOptions(false, caller.rights().allows(Verb.READ_SECRET, file)),
                level);
        encrypted.suppliedSecrets().forEach(matcher::addSupplied);
        return encrypted;
    }

    /** The server may hold the only copy of a secret, and a source that has never had it would delete it with any change. A file without an origin is only being validated. */
    private void requireSecretsKept(DesiredFile desired, Stored stored, StoredRelease current, Document next) {
        if (desired.origin() == null
                || !SecretSyntax.mayHaveEncrypted(current.release().text())) return;
        Document before = current.parse(next.file(), NodeLimits.parsing());
        for (String key : new SecretComparison(before, next).findMissing())
            if (!ApiValues.orEmpty(desired.deleteSecrets()).contains(key) && !isCredentialOfSource(stored, before, key))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "The source lacks the secret " + key + " (expected: the key with the value " + SecretSyntax.MARK
                                + " to keep it, or attune apply --delete-secret " + key + ")");
    }

    /** Returns whether the source itself has supplied the value of a key as an evident credential. */
    private boolean isCredentialOfSource(Stored stored, Document current, String name) {
        return NamedValue.list(current).stream()
                .filter(each -> each.isSecret() && (name + " (").startsWith(each.key() + " ("))
                .map(each -> stored.managed.secrets().contains(ManagedFile.fingerprint(each.value()))
                        && CredentialRule.matches(
                                current.file(), each.key(), secrets.reveal(stored.file, each.value(), null)))
                .reduce(Boolean::logicalAnd)
                .orElse(false);
    }

    private Optional<StoredRelease> readRelease(Coordinate file, long number) {
        if (number == 0) return Optional.empty();
        return reads.one(FileKeys.release(file, number), level).map(StoredRelease::decode);
    }

    private static boolean isListed(DesiredFile desired) {
        DesiredSettings settings = desired.settings();
        return settings != null
                && !settings.equals(DesiredSettings.UNCHANGED)
                && !settings.equals(DesiredSettings.DEFAULTS);
    }

    static FileSettings merge(FileSettings stored, @Nullable DesiredSettings desired) {
        if (desired == null) return stored;
        return FileRequests.checked(() -> new FileSettings(
                Objects.requireNonNullElse(desired.shared(), stored.shared()),
                        Objects.requireNonNullElse(desired.owner(), stored.owner()),
                Objects.requireNonNullElse(desired.tags(), stored.tags()),
                        Objects.requireNonNullElse(desired.schema(), stored.schema()),
                Objects.requireNonNullElse(desired.format(), stored.format()),
                        Objects.requireNonNullElse(desired.environmentKeys(), stored.environmentKeys())));
    }
}
