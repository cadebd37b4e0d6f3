package dev.attune.services.transfer;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.transfer.ImportCheckRequest;
import dev.attune.api.transfer.ImportCheckResponse;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.promotion.DifferenceKind;
import dev.attune.config.promotion.KeyPatterns;
import dev.attune.config.promotion.KeyPromotion;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.FileJson;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.FileService;
import dev.attune.services.files.FileView;
import dev.attune.services.files.TunedKey;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.secrets.SecretReadLog;
import dev.attune.services.secrets.SecretTransfer;
import dev.attune.services.secrets.Secrets;
import dev.attune.services.settings.SettingsJson;
import dev.attune.services.settings.SettingsService;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs an import as a dry run, and reports for each file whether it is new, changed, unchanged or invalid. Secrets that
 * were encrypted for another environment are returned encrypted for this one, or are omitted.
 */
public final class ImportChecker {
    private static final int FILES_MAX = 100;

    private final FileService files;
    private final SettingsService settings;
    private final Secrets secrets;
    private final SecretReadLog secretReads;
    private final FilePlanner planner = new FilePlanner(FileService.TEXT_BYTES_MAX);

    public ImportChecker(FileService files, SettingsService settings, Secrets secrets, SecretReadLog secretReads) {
        this.secretReads = secretReads;
        this.secrets = secrets;
        this.files = files;
        this.settings = settings;
    }

    /** A checked file. The problem is null if the file may be released. */
    private record CheckedFile(
            Coordinate file, Bytes given, Bytes text, @Nullable String problem, List<String> unset) {}

    public ImportCheckResponse of(Principal caller, String environment, ImportCheckRequest body) {
        String from = body.from() == null ? environment : FileRequests.name("from", body.from());
        List<ImportCheckRequest.Entry> given = body.files() == null ? List.of() : body.files();
        if (given.size() > FILES_MAX)
            throw FileRequests.invalid("files: " + given.size() + " (expected: <= " + FILES_MAX + ")");
        List<CheckedFile> checkedFiles = new ArrayList<>();
        for (ImportCheckRequest.Entry each : given) {
            Coordinate file = FileRequests.checked(() -> coordinate(environment, each));
            caller.require(file, Verb.EDIT);
            checkedFiles.add(checkFile(caller, file, from, each, Boolean.TRUE.equals(body.omitSecrets())));
        }
        return toResponse(caller, environment, checkedFiles);
    }

    private static Coordinate coordinate(String environment, ImportCheckRequest.Entry body) {
        return new Coordinate(
                environment,
                body.application() == null ? Names.require("application", "") : body.application(),
                body.cluster() == null ? Coordinate.DEFAULT_CLUSTER : body.cluster(),
                body.file() == null ? Names.require("file", "") : body.file());
    }

    private static Bytes text(ImportCheckRequest.Entry body) {
        try {
            return Bytes.wrap(Base64.getDecoder().decode(body.base64() == null ? "" : body.base64()));
        } catch (IllegalArgumentException e) {
            throw FileRequests.invalid("base64: not understood (expected: the bytes of the file in Base64)");
        }
    }

    private CheckedFile checkFile(
            Principal caller, Coordinate file, String from, ImportCheckRequest.Entry entry, boolean omitSecrets) {
        Bytes given = text(entry);
        try {
            planner.requireSize(given);
            secrets.encrypt(file, given);
            if (from.equals(file.environment()))
                return new CheckedFile(
                        file,
                        given,
                        secrets.reencryptFrom(from, file, given, caller.rights(), copy -> {}),
                        null,
                        List.of());
            Format format = files.nextFormat(caller, file);
            Optional<Bytes> current =
                    current(caller, file).map(view -> view.release().text());
            Bytes kept = keepEnvironmentKeys(
                    file, format, given, current, new KeyPatterns(ApiValues.orEmpty(entry.environmentKeys())));
            SecretTransfer transfer = SecretTransfer.plan(
                    secrets, file, format, kept, current.orElse(Bytes.EMPTY), secret -> !omitSecrets);
            Bytes text = secrets.reencryptFrom(from, file, transfer.content(), caller.rights(), copy -> {});
            secretReads.recordCopy(caller, from, file, transfer.copied());
            return new CheckedFile(
                    file, given, text, null, List.copyOf(transfer.unset().keySet()));
        } catch (AttuneException e) {
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return new CheckedFile(file, given, given, e.getMessage(), List.of());
        }
    }

