package dev.attune.workflows.promotion;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.promotion.CompareResponse;
import dev.attune.api.promotion.ComparedKey;
import dev.attune.api.promotion.PromoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.diff.LineDiff;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.KeyOutline;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.flags.FlagKeys;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.layers.KeySet;
import dev.attune.config.promotion.ChangeFinder;
import dev.attune.config.promotion.DifferenceKind;
import dev.attune.config.promotion.KeepReason;
import dev.attune.config.promotion.KeyDifference;
import dev.attune.config.promotion.KeyPromotion;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.files.ParsedContents;
import dev.attune.services.files.read.FileJson;
import dev.attune.services.files.read.FileView;
import dev.attune.services.files.read.ReleaseDiff;
import dev.attune.services.files.secrets.SecretTransfer;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.TunedKey;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.edits.SecretOptions;
import dev.attune.services.write.stops.EditProtection;
import dev.attune.services.write.stops.SecretAliases;
import dev.attune.workflows.promotion.FilePairReader.Side;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The differences of one file between two environments, as one caller may see them. Not thread-safe. */
final class FileComparison {
    private final Side source;
    private final Side target;
    private final Secrets secrets;
    private final EditResolver resolver;
    private final FilePermissions permissions;
    private final KeyPatterns environmentKeys;
    private final @Nullable Document from;
    private final @Nullable Document to;
    /** Null if the file is compared as a whole. */
    private final @Nullable KeyPromotion promotion;

    private final List<KeyDifference> differences;
    private final FlagKeys flagKeys;

    FileComparison(Side source, Side target, Secrets secrets, EditResolver resolver, FilePermissions permissions) {
        this.resolver = resolver;
        this.source = source;
        this.target = target;
        this.secrets = secrets;
        this.permissions = permissions;
        environmentKeys = new KeyPatterns(Stream.of(source, target)
                .flatMap(side -> side.environmentKeys().stream())
                .toList());
        from = ignoreTuning(parse(source), source, target);
        to = parse(target);
        promotion = from != null
                        && from.keys() != null
                        && (to == null || (to.keys() != null && to.format() == from.format()))
                        && (hasValues(from) || hasValues(to))
                ? new KeyPromotion(from, to)
                : null;
        flagKeys = new FlagKeys(from, to);
        differences = promotion == null ? List.of() : promotion.findDifferences(this::compareValues);
    }

    private static boolean hasValues(@Nullable Document content) {
        return content != null && !content.values().isEmpty();
    }

    private static @Nullable Document parse(Side side) {
        FileView view = side.view();
        if (view == null) return null;
        return ParsedContents.parseStored(
                side.file().file(), view.format(), view.release().text());
    }

    /** Each environment tunes its own values, so the values that people declared are compared. */
    private static @Nullable Document ignoreTuning(@Nullable Document content, Side source, Side target) {
        if (content == null || content.keys() == null) return content;
        Document declared = content;
        for (TunedKey each : source.tuned())
            declared = KeyEdits.apply(declared, KeyEdit.set(each.key(), each.declared()));
        return target.tuned().isEmpty()
                ? declared
                : declared.withContent(TunedKey.merge(target.file(), declared.bytes(), target.tuned()));
    }

    /** Equality would confirm a guess, so secrets are compared only for a caller who may read them. */
    private DifferenceKind compareValues(String sourceValue, String targetValue) {
        if (sourceValue.equals(targetValue)) return DifferenceKind.EQUAL;
        if (Secrets.isMasked(source.file(), sourceValue, permissions)
                || Secrets.isMasked(target.file(), targetValue, permissions)) return DifferenceKind.NOT_COMPARED;
        if (!SecretMarks.isSecret(targetValue)) return DifferenceKind.DIFFERENT;
        return reveal(source, sourceValue).equals(reveal(target, targetValue))
                ? DifferenceKind.EQUAL
                : DifferenceKind.DIFFERENT;
    }

    private Bytes reveal(Side side, String value) {
        return SecretSyntax.isEncryptedFile(value)
                ? secrets.revealContent(side.file(), Format.TEXT, Bytes.utf8(value), permissions)
                : Bytes.utf8(secrets.reveal(side.file(), value, permissions));
    }

    DifferenceKind kind() {
        if (from == null) return DifferenceKind.TARGET_ONLY;
        if (to == null) return DifferenceKind.SOURCE_ONLY;
        if (from.format() != to.format()) return DifferenceKind.DIFFERENT;
        if (from.format() == Format.BINARY && !SecretSyntax.isOneEncryptedValue(from.bytes()))
            return from.bytes().equals(to.bytes()) ? DifferenceKind.EQUAL : DifferenceKind.DIFFERENT;
        if (promotion == null) return compareValues(from.text(), to.text());
        if (differences.isEmpty()) return DifferenceKind.EQUAL;
        return differences.stream().allMatch(each -> each.kind() == DifferenceKind.NOT_COMPARED)
                ? DifferenceKind.NOT_COMPARED
                : DifferenceKind.DIFFERENT;
    }

    /** Single keys cannot be left out of a file that is copied whole, so any pattern protects all of it. */
    private boolean isEnvironmentSpecific() {
        return promotion == null
                ? !environmentKeys.patterns().isEmpty()
                : environmentKeys.patterns().contains("*");
    }

    /** Returns the keys in which the source repeats a stopped edit, and the emergency values that an override names. A wildcard selects none. */
    List<String> listProtected(EditProtection protection, List<String> overrides) {
        if (from == null || to == null) return List.of();
        return protection.listDisputed(
                new EditProtection.Candidate(
                        target.file(), from.format(), to.bytes(), from.bytes(), SecretAliases.NONE),
                overrides.stream().filter(each -> !each.equals("*")).toList());
    }

    /**
     * Returns the differences that are no changes of the source, by their {@link #toUnit unit}.
     *
     * @param protectedKeys count as changes if they were ever the same, so that their protection decides
     * @param inherited returns the same for the base files of a profile's file
     */
    Map<String, KeepReason> findKept(
            KeyspaceClient store, List<String> protectedKeys, Supplier<Map<String, KeepReason>> inherited) {
        if (from == null || isEnvironmentSpecific()) return Map.of();
        List<String> units = promotion == null
                ? List.of(KeyPatterns.WHOLE_FILE)
                : differences.stream().map(this::toUnit).distinct().toList();
        if (to == null) return findSourceName() == null ? Map.of() : Maps.toMap(units, unit -> KeepReason.OWN_PROFILE);
        Set<String> secretKeys = differences.stream()
                .filter(each -> isSecret(each.target()))
                .map(KeyDifference::key)
                .collect(Collectors.toSet());
        Predicate<String> compared =
                promotion == null ? null : key -> !secretKeys.contains(key) && !environmentKeys.matchesAnySpelling(key);
        Map<String, KeepReason> kept = new LinkedHashMap<>(
                new ChangeFinder(new FileHistory(store, source, compared), new FileHistory(store, target, compared))
                        .findKept(units));
        // In a source that began as a copy of the target, the history takes its own database for a change.
        Pattern name =
                Pattern.compile("(?i)(?<![a-z])" + Pattern.quote(source.file().environment()) + "(?![a-z])");
        for (KeyDifference each : differences)
            if (isAddressWith(name, each.source()) && !isAddressWith(name, each.target()))
                kept.putIfAbsent(toUnit(each), KeepReason.NAMES_SOURCE);
        // A new key of a profile would hide the value that the target has for all profiles.
        Supplier<Map<String, KeepReason>> bases = Suppliers.memoize(inherited::get);
        for (KeyDifference each : differences) {
            String unit = FileHistory.toUnit(target.file().file(), each.key());
            KeepReason hidden = each.target() != null || kept.containsKey(toUnit(each))
                    ? null
                    : kept.getOrDefault(unit, bases.get().get(unit));
            if (hidden != null)
                kept.put(toUnit(each), hidden == KeepReason.CHANGED_IN_TARGET ? KeepReason.CHANGED_IN_BOTH : hidden);
        }
        KeyPatterns contested = new KeyPatterns(protectedKeys.stream()
                .map(key -> promotion == null || key.equals(target.file().file())
                        ? KeyPatterns.WHOLE_FILE
                        : FileHistory.toUnit(target.file().file(), key))
                .toList());
        return Maps.filterEntries(
                kept, each -> each.getValue() == KeepReason.ALWAYS_DIFFERED || !contested.matches(each.getKey()));
    }