    /** Returns the content in which the environment-specific keys are as the target has them. */
    private static Bytes keepEnvironmentKeys(
            Coordinate file, Format format, Bytes given, Optional<Bytes> current, KeyPatterns specific) {
        if (specific.patterns().isEmpty()) return given;
        Function<Bytes, Document> parse =
                content -> Document.stored(file.file(), format, content, NodeLimits.parsing());
        Document source = parse.apply(given);
        if (source.keys() == null || specific.patterns().contains("*"))
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "The file is environment-specific.");
        KeyPromotion promotion = new KeyPromotion(source, current.map(parse).orElse(null));
        return promotion
                .apply(promotion
                        .findDifferences(
                                (one, other) -> one.equals(other) ? DifferenceKind.EQUAL : DifferenceKind.DIFFERENT)
                        .stream()
                        .filter(each -> !specific.matchesAnySpelling(each.key()))
                        .toList())
                .bytes();
    }

    private ImportCheckResponse toResponse(Principal caller, String environment, List<CheckedFile> checkedFiles) {
        Map<String, Map<String, FileSettings>> settingsByApplication = new TreeMap<>();
        List<ImportCheckResponse.Entry> entries = new ArrayList<>();
        for (CheckedFile each : checkedFiles) {
            Map<String, FileSettings> known = settingsByApplication.computeIfAbsent(
                    each.file.application(), name -> settings.files(caller, environment, name, ReadLevel.LINEARIZABLE));

            entries.add(compare(caller, each, known.getOrDefault(each.file.file(), FileSettings.NONE)));
        }
        return new ImportCheckResponse(entries);
    }

    /** Compares a text with the current release. A tuned value is no difference while the text has the declared value. */
    private ImportCheckResponse.Entry compare(Principal caller, CheckedFile checkedFile, FileSettings own) {
        Optional<FileView> now = current(caller, checkedFile.file);
        List<TunedKey> tuned = files.tunedKeys(caller, checkedFile.file);
        List<TunedKey> kept = checkedFile.problem == null
                ? TunedKey.unchangedIn(checkedFile.file, checkedFile.text, tuned)
                : List.of();
        CheckedFile merged = new CheckedFile(
                checkedFile.file,
                TunedKey.merge(checkedFile.file, checkedFile.given, kept),
                TunedKey.merge(checkedFile.file, checkedFile.text, kept),
                checkedFile.problem,
                checkedFile.unset);
        return toEntry(caller, merged, now, kept, own);
    }

    private Optional<FileView> current(Principal caller, Coordinate file) {
        try {
            return Optional.of(files.read(caller, file, ReadLevel.LINEARIZABLE));
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.NOT_FOUND) return Optional.empty();
            throw e;
        }
    }

    private ImportCheckResponse.Entry toEntry(
            Principal caller, CheckedFile checkedFile, Optional<FileView> now, List<TunedKey> kept, FileSettings own) {
        String state = classify(
                caller, checkedFile, now.map(each -> each.release().text()).orElse(null));
        boolean reencrypted = !state.equals("same") && !checkedFile.text.equals(checkedFile.given);
        return new ImportCheckResponse.Entry(
                checkedFile.file.application(),
                checkedFile.file.cluster(),
                checkedFile.file.file(),
                now.map(each -> each.release().number()).orElse(0L),
                reencrypted || !kept.isEmpty()
                        ? Base64.getEncoder().encodeToString(checkedFile.text.unsafeArray())
                        : null,
                state,
                state.equals("refused") ? checkedFile.problem : null,
                FileJson.tunedValues(kept),
                SettingsJson.toResponse(own),
                ApiValues.emptyToNull(checkedFile.unset));
    }

    private String classify(Principal caller, CheckedFile checkedFile, @Nullable Bytes current) {
        if (current != null && current.equals(checkedFile.given)) return "same";
        if (checkedFile.problem != null) return "refused";
        if (current == null) return "new";
        return isSame(caller, checkedFile, current) ? "same" : "changed";
    }

    /** Returns whether only the ciphertexts differ. Equality confirms a guess, so only secrets that the caller may read are compared. */
    private boolean isSame(Principal caller, CheckedFile checkedFile, Bytes current) {

        try {
            Bytes encrypted =
                    secrets.encrypt(checkedFile.file, checkedFile.text).bytes();
            return !encrypted.equals(checkedFile.given)
                    && Secrets.mask(TextFile.shown(current)).equals(Secrets.mask(TextFile.shown(encrypted)))
                    && secrets.decryptReadable(checkedFile.file, current, caller.rights())
                            .equals(secrets.decryptReadable(checkedFile.file, encrypted, caller.rights()));
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.OVERLOADED) throw e;
            return false;
        }
    }
}