    private static boolean isAddressWith(Pattern name, KeyOutline.@Nullable Entry entry) {
        return entry != null
                && !isSecret(entry)
                && !entry.value().contains(" ")
                && name.matcher(entry.value()).find();
    }

    private String toUnit(KeyDifference difference) {
        return FileHistory.qualify(
                difference.profile(), FileHistory.toUnit(target.file().file(), difference.key()));
    }

    /** Returns null if both files have the same name. */
    private @Nullable String findSourceName() {
        return source.file().file().equals(target.file().file())
                ? null
                : source.file().file();
    }

    CompareResponse.File describe(Map<String, KeepReason> kept) {
        Coordinate file = target.file();
        Format format = (from != null ? from : Objects.requireNonNull(to)).format();
        return new CompareResponse.File(
                file.application(),
                file.cluster(),
                file.file(),
                format.word(),
                kind().word(),
                source.release(),
                target.release(),
                isEnvironmentSpecific(),
                describeKeys(differences, kept),
                listChangedLines(),
                findSourceName(),
                promotion == null ? toWord(kept.get(KeyPatterns.WHOLE_FILE)) : null);
    }

    private List<ComparedKey> describeKeys(List<KeyDifference> keys, Map<String, KeepReason> kept) {
        return keys.stream()
                .map(each -> new ComparedKey(
                        each.key(),
                        each.profile(),
                        each.kind().word(),
                        mask(each.key(), each.source()),
                        mask(each.key(), each.target()),
                        isSecret(each.source()) || isSecret(each.target()),
                        environmentKeys.matchesAnySpelling(each.key()),
                        isSecret(each.target())
                                        || (isSecret(each.source()) && each.target() != null)
                                        || environmentKeys.matchesAnySpelling(each.key())
                                ? null
                                : toWord(kept.get(toUnit(each)))))
                .toList();
    }

    private static @Nullable String toWord(@Nullable KeepReason reason) {
        return reason == null ? null : reason.word();
    }

    private @Nullable String mask(String key, KeyOutline.@Nullable Entry entry) {
        return entry == null
                ? null
                : Secrets.mask(source.file().file(), key, entry.value().isEmpty() ? entry.literal() : entry.value());
    }

    private static boolean isSecret(KeyOutline.@Nullable Entry entry) {
        return entry != null && SecretMarks.isSecret(entry.value());
    }

    private List<String> listChangedLines() {
        if (promotion != null || from == null) return List.of();
        return ReleaseDiff.compareLines(
                        from.file(),
                        from.format(),
                        to == null ? "" : Secrets.mask(to.text()),
                        Secrets.mask(from.text()))
                .stream()
                .filter(line -> line.kind() != LineDiff.Kind.SAME)
                .map(line -> (line.kind() == LineDiff.Kind.ADDED ? "+" : "-") + line.text())
                .toList();
    }

    /** Returns whether either file has a key that a pattern matches. */
    boolean hasKey(String pattern) {
        return promotion == null
                ? pattern.equals(KeyPatterns.WHOLE_FILE)
                : Stream.of(from, to)
                        .filter(Objects::nonNull)
                        .flatMap(file -> file.documents().stream())
                        .flatMap(part -> part.keys().keySet().stream())
                        .anyMatch(key -> KeyPatterns.matches(pattern, key) && flagKeys.selects(pattern, key));
    }

    /**
     * The promotion of one file.
     *
     * @param put null if nothing is copied
     * @param copiedSecrets the names of the secrets whose values are copied
     * @param unsetSecrets the names of the new secrets that have no value
     */
    record Plan(
            PromoteResponse.File description,
            FileEdit.@Nullable PutEncrypted put,
            List<String> copiedSecrets,
            Set<String> unsetSecrets) {}

    /**
     * What a request selects.
     *
     * @param namesFile whether the source of the request is this one file
     * @param copySecrets whether the values of secrets are copied although no key names them
     * @param protection returns the warnings of a write, or refuses it
     * @param rollingOut the keys that a rollout of an earlier run delivers
     * @param kept the result of {@link #findKept}
     */
    record Selection(
            KeyPatterns keys,
            boolean prune,
            boolean namesFile,
            boolean copySecrets,
            Function<EditProtection.Candidate, List<CodedWarning>> protection,
            KeySet rollingOut,
            Map<String, KeepReason> kept) {}

    /** Plans the promotion of the keys that the selection matches, or of all changes if it has no patterns. */
    Plan plan(Selection selection) {
        KeyPatterns keys = selection.keys;
        boolean all = keys.patterns().isEmpty();
        if (selection.rollingOut.isWholeFile()) return createPlan(null, List.of(), List.of(), selection);
        if (promotion == null || isEnvironmentSpecific()) return planWholeFile(selection);
        List<KeyDifference> copied = new ArrayList<>();
        List<KeyDifference> skipped = new ArrayList<>();
        for (KeyDifference each : differences) {
            if (!all && !isSelected(keys, each)) continue;
            if (selection.rollingOut.contains(each.profile(), each.key())) continue;
            boolean wanted = keys.patterns().contains(each.key()) || isCopiedUnnamed(promotion, each, selection);
            if (wanted && !environmentKeys.matchesAnySpelling(each.key())) copied.add(each);
            else skipped.add(each);
        }
        List<KeyDifference> rules = listMissingRules(copied);
        skipped.removeAll(rules);
        copied.addAll(rules);
        return createPlan(
                copied.isEmpty() ? null : copyKeys(promotion, copied),
                describeKeys(copied, Map.of()),
                describeKeys(skipped, all ? selection.kept : Map.of()),
                selection);
    }

    private boolean isSelected(KeyPatterns keys, KeyDifference difference) {
        return keys.patterns().stream().anyMatch(pattern -> flagKeys.selects(pattern, difference.key()));
    }

    /** Returns the keys of the shared rules that the copied flags need and the target lacks. A rule that it has may serve its other flags. */
    private List<KeyDifference> listMissingRules(List<KeyDifference> copied) {
        FlagFile flags = Optional.ofNullable(from).flatMap(FlagFile::of).orElse(null);
        if (flags == null) return List.of();
        Set<List<String>> missing = copied.stream()
                .flatMap(each -> flagKeys.findFlag(each.key()).stream())
                .distinct()
                .flatMap(name -> flags.find(name).stream())
                .flatMap(flag -> flag.listSharedRules().stream())
                .filter(rule ->
                        to == null || !to.tree().path(FlagFile.SHARED_RULES).has(rule))
                .map(rule -> List.of(FlagFile.SHARED_RULES, rule))
                .collect(Collectors.toSet());
        Set<KeyDifference> done = new HashSet<>(copied);
        return differences.stream()
                .filter(each -> !done.contains(each) && !environmentKeys.matchesAnySpelling(each.key()))
                .filter(each ->
                        missing.contains(Objects.requireNonNull(promotion).findSourceUnit(each)))
                .toList();
    }

    private Document copyKeys(KeyPromotion promotion, List<KeyDifference> keys) {
        Document result = promotion.applyInOrder(keys);
        promotion.listMisplaced(keys, result).stream()
                .findFirst()
                .ifPresent(key -> RequestWarnings.add(
                        WarningCode.KEY_ORDER,
                        target.file() + ": the new key " + key
                                + " comes later than in the source. If the order matters, edit the file."));
        return result;
    }

    /** Existing keys never move, but the position of a catch-all decides which rules apply. */
    void warnOfMovedWildcards() {
        if (promotion == null) return;
        promotion.listMovedWildcards().stream()
                .filter(key -> !environmentKeys.matchesAnySpelling(key))
                .findFirst()
                .ifPresent(key -> RequestWarnings.add(
                        WarningCode.KEY_ORDER,
                        target.file() + ": " + key
                                + " has another position than in the source. If the order matters, edit the file."));
    }

    /** Returns whether the source lacks one of these keys of the target. A promotion compares lists anyway. */
    boolean lacksAny(KeySet keys, KeyPatterns selected) {
        return promotion != null
                && differences.stream()
                        .filter(each ->
                                each.kind() == DifferenceKind.TARGET_ONLY && keys.contains(each.profile(), each.key()))
                        .filter(each -> selected.patterns().isEmpty() || isSelected(selected, each))
                        .filter(Predicate.not(promotion::isInSharedUnit))
                        .anyMatch(each -> !environmentKeys.matchesAnySpelling(each.key()));
    }

    private boolean isCopiedUnnamed(KeyPromotion promotion, KeyDifference difference, Selection selection) {
        if (isSecret(difference.target())) return false;
        // Without its value, the secret would only empty the key of the target.
        if (isSecret(difference.source()) && difference.target() != null && !selection.copySecrets) return false;
        boolean isChange = !selection.kept.containsKey(toUnit(difference));
        boolean selected = isChange || !selection.keys.patterns().isEmpty();
        if (difference.kind() != DifferenceKind.TARGET_ONLY)
            return selected && difference.kind() != DifferenceKind.NOT_COMPARED;
        return promotion.isInSurplusElement(difference) || promotion.isInSharedUnit(difference)
                ? selected
                : isChange || selection.prune;
    }

    private Plan planWholeFile(Selection selection) {
        boolean targetHasSecrets = to != null && !Secrets.tokens(to.text()).isEmpty();
        boolean keepsSecrets = (kind() == DifferenceKind.NOT_COMPARED && selection.copySecrets)
                || (targetHasSecrets && !selection.namesFile);
        boolean all = selection.keys.patterns().isEmpty();
        if (from == null
                || !(all || selection.keys.patterns().contains(KeyPatterns.WHOLE_FILE))
                || isEnvironmentSpecific()
                || keepsSecrets) return skipFile(keepsSecrets, null, selection);
        if (targetHasSecrets && Secrets.tokens(from.text()).isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "has secrets, and the source has none (expected: secrets in the source too, or the file marked as environment-specific)");
        KeepReason kept = all ? selection.kept.get(KeyPatterns.WHOLE_FILE) : null;
        return kept == null ? createPlan(from, List.of(), List.of(), selection) : skipFile(false, kept, selection);
    }

    private Plan createPlan(
            @Nullable Document content, List<ComparedKey> copied, List<ComparedKey> skipped, Selection selection) {
        if (content == null) return new Plan(describePlan(null, copied, skipped, List.of()), null, List.of(), Set.of());
        Set<String> named = differences.stream()
                .filter(each ->
                        each.source() != null && selection.keys.patterns().contains(each.key()))
                .flatMap(each ->
                        Secrets.tokens(Objects.requireNonNull(each.source()).value()).stream())
                .collect(Collectors.toSet());
        Bytes current = to == null ? Bytes.EMPTY : to.bytes();
        SecretTransfer transfer = SecretTransfer.plan(
                secrets,
                target.file(),
                content.format(),
                content.bytes(),
                current,
                secret -> selection.copySecrets || named.contains(secret));
        // Only the values of its secrets differ.
        if (promotion == null
                && transfer.content().equals(current)
                && !content.bytes().equals(current)) return skipFile(true, null, selection);
        FileEdit.PutEncrypted put = encryptForTarget(content.format(), transfer.content(), planSettings(content));
        SecretAliases aliases = new SecretAliases(
                put.suppliedSecrets(),
                each -> Secrets.isMasked(target.file(), each, permissions)
                        ? Optional.empty()
                        : SecretAliases.decrypt(secrets, target.file(), each));
        List<CodedWarning> warnings = new ArrayList<>(selection.protection.apply(new EditProtection.Candidate(
                target.file(), content.format(), to == null ? null : current, put.content(), aliases)));
        transfer.describeUnset().map(WarningCode.SECRET_EMPTY::with).ifPresent(warnings::add);
        if (!transfer.copied().isEmpty())
            warnings.add(WarningCode.SECRET_COPIED.with(
                    "copies secrets of " + source.file().environment() + ": " + String.join(", ", transfer.copied())));
        return new Plan(
                describePlan(put, copied, skipped, warnings),
                put,
                transfer.copied(),
                transfer.unset().keySet());
    }

    private Plan skipFile(boolean forSecrets, @Nullable KeepReason kept, Selection selection) {
        ComparedKey whole =
                new ComparedKey("*", "", kind().word(), null, null, forSecrets, isEnvironmentSpecific(), toWord(kept));
        return createPlan(null, List.of(), List.of(whole), selection);
    }

    private PromoteResponse.File describePlan(
            FileEdit.@Nullable PutEncrypted put,
            List<ComparedKey> copied,
            List<ComparedKey> skipped,
            List<CodedWarning> warnings) {
        Coordinate file = target.file();
        return new PromoteResponse.File(
                file.application(),
                file.cluster(),
                file.file(),
                target.release(),
                put != null,
                copied,
                skipped,
                put == null ? List.of() : listChangedLines(),
                put == null ? null : TextFile.shown(put.content()),
                put == null ? null : FileJson.encodeUnlessUtf8(put.content()),
                ApiValues.emptyToNull(warnings),
                findSourceName());
    }

    /** A new file gets the settings of the source, or at least its format. Returns null if the target's settings stay. */
    private @Nullable SettingsEdit planSettings(Document content) {
        FileSettings before = target.settings();
        boolean copied = to == null && before.equals(FileSettings.NONE);
        FileSettings after = copied ? source.settings().withFormat("") : before;
        if (content.format() != after.formatOf(target.file().file()))
            after = after.withFormat(content.format().word());
        return after.equals(before) ? null : new SettingsEdit(before, after);
    }

    private FileEdit.PutEncrypted encryptForTarget(
            Format sourceFormat, Bytes content, @Nullable SettingsEdit settings) {
        Coordinate file = target.file();
        Format format = target.settings().formatOf(file.file());
        if (format != sourceFormat && (to != null || !target.settings().format().isEmpty()))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "format: " + format.word() + " (expected: " + sourceFormat.word() + ", as in the source)");
        Set<String> supplied = new HashSet<>();
        Bytes reencrypted = secrets.reencryptFrom(
                source.file().environment(),
                file,
                content,
                any -> Secrets.writtenIn(source.file(), permissions),
                supplied::add);
        Document encrypted = resolver.encryptPromoted(
                file, sourceFormat, reencrypted, new SecretOptions(false, permissions.allows(Verb.READ_SECRET, file)));
        supplied.addAll(encrypted.suppliedSecrets());
        return new FileEdit.PutEncrypted(file, target.release(), encrypted.bytes(), settings, supplied);
    }
}
